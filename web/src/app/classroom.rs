//! Handles the user's requests about lessons ([`LessonIntent`]), including the keys of a presenter's remote.
//!
//! The [`Classroom`] holds the lesson that the user is preparing (`own_lesson`) and the position in the lesson that is
//! being taught (`progress`). Throughout, `open` is the example on screen, if there is one.
//!
//! An intent is handled in two steps. It first edits a copy of the classroom, and may return a [`Navigation`]. The copy
//! then replaces the original, and only after that is the navigation carried out, so that it sees the new classroom.

use std::rc::Rc;

use playground_session::lesson::{Edit, Lesson, LessonProgress, LinkTarget, Moment, Navigation, Remote};
use playground_session::model::Selection;
use playground_session::model::example::ExampleOrigin;
use playground_session::session::{Action, Session, example_text};
use playground_text::lesson as words;
use yew::prelude::*;

use super::{App, Msg, examples};
use crate::guide::remote::{self, Direction};
use crate::menus::share::ShareStatus;
use crate::page::classroom::Classroom;
use crate::page::frame;
use crate::ui::lesson_intent::{LessonIntent, LessonSource};
use crate::ui::{Intent, Tab};

impl App {
    pub(super) fn on_lesson_intent(&mut self, ctx: &Context<App>, intent: LessonIntent) {
        let mut classroom = self.panels.classroom.as_deref().cloned().unwrap_or_default();
        let position_before = lesson_position(&classroom);
        self.panels.share_status = ShareStatus::Nothing;
        let saves_lesson = matches!(
            intent,
            LessonIntent::AddMoment | LessonIntent::AddToMine(_) | LessonIntent::Edit(_) | LessonIntent::Save
        );
        let navigation = self.apply_lesson_intent(ctx, &mut classroom, intent);
        if saves_lesson {
            ctx.props().script.notify("lesson-saved", &());
        }
        if self.appearance.is_full_page && lesson_position(&classroom) != position_before {
            classroom.store_progress();
        }
        self.panels.classroom = Some(Rc::new(classroom));

        match navigation {
            Some(Navigation::Act(action)) => {
                // A moment in the open example replaces one that is still loading.
                if matches!(action, Action::GoToStop(_) | Action::GoToMoment(_)) {
                    self.abandon_opening(&ctx.props().script);
                }
                self.on_intent(ctx, Intent::Act(action));
            }
            Some(Navigation::Open(target)) => self.open_target(ctx, target),
            None => {}
        }
    }

    /// Applies an intent to the copy of the classroom. Returns where to go next, if anywhere.
    fn apply_lesson_intent(
        &mut self,
        ctx: &Context<App>,
        classroom: &mut Classroom,
        intent: LessonIntent,
    ) -> Option<Navigation> {
        let lang = self.ui.locale.lang;
        let scene = self.player().scene();
        let open = scene.example.as_ref();
        match intent {
            // Preparing the user's own lesson.
            LessonIntent::OpenMenu => {
                classroom.problem = None;
                classroom.read_stored();
                self.update_examples(ctx, examples::Msg::Load);
            }
            LessonIntent::AddMoment if scene.trace.is_some() => classroom.problem = Some(words::no_trace()),
            LessonIntent::AddMoment => {
                let target = LinkTarget::of(self.session.get_mut(), open);
                classroom.edit(Edit::Add(vec![Moment::at(target)]), lang);
            }
            LessonIntent::AddToMine(source) => {
                let moments = self.find_lesson(classroom, source)?.lesson().moments.clone();
                classroom.edit(Edit::Add(moments), lang);
            }
            LessonIntent::Edit(edit) => classroom.edit(edit, lang),
            LessonIntent::Undo => classroom.undo(),
            LessonIntent::ShowMoment(nth) => {
                let moment = classroom.own_lesson.moments.get(nth)?;
                return Some(Navigation::to(moment.target.clone(), open));
            }

            // Sharing it.
            LessonIntent::CopyLink if classroom.includes_solutions => {
                share_lesson(ctx, "lesson", &classroom.own_lesson);
            }
            LessonIntent::CopyLink => {
                let lesson = classroom.own_lesson.without_scripted_solutions(self.ui.locale.names);
                share_lesson(ctx, "lesson", &lesson);
            }
            LessonIntent::ToggleSolutions => classroom.includes_solutions = !classroom.includes_solutions,
            LessonIntent::CopyHomework(nth) => {
                let library = self.examples.library(lang).map(|library| &**library);
                share_lesson(ctx, "lesson", &classroom.own_lesson.homework(nth, library)?);
            }
            LessonIntent::Save => share_lesson(ctx, "lesson-file", &classroom.own_lesson),

            // Teaching or following a lesson.
            LessonIntent::LinkOpened(link) => self.open_lesson_in(ctx, classroom, &link),
            LessonIntent::Teach(source) => {
                let mut progress = self.find_lesson(classroom, source)?;
                let target = progress.go_to(progress.nth())?;
                self.start_lesson(ctx, classroom, progress);
                return Some(Navigation::to(target, open));
            }
            LessonIntent::Forward => return self.follow_remote(classroom, Direction::Forward),
            LessonIntent::Backward => return self.follow_remote(classroom, Direction::Backward),
            LessonIntent::GoTo(nth) => {
                let target = classroom.progress.as_mut()?.go_to(nth)?;
                return Some(Navigation::to(target, open));
            }
            LessonIntent::GoBack => {
                let target = classroom.progress.as_mut()?.go_back();
                return Some(Navigation::to(target, open));
            }
            LessonIntent::TogglePointer => classroom.is_pointing = !classroom.is_pointing,
            LessonIntent::Close => classroom.progress = None,

            // Filling in homework.
            LessonIntent::RestartHomework => {
                classroom.drop_foreign_hand_in();
                let target = classroom.progress.as_mut()?.go_to(0)?;
                return Some(Navigation::to(target, open));
            }
            LessonIntent::RestartPuzzle => {
                classroom.drop_foreign_hand_in();
                return Some(Navigation::Act(Action::GoToStop(0)));
            }
            LessonIntent::OpenHandIn => self.recall_signature(classroom.hand_in_for(open)?),
            LessonIntent::EditName(name) => self.edit_hand_in(classroom, open, |hand_in| hand_in.name = name),
            LessonIntent::EditId(id) => self.edit_hand_in(classroom, open, |hand_in| hand_in.id = id),
            LessonIntent::EditAnswer(answer) => self.edit_hand_in(classroom, open, |hand_in| hand_in.answer = answer),

            // Restoring the page's saved state (a "visit") after a reload or the browser's Back or Forward.
            LessonIntent::Returned(text) => return self.on_returned(ctx, classroom, text),
            LessonIntent::PageReloaded(text) => return self.restore_visit(ctx, classroom, text),
            LessonIntent::ReloadPrepared(text) => return self.on_reload_prepared(ctx, classroom, text),
            LessonIntent::AdoptAttempt => {
                classroom.awaits_own_attempt = false;
                self.session.get_mut().adopt_attempt();
                ctx.link().send_message(Msg::Refresh);
            }
            LessonIntent::ResumeExperiment => {
                let experiment = classroom.experiment.take()?;
                // If the experiment's example failed to load, the open one is another example that the user chose.
                if open?.example.id == experiment.example_id {
                    return self.resume_experiment(ctx, &experiment).map(Navigation::Act);
                }
            }
        }
        None
    }

    fn find_lesson(&self, classroom: &Classroom, source: LessonSource) -> Option<LessonProgress> {
        match source {
            LessonSource::Mine => LessonProgress::new((*classroom.own_lesson).clone()),
            LessonSource::Last => classroom.last_taught.clone(),
            LessonSource::Course(nth) => {
                let course = self.examples.library(self.ui.locale.lang)?.courses().nth(nth)?;
                LessonProgress::new(Lesson::of_course(course))
            }
        }
    }

    /// Shows a lesson beside the cluster. Its examples are loaded right away, in case the network is lost during class.
    pub(super) fn start_lesson(&mut self, ctx: &Context<App>, classroom: &mut Classroom, progress: LessonProgress) {
        let moments = &progress.lesson().moments;
        let has_examples = moments.iter().any(|moment| moment.target.example().is_some());
        classroom.progress = Some(progress);
        if self.appearance.is_full_page {
            classroom.store_progress();
        }
        if has_examples {
            self.update_examples(ctx, examples::Msg::Load);
        }
    }

    /// Handles the remote's forward or back key. In lecture mode, the key first scrolls through a text that doesn't
    /// fit. Otherwise, [`Remote`] decides where to go.
    fn follow_remote(&mut self, classroom: &mut Classroom, direction: Direction) -> Option<Navigation> {
        let root = self.root.element()?;
        let is_lecture = self.appearance.is_lecture;
        // A reload exits full screen, and browsers only re-enter it in response to user input, such as this key press.
        let lacked_full_screen = std::mem::take(&mut classroom.lacks_full_screen);
        if lacked_full_screen && is_lecture {
            frame::set_full_screen(&root, true);
        }

        let scene = self.player().scene();
        let open = scene.example.as_ref();
        let progress = classroom.progress.as_ref();
        let has_audience = is_lecture || progress.is_some_and(|progress| !progress.lesson().is_homework());
        let has_left_lesson = progress.is_some_and(LessonProgress::has_left);

        if has_audience && (open.is_some() || progress.is_some()) {
            // Menus and details opened for an audience question would cover the next step.
            remote::close_menus(&root);
            if scene.selection != Selection::Nothing {
                self.act(Action::Select(Selection::Nothing));
            }
            if open.is_some() {
                self.panels.tab = Tab::Example;
            }
            let is_reading_caption = !has_left_lesson && !open.is_some_and(|open| open.is_running);
            if is_lecture && is_reading_caption {
                let has_scrolled = remote::scroll_page(&root, direction);
                if has_scrolled {
                    return None;
                }
            }
            remote::scroll_to_top(&root);
        }

        let remote = Remote {
            session: &self.session.borrow(),
            open,
            library: self.examples.library(self.ui.locale.lang).map(|library| &**library),
            has_audience,
        };
        match direction {
            Direction::Forward => remote.forward(classroom.progress.as_mut()),
            Direction::Backward => remote.backward(classroom.progress.as_mut()),
        }
    }

    /// Opens a moment's recording, example or puzzle.
    pub(super) fn open_target(&mut self, ctx: &Context<App>, target: LinkTarget) {
        let (id, position) = match target {
            LinkTarget::Recording(code) => {
                let retry = Msg::MomentPrepared(LinkTarget::Recording(Rc::clone(&code)));
                if !self.prepare_to_open(ctx, &code, Session::prepare_return_to, retry) {
                    return;
                }
                // Add an entry to the browser's history before the cluster is replaced.
                self.announce_leaving(&ctx.props().script);
                ctx.props().script.report_setting("state", "");
                return self.open_recording(ctx, &code);
            }
            LinkTarget::Example { id, stop_number, us } => {
                (id, examples::Position::new(stop_number, us.map(|us| us as f64), None))
            }
            LinkTarget::Puzzle { id, proof } => {
                let mut position = examples::Position::at_stop_number(1);
                position.proof = proof.as_deref().map(str::to_owned);
                (id, position)
            }
        };
        self.alerts.clear_problems();
        let msg = match ExampleOrigin::of(&id) {
            ExampleOrigin::BuiltIn => examples::Msg::Open(id.to_string(), position),
            ExampleOrigin::Custom if let Some(example) = self.examples.at_hand(&id, self.ui.locale.lang) => {
                examples::Msg::Resume(example, position)
            }
            ExampleOrigin::Custom => {
                // A custom example's ID encodes its whole scenario.
                let text = example_text(&id).map(Rc::from);
                examples::Msg::Play(text.map(|text| examples::UserScenario { text, id }), position)
            }
        };
        self.update_examples(ctx, msg);
    }

    /// Opens an encoded recording. If it describes a cluster that the user has left, the session returns to that
    /// cluster, with its branches and undo history. Otherwise the recording is replayed.
    pub(super) fn open_recording(&mut self, ctx: &Context<App>, code: &str) {
        self.abandon_opening(&ctx.props().script);
        self.reset_playback();
        let mut problem = None;
        let has_returned = self.session.get_mut().return_to(code);
        if !has_returned {
            problem = self.open(code, Some(ctx.link())).problem;
        }
        self.report_problems(ctx, problem.into_iter().collect());
        if matches!(self.panels.tab, Tab::Example | Tab::Start) {
            self.panels.tab = Tab::Story;
        }
        self.awaits_play = false;
    }

    /// Updates the lesson's progress from the new scene. Returns whether a render is needed.
    ///
    /// After a reload, this also notices that the example has reopened, and sends the intents that restore the rest.
    pub(super) fn update_lesson_progress(&mut self) -> bool {
        let Some(classroom) = self.panels.classroom.as_deref() else {
            return false;
        };
        let open = self.drawing.scene.example.as_ref();
        if classroom.experiment.is_some() && open.is_some() {
            // Captions shown while the example reopens must not count as the lesson's position.
            self.ui.send(LessonIntent::ResumeExperiment);
            return false;
        }

        // A reload restores puzzle moves through a link, so they look like someone else's until they are adopted.
        let practice = self.drawing.scene.practice.as_ref();
        let attempt = practice.and_then(|practice| practice.attempt.as_ref());
        if classroom.awaits_own_attempt && attempt.is_some_and(|attempt| attempt.is_from_link || !self.is_loading()) {
            self.ui.send(LessonIntent::AdoptAttempt);
        }

        let progress = classroom.progress.as_ref();
        let Some(progress) = progress.and_then(|progress| progress.after_seeing(&self.session.borrow(), open)) else {
            return false;
        };
        let mut classroom = classroom.clone();
        classroom.progress = Some(progress);
        self.panels.classroom = Some(Rc::new(classroom));
        true
    }
}

/// The index of the current moment and whether the lesson is over. `None` if no lesson is open.
fn lesson_position(classroom: &Classroom) -> Option<(usize, bool)> {
    let progress = classroom.progress.as_ref()?;
    Some((progress.nth(), progress.is_over()))
}

/// Asks the element's JavaScript to copy the lesson's link (command `lesson`) or to save it (`lesson-file`).
fn share_lesson(ctx: &Context<App>, command: &str, lesson: &Lesson) {
    if let Some(link) = lesson.link() {
        // The caller has already left out whatever the link must not have.
        let keeps_solution = true;
        ctx.props().script.notify("share", &(command, link, keeps_solution));
    }
}

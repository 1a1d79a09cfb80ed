//! Handles the page events that `lessons.js`, `reloads.js` and `history.js` report: opening a link, leaving the page,
//! reloading it, and going back and forward.
//!
//! A [`Visit`] is what the page shows, serialized as text. It is kept in session storage for a reload, and in the
//! browser's history for Back and Forward. Its `target` is the open recording, example or puzzle. Its `home` is the
//! user's own cluster, if that was set aside, and its `experiment` holds the user's changes to the example.
//!
//! An example may have to load first, so the methods here don't open it. They return a [`Navigation`] for the caller to
//! carry out. Whatever must be applied afterward waits in the [`Classroom`], the state of lessons and homework.

use std::rc::Rc;

use playground_session::lesson::{HandIn, Lesson, LessonProgress, LinkTarget, Navigation, Visit};
use playground_session::model::exercise::ExerciseInput;
use playground_session::model::{Scene, Selection};
use playground_session::session::{Action, Player, Session};
use playground_text::practice;
use yew::prelude::*;

use super::element_script::ElementScript;
use super::{App, Msg};
use crate::page::classroom::{Classroom, Experiment};
use crate::ui::Tab;
use crate::ui::lesson_intent::LessonIntent;
use crate::ui::storage::StorageItem;

const VISIT: StorageItem = StorageItem::session("raft-playground-visit");

impl App {
    /// Starts the lesson in a link, and reads the link's *hand-in*: a student's name and answer. The JavaScript side
    /// opens the cluster that the link points to.
    pub(super) fn open_lesson_in(&mut self, ctx: &Context<App>, classroom: &mut Classroom, link: &str) {
        let hand_in = HandIn::in_link(link);
        if let Some(Err(_)) = hand_in {
            self.report_problems(ctx, Rc::new([practice::hand_in_damaged()]));
        }
        classroom.hand_in = hand_in.and_then(Result::ok).unwrap_or_default();
        classroom.is_hand_in_foreign = !classroom.hand_in.is_empty() && !self.is_signed_by_user(&classroom.hand_in);

        match Lesson::in_link(link) {
            Some(Ok(lesson)) => {
                if let Some(progress) = LessonProgress::new(lesson) {
                    self.start_lesson(ctx, classroom, progress);
                }
            }
            Some(Err(error)) => {
                classroom.progress = None;
                self.report_problems(ctx, Rc::new([error.problem()]));
            }
            // The link has no lesson. That ends homework, which is tied to its cluster. A lesson can be resumed later.
            None => {
                classroom.progress.take_if(|progress| progress.lesson().is_homework());
            }
        }
    }

    /// Serializes what the page shows, for an entry of the browser's history. Empty for a trace, which is not saved.
    pub(crate) fn visit(&self) -> String {
        if self.has_trace() {
            return String::new();
        }
        let scene = self.player().scene();
        let mut visit = self.visit_of(&scene);
        visit.clusters = None;
        visit.write()
    }

    /// Like [`App::visit`], but with all of the user's clusters.
    pub(crate) fn whole_visit(&self) -> String {
        if self.has_trace() {
            return String::new();
        }
        let scene = self.player().scene();
        self.whole_visit_of(&scene).write()
    }

    fn whole_visit_of(&self, scene: &Scene) -> Visit {
        let mut visit = self.visit_of(scene);
        let save = || self.session.borrow().save_clusters();
        visit.clusters.get_or_insert_with(save);
        visit
    }

    fn visit_of(&self, scene: &Scene) -> Visit {
        // While a visit is still loading, it must not be replaced by the temporary cluster on screen.
        if let Some(visit) = self.loading_visit.as_deref().and_then(Visit::read) {
            return visit;
        }
        let classroom = self.panels.classroom.as_deref().cloned().unwrap_or_default();
        Visit {
            shows_first_steps: self.panels.tab == Tab::Start,
            is_lecture: self.appearance.is_lecture,
            is_pointing: classroom.is_pointing,
            progress: classroom.progress,
            hand_in: classroom.hand_in,
            ..Visit::of(&self.session.borrow(), scene)
        }
    }

    /// Lets JavaScript add an entry to the browser's history before the cluster is replaced; see `history.js`.
    pub(super) fn announce_leaving(&self, script: &ElementScript) {
        if self.appearance.is_full_page {
            script.notify("leaving", &self.visit());
        }
    }

    /// Returns whether the storage has taken all of it.
    pub(crate) fn store_visit(&self) -> bool {
        // This runs every second during playback, where asking for a complete scene would render every panel again.
        // Only the reader's place in an example can be out of date without one.
        let mut scene = self.player().scene_while_playing();
        if scene.example.is_some() {
            scene = self.player().scene();
        }
        // If every write fails, an older visit must not be restored instead.
        VISIT.remove();
        self.whole_visit_of(&scene).store(|text| VISIT.write(text).is_some())
    }

    /// Parses a visit and keeps its text, which [`App::visit`] returns until the visit's content has loaded.
    fn begin_restoring(&mut self, text: Rc<str>) -> Option<Visit> {
        let visit = Visit::read(&text)?;
        self.loading_visit = Some(text);
        Some(visit)
    }

    /// Restores the page after a reload: the settings, the lesson and the cluster. `text` is the serialized visit,
    /// which defaults to the one in session storage.
    pub(super) fn restore_visit(
        &mut self,
        ctx: &Context<App>,
        classroom: &mut Classroom,
        text: Option<Rc<str>>,
    ) -> Option<Navigation> {
        let text = text.or_else(|| VISIT.read().map(Rc::from))?;
        let visit = self.begin_restoring(Rc::clone(&text))?;
        // An older entry of the browser's history relies on the clusters that the page has stored last.
        let last_stored = || Visit::read(&VISIT.read().filter(|_| self.appearance.is_full_page)?)?.clusters;
        if let Some(clusters) = visit.clusters.clone().or_else(last_stored) {
            self.session.get_mut().load_clusters(&clusters);
        }

        let session = self.session.get_mut();
        let milli = visit.slowdown_milli;
        session.update(Action::set_speed(milli, visit.is_paced));
        if visit.asks_questions {
            session.update(Action::Reply(ExerciseInput::ToggleQuestions));
        }

        classroom.is_pointing = visit.is_pointing;
        self.appearance.is_lecture = visit.is_lecture;
        // A reload exits full screen, and the browser re-enters it only on a key press.
        classroom.lacks_full_screen = visit.is_lecture;
        ctx.link().send_message(Msg::Resized);
        if let Some(progress) = visit.progress.clone() {
            self.start_lesson(ctx, classroom, progress);
        }
        let retry = Msg::User(LessonIntent::ReloadPrepared(text).into());
        self.prepare_and_return_to(ctx, classroom, visit, retry)
    }

    /// Goes on with [`App::restore_visit`], once a long history has been replayed.
    pub(super) fn on_reload_prepared(
        &mut self,
        ctx: &Context<App>,
        classroom: &mut Classroom,
        text: Rc<str>,
    ) -> Option<Navigation> {
        let visit = self.begin_restoring(text)?;
        let navigation = self.return_to(ctx, classroom, visit);
        ctx.props().script.notify("opened", &"recording");
        navigation
    }

    /// Handles the browser's Back and Forward buttons.
    pub(super) fn on_returned(
        &mut self,
        ctx: &Context<App>,
        classroom: &mut Classroom,
        text: Rc<str>,
    ) -> Option<Navigation> {
        let visit = self.begin_restoring(Rc::clone(&text))?;
        // The previous history entry may still be loading.
        self.abandon_opening(&ctx.props().script);
        classroom.experiment = None;
        let retry = Msg::User(LessonIntent::Returned(text).into());
        self.prepare_and_return_to(ctx, classroom, visit, retry)
    }

    /// If the visit's cluster needs a long replay, that becomes the app's job, which then sends `retry`.
    fn prepare_and_return_to(
        &mut self,
        ctx: &Context<App>,
        classroom: &mut Classroom,
        visit: Visit,
        retry: Msg,
    ) -> Option<Navigation> {
        if let Some(LinkTarget::Recording(code)) = &visit.target
            && !self.prepare_to_open(ctx, code, Session::prepare_return_to, retry)
        {
            return None;
        }
        self.return_to(ctx, classroom, visit)
    }

    /// Restores the changes that the user had made to an example, which has been reopened. Returns what to do next.
    pub(super) fn resume_experiment(&mut self, ctx: &Context<App>, experiment: &Experiment) -> Option<Action> {
        let retry = Msg::ExperimentPrepared(experiment.clone());
        if !self.prepare_to_open(ctx, &experiment.code, Session::prepare_experiment, retry) {
            self.loading_visit = Some(Rc::clone(&experiment.visit));
            return None;
        }
        self.session.get_mut().leave_example_for(&experiment.code);
        experiment.is_playing.then_some(Action::Play)
    }

    /// Returns to an earlier visit's cluster or example.
    fn return_to(&mut self, ctx: &Context<App>, classroom: &mut Classroom, visit: Visit) -> Option<Navigation> {
        let text = visit.write().into();
        // Keep the user's own work until its example or puzzle has opened.
        classroom.hand_in = visit.hand_in;
        classroom.awaits_own_attempt = visit.is_own_attempt;
        let example = visit.target.as_ref().and_then(LinkTarget::example);
        classroom.experiment = match (example, visit.experiment) {
            (Some((id, _)), Some(code)) => Some(Experiment {
                example_id: id.clone(),
                code,
                is_playing: visit.is_playing,
                visit: text,
            }),
            _ => None,
        };

        let scene = self.player().scene();
        // The page's URL may already have opened the experiment's example.
        let is_example_open = match (&classroom.experiment, &scene.example) {
            (Some(experiment), Some(open)) => experiment.example_id == open.example.id,
            _ => false,
        };

        let navigation = match visit.target {
            Some(LinkTarget::Recording(code)) => {
                self.open_recording(ctx, &code);
                // The recording's seed and options replace those in the URL.
                self.address.is_overridden.set(true);
                let session = self.session.get_mut();
                session.show_first_steps(visit.shows_first_steps);
                session.restore_instruction(&visit.instruction, visit.first_steps);
                if visit.shows_failures {
                    session.update(Action::Select(Selection::Failures));
                }
                visit.is_playing.then_some(Navigation::Act(Action::Play))
            }
            Some(target) if !is_example_open => Some(Navigation::to(target, scene.example.as_ref())),
            // The example is open already, or the visit showed a trace, which has no target.
            _ => None,
        };

        if let Some(home) = visit.home {
            self.session.get_mut().restore_home(home);
        }
        if visit.shows_first_steps {
            self.panels.tab = Tab::Start;
        }
        navigation
    }
}

//! The Rust side of the scenario editor (`web/teaching/editor.js`): simulates each draft, and maps its lines to time.
//!
//! A *draft* is the scenario text in the editor. The editor sends it with [`Msg::Play`], it is played in the
//! background, and the editor gets the [`Outcome`]. The last draft that could be played is kept, with a map between its
//! lines and their moments. That map works both ways: [`Msg::GoToLine`] seeks to a line, and [`App::mark_played_line`]
//! tells the editor which line playback has reached.
//!
//! To *play* a draft is to simulate it to its end, without showing it. A `script` argument is the connection to the
//! element's JavaScript, which forwards notices to the editor.

use std::rc::Rc;

use playground_session::model::PartSet;
use playground_session::model::example::Example;
use playground_session::session::{Action, Timeline};
use playground_session::view::{ImageSetting, PlayedExample, Remark, ScenarioRun, ScriptLines};
use playground_text::Text;
use serde::Serialize;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::element_script::ElementScript;
use super::examples::UserScenario;
use super::job::Job;
use super::{App, scenarios};
use crate::ui::{Intent, Tab};

#[derive(Default)]
pub(super) struct Editor {
    /// Separate from the page's job, so that a draft and an opening link don't cancel each other.
    job: Job,
    /// The last draft that could be played.
    draft: Option<Draft>,
    /// The line last reported to the editor as being played.
    marked_line: Option<usize>,
}

impl Editor {
    pub(super) fn is_playing_draft(&self) -> bool {
        self.job.is_running()
    }
}

pub(crate) struct Draft {
    scenario: UserScenario,
    pub(crate) example: Rc<Example>,
    pub(crate) image: Option<ImageSetting>,
    /// A long draft's history, so that opening or drawing the draft does not simulate it again.
    pub(crate) history: Option<Box<Timeline>>,
    lines: ScriptLines,
}

pub(crate) enum Msg {
    /// The editor is about to open, and needs the whole layout.
    LeaveFigure,
    /// Opens or closes the editor.
    Show(bool),
    /// Plays a draft. If a line is given, the draft then replaces the cluster and opens at that line's moment.
    Play(UserScenario, Option<usize>),
    /// The draft and the line of a [`Msg::Play`], with the result of playing it.
    Played(UserScenario, Option<usize>, Result<Box<PlayedExample>, Text>),
    GoToLine(usize),
}

/// The payload of the `played` notice.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Outcome<'a> {
    /// If false, the cluster still shows the last playable draft.
    is_playable: bool,
    kind: Kind,
    has_solution: bool,
    remarks: &'a [Remark],
    /// The warnings for the author, if any.
    note: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
enum Kind {
    Example,
    /// The draft asks for an image, or for a picture without the ring.
    Figure,
    Puzzle,
}

impl Kind {
    fn of(played: &PlayedExample) -> Kind {
        let show = played.example.presentation.show;
        if played.example.puzzle().is_some() {
            Kind::Puzzle
        } else if played.image.is_some() || show.is_some_and(|show| !show.has(PartSet::RING)) {
            Kind::Figure
        } else {
            Kind::Example
        }
    }
}

impl App {
    /// Asks the JavaScript to open the editor. If `is_example` is set and the open example has a source, the editor
    /// shows that source. Otherwise it shows a generated scenario that reproduces the cluster's history.
    pub(super) fn ask_for_editor(&self, ctx: &Context<App>, is_example: bool) {
        match &self.drawing.scene.example {
            // An example that disables a Raft rule can be replayed with the rule on. That variant has no source.
            Some(open) if is_example && !open.example.has_rule_on() && !open.example.id.is_empty() => {
                ctx.props().script.notify("edit", &[&*open.example.id, ""]);
            }
            _ => self.edit_history(ctx),
        }
    }

    /// Asks the JavaScript to open a file's scenario in the editor, which then shows any mistakes. Returns whether that
    /// is possible: an embed and lecture mode have no editor, and a scenario without an `id` is too long for it.
    pub(super) fn try_edit_file(&self, script: &ElementScript, id: &str) -> bool {
        let can_edit = self.appearance.can_edit() && !id.is_empty();
        if can_edit {
            script.notify("edit", &[id, ""]);
        }
        can_edit
    }

    pub(super) fn update_editor(&mut self, ctx: &Context<App>, msg: Msg) {
        let script = &ctx.props().script;
        let lang = self.ui.locale.lang;
        match msg {
            Msg::LeaveFigure => {
                // Only the example's own tab is shown as a figure. Its lines would play on unseen.
                self.panels.tab = Tab::Story;
                self.act(Action::Pause);
            }
            Msg::Show(is_shown) => {
                self.editor = Editor::default();
                self.panels.is_editing = is_shown;
                if is_shown {
                    self.panels.tab = Tab::Script;
                }
                ctx.link().send_message(super::Msg::Resized);
            }
            Msg::Play(scenario, line) => self.play_draft(ctx, scenario, line),
            Msg::Played(.., Err(why)) => {
                // Line 0 stands for the whole draft.
                let remark = Remark {
                    line: 0,
                    column: 0,
                    message: why.text(lang),
                };
                report_unplayable(script, remark);
            }
            Msg::Played(scenario, line, Ok(played)) => self.on_draft_played(ctx, scenario, line, *played),
            Msg::GoToLine(line) => {
                if !self.is_draft_open() {
                    self.open_draft(script);
                }
                self.seek_to_line(ctx, line);
            }
        }
    }

    /// Parses a draft and starts the job that plays it, which ends with [`Msg::Played`].
    fn play_draft(&self, ctx: &Context<App>, scenario: UserScenario, line: Option<usize>) {
        let lang = self.ui.locale.lang;
        let mut runner = self.editor.job.begin(ctx.link());
        match ScenarioRun::of_draft(&scenario.text, lang) {
            Ok(run) => spawn_local(async move {
                let played = scenarios::run(run, scenario.id.clone(), lang, &mut runner).await;
                // A cancelled job has no result.
                if let Some(played) = played.transpose() {
                    runner.finish(super::Msg::Editor(Msg::Played(scenario, line, played)));
                }
            }),
            Err(mistake) => report_unplayable(&ctx.props().script, mistake),
        }
    }

    /// Reports the outcome and keeps the draft. If a line is given, opens the draft there.
    fn on_draft_played(
        &mut self,
        ctx: &Context<App>,
        scenario: UserScenario,
        line: Option<usize>,
        played: PlayedExample,
    ) {
        let lang = self.ui.locale.lang;
        let outcome = Outcome {
            is_playable: true,
            kind: Kind::of(&played),
            has_solution: played.example.puzzle().is_some_and(|puzzle| puzzle.has_solution),
            remarks: &played.remarks,
            note: played.note_in(lang).unwrap_or_default(),
        };
        ctx.props().script.notify("played", &outcome);

        self.editor.draft = Some(Draft {
            scenario,
            example: Rc::new(played.example),
            image: played.image,
            history: played.timeline,
            lines: played.lines,
        });
        self.editor.marked_line = None;
        if let Some(line) = line {
            self.note_user_input();
            self.postpone_render(ctx);
            self.open_draft(&ctx.props().script);
            self.seek_to_line(ctx, line);
        }
    }

    /// The last draft that could be played, if it has this text.
    pub(crate) fn played_draft(&self, text: &str) -> Option<&Draft> {
        self.editor.draft.as_ref().filter(|draft| &*draft.scenario.text == text)
    }

    /// Whether the example on screen has the same recording as the draft.
    fn is_draft_open(&self) -> bool {
        match (&self.drawing.scene.example, &self.editor.draft) {
            (Some(open), Some(draft)) => open.example.code == draft.example.code,
            _ => false,
        }
    }

    /// Opens the draft as an example, replacing the cluster and cancelling anything else that is being opened.
    fn open_draft(&mut self, script: &ElementScript) {
        let Some(draft) = &self.editor.draft else { return };
        let example = draft.example.clone();
        self.session.get_mut().take_history(draft.history.clone());
        self.examples
            .remember_scenario(draft.scenario.clone(), self.ui.locale.lang);
        self.alerts.clear_problems();
        self.abandon_opening(script);
        if self.panels.tab == Tab::Start {
            self.panels.tab = Tab::Example;
        }
        self.act(Action::OpenExample { example, stop: 0 });
    }

    /// Seeks to the moment of one of the open draft's lines.
    fn seek_to_line(&mut self, ctx: &Context<App>, line: usize) {
        let Some(draft) = &self.editor.draft else { return };
        let to_line = draft.lines.action_for(line);
        self.on_intent(ctx, Intent::Act(to_line));
        if self.panels.tab == Tab::Start {
            self.panels.tab = Tab::Example;
        }
        self.awaits_play = false;
    }

    /// Tells the editor which line is being played, if that has changed.
    pub(super) fn mark_played_line(&mut self, script: &ElementScript) {
        let Some(draft) = &self.editor.draft else { return };
        // Lines count from 1, so 0 marks none.
        let line = match draft.lines.line_at(self.session.get_mut().timeline()) {
            Some(line) if self.drawing.scene.trace.is_none() => line,
            _ => 0,
        };
        if self.editor.marked_line != Some(line) {
            self.editor.marked_line = Some(line);
            script.notify("line", &line);
        }
    }
}

fn report_unplayable(script: &ElementScript, why: Remark) {
    let outcome = Outcome {
        is_playable: false,
        kind: Kind::Example,
        has_solution: false,
        remarks: &[why],
        note: String::new(),
    };
    script.notify("played", &outcome);
}

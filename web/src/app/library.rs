//! Handles the messages that load, open and translate examples. `examples.rs` holds the state.
//!
//! An example has one of two sources:
//!
//! - A built-in example comes from the *library*, a file with all examples in one language. The element's JavaScript
//!   (`script`) fetches that file on request and answers with `Arrived`. Until then, the example is *pending*.
//! - A user's scenario is a text that must first be *played*, that is, simulated in the background. This ends with
//!   `Played`.
//!
//! Either way, [`App::open_example`] then opens the example through ordinary session actions.

use std::rc::Rc;

use playground_session::model::PartSet;
use playground_session::model::example::Example;
use playground_session::session::Action;
use playground_session::view::PlayedExample;
use playground_text::{Locale, problems};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::drawing::Pace;
use super::examples::{self, Loading, Position, UserScenario};
use super::reader::prefers_reduced_motion;
use super::slices::Slices;
use super::{App, Msg, practice, scenarios};
use crate::ui::Intent;

impl App {
    /// Handles a message, then fetches the library if it is needed and opens the pending example if it can.
    pub(super) fn update_examples(&mut self, ctx: &Context<App>, msg: examples::Msg) {
        let script = &ctx.props().script;
        // An arrival counts too: if the language changed during the download, another library is needed.
        let needs_library = matches!(
            msg,
            examples::Msg::Load | examples::Msg::Open(..) | examples::Msg::Arrived(_, Some(_))
        );
        match msg {
            // The library is requested below.
            examples::Msg::Load => {}
            examples::Msg::FileRead(note) => {
                self.examples.file_note = note;
                self.examples.awaits_file = true;
                return;
            }
            examples::Msg::Unplayable(id, problem, position) => {
                let is_from_file = position.is_some_and(|position| position.is_from_file);
                if is_from_file && self.try_edit_file(script, &id) {
                    let note = self.examples.file_note.take();
                    self.report_problems(ctx, note.into_iter().collect());
                } else {
                    ctx.link().send_message(Msg::Failed(problem));
                }
                return;
            }
            examples::Msg::Arrived(lang, library) => {
                self.examples.finish_loading(lang, library);
                if self.examples.has_failed_to_open() {
                    script.notify("unopened", &());
                    script.report_error(&problems::examples_not_loaded().text(self.ui.locale));
                }
            }
            examples::Msg::Resume(example, position) => {
                self.cancel_loading();
                self.open_example(ctx, example, position);
            }
            examples::Msg::Play(Some(scenario), mut position) => {
                position.is_from_file = std::mem::take(&mut self.examples.awaits_file);
                self.cancel_loading();
                self.examples.remember_scenario(scenario.clone(), self.ui.locale.lang);
                self.play_scenario(ctx, scenario, Some(position));
            }
            examples::Msg::Play(None, _) => {
                let problem = problems::bad_link(problems::link_damaged());
                ctx.link().send_message(Msg::Failed(problem));
            }
            examples::Msg::Played(played, position) => self.on_scenario_played(ctx, *played, position),
            examples::Msg::Open(id, position) => {
                // Only the errors in the attributes or the query still apply.
                if self.alerts.problems != ctx.props().options.problems {
                    self.alerts.clear_problems();
                }
                // Pause the old cluster while the examples load.
                self.session.get_mut().update(Action::Pause);
                self.cancel_loading();
                self.examples.open_when_loaded(id, position);
            }
        }

        // The full playground needs the library to suggest other examples. An embed with its own scenario does not.
        let suggests_others = self.appearance.show == PartSet::ALL && self.examples.state != Loading::Failed;
        if needs_library || suggests_others {
            self.request_library(ctx);
        }
        self.prepare_search();
        match self.examples.take_pending(self.ui.locale.lang) {
            Some(Ok((example, position))) => self.open_example(ctx, example, position),
            Some(Err(problem)) => ctx.link().send_message(Msg::Failed(problem)),
            None => self.translate_example(ctx),
        }
        self.refresh(ctx, Pace::Whole);
    }

    /// Builds the search index in the background, once the library has loaded and the user has opened its list.
    pub(super) fn prepare_search(&self) {
        let library = self.examples.library(self.ui.locale.lang).cloned();
        if let Some(library) = library
            && self.panels.opened_menus.contains("examples")
        {
            spawn_local(async move {
                let mut slices = Slices::begin();
                slices.yield_now().await;
                while library.prepare_search() {
                    slices.yield_if_due().await;
                }
            });
        }
    }

    /// Opens an example between messages, if it is at hand. Returns whether it is.
    pub(crate) fn reopen_example(&self, id: &str, position: Position) -> bool {
        let Some(example) = self.examples.at_hand(id, self.ui.locale.lang) else {
            return false;
        };
        for action in position.actions(example) {
            self.act(action);
        }
        if prefers_reduced_motion() && self.session.borrow().is_playing() {
            self.act(Action::SkipToStop);
        }
        true
    }

    /// Requests the current language's library, unless it has loaded or a download is under way.
    fn request_library(&mut self, ctx: &Context<App>) {
        let lang = self.ui.locale.lang;
        let should_request = self.examples.begin_loading(lang);
        if should_request {
            ctx.props().script.ask_for_examples(lang);
        }
    }

    /// Reports a played scenario's problems and opens it. Without a position, it only translates the open example.
    fn on_scenario_played(&mut self, ctx: &Context<App>, played: PlayedExample, position: Option<Position>) {
        if let Some(warnings) = played.note_in(self.ui.locale.lang) {
            ctx.props().script.notify("warning", &warnings);
        }
        // An open editor follows the file, or it would go on showing another script beside the file's cluster.
        let is_from_file = position.as_ref().is_some_and(|position| position.is_from_file);
        let needs_editor = is_from_file && (played.failure.is_some() || self.panels.is_editing);
        let is_in_editor = needs_editor && self.try_edit_file(&ctx.props().script, &played.example.id);
        let failure = if is_in_editor { None } else { played.failure };
        let example = Rc::new(played.example);
        self.examples.played = Some(Rc::clone(&example));
        let note = self.examples.file_note.take();
        let problems: Rc<[_]> = failure.into_iter().chain(note).collect();
        // Reporting an empty list clears the alerts. That must not hide an embed's alert about its invalid attributes.
        let shows_attribute_problems =
            !self.appearance.is_full_page && self.alerts.problems == ctx.props().options.problems;
        if !problems.is_empty() || !shows_attribute_problems {
            self.report_problems(ctx, problems);
        }

        match position {
            Some(position) => {
                // Hand the simulated history to the session, so that opening the example needs no replay.
                self.session.get_mut().take_history(played.timeline);
                self.open_example(ctx, example, position);
            }
            None => ctx.link().send_message(Intent::Act(Action::TranslateExample(example))),
        }
    }

    /// Starts simulating a scenario in the background. `position` comes back in the `Played` message.
    fn play_scenario(&self, ctx: &Context<App>, scenario: UserScenario, position: Option<Position>) {
        let runner = self.job.begin(ctx.link());
        let locale = Locale {
            names: self.names.get(),
            ..self.ui.locale
        };
        spawn_local(scenarios::play(scenario, locale, position, runner));
    }

    /// Switches the open example to the current language. A user's scenario is played again. A built-in example is
    /// looked up in that language's library, if the library has loaded.
    pub(super) fn translate_example(&mut self, ctx: &Context<App>) {
        let Some(open) = &self.drawing.scene.example else {
            return;
        };
        let lang = self.ui.locale.lang;
        if let Some(scenario) = self.examples.scenario_to_translate(&open.example.id, lang) {
            return self.play_scenario(ctx, scenario, None);
        }

        let Some(library) = self.examples.library(lang) else {
            return;
        };
        // An example that disables one of Raft's rules can have a second version with the rule enabled. The encoded
        // recording (`code`) is the same in every language, so it identifies the open version.
        let found = practice::find(library, &open.example.id);
        let variant = found.as_ref().and_then(|example| example.with_rule.as_ref());
        let mut versions = found.iter().chain(variant);
        let translated = versions.find(|example| example.code == open.example.code);
        if let Some(example) = translated
            && *example != open.example
        {
            let action = Action::TranslateExample(Rc::clone(example));
            self.session.get_mut().update(action);
        }
    }

    fn open_example(&mut self, ctx: &Context<App>, example: Rc<Example>, position: Position) {
        for action in position.actions(example) {
            self.on_intent(ctx, Intent::Act(action));
        }
        self.due_notices.example_opened.set(true);
    }
}

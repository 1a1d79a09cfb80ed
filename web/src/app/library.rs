//! Examples: loads, plays and translates them.
//!
//! A built-in example comes ready-made from the current language's library, which the element's script fetches on
//! request. A user's scenario is played as a job, which ends with a `Played` message. Either way, [`open_example`] then
//! opens it through ordinary actions. Almost every message ends with the same steps: request the library if it is
//! wanted, and open the example that was waiting for it.

use std::rc::Rc;

use playground_text::{Locale, problems};
use raft_playground::model::PartSet;
use raft_playground::model::example::Example;
use raft_playground::session::Action;
use raft_playground::view::PlayedExample;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::drawing::Pace;
use super::examples::{self, Loading, Position, UserScenario};
use super::{App, Msg, practice, scenarios};
use crate::ui::Intent;

impl App {
    pub(super) fn update_examples(&mut self, ctx: &Context<App>, msg: examples::Msg) {
        let script = &ctx.props().script;
        let needs_library = matches!(msg, examples::Msg::Load | examples::Msg::Open(..));
        // If the language has changed while a library was loading, another library is needed.
        let has_arrived = matches!(msg, examples::Msg::Arrived(_, Some(_)));
        match msg {
            examples::Msg::Load => {}
            examples::Msg::FileNote(note) => {
                self.examples.file_note = note;
                return;
            }
            examples::Msg::Arrived(lang, library) => {
                self.examples.finish_loading(lang, library);
                if self.examples.has_failed_to_open() {
                    script.notify("unopened", &());
                    script.report_error(&problems::examples_not_loaded().text(self.ui.locale));
                }
            }
            examples::Msg::Play(Some(scenario), position) => {
                self.cancel_opening();
                self.examples.remember_scenario(scenario.clone(), self.ui.locale.lang);
                self.play_scenario(ctx, scenario, Some(position));
            }
            examples::Msg::Play(None, _) => {
                let problem = problems::bad_link(problems::link_damaged());
                ctx.link().send_message(Msg::Failed(problem));
            }
            examples::Msg::Played(played, position) => self.on_scenario_played(ctx, *played, position),
            examples::Msg::Open(id, position) => {
                // Pause the old cluster while the examples load.
                self.session.get_mut().update(Action::Pause);
                self.cancel_opening();
                self.examples.open_when_loaded(id, position);
            }
        }

        // The full playground needs the library to suggest other examples. A figure with its own scenario does not.
        let suggests_others = self.appearance.show == PartSet::ALL && self.examples.state != Loading::Failed;
        if needs_library || has_arrived || suggests_others {
            let should_request = self.examples.begin_loading(self.ui.locale.lang);
            if should_request {
                script.ask_for_examples(self.ui.locale.lang);
            }
        }
        match self.examples.take_pending(self.ui.locale.lang) {
            Some(Ok((example, position))) => open_example(ctx, example, position),
            Some(Err(problem)) => ctx.link().send_message(Msg::Failed(problem)),
            None => self.translate_example(ctx),
        }
        self.refresh(ctx, Pace::Whole);
    }

    /// Reports a played scenario's problems and opens it. Without a position, it only translates the open example.
    fn on_scenario_played(&mut self, ctx: &Context<App>, played: PlayedExample, position: Option<Position>) {
        let example = Rc::new(played.example);
        let note = self.examples.file_note.take();
        let problems: Rc<[_]> = played.failure.into_iter().chain(note).collect();
        // A message about a wrong attribute stays while an embed's own scenario opens.
        let keeps_message = !self.appearance.is_full_page && self.alerts.problems == ctx.props().options.problems;
        if !problems.is_empty() || !keeps_message {
            self.report_problems(ctx, problems);
        }

        match position {
            Some(position) => {
                self.session.get_mut().take_history(played.timeline);
                open_example(ctx, example, position);
            }
            None => ctx.link().send_message(Intent::Act(Action::TranslateExample(example))),
        }
    }

    fn play_scenario(&self, ctx: &Context<App>, scenario: UserScenario, position: Option<Position>) {
        let runner = self.job.begin(ctx.link());
        let locale = Locale {
            names: self.names.get(),
            ..self.ui.locale
        };
        spawn_local(scenarios::play(scenario, locale, position, runner));
    }

    /// Translates the open example once the current language's library has loaded.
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
        // An example can have a variant with its rule switched on. The recording's code tells which one is open.
        let found = practice::find(library, &open.example.id);
        let variant = found.as_ref().and_then(|example| example.with_rule.as_ref());
        let mut versions = found.iter().chain(variant);
        let translated = versions.find(|example| example.code == open.example.code);
        if let Some(example) = translated.filter(|example| **example != open.example) {
            let action = Action::TranslateExample(Rc::clone(example));
            self.session.get_mut().update(action);
        }
    }
}

fn open_example(ctx: &Context<App>, example: Rc<Example>, position: Position) {
    let stop = position.stop;
    let mut actions = vec![Action::OpenExample { example, stop }];
    if let Some(us) = position.us {
        actions.extend([Action::Pause, Action::SeekTo { us }]);
    }
    if let Some(code) = position.proof {
        actions.push(Action::OpenProof(code.into()));
    }
    if let Some(question) = position.question {
        actions.push(Action::ShowAnswer(question));
    }

    let mut messages: Vec<_> = actions.into_iter().map(Intent::Act).map(Msg::User).collect();
    messages.push(Msg::ExampleOpened);
    ctx.link().send_message_batch(messages);
}

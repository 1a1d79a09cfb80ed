//! Examples: loads, plays and translates them.

use std::rc::Rc;

use playground_text::{Locale, problems};
use raft_playground::model::PartSet;
use raft_playground::model::example::Example;
use raft_playground::session::Action;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::drawing::Pace;
use super::examples::{self, Loading, Position, UserScenario};
use super::{App, Msg, practice, script};
use crate::ui::Intent;

impl App {
    pub(super) fn update_examples(&mut self, ctx: &Context<App>, msg: examples::Msg) {
        let host = &ctx.props().host;
        let tries_again = matches!(msg, examples::Msg::Load | examples::Msg::Open(..));
        // The language may have changed in the meantime.
        let has_arrived = matches!(msg, examples::Msg::Arrived(_, Some(_)));
        match msg {
            examples::Msg::Load => {}
            examples::Msg::FileNote(note) => return self.examples.file_note = note,
            examples::Msg::Arrived(lang, library) => {
                self.examples.arrived(lang, library);
                if self.examples.has_failed_to_open() {
                    host.notify("unopened", &());
                    host.error(&problems::examples_not_loaded().text(self.ui.locale));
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
            examples::Msg::Played(played, position) => {
                let example = Rc::new(played.example);
                let note = self.examples.file_note.take();
                let problems: Rc<[_]> = played.failure.into_iter().chain(note).collect();
                // A message about a wrong attribute stays while an embed's own scenario opens.
                if !problems.is_empty() || self.appearance.is_full_page || self.problems != ctx.props().options.problems
                {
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
            examples::Msg::Open(id, position) => {
                // Pause the old cluster while the examples load.
                self.session.get_mut().update(Action::Pause);
                self.cancel_opening();
                self.examples.open_when_loaded(id, position);
            }
        }
        // The whole page suggests other examples, but a figure with its own script needs none.
        let suggests_others = self.appearance.show == PartSet::ALL && self.examples.state != Loading::Failed;
        if (tries_again || has_arrived || suggests_others) && self.examples.needs_file(self.ui.locale.lang) {
            host.ask_for_examples(self.ui.locale.lang);
        }
        match self.examples.take_pending(self.ui.locale.lang) {
            Some(Ok((example, position))) => open_example(ctx, example, position),
            Some(Err(problem)) => ctx.link().send_message(Msg::Failed(problem)),
            None => self.translate_example(ctx),
        }
        self.refresh(ctx, Pace::Whole);
    }

    fn play_scenario(&self, ctx: &Context<App>, scenario: UserScenario, position: Option<Position>) {
        let runner = self.job.begin(ctx.link());
        let locale = Locale {
            names: self.names.get(),
            ..self.ui.locale
        };
        spawn_local(script::play(scenario, locale, position, runner));
    }

    /// Translates the open example once the current language's library has loaded.
    pub(super) fn translate_example(&mut self, ctx: &Context<App>) {
        let Some(open) = &self.drawing.scene.example else {
            return;
        };
        if let Some(scenario) = self
            .examples
            .scenario_to_translate(&open.example.id, self.ui.locale.lang)
        {
            return self.play_scenario(ctx, scenario, None);
        }
        let Some(library) = self.examples.library(self.ui.locale.lang) else {
            return;
        };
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
    let open = Action::OpenExample {
        example,
        stop: position.stop,
    };
    let between = position.us.map(|us| [Action::Pause, Action::SeekTo { us }]);
    let actions = std::iter::once(open).chain(between.into_iter().flatten());
    let actions = actions.chain(position.proof.map(|code| Action::OpenProof(code.into())));
    let actions = actions.chain(position.question.map(Action::ShowAnswer));
    let messages = actions.map(|action| Intent::Act(action).into());
    ctx.link()
        .send_message_batch(messages.chain([Msg::ExampleOpened]).collect());
}

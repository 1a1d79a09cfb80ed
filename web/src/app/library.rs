//! Examples: loads, plays and translates them.

use std::rc::Rc;

use playground_text::problems;
use raft_playground::model::example::{CLASS, Example};
use raft_playground::session::Action;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::drawing::Pace;
use super::examples::{self, Loading};
use super::{App, Msg, practice, script};
use crate::ui::Intent;

impl App {
    pub(super) fn update_examples(&mut self, ctx: &Context<App>, msg: examples::Msg) {
        let host = &ctx.props().host;
        let tries_again = matches!(msg, examples::Msg::Load | examples::Msg::Open(..));
        match msg {
            examples::Msg::Load => {}
            examples::Msg::Arrived(lang, library) => self.examples.arrived(lang, library),
            examples::Msg::Play(Some(own), place) => {
                self.examples.keep_own(own.clone(), self.ui.lang);
                self.play_own(ctx, own, Some(place));
            }
            examples::Msg::Play(None, _) => {
                self.complain(ctx, Rc::new([problems::bad_link(problems::link_damaged())]));
            }
            examples::Msg::Played(played, place) => {
                let example = Rc::new(played.example);
                self.complain(ctx, played.failure.into_iter().collect());
                match place {
                    Some(place) => {
                        self.session.get_mut().take_history(played.timeline);
                        open_example(ctx, example, place);
                    }
                    None => ctx.link().send_message(Intent::Act(Action::TranslateExample(example))),
                }
            }
            examples::Msg::Open(id, _) if id == CLASS => {
                self.session.get_mut().update(Action::Pause);
                self.panels.shows_class = true;
            }
            examples::Msg::Open(id, place) => {
                // The old cluster should not play on while the examples load.
                self.session.get_mut().update(Action::Pause);
                self.examples.want(id, place);
            }
        }
        if (tries_again || self.examples.state != Loading::Failed) && self.examples.needs_file(self.ui.lang) {
            host.ask_for_examples(self.ui.lang);
        }
        match self.examples.take_wanted(self.ui.lang) {
            Some(Ok((example, place))) => open_example(ctx, example, place),
            Some(Err(id)) => self.complain(ctx, Rc::new([problems::no_example(&id)])),
            None => self.translate_example(ctx),
        }
        self.refresh(ctx, Pace::Whole);
    }

    /// Plays an example of the user.
    pub(super) fn play_own(&mut self, ctx: &Context<App>, own: examples::Own, place: Option<examples::Place>) {
        spawn_local(script::play(own, self.ui.lang, place, self.job.begin(ctx.link())));
    }

    /// After another language was chosen, the open example speaks it as soon as its file is there.
    pub(super) fn translate_example(&mut self, ctx: &Context<App>) {
        let open = self
            .drawing
            .scene
            .example
            .as_ref()
            .map(|open| Rc::clone(&open.example.id));
        if let Some(own) = open.and_then(|id| self.examples.own_to_translate(&id, self.ui.lang)) {
            return self.play_own(ctx, own, None);
        }
        let (Some(open), Some(library)) = (&self.drawing.scene.example, self.examples.library(self.ui.lang)) else {
            return;
        };
        let found = practice::find(library, &open.example.id);
        let versions = found
            .iter()
            .chain(found.iter().filter_map(|example| example.with_rule.as_ref()));
        let translated = versions.into_iter().find(|example| example.code == open.example.code);
        if let Some(example) = translated.filter(|example| **example != open.example) {
            let action = Action::TranslateExample(Rc::clone(example));
            self.session.get_mut().update(action);
        }
    }
}

fn open_example(ctx: &Context<App>, example: Rc<Example>, place: examples::Place) {
    let open = Action::OpenExample {
        example,
        stop: place.stop,
    };
    let between = place.us.map(|us| [Action::Pause, Action::SeekTo { us }]);
    let actions = std::iter::once(open).chain(between.into_iter().flatten());
    let actions = actions.chain(place.proof.map(|code| Action::OpenProof(code.into())));
    let messages = actions.map(|action| Intent::Act(action).into());
    ctx.link()
        .send_message_batch(messages.chain([Msg::ExampleOpened]).collect());
}

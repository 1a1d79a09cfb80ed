//! Draws a figure without a playground or a document: for printing an element that has not started, and under Node.

use std::rc::Rc;

use playground_text::{Locale, Text, problems};
use raft_playground::clip::{Clip, Look};
use raft_playground::model::example::Example;
use raft_playground::model::library::Library;
use raft_playground::model::{Layers, PartSet};
use raft_playground::palette::Theme;
use raft_playground::picture::Arrangement;
use raft_playground::session::{Action, Session};
use raft_playground::view::ScenarioRun;
use wasm_bindgen::prelude::*;

use crate::page::options::{self, Attributes, Options};
use crate::ring::shapes::node_of;

/// Every method that can fail does so with a message in the figure's language.
#[wasm_bindgen]
pub struct Figure {
    session: Session,
    options: Options,
    note: Option<Text>,
    exceeds_limit: bool,
}

#[wasm_bindgen]
#[allow(clippy::missing_errors_doc, reason = "the type's comment covers them all")]
impl Figure {
    /// The cluster or the recording that an element with these attributes starts with.
    #[wasm_bindgen(constructor)]
    pub fn new(attributes: &JsValue) -> Result<Figure, JsError> {
        let options = Attributes(attributes).parse();
        let session = match &options.state {
            Some(code) => {
                Session::with_code(code)
                    .map_err(|_| JsError::new(&problems::link_damaged().text(options.lang)))?
                    .0
            }
            None => Session::with_config(options.config.clone(), options.seed),
        };
        Ok(Figure {
            session,
            options,
            note: None,
            exceeds_limit: false,
        })
    }

    /// Plays a scenario and opens it at a step. Returns its first failure, if any.
    pub fn play(&mut self, text: &str, step: &str) -> Result<Option<String>, JsError> {
        let run = ScenarioRun::parse(text, self.options.presentation.names).map_err(|error| {
            self.exceeds_limit = error.exceeds_limit();
            problems::bad_file(error.describe())
        });
        let played = run.map_err(|why| self.error(&why))?.finish(self.options.lang);
        self.exceeds_limit = played.is_err();
        let played = played.map_err(|why| self.error(&why))?;
        self.note = played.note;
        self.session.take_history(played.timeline);
        self.open(Rc::new(played.example), step)?;
        Ok(played.failure.map(|failure| failure.text(self.locale())))
    }

    /// What the author should know about the scenario that was played, if its result depends on an older behavior.
    pub fn note(&self) -> Option<String> {
        self.note.as_ref().map(|note| note.text(self.options.lang))
    }

    /// Whether the last scenario was refused for its size, rather than for a mistake in it.
    #[wasm_bindgen(js_name = exceedsLimit)]
    pub fn exceeds_limit(&self) -> bool {
        self.exceeds_limit
    }

    /// Opens a built-in example at a step.
    #[wasm_bindgen(js_name = openExample)]
    pub fn open_example(&mut self, library: &[u8], id: &str, step: &str) -> Result<(), JsError> {
        let example = Library::from_bytes(library).and_then(|library| library.find(id));
        let example = example.ok_or_else(|| self.error(&problems::no_example(id)))?;
        self.open(example, step)
    }

    /// Goes to a time, written as in the `at` attribute.
    pub fn seek(&mut self, time: &str) -> Result<(), JsError> {
        let us = options::parse_time(time).map_err(|why| self.error(&why))?;
        self.session.update(Action::SeekTo { us });
        Ok(())
    }

    /// The current step as the text of an SVG file, and its alt text.
    pub fn poster(&mut self) -> Vec<String> {
        let poster = self.clip().choose_poster(None, &self.look());
        vec![poster.draw_responsive().to_string(), poster.description()]
    }

    /// The current step as an SVG element for printing.
    pub fn sheet(&mut self) -> Option<web_sys::Element> {
        node_of(&self.clip().poster(None, &self.look()))
    }

    /// All steps as the text of an SVG file.
    pub fn strip(&mut self) -> Result<String, JsError> {
        let strip = self.clip().strip_of_example(&self.look());
        Ok(strip.map_err(|why| self.error(&why))?.to_string())
    }

    fn open(&mut self, example: Rc<Example>, step: &str) -> Result<(), JsError> {
        let stop = example.parse_step(step).map_err(|why| self.error(&why))?;
        self.session.update(Action::OpenExample { example, stop });
        self.session.update(Action::GoToStop(stop));
        Ok(())
    }

    fn clip(&mut self) -> Clip {
        let locale = self.locale();
        Clip::of_session(&mut self.session, locale)
    }

    fn look(&mut self) -> Look {
        let presentation = self.options.presentation.or(self.session.scene().presentation());
        let show = presentation.show.unwrap_or(PartSet::ARTICLE);
        Look {
            width: None,
            theme: if self.options.theme == options::Theme::Dark {
                Theme::Dark
            } else {
                Theme::Light
            },
            has_captions: show.has_captions(),
            arrangement: Arrangement::of(show),
            // A picture has no legend for the marks of nextIndex and matchIndex.
            layers: presentation
                .layers
                .or(Layers::DEFAULT.without("progress"))
                .unwrap_or(Layers::DEFAULT),
            highlight: self.options.highlight.clone(),
        }
    }

    fn locale(&mut self) -> Locale {
        self.session.scene().locale(Locale {
            lang: self.options.lang,
            names: self.options.presentation.names,
        })
    }

    fn error(&self, problem: &Text) -> JsError {
        JsError::new(&problem.text(self.options.lang))
    }
}

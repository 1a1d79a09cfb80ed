//! Draws a figure without a playground or a document: for printing an element that has not started, and for images.
//!
//! The script uses a [`Figure`] in four steps. It creates the figure from an element's attributes. It may then load an
//! example, with [`Figure::play`] or [`Figure::choose_example`]. It chooses a moment with [`Figure::open`], which puts
//! the loaded example into the session, or with [`Figure::seek`]. Finally it draws a poster, a sheet or a strip, or
//! hands its history to a clip.
//!
//! A *sheet* is a poster as an element for printing.

use std::rc::Rc;

use playground_session::clip::{Clip, Look, SECONDS_MAX, STILLS_MAX};
use playground_session::model::example::Example;
use playground_session::model::library::Library;
use playground_session::model::{Highlight, Layers, PartSet};
use playground_session::palette::Theme;
use playground_session::picture::Arrangement;
use playground_session::picture::poster::PHONE_DIAGRAM_WIDTH;
use playground_session::picture::svg::Element;
use playground_session::session::{Action, Session, Timeline};
use playground_session::view::{Audience, ImageKind, ImageSetting, ScenarioRun, with_heading, without_idle_lines};
use playground_text::{Locale, Text, problems};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use super::Playground;
use super::watcher::Watcher;
use crate::app::App;
use crate::app::element_script::to_js;
use crate::page::options::{self, Attributes, Options};
use crate::ring::shapes::node_of;

/// Every method that can fail does so with a message in the figure's language.
#[wasm_bindgen]
pub struct Figure {
    session: Session,
    options: Options,
    /// The scenario that was played, or the built-in example that was chosen.
    example: Option<Rc<Example>>,
    /// The image that the scenario asks for, if any.
    image: Option<ImageSetting>,
    /// A long scenario's history, which [`Figure::open`] would otherwise simulate again.
    history: Option<Box<Timeline>>,
    note: Option<String>,
    exceeds_limit: bool,
}

/// See `Outline` in `web.d.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Outline {
    steps: usize,
    stills_max: usize,
    seconds_max: u64,
    show: &'static str,
    other_parts: String,
    asked: Option<RequestedImage>,
}

#[derive(Serialize)]
struct RequestedImage {
    line: usize,
    /// As in the script, such as `step 2`.
    value: String,
}

/// Returns the scenario with the line `heading: value` in its header, replacing any line with the same heading.
#[wasm_bindgen(js_name = withHeading)]
pub fn script_with_heading(text: &str, heading: &str, value: &str) -> String {
    with_heading(text, heading, value)
}

/// Returns the scenario without the header lines that change nothing in its pictures.
#[wasm_bindgen(js_name = withoutIdleLines)]
pub fn script_without_idle_lines(text: &str) -> String {
    without_idle_lines(text)
}

#[wasm_bindgen]
impl Playground {
    /// Loads the editor's draft into a figure, if this text is the one that was played last. Returns whether it was.
    #[wasm_bindgen(js_name = lendDraft)]
    pub fn lend_draft(&self, text: &str, figure: &mut Figure) -> bool {
        let lend = |app: &App| {
            let draft = app.played_draft(text)?;
            figure.example = Some(Rc::clone(&draft.example));
            figure.image = draft.image;
            figure.history.clone_from(&draft.history);
            Some(())
        };
        self.with_app(lend).flatten().is_some()
    }
}

#[wasm_bindgen]
#[allow(clippy::missing_errors_doc, reason = "the type's comment covers them all")]
impl Figure {
    /// The cluster or the recording that an element with these attributes starts with.
    #[wasm_bindgen(constructor)]
    pub fn new(attributes: &JsValue) -> Result<Figure, JsError> {
        let options = Attributes(attributes).parse();
        let session = match &options.state {
            Some(code) => match Session::with_code(code) {
                Ok((session, _)) => session,
                Err(_) => return Err(JsError::new(&problems::link_damaged().text(options.lang))),
            },
            None => Session::with_config(options.config.clone(), options.seed),
        };
        Ok(Figure {
            session,
            options,
            example: None,
            image: None,
            history: None,
            note: None,
            exceeds_limit: false,
        })
    }

    /// Plays a scenario. Returns its first failure, if any. For its author, a flaw is a failure too.
    pub fn play(&mut self, text: &str, is_for_author: bool) -> Result<Option<String>, JsError> {
        let run = self.parse(text, is_for_author)?;
        self.finish(run)
    }

    /// Like [`Figure::play`], but the page stays responsive. If the watcher cancels, nothing is loaded.
    #[wasm_bindgen(js_name = playInSlices)]
    pub async fn play_in_slices(
        &mut self,
        text: &str,
        is_for_author: bool,
        watcher: Watcher,
    ) -> Result<Option<String>, JsError> {
        let mut checkpoint = watcher.checkpoints(self.options.lang);
        let mut run = self.parse(text, is_for_author)?;
        while checkpoint(run.progress()).await {
            if !run.advance() {
                return self.finish(run);
            }
        }
        Ok(None)
    }

    fn parse(&mut self, text: &str, is_for_author: bool) -> Result<ScenarioRun, JsError> {
        let audience = if is_for_author {
            Audience::Author
        } else {
            Audience::Reader
        };
        ScenarioRun::parse(text, self.options.presentation.names, audience).map_err(|error| {
            self.exceeds_limit = error.exceeds_limit();
            self.error(&error.describe())
        })
    }

    fn finish(&mut self, run: ScenarioRun) -> Result<Option<String>, JsError> {
        let played = run.finish(self.options.lang);
        // A scenario that parses is refused only if it exceeds a limit. Other failures are in `played.failure`.
        self.exceeds_limit = played.is_err();
        let played = played.map_err(|why| self.error(&why))?;

        self.note = played.note_in(self.options.lang);
        self.history = played.timeline;
        self.image = played.image;
        let locale = Locale {
            lang: self.options.lang,
            names: self.options.presentation.names.or(played.example.presentation.names),
        };
        self.example = Some(Rc::new(played.example));
        Ok(played.failure.map(|failure| failure.text(locale)))
    }

    /// The warnings for the author of the scenario that was played.
    pub fn note(&self) -> Option<String> {
        self.note.clone()
    }

    /// Whether the last scenario was refused for its size, rather than for a mistake in it.
    #[wasm_bindgen(js_name = exceedsLimit)]
    pub fn exceeds_limit(&self) -> bool {
        self.exceeds_limit
    }

    /// What an image of the scenario can show, and what the scenario asks for.
    pub fn outline(&self) -> JsValue {
        let show = self.example.as_ref().and_then(|example| example.presentation.show);
        to_js(&Outline {
            steps: self.example.as_ref().map_or(0, |example| example.stops.len()),
            stills_max: STILLS_MAX,
            seconds_max: SECONDS_MAX,
            show: match show.map(Arrangement::of) {
                _ if show.is_some_and(|show| show.has(PartSet::SEQUENCE)) => "sequence",
                Some(Arrangement::LogsOnly) => "logs",
                Some(Arrangement::LogsBelow) => "ring logs",
                _ => "ring",
            },
            other_parts: show.map(PartSet::names_besides_pictures).unwrap_or_default(),
            asked: self.image.map(|ImageSetting { line, kind }| RequestedImage {
                line,
                value: match kind {
                    ImageKind::Step(number) => format!("step {number}"),
                    ImageKind::Strip => "strip".to_owned(),
                    ImageKind::Clip => "clip".to_owned(),
                },
            }),
        })
    }

    /// Takes a built-in example instead of a scenario.
    #[wasm_bindgen(js_name = chooseExample)]
    pub fn choose_example(&mut self, library: &[u8], id: &str) -> Result<(), JsError> {
        let example = Library::from_bytes(library).and_then(|library| library.find(id));
        self.example = Some(example.ok_or_else(|| self.error(&problems::no_example(id)))?);
        Ok(())
    }

    /// Opens the scenario or the example at a step. Does nothing if neither has been loaded.
    pub fn open(&mut self, stop_number: &str) -> Result<(), JsError> {
        let Some(example) = self.example.clone() else {
            return Ok(());
        };
        let stop = example.parse_stop_number(stop_number).map_err(|why| self.error(&why))?;
        self.session.take_history(self.history.clone());
        self.session.update(Action::OpenExample { example, stop });
        self.session.update(Action::GoToStop(stop));
        Ok(())
    }

    /// Goes to a time, written as in the `at` attribute.
    pub fn seek(&mut self, time: &str) -> Result<(), JsError> {
        let us = options::parse_time(time).map_err(|why| self.error(&why))?;
        self.session.update(Action::SeekTo { us });
        Ok(())
    }

    /// Highlights these targets, which can use the open scenario's names. An invalid list highlights nothing.
    pub fn highlight(&mut self, targets: &str) {
        self.options.highlight = Highlight::parse(targets, self.locale().names).unwrap_or_default();
    }

    /// The current step as the text of an SVG file, and its alt text.
    pub fn poster(&mut self) -> Vec<String> {
        let look = self.look();
        if look.is_sequence {
            let scene = self.session.scene();
            // `reached` counts the captions shown so far, so the current one's index is one less.
            let stop = scene.example.as_ref().and_then(|open| open.reached.checked_sub(1));
            let sequence = self.clip().sequence(stop, &look);
            return self.svg_and_alt_text(sequence);
        }
        let poster = self.clip().choose_poster(None, &look);
        vec![self.svg_text(poster.draw_responsive()), poster.description()]
    }

    /// The height to reserve for the live figure on a phone.
    #[wasm_bindgen(js_name = narrowHeight)]
    pub fn narrow_height(&mut self) -> f64 {
        let look = self.look();
        let mut clip = self.clip();
        let diagram = if look.is_sequence {
            clip.sequence_height(&look, PHONE_DIAGRAM_WIDTH)
        } else {
            None
        };
        clip.choose_poster(None, &look)
            .narrow_height(diagram.map(|heights| heights.tight))
    }

    /// The current step as an SVG element for printing.
    pub fn sheet(&mut self) -> Option<web_sys::Element> {
        node_of(&self.clip().poster(None, &self.look()))
    }

    /// All steps as the text of an SVG file, and its alt text. A sequence has them in one diagram.
    pub async fn strip(&mut self, watcher: Watcher) -> Result<Vec<String>, JsError> {
        let locale = self.locale();
        let look = self.look();
        if look.is_sequence {
            let diagram = self.clip().sequence(None, &look);
            return Ok(self.svg_and_alt_text(diagram));
        }
        // Without captions, the steps are the events in a clip's default range.
        let has_captions = self.example.as_ref().is_some_and(|example| example.has_captions());
        let mut clip = if has_captions {
            self.clip()
        } else {
            Clip::of_session(&mut self.session, locale)
        };
        let strip = clip.strip_of_example(&look, watcher.checkpoints(locale.lang)).await;
        Ok(self.svg_and_alt_text(strip.map_err(|why| self.error(&why))?))
    }

    /// The whole script, or only the way to the stop with this index, for an animation. The caller frees it.
    pub fn animation(&mut self, stop: Option<usize>) -> super::clip::Clip {
        let locale = self.locale();
        let look = self.look();
        let clip = match stop {
            Some(stop) => Clip::of_step(&mut self.session, stop, locale),
            None => Clip::of_story(&mut self.session, locale),
        };
        super::clip::Clip::new(clip, look, locale.lang)
    }

    /// The text of an image's file, followed by its alt text, which comes from its `<title>`.
    fn svg_and_alt_text(&self, image: Element) -> Vec<String> {
        let title = image.children.iter().find(|child| child.name == "title");
        let description = title.map(|title| title.text.clone()).unwrap_or_default();
        vec![self.svg_text(image), description]
    }

    fn svg_text(&self, image: Element) -> String {
        match self.options.theme {
            options::Theme::Light | options::Theme::Dark => image.to_string(),
            options::Theme::Auto => image.following_theme().to_string(),
        }
    }

    fn clip(&mut self) -> Clip {
        let locale = self.locale();
        Clip::of_moment(&mut self.session, locale)
    }

    /// How the figure is drawn. The element's attributes override the example's own choices.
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
            is_sequence: show.has(PartSet::SEQUENCE),
            layers: presentation.layers.unwrap_or(Layers::DEFAULT),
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

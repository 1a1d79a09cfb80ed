//! The API that the scripts in `web/clips/` call.
//!
//! A [`Clip`] holds its own copy of the history, so drawing never disturbs the playground. For an animation, the script
//! calls [`Clip::plan`] and then [`Clip::frame`] for each frame. A strip takes a single call. Plans and strips are made
//! in slices, each on a further copy, so the script can go on using the clip or free it.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{Promise, Reflect};
use playground_session::clip::{self, Look, Range, Reel};
use playground_session::model::{Layers, PartSet};
use playground_session::palette::Theme;
use playground_session::picture::Arrangement;
use playground_session::session::{Instant, Moment};
use playground_text::{Lang, Text, share};
use serde::Serialize;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::future_to_promise;

use super::Playground;
use super::watcher::Watcher;
use crate::app::App;
use crate::app::element_script::to_js;
use crate::app::errands::write_script;

#[wasm_bindgen]
impl Playground {
    /// A copy of the history for making clips. The caller frees it.
    pub fn clip(&self) -> Option<Clip> {
        let (clip, look, lang) = self.with_app(App::clip)?;
        Some(Clip::new(clip, look, lang))
    }

    /// Like [`Playground::clip`], for a figure, which needs no range.
    #[wasm_bindgen(js_name = clipOfMoment)]
    pub fn clip_of_moment(&self) -> Option<Clip> {
        let (clip, look, lang) = self.with_app(App::clip_of_moment)?;
        Some(Clip::new(clip, look, lang))
    }

    /// Promises a scenario that reproduces the cluster up to a time, or else up to the cursor. If the watcher cancels,
    /// the result is undefined.
    pub fn script(&self, until_us: Option<f64>, watcher: Watcher) -> Option<Promise> {
        let ((recording, cursor), locale) =
            self.with_app(|app| app.read(|session, _, locale| (session.recorded(), locale)))?;
        let end = until_us.map_or(cursor, |us| Moment {
            // Only the time limits the script.
            step: u64::MAX,
            at: Instant(us as u64),
        });
        Some(future_to_promise(async move {
            let title = share::a_cluster().text(locale);
            let script = write_script(&recording, end, &title, watcher.checkpoints(locale.lang)).await;
            Ok(script.into())
        }))
    }
}

#[wasm_bindgen]
pub struct Clip {
    clip: clip::Clip,
    /// The playground's appearance, which a clip's options can override.
    look: Look,
    lang: Lang,
    /// The animation that `plan` last prepared.
    reel: Rc<RefCell<Option<Reel>>>,
}

impl Clip {
    pub(super) fn new(clip: clip::Clip, look: Look, lang: Lang) -> Clip {
        Clip {
            clip,
            look,
            lang,
            reel: Rc::default(),
        }
    }
}

/// See `ClipDefaults` in `web.d.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Defaults {
    from_us: f64,
    to_us: f64,
    theme: &'static str,
    show: &'static str,
    show_of_example: &'static str,
    /// The visible layers that a clip can hide.
    optional: Vec<&'static str>,
}

#[wasm_bindgen]
impl Clip {
    pub fn defaults(&self) -> JsValue {
        let range = self.clip.default_range();
        let layers = self.look.layers;
        let parts = self.clip.parts_of_example().unwrap_or(PartSet::ARTICLE);
        to_js(&Defaults {
            from_us: *range.start() as f64,
            to_us: *range.end() as f64,
            theme: if self.look.theme == Theme::Dark {
                "dark"
            } else {
                "light"
            },
            show: view_name(self.look.arrangement, self.look.is_sequence),
            show_of_example: view_name(Arrangement::of(parts), parts.has(PartSet::SEQUENCE)),
            // A layer is visible if hiding it changes the set.
            optional: Layers::OPTIONAL
                .into_iter()
                .filter(|name| layers.without(name) != Some(layers))
                .collect(),
        })
    }

    /// The times at which a clip can start or end, each with its caption.
    pub fn choices(&mut self) -> JsValue {
        let choices = self.clip.choices().into_iter().map(|(us, text)| (us as f64, text));
        to_js(&choices.collect::<Vec<_>>())
    }

    /// Plans a clip, and promises its width, its height, and the delay of each frame in milliseconds.
    pub fn plan(&self, options: &JsValue, watcher: Watcher) -> Promise {
        let planned = Rc::clone(&self.reel);
        let checkpoint = watcher.checkpoints(self.lang);
        self.promise(options, async move |clip, range, look| {
            let reel = clip.reel(range, look, checkpoint).await?;
            let (width, height) = reel.size();
            let delays_ms: Vec<_> = reel.delays_ms().map(|ms| ms as f64).collect();
            planned.replace(Some(reel));
            Ok(to_js(&(width, height, delays_ms)))
        })
    }

    /// Renders a frame of the most recently planned clip as SVG.
    pub fn frame(&mut self, nth: usize) -> Option<String> {
        Some(self.clip.frame(self.reel.borrow().as_ref()?, nth)?.to_string())
    }

    /// Promises the strip as SVG.
    pub fn strip(&self, options: &JsValue, watcher: Watcher) -> Promise {
        let checkpoint = watcher.checkpoints(self.lang);
        self.promise(options, async move |clip, range, look| {
            Ok(clip.strip(range, look, checkpoint).await?.to_string().into())
        })
    }

    /// Renders a figure's moment as SVG, without playing its script.
    ///
    /// # Errors
    /// Fails if an option is invalid.
    pub fn sketch(&mut self, stop: usize, options: &JsValue) -> Result<String, JsError> {
        let (_, look) = self.parse_options(options).map_err(|problem| self.error(&problem))?;
        Ok(self.clip.sketch(stop, &look).to_string())
    }

    /// Returns the description of a figure's opening moment, and that moment's time in microseconds. An example is
    /// described by the caption of the stop with this index.
    pub fn opening(&mut self, stop: usize) -> JsValue {
        let poster = self.clip.choose_poster(Some(stop), &self.look);
        to_js(&(poster.description(), poster.now_us as f64))
    }

    /// Returns the alt text for a planned range, and the fragment of a link to the range's start.
    pub fn describe(&mut self, options: &JsValue) -> JsValue {
        let range = self.range(options);
        let fragment = self.clip.link(&range).map(|target| target.to_string());
        to_js(&(self.clip.description(&range), fragment.unwrap_or_default()))
    }

    /// Runs `work` on a copy of the clip. The promise is rejected if an option is invalid, if the range is too long, or
    /// if the work is canceled.
    fn promise(
        &self,
        options: &JsValue,
        work: impl AsyncFnOnce(&mut clip::Clip, &Range, &Look) -> Result<JsValue, Text> + 'static,
    ) -> Promise {
        let parsed = self.parse_options(options);
        let mut clip = self.clip.copy();
        let lang = self.lang;
        future_to_promise(async move {
            let result = match parsed {
                Ok((range, look)) => work(&mut clip, &range, &look).await,
                Err(problem) => Err(problem),
            };
            result.map_err(|problem| JsError::new(&problem.text(lang)).into())
        })
    }

    fn range(&self, options: &JsValue) -> Range {
        let us = |name| property(options, name).as_f64().map(|us| us as u64);
        self.clip.range(us("fromUs"), us("toUs"))
    }

    /// `options.js` has already checked every option's type, and every value except the layer names.
    fn parse_options(&self, options: &JsValue) -> Result<(Range, Look), Text> {
        let text = |name| property(options, name).as_string();
        let mut layers = text("layers").map_or(Ok(self.look.layers), |names| Layers::parse(&names))?;
        // A clip has no legend to explain the nextIndex and matchIndex marks, so they are hidden by default.
        let hidden = text("hide").unwrap_or_else(|| "progress".to_owned());
        for name in hidden.split([' ', ',']).filter(|name| !name.is_empty()) {
            let problem = || share::cannot_hide(name, &Layers::OPTIONAL.join(", "));
            layers = layers.without(name).ok_or_else(problem)?;
        }

        let look = Look {
            width: property(options, "width").as_f64(),
            theme: match text("theme").as_deref() {
                Some("dark") => Theme::Dark,
                Some(_) => Theme::Light,
                None => self.look.theme,
            },
            has_captions: property(options, "captions").as_bool().unwrap_or(true),
            arrangement: match text("show").as_deref() {
                Some("ring") => Arrangement::RingOnly,
                Some("logs") => Arrangement::LogsOnly,
                Some(_) => Arrangement::LogsBelow,
                None => self.look.arrangement,
            },
            is_sequence: text("show").map_or(self.look.is_sequence, |show| show == "sequence"),
            layers,
            highlight: self.look.highlight.clone(),
        };
        Ok((self.range(options), look))
    }

    fn error(&self, problem: &Text) -> JsError {
        JsError::new(&problem.text(self.lang))
    }
}

fn view_name(arrangement: Arrangement, is_sequence: bool) -> &'static str {
    match arrangement {
        _ if is_sequence => "sequence",
        Arrangement::LogsOnly => "logs",
        Arrangement::LogsBelow => "ring logs",
        Arrangement::RingOnly | Arrangement::Slide => "ring",
    }
}

fn property(options: &JsValue, name: &str) -> JsValue {
    Reflect::get(options, &name.into()).unwrap_or(JsValue::UNDEFINED)
}

//! Chooses the moment and caption of a poster.
//!
//! If the figure is at a stop, the poster shows that stop with its caption. Otherwise it shows the moment on screen
//! with a fallback caption. A cluster that has not started would make a dull picture, so it is first run until an entry
//! is committed.
//!
//! Each `stop` argument is an index into the example's stops. `Clip::stops` is a separate list of [`Shot`]s, which
//! refer to the example's stops by that index.

use std::rc::Rc;

use playground_model::prose::{self, Span};
use playground_model::{Layers, Scene};
use playground_picture::Still;
use playground_picture::poster::Poster;
use playground_picture::svg::{Colors, Element};
use playground_view::{Headline, headline};

use super::calm::calm_layers;
use super::shots::{Shot, join_sentences};
use super::{Clip, Look};
use crate::session::Position;

/// A cluster that has not started is run for at most this long to find its first commit.
const SEARCH_US: u64 = 30_000_000;
/// The interval at which that search looks at the cluster.
const SEARCH_STEP_US: u64 = 250_000;

impl Clip {
    /// Draws the poster at the width of an article's column, as in print. A sequence diagram ignores `stop` and shows
    /// the whole example.
    pub fn poster(&mut self, stop: Option<usize>, look: &Look) -> Element {
        if look.is_sequence {
            self.sequence(None, look)
        } else {
            self.choose_poster(stop, look).draw()
        }
    }

    /// Draws the poster that the history's script is going to have. A generated script has no captions.
    pub fn sketch(&mut self, stop: usize, look: &Look) -> Element {
        let mut poster = self.choose_poster(Some(stop), look);
        if self.example.is_none() {
            poster.captions = vec![Vec::new()];
        }
        poster.draw()
    }

    /// Chooses the poster for `stop`, or else for the moment on screen. If the example was playing toward a stop, the
    /// poster shows that stop.
    pub fn choose_poster(&mut self, stop: Option<usize>, look: &Look) -> Poster {
        let stop = stop.or_else(|| self.shown_stop());
        let (mut scene, now_us) = self.poster_scene(stop);
        Rc::make_mut(&mut scene).playing = false;

        let shot = stop.and_then(|stop| self.shot_of_stop(stop));
        let captions = if !look.has_captions {
            Vec::new()
        } else if shot.is_some() {
            // Only one caption is drawn, but the layout reserves room for any of them.
            self.stops.iter().map(|shot| shot.caption.clone()).collect()
        } else {
            Vec::from_iter(self.fallback_caption(&scene, look.layers))
        };
        let settings = self.still_settings(look);
        Poster {
            title: self.title().unwrap_or_default(),
            captions,
            choices: self
                .stops
                .iter()
                .map(|shot| self.answers_offered(shot).unwrap_or_default())
                .collect(),
            stop: shot.unwrap_or(0),
            still: Still {
                colors: Colors::Flat(look.theme),
                layers: calm_layers(settings.layers, &scene),
                live_layers: Some(settings.layers),
                ..settings
            },
            scene,
            now_us,
        }
    }

    /// The index in `self.stops` of the shot that shows one of the example's stops.
    fn shot_of_stop(&self, stop: usize) -> Option<usize> {
        self.stops.iter().position(|shot| shot.example_stop == Some(stop))
    }

    /// The index of the stop that was on screen, or that the example was playing toward.
    fn shown_stop(&self) -> Option<usize> {
        let open = self.shown_scene.example.as_ref()?;
        if open.has_left {
            // The reader has changed the cluster, so the captions no longer apply.
            return None;
        }
        // `reached` counts the stops so far, so it is also the index of the next one.
        if open.is_running && self.shown_scene.playing {
            Some(open.reached)
        } else if open.is_at_stop {
            open.reached.checked_sub(1)
        } else {
            None
        }
    }

    /// The scene to draw and its time. A cluster in which nothing has happened yet is shown after its first commit.
    fn poster_scene(&mut self, stop: Option<usize>) -> (Rc<Scene>, u64) {
        if let Some(nth) = stop
            && let Some(example) = &self.example
            && let Some(example_stop) = example.stops.get(nth)
        {
            let position = Shot::of_stop(nth, example_stop, self.locale.names).pose;
            return (self.scene_at_stop(position, stop), position.us);
        }

        let scene = self.shown_scene.clone();
        let is_untouched = !scene.situation.has_begun && scene.situation.down.is_empty();
        if is_untouched
            && scene.example.is_none()
            && scene.trace.is_none()
            && let Some(later) = self.find_first_commit()
        {
            return later;
        }
        (scene, self.shown_us)
    }

    /// The answers, if a shot's caption asks a multiple-choice question.
    fn answers_offered(&self, shot: &Shot) -> Option<Vec<Rc<str>>> {
        let stop = self.example.as_ref()?.stops.get(shot.example_stop?)?;
        let (choices, _) = stop.choices()?;
        Some(choices.to_vec())
    }

    /// The caption of a poster that is not at a captioned stop: a puzzle's task, the scenario's description, a trace's
    /// latest event, or else the headline, which sums up the state of a cluster without a scenario.
    fn fallback_caption(&self, scene: &Scene, layers: Layers) -> Option<Vec<Span>> {
        let task = scene.current_stop().filter(|stop| !stop.is_end).map(|stop| &stop.text);
        let description = self.example.as_ref().map(|example| &example.text);
        if let Some(text) = task.or(description)
            && !text.is_empty()
        {
            return Some(prose::spans(text, self.locale.names));
        }
        // The author has chosen to say nothing. The room stays, because the live figure needs it once the reader acts.
        if self.example.is_some() {
            return Some(Vec::new());
        }
        if scene.trace.is_some() {
            let latest_event = scene.latest_news()?;
            return Some(vec![Span::words(latest_event.what.whole_sentence(self.locale))]);
        }
        let Headline { main, detail } = headline(scene, layers);
        let texts = [main].into_iter().chain(detail).map(|text| text.text(self.locale));
        Some(vec![Span::words(join_sentences(texts, self.locale))])
    }

    /// The first sampled scene in which every server has committed an entry, and its time.
    fn find_first_commit(&mut self) -> Option<(Rc<Scene>, u64)> {
        for us in (0..SEARCH_US).step_by(SEARCH_STEP_US as usize) {
            let scene = self.scene_at(Position::at(us));
            if scene.logs.iter().all(|log| log.commit_index > 0) {
                return Some((scene, us));
            }
        }
        None
    }
}

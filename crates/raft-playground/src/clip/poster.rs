//! Chooses the moment and caption of a *poster*: the still image that replaces a live figure before it loads, in print,
//! and in a documentation build. A *stop* is one of an example's captioned moments, given here by its index.

use std::rc::Rc;

use super::steps::{Step, join_sentences};
use super::{Clip, Look};
use crate::model::Scene;
use crate::model::prose::{self, Span};
use crate::picture::Still;
use crate::picture::poster::Poster;
use crate::picture::svg::{Colors, Element};
use crate::session::Position;
use crate::view::{Headline, Layers, headline};

/// A cluster that has not started is followed for this long, in search of its first commit.
const SEARCH_US: u64 = 30_000_000;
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

    /// Chooses the poster for `stop`, or else for the moment on screen. If the example was playing toward a stop, the
    /// poster shows that stop.
    pub fn choose_poster(&mut self, stop: Option<usize>, look: &Look) -> Poster {
        let stop = stop.or_else(|| self.shown_stop());
        let (mut scene, now_us) = self.poster_scene(stop);
        Rc::make_mut(&mut scene).playing = false;

        let step = self
            .stops
            .iter()
            .position(|step| stop.is_some() && step.example_stop == stop);
        let captions = match step {
            _ if !look.has_captions => Vec::new(),
            Some(_) => self.stops.iter().map(|step| step.caption.clone()).collect(),
            None => Vec::from_iter(self.lone_caption(&scene, look.layers)),
        };
        Poster {
            title: self.title().unwrap_or_default(),
            captions,
            choice_counts: self
                .stops
                .iter()
                .map(|step| self.choice_count(step).unwrap_or(0))
                .collect(),
            step: step.unwrap_or(0),
            still: Still {
                colors: Colors::Flat(look.theme),
                ..self.still_settings(look)
            },
            scene,
            now_us,
        }
    }

    /// The index of the stop that was on screen, or that the example was playing toward.
    fn shown_stop(&self) -> Option<usize> {
        match self.shown_scene.example.as_ref()? {
            open if open.has_left => None,
            open if open.is_running => Some(open.reached),
            open if open.is_at_stop => open.reached.checked_sub(1),
            _ => None,
        }
    }

    /// The scene to draw and its time. A cluster in which nothing has happened yet is shown after its first commit.
    fn poster_scene(&mut self, stop: Option<usize>) -> (Rc<Scene>, u64) {
        if let Some(nth) = stop
            && let Some(example) = &self.example
            && let Some(found) = example.stops.get(nth)
        {
            let pose = Step::of_stop(nth, found, self.locale.names).pose;
            return (self.scene_at_stop(pose, stop), pose.us);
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

    /// The number of choices that a step's caption offers, if it offers any.
    fn choice_count(&self, step: &Step) -> Option<usize> {
        let stop = self.example.as_ref()?.stops.get(step.example_stop?)?;
        let (choices, _) = stop.choices()?;
        Some(choices.len())
    }

    /// The caption of a poster that is not at a captioned stop: a puzzle's task, the scenario's description, a trace's
    /// latest event, or else the headline.
    fn lone_caption(&self, scene: &Scene, layers: Layers) -> Option<Vec<Span>> {
        let task = scene.current_stop().filter(|stop| !stop.is_end).map(|stop| &stop.text);
        let description = self.example.as_ref().map(|example| &example.text);
        match task.or(description) {
            Some(text) if !text.is_empty() => Some(prose::spans(text, self.locale.names)),
            _ if scene.trace.is_some() => {
                Some(vec![Span::words(scene.latest_news()?.what.whole_sentence(self.locale))])
            }
            _ => {
                let Headline { main, detail } = headline(scene, layers);
                let texts = [main].into_iter().chain(detail).map(|text| text.text(self.locale));
                Some(vec![Span::words(join_sentences(texts, self.locale))])
            }
        }
    }

    /// The first sampled scene in which every server has committed an entry, and its time.
    fn find_first_commit(&mut self) -> Option<(Rc<Scene>, u64)> {
        let times = (0..SEARCH_US).step_by(SEARCH_STEP_US as usize);
        let mut moments = times.map(|us| (self.scene_at(Position::at(us)), us));
        moments.find(|(scene, _)| scene.logs.iter().all(|log| log.commit_index > 0))
    }
}

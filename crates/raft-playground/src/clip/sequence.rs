//! A stretch of a history as one sequence diagram, with the captions that fall into it.
//!
//! Each kind of diagram chooses a [`Plot`], which says where the diagram begins, and a position at which it ends. The
//! player then moves to that position and collects the sequence that led there.
//!
//! A *stop* is one of an example's captioned moments. A [`Look`] styles the whole image, whereas a [`StopLook`] holds
//! one stop's own layers and lifelines.

use super::{Clip, Look, Range};
use crate::model::example::{Example, OpenExample, Stop};
use crate::model::sequence::Plot;
use crate::model::sequence_options::{StopLook, StopPicture};
use crate::model::{Layers, prose};
use crate::picture::poster::{RingHeights, WIDTH};
use crate::picture::sequence::image::{Words, draw_image};
use crate::picture::sequence::{Subject, comfortable_height, is_numbered_live};
use crate::picture::svg::{Colors, Element};
use crate::picture::table_height;
use crate::session::Position;

/// At an example's end, messages that arrive within this time are drawn as delivered, so no arrow ends in midair.
const LANDING_US: u64 = 25_000;

/// The width of a live diagram: an article's column minus the figure's margins and scrollbar.
const LIVE_WIDTH: f64 = WIDTH - 18.0;

/// How many of an example's last stops are measured to find its height. Each one costs a replay.
const MEASURED_STOPS_MAX: usize = 12;

/// A number of reached stops that sets no limit.
const NO_STOP_LIMIT: usize = usize::MAX;

impl Clip {
    /// Draws the example up to `stop`, or all of it if `stop` is `None`. Without an example, draws what led to the
    /// moment on screen.
    pub fn sequence(&mut self, stop: Option<usize>, look: &Look) -> Element {
        let example = self.example.clone();
        let stops = example.as_ref().map_or(&[][..], |example| &example.stops);
        let last = stop.and_then(|stop| stops.get(stop)).or(stops.last());
        let until = last.map_or(Position::at(self.shown_us), position_of);
        let stop_look = stop.and_then(|stop| example.as_ref()?.sequence.looks.get(stop));
        let plot = match stop {
            Some(_) => self.plot(),
            None => self.plot().map(Plot::unbroken),
        };
        self.draw_sequence(
            plot.as_ref(),
            until,
            stop.map_or(stops.len(), |stop| stop + 1),
            stop_look,
            look,
        )
    }

    /// The height of the open example's tallest diagram in an article's column, without its captions.
    pub fn sequence_height(&mut self, look: &Look) -> Option<f64> {
        let example = self.example.clone()?;
        let plot = example.plot();
        let measured = (0..example.stops.len()).rev().take(MEASURED_STOPS_MAX);
        let heights = measured.map(|stop| self.height_at_stop(&example, &plot, stop, look));
        heights.reduce(f64::max)
    }

    /// The height of the picture at one stop, which can show the ring or the logs instead of the diagram.
    fn height_at_stop(&mut self, example: &Example, plot: &Plot, stop: usize, look: &Look) -> f64 {
        let stop_look = example.sequence.looks.get(stop);
        match stop_look.map(|look| look.picture).unwrap_or_default() {
            StopPicture::Ring => return RingHeights::of(example.cast.servers).wide,
            // The extra row leaves room for the legend.
            StopPicture::Logs => return table_height(example.cast.servers + 1),
            StopPicture::Sequence => {}
        }

        self.player.go_to_position(position_of(&example.stops[stop]));
        let subject = Subject {
            sequence: &self.player.sequence(Some(plot)),
            example: Some(example),
            reached: stop + 1,
            look: stop_look,
            clients_min: example.cast.clients as u64,
            is_numbered: is_numbered_live(look.layers),
            layers: look.layers,
            locale: self.locale,
        };
        comfortable_height(&subject, LIVE_WIDTH)
    }

    /// Draws what led to the moment on screen.
    pub fn sequence_so_far(&mut self, look: &Look) -> Element {
        let stop_look = self.shown_scene.example.as_ref().and_then(OpenExample::look).cloned();
        self.draw_sequence(
            self.plot().as_ref(),
            Position::at(self.shown_us),
            NO_STOP_LIMIT,
            stop_look.as_ref(),
            look,
        )
    }

    /// The open example's plot. If the reader has changed the history, the diagram still begins where the example did.
    fn plot(&self) -> Option<Plot> {
        let scene = &self.shown_scene;
        let left_after = scene.sequence.as_ref().and_then(|sequence| sequence.left_after);
        Some(scene.example.as_ref()?.example.plot().until(left_after))
    }

    pub(super) fn sequence_of_range(&mut self, range: &Range, look: &Look) -> Element {
        match self.example {
            Some(_) if *range == self.default_range => self.sequence(None, look),
            _ => {
                let plot = Plot {
                    from_us: *range.start(),
                    from_step: None,
                    ..self.plot().unwrap_or_default().unbroken()
                };
                self.draw_sequence(Some(&plot), Position::at(*range.end()), NO_STOP_LIMIT, None, look)
            }
        }
    }

    /// Draws the diagram that ends at `until`. `reached` counts the example's stops so far, and `stop_look` holds the
    /// current caption's own layers and lifelines.
    fn draw_sequence(
        &mut self,
        plot: Option<&Plot>,
        until: Position,
        reached: usize,
        stop_look: Option<&StopLook>,
        look: &Look,
    ) -> Element {
        self.player.go_to_position(until);
        let mut sequence = self.player.sequence(plot);

        // At the example's end, let the messages in flight arrive, unless a table of states would lack their effects.
        let stop_count = self.example.as_ref().map(|example| example.stops.len());
        if stop_count == Some(reached) && !look.layers.has(Layers::STATES) {
            self.player.go_to_position(Position::at(until.us + LANDING_US));
            sequence.complete_arrivals(&self.player.sequence(plot));
        }
        if self.example.is_none() {
            // Without a diagram on screen, it is not known how much of the example is left.
            let on_screen = self.shown_scene.sequence.as_ref();
            sequence.left_after = on_screen.map_or(Some(0), |shown| shown.left_after);
        }

        let open = self.shown_scene.example.as_ref();
        let subject = Subject {
            sequence: &sequence,
            example: open.map(|open| &*open.example),
            reached: match open {
                // The reader has changed the figure, so only the captions before that still apply.
                Some(open) if self.example.is_none() => open.reached,
                _ => reached,
            },
            look: stop_look,
            clients_min: 0,
            is_numbered: true,
            layers: look.layers,
            locale: self.locale,
        };
        self.captioned_diagram(&subject, look)
    }

    /// The image of a diagram, with its title, its description and its numbered captions.
    fn captioned_diagram(&self, subject: &Subject, look: &Look) -> Element {
        let is_in_diagram = |nth: &usize| subject.stops().iter().any(|(other, _)| other == nth);
        let steps: Vec<_> = self
            .stops
            .iter()
            .filter(|step| step.example_stop.as_ref().is_some_and(is_in_diagram))
            .cloned()
            .collect();
        let captioned = if look.has_captions { subject.stops() } else { Vec::new() };
        let caption = |(nth, stop): (usize, &Stop)| (nth + 1, prose::spans(&stop.text, self.locale.names));
        let captions: Vec<_> = captioned.into_iter().map(caption).collect();
        let words = Words {
            title: &self.title().unwrap_or_default(),
            description: &self.describe(&steps),
            captions: &captions,
        };
        draw_image(subject, &words, look.width.unwrap_or(WIDTH), Colors::Flat(look.theme))
    }
}

fn position_of(stop: &Stop) -> Position {
    Position {
        us: stop.us,
        step: Some(stop.step),
    }
}

//! Exports part of a history as an image of a sequence diagram.
//!
//! Each entry point chooses an [`Excerpt`], which says where the diagram begins and ends. `draw_sequence` then seeks
//! the clip's player to that end, collects the messages and state changes that led there, and draws them.
//!
//! An example's [`Plot`] says where its diagram begins, and where it has breaks.
//!
//! The clip refers to the example in two ways. `self.shown_scene.example` is set whenever an example is open.
//! `self.example` is set only while the history is still the example's own, and not one that the reader has changed.

use playground_model::example::{Awaited, Example, OpenExample, Stop};
use playground_model::sequence::{Plot, Sequence};
use playground_model::sequence_options::{PictureKind, StopLook};
use playground_model::{Layer, prose};
use playground_picture::poster::{RingHeights, WIDTH};
use playground_picture::sequence::image::{Words, draw_image};
use playground_picture::sequence::{Heights, Subject, is_numbered_live};
use playground_picture::svg::{Colors, Element};
use playground_picture::table_height;

use super::{Clip, Look, Range};
use crate::session::Position;

/// At an example's end, messages that arrive within this time are drawn as delivered, so no arrow ends in midair.
const LANDING_US: u64 = 25_000;

/// How many of an example's last stops are measured to find its height. Each one costs a replay.
const MEASURED_STOPS_MAX: usize = 12;

/// About this many items fit on a slide.
const SLIDE_ITEMS: usize = 14;

/// The value of [`Excerpt::stops_reached`] that includes every stop within the diagram's time span.
const NO_STOP_LIMIT: usize = usize::MAX;

/// The part of a history that one diagram shows.
struct Excerpt<'a> {
    /// Where the diagram begins. Without a plot, it shows the latest events before `until`.
    plot: Option<Plot>,
    until: Position,
    /// How many of the example's stops, counted from the first, may appear as captions.
    stops_reached: usize,
    /// The layers and lifelines that the author chose for the stop at which the diagram ends.
    stop_look: Option<&'a StopLook>,
}

impl Clip {
    /// Draws the example up to `stop`, or all of it if `stop` is `None`. Without an example, draws what led to the
    /// moment on screen.
    pub fn sequence(&mut self, stop: Option<usize>, look: &Look) -> Element {
        let example = self.example.clone();
        let stops = example.as_ref().map_or(&[][..], |example| &example.stops);
        let end = stops.last().map_or(Position::at(self.shown_us), position_of);
        let excerpt = match stop {
            Some(stop) => Excerpt {
                plot: self.plot(),
                until: stops.get(stop).map_or(end, position_of),
                stops_reached: stop + 1,
                stop_look: example.as_ref().and_then(|example| example.sequence.looks.get(stop)),
            },
            None => Excerpt {
                plot: self.plot().map(Plot::unbroken),
                until: end,
                stops_reached: stops.len(),
                stop_look: None,
            },
        };
        self.draw_sequence(&excerpt, look)
    }

    /// The height of the open example's tallest diagram at this width, without its captions.
    pub fn sequence_height(&mut self, look: &Look, width: f64) -> Option<Heights> {
        let example = self.example.clone()?;
        let plot = example.plot();
        let measured = (0..example.stops.len()).rev().take(MEASURED_STOPS_MAX);
        let heights = measured.map(|stop| self.height_at_stop(&example, &plot, stop, look, width));
        heights.reduce(Heights::max)
    }

    /// The height of the picture at one stop, which can show the ring or the logs instead of the diagram.
    fn height_at_stop(&mut self, example: &Example, plot: &Plot, stop: usize, look: &Look, width: f64) -> Heights {
        let fixed = |height| Heights {
            tight: height,
            comfortable: height,
        };
        let stop_look = example.sequence.looks.get(stop);
        match stop_look.map(|look| look.picture).unwrap_or_default() {
            PictureKind::Ring => return fixed(RingHeights::of(example.cast.servers).wide),
            // The extra row leaves room for the legend.
            PictureKind::Logs => return fixed(table_height(example.cast.servers + 1)),
            PictureKind::Sequence => {}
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
        Heights::of(&subject, width)
    }

    /// Draws what led to the moment on screen.
    pub fn sequence_so_far(&mut self, look: &Look) -> Element {
        let stop_look = self.shown_scene.example.as_ref().and_then(OpenExample::look).cloned();
        let excerpt = Excerpt {
            plot: self.plot(),
            until: Position::at(self.shown_us),
            stops_reached: NO_STOP_LIMIT,
            stop_look: stop_look.as_ref(),
        };
        self.draw_sequence(&excerpt, look)
    }

    /// Like [`Clip::sequence_so_far`], but a history without an example has only its last rows, to suit a slide.
    pub fn sequence_for_slide(&mut self, look: &Look) -> Element {
        let items = self.shown_scene.sequence.as_ref().map_or(&[][..], |shown| &shown.items);
        let first = items.iter().filter(|item| item.has_row()).nth_back(SLIDE_ITEMS);
        match first.map(|item| item.at().us) {
            Some(from_us) if self.shown_scene.example.is_none() => {
                self.sequence_of_range(&(from_us..=self.shown_us), look)
            }
            _ => self.sequence_so_far(look),
        }
    }

    /// The open example's plot. If the reader has changed the history, the diagram still begins where the example did.
    fn plot(&self) -> Option<Plot> {
        let scene = &self.shown_scene;
        let left_after = scene.sequence.as_ref().and_then(|sequence| sequence.left_after);
        Some(scene.example.as_ref()?.example.plot().until(left_after))
    }

    /// Draws a time range as one diagram, ignoring any breaks. An example's default range draws the whole example.
    pub(super) fn sequence_of_range(&mut self, range: &Range, look: &Look) -> Element {
        if self.example.is_some() && *range == self.default_range {
            return self.sequence(None, look);
        }
        let plot = Plot {
            from_us: *range.start(),
            from_step: None,
            ..self.plot().unwrap_or_default().unbroken()
        };
        let excerpt = Excerpt {
            plot: Some(plot),
            until: Position::at(*range.end()),
            stops_reached: NO_STOP_LIMIT,
            stop_look: None,
        };
        self.draw_sequence(&excerpt, look)
    }

    fn draw_sequence(&mut self, excerpt: &Excerpt, look: &Look) -> Element {
        let sequence = self.replay_excerpt(excerpt, look);
        let open = self.shown_scene.example.as_ref();
        let reached = match open {
            // The reader has changed the example's history, so only the captions before the change still apply.
            Some(open) if self.example.is_none() => open.reached,
            _ => excerpt.stops_reached,
        };
        let subject = Subject {
            sequence: &sequence,
            example: open.map(|open| &*open.example),
            reached,
            look: excerpt.stop_look,
            clients_min: 0,
            is_numbered: true,
            layers: look.layers,
            locale: self.locale,
        };
        self.captioned_diagram(&subject, look)
    }

    /// Seeks to the excerpt's end and collects its messages and state changes.
    fn replay_excerpt(&mut self, excerpt: &Excerpt, look: &Look) -> Sequence {
        let plot = excerpt.plot.as_ref();
        self.player.go_to_position(excerpt.until);
        let mut sequence = self.player.sequence(plot);

        if let Some(example) = &self.example {
            // At the last stop, look ahead to see how the messages in flight end. Skip this if the diagram
            // has a table of the servers' states, which would not reflect the messages that seem to have arrived.
            let is_at_last_stop = excerpt.stops_reached == example.stops.len();
            if is_at_last_stop && !look.layers.has(Layer::States) {
                sequence.ends_at_cursor = example.stops.last().is_some_and(is_about_outcome);
                self.player.go_to_position(Position::at(excerpt.until.us + LANDING_US));
                sequence.complete_arrivals(&self.player.sequence(plot));
            }
        } else {
            // The diagram on screen knows the step at which the reader's history diverged from the example. If there
            // is no such diagram, assume that it diverged at the start.
            let on_screen = self.shown_scene.sequence.as_ref();
            sequence.left_after = on_screen.map_or(Some(0), |shown| shown.left_after);
        }
        sequence
    }

    /// The image of a diagram, with its title, its description and its numbered captions.
    fn captioned_diagram(&self, subject: &Subject, look: &Look) -> Element {
        let stops_in_diagram = subject.stops();

        // The description covers these stops even if their captions are not drawn.
        let mut shots = Vec::new();
        for shot in &self.stops {
            if stops_in_diagram
                .iter()
                .any(|&(index, _)| shot.example_stop == Some(index))
            {
                shots.push(shot.clone());
            }
        }

        let mut captions = Vec::new();
        if look.has_captions {
            for (index, stop) in stops_in_diagram {
                captions.push((index + 1, prose::spans(&stop.text, self.locale.names)));
            }
        }

        let words = Words {
            title: &self.title().unwrap_or_default(),
            description: &self.describe(&shots),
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

/// Whether a caption has waited for something to arrive or to change. Any other caption may be about a message that is
/// still on its way.
fn is_about_outcome(stop: &Stop) -> bool {
    !stop.is_end && stop.outline.is_at_awaited && stop.outline.awaited != Awaited::Sending
}

//! Puts each caption's number beside the last thing that had begun when the caption was reached.
//!
//! A [`Stop`] is a caption with its moment. The captions wait in a queue while the diagram is drawn. Before each row,
//! those that precede the row get their numbers in the margin, and [`Numbers::finish`] draws the rest.

use std::collections::VecDeque;

use super::canvas::{Canvas, MARGIN};
use super::rows::Row;
use super::{Part, Subject};
use crate::layout::{Font, Point};
use crate::model::Actor;
use crate::model::example::Stop;
use crate::palette::{INK, PANEL};
use crate::picture::shape::{self, Shape};

pub(super) const NUMBER_RADIUS: f64 = 9.0;

pub(super) struct Numbers<'a> {
    /// The captions that have no number yet, each with its index.
    waiting: VecDeque<(usize, &'a Stop)>,
    /// The step of the previous number's caption, and how many parts had been drawn by then.
    previous_step: Option<u64>,
    parts_before: usize,
    shapes: Vec<Shape>,
}

impl<'a> Numbers<'a> {
    pub(super) fn new(subject: &Subject<'a>) -> Numbers<'a> {
        let stops = if subject.numbers_captions() {
            subject.stops()
        } else {
            Vec::new()
        };
        Numbers {
            waiting: stops.into(),
            previous_step: None,
            parts_before: 0,
            shapes: Vec::new(),
        }
    }

    /// Call this before a row is drawn.
    pub(super) fn add_before(&mut self, row: &Row, canvas: &mut Canvas) {
        while let Some((nth, stop)) = self.waiting.pop_front_if(|(_, stop)| comes_before(stop, row)) {
            self.draw_number(nth, stop, canvas);
        }
    }

    /// Takes the number of the caption at the cursor, which goes beside the states.
    pub(super) fn take_current(&mut self, step: u64) -> Option<usize> {
        self.waiting
            .pop_back_if(|(_, stop)| stop.step == step)
            .map(|(nth, _)| nth + 1)
    }

    pub(super) fn finish(mut self, canvas: &mut Canvas) -> Vec<Shape> {
        while let Some((nth, stop)) = self.waiting.pop_front() {
            self.draw_number(nth, stop, canvas);
        }
        self.shapes
    }

    fn draw_number(&mut self, nth: usize, stop: &Stop, canvas: &mut Canvas) {
        let since_previous = &canvas.parts[self.parts_before..];
        // A message that left before the previous caption is old news, even if it is drawn later.
        let is_news = |part: &&Part| part.points.iter().all(|(_, at)| Some(at.step) > self.previous_step);
        let last_news = since_previous.iter().rfind(is_news);
        let beside = last_news.or(since_previous.last()).map(|part| part.y);

        let y = beside.unwrap_or_else(|| canvas.next_row_top() + NUMBER_RADIUS + 2.0);
        self.shapes.extend(number_in_margin(nth + 1, y));
        canvas.continue_below(y + NUMBER_RADIUS + 2.0);
        self.previous_step = Some(stop.step);
        self.parts_before = canvas.parts.len();
    }
}

/// Whether a caption's number belongs above this row.
fn comes_before(stop: &Stop, row: &Row) -> bool {
    match row {
        Row::Change(change) => stop.step < change.at.step,
        Row::Band(band) => stop.step < band.at.step,
        // A caption late in a wait is about that wait.
        Row::Wait(from, to) => stop.us < from.us.midpoint(to.us),
        Row::Sent { level, late } => level.iter().chain(late).all(|message| {
            // A number stays with its caption's note, which is above what the server sends in the same step.
            let has_note = stop
                .notes
                .iter()
                .any(|(server, _)| message.from == Actor::Server(*server));
            stop.step < message.sent.step || stop.step == message.sent.step && has_note
        }),
        Row::Ended { messages, .. } => {
            let mut ends = messages.iter().filter_map(|message| message.end);
            ends.all(|(end, _)| stop.step < end.step)
        }
    }
}

pub(super) fn number_in_margin(nth: usize, y: f64) -> [Shape; 2] {
    number_shapes(nth, Point::new(MARGIN + NUMBER_RADIUS + 1.0, y))
}

pub(super) fn number_shapes(number: usize, center: Point) -> [Shape; 2] {
    [
        Shape::filled(shape::circle(center, NUMBER_RADIUS), INK),
        Shape::text(number.to_string(), center, Font::bold(11.0), PANEL),
    ]
}

//! Draws the captions' numbers in a sequence diagram's margin, each beside the last arrow or badge before its caption.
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
        let captions = if subject.numbers_captions() {
            subject.stops()
        } else {
            Vec::new()
        };
        Numbers {
            waiting: captions.into(),
            previous_step: None,
            parts_before: 0,
            shapes: Vec::new(),
        }
    }

    /// Draws the numbers that belong above `row`. Call this before drawing the row.
    pub(super) fn add_before(&mut self, row: &Row, canvas: &mut Canvas) {
        while let Some((nth, caption)) = self.waiting.pop_front_if(|(_, caption)| comes_before(caption, row)) {
            self.draw_number(nth, caption, canvas);
        }
    }

    /// Removes the caption at `step` from the queue and returns its number, to be drawn beside the table of states.
    pub(super) fn take_current(&mut self, step: u64) -> Option<usize> {
        self.waiting
            .pop_back_if(|(_, caption)| caption.step == step)
            .map(|(nth, _)| nth + 1)
    }

    pub(super) fn finish(mut self, canvas: &mut Canvas) -> Vec<Shape> {
        while let Some((nth, caption)) = self.waiting.pop_front() {
            self.draw_number(nth, caption, canvas);
        }
        self.shapes
    }

    fn draw_number(&mut self, nth: usize, caption: &Stop, canvas: &mut Canvas) {
        let since_previous = &canvas.parts[self.parts_before..];
        // Prefer a part that began after the previous caption. A slow message can be drawn later but be older.
        let is_new = |part: &&Part| {
            part.points
                .iter()
                .all(|(_, at)| self.previous_step.is_none_or(|step| at.step > step))
        };
        let last_new = since_previous.iter().rfind(is_new);
        let beside = last_new.or(since_previous.last()).map(|part| part.y);

        let y = beside.unwrap_or_else(|| canvas.next_row_top() + NUMBER_RADIUS + 2.0);
        self.shapes.extend(number_in_margin(nth + 1, y));
        canvas.continue_below(y + NUMBER_RADIUS + 2.0);
        self.previous_step = Some(caption.step);
        self.parts_before = canvas.parts.len();
    }
}

/// Whether a caption's number belongs above this row.
fn comes_before(caption: &Stop, row: &Row) -> bool {
    match row {
        Row::Change(change) => caption.step < change.at.step,
        Row::Band(band) => caption.step < band.at.step,
        // A caption late in a wait is about that wait.
        Row::Wait(from, to) => caption.us < from.us.midpoint(to.us),
        Row::Sent { level, late } => level.iter().chain(late).all(|message| {
            // A number stays with its caption's note, which is above what the server sends in the same step.
            let has_note = caption
                .notes
                .iter()
                .any(|(server, _)| message.from == Actor::Server(*server));
            caption.step < message.sent.step || (caption.step == message.sent.step && has_note)
        }),
        Row::Ended { messages, .. } => {
            let mut ends = messages.iter().filter_map(|message| message.end);
            ends.all(|(end, _)| caption.step < end.step)
        }
    }
}

pub(super) fn number_in_margin(number: usize, y: f64) -> [Shape; 2] {
    number_shapes(number, Point::new(MARGIN + NUMBER_RADIUS + 1.0, y))
}

pub(super) fn number_shapes(number: usize, center: Point) -> [Shape; 2] {
    [
        Shape::filled(shape::circle(center, NUMBER_RADIUS), INK),
        Shape::text(number.to_string(), center, Font::bold(11.0), PANEL),
    ]
}

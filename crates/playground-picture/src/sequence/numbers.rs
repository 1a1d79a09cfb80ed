//! Draws the captions' numbers in a sequence diagram's margin, each beside the arrow or badge that it refers to.
//!
//! The diagram is drawn row by row, while the captions wait in a queue. Before each row, [`Numbers::add_before`] draws
//! the numbers of the captions that precede the row. After the last row, [`Numbers::finish`] draws the rest.

use std::collections::VecDeque;

use playground_model::Actor;
use playground_model::example::{Awaited, Stop};

use super::canvas::{Canvas, MARGIN};
use super::rows::Row;
use super::{Part, Subject, Target};
use crate::layout::{Font, Point};
use crate::palette::{INK, PANEL};
use crate::shape::{self, Shape};

pub(super) const NUMBER_RADIUS: f64 = 9.0;
/// The space above and below a number's circle.
const NUMBER_GAP: f64 = 2.0;

pub(super) struct Numbers<'a> {
    /// The captions whose numbers have not been drawn yet, each with its index. The number is the index plus 1.
    waiting: VecDeque<(usize, &'a Stop)>,
    /// The simulation step of the caption whose number was drawn last.
    previous_step: Option<u64>,
    /// The highest place that is clear of that number.
    y_min: f64,
    /// How many parts the canvas had when that number was drawn.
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
            y_min: 0.0,
            parts_before: 0,
            shapes: Vec::new(),
        }
    }

    /// Draws the numbers that belong above `row`. Call this before drawing the row.
    pub(super) fn add_before(&mut self, row: &Row, canvas: &mut Canvas) {
        while let Some(&(nth, caption)) = self.waiting.front()
            && comes_before(caption, row)
        {
            // A reply may have to wait for the disk. Its number waits with it, unless the next number is due.
            let is_next_due = self.waiting.get(1).is_some_and(|(_, next)| comes_before(next, row));
            if caption.outline.awaited == Awaited::Sending && reply(caption, &canvas.parts).is_none() && !is_next_due {
                break;
            }
            self.waiting.pop_front();
            self.draw_number(nth, caption, canvas);
        }
    }

    /// If the last waiting caption is at `step`, removes it from the queue and returns its number. The caller draws
    /// that number beside the table of server states that ends the diagram.
    pub(super) fn take_current(&mut self, step: u64) -> Option<usize> {
        self.waiting
            .pop_back_if(|(_, caption)| caption.step == step)
            .map(|(nth, _)| nth + 1)
    }

    /// Draws the remaining numbers and returns the shapes of all numbers.
    pub(super) fn finish(mut self, canvas: &mut Canvas) -> Vec<Shape> {
        while let Some((nth, caption)) = self.waiting.pop_front() {
            self.draw_number(nth, caption, canvas);
        }
        self.shapes
    }

    /// Draws a caption's number and keeps later parts below it. If nothing has been drawn since the previous number,
    /// this one gets a row of its own.
    fn draw_number(&mut self, nth: usize, caption: &Stop, canvas: &mut Canvas) {
        let y = match self.part_to_number(caption, &canvas.parts) {
            Some(part) => part.y,
            None => canvas.next_row_top() + NUMBER_RADIUS + NUMBER_GAP,
        };
        let y = y.max(self.y_min);
        self.y_min = y + 2.0 * NUMBER_RADIUS + NUMBER_GAP;
        self.shapes.extend(number_in_margin(nth + 1, y));
        canvas.continue_below(y + NUMBER_RADIUS + NUMBER_GAP);
        self.previous_step = Some(caption.step);
        self.parts_before = canvas.parts.len();
    }

    /// Chooses the part beside which the next number goes.
    ///
    /// The best part shows the event that the caption waited for. The next best is the last one that happened entirely
    /// after the previous caption, since the very last part may be a slow message that was sent before it.
    fn part_to_number<'p>(&self, caption: &Stop, parts: &'p [Part]) -> Option<&'p Part> {
        let showing = |event: Awaited| {
            parts
                .iter()
                .rfind(|part| shown_event(part, caption.step) == Some(event))
        };
        // A change without a badge shows in the message that caused it, or else in the one that it caused.
        let events = [
            caption.outline.awaited,
            Awaited::Change,
            Awaited::Arrival,
            Awaited::Sending,
        ];
        let candidates = &parts[self.parts_before..];
        let is_new = |part: &&Part| part.points.iter().all(|(_, at)| Some(at.step) > self.previous_step);
        let reply = (caption.outline.awaited == Awaited::Sending).then(|| reply(caption, parts));
        reply
            .flatten()
            .or_else(|| events.into_iter().find_map(showing))
            .or_else(|| candidates.iter().rfind(is_new))
            .or(candidates.last())
    }
}

/// The first message that the server which acts at a caption's moment sends from then on.
fn reply<'p>(caption: &Stop, parts: &'p [Part]) -> Option<&'p Part> {
    let mut points = parts.iter().flat_map(|part| &part.points);
    let &(server, _) = points.find(|(_, at)| at.step == caption.step)?;
    parts.iter().find(|part| {
        let is_sending = |step| shown_event(part, step) == Some(Awaited::Sending);
        part.points
            .iter()
            .any(|&(actor, at)| actor == server && at.step >= caption.step && is_sending(at.step))
    })
}

/// What a part shows of a simulation step, if anything.
fn shown_event(part: &Part, step: u64) -> Option<Awaited> {
    let stamps = || part.points.iter().map(|(_, at)| at).filter(|at| at.step == step);
    stamps().next()?;
    Some(match part.target {
        Some(Target::Message(sending)) if stamps().any(|at| at.event == sending) => Awaited::Sending,
        Some(Target::Message(_)) => Awaited::Arrival,
        _ => Awaited::Change,
    })
}

/// Whether a caption's number belongs above this row.
fn comes_before(caption: &Stop, row: &Row) -> bool {
    match row {
        Row::Change(change) => caption.step < change.at.step,
        Row::Band(band) => caption.step < band.at.step,
        // A caption in the second half of a wait describes that wait, so its number does not go above it.
        Row::Wait(from, to) => caption.us < from.us.midpoint(to.us),
        // The `level` messages end in this row, and the `late` ones further down.
        Row::Sent { level, late } => {
            let mut messages = level.iter().chain(late);
            messages.all(|message| comes_before_sending(caption, message.from, message.sent.step))
        }
        Row::Ended { messages, .. } => {
            let mut ends = messages.iter().filter_map(|message| message.end);
            ends.all(|(end, _)| caption.step < end.step)
        }
    }
}

/// Whether a caption's number belongs above a message that `sender` sent in `sent_step`.
///
/// Within one step, the message normally comes first. But if the caption puts a note on the sender, that note is drawn
/// above the message, and the number stays with the note.
fn comes_before_sending(caption: &Stop, sender: Actor, sent_step: u64) -> bool {
    let has_note_on_sender = caption.notes.iter().any(|(server, _)| sender == Actor::Server(*server));
    caption.step < sent_step || (caption.step == sent_step && has_note_on_sender)
}

pub(super) fn number_in_margin(number: usize, y: f64) -> [Shape; 2] {
    number_shapes(number, Point::new(MARGIN + NUMBER_RADIUS + 1.0, y))
}

/// A filled circle with the number in it.
pub(super) fn number_shapes(number: usize, center: Point) -> [Shape; 2] {
    [
        Shape::filled(shape::circle(center, NUMBER_RADIUS), INK),
        Shape::text(number.to_string(), center, Font::bold(11.0), PANEL),
    ]
}

//! The sequence diagram, as shapes that both the page and the SVG writer emit.
//!
//! Time runs downward. Each server or client has a vertical *lifeline*, and messages are arrows between the lifelines.
//! A *badge* is a box on one lifeline, and a *band* goes across all of them. An example's diagram, its *story*, also
//! refers to the example's stops, and can begin anew at a break.
//!
//! [`draw`] works in three stages:
//!
//! 1. `selection` chooses the lifelines and the items.
//! 2. `rows` puts the items into rows, so that each lifeline shows its events in the order they happened.
//! 3. A `canvas` places the rows from top to bottom. `arrows`, `badges`, `bands`, `notes` and `states` each
//!    draw one kind of part.
//!
//! `image` adds the captions to a saved picture.

mod abridging;
mod arrows;
mod badges;
mod band_labels;
mod bands;
mod canvas;
mod closing;
mod footer;
mod hiding;
pub mod image;
mod labels;
mod lifelines;
mod note_items;
mod notes;
mod numbers;
mod opening;
mod rows;
mod selection;
mod state_rows;
mod states;
mod walls;

use std::iter::Peekable;

use playground_model::example::{Example, Stop};
use playground_model::sequence::{Change, Message, Sequence, Stamp};
use playground_model::sequence_options::{PictureKind, StopLook};
use playground_model::table::Omissions;
use playground_model::{Actor, Layer, Layers};
use playground_text::{Locale, sequence as words};

use self::canvas::Canvas;
use self::numbers::Numbers;
use self::rows::Row;
use self::selection::Selection;
use super::Shape;
use crate::layout::Rect;

/// The height of the row with the lifelines' heads.
pub const HEADS_HEIGHT: f64 = 38.0;

/// The most extra space between two rows when a story is stretched to fill its window.
const SPACING_MAX: f64 = 72.0;
/// A window shorter than this shows the tables of server states only if the whole diagram then fits.
const HEIGHT_FOR_STATES: f64 = 560.0;

/// What to draw.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    pub sequence: &'a Sequence,
    pub example: Option<&'a Example>,
    /// How many of the example's captions have been reached.
    pub reached: usize,
    /// The current caption's display options. They override the example's options and `layers`.
    pub look: Option<&'a StopLook>,
    /// This many clients have a lifeline before they act, so that a growing diagram keeps its columns.
    pub clients_min: u64,
    /// Whether the margin has the captions' numbers; see [`is_numbered_live`].
    pub is_numbered: bool,
    /// Which kinds of detail to show.
    pub layers: Layers,
    pub locale: Locale,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// Can exceed the requested width if the lifelines need more room.
    pub width: f64,
    /// The height below the heads.
    pub height: f64,
    /// The boxes with the lifelines' names. They have their own origin, so that the page can pin them while scrolling.
    pub heads: Vec<Head>,
    /// The lifelines, and the paths of late messages along them.
    pub behind: Vec<Shape>,
    /// From top to bottom.
    pub parts: Vec<Part>,
    /// The numbers of the captions.
    pub numbers: Vec<Shape>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Head {
    pub actor: Actor,
    pub name: String,
    pub area: Rect,
    pub shapes: Vec<Shape>,
}

/// An arrow, a badge, a band or a remark.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    pub target: Option<Target>,
    pub area: Rect,
    /// For each message of a broadcast, the area to click and the event that sent the message.
    pub branches: Vec<(Rect, u64)>,
    pub shapes: Vec<Shape>,
    /// The description for screen readers. Empty if the part has no words.
    pub text: String,
    /// The events that the part shows, each with its lifeline, such as a message's departure and its arrival.
    pub points: Vec<(Actor, Stamp)>,
    /// The vertical position at which those events are drawn.
    pub y: f64,
}

/// What a click on a part selects. Each variant holds an event's id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The sending of a message.
    Message(u64),
    Event(u64),
    /// The first event after some that are left out.
    Earlier(u64),
}

impl<'a> Subject<'a> {
    /// The captions whose moments are in the diagram, each with its index.
    pub fn stops(&self) -> Vec<(usize, &'a Stop)> {
        let steps = self.first_step()..=self.sequence.step;
        let stops = self
            .example
            .iter()
            .flat_map(|example| example.stops.iter().enumerate().take(self.reached));
        // A caption exactly at a break belongs to the diagram before the break.
        let ends_earlier_diagram = |stop: &Stop| Some(stop.step) == self.sequence.break_step && self.is_after_break();
        stops
            .filter(|(_, stop)| !stop.is_end && steps.contains(&stop.step) && !ends_earlier_diagram(stop))
            .collect()
    }

    /// Replaces the layers with the current caption's. Discards the caption's look if it is for another picture.
    fn with_look_applied(&self) -> Subject<'a> {
        let look = self.look.filter(|look| look.picture == PictureKind::Sequence);
        let layers = look.and_then(|look| look.layers).unwrap_or(self.layers);
        Subject { look, layers, ..*self }
    }

    /// Whether the diagram has begun anew since the story's start.
    fn is_after_break(&self) -> bool {
        let from_step = self.example.and_then(|example| example.sequence.from_step);
        // `None` is less than any step, so every break counts if the story has no explicit start.
        self.sequence.break_step > from_step
    }

    /// The simulation step at which the diagram begins.
    fn first_step(&self) -> u64 {
        match self.sequence.items.first() {
            Some(first) if self.sequence.has_earlier => first.at().step,
            _ => self.sequence.break_step.unwrap_or(0),
        }
    }

    /// What the author has chosen to leave out, for the current caption or else for the whole example.
    fn omissions(&self) -> Omissions {
        if self.sequence.left_after.is_some() {
            return Omissions::default();
        }
        let of_example = self.example.map(|example| example.sequence.omissions);
        self.look
            .and_then(|look| look.omissions)
            .or(of_example)
            .unwrap_or_default()
    }

    /// The caption at the cursor.
    fn current_stop(&self) -> Option<&'a Stop> {
        let (_, stop) = self.stops().pop()?;
        (stop.step == self.sequence.step).then_some(stop)
    }

    /// Whether to draw the captions' numbers in the margin. A single caption needs no number.
    fn numbers_captions(&self) -> bool {
        let has_several = |example: &Example| example.stops.len() > 1 && example.has_captions();
        self.is_numbered && self.example.is_some_and(has_several)
    }

    /// Whether a message was already on its way when the diagram began.
    fn was_sent_earlier(&self, message: &Message) -> bool {
        self.sequence.break_step.is_some_and(|step| message.sent.step <= step)
    }
}

/// Whether a diagram on the page, as opposed to a saved image, numbers its captions in the margin.
///
/// The page shows one caption at a time, and the number marks that caption's moment in the diagram. A table of states
/// marks the moment too, so a diagram with such tables needs no numbers.
pub fn is_numbered_live(layers: Layers) -> bool {
    !layers.has(Layer::States)
}

/// How tall a story's diagram is, with its heads.
#[derive(Clone, Copy, Debug)]
pub struct Heights {
    /// The least height that shows every row.
    pub tight: f64,
    /// With a little space between the rows.
    pub comfortable: f64,
}

impl Heights {
    pub fn of(subject: &Subject, width: f64) -> Heights {
        const SPACE_PER_PART: f64 = 3.0;
        let drawing = draw(subject, width, 0.0);
        let tight = HEADS_HEIGHT + drawing.height;
        Heights {
            tight,
            comfortable: tight + SPACE_PER_PART * drawing.parts.len() as f64,
        }
    }

    #[must_use]
    pub fn max(self, other: Heights) -> Heights {
        Heights {
            tight: self.tight.max(other.tight),
            comfortable: self.comfortable.max(other.comfortable),
        }
    }
}

/// Draws a diagram for a window of this size, including the heads. A `window_height` of 0 gives the tightest diagram.
///
/// A short diagram is lengthened to fill the window. A tall one is lengthened just enough that the window, scrolled to
/// the end, cuts through no row.
pub fn draw(subject: &Subject, width: f64, window_height: f64) -> Drawing {
    let subject = &subject.with_look_applied();
    let selection = Selection::of(subject);
    let draw_with = |spacing, has_states, window_height| {
        let canvas = Canvas::new(*subject, selection.lifelines.clone(), width, spacing, has_states);
        draw_rows(subject, canvas, &selection, window_height)
    };
    let wants_states = subject.layers.has(Layer::States);
    if subject.example.is_none() || window_height <= 0.0 {
        return draw_with(0.0, wants_states, window_height);
    }

    // An example's window has the same height at every caption, so the diagram adapts to the window. Trial drawings
    // show whether the tables of states fit, and how far apart the rows must be to fill it.
    let trial_height = |spacing, has_states| HEADS_HEIGHT + draw_with(spacing, has_states, 0.0).height;
    let has_states = wants_states && (window_height >= HEIGHT_FOR_STATES || trial_height(0.0, true) <= window_height);
    let spacing = spacing_to_fill(window_height, |spacing| trial_height(spacing, has_states));
    draw_with(spacing, has_states, window_height)
}

/// The space between rows at which a diagram fills its window. Interpolates between its heights at the least and the
/// greatest spacing.
fn spacing_to_fill(window_height: f64, height_at: impl Fn(f64) -> f64) -> f64 {
    let tight = height_at(0.0);
    if tight < window_height {
        let growth_max = (height_at(SPACING_MAX) - tight).max(1.0);
        let spacing = SPACING_MAX * (window_height - tight) / growth_max;
        spacing.min(SPACING_MAX).floor()
    } else {
        0.0
    }
}

fn draw_rows(subject: &Subject, mut canvas: Canvas, selection: &Selection, window_height: f64) -> Drawing {
    if subject.sequence.has_earlier
        && let Some(first) = subject.sequence.items.first()
    {
        canvas.draw_remark(&[words::earlier()], Some(Target::Earlier(first.at().event)));
    }
    canvas.draw_opening(selection.items.first());

    let mut numbers = Numbers::new(subject);
    let shows_waits = subject.layers.has(Layer::Waits);
    let mut rows = rows::order_into_rows(&selection.items, subject.sequence.last_round(), shows_waits)
        .into_iter()
        .peekable();
    while let Some(row) = rows.next() {
        numbers.add_before(&row, &mut canvas);
        match row {
            Row::Change(note) if note.is_note() => draw_merged_note(&mut canvas, note, &mut rows),
            Row::Change(change) => canvas.draw_change(change),
            Row::Band(band) => canvas.draw_band(band),
            Row::Wait(from, to) => canvas.draw_wait(from, to),
            Row::Sent { level, late } => canvas.draw_sent(&level, &late),
            Row::Ended { messages, is_slow } => canvas.draw_ended(&messages, is_slow),
        }
    }

    let footer = footer::sentences(subject, selection, !canvas.walls.is_empty());
    canvas.finish(numbers, &footer, window_height - HEADS_HEIGHT)
}

/// Draws a note and its copies on adjacent lifelines as one box. Takes those copies from the front of `rows`.
fn draw_merged_note<'a>(canvas: &mut Canvas, note: &'a Change, rows: &mut Peekable<impl Iterator<Item = Row<'a>>>) {
    let mut copies = vec![note];
    while let Some(Row::Change(next)) = rows.next_if(|next| canvas.extends_note(&copies, next)) {
        copies.push(next);
    }
    canvas.draw_note(&copies);

    let is_arrow_next = matches!(rows.peek(), Some(Row::Sent { .. } | Row::Ended { .. }));
    if is_arrow_next {
        canvas.begin_row();
    }
}

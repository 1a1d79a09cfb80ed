//! Keeps the texts of moving messages from piling up. A paused picture separates its messages instead; see `spacing`.
//!
//! Messages of one kind that touch on their way from one sender or to one receiver are drawn as one, with a count. A
//! message fades while it passes behind another message, a tray or a client.

use std::mem::discriminant;

use playground_model::{Scene, Selection};

use super::flight::Flight;
use crate::layout::Rect;

/// A message has faded fully once it is covered this deeply.
const FADING_DEPTH: f64 = 4.0;

/// Leaves out each message that touches an earlier one of its kind from the same sender or to the same receiver, and
/// counts it with that one. The selected message stays, and one that the line is about does not join one that recedes.
pub(super) fn bundle(flights: &mut Vec<Flight>, scene: &Scene, now_us: u64) {
    let is_in_focus = |flight: &Flight| scene.focus().is_none_or(|focus| focus.includes(flight.message));
    let mut kept: Vec<Flight> = Vec::with_capacity(flights.len());
    for flight in flights.drain(..) {
        let (from, to) = flight.message.ends();
        let travels_with = |earlier: &&mut Flight| {
            let (earlier_from, earlier_to) = earlier.message.ends();
            // Signs on different links can touch without hiding anything.
            let is_on_same_way = (from, to) == (earlier_from, earlier_to)
                || (flight.glyph.has_text() && (from == earlier_from || to == earlier_to));
            is_on_same_way
                && discriminant(&earlier.message.kind) == discriminant(&flight.message.kind)
                && earlier.message.lost == flight.message.lost
                && is_in_focus(earlier) == is_in_focus(&flight)
                && !earlier.is_routine()
                && earlier.bounds(now_us).overlaps(flight.bounds(now_us))
        };
        let companion = if flight.is_routine() || scene.selection == Selection::Message(flight.message.id) {
            None
        } else {
            kept.iter_mut().find(travels_with)
        };
        match companion {
            Some(earlier) => {
                earlier.companions += 1;
                earlier.has_other_companion |= earlier.glyph != flight.glyph;
            }
            None => kept.push(flight),
        }
    }
    *flights = kept;
}

/// How far a message's words are covered by the `later` messages or by the `boxes` that it passes behind, from 0 to 1.
pub(super) fn covered_share(flight: &Flight, later: &[&Flight], boxes: &[Rect], now_us: u64) -> f64 {
    if !flight.has_text() {
        return 0.0;
    }
    let bounds = flight.bounds(now_us);
    let worded = later.iter().filter(|other| other.has_text());
    let covers = worded.map(|other| other.bounds(now_us)).chain(boxes.iter().copied());
    let depth = covers.map(|cover| cover.overlap(bounds)).fold(0.0, f64::max);
    (depth / FADING_DEPTH).min(1.0)
}

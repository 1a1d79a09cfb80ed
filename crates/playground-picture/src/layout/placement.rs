//! The ways of attaching a card to its server in the ring of servers. The `seating` module scores a layout for each
//! combination and keeps the best.
//!
//! A server's *direction* is the unit vector from the ring's center, the *hub*, and its *reach* is the radius that
//! encloses its shape and timer. The y axis points down.

use super::{Card, Detail, Point, Rect, Ring};

/// A direction's component counts as zero below this value, because sines and cosines are inexact.
const NEAR_ZERO: f64 = 0.01;

/// A server is on a flank if its direction's `y` is within this bound, which is about 27° from the horizontal.
const FLANK_Y_MAX: f64 = 0.45;

/// The space between two cards, and between a server and a card beside it.
pub(super) const CARD_GAP: f64 = 4.0;

/// Where a card is, relative to its server.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Placement {
    /// Above a server in the upper half, and below one in the lower half. The number shifts the card sideways, away
    /// from the hub: at 0 the card is centered on the server, and at 1 its inner edge would be.
    Stacked(f64),
    /// To the left or right of the server, whichever is farther from the hub.
    Beside,
}

impl Placement {
    const ALL: [Placement; 5] = [
        Placement::Stacked(0.0),
        Placement::Stacked(0.3),
        Placement::Stacked(0.6),
        Placement::Stacked(0.85),
        Placement::Beside,
    ];

    /// A penalty for placements that make it less clear which server the card belongs to.
    fn penalty(self) -> f64 {
        const PENALTY_MAX: f64 = 0.02;
        match self {
            Placement::Stacked(shift) => shift * PENALTY_MAX,
            Placement::Beside => PENALTY_MAX,
        }
    }
}

/// The placement of the cards in each part of the ring.
pub(super) struct Placements {
    /// For a server straight above or below the hub.
    pub(super) poles: Placement,
    /// For a server roughly level with the hub.
    pub(super) flanks: Placement,
    /// For all other servers.
    pub(super) diagonals: Placement,
}

impl Placements {
    /// Every combination. A card at a pole is never shifted.
    pub(super) fn all() -> impl Iterator<Item = Placements> {
        const AT_POLES: [Placement; 2] = [Placement::Stacked(0.0), Placement::Beside];
        AT_POLES
            .into_iter()
            .flat_map(|poles| Placement::ALL.map(|flanks| (poles, flanks)))
            .flat_map(|(poles, flanks)| {
                Placement::ALL.map(|diagonals| Placements {
                    poles,
                    flanks,
                    diagonals,
                })
            })
    }

    /// The placement for the server in this direction from the hub.
    pub(super) fn at(&self, direction: Point) -> Placement {
        if (-NEAR_ZERO..NEAR_ZERO).contains(&direction.x) {
            self.poles
        } else if (-FLANK_Y_MAX..FLANK_Y_MAX).contains(&direction.y) {
            self.flanks
        } else {
            self.diagonals
        }
    }

    /// The share of its score that a ring loses for these placements.
    pub(super) fn penalty(&self) -> f64 {
        const POLE_WEIGHT: f64 = 3.0;
        POLE_WEIGHT * self.poles.penalty() + self.flanks.penalty() + self.diagonals.penalty()
    }
}

/// Lays out a server's card, in coordinates relative to the server's center.
pub(super) fn lay_out_card(ring: &Ring, direction: Point, placement: Placement) -> Card {
    // Measure the card. A row that is left out has height 0.
    let metrics = ring.metrics();
    let log_height = if ring.spec.has_logs { metrics.log_height } else { 0.0 };
    let index_height = if ring.spec.has_logs { metrics.index_height } else { 0.0 };
    // The name needs a row only if it has no room inside the server's shape.
    let has_name = ring.name_room().is_none() && ring.detail > Detail::Mini;
    let name_height = if has_name { metrics.title_height } else { 0.0 };
    // The row of indexes is usually empty, so it doubles as the gap between the card and the server.
    let gap = if index_height > 0.0 { 0.01 } else { 3.0 };
    let width = ring.card_width;
    let height = index_height + log_height + name_height + metrics.title_height + metrics.note_height;

    // Put the card on the side of the server that faces away from the hub.
    let is_upper = direction.y < NEAR_ZERO;
    let x_sign = if direction.x < -NEAR_ZERO { -1.0 } else { 1.0 };
    let y_sign = if is_upper { -1.0 } else { 1.0 };
    let center = match placement {
        Placement::Stacked(shift) => {
            Point::new(x_sign * shift * width / 2.0, y_sign * (ring.reach + gap + height / 2.0))
        }
        Placement::Beside => Point::new(x_sign * (ring.reach + CARD_GAP + width / 2.0), 0.0),
    };
    let bounds = Rect::around(center, width, height);

    // The rows run upward in the ring's upper half and downward in its lower half, away from a stacked card's server.
    let row = |from_server: f64, height: f64| {
        let top = if is_upper {
            bounds.bottom() - from_server - height
        } else {
            bounds.top + from_server
        };
        Rect::new(bounds.left, top, width, height)
    };
    Card {
        bounds,
        indexes: row(0.0, index_height),
        log: row(index_height, log_height),
        name: row(index_height + log_height, name_height),
        title: row(index_height + log_height + name_height, metrics.title_height),
        note: row(height - metrics.note_height, metrics.note_height),
    }
}

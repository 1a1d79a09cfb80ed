//! Shows partitions in a sequence diagram. A *wall* is a vertical red bar between two servers' lifelines. It lasts for
//! as long as no server on its left can exchange messages with one on its right.

use crate::layout::Rect;
use crate::palette::BAD;
use crate::shape::{self, Shape};

pub(super) const WALL_WIDTH: f64 = 7.0;

#[derive(Default)]
pub(super) struct Walls {
    /// The directions of links that are cut, as sender and receiver.
    pub(super) cuts: Vec<(u64, u64)>,
    /// The x of each current wall.
    pub(super) positions: Vec<f64>,
    /// The y at which the current walls began.
    top: f64,
    /// The shapes of earlier walls. A wall can only be drawn once its end is known.
    ended: Vec<Shape>,
}

impl Walls {
    pub(super) fn is_empty(&self) -> bool {
        self.positions.is_empty() && self.ended.is_empty()
    }

    pub(super) fn end_at(&mut self, bottom: f64) {
        for x in self.positions.drain(..) {
            let area = Rect::new(x - WALL_WIDTH / 2.0, self.top, WALL_WIDTH, bottom - self.top);
            self.ended
                .push(Shape::filled(shape::rounded(area, 0.0), BAD).faded(0.35));
        }
        self.top = bottom;
    }

    pub(super) fn finish(&mut self, bottom: f64) -> Vec<Shape> {
        self.end_at(bottom);
        std::mem::take(&mut self.ended)
    }
}

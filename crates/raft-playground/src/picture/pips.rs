//! Draws a tally of votes or copies as a row of dots, or *pips*, one per voter. A bar marks the majority, so two votes
//! out of five look like `●●○|○○`.

use super::Mark;
use super::glyph::Glyph;
use super::shape::Pen;
use crate::layout::{Curve, Point, Rect, tenths};
use crate::model::{Tally, VoteMark};
use crate::palette::{INK, Shade};

/// The space for the bar that marks a majority, and the space between the groups of a joint tally, in pips.
const BAR: f64 = 0.35;
const BETWEEN_GROUPS: f64 = 0.7;

/// The positions of a tally's parts.
pub(super) struct Pips {
    pub(super) marks: Vec<(VoteMark, Point)>,
    bars: Vec<Point>,
    /// The distance between the centers of adjacent pips.
    pub(super) pitch: f64,
}

impl Pips {
    /// Lays out a tally from the left of a row. In each group, a bar follows the last pip that is needed.
    pub(super) fn new(tally: &Tally, row: Rect) -> Pips {
        let pitch = (row.width / Pips::length(tally)).min(row.height * 0.72);
        let mut marks = Vec::new();
        let mut bars = Vec::new();
        let mut x = row.left;
        // Takes the next stretch of the row, measured in pips, and returns its center.
        let mut advance = |pips: f64| {
            x += pips * pitch;
            Point::new(x - pips * pitch / 2.0, row.center().y)
        };
        for group in &tally.groups {
            for (count, &mark) in (1..).zip(&group.marks) {
                marks.push((mark, advance(1.0)));
                if count == group.needed {
                    bars.push(advance(BAR));
                }
            }
            advance(BETWEEN_GROUPS);
        }
        Pips { marks, bars, pitch }
    }

    /// The length of a tally, in pips.
    pub(super) fn length(tally: &Tally) -> f64 {
        let groups = tally
            .groups
            .iter()
            .map(|group| group.marks.len() as f64 + BAR + BETWEEN_GROUPS);
        (groups.sum::<f64>() - BETWEEN_GROUPS).max(1.0)
    }

    pub(super) fn draw(&self, color: Shade, marks: &mut Vec<Mark>) {
        let size = tenths(self.pitch * 0.88);
        let pip =
            |&(VoteMark { state, .. }, at): &(VoteMark, Point)| Mark::stamp(Glyph::Pip { state, size, color }, at);
        let half = Point::new(0.0, self.pitch * 0.55);
        let bar = |&at: &Point| Mark::curve(Curve::straight(at - half, at + half), Pen::new(INK, 1.3));
        marks.extend(self.marks.iter().map(pip).chain(self.bars.iter().map(bar)));
    }
}

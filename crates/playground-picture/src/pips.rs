//! Draws a tally of votes or copies as a row of dots, or *pips*, one per voter. A bar marks the majority, so two votes
//! out of five look like `●●○|○○`. In joint consensus, the tally has one such group for each set of voters.

use playground_model::{Tally, VoteMark};

use super::Mark;
use super::glyph::Glyph;
use super::shape::Pen;
use crate::layout::{Curve, Point, Rect, tenths};
use crate::palette::{INK, Shade};

/// The space for the bar that marks a majority, and the space between the groups of a joint tally, in pips.
const BAR: f64 = 0.35;
const BETWEEN_GROUPS: f64 = 0.7;
/// A pip's diameter and half a bar's height, relative to [`Pips::pitch`].
const PIP_SIZE: f64 = 0.88;
const BAR_HALF_HEIGHT: f64 = 0.55;
const BAR_LINE_WIDTH: f64 = 1.3;
/// The largest pitch, relative to the row's height.
const PITCH_MAX: f64 = 0.72;

/// The positions of a tally's parts.
pub(super) struct Pips {
    /// Each voter's vote, and the center of its pip.
    pub(super) marks: Vec<(VoteMark, Point)>,
    bars: Vec<Point>,
    /// The distance between the centers of adjacent pips.
    pub(super) pitch: f64,
}

impl Pips {
    /// Lays out a tally from the left of a row. In each group, a bar follows the last pip that is needed.
    pub(super) fn new(tally: &Tally, row: Rect) -> Pips {
        let pitch = (row.width / Pips::length(tally)).min(row.height * PITCH_MAX);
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

    pub(super) fn draw(&self, color: Shade, picture: &mut Vec<Mark>) {
        let size = tenths(self.pitch * PIP_SIZE);
        let pip =
            |&(VoteMark { state, .. }, at): &(VoteMark, Point)| Mark::stamp(Glyph::Pip { state, size, color }, at);
        let half_bar = Point::new(0.0, self.pitch * BAR_HALF_HEIGHT);
        let bar = |&at: &Point| {
            Mark::curve(
                Curve::straight(at - half_bar, at + half_bar),
                Pen::new(INK, BAR_LINE_WIDTH),
            )
        };
        picture.extend(self.marks.iter().map(pip).chain(self.bars.iter().map(bar)));
    }
}

//! Steers a curve around obstacles.
//!
//! A curve's cost is its length, plus a penalty wherever a message on it would cover something. The search takes the
//! cheapest of a few candidates and then nudges its control points for as long as that helps.

use super::{Curve, Point, Rect};

/// The penalties per unit of overlap.
pub(super) const ON_LABEL: f64 = 40.0;
pub(super) const ON_SERVER: f64 = 1.5;
/// This penalty is low because the ends of a card's lines of text are usually empty.
pub(super) const ON_MARGIN: f64 = 1.0;
/// A message may cover this much of a label's box, which is a little larger than its letters.
const TOLERANCE: f64 = 1.0;
/// The number of points at which a curve is checked.
const CHECKS: u32 = 40;
/// A message that is clear of both ends at fewer checks than this is too large for its route.
const CHECKS_FREE_MIN: usize = 3;
/// The maximum number of nudges of each length.
const NUDGES_MAX: usize = 4;

/// The start or end of a route.
#[derive(Clone, Copy)]
pub(super) enum End {
    Circle(Point, f64),
    Box(Rect),
    Point(Point),
}

impl End {
    pub(super) fn center(self) -> Point {
        match self {
            End::Circle(center, _) | End::Point(center) => center,
            End::Box(rect) => rect.center(),
        }
    }

    pub(super) fn touches(self, rect: Rect) -> bool {
        match self {
            End::Circle(center, radius) => rect.distance(center) < radius,
            End::Box(own) => own.grown(2.0).overlaps(rect.grown(0.01)),
            End::Point(_) => false,
        }
    }
}

/// What lies between the two ends of a message's route.
pub(super) struct Course {
    pub(super) frame: Rect,
    pub(super) ends: [End; 2],
    pub(super) size: [f64; 2],
    /// Each obstacle with its penalty.
    pub(super) obstacles: Vec<(Rect, f64)>,
}

impl Course {
    /// Returns the first candidate if nothing is in its way, or else the cheapest curve that the search finds. `nudge`
    /// is the initial distance by which a control point is moved.
    pub(super) fn cheapest(&self, mut candidates: impl Iterator<Item = Curve>, nudge: f64) -> Curve {
        let first = candidates.next().expect("there is a candidate");
        if self.messages(&first).all(|message| self.penalty(message) == 0.0) {
            return first;
        }
        let mut best = (self.cost(&first, f64::INFINITY), first);
        for candidate in candidates {
            self.keep_cheaper(&mut best, candidate);
        }
        for length in [nudge, nudge / 2.0, nudge / 4.0] {
            for _ in 0..NUDGES_MAX {
                let before = best.0;
                if self.is_clear(&best.1) {
                    return best.1;
                }
                for (control, quarter) in [1, 2]
                    .into_iter()
                    .flat_map(|control| [0.0, 0.25, 0.5, 0.75].map(|it| (control, it)))
                {
                    let mut nudged = best.1;
                    nudged.0[control] = nudged.0[control] + Point::at_turn(quarter) * length;
                    self.keep_cheaper(&mut best, nudged);
                }
                if best.0 == before {
                    break;
                }
            }
        }
        best.1
    }

    /// Whether a message on this curve has room to move and clears all labels.
    pub(super) fn is_clear(&self, curve: &Curve) -> bool {
        let labels = || self.obstacles.iter().filter(|(_, penalty)| *penalty >= ON_LABEL);
        self.messages(curve).count() >= CHECKS_FREE_MIN
            && self
                .messages(curve)
                .all(|message| labels().all(|(label, _)| label.overlap(message) < TOLERANCE))
    }

    fn keep_cheaper(&self, best: &mut (f64, Curve), curve: Curve) {
        let cost = self.cost(&curve, best.0);
        if cost < best.0 {
            *best = (cost, curve);
        }
    }

    /// The curve's cost. The sum is cut short as soon as it exceeds `limit`.
    fn cost(&self, curve: &Curve, limit: f64) -> f64 {
        // The mean of the chord and the control polygon approximates the curve's length.
        let Curve([a, b, c, d]) = *curve;
        let mut cost = a.distance(d).midpoint(a.distance(b) + b.distance(c) + c.distance(d));
        for message in self.messages(curve) {
            if cost > limit {
                break;
            }
            cost += self.penalty(message);
        }
        cost
    }

    fn penalty(&self, message: Rect) -> f64 {
        let covered = self
            .obstacles
            .iter()
            .map(|(obstacle, penalty)| penalty * obstacle.overlap(message));
        ON_LABEL * self.frame.overhang(message) + covered.sum::<f64>()
    }

    /// The message's box at each check between the two ends.
    fn messages(&self, curve: &Curve) -> impl Iterator<Item = Rect> {
        let points = (1..=CHECKS).map(|check| curve.at(f64::from(check) / f64::from(CHECKS)));
        let boxes = points.map(|point| Rect::around(point, self.size[0], self.size[1]));
        let [start, end] = self.ends;
        boxes
            .skip_while(move |&it| start.touches(it))
            .take_while(move |&it| !end.touches(it))
    }
}

//! Finds an event in the space-time diagram, for the pointer or the arrow keys.

use crate::model::diagram::{Arrow, Diagram, Fate};

impl Diagram {
    /// The event of the arrow nearest to a point, if it is within `reach`. Arrows are too thin to hit exactly. `width`
    /// is the picture's width and `row` is a row's height; a server's line runs through the middle of its row.
    pub fn arrow_near(&self, (x, y): (f64, f64), width: f64, row: f64, reach: f64) -> Option<u64> {
        let line = |server: u64| {
            let index = self.rows.iter().position(|line| line.server == server)?;
            Some((index as f64 + 0.5) * row)
        };
        let along = |us: u64| (us as f64 - self.from_us as f64) / self.window_us() as f64 * width;
        let distance = |arrow: &Arrow| {
            let (x1, y1, x2) = (along(arrow.sent_us), line(arrow.from)?, along(arrow.end_us));
            let y2 = match (line(arrow.to)?, arrow.fate) {
                (to, Fate::Lost) => f64::midpoint(y1, to),
                (to, _) => to,
            };
            let (dx, dy) = (x2 - x1, y2 - y1);
            let passed = ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy);
            let passed = if passed.is_finite() {
                passed.clamp(0.0, 1.0)
            } else {
                0.0
            };
            Some((x - x1 - passed * dx).hypot(y - y1 - passed * dy))
        };
        let near = self
            .arrows
            .iter()
            .filter_map(|arrow| Some((distance(arrow)?, arrow.event)));
        let nearest = near.min_by(|(one, _), (other, _)| one.total_cmp(other));
        nearest
            .filter(|(distance, _)| *distance <= reach)
            .map(|(_, event)| event)
    }

    /// The event after or before `event` in the diagram. If `event` is `None`, returns the first or last event.
    pub fn next_to(&self, event: Option<u64>, forward: bool) -> Option<u64> {
        let arrows = self.arrows.iter().map(|arrow| arrow.event);
        let all = arrows.chain(self.points.iter().map(|point| point.event));
        let ahead = |other: &u64| event.is_none_or(|event| if forward { *other > event } else { *other < event });
        let all = all.filter(ahead);
        if forward { all.min() } else { all.max() }
    }
}

//! The links between the servers.

use super::{Point, Ring};
use crate::collect::Collect;

impl Ring {
    /// The ends of the link between two servers, just outside their timers.
    pub fn link(&self, a: u64, b: u64) -> (Point, Point) {
        let (a, b) = (self.center(a), self.center(b));
        let (dx, dy) = (b.x - a.x, b.y - a.y);
        let share = (self.radius + 15.0) / dx.hypot(dy).max(1.0);
        let along = |from: Point, share: f64| Point {
            x: from.x + dx * share,
            y: from.y + dy * share,
        };
        (along(a, share), along(b, -share))
    }

    /// The links between all pairs of servers.
    pub fn links(&self) -> impl Iterator<Item = (Point, Point)> + '_ {
        self.centers
            .iter()
            .enumerate()
            .flat_map(|(i, &a)| self.centers[..i].iter().map(move |&b| (b, a)))
    }

    pub fn distance_to_link(&self, a: u64, b: u64, point: Point) -> f64 {
        let (from, to) = self.link(a, b);
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let along = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy).max(1.0);
        let along = along.clamp(0.0, 1.0);
        (from.x + dx * along - point.x).hypot(from.y + dy * along - point.y)
    }

    /// The link nearest to a point; `None` if there is only one server.
    pub fn link_at(&self, point: Point) -> Option<(u64, u64)> {
        let servers = self.centers.len() as u64;
        let links = (1..=servers).flat_map(|b| (1..b).map(move |a| (a, b)));
        let distance = |(a, b): (u64, u64)| self.distance_to_link(a, b, point);
        links.min_by(|&one, &other| distance(one).total_cmp(&distance(other)))
    }

    /// Where crosses mark a cut link: in the middle if both directions are cut, or near `b` or near `a` if only that
    /// server receives nothing. In this order.
    pub fn crosses(&self, a: u64, b: u64) -> [Point; 3] {
        let (a, b) = (self.center(a), self.center(b));
        // Far enough from the server's shape and its timer.
        let share = (self.radius + 28.0) / (b.x - a.x).hypot(b.y - a.y).max(1.0);
        [0.5, 1.0 - share, share].map(|along| Point {
            x: a.x + (b.x - a.x) * along,
            y: a.y + (b.y - a.y) * along,
        })
    }

    /// The position of the cross on a link that is cut in both directions: in the middle, or off-centre if a server's
    /// label is in the way.
    pub fn cross(&self, a: u64, b: u64) -> Point {
        let (from, to) = (self.center(a), self.center(b));
        let at = |along: f64| Point {
            x: from.x + (to.x - from.x) * along,
            y: from.y + (to.y - from.y) * along,
        };
        let is_free = |point: &Point| {
            (1..).zip(&self.centers).all(|(server, center)| {
                let aside = if self.label_above(server) { -1.0 } else { 1.0 };
                let words_y = center.y + aside * (self.radius + 42.0);
                (point.x - center.x).abs() > 104.0 || (point.y - words_y).abs() > 44.0
            })
        };
        let points = [0.5, 0.4, 0.6, 0.35, 0.65].map(at);
        let free = points.into_iter().find(is_free).filter(|_| !self.is_dense());
        free.unwrap_or(points[0])
    }

    /// The position of a link's click hint: on its inner side, because names are on the outer side. The number is a
    /// downward offset in em.
    pub fn hint(&self, a: u64, b: u64) -> (Point, f64) {
        let [Point { x, y }, ..] = self.crosses(a, b);
        let count = self.centers.len() as f64;
        let sum = |axis: fn(&Point) -> f64| self.centers.iter().map(axis).sum::<f64>();
        let (dx, dy) = (sum(|at| at.x) / count - x, sum(|at| at.y) / count - y);
        let distance = dx.hypot(dy);
        // Above a link through the centre.
        let (right, down) = match distance > 1.0 {
            true => (dx / distance, dy / distance),
            false => (0.0, -1.0),
        };
        (Point { x: x + 45.0 * right, y }, 1.9 * down + 0.35)
    }

    /// For each server, on which side of the line through two points it is.
    pub fn sides(&self, from: Point, to: Point) -> Vec<bool> {
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let side = |center: &Point| dx * (center.y - from.y) - dy * (center.x - from.x) > 0.0;
        self.centers.iter().map(side).collect_vec()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::RING_WIDTH;

    #[test]
    fn link_at_picks_among_crossing_links() {
        for servers in 2..=9 {
            let ring = Ring::new(servers);
            for (a, b) in (1..=servers as u64).flat_map(|b| (1..b).map(move |a| (a, b))) {
                let (from, to) = ring.link(a, b);
                for along in [0.03, 0.21, 0.34, 0.47, 0.62, 0.83, 0.97] {
                    let point = Point {
                        x: from.x + (to.x - from.x) * along,
                        y: from.y + (to.y - from.y) * along,
                    };
                    let (c, d) = ring.link_at(point).unwrap();
                    // Where links cross, both are equally near.
                    assert!(ring.distance_to_link(c, d, point) < 1e-6);
                    assert!((c, d) == (a, b) || ring.distance_to_link(a, b, point) < 1e-6);
                }
            }
        }
        assert_eq!(Ring::new(1).link_at(Point { x: 0.0, y: 0.0 }), None);
    }

    #[test]
    fn cut_link_crosses_avoid_labels_and_servers() {
        for servers in 2..=6 {
            let ring = Ring::new(servers);
            for (a, b) in (1..=servers as u64).flat_map(|b| (1..b).map(move |a| (a, b))) {
                let cross = ring.cross(a, b);
                assert!(ring.distance_to_link(a, b, cross) < 1e-6, "S{a} – S{b} of {servers}");
                for (server, center) in (1..).zip(&ring.centers) {
                    let (dx, dy) = ((cross.x - center.x).abs(), cross.y - center.y);
                    assert!(dx.hypot(dy) > ring.radius + 25.0, "S{a} – S{b} of {servers}: S{server}");
                    // Up to 18 letters of the largest size, in two lines.
                    let beyond = if ring.label_above(server) { -dy } else { dy } - ring.radius;
                    assert!(
                        dx > 95.0 || !(0.0..80.0).contains(&beyond),
                        "S{a} – S{b} of {servers}: overlaps S{server}'s label"
                    );
                }
            }
        }
    }

    #[test]
    fn link_hints_are_offset_towards_the_center() {
        for servers in 3..=9 {
            let ring = Ring::new(servers);
            let center_y = ring.centers[0].y
                + (ring.centers[1].x - ring.centers[0].x).hypot(ring.centers[1].y - ring.centers[0].y)
                    / (2.0 * (std::f64::consts::PI / servers as f64).sin());
            for (a, b) in (1..=servers as u64).flat_map(|b| (1..b).map(move |a| (a, b))) {
                let [middle, ..] = ring.crosses(a, b);
                let (at, lower_em) = ring.hint(a, b);
                let distance = |x: f64, y: f64| (x - RING_WIDTH / 2.0).hypot(y - center_y);
                let before = distance(middle.x, middle.y);
                let after = distance(at.x, at.y + (lower_em - 0.35) * 20.0);
                assert!(after < before || before < 45.0, "S{a} – S{b} of {servers}");
            }
        }
    }
}

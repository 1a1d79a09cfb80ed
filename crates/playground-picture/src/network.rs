//! What lies behind the servers: bands, links, and the walls and barriers that cut them.
//!
//! A cut is drawn in one of two ways. [`Barriers`] chooses between them, and holds both kinds:
//!
//! - A *wall* is a row of bricks through the ring. It separates groups of servers that cannot reach each other.
//! - A *barrier* marks one cut link that no wall accounts for. It consists of a *bar*, which is a short stroke across
//!   the link, and an arrow if only one direction is cut.

use playground_model::zones::ZoneView;
use playground_model::{Layer, LinkView, Role, ServerView};

use super::Picture;
use super::shape::{self, Dash, Label, Pen, Shape};
use crate::layout::{Barrier, Barriers, Curve, Point, Rect, is_dense};
use crate::palette::{BAD, INK, MUTED, STAGE, Shade, WIRE};

// These sizes are in multiples of a server's radius.
const WALL_THICKNESS: f64 = 0.2;
const BAR_THICKNESS: f64 = 0.17;
pub(super) const BAR_HALF_LENGTH: f64 = 0.3;
const ARROW_GAP: f64 = 0.16;
const ARROW_LENGTH: f64 = 0.8;

/// A wall or a barrier, as something to click.
pub struct BarrierTarget {
    /// Its middle line, in SVG's path syntax.
    pub path: String,
    pub middle: Point,
    /// The link that a barrier cuts. A wall cuts all that cross it.
    pub link: Option<(u64, u64)>,
}

impl Picture {
    /// The line between two servers. It is thick if the link has its own settings, and invisible if a server is down. A
    /// link that is cut both ways is faint at most, because a wall or barrier already shows the cut.
    pub fn link(&self, link: &LinkView) -> Shape {
        let line = shape::polyline(self.ring.link(link.a, link.b));
        let is_crowded = is_dense(self.ring.seats.len());
        let opacity = if self.layers.has(Layer::FaintLinks) {
            0.3
        } else if is_crowded {
            0.55
        } else {
            0.8
        };
        if link.cut_a_to_b && link.cut_b_to_a {
            Shape::stroked(line, Pen::new(BAD, 1.1).with(Dash::Dotted)).faded(if is_crowded { 0.0 } else { 0.35 })
        } else if link.is_dead {
            Shape::stroked(line, Pen::new(WIRE, 1.0)).faded(0.0)
        } else if link.has_own_settings {
            Shape::stroked(line, Pen::new(WIRE, 3.2)).faded(0.8)
        } else {
            Shape::stroked(line, Pen::new(WIRE, 1.1)).faded(opacity)
        }
    }

    /// Everything that shows where the network is cut, from back to front: walls, barriers and their labels.
    pub fn barriers(&self, links: &[LinkView]) -> Vec<Shape> {
        let Barriers { walls, on_links } = Barriers::new(&self.ring, links);
        let thickness = self.ring.radius * WALL_THICKNESS;
        let mut shapes: Vec<Shape> = walls.iter().flat_map(|&curve| wall_shapes(curve, thickness)).collect();

        // When there are many barriers and no wall, emphasize the links that still work.
        let is_tangle = walls.is_empty() && on_links.len() > 2 && 2 * on_links.len() >= links.len();
        if is_tangle {
            for link in links.iter().filter(|link| !link.is_cut() && !link.is_dead) {
                let line = shape::polyline(self.ring.link(link.a, link.b));
                shapes.push(Shape::stroked(line, Pen::new(WIRE, 2.0)));
            }
        }

        for &barrier in &on_links {
            self.draw_barrier(barrier, &mut shapes);
        }

        shapes.extend(
            self.cut_labels(&Barriers { walls, on_links })
                .into_iter()
                .map(Shape::Label),
        );
        shapes
    }

    fn draw_barrier(&self, barrier: Barrier, shapes: &mut Vec<Shape>) {
        let Barrier { from, to, at, .. } = barrier;
        if !barrier.is_one_way {
            // The bar alone would not show which of the crossing links it belongs to.
            let line = shape::polyline(self.ring.link(from, to));
            shapes.push(Shape::stroked(line, Pen::new(BAD, 1.3).with(Dash::Dashed)).faded(0.6));
        }
        let direction = self.link_direction(from, to);
        shapes.extend(barrier_shapes(at, direction, barrier.is_one_way, self.ring.radius));
    }

    pub fn barrier_targets(&self, links: &[LinkView]) -> Vec<BarrierTarget> {
        let Barriers { walls, on_links } = Barriers::new(&self.ring, links);
        let walls = walls.into_iter().map(|wall| BarrierTarget {
            path: shape::curve(wall),
            middle: wall.at(0.5),
            link: None,
        });
        let bars = on_links.into_iter().map(|Barrier { from, to, at, .. }| {
            let direction = self.link_direction(from, to);
            BarrierTarget {
                path: bar_path(at, direction, self.ring.radius),
                middle: at,
                link: Some((from.min(to), from.max(to))),
            }
        });
        walls.chain(bars).collect()
    }

    /// The bands behind the zones, and behind the majorities of two leaders in one term.
    pub fn bands(&self, zones: &[ZoneView], servers: &[ServerView]) -> Vec<Shape> {
        let voters = |leader: &ServerView| -> Vec<u64> {
            let has_voted =
                |voter: &&ServerView| voter.term == leader.term && self.layers.shown_vote(voter) == Some(leader.id);
            servers.iter().filter(has_voted).map(|voter| voter.id).collect()
        };
        // A server that has voted twice shows only its second vote, which can leave a leader without any.
        let leaders = || {
            servers
                .iter()
                .filter(|server| server.role == Role::Leader && !voters(server).is_empty())
        };
        let has_rival = |leader: &&ServerView| leaders().filter(|other| other.term == leader.term).count() > 1;
        let majority_band = |leader: &ServerView| {
            let spoke = |voter| shape::polyline([leader.id, voter].map(|server| self.ring.center(server)));
            self.band(
                voters(leader).into_iter().map(spoke).collect(),
                self.term_color(leader.term).line,
            )
        };
        let majorities = leaders().filter(has_rival).map(majority_band);
        zones
            .iter()
            .map(|zone| self.zone_band(zone))
            .chain(majorities)
            .collect()
    }

    fn band(&self, path: String, color: Shade) -> Shape {
        Shape::stroked(path, Pen::new(color, 2.0 * self.ring.reach + 4.0)).faded(0.13)
    }

    /// A zone's band goes through the middle of the ring to reach the servers that sit apart.
    fn zone_band(&self, zone: &ZoneView) -> Shape {
        let groups = neighbor_groups(zone, self.ring.seats.len() as u64);
        let center = |&server: &u64| self.ring.center(server);
        let mut band = String::new();
        for group in &groups {
            // Repeat the first server, because a path is only drawn if it has a segment, even one of zero length.
            band += &shape::polyline(group[..1].iter().chain(group).map(center));
            if groups.len() > 1 {
                band += &shape::polyline([center(&group[0]), self.ring.hub()]);
            }
        }
        self.band(band, if zone.is_down { BAD } else { MUTED })
    }

    /// The name of the zone with index `nth`. It is repeated beside each group that sits apart from the first.
    pub fn zone_name(&self, nth: usize, zone: &ZoneView) -> Vec<Shape> {
        let Some((place, name)) = self.ring.zone_names.get(nth) else {
            return Vec::new();
        };
        let font = self.ring.metrics().title.with_weight(true);
        let color = if zone.is_down { BAD } else { INK };
        let distance_max = self.ring.reach + place.width;
        let mut places = vec![*place];
        for group in &neighbor_groups(zone, self.ring.seats.len() as u64)[1..] {
            let near = self.ring.center(group[0]);
            places.extend(self.ring.free_spot(near, place.width, place.height, distance_max));
        }

        let label = |place: Rect| Label {
            halo: Some(STAGE),
            ..Label::new(name.clone(), place.center(), font, color)
        };
        places.into_iter().map(label).map(Shape::Label).collect()
    }

    pub(super) fn link_direction(&self, from: u64, to: u64) -> Point {
        self.ring.center(from).direction(self.ring.center(to))
    }
}

/// A zone's servers, in groups of neighbors around the ring. The first group has the zone's original servers.
fn neighbor_groups(zone: &ZoneView, seats: u64) -> Vec<Vec<u64>> {
    let mut servers: Vec<u64> = (zone.first..=zone.last).chain(zone.newcomers.iter().copied()).collect();
    servers.sort_unstable();
    let mut groups: Vec<Vec<u64>> = servers.chunk_by(|one, next| one + 1 == *next).map(Vec::from).collect();
    // The last seat is next to the first.
    if groups.len() > 1 && servers.starts_with(&[1]) && servers.ends_with(&[seats]) {
        let last = groups.pop().unwrap_or_default();
        groups[0].splice(..0, last);
    }
    groups
}

/// A wall with a row of bricks: a thick line, and the joints across it in the background's color.
pub(super) fn wall_shapes(curve: Curve, thickness: f64) -> [Shape; 2] {
    const STEPS: u32 = 240;
    let brick_length = 1.7 * thickness;
    let mut joints = String::new();
    let mut last_joint = curve.at(0.0);
    // Equal steps of `t` are not equally long, so walk in small steps and measure each brick.
    for t in (1..STEPS).map(|step| f64::from(step) / f64::from(STEPS)) {
        let at = curve.at(t);
        if at.distance(last_joint) >= brick_length && at.distance(curve.at(1.0)) >= thickness {
            let half = curve.direction(t).right() * (thickness / 2.0);
            joints += &shape::polyline([at - half, at + half]);
            last_joint = at;
        }
    }
    [
        Shape::stroked(shape::curve(curve), Pen::new(BAD, thickness)).faded(0.8),
        Shape::stroked(joints, Pen::new(STAGE, 1.3)),
    ]
}

/// A bar across a link that runs in `direction`. If only that direction is cut, an arrow points into the bar.
pub(super) fn barrier_shapes(at: Point, direction: Point, is_one_way: bool, radius: f64) -> Vec<Shape> {
    const HEAD_LENGTH: f64 = 8.0;
    let bar = Shape::stroked(bar_path(at, direction, radius), Pen::new(BAD, radius * BAR_THICKNESS));
    if !is_one_way {
        return vec![bar];
    }
    let tip = at - direction * (radius * ARROW_GAP);
    let tail = tip - direction * radius * ARROW_LENGTH;
    let shaft = shape::polyline([tail, tip - direction * (HEAD_LENGTH / 2.0)]);
    let head = shape::polygon(shape::arrowhead(tip, direction, HEAD_LENGTH));
    vec![bar, Shape::stroked(shaft, Pen::new(BAD, 1.6)), Shape::filled(head, BAD)]
}

fn bar_path(at: Point, direction: Point, radius: f64) -> String {
    let half = direction.right() * (radius * BAR_HALF_LENGTH);
    shape::polyline([at - half, at + half])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbors_are_grouped_around_the_ring() {
        let groups = |newcomers: &[u64]| {
            let zone = ZoneView {
                name: "A".into(),
                first: 1,
                last: 2,
                newcomers: newcomers.into(),
                is_down: false,
                is_cut_off: false,
            };
            neighbor_groups(&zone, 7)
        };
        assert_eq!(groups(&[3]), [[1, 2, 3]]);
        assert_eq!(groups(&[7, 6]), [[6, 7, 1, 2]]);
        assert_eq!(groups(&[5, 6]), [[1, 2], [5, 6]]);
    }
}

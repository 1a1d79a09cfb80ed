//! The ring of servers, and the positions of their labels.

use std::f64::consts::TAU;
use std::fmt::Write as _;

use super::tenths;
use crate::collect::Collect;

/// The width of the ring's picture.
pub const RING_WIDTH: f64 = 540.0;
/// The height of the ring's picture: the ring, the label above the first server and the labels below the others.
pub const RING_HEIGHT: f64 = 564.0;
/// The most servers whose labels fit. A trace can have more.
pub const SERVERS_MAX: usize = 9;

/// A point of a picture. `x` grows to the right, `y` down.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

/// Where a server's name goes if there are more than [`SERVERS_MAX`]: outside the ring, beside its circle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NameAnchor {
    /// The middle of the edge that is next to the circle, relative to the centre of the server.
    pub at: Point,
    /// The side of the circle: -1 left, 1 right, 0 above or below it.
    pub side: i8,
}

/// The ring of servers: the first at the top, the others clockwise.
#[derive(Clone, Debug, PartialEq)]
pub struct Ring {
    /// The centre of each server.
    pub centers: Vec<Point>,
    /// The radius of a follower's circle.
    pub radius: f64,
}

impl Ring {
    pub fn new(servers: usize) -> Ring {
        let middle = RING_WIDTH / 2.0;
        // Limited by the labels at the sides, and by those below.
        let lowest = -direction(servers / 2, servers).1;
        let (top, orbit) = if servers > SERVERS_MAX {
            (RING_HEIGHT / 2.0 - 142.0, 142.0)
        } else if servers == 1 {
            (RING_HEIGHT / 2.0, 0.0)
        } else {
            (112.0, f64::min(190.0, 346.0 / (1.0 + lowest)))
        };
        let center = |server: usize| {
            let (sin, cos) = direction(server, servers);
            Point {
                x: middle + orbit * sin,
                y: top + orbit - orbit * cos,
            }
        };
        Ring {
            centers: (0..servers).map(center).collect_vec(),
            radius: match servers {
                1 => 110.0,
                0..7 => 38.0,
                7..=SERVERS_MAX => 31.0,
                // A third of the circle is left free.
                _ => (290.0 / servers as f64).max(3.0),
            },
        }
    }

    /// The centre of a server, by its number from 1.
    ///
    /// # Panics
    /// If there is no such server.
    pub fn center(&self, server: u64) -> Point {
        let index = server.checked_sub(1).and_then(|index| usize::try_from(index).ok());
        index
            .and_then(|index| self.centers.get(index).copied())
            .expect("servers count from 1 to the size of the ring")
    }

    /// The horizontal and vertical extent, from the picture's centre, of everything within `around` of a server.
    pub fn extent(&self, around: f64) -> Point {
        let farthest = |offset: fn(&Point) -> f64| self.centers.iter().map(offset).fold(0.0, f64::max);
        Point {
            x: f64::min(
                farthest(|at| (at.x - RING_WIDTH / 2.0).abs()) + around,
                RING_WIDTH / 2.0,
            ),
            y: f64::min(
                farthest(|at| (at.y - RING_HEIGHT / 2.0).abs()) + around,
                RING_HEIGHT / 2.0,
            ),
        }
    }

    /// See [`is_dense`].
    pub fn is_dense(&self) -> bool {
        is_dense(self.centers.len())
    }

    /// Whether the label of a server is above it, as in the upper part of the ring, where links would run through a
    /// label below.
    pub fn label_above(&self, server: u64) -> bool {
        let server = usize::try_from(server.saturating_sub(1)).unwrap_or(0);
        // In a dense ring labels are higher: below a server at the side they would reach the next server.
        direction(server, self.centers.len()).1 > if self.is_dense() { -0.1 } else { 0.25 }
    }

    /// The horizontal offset of a server's label. Of four servers, those at the sides have their names beside the paths of
    /// messages. In a dense ring the labels at the sides and below move outward, past the next server and its label.
    pub fn label_aside(&self, server: u64) -> f64 {
        let server = usize::try_from(server.saturating_sub(1)).unwrap_or(0);
        let (right, up) = direction(server, self.centers.len());
        let outward = match up {
            _ if right.abs() < if self.is_dense() { 0.1 } else { 0.99 } => 0.0,
            -0.3..0.3 => 26.0,
            ..-0.3 => 18.0,
            _ => 0.0,
        };
        f64::copysign(outward, right)
    }

    /// The position of a server's name in a ring of more than [`SERVERS_MAX`]. `None` if it would overlap another
    /// server's name.
    pub fn name_anchor(&self, server: u64) -> Option<NameAnchor> {
        /// The room that a name needs.
        const HEIGHT: f64 = 21.0;
        const WIDTH: f64 = 120.0;
        let anchor_of = |server: usize| {
            let (right, up) = direction(server, self.centers.len());
            let at = Point {
                x: right * (self.radius + 11.0),
                y: -up * (self.radius + 22.0),
            };
            let side = if right.abs() < 0.1 { 0 } else { right.signum() as i8 };
            NameAnchor { at, side }
        };
        let left_and_middle = |server: usize| {
            let (NameAnchor { at, side }, center) = (anchor_of(server), self.centers[server]);
            let left = center.x + at.x - WIDTH / 2.0 * f64::from(1 - side);
            (left, center.y + at.y)
        };
        let wanted = usize::try_from(server.checked_sub(1)?).ok()?;
        let mut taken: Vec<(f64, f64)> = Vec::new();
        for server in 0..=wanted {
            let (left, middle) = left_and_middle(server);
            let touches = |other: &(f64, f64)| (other.0 - left).abs() < WIDTH && (other.1 - middle).abs() < HEIGHT;
            if !taken.iter().any(touches) {
                taken.push((left, middle));
            } else if server == wanted {
                return None;
            }
        }
        Some(anchor_of(wanted))
    }

    /// Where a candidate shows a vote, relative to its own centre: in the direction in which the voter is on the ring.
    pub fn vote_mark(&self, voter: u64) -> Point {
        let voter = usize::try_from(voter.saturating_sub(1)).unwrap_or(0);
        let (sin, cos) = direction(voter, self.centers.len());
        let orbit = self.radius * 0.56;
        Point {
            x: orbit * sin,
            y: -orbit * cos,
        }
    }
}

/// Whether there are so many servers that their labels must be narrow: one item per line.
pub fn is_dense(servers: usize) -> bool {
    servers > 6
}

/// Converts a point of an area on the screen into a point of the ring's picture, which is centred in the area and as
/// large as it fits.
pub fn point_in_ring(x: f64, y: f64, width: f64, height: f64) -> Point {
    let scale = f64::min(width / RING_WIDTH, height / RING_HEIGHT).max(f64::MIN_POSITIVE);
    Point {
        x: (x - width / 2.0) / scale + RING_WIDTH / 2.0,
        y: (y - height / 2.0) / scale + RING_HEIGHT / 2.0,
    }
}

/// The `points` attribute of a regular polygon around the origin with a corner at the top.
pub fn polygon(corners: usize, radius: f64) -> String {
    let mut points = String::new();
    for corner in 0..corners {
        let (sin, cos) = direction(corner, corners);
        let _ = write!(points, "{},{} ", tenths(radius * sin), tenths(-radius * cos));
    }
    points.pop();
    points
}

/// The unit vector from the centre of the ring to a server (right, up). Servers are clockwise from the top, from 0.
fn direction(server: usize, servers: usize) -> (f64, f64) {
    let (right, up) = neighbour_angle(servers);
    (0..server).fold((0.0, 1.0), |(x, y), _| (x * up + y * right, y * up - x * right))
}

/// The sine and cosine of the angle between two neighbours, as power series: the functions of the standard library would
/// be larger than the rest of the layout.
fn neighbour_angle(servers: usize) -> (f64, f64) {
    let angle = TAU / servers.max(1) as f64;
    let (mut sin, mut cos, mut term) = (0.0, 0.0, 1.0);
    for power in 0..40 {
        let sum = if power % 2 == 0 { &mut cos } else { &mut sin };
        *sum += if power % 4 < 2 { term } else { -term };
        term *= angle / f64::from(power + 1);
    }
    (sin, cos)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_ring_stays_inside_its_picture_and_no_two_servers_touch() {
        for servers in 1..=SERVERS_MAX {
            let ring = Ring::new(servers);
            for center in &ring.centers {
                assert!(
                    center.x - ring.radius > 40.0 && center.x + ring.radius < RING_WIDTH - 40.0,
                    "{servers}"
                );
                assert!(
                    center.y - ring.radius > 50.0 && center.y + ring.radius < RING_HEIGHT - 60.0,
                    "{servers}"
                );
            }
            for (a, b) in ring.links() {
                assert!((a.x - b.x).hypot(a.y - b.y) > 2.0 * ring.radius + 40.0, "{servers}");
            }
            assert_eq!(ring.links().count(), servers * (servers - 1) / 2);
        }
    }

    #[test]
    fn names_stay_next_to_their_servers() {
        for servers in SERVERS_MAX + 1..=60 {
            let ring = Ring::new(servers);
            let mut shown = 0;
            for server in 1..=servers as u64 {
                let Some(NameAnchor { at, .. }) = ring.name_anchor(server) else {
                    continue;
                };
                shown += 1;
                let own = ring.center(server);
                let distance = |to: &Point| (own.x + at.x - to.x).hypot(own.y + at.y - to.y);
                let nearest = ring.centers.iter().map(distance).fold(f64::MAX, f64::min);
                assert!(distance(&own) <= nearest + 1e-9, "S{server} of {servers}");
            }
            assert!(shown >= 9, "{shown} of {servers}");
            assert!(servers > 12 || shown == servers, "{shown} of {servers}");
        }
    }

    #[test]
    fn messages_stay_within_the_extent_of_their_ring() {
        for servers in 2..=SERVERS_MAX {
            let ring = Ring::new(servers);
            let extent = ring.extent(50.0);
            assert!(extent.x <= RING_WIDTH / 2.0 && extent.y <= RING_HEIGHT / 2.0);
            for (a, b) in ring.links() {
                // Halfway, on both sides of the link, with half of its own size.
                let (x, y) = (
                    (a.x + b.x) / 2.0 - RING_WIDTH / 2.0,
                    (a.y + b.y) / 2.0 - RING_HEIGHT / 2.0,
                );
                assert!(x.abs() + 24.0 < extent.x && y.abs() + 24.0 < extent.y, "{servers}");
            }
        }
    }

    #[test]
    fn screen_points_map_to_the_picture() {
        let middle = Point {
            x: RING_WIDTH / 2.0,
            y: RING_HEIGHT / 2.0,
        };
        assert_eq!(point_in_ring(500.0, 141.0, 1_000.0, 282.0), middle);
        let corner = point_in_ring(365.0, 0.0, 1_000.0, 282.0);
        assert!(corner.x.abs() < 1e-9 && corner.y.abs() < 1e-9);
    }

    #[test]
    fn a_vote_mark_lies_in_the_direction_of_the_voter() {
        let ring = Ring::new(5);
        let mark = ring.vote_mark(1);
        assert!(mark.x.abs() < 0.001 && mark.y < 0.0);
        assert!(ring.vote_mark(2).x > 0.0 && ring.vote_mark(5).x < 0.0);
    }

    #[test]
    fn a_hexagon_has_its_corners_at_top_and_bottom() {
        assert_eq!(polygon(6, 10.0), "0,-10 8.7,-5 8.7,5 0,10 -8.7,5 -8.7,-5");
    }

    #[test]
    fn directions_match_sine_and_cosine() {
        for servers in 1..=SERVERS_MAX {
            let ring = Ring::new(servers);
            for server in 0..servers {
                let (sin, cos) = (TAU * server as f64 / servers as f64).sin_cos();
                let (x, y) = direction(server, servers);
                assert!(
                    (x - sin).abs() < 1e-12 && (y - cos).abs() < 1e-12,
                    "{server} of {servers}"
                );
            }
            for (from, to) in (1..=servers as u64).flat_map(|from| (1..from).map(move |to| (from, to))) {
                for (from, to) in [(from, to), (to, from)] {
                    let (a, b) = (ring.center(from), ring.center(to));
                    let (sin, cos) = ring.heading(from, to).to_radians().sin_cos();
                    let length = (b.x - a.x).hypot(b.y - a.y);
                    assert!((b.x - a.x - length * cos).abs() < 1e-9, "{from} to {to} of {servers}");
                    assert!((b.y - a.y - length * sin).abs() < 1e-9, "{from} to {to} of {servers}");
                }
            }
        }
    }
}

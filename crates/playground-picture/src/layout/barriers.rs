//! Places the signs of a broken network on the ring of servers: *walls* between partitioned groups, and a short bar (a
//! *barrier*) on each cut link that no wall accounts for.
//!
//! A *group* is a set of servers that are connected by links that work in at least one direction. Walls pass through
//! the gaps between groups. Two groups get one wall across the ring. More groups get a wall through each gap, starting
//! from the ring's center, the *hub*.
//!
//! Links name servers by their IDs, which start at 1. The ring's *seats*, where the servers are drawn, start at 0.
//! `group_of` gives each seat's group, which is identified by its lowest seat: `[0, 0, 2]` means S1 S2 | S3.

use playground_model::LinkView;

use super::geometry::crossing;
use super::{Curve, Point, Rect, Ring};

/// The number of straight segments that approximate a wall when it is intersected with a link.
const WALL_SEGMENTS: u32 = 12;
/// Where a wall's control points are, as a share of the way from its gaps to the hub.
const WALL_BEND: f64 = 0.7;
/// Where a barrier is that cannot be in the middle of its link, as a share of the link's length.
const OFF_CENTER: f64 = 0.66;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Barriers {
    /// Each wall is a curve through the ring, with straight ends that stick out on either side.
    pub walls: Vec<Curve>,
    pub on_links: Vec<Barrier>,
}

/// A bar across a link.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Barrier {
    pub from: u64,
    pub to: u64,
    pub at: Point,
    /// Whether messages still get through from `to` to `from`.
    pub is_one_way: bool,
}

impl Barrier {
    fn blocks(&self, from: u64, to: u64) -> bool {
        let is_forward = (self.from, self.to) == (from, to);
        let is_backward = (self.to, self.from) == (from, to);
        is_forward || (is_backward && !self.is_one_way)
    }
}

impl Barriers {
    pub fn new(ring: &Ring, links: &[LinkView]) -> Barriers {
        if !links.iter().any(LinkView::is_cut) {
            return Barriers::default();
        }
        let mut group_of = group_servers(ring.spec.servers, links);
        // Seats reserved for future servers join the last server's group, so they get no walls of their own.
        group_of.resize(ring.seats.len(), group_of[ring.spec.servers - 1]);
        let walls = walls_between(ring, &group_of);

        let mut on_links = Vec::new();
        for link in links.iter().filter(|link| link.is_cut()) {
            let crosses_wall = !walls.is_empty() && group_of[seat_of(link.a)] != group_of[seat_of(link.b)];
            if !crosses_wall {
                on_links.push(barrier_on(ring, link));
            }
        }
        Barriers { walls, on_links }
    }

    /// Where a message from one server to another is stopped, if it is: at its link's barrier, or else at the first
    /// wall on its way.
    pub fn stop(&self, ring: &Ring, from: u64, to: u64) -> Option<Point> {
        if let Some(barrier) = self.on_links.iter().find(|barrier| barrier.blocks(from, to)) {
            return Some(barrier.at);
        }
        let sender = ring.center(from);
        let receiver = ring.center(to);
        let segments = self.walls.iter().copied().flat_map(wall_segments);
        let crossings = segments.filter_map(|segment| crossing(segment, [sender, receiver]));
        crossings.min_by(|one, other| one.distance(sender).total_cmp(&other.distance(sender)))
    }
}

fn wall_segments(wall: Curve) -> impl Iterator<Item = [Point; 2]> {
    let joint = move |nth: u32| wall.at(f64::from(nth) / f64::from(WALL_SEGMENTS));
    (0..WALL_SEGMENTS).map(move |nth| [joint(nth), joint(nth + 1)])
}

fn seat_of(server: u64) -> usize {
    server as usize - 1
}

/// Returns each seat's group. Every server starts in a group of its own, and each working link merges two groups.
fn group_servers(servers: usize, links: &[LinkView]) -> Vec<usize> {
    let mut group_of: Vec<usize> = (0..servers).collect();
    for link in links {
        if link.cut_a_to_b && link.cut_b_to_a {
            continue;
        }
        let group_a = group_of[seat_of(link.a)];
        let group_b = group_of[seat_of(link.b)];
        let kept = group_a.min(group_b);
        let absorbed = group_a.max(group_b);
        for group in &mut group_of {
            if *group == absorbed {
                *group = kept;
            }
        }
    }
    group_of
}

/// The walls between the groups. There are none unless each group's servers are neighbors.
fn walls_between(ring: &Ring, group_of: &[usize]) -> Vec<Curve> {
    let servers = group_of.len();
    let hub = ring.hub();
    let gaps = gaps_between(ring, group_of);
    // Count the groups by their lowest seats. There is one gap per group, unless a group is scattered around the ring.
    let group_count = (0..servers).filter(|&nth| group_of[nth] == nth).count();
    if gaps.len() != group_count {
        return Vec::new();
    }

    let outside = |gap: Point| extend_outward(ring, gap, hub.direction(gap));
    match gaps[..] {
        // Two servers have both gaps at the same point, so the wall crosses their link at a right angle.
        [gap, _] if servers == 2 => {
            let across = ring.center(1).direction(ring.center(2)).right();
            vec![Curve::straight(
                extend_outward(ring, gap, across),
                extend_outward(ring, gap, across * -1.0),
            )]
        }
        [one, other] => {
            // The wall bends toward the hub to clear a server that is alone on its side.
            let bend = |gap: Point| gap.toward(hub, WALL_BEND);
            vec![Curve([outside(one), bend(one), bend(other), outside(other)])]
        }
        _ => gaps.iter().map(|&gap| Curve::straight(hub, outside(gap))).collect(),
    }
}

/// The points halfway between neighbors that are in different groups.
fn gaps_between(ring: &Ring, group_of: &[usize]) -> Vec<Point> {
    let mut gaps = Vec::new();
    for (nth, &group) in group_of.iter().enumerate() {
        let next = (nth + 1) % group_of.len();
        if group != group_of[next] {
            gaps.push(ring.seats[nth].center.toward(ring.seats[next].center, 0.5));
        }
    }
    gaps
}

/// Moves a point outward by a little more than a server's outer radius (its reach), or until a label or the frame is in
/// the way.
fn extend_outward(ring: &Ring, from: Point, direction: Point) -> Point {
    /// The side of the square around the point that must be free.
    const CLEARANCE: f64 = 16.0;
    const STEPS: u32 = 12;
    /// The length of a step, as a share of a server's reach.
    const STEP: f64 = 0.12;
    const DISTANCE_MIN: f64 = 4.0;

    let is_free = |point: &Point| {
        let spot = Rect::around(*point, CLEARANCE, CLEARANCE);
        ring.frame.overhang(spot) == 0.0 && ring.labels().all(|label| !label.overlaps(spot))
    };
    let steps = (1..=STEPS).map(|step| from + direction * (f64::from(step) * STEP * ring.reach));
    steps
        .take_while(is_free)
        .last()
        .unwrap_or(from + direction * DISTANCE_MIN)
}

fn barrier_on(ring: &Ring, link: &LinkView) -> Barrier {
    let (from, to) = if link.cut_a_to_b {
        (link.a, link.b)
    } else {
        (link.b, link.a)
    };
    let is_one_way = link.cut_a_to_b != link.cut_b_to_a;
    let [start, end] = ring.link(from, to);
    // Opposite servers' links all cross at the hub, where a barrier would seem to belong to all of them.
    let is_diameter = ring.seats.len() > 2 && start.toward(end, 0.5).distance(ring.hub()) < 1.0;
    let share = if is_one_way || is_diameter { OFF_CENTER } else { 0.5 };
    Barrier {
        from,
        to,
        at: start.toward(end, share),
        is_one_way,
    }
}

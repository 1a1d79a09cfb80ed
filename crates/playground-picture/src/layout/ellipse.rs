//! Spreads the servers over the largest ellipse that fits into an area.
//!
//! Each server has a fixed *direction* from the ellipse's center, the *hub*. A server needs room for its card and for a
//! circle, whose radius is its *reach*. The ellipse's two radii are found separately, and then limited by the allowed
//! aspect ratio.

use super::{Card, Point, Rect, Ring, Seat};

/// The ellipse's least width relative to its height.
const ASPECT_MIN: f64 = 0.72;
/// Neighbors are at most this far apart, in multiples of a server's reach, so that a few servers still look like one
/// cluster.
const SPREAD_MAX: f64 = 7.5;

/// Seats the servers on the largest ellipse that keeps them and their cards inside `room`. Each card is given relative
/// to its server's center. `aspect_max` limits the ellipse's width relative to its height.
pub(super) fn seat_on_ellipse(
    ring: &Ring,
    room: Rect,
    directions: &[Point],
    cards: &[Card],
    aspect_max: f64,
) -> Vec<Seat> {
    let servers = || directions.iter().zip(cards);
    let across: Vec<Extent> = servers()
        .map(|(direction, card)| Extent::horizontal(*direction, card.bounds, ring.reach))
        .collect();
    let down: Vec<Extent> = servers()
        .map(|(direction, card)| Extent::vertical(*direction, card.bounds, ring.reach))
        .collect();

    // On a circle, the distance between neighbors is the radius times the distance between their directions.
    let neighbors = directions.first().zip(directions.get(1));
    let radius_max = SPREAD_MAX * ring.reach / neighbors.map_or(1.0, |(first, second)| first.distance(*second));
    let radius_x_max = largest_radius(&across, room.width).min(radius_max);
    let radius_y_max = largest_radius(&down, room.height).min(radius_max);
    let radius_x = radius_x_max.min(radius_y_max * aspect_max);
    let radius_y = radius_y_max.min(radius_x_max / ASPECT_MIN);

    // Center the servers and cards as a whole, which can leave the hub off center.
    let hub = room.center() - Point::new(middle(&across, radius_x), middle(&down, radius_y));
    let seat = |(direction, card): (&Point, &Card)| {
        let center = hub + Point::new(direction.x * radius_x, direction.y * radius_y);
        Seat {
            center,
            card: Some(moved_card(card, center)),
        }
    };
    servers().map(seat).collect()
}

fn moved_card(card: &Card, by: Point) -> Card {
    Card {
        bounds: card.bounds.moved(by),
        name: card.name.moved(by),
        indexes: card.indexes.moved(by),
        log: card.log.moved(by),
        title: card.title.moved(by),
        note: card.note.moved(by),
    }
}

/// How far a server and its card extend along one axis, relative to the server's center.
struct Extent {
    /// The server's offset from the hub at a radius of 1.
    direction: f64,
    /// The offset of the left or top edge, which is negative.
    before: f64,
    /// The offset of the right or bottom edge.
    after: f64,
}

impl Extent {
    fn horizontal(direction: Point, card: Rect, reach: f64) -> Extent {
        Extent {
            direction: direction.x,
            before: card.left.min(-reach),
            after: card.right().max(reach),
        }
    }

    fn vertical(direction: Point, card: Rect, reach: f64) -> Extent {
        Extent {
            direction: direction.y,
            before: card.top.min(-reach),
            after: card.bottom().max(reach),
        }
    }
}

/// The largest radius at which everything fits into `length` along one axis.
///
/// Two servers and their cards span `(last.direction - first.direction) * radius + last.after - first.before`. Setting
/// that equal to `length` gives a limit for each pair, and the lowest limit applies.
fn largest_radius(extents: &[Extent], length: f64) -> f64 {
    let pairs = extents
        .iter()
        .flat_map(|first| extents.iter().map(move |last| (first, last)));
    // Two servers that are level on this axis do not move apart as the radius grows, so they set no limit.
    let apart = pairs.filter(|(first, last)| last.direction - first.direction > 0.01);
    let radii = apart.map(|(first, last)| (length + first.before - last.after) / (last.direction - first.direction));
    radii.fold(f64::INFINITY, f64::min).max(0.0)
}

/// The middle of everything along one axis, relative to the hub.
fn middle(extents: &[Extent], radius: f64) -> f64 {
    let first = extents
        .iter()
        .map(|extent| extent.direction * radius + extent.before)
        .fold(f64::INFINITY, f64::min);
    let last = extents
        .iter()
        .map(|extent| extent.direction * radius + extent.after)
        .fold(f64::NEG_INFINITY, f64::max);
    first.midpoint(last)
}

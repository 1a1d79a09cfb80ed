//! The ring's fallback layout, for when there are too many servers or too little room to give each server a full card.

use super::empty_ring::{ring_without_seats, seat_directions, seating_area};
use super::{Card, Detail, Point, Rect, Ring, RingSpec, Seat};

/// A ring for any number of servers, labeled only with their names. A name that would overlap another is omitted.
pub(super) fn crowded_ring(spec: RingSpec) -> Ring {
    const NAME_WIDTH: f64 = 104.0;
    const NAME_HEIGHT: f64 = 15.0;
    /// The area that is drawn at a scale of 1.
    const DESIGN_WIDTH: f64 = 420.0;
    const DESIGN_HEIGHT: f64 = 300.0;
    let scale = (spec.width / DESIGN_WIDTH)
        .min(spec.height / DESIGN_HEIGHT)
        .clamp(0.1, 1.3);
    let mut ring = ring_without_seats(spec, Detail::Mini, scale);
    let room = seating_area(&ring);
    let directions = seat_directions(ring.spec.seats(), false);

    // Seat the servers on a circle of radius `orbit`, which leaves room for the names around it. A server's `reach` is
    // the radius that encloses its shape and timer.
    let orbit = f64::min(room.width / 2.0 - NAME_WIDTH, room.height / 2.0 - NAME_HEIGHT) - ring.reach - 2.0;
    // Each of n servers gets 2π * orbit / n of the circle and needs twice its reach. Using 2.9 for π leaves a gap.
    let shrink = (orbit * 2.9 / directions.len() as f64 / ring.reach).clamp(0.1, 1.0);
    ring.radius *= shrink;
    ring.reach *= shrink;
    let seat = |direction: &Point| Seat {
        center: room.center() + *direction * orbit,
        card: None,
    };
    ring.seats = directions.iter().map(seat).collect();

    // Put each name just outside its server.
    for (nth, direction) in directions.into_iter().enumerate() {
        // -1 on the ring's left side, 1 on its right side, and 0 at the very top or bottom.
        let side = if direction.x.abs() < 0.01 {
            0.0
        } else {
            direction.x.signum()
        };
        let offset =
            direction * (ring.reach + 3.0) + Point::new(side * NAME_WIDTH / 2.0, direction.y * NAME_HEIGHT / 2.0);
        let title = Rect::around(ring.seats[nth].center + offset, NAME_WIDTH, NAME_HEIGHT);
        let omitted_row = Rect { height: 0.0, ..title };
        if ring.labels().all(|label| !label.overlaps(title))
            && ring.seats.iter().all(|seat| title.distance(seat.center) >= ring.radius)
        {
            ring.seats[nth].card = Some(Card {
                bounds: title,
                name: omitted_row,
                indexes: omitted_row,
                log: omitted_row,
                title,
                note: omitted_row,
            });
        }
    }
    ring
}

//! A ring before its servers are seated: the frame, the footer and the room that is left.

use super::ring::MARGIN;
use super::{Detail, FOOTER_ROW, Point, Rect, Ring, RingSpec};

/// The space between the footer and the bottom of the frame.
const FOOTER_GAP: f64 = 2.0;

/// Lays out the frame and the footer at one size. The seats and everything around them are still to be placed.
pub(super) fn ring_without_seats(spec: RingSpec, detail: Detail, scale: f64) -> Ring {
    let frame = Rect::new(0.0, 0.0, spec.width.max(1.0) / scale, spec.height.max(1.0) / scale);
    let width = frame.width - 2.0 * MARGIN;
    // The smallest cards have no notes, so the key's row shows the tallies instead.
    let key_rows = f64::from(spec.has_key || detail == Detail::Mini);
    // The status line takes one more row. If the spec asks for a footer, it gets at least one row.
    let rows = (key_rows + f64::from(spec.has_status)).max(f64::from(spec.has_footer));
    let footer = Rect::new(
        MARGIN,
        frame.height - FOOTER_GAP - rows * FOOTER_ROW,
        width,
        rows * FOOTER_ROW,
    );
    Ring {
        footer: (rows > 0.0).then_some(footer),
        spec,
        scale,
        frame,
        detail,
        radius: detail.metrics().radius,
        reach: detail.metrics().reach,
        card_width: detail.metrics().card_width,
        side_room: 0.0,
        bottom_room: 0.0,
        link_share: 1.0,
        seats: Vec::new(),
        warning: None,
        zone_names: Vec::new(),
        clients: Vec::new(),
        routes: Default::default(),
    }
}

/// The direction of each server from the hub. If `is_turned` is set, the first two servers straddle the top.
pub(super) fn seat_directions(servers: usize, is_turned: bool) -> Vec<Point> {
    let first = if is_turned { -0.5 } else { 0.0 };
    let direction = |nth: usize| Point::at_turn((first + nth as f64) / servers as f64);
    (0..servers).map(direction).collect()
}

/// The part of the frame that the servers and their cards can use.
pub(super) fn seating_area(ring: &Ring) -> Rect {
    let bottom = ring.footer.map_or(ring.frame.height, |footer| footer.top) - ring.bottom_room;
    Rect::new(ring.side_room, 0.0, ring.frame.width - 2.0 * ring.side_room, bottom).grown(-MARGIN)
}

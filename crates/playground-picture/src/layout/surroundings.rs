//! Finds room for whatever surrounds a ring's servers: the clients, the zones' names, the warning and other labels.
//!
//! The servers and their cards must already have their places. A *spot* is a rectangle that a label could take, and it
//! is *free* if it overlaps nothing that has been placed. Clients and the warning take spots along the picture's edge,
//! while other labels take the free spot nearest to what they name.
//!
//! The *hub* is the ring's center, and a server's *reach* is the radius that encloses its shape and timer. Sizes are
//! `(width, height)`.

use super::ring::{MARGIN, neighbors};
use super::{Point, Rect, Ring, ZoneSpec};

/// The space that a free spot leaves around servers and around labels.
const SERVER_CLEARANCE: f64 = 2.0;
const LABEL_CLEARANCE: f64 = 3.0;
/// A spot this close to a link counts as being on it. A spot at the edge must stay a little farther away.
const LINK_CLEARANCE: f64 = 8.0;
const EDGE_LINK_CLEARANCE: f64 = 10.0;
/// The size of the warning that no majority is left, in multiples of the font size.
const WARNING_WIDTH_EMS: f64 = 10.6;
const WARNING_HEIGHT_EMS: f64 = 2.7;

impl Ring {
    /// Places the zones' names, the warning and any further clients around the seats and the expected clients.
    ///
    /// Each avoids whatever was placed before it, so the order is their priority.
    pub(super) fn place_surroundings(&mut self) {
        self.place_zone_names();
        // If the footer has a status line, the warning goes there and needs no spot.
        if self.spec.has_warning && !self.spec.has_status {
            let size = self.metrics().note.size();
            self.warning = self.free_at_edge((WARNING_WIDTH_EMS * size, WARNING_HEIGHT_EMS * size));
        }
        if self.spec.clients > 0 {
            self.place_spare_clients();
        }
    }

    fn place_zone_names(&mut self) {
        for zone in &self.spec.zones {
            let placed = self.zone_name_spot(zone);
            self.zone_names.push(placed);
        }
    }

    /// The spot nearest to a zone's middle, and the name, shortened until it fits. The name is empty if nothing fits.
    fn zone_name_spot(&self, zone: &ZoneSpec) -> (Rect, String) {
        const OUTWARD_SHIFT: f64 = 12.0;
        const PADDING_X: f64 = 8.0;
        const PADDING_Y: f64 = 5.0;
        let font = self.metrics().title.with_weight(true);
        // The middle is at the middle server, or halfway between the two middle ones.
        let sum = zone.first + zone.last;
        let middle = self.center(sum / 2).toward(self.center(sum.div_ceil(2)), 0.5);
        let near = middle + self.hub().direction(middle) * OUTWARD_SHIFT;

        // Each attempt accepts a shorter name or a greater distance. The name's width is in multiples of the font size,
        // and the distance in multiples of a server's reach.
        for (width_ems, distance_reaches) in [(10.0, 2.0), (6.0, 2.0), (3.6, 2.5), (3.6, 8.0)] {
            let name = font.abridged(&zone.name, width_ems * font.size());
            let width = font.width(&name) + PADDING_X;
            let height = font.size() + PADDING_Y;
            if let Some(spot) = self.free_spot(near, width, height, distance_reaches * self.reach) {
                return (spot, name);
            }
        }
        (Rect::around(middle, 0.0, 0.0), String::new())
    }

    /// The nearest free spot for a label, avoiding the links if possible.
    ///
    /// Searches growing circles around `near`. A spot costs at least its distance, so the search ends when the circle's
    /// radius reaches the lowest cost so far.
    pub fn free_spot(&self, near: Point, width: f64, height: f64, distance_max: f64) -> Option<Rect> {
        const DIRECTIONS: u32 = 16;
        const STEP: f64 = 6.0;
        /// A spot on a link or on a zone's band is as bad as one this much farther away.
        const OBSTACLE_COST: f64 = 45.0;
        let mut best: Option<(f64, Rect)> = None;
        for circle in 0..=(distance_max / STEP) as u32 {
            let distance = f64::from(circle) * STEP;
            if best.is_some_and(|(cost, _)| cost <= distance) {
                break;
            }
            for nth in 0..DIRECTIONS {
                let direction = Point::at_turn(f64::from(nth) / f64::from(DIRECTIONS));
                let spot = Rect::around(near + direction * distance, width, height);
                if !self.is_free(spot) {
                    continue;
                }
                let obstacles = u8::from(self.is_on_link(spot)) + u8::from(self.is_on_zone(spot));
                let cost = distance + OBSTACLE_COST * f64::from(obstacles);
                if best.is_none_or(|(best_cost, _)| cost < best_cost) {
                    best = Some((cost, spot));
                }
            }
        }
        best.map(|(_, spot)| spot)
    }

    /// Whether a spot overlaps the band behind a zone's servers.
    fn is_on_zone(&self, spot: Rect) -> bool {
        /// The band is approximated by this many circles from one server to the next.
        const CIRCLES: u32 = 8;
        for zone in &self.spec.zones {
            for server in zone.first..=zone.last {
                let start = self.center(server);
                let end = self.center(zone.last.min(server + 1));
                let mut centers = (0..CIRCLES).map(|nth| start.toward(end, f64::from(nth) / f64::from(CIRCLES)));
                if centers.any(|center| spot.distance(center) <= self.reach) {
                    return true;
                }
            }
        }
        false
    }

    pub fn is_on_link(&self, spot: Rect) -> bool {
        self.pairs()
            .any(|(a, b)| spot.grown(LINK_CLEARANCE).is_crossed_by(self.center(a), self.center(b)))
    }

    /// The cards, the zones' names, the clients, the warning and the footer.
    pub(super) fn labels(&self) -> impl Iterator<Item = Rect> {
        let cards = self.seats.iter().filter_map(|seat| Some(seat.card?.bounds));
        let zones = self.zone_names.iter().map(|(place, _)| *place);
        cards
            .chain(zones)
            .chain(self.clients.iter().copied())
            .chain(self.warning)
            .chain(self.footer)
    }

    /// Whether a spot is inside the picture's margin and clear of all servers and labels. It may be on a link.
    pub fn is_free(&self, spot: Rect) -> bool {
        // The extra 0.01 allows for rounding errors in a spot that touches the margin.
        self.frame.grown(0.01 - MARGIN).overhang(spot) == 0.0
            && self
                .seats
                .iter()
                .all(|seat| spot.distance(seat.center) >= self.reach + SERVER_CLEARANCE)
            && self.labels().all(|label| !label.grown(LABEL_CLEARANCE).overlaps(spot))
    }

    /// A free spot of this size along the picture's edge, preferably in the top left corner.
    pub(super) fn free_at_edge(&self, size: (f64, f64)) -> Option<Rect> {
        self.spots_along_edge(size)
            .find(|&spot| self.is_free_and_off_links(spot))
    }

    /// Whether a spot is free and clear of the ring's outermost links, those between neighboring servers.
    pub(super) fn is_free_and_off_links(&self, spot: Rect) -> bool {
        self.is_free(spot)
            && neighbors(&self.seats).all(|(from, to)| !spot.grown(EDGE_LINK_CLEARANCE).is_crossed_by(from, to))
    }

    /// Places along the edge of the picture, nearest to the corners first.
    pub(super) fn spots_along_edge(&self, (width, height): (f64, f64)) -> impl Iterator<Item = Rect> + use<> {
        const STEPS: u32 = 36;
        const STEP: f64 = 8.0;
        // The limits for a spot's top left corner.
        let (left, top) = (MARGIN, MARGIN);
        let bottom = self.footer.map_or(self.frame.height, |footer| footer.top) - MARGIN - height;
        let right = self.frame.width - MARGIN - width;
        (0..STEPS).flat_map(move |step| {
            let along = f64::from(step) * STEP;
            // From each corner, move once horizontally and once vertically.
            [
                (left + along, top),
                (left, top + along),
                (right - along, top),
                (right, top + along),
                (left + along, bottom),
                (left, bottom - along),
                (right - along, bottom),
                (right, bottom - along),
            ]
            .map(|(x, y)| Rect::new(x, y, width, height))
        })
    }
}

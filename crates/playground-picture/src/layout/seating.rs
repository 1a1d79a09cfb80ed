//! Fits the ring of servers into an area. Each server gets a seat and a card.
//!
//! The search tries each level of detail from large to small. At each size it tries a few ways of placing the cards,
//! stretches the ring until something touches the frame, and keeps the roomiest ring in which nothing overlaps.
//!
//! The servers sit on an ellipse around the *hub*. Lengths are in the ring's units, and a *scale* is the number of
//! pixels per unit: at a smaller scale, servers and cards keep their size in units while the frame grows. The first
//! size at which anything fits wins. If none does, or there are too many servers, [`crowded_ring`] is the fallback.
//!
//! A server's *reach* is the radius that encloses its shape and its timer.

use super::crowded::crowded_ring;
use super::ellipse::seat_on_ellipse;
use super::empty_ring::{ring_without_seats, seat_directions, seating_area};
use super::placement::{CARD_GAP, Placement, Placements, lay_out_card};
use super::ring::{SERVERS_WITH_VALUES, neighbors};
use super::{Card, Detail, Rect, Ring, RingSpec, SERVERS_MAX, Seat};

/// The levels of detail, each with its largest and smallest scale. A smaller level is enlarged only until the next
/// level fits, and only the smallest level is drawn much smaller than designed.
const SIZES: [ScaleRange; 4] = [
    ScaleRange {
        detail: Detail::Full,
        largest: 2.0,
        smallest: 0.92,
    },
    ScaleRange {
        detail: Detail::Compact,
        largest: 1.18,
        smallest: 0.92,
    },
    ScaleRange {
        detail: Detail::Small,
        largest: 1.13,
        smallest: 0.955,
    },
    ScaleRange {
        detail: Detail::Mini,
        largest: 1.09,
        smallest: 0.5,
    },
];
/// The sizes to try if the usual one has no room for values.
const SIZES_FOR_VALUES: [ScaleRange; 2] = [
    ScaleRange {
        detail: Detail::Compact,
        largest: 1.08,
        smallest: 0.95,
    },
    ScaleRange {
        detail: Detail::Small,
        largest: 1.04,
        smallest: 0.88,
    },
];
/// The width of a card whose tray holds two values of seven digits and a narrow no-op.
const TWO_VALUES_WIDTH: f64 = 146.0;
/// For the sake of values, links can shrink to this share of their usual length.
const SHORT_LINK_SHARE: f64 = 0.6;
/// The ratio between one scale and the previous one.
const SCALE_STEP: f64 = 0.96;
/// The ring's greatest width relative to its height.
const ASPECT_MAX: f64 = 1.9;
/// The aspect limits for three servers. In a flat triangle, the links would run through a card beside the top server,
/// so narrower triangles are tried too.
const TRIANGLE_ASPECTS: [f64; 3] = [ASPECT_MAX, 1.4, 1.0];
/// The factors by which cards can be wider than designed.
const WIDER_CARDS: [f64; 4] = [1.5, 1.3, 1.13, 1.06];
/// Wider cards must leave at least this share of the distance between neighbors.
const SPACING_KEPT_MIN: f64 = 0.9;
/// Making room for the entries' text must leave at least this share of the scale.
const SCALE_KEPT_MIN: f64 = 0.88;
/// The same share for making room for a client near its server.
const CLIENTS_SCALE_KEPT_MIN: f64 = 0.7;
/// The space between the lowest cards and a client below them.
const CLIENT_GAP: f64 = 8.0;
/// An area counts as flat if its width is more than this many times its height.
const FLAT_ASPECT: f64 = 1.35;

struct ScaleRange {
    detail: Detail,
    largest: f64,
    smallest: f64,
}

impl ScaleRange {
    /// The scales to try, from large to small.
    fn scales(&self) -> impl Iterator<Item = f64> {
        std::iter::successors(Some(self.largest), |scale| Some(scale * SCALE_STEP))
            .take_while(|&scale| scale >= self.smallest)
    }
}

impl Ring {
    pub fn new(spec: RingSpec) -> Ring {
        let ring = largest_that_fits(spec);
        let mut ring = with_room_for_values(&ring).unwrap_or(ring);
        ring.place_expected_clients();
        let mut ring = with_room_for_clients(&ring).unwrap_or(ring);
        ring.widen_clients();
        ring.place_surroundings();
        ring
    }

    /// Whether the trays have room for the entries' text. The smallest cards do only at their widest.
    pub fn has_entry_labels(&self) -> bool {
        self.detail > Detail::Mini || self.card_width >= WIDER_CARDS[0] * self.metrics().card_width
    }

    fn is_flat(&self) -> bool {
        self.frame.width > FLAT_ASPECT * self.frame.height
    }
}

fn largest_that_fits(spec: RingSpec) -> Ring {
    if spec.seats() > SERVERS_MAX {
        return crowded_ring(spec);
    }
    for range in &SIZES {
        for scale in range.scales() {
            let empty_ring = ring_without_seats(spec.clone(), range.detail, scale);
            if let Some(ring) = find_best_seating(empty_ring) {
                return with_entry_labels(&ring).unwrap_or_else(|| with_wider_cards(ring));
            }
        }
    }
    crowded_ring(spec)
}

/// Gives up some of the links' length and some scale, if the usual ring has no room for an author's values. Long names
/// take that room too.
fn with_room_for_values(ring: &Ring) -> Option<Ring> {
    let spec = &ring.spec;
    let has_own_data = spec.has_long_writes || spec.name_width > 0.0;
    if !has_own_data || !spec.has_logs || spec.seats() > SERVERS_WITH_VALUES {
        return None;
    }
    let is_too_narrow = spec.has_long_writes && spec.is_wide() && ring.card_width < TWO_VALUES_WIDTH;
    if ring.detail > Detail::Mini && !is_too_narrow {
        return None;
    }
    let mut sizes = SIZES_FOR_VALUES
        .iter()
        .flat_map(|range| range.scales().map(|scale| (range.detail, scale)));
    sizes.find_map(|(detail, scale)| {
        find_best_seating(Ring {
            card_width: if spec.is_wide() {
                TWO_VALUES_WIDTH
            } else {
                detail.metrics().card_width
            },
            link_share: if detail == Detail::Small { SHORT_LINK_SHARE } else { 1.0 },
            ..ring_without_seats(spec.clone(), detail, scale)
        })
    })
}

/// Gives up some of the ring's width, height or scale, if that lets every client sit near its server.
fn with_room_for_clients(ring: &Ring) -> Option<Ring> {
    if ring.spec.client_servers.is_empty() || !ring.has_stray_client() {
        return None;
    }
    let (width, height) = ring.metrics().client;
    if ring.detail > Detail::Mini
        && let Some(narrower) = first_with_room(ring, &[0.0, 0.3, 0.6].map(|share| (share * width, 0.0)))
    {
        return Some(narrower);
    }
    // A phone has no width to spare. Its height is given up only where a client could end up behind a wall.
    if ring.is_flat() || !ring.has_rival_clients() {
        return None;
    }
    first_with_room(ring, &[(0.0, height + CLIENT_GAP)])
}

/// The largest ring without a stray client that leaves one of these `rooms` free, each a width at the sides and a
/// height at the bottom.
fn first_with_room(ring: &Ring, rooms: &[(f64, f64)]) -> Option<Ring> {
    let range = SIZES.iter().find(|range| range.detail == ring.detail)?;
    let kept = ring.scale * CLIENTS_SCALE_KEPT_MIN..=ring.scale;
    for scale in range.scales().filter(|scale| kept.contains(scale)) {
        for &(side_room, bottom_room) in rooms {
            let empty_ring = Ring {
                card_width: ring.card_width,
                link_share: ring.link_share,
                side_room,
                bottom_room,
                ..ring_without_seats(ring.spec.clone(), ring.detail, scale)
            };
            let Some(mut smaller) = find_best_seating(empty_ring) else {
                break;
            };
            smaller.place_expected_clients();
            if !smaller.has_stray_client() {
                return Some(smaller);
            }
        }
    }
    None
}

/// In a flat area, such as a phone in landscape, readable entries are worth shorter links and a slightly smaller scale.
fn with_entry_labels(ring: &Ring) -> Option<Ring> {
    if ring.has_entry_labels() || !ring.is_flat() || !ring.spec.has_logs {
        return None;
    }
    let range = ScaleRange {
        detail: ring.detail,
        largest: ring.scale,
        smallest: ring.scale * SCALE_KEPT_MIN,
    };
    range.scales().find_map(|scale| {
        find_best_seating(Ring {
            card_width: ring.card_width * WIDER_CARDS[0],
            ..ring_without_seats(ring.spec.clone(), ring.detail, scale)
        })
    })
}

/// Gives spare width to the narrow cards of a small ring, so that they show more entries and longer notes.
fn with_wider_cards(ring: Ring) -> Ring {
    if ring.detail == Detail::Full {
        return ring;
    }
    // Take the widest cards that fit without pushing the servers too close together.
    for factor in WIDER_CARDS {
        let empty_ring = Ring {
            card_width: ring.card_width * factor,
            ..ring_without_seats(ring.spec.clone(), ring.detail, ring.scale)
        };
        if let Some(wider) = find_best_seating(empty_ring)
            && neighbor_distance(&wider.seats) >= SPACING_KEPT_MIN * neighbor_distance(&ring.seats)
        {
            return wider;
        }
    }
    ring
}

/// Gives a ring its seats, or returns `None` if the servers don't fit. Tries each combination of rotation, card
/// placements and aspect limit, and scores it by the distance between neighbors. The first one wins a tie.
fn find_best_seating(mut ring: Ring) -> Option<Ring> {
    /// A lone server's spacing is infinite, which would give every placement the same score.
    const SPACING_MAX: f64 = 1e6;
    let servers = ring.spec.seats();

    // A card beside the top server makes the picture lopsided, which is only worth it in a wide, flat area.
    let is_flat = servers > 1 && ring.is_flat();

    let aspects: &[f64] = if servers == 3 { &TRIANGLE_ASPECTS } else { &[ASPECT_MAX] };

    let mut best: Option<(f64, Vec<Seat>)> = None;
    for &is_turned in rotations_to_try(servers) {
        let directions = seat_directions(servers, is_turned);
        for placements in Placements::all() {
            // The poles are the seats straight above and below the hub.
            if placements.poles == Placement::Beside && !is_flat {
                continue;
            }
            let cards: Vec<Card> = directions
                .iter()
                .map(|&direction| lay_out_card(&ring, direction, placements.at(direction)))
                .collect();
            let penalty = placements.penalty();
            for &aspect_max in aspects {
                // The trial seats go into the ring itself, where `is_seating_valid` reads them.
                ring.seats = seat_on_ellipse(&ring, seating_area(&ring), &directions, &cards, aspect_max);
                let score = neighbor_distance(&ring.seats).min(SPACING_MAX) * (1.0 - penalty);
                let is_best = best.as_ref().is_none_or(|(best_score, _)| score > *best_score);
                if is_best && is_seating_valid(&ring) {
                    best = Some((score, std::mem::take(&mut ring.seats)));
                }
            }
        }
    }
    best.map(|(_, seats)| Ring { seats, ..ring })
}

/// The values of `is_turned` to try; see [`seat_directions`]. With an even number of servers, turning the ring by half
/// a seat saves height: four servers form a square instead of a diamond.
fn rotations_to_try(servers: usize) -> &'static [bool] {
    match servers {
        2 | 4 => &[true],
        6 | 8 => &[true, false],
        _ => &[false],
    }
}

/// The distance between the closest neighbors.
fn neighbor_distance(seats: &[Seat]) -> f64 {
    neighbors(seats)
        .map(|(one, next)| one.distance(next))
        .fold(f64::INFINITY, f64::min)
}

/// Whether nothing overlaps and there is room for messages and a client.
fn is_seating_valid(ring: &Ring) -> bool {
    // A stretched ring can touch the edge of its room, so allow for rounding errors.
    let room = seating_area(ring).grown(0.01);
    let is_inside = |seat: &Seat| room.overhang(Rect::around(seat.center, 0.0, 0.0).grown(ring.reach)) == 0.0;
    neighbor_distance(&ring.seats) >= 2.0 * ring.reach + link_length_min(ring)
        && ring.seats.iter().all(is_inside)
        && are_cards_clear(ring, room)
        && (ring.spec.clients == 0 || ring.free_at_edge(ring.metrics().client).is_some())
}

/// The shortest acceptable link between neighbors. Larger clusters make do with shorter links.
fn link_length_min(ring: &Ring) -> f64 {
    // A multiple of the level of detail's usual minimum, `path_min`.
    let mut factor = match (ring.seats.len(), ring.detail) {
        (..=3, Detail::Full | Detail::Compact | Detail::Small) => 1.5,
        (..=5, _) => 1.0,
        (_, Detail::Mini) => 0.3,
        (6, _) => 0.75,
        _ => 0.5,
    };
    // Long links matter more than large letters, so a reduced level of detail may be enlarged only if its links grow
    // too.
    if ring.detail < Detail::Full {
        factor *= ring.scale.max(1.0).powi(2);
    }
    ring.link_share * factor * ring.metrics().path_min
}

/// Whether every card is inside `room` and clear of the other cards, the servers and the links between neighbors.
fn are_cards_clear(ring: &Ring, room: Rect) -> bool {
    // The more servers and the less detail, the closer a card may come to a link.
    let gap_to_links = match (ring.seats.len(), ring.detail) {
        (..=5, Detail::Full) => 10.0,
        (..=3, Detail::Compact | Detail::Small) => 6.0,
        (..=5, _) | (6, Detail::Full | Detail::Compact | Detail::Small) => 4.0,
        _ => 0.0,
    };
    let cards = || ring.seats.iter().filter_map(|seat| Some(seat.card?.bounds));
    for (nth, card) in cards().enumerate() {
        let is_clear = room.overhang(card) == 0.0
            && cards().take(nth).all(|earlier| !earlier.grown(CARD_GAP).overlaps(card))
            && ring.seats.iter().all(|seat| card.distance(seat.center) >= ring.reach)
            && neighbors(&ring.seats).all(|(from, to)| !card.grown(gap_to_links).is_crossed_by(from, to));
        if !is_clear {
            return false;
        }
    }
    true
}

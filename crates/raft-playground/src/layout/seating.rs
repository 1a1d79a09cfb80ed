//! Fits the servers and their cards into an area.
//!
//! The search tries each level of detail from large to small. At each size it tries a few ways of placing the cards,
//! stretches the ring until something touches the frame, and keeps the roomiest ring in which nothing overlaps.
//!
//! The servers sit on an ellipse around the *hub*. Lengths are in the ring's units, and a *scale* is the number of
//! pixels per unit: at a smaller scale, servers and cards keep their size in units while the frame grows. The first
//! size at which anything fits wins. If none does, or there are too many servers, [`crowded`] is the fallback.

use super::crowded::crowded;
use super::ring::{MARGIN, neighbors};
use super::{Card, Detail, FOOTER_ROW, Point, Rect, Ring, RingSpec, SERVERS_MAX, Seat};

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
/// The ratio between one scale and the previous one.
const SCALE_STEP: f64 = 0.96;
/// The limits for the ring's width relative to its height.
const ASPECT_MIN: f64 = 0.72;
const ASPECT_MAX: f64 = 1.9;
/// A flat triangle's links run through a card beside its top, so narrower ones are tried too.
const TRIANGLE_ASPECTS: [f64; 3] = [ASPECT_MAX, 1.4, 1.0];
/// Neighbors are at most this far apart, in multiples of a server's reach, so that a few servers still look like one
/// cluster.
const SPREAD_MAX: f64 = 7.5;
/// The factors by which cards can be wider than designed.
const WIDER_CARDS: [f64; 4] = [1.5, 1.3, 1.13, 1.06];
/// Wider cards must leave at least this share of the distance between neighbors.
const SPACING_KEPT_MIN: f64 = 0.9;
const KEY_ROWS_MAX: f64 = 2.0;
/// An area counts as flat if its width is more than this many times its height.
const FLAT_ASPECT: f64 = 1.35;
/// The space between two cards, and between a server and a card beside it.
const CARD_GAP: f64 = 4.0;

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

/// Where a card is, relative to its server.
#[derive(Clone, Copy, PartialEq)]
enum Placement {
    /// Above a server in the upper half and below one in the lower half, shifted outward by a share of its half width.
    Stacked(f64),
    Beside,
}

impl Placement {
    const ALL: [Placement; 5] = [
        Placement::Stacked(0.0),
        Placement::Stacked(0.3),
        Placement::Stacked(0.6),
        Placement::Stacked(0.85),
        Placement::Beside,
    ];

    /// A penalty for placements that make it less clear which server the card belongs to.
    fn looseness(self) -> f64 {
        match self {
            Placement::Stacked(shift) => shift * 0.02,
            Placement::Beside => 0.02,
        }
    }
}

/// The placement of the cards in each part of the ring.
struct Placements {
    /// For a server straight above or below the hub.
    poles: Placement,
    /// For a server roughly level with the hub.
    flanks: Placement,
    diagonals: Placement,
}

impl Placements {
    /// The placement for the server in this direction from the hub.
    fn at(&self, direction: Point) -> Placement {
        match direction {
            Point { x: -0.01..0.01, .. } => self.poles,
            Point { y: -0.45..0.45, .. } => self.flanks,
            _ => self.diagonals,
        }
    }

    /// The share of its score that a ring loses for these placements.
    fn looseness(&self) -> f64 {
        const POLE_WEIGHT: f64 = 3.0;
        POLE_WEIGHT * self.poles.looseness() + self.flanks.looseness() + self.diagonals.looseness()
    }
}

impl Ring {
    pub fn new(spec: RingSpec) -> Ring {
        let mut ring = largest_that_fits(spec);
        ring.place_surroundings();
        ring
    }
}

fn largest_that_fits(spec: RingSpec) -> Ring {
    if spec.seats() > SERVERS_MAX {
        return crowded(spec);
    }
    let mut sizes = SIZES
        .iter()
        .flat_map(|range| range.scales().map(|scale| (range.detail, scale)));
    let found = sizes.find_map(|(detail, scale)| roomiest(empty(spec.clone(), detail, scale)));
    found.map_or_else(|| crowded(spec), with_wider_cards)
}

/// Gives spare width to the narrow cards of a small ring, so that they show more entries and longer notes.
fn with_wider_cards(ring: Ring) -> Ring {
    if ring.detail == Detail::Full {
        return ring;
    }
    let widened = |factor: f64| {
        roomiest(Ring {
            card_width: ring.card_width * factor,
            ..empty(ring.spec.clone(), ring.detail, ring.scale)
        })
    };
    let mut candidates = WIDER_CARDS.into_iter().filter_map(widened);
    candidates
        .find(|wider| spacing(&wider.seats) >= SPACING_KEPT_MIN * spacing(&ring.seats))
        .unwrap_or(ring)
}

/// A ring without seats.
pub(super) fn empty(spec: RingSpec, detail: Detail, scale: f64) -> Ring {
    let frame = Rect::new(0.0, 0.0, spec.width.max(1.0) / scale, spec.height.max(1.0) / scale);
    let width = frame.width - 2.0 * MARGIN;
    let key_rows = match detail {
        // The smallest cards have no notes, so the footer shows the tallies instead.
        Detail::Mini => 1.0,
        _ => {
            let [with_signs, without_signs] = spec.key_widths;
            let key_width = if spec.has_words(detail) {
                without_signs
            } else {
                with_signs
            };
            (key_width / width).ceil().min(KEY_ROWS_MAX)
        }
    };
    let rows = (key_rows + f64::from(spec.has_status)).max(f64::from(spec.has_footer));
    let footer = Rect::new(MARGIN, frame.height - 2.0 - rows * FOOTER_ROW, width, rows * FOOTER_ROW);
    Ring {
        footer: (rows > 0.0).then_some(footer),
        spec,
        scale,
        frame,
        detail,
        radius: detail.metrics().radius,
        reach: detail.metrics().reach,
        card_width: detail.metrics().card_width,
        seats: Vec::new(),
        warning: None,
        zone_names: Vec::new(),
        clients: Vec::new(),
        routes: Default::default(),
    }
}

/// The direction of each server from the hub. If `is_turned` is set, the first two servers straddle the top.
pub(super) fn directions(servers: usize, is_turned: bool) -> Vec<Point> {
    let first = if is_turned { -0.5 } else { 0.0 };
    let direction = |nth: usize| Point::at_turn((first + nth as f64) / servers as f64);
    (0..servers).map(direction).collect()
}

/// The part of the frame that the servers and their cards can use.
pub(super) fn room(ring: &Ring) -> Rect {
    let bottom = ring.footer.map_or(ring.frame.height, |footer| footer.top);
    Rect::new(0.0, 0.0, ring.frame.width, bottom).grown(-MARGIN)
}

/// Seats the servers of an [`empty`] ring, or returns `None` if they don't fit. Tries each combination of rotation,
/// card placements and aspect limit, and scores it by the distance between neighbors. The first one wins a tie.
fn roomiest(mut ring: Ring) -> Option<Ring> {
    /// A lone server's spacing is infinite, which would give every placement the same score.
    const SPACING_MAX: f64 = 1e6;
    let servers = ring.spec.seats();
    // With an even number of servers, turning the ring saves height.
    let turns: &[bool] = match servers {
        2 | 4 => &[true],
        6 | 8 => &[true, false],
        _ => &[false],
    };
    let starts = turns
        .iter()
        .flat_map(|&is_turned| [(is_turned, Placement::Stacked(0.0)), (is_turned, Placement::Beside)]);
    // A card beside the top server makes the picture lopsided, which is only worth it in a wide, flat area.
    let is_flat = servers > 1 && ring.frame.width > FLAT_ASPECT * ring.frame.height;
    let starts = starts.filter(|&(_, poles)| is_flat || poles != Placement::Beside);
    let aspects: &[f64] = if servers == 3 { &TRIANGLE_ASPECTS } else { &[ASPECT_MAX] };

    let mut best: Option<(f64, Vec<Seat>)> = None;
    for (is_turned, poles) in starts {
        let directions = directions(servers, is_turned);
        for flanks in Placement::ALL {
            for diagonals in Placement::ALL {
                let placements = Placements {
                    poles,
                    flanks,
                    diagonals,
                };
                let cards: Vec<Card> = directions
                    .iter()
                    .map(|&direction| card(&ring, direction, placements.at(direction)))
                    .collect();
                let looseness = placements.looseness();
                for &aspect_max in aspects {
                    ring.seats = stretched(&ring, &directions, &cards, aspect_max);
                    let score = spacing(&ring.seats).min(SPACING_MAX) * (1.0 - looseness);
                    if best.as_ref().is_none_or(|(best_score, _)| score > *best_score) && is_clear(&ring) {
                        best = Some((score, std::mem::take(&mut ring.seats)));
                    }
                }
            }
        }
    }
    best.map(|(_, seats)| Ring { seats, ..ring })
}

/// The card of a server at the origin.
fn card(ring: &Ring, direction: Point, placement: Placement) -> Card {
    let metrics = ring.metrics();
    let log_height = if ring.spec.has_logs { metrics.log_height } else { 0.0 };
    let index_height = if ring.spec.has_logs { metrics.index_height } else { 0.0 };
    let has_name = ring.name_room().is_none() && ring.detail > Detail::Mini;
    let name_height = if has_name { metrics.title_height } else { 0.0 };
    // The row of indexes is usually empty, so it doubles as the gap between the card and the server.
    let gap = if index_height > 0.0 { 0.01 } else { 3.0 };
    let width = ring.card_width;
    let height = index_height + log_height + name_height + metrics.title_height + metrics.note_height;

    let is_upper = direction.y < 0.01;
    let outward = if direction.x < -0.01 { -1.0 } else { 1.0 };
    let upward = if is_upper { -1.0 } else { 1.0 };
    let center = match placement {
        Placement::Stacked(shift) => Point::new(
            outward * shift * width / 2.0,
            upward * (ring.reach + gap + height / 2.0),
        ),
        Placement::Beside => Point::new(outward * (ring.reach + CARD_GAP + width / 2.0), 0.0),
    };
    let bounds = Rect::around(center, width, height);

    // The rows run upward in the ring's upper half and downward in its lower half, away from a stacked card's server.
    let row = |from_server: f64, height: f64| {
        let top = if is_upper {
            bounds.bottom() - from_server - height
        } else {
            bounds.top + from_server
        };
        Rect::new(bounds.left, top, width, height)
    };
    Card {
        bounds,
        indexes: row(0.0, index_height),
        log: row(index_height, log_height),
        name: row(index_height + log_height, name_height),
        title: row(index_height + log_height + name_height, metrics.title_height),
        note: row(height - metrics.note_height, metrics.note_height),
    }
}

/// Seats the servers on the largest ellipse that keeps them and their cards inside the frame.
fn stretched(ring: &Ring, directions: &[Point], cards: &[Card], aspect_max: f64) -> Vec<Seat> {
    let room = room(ring);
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

/// The distance between the closest neighbors.
fn spacing(seats: &[Seat]) -> f64 {
    neighbors(seats)
        .map(|(one, next)| one.distance(next))
        .fold(f64::INFINITY, f64::min)
}

/// Whether nothing overlaps and there is room for messages and a client.
fn is_clear(ring: &Ring) -> bool {
    // A stretched ring can touch the edge of its room, so allow for rounding errors.
    let room = room(ring).grown(0.01);
    let is_inside = |seat: &Seat| room.overhang(Rect::around(seat.center, 0.0, 0.0).grown(ring.reach)) == 0.0;
    spacing(&ring.seats) >= 2.0 * ring.reach + link_length_min(ring)
        && ring.seats.iter().all(is_inside)
        && are_cards_clear(ring, room)
        && (ring.spec.clients == 0 || ring.free_at_edge(ring.metrics().client).is_some())
}

/// The shortest acceptable link between neighbors. Larger clusters make do with shorter links.
fn link_length_min(ring: &Ring) -> f64 {
    let mut factor = match (ring.seats.len(), ring.detail) {
        (..=3, Detail::Full | Detail::Compact | Detail::Small) => 1.5,
        (..=5, _) => 1.0,
        (_, Detail::Mini) => 0.3,
        (6, _) => 0.75,
        _ => 0.5,
    };
    // Long links are worth more than enlarged letters.
    if ring.detail < Detail::Full {
        factor *= ring.scale.max(1.0).powi(2);
    }
    factor * ring.metrics().path_min
}

/// Whether every card is inside `room` and clear of the other cards, the servers and the links between neighbors.
fn are_cards_clear(ring: &Ring, room: Rect) -> bool {
    let gap_to_links = match (ring.seats.len(), ring.detail) {
        (..=5, Detail::Full) => 10.0,
        (..=3, Detail::Compact | Detail::Small) => 6.0,
        (..=5, _) | (6, Detail::Full | Detail::Compact | Detail::Small) => 4.0,
        _ => 0.0,
    };
    let cards = || ring.seats.iter().filter_map(|seat| Some(seat.card?.bounds));
    cards().enumerate().all(|(nth, card)| {
        room.overhang(card) == 0.0
            && cards().take(nth).all(|other| !other.grown(CARD_GAP).overlaps(card))
            && ring.seats.iter().all(|seat| card.distance(seat.center) >= ring.reach)
            && neighbors(&ring.seats).all(|(from, to)| !card.grown(gap_to_links).is_crossed_by(from, to))
    })
}

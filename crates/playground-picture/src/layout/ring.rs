//! The ring's layout for one size: where each server, card, zone name and client is.
//!
//! The layout depends on the area and the number of servers, but never on what the servers are doing, so nothing jumps.
//!
//! A ring is built in two stages. First, `seating` chooses the level of detail and the scale, and gives each server a
//! *seat*: its center and its card. Then `surroundings` fits everything else into the remaining space.
//! Positions and lengths are in the ring's own units, which [`Ring::scale`] converts to pixels.

use super::route::RouteCache;
use super::{Detail, Font, Metrics, Point, Rect};

/// The maximum number of servers for which every server gets a card. A trace can have more.
pub const SERVERS_MAX: usize = 9;
/// The height of one line below the ring.
pub const FOOTER_ROW: f64 = 18.0;
/// The smallest font for a server's name.
pub const NAME_FONT_MIN: Font = Font::bold(12.0);
/// From this width on, even a compact ring has links that are long enough for labeled messages, and a
/// tray has room for two values.
const ARTICLE_WIDTH: f64 = 620.0;
/// Rings of up to this many servers make room for an author's own names and values.
pub(super) const SERVERS_WITH_VALUES: usize = 5;
/// The free space along the edge of the picture.
pub(super) const MARGIN: f64 = 4.0;

/// What a ring has to make room for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RingSpec {
    /// The area, in pixels.
    pub width: f64,
    pub height: f64,
    pub servers: usize,
    /// The number of further seats, for servers that join later.
    pub newcomers: usize,
    pub has_logs: bool,
    /// Whether the logs have writes that need more room than `x=1`.
    pub has_long_writes: bool,
    pub has_footer: bool,
    /// Whether the footer begins with a line for the voters or a warning.
    pub has_status: bool,
    /// Whether the picture warns when no majority is left.
    pub has_warning: bool,
    /// The width of the longest name that an author or a trace has given, in [`NAME_FONT_MIN`].
    pub name_width: f64,
    /// Whether the footer has a line for the key, the picture's legend.
    pub has_key: bool,
    /// Whether there can be so many messages that they have no room for words.
    pub is_busy: bool,
    /// How many clients are expected, not counting automatic ones. With none, the picture has no clients.
    pub clients: usize,
    /// The clients that should sit near a server, each with that server. They get the first places, in this order.
    pub client_servers: Vec<(u64, u64)>,
    /// The number of automatic clients. They have the lowest numbers, but get the last places.
    pub automatic_clients: usize,
    /// The width that the clients' status lines need for long writes, in multiples of the font size.
    pub client_ems: f64,
    pub zones: Vec<ZoneSpec>,
}

impl RingSpec {
    pub(super) fn seats(&self) -> usize {
        self.servers + self.newcomers
    }

    /// Whether the area is at least as wide as an article's column.
    pub fn is_wide(&self) -> bool {
        self.width >= ARTICLE_WIDTH
    }

    /// Whether messages have text labels at this level of detail. Otherwise, most are drawn only as symbols.
    pub(super) fn has_words(&self, detail: Detail) -> bool {
        if self.is_busy {
            return false;
        }
        match self.seats() {
            ..=3 => detail >= Detail::Compact,
            4 | 5 => detail == Detail::Full || (detail == Detail::Compact && self.is_wide()),
            _ => false,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ZoneSpec {
    /// The zone's servers are neighbors, numbered from `first` to `last`.
    pub first: u64,
    pub last: u64,
    pub name: String,
}

/// The servers, clockwise from the top, and everything around them.
#[derive(Debug)]
pub struct Ring {
    pub spec: RingSpec,
    /// Pixels per unit.
    pub scale: f64,
    /// The whole picture.
    pub frame: Rect,
    pub detail: Detail,
    /// The radius of a server's circle. It is smaller than in [`Metrics`] if the ring is too crowded for that size.
    pub radius: f64,
    /// The radius that encloses a server's shape and timer. It shrinks along with `radius`.
    pub reach: f64,
    /// As in [`Metrics`], but larger if there is room to spare.
    pub card_width: f64,
    /// The width that the seats leave free on each side, for clients.
    pub(super) side_room: f64,
    /// The height that they leave free below them, for clients.
    pub(super) bottom_room: f64,
    /// The share of the usual length that its links must have.
    pub(super) link_share: f64,
    pub seats: Vec<Seat>,
    /// The lines for the voters and the key.
    pub footer: Option<Rect>,
    /// The place of the warning that no majority is left, if the footer has no line for it and there is room.
    pub warning: Option<Rect>,
    /// The place and name of each zone, in order. Names are shortened to fit.
    pub zone_names: Vec<(Rect, String)>,
    /// The places of the clients, largest first.
    pub clients: Vec<Rect>,
    pub(super) routes: RouteCache,
}

impl PartialEq for Ring {
    fn eq(&self, other: &Ring) -> bool {
        self.spec == other.spec
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub center: Point,
    /// `None` only if there are more than [`SERVERS_MAX`] servers and the card would overlap another.
    pub card: Option<Card>,
}

/// The rows beside a server: log indexes, log, name, title and note. An omitted row has zero height.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    pub bounds: Rect,
    /// Omitted if the names fit inside the servers.
    pub name: Rect,
    /// Empty unless a caption or a highlight names an index.
    pub indexes: Rect,
    pub log: Rect,
    pub title: Rect,
    pub note: Rect,
}

impl Card {
    /// 1 if the log is below the title, and -1 if it is above.
    pub fn open_side(&self) -> f64 {
        (self.log.center().y - self.title.center().y).signum()
    }
}

impl Ring {
    pub fn metrics(&self) -> &'static Metrics {
        self.detail.metrics()
    }

    /// The seat of a server, numbered from 1.
    ///
    /// # Panics
    ///
    /// Panics if there is no such server.
    pub fn seat(&self, server: u64) -> &Seat {
        &self.seats[server as usize - 1]
    }

    pub fn center(&self, server: u64) -> Point {
        self.seat(server).center
    }

    /// Whether messages have room for words. It never changes during playback, so no message changes its form.
    pub fn has_words(&self) -> bool {
        self.spec.has_words(self.detail)
    }

    /// The room for a name inside a server, if every name fits.
    pub fn name_room(&self) -> Option<f64> {
        // A name may take 85% of the diameter, unless the servers have been shrunk.
        let room = 1.7 * self.radius;
        (self.spec.name_width <= room && self.radius == self.metrics().radius).then_some(room)
    }

    /// The middle of the ring.
    pub fn hub(&self) -> Point {
        let sum = self.seats.iter().fold(Point::ORIGIN, |sum, seat| sum + seat.center);
        sum * (1.0 / self.seats.len().max(1) as f64)
    }

    /// The place of a client, numbered from 1, if there is room for it.
    pub fn client(&self, client: u64) -> Option<Rect> {
        let RingSpec {
            clients,
            automatic_clients,
            ..
        } = self.spec;
        let nth = usize::try_from(client.checked_sub(1)?).ok()?;
        let seated = || self.spec.client_servers.iter().map(|&(id, _)| id);
        // Renumber the clients, so that those with a server come right after the automatic ones.
        let nth = match seated().position(|id| id == client) {
            Some(rank) => automatic_clients + rank,
            None if nth < automatic_clients => nth,
            None => nth + seated().filter(|&id| id > client).count(),
        };
        // Automatic clients have the lowest numbers, but the expected clients get the first, largest places. With two
        // automatic clients and one expected client, clients 1, 2, 3 and 4 get places 1, 2, 0 and 3.
        let place = if nth < automatic_clients {
            nth + clients
        } else if nth < automatic_clients + clients {
            nth - automatic_clients
        } else {
            nth
        };
        self.clients.get(place).copied()
    }

    /// Converts a point on the screen to the ring's units. The picture is centered in `area` and scaled to fit it.
    pub fn point_in(&self, area: Rect, point: Point) -> Point {
        self.frame.center() + (point - area.center()) * (1.0 / self.scale_in(area))
    }

    /// Pixels per unit when the picture is scaled to fit `area`.
    pub fn scale_in(&self, area: Rect) -> f64 {
        let scale = f64::min(area.width / self.frame.width, area.height / self.frame.height);
        scale.max(f64::MIN_POSITIVE)
    }

    /// The ends of the link between two servers, just outside their timers.
    pub fn link(&self, a: u64, b: u64) -> [Point; 2] {
        let (a, b) = (self.center(a), self.center(b));
        let inset = a.direction(b) * self.reach;
        [a + inset, b - inset]
    }

    pub fn distance_to_link(&self, a: u64, b: u64, point: Point) -> f64 {
        let [from, to] = self.link(a, b);
        point.distance_to_segment(from, to)
    }

    /// The link nearest to a point; `None` if there is only one server.
    pub fn link_at(&self, point: Point) -> Option<(u64, u64)> {
        let distance = |(a, b): (u64, u64)| self.distance_to_link(a, b, point);
        self.pairs()
            .filter(|&(_, b)| b <= self.spec.servers as u64)
            .min_by(|&one, &other| distance(one).total_cmp(&distance(other)))
    }

    /// Which side of the line through two points each server is on.
    pub fn sides(&self, from: Point, to: Point) -> Vec<bool> {
        let side = |seat: &Seat| (to - from).right().dot(seat.center - from) > 0.0;
        self.seats[..self.spec.servers].iter().map(side).collect()
    }

    /// Every pair of seats, as server numbers with the lower one first.
    pub(super) fn pairs(&self) -> impl Iterator<Item = (u64, u64)> + use<> {
        (1..=self.seats.len() as u64).flat_map(|b| (1..b).map(move |a| (a, b)))
    }
}

/// Whether there are so many servers that labels must be brief.
pub fn is_dense(servers: usize) -> bool {
    servers > 6
}

/// The centers of each seat and the next one, all the way around the ring.
pub(super) fn neighbors(seats: &[Seat]) -> impl Iterator<Item = (Point, Point)> {
    let pairs = seats.iter().zip(seats.iter().cycle().skip(1));
    // A lone seat is not its own neighbor.
    let count = if seats.len() > 1 { seats.len() } else { 0 };
    pairs.take(count).map(|(one, next)| (one.center, next.center))
}

//! Seats the clients along the picture's edge. `surroundings` defines spots and says which of them are free.
//!
//! In an example, a client sits near the server that it asks most, and on that server's side of any wall if the edge
//! has room there. To make room, the ring gives up some width, height or scale, but never detail.

use super::ring::neighbors;
use super::{Point, Rect, Ring};

/// At most this many clients get a place in the picture.
const CLIENTS_MAX: usize = 16;
/// At least this many clients have a line for their answers, if there is room.
const CLIENTS_WITH_STATUS: usize = 2;
/// The room for a message, from a client's edge to a server's center, in multiples of a server's reach.
const ROOM_MIN: f64 = 2.4;
/// The same room on the way to the client's own server, where its messages should also be seen to move.
const OWN_ROOM_MIN: f64 = 2.8;

impl Ring {
    /// Seats each client near its server, unless that leaves another one without its status line.
    pub(super) fn place_expected_clients(&mut self) {
        let servers = self.spec.client_servers.clone();
        self.place_clients(self.spec.clients, &servers);
        if self.lacks_status_line() {
            self.clients.clear();
            self.place_clients(self.spec.clients, &[]);
        }
    }

    /// Widens each status line's box toward the width that long writes need, as far as the room beside it allows.
    pub(super) fn widen_clients(&mut self) {
        const STEP: f64 = 4.0;
        let (_, full_height) = self.metrics().client;
        let wanted = self.spec.client_ems * self.metrics().note.size();
        for nth in 0..self.clients.len() {
            // The box is taken out, so that it is not in its own way.
            let mut spot = self.clients.remove(nth);
            let room_min = self.distance_to_nearest_server(spot).min(OWN_ROOM_MIN * self.reach);
            while spot.height == full_height && spot.width < wanted {
                let width = spot.width + STEP;
                let wider =
                    [spot.left - STEP / 2.0, spot.left - STEP, spot.left].map(|left| Rect { left, width, ..spot });
                let is_usable = |&spot: &Rect| {
                    self.is_free_and_off_links(spot) && self.distance_to_nearest_server(spot) >= room_min
                };
                let Some(wider) = wider.into_iter().find(is_usable) else {
                    break;
                };
                spot = wider;
            }
            self.clients.insert(nth, spot);
        }
    }

    /// Whether a client seems to belong to another server, or has no room for its messages.
    pub(super) fn has_stray_client(&self) -> bool {
        let mut seated = self.clients.iter().zip(&self.spec.client_servers);
        let is_stray = |spot: Rect, server| {
            spot.distance(self.center(server)) < OWN_ROOM_MIN * self.reach || self.excess_distance(spot, server) > 0.0
        };
        self.lacks_status_line() || seated.any(|(&spot, &(_, server))| is_stray(spot, server))
    }

    /// Whether the clients ask different servers.
    pub(super) fn has_rival_clients(&self) -> bool {
        self.spec.client_servers.windows(2).any(|pair| pair[0].1 != pair[1].1)
    }

    /// Only the example's clients count, so that a client that the reader adds moves nothing.
    fn lacks_status_line(&self) -> bool {
        let (_, full_height) = self.metrics().client;
        self.clients.iter().filter(|spot| spot.height == full_height).count()
            < self.spec.clients.min(self.spec.client_servers.len())
    }

    /// How far a spot is outside its server's sector, which ends where a wall would pass between the server and a
    /// neighbor. If the clients ask different servers, there often is such a wall, so the spot must be well inside.
    fn excess_distance(&self, spot: Rect, server: u64) -> f64 {
        let depth_min = if self.has_rival_clients() {
            spot.height
        } else {
            -spot.height
        };
        let center = self.center(server);
        let borders = neighbors(&self.seats).filter(|&(one, next)| one == center || next == center);
        let excesses = borders.map(|(one, next)| {
            let gap = one.toward(next, 0.5);
            // Between only two servers, the gap is at the hub.
            let across = if self.seats.len() > 2 {
                self.hub().direction(gap).right()
            } else {
                one.direction(next)
            };
            let inward = across * across.dot(center - gap).signum();
            depth_min - inward.dot(spot.center() - gap)
        });
        // Beyond this depth, every spot is equally good.
        excesses.fold(-1.5 * spot.height, f64::max)
    }

    pub(super) fn place_spare_clients(&mut self) {
        self.place_clients(CLIENTS_MAX, &[]);
    }

    /// Adds places until there are `count` in all or no room is left. The first ones have a status line if it fits; the
    /// others only hold a name.
    fn place_clients(&mut self, count: usize, servers: &[(u64, u64)]) {
        const PADDING_X: f64 = 10.0;
        const PADDING_Y: f64 = 9.0;
        // Enough for a name with two digits.
        let name_size = (
            self.metrics().note.width("C00") + PADDING_X,
            self.metrics().note.size() + PADDING_Y,
        );
        while self.clients.len() < count {
            let wants_status = self.clients.len() < self.spec.clients.max(CLIENTS_WITH_STATUS);
            let large = match servers.get(self.clients.len()) {
                Some(&(_, server)) => self.large_spot_near(server),
                _ if wants_status => self.large_client_spot(),
                _ => None,
            };
            let spot = large.or_else(|| self.free_at_edge(name_size));
            let Some(spot) = spot else { return };
            self.clients.push(spot);
        }
    }

    /// The free spots that have room for a status line.
    fn large_spots(&self) -> impl Iterator<Item = Rect> {
        self.spots_along_edge(self.metrics().client)
            .filter(|&spot| self.is_free_and_off_links(spot))
    }

    /// The spot with the best path to a server: short and clear, but long enough to watch a message on.
    fn large_spot_near(&self, server: u64) -> Option<Rect> {
        /// The best path's length, and the detour that is as bad as an obstacle, in multiples of a server's reach.
        const PATH: f64 = 4.0;
        const OBSTACLE: f64 = 1.0;
        /// Being too near or too far is this many times as bad as a detour of the same length.
        const TOO_NEAR: f64 = 16.0;
        const TOO_FAR: f64 = 4.0;
        let center = self.center(server);
        let cost = |spot: Rect| {
            let path = spot.distance(center) / self.reach;
            // The line stops short of the server, which is no obstacle.
            let end = center + center.direction(spot.center()) * 2.0 * self.reach;
            // This is negative inside the sector, where deeper is still better.
            let excess = self.excess_distance(spot, server) / self.reach;
            (path - PATH).abs()
                + OBSTACLE * self.obstacles_between(spot.center(), end) as f64
                + TOO_NEAR * (OWN_ROOM_MIN - path).max(0.0)
                + excess.max(TOO_FAR * excess)
        };
        let costs = self.large_spots().map(|spot| (cost(spot), spot));
        costs
            .min_by(|one, other| one.0.total_cmp(&other.0))
            .map(|(_, spot)| spot)
    }

    /// The best place for a client that may ask any server. Ideally it has a straight path into the ring; otherwise, it
    /// at least leaves room for a message between the client and every server. The last resort is the spot that is
    /// farthest from its nearest server.
    fn large_client_spot(&self) -> Option<Rect> {
        let spots: Vec<Rect> = self.large_spots().collect();
        let distance = |spot: &Rect| self.distance_to_nearest_server(*spot);
        let is_roomy = |spot: &Rect| distance(spot) >= ROOM_MIN * self.reach;
        let is_ideal = |spot: &Rect| is_roomy(spot) && self.obstacles_between(spot.center(), self.hub()) == 0;
        if let Some(spot) = spots.iter().copied().find(is_ideal) {
            return Some(spot);
        }
        if let Some(spot) = spots.iter().copied().find(is_roomy) {
            return Some(spot);
        }
        spots
            .into_iter()
            .max_by(|one, other| distance(one).total_cmp(&distance(other)))
    }

    fn distance_to_nearest_server(&self, spot: Rect) -> f64 {
        let distances = self.seats.iter().map(|seat| spot.distance(seat.center));
        distances.fold(f64::INFINITY, f64::min)
    }

    /// How many servers and labels a straight line crosses or grazes.
    fn obstacles_between(&self, from: Point, to: Point) -> usize {
        /// The margin, in multiples of a server's reach.
        const PATH_CLEARANCE: f64 = 0.55;
        let margin = PATH_CLEARANCE * self.reach;
        let seats = self.seats.iter();
        let servers = seats.filter(|seat| seat.center.distance_to_segment(from, to) < self.radius + margin);
        let labels = self
            .labels()
            .filter(|label| label.grown(margin).is_crossed_by(from, to));
        servers.count() + labels.count()
    }
}

//! The paths of messages: curves that keep clear of the labels.
//!
//! Finding a route is too slow to do on every frame, so each ring caches its routes.

use std::cell::RefCell;

use rustc_hash::FxHashMap;

use super::course::{Course, End, ON_LABEL, ON_MARGIN, ON_SERVER};
use super::{Curve, Point, Rect, Ring};
use crate::model::Actor;

/// How far a route bends to the right when nothing is in its way, so that the two directions do not collide.
const LANE: f64 = 14.0;
/// How far each control point can move sideways, in multiples of a server's reach.
const BENDS: [f64; 7] = [0.0, 0.8, -0.8, 2.0, -2.0, 4.0, -4.0];
/// The share of its path that a message between servers skips. Time often stops just as a server broadcasts, and the
/// messages would otherwise pile up on it.
const HEAD_START: f64 = 0.3;
/// The number of points that are sampled to find a route's ends.
const STEPS: u32 = 80;
/// The cache is emptied when it has this many routes.
const ROUTES_MAX: usize = 4_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Destination {
    Actor(Actor),
    /// A place in a server's log, this many units from its left edge.
    Log {
        server: u64,
        x: u16,
    },
}

/// A message's path, and the parameters at which things happen on it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    pub curve: Curve,
    /// Where the curve leaves the sender and where it reaches the destination.
    pub line: [f64; 2],
    /// Where the message's center is when it is sent and when it arrives.
    pub travel: [f64; 2],
    /// Whether a message of this size clears all labels.
    pub is_clear: bool,
}

impl Route {
    /// The curve parameter once this share of the flight has passed.
    pub fn parameter(&self, share: f64) -> f64 {
        self.travel[0] + (self.travel[1] - self.travel[0]) * share
    }
}

/// The sender, the destination, and the width and height of the message.
type Key = (Actor, Destination, [u16; 2]);

#[derive(Debug, Default)]
pub(super) struct RouteCache(RefCell<FxHashMap<Key, Route>>);

impl Ring {
    /// The route of a message of a given size.
    pub fn route(&self, from: Actor, to: Destination, (width, height): (f64, f64)) -> Route {
        // Rounding up lets similar messages share a route.
        let size = [width, height].map(|length| (length / 2.0).ceil() as u16 * 2);
        let mut routes = self.routes.0.borrow_mut();
        if routes.len() >= ROUTES_MAX {
            routes.clear();
        }
        *routes
            .entry((from, to, size))
            .or_insert_with(|| self.search(from, to, size.map(f64::from)))
    }

    /// The straight route of a message that stops short at a point instead of reaching its destination.
    pub fn route_until(&self, from: Actor, point: Point, (width, height): (f64, f64)) -> Route {
        let start = self.end(from);
        let ends = [start, End::Circle(point, 4.0)];
        trimmed(
            Curve::straight(start.center(), point),
            ends,
            [width, height],
            HEAD_START,
        )
    }

    fn end(&self, actor: Actor) -> End {
        match actor {
            Actor::Server(server) => End::Circle(self.center(server), self.reach - 2.0),
            Actor::Client(client) => {
                let place = self.client(client).or(self.clients.last().copied());
                place.map_or(End::Point(Point::ORIGIN), End::Box)
            }
            Actor::Cluster => End::Point(self.hub()),
        }
    }

    fn search(&self, from: Actor, to: Destination, size: [f64; 2]) -> Route {
        let start = self.end(from);
        let (end, card) = match to {
            Destination::Actor(actor) => (self.end(actor), None),
            Destination::Log { server, x } => match self.seat(server).card {
                Some(card) => (
                    End::Point(Point::new(card.log.left + f64::from(x), card.log.center().y)),
                    Some(card),
                ),
                None => (self.end(Actor::Server(server)), None),
            },
        };
        let (a, b) = (start.center(), end.center());
        let Curve([_, first, second, _]) = Curve::straight(a, b);
        let right = a.direction(b).right();
        // Between neighbors, both lanes are on the inner side, because the cards are on the outer side.
        let lane = match (from.server(), to) {
            (Some(from), Destination::Actor(Actor::Server(to))) if self.seats.len() > 2 => {
                match self.seats.len() as u64 {
                    servers if from % servers + 1 == to => 2.0 * LANE,
                    servers if to % servers + 1 == from => 0.0,
                    _ => LANE,
                }
            }
            _ => LANE,
        };
        let obstacles = self.obstacles(from, to);
        let bent = |(one, other): (f64, f64)| {
            let second = match card {
                // An entry enters a log from its open side, at a flatter angle the more it has to bend.
                Some(card) => {
                    b + Point::new(other, card.open_side() * (1.5 - 0.35 * other.abs()).max(0.2)) * self.reach
                }
                None => second + right * (lane + other * self.reach),
            };
            Curve([a, first + right * (lane + one * self.reach), second, b])
        };
        let course = Course {
            frame: self.frame,
            ends: [start, end],
            size,
            obstacles,
        };
        let curve = course.cheapest(
            BENDS.into_iter().flat_map(|one| BENDS.map(|other| bent((one, other)))),
            self.reach,
        );
        let is_between_servers = from.server().is_some() && !matches!(to, Destination::Actor(Actor::Client(_)));
        let head_start = match card {
            Some(_) => HEAD_START * 0.6,
            None if is_between_servers => HEAD_START,
            None => 0.0,
        };
        let is_clear = course.is_clear(&curve);
        let route = Route {
            is_clear,
            ..trimmed(curve, [start, end], size, head_start)
        };
        match card {
            // The entry goes all the way into the log, but its line stops at the edge.
            Some(card) => Route {
                line: trimmed(curve, [start, End::Box(card.log)], size, 0.0).line,
                ..route
            },
            None => route,
        }
    }

    /// What a message should not cover, each with its penalty.
    fn obstacles(&self, from: Actor, to: Destination) -> Vec<(Rect, f64)> {
        let text_height = self.metrics().name.size() + self.metrics().note.size();
        let mut obstacles = Vec::new();
        for (server, seat) in (1..).zip(&self.seats) {
            let name = Rect::around(seat.center, 1.3 * self.radius, text_height);
            obstacles.extend([(name, ON_LABEL), (name.grown(0.45 * self.radius), ON_SERVER)]);
            let is_receiver = matches!(to, Destination::Actor(Actor::Server(it)) | Destination::Log { server: it, .. } if it == server);
            // A message that grazes a third server would seem to be meant for it.
            if !is_receiver && from != Actor::Server(server) {
                obstacles.push((Rect::around(seat.center, 2.0 * self.reach, 2.2 * self.reach), ON_SERVER));
            }
            let Some(card) = seat.card else { continue };
            let middle = |row: Rect, share: f64| Rect::around(row.center(), row.width * share, row.height - 4.0);
            obstacles.extend([(card.title, ON_SERVER), (middle(card.title, 0.7), ON_LABEL)]);
            obstacles.extend([(card.note, ON_MARGIN), (middle(card.note, 0.7), ON_SERVER)]);
            match to {
                Destination::Log { server: own, x } if own == server => {
                    // The entry may touch the previous entry only as it slides in.
                    let gap = self.metrics().log_height * 1.3;
                    let (slot, log) = (card.log.left + f64::from(x), card.log);
                    let before = Rect {
                        width: slot - gap - log.left,
                        ..log
                    };
                    obstacles.extend((before.width > 0.0).then_some((before, ON_LABEL)));
                }
                _ => obstacles.push((card.log, ON_LABEL)),
            }
        }
        let is_passed = |client| from != Actor::Client(client) && to != Destination::Actor(Actor::Client(client));
        // Only the first two clients are obstacles, because the other clients' places are usually empty.
        let clients = (1..=2)
            .filter(|&client| is_passed(client))
            .filter_map(|client| self.client(client));
        let others = self
            .zone_names
            .iter()
            .map(|(place, _)| *place)
            .chain(self.footer)
            .chain(clients);
        obstacles.extend(others.map(|place| (place, ON_LABEL)));
        obstacles
    }
}

/// Finds the part of a curve on which a message is clear of both ends.
fn trimmed(curve: Curve, [start, end]: [End; 2], [width, height]: [f64; 2], head_start: f64) -> Route {
    let clear = |width, height| {
        let steps = || (0..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
        let is_clear_of = |end: End, t: f64| !end.touches(Rect::around(curve.at(t), width, height));
        let first = steps().find(|&t| is_clear_of(start, t)).unwrap_or(0.5);
        let last = steps().take_while(|&t| is_clear_of(end, t)).last().unwrap_or(0.5);
        // Between close neighbors, a message may be too large to move at all.
        if first < last {
            [first, last]
        } else {
            [first.midpoint(last); 2]
        }
    };
    let [first, last] = clear(width, height);
    Route {
        curve,
        is_clear: true,
        line: clear(0.0, 0.0),
        travel: [first + (last - first) * head_start, last],
    }
}

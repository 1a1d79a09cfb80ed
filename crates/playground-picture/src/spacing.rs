//! Slides the messages of a paused picture along their routes until they cover neither a label nor each other.
//!
//! The search is greedy. Each message in turn takes its cheapest place, given where the others are so far. A place
//! costs a little for its distance from the message's true position, and more for whatever it covers. A *sign* is a
//! message without words, so covering one costs far less than covering text.
//!
//! A [`Flight`] is a message with its glyph and its route. A position on the route is a curve parameter `t`, from 0
//! to 1. Messages are identified by their index in `flights`.
//!
//! During playback, messages pass each other instead, because dodging would make them jerk.

use super::flight::Flight;
use super::network::BAR_HALF_LENGTH;
use crate::layout::{Barriers, Curve, CurveRange, Rect, Ring};

/// A route is divided into this many intervals, and the ends of each interval are tried.
const ROUTE_INTERVALS: u32 = 32;
/// If a route has no free place, it bends by each of these distances in turn. Positive ones bend it to the right.
const BENDS: [f64; 5] = [0.0, 12.0, -12.0, 26.0, -26.0];
/// A client's message has no link to keep to, so it can bend this many times as far.
const CLIENT_BEND_FACTOR: f64 = 4.0;
/// A message that was placed early can be in the way of a later one, so all are placed again up to this many times.
const ROUNDS_MAX: usize = 4;
/// With more messages than this, signs may overlap each other.
const SEPARATED_MAX: usize = 24;

// The cost of a place. Moving a message along its whole route costs 1.
const COVERS_TEXT: f64 = 1_000.0;
const OVERTAKES: f64 = 100.0;
const COVERS_SIGN: f64 = 1.0;
/// Two messages are less than `MESSAGE_GAP` apart.
const CROWDS: f64 = COVERS_SIGN / 5.0;
const MESSAGE_GAP: f64 = 3.0;
/// An arrowhead can reach this far into a server at no cost.
const ARROWHEAD_TOLERANCE: f64 = 2.0;

/// Moves the messages apart, and returns the indexes in `flights` of those that still cover text or have text
/// covered.
pub(super) fn spread(
    flights: &mut [Flight],
    ring: &Ring,
    labels: &[Rect],
    barriers: &Barriers,
    now_us: u64,
) -> Vec<usize> {
    let true_t: Vec<f64> = flights.iter().map(|flight| flight.parameter(now_us)).collect();
    let mut search = Search {
        flights,
        ring,
        labels,
        barriers,
        true_t,
        places: vec![None; flights.len()],
    };

    // Give every message a turn, and repeat until nothing is covered, not even a sign.
    let order = placing_order(flights);
    for _ in 0..ROUNDS_MAX {
        for &index in &order {
            search.places[index] = Some(search.best_place(index));
        }
        if search.conflicts(COVERS_SIGN).is_empty() {
            break;
        }
    }

    // Note what is still unreadable, then move the messages to their places.
    let conflicts = search.conflicts(COVERS_TEXT);
    let places = search.places;
    for (flight, place) in flights.iter_mut().zip(places.into_iter().flatten()) {
        flight.route.curve = place.curve;
        flight.paused_t = Some(place.t);
    }
    conflicts
}

/// The indexes in `flights`, ordered so that the messages with the least freedom choose first.
fn placing_order(flights: &[Flight]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..flights.len()).collect();
    order.sort_by_key(|&index| {
        let Flight {
            message, glyph, route, ..
        } = &flights[index];
        let free_length = route
            .curve
            .at(route.clear.start)
            .distance(route.curve.at(route.clear.end));
        // Messages with words come first, then those that are not routine, then those with little room.
        (!glyph.has_text(), message.is_routine(), free_length as u64)
    });
    order
}

/// The state of the search. `flights`, `true_t` and `places` have one element per message, in the same order.
struct Search<'a> {
    flights: &'a [Flight<'a>],
    ring: &'a Ring,
    labels: &'a [Rect],
    barriers: &'a Barriers,
    /// The curve parameter at which each message would be during playback.
    true_t: Vec<f64>,
    /// `None` until the message has had its first turn.
    places: Vec<Option<Place>>,
}

/// Where a message could be drawn, and the boxes that it would occupy there.
#[derive(Clone, Copy)]
struct Place {
    /// The message's route, possibly bent.
    curve: Curve,
    t: f64,
    body: Rect,
    arrowhead: Rect,
}

impl Search<'_> {
    /// The cheapest place for a message. Further bends are tried only while that place is as bad as covering text.
    fn best_place(&self, index: usize) -> Place {
        let flight = &self.flights[index];
        let true_t = self.true_t[index];
        // Only the stretch on which the message touches neither its sender nor its receiver is searched.
        let CurveRange { start, end } = flight.route.clear;

        // The place to beat is the true position on the unbent route.
        let mut best = self.place_at(index, true_t, 0.0);
        let mut best_cost = self.total_cost(index, best);
        for bend in BENDS {
            for step in 0..=ROUTE_INTERVALS {
                let t = start + (end - start) * f64::from(step) / f64::from(ROUTE_INTERVALS);
                // A place costs at least its distance, so distant places cannot win.
                if (t - true_t).abs() < best_cost {
                    let place = self.place_at(index, t, bend);
                    let cost = self.total_cost(index, place);
                    if cost.total_cmp(&best_cost).is_lt() {
                        best = place;
                        best_cost = cost;
                    }
                }
            }
            if best_cost < COVERS_TEXT {
                break;
            }
        }
        best
    }

    /// The place at `t` on a message's route, after the route is bent to the right by `bend`.
    fn place_at(&self, index: usize, t: f64, bend: f64) -> Place {
        let flight = &self.flights[index];
        let bend_factor = if flight.message.is_between_servers() {
            1.0
        } else {
            CLIENT_BEND_FACTOR
        };
        let curve = flight.route.curve.bent([bend * bend_factor; 2]);
        let [body, arrowhead] = flight.footprint(curve, t);
        Place {
            curve,
            t,
            body,
            arrowhead,
        }
    }

    /// The cost of a place's collisions, plus its distance from the message's true position.
    fn total_cost(&self, index: usize, place: Place) -> f64 {
        self.cost_of_collisions(index, place) + (place.t - self.true_t[index]).abs()
    }

    /// The indexes of the messages whose collisions cost at least `cost_min`.
    fn conflicts(&self, cost_min: f64) -> Vec<usize> {
        let is_conflict =
            |&index: &usize| self.places[index].is_some_and(|place| self.cost_of_collisions(index, place) >= cost_min);
        (0..self.flights.len()).filter(is_conflict).collect()
    }

    /// The cost of sticking out of the frame and of covering labels, barriers and servers.
    fn cost_of_obstacles(&self, Place { body, arrowhead, .. }: Place) -> f64 {
        let mut cost = overlap_cost(self.ring.frame.overhang(body), COVERS_TEXT);
        for label in self.labels {
            cost += overlap_cost(label.overlap(body).max(label.overlap(arrowhead)), COVERS_TEXT);
        }
        // The bars across cut links and the servers are both treated as circles.
        for barrier in &self.barriers.on_links {
            let depth = BAR_HALF_LENGTH * self.ring.radius - body.distance(barrier.at);
            cost += overlap_cost(depth, COVERS_SIGN);
        }
        for seat in &self.ring.seats {
            let arrowhead_distance = arrowhead.distance(seat.center) + ARROWHEAD_TOLERANCE;
            let depth = self.ring.radius - body.distance(seat.center).min(arrowhead_distance);
            cost += overlap_cost(depth, COVERS_TEXT);
        }
        cost
    }

    /// The cost of everything that a message would cover or overtake at a place.
    fn cost_of_collisions(&self, index: usize, place: Place) -> f64 {
        let flight = &self.flights[index];
        let mut cost = self.cost_of_obstacles(place);
        for (other_index, (other, other_place)) in self.flights.iter().zip(&self.places).enumerate() {
            if other_index == index {
                continue;
            }
            let Some(other_place) = *other_place else {
                continue;
            };
            let are_signs = !flight.glyph.has_text() && !other.glyph.has_text();
            if are_signs && self.flights.len() > SEPARATED_MAX {
                continue;
            }
            cost += cost_of_covering(flight, place, other, other_place);

            // The messages have swapped if this one's lead over the other has changed its sign.
            let lead = place.t - other_place.t;
            let true_lead = self.true_t[index] - self.true_t[other_index];
            let is_swapped = lead * true_lead < 0.0;
            if is_swapped && should_keep_order(flight, other) {
                cost += OVERTAKES;
            }
        }
        cost
    }
}

/// Messages with the same sender and receiver should keep their order, unless either is routine.
fn should_keep_order(one: &Flight, other: &Flight) -> bool {
    one.message.ends() == other.message.ends() && !one.message.is_routine() && !other.message.is_routine()
}

/// The cost of one message at `place` covering or crowding another at `other_place`.
fn cost_of_covering(flight: &Flight, place: Place, other: &Flight, other_place: Place) -> f64 {
    let Place { body, arrowhead, .. } = place;
    let has_text = flight.glyph.has_text();
    let other_has_text = other.glyph.has_text();
    // Only bodies have text, so an overlap is expensive if a body with text is part of it.
    let weight = |is_text| if is_text { COVERS_TEXT } else { COVERS_SIGN };
    overlap_cost(body.overlap(other_place.body), weight(has_text || other_has_text))
        + overlap_cost(body.overlap(other_place.arrowhead), weight(has_text))
        + overlap_cost(arrowhead.overlap(other_place.body), weight(other_has_text))
        + overlap_cost(body.grown(MESSAGE_GAP).overlap(other_place.body), CROWDS)
}

/// The cost of an overlap. Deeper overlaps cost a little more, which pushes two messages apart over several rounds.
fn overlap_cost(depth: f64, weight: f64) -> f64 {
    /// An overlap this deep costs twice its weight.
    const DOUBLING_DEPTH: f64 = 10.0;
    if depth > 0.0 {
        weight * (1.0 + depth / DOUBLING_DEPTH)
    } else {
        0.0
    }
}

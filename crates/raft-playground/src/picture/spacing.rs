//! Slides the messages of a paused picture along their routes until they cover neither a label nor each other.
//!
//! The search is greedy. Each message in turn takes its cheapest place, given where the others are so far. A place
//! costs a little for its distance from the message's true position, and more for whatever it covers. A *sign* is a
//! message without words, so covering one costs far less than covering text.
//!
//! During playback, messages pass each other instead, because dodging would make them jerk.

use super::flight::Flight;
use super::network::BAR_HALF_LENGTH;
use crate::layout::{Barriers, Curve, CurveRange, Rect, Ring};

/// The number of places along a route that are tried.
const PLACES: u32 = 32;
/// If a route has no free place, it bends by each of these distances in turn. Positive ones bend it to the right.
const BENDS: [f64; 5] = [0.0, 12.0, -12.0, 26.0, -26.0];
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

/// Moves the messages apart, and returns the positions in `flights` of those that still cover text or have text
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
    let order = placing_order(flights);
    for _ in 0..ROUNDS_MAX {
        for &nth in &order {
            search.places[nth] = Some(search.best_place(nth));
        }
        if search.conflicts(COVERS_SIGN).is_empty() {
            break;
        }
    }

    let conflicts = search.conflicts(COVERS_TEXT);
    let places = search.places;
    for (flight, place) in flights.iter_mut().zip(places.into_iter().flatten()) {
        flight.route.curve = place.curve;
        flight.paused_t = Some(place.t);
    }
    conflicts
}

/// The positions in `flights`, ordered so that the messages with the least freedom choose first.
fn placing_order(flights: &[Flight]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..flights.len()).collect();
    order.sort_by_key(|&nth| {
        let Flight {
            message, glyph, route, ..
        } = &flights[nth];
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

#[derive(Clone, Copy)]
struct Place {
    curve: Curve,
    t: f64,
    body: Rect,
    arrowhead: Rect,
}

impl Search<'_> {
    /// The cheapest place for a message. Further bends are tried only while that place is as bad as covering text.
    fn best_place(&self, nth: usize) -> Place {
        let flight = &self.flights[nth];
        let true_t = self.true_t[nth];
        let CurveRange { start, end } = flight.route.clear;
        let (mut best_cost, mut best) = self.try_place(nth, true_t, 0.0);
        for bend in BENDS {
            for t in (0..=PLACES).map(|step| start + (end - start) * f64::from(step) / f64::from(PLACES)) {
                // A place costs at least its distance, so distant places need no pricing.
                if (t - true_t).abs() < best_cost {
                    let (cost, place) = self.try_place(nth, t, bend);
                    if cost.total_cmp(&best_cost).is_lt() {
                        (best_cost, best) = (cost, place);
                    }
                }
            }
            if best_cost < COVERS_TEXT {
                break;
            }
        }
        best
    }

    /// Puts a message at `t` on its route, which is bent to the right by `bend`. Returns the total cost and the place.
    fn try_place(&self, nth: usize, t: f64, bend: f64) -> (f64, Place) {
        let flight = &self.flights[nth];
        // A client's message has no link to keep to, so it can bend farther.
        let bend_factor = if flight.message.is_between_servers() { 1.0 } else { 4.0 };
        let curve = flight.route.curve.bent([bend * bend_factor; 2]);
        let [body, arrowhead] = flight.footprint(curve, t);
        let place = Place {
            curve,
            t,
            body,
            arrowhead,
        };
        (self.cost(nth, place) + (t - self.true_t[nth]).abs(), place)
    }

    /// The positions of the messages whose places cost at least `cost_min`.
    fn conflicts(&self, cost_min: f64) -> Vec<usize> {
        let is_conflict = |&nth: &usize| self.places[nth].is_some_and(|place| self.cost(nth, place) >= cost_min);
        (0..self.flights.len()).filter(is_conflict).collect()
    }

    /// The cost of sticking out of the frame and of covering labels, barriers and servers.
    fn cost_of_obstacles(&self, Place { body, arrowhead, .. }: Place) -> f64 {
        let mut cost = overlap_cost(self.ring.frame.overhang(body), COVERS_TEXT);
        for label in self.labels {
            cost += overlap_cost(label.overlap(body).max(label.overlap(arrowhead)), COVERS_TEXT);
        }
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
    fn cost(&self, nth: usize, place: Place) -> f64 {
        let flight = &self.flights[nth];
        let mut cost = self.cost_of_obstacles(place);
        for (position, (other, taken)) in self.flights.iter().zip(&self.places).enumerate() {
            if position == nth {
                continue;
            }
            let Some(taken) = *taken else {
                continue;
            };
            let are_signs = !flight.glyph.has_text() && !other.glyph.has_text();
            if are_signs && self.flights.len() > SEPARATED_MAX {
                continue;
            }
            cost += cost_of_covering(flight, place, other, taken);

            let is_swapped = (place.t - taken.t) * (self.true_t[nth] - self.true_t[position]) < 0.0;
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

/// The cost of one message at `place` covering or crowding another at `taken`.
fn cost_of_covering(flight: &Flight, place: Place, other: &Flight, taken: Place) -> f64 {
    let Place { body, arrowhead, .. } = place;
    let has_text = flight.glyph.has_text();
    let other_has_text = other.glyph.has_text();
    let weight = |is_text| if is_text { COVERS_TEXT } else { COVERS_SIGN };
    overlap_cost(body.overlap(taken.body), weight(has_text || other_has_text))
        + overlap_cost(body.overlap(taken.arrowhead), weight(has_text))
        + overlap_cost(arrowhead.overlap(taken.body), weight(other_has_text))
        + overlap_cost(body.grown(MESSAGE_GAP).overlap(taken.body), CROWDS)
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

//! Messages in flight: which route each takes, and whether it has room for words.
//!
//! Each message becomes a [`Flight`], which pairs a glyph with a route. The glyph comes first, because the route
//! depends on its size. Where there is no room for words, the glyph is a *sign*: the message's wordless form.
//! A paused picture also moves its messages apart (see `spacing`), and can turn more of them into signs.

use std::mem::{Discriminant, discriminant};

use super::flight::Flight;
use super::glyph::Glyph;
use super::shape::Shape;
use super::{Clock, Mark, Picture, has_heavy_workload, spacing};
use crate::layout::{Barriers, Detail, Point, Rect, Route, is_dense};
use crate::model::{MessageKind, MessageView, Scene};
use crate::palette::STAGE;

/// With more than this many messages in flight, trails would only make a tangle.
const TRAILS_MAX: usize = 24;

impl Picture {
    /// The messages in flight, as [`Picture::marks`] draws them.
    pub fn flights<'a>(&self, scene: &'a Scene, clock: Clock) -> Vec<Flight<'a>> {
        let labels = if scene.playing {
            Vec::new()
        } else {
            self.label_marks(scene, clock)
        };
        self.flights_avoiding(scene, &labels, clock)
    }

    /// The flight of a message that may differ from the one in the scene, for example while it is being dragged.
    pub fn flight<'a>(&self, scene: &Scene, message: &'a MessageView) -> Flight<'a> {
        self.build_flight(
            message,
            self.is_sign(scene, message.kind),
            &Barriers::new(&self.ring, &scene.links),
        )
    }

    /// In a paused picture, messages keep clear of `labels`. If one cannot, all messages of its kind become signs.
    pub(super) fn flights_avoiding<'a>(&self, scene: &'a Scene, labels: &[Mark], clock: Clock) -> Vec<Flight<'a>> {
        let barriers = Barriers::new(&self.ring, &scene.links);
        let build_flights = |sign_kinds: &[Discriminant<MessageKind>]| -> Vec<Flight<'a>> {
            let is_sign = |kind| self.is_sign(scene, kind) || sign_kinds.contains(&discriminant(&kind));
            scene
                .in_flight()
                .map(|message| self.build_flight(message, is_sign(message.kind), &barriers))
                .collect()
        };
        if scene.playing {
            return build_flights(&[]);
        }

        // Each round turns one more kind of message into signs, until no message with words is in conflict.
        let labels = self.label_boxes(scene, labels);
        let mut sign_kinds = Vec::new();
        loop {
            let mut flights = build_flights(&sign_kinds);
            let conflicts = spacing::spread(&mut flights, &self.ring, &labels, &barriers, clock.now_us);
            match kind_to_shrink(&flights, &conflicts) {
                Some(kind) => sign_kinds.push(discriminant(&kind)),
                None => return flights,
            }
        }
    }

    /// What messages must not cover, apart from the servers.
    fn label_boxes(&self, scene: &Scene, labels: &[Mark]) -> Vec<Rect> {
        let stamps = labels.iter().filter_map(|mark| match mark {
            Mark::Stamp { glyph, at, .. } => Some(glyph.bounds(*at)),
            _ => None,
        });
        let titles = scene.servers.iter().flat_map(|server| self.title(server));
        let shapes = titles.chain(self.barriers(&scene.links)).chain(self.empty_seats());
        let texts = shapes.filter_map(|shape| match shape {
            Shape::Label(label) => Some(label.bounds()),
            Shape::Path { .. } => None,
        });
        stamps
            .chain(texts)
            .chain(self.ring.zone_names.iter().map(|(place, _)| *place))
            .collect()
    }

    /// Whether a kind of message goes without words. Those that carry data keep them in all but the tightest pictures.
    fn is_sign(&self, scene: &Scene, kind: MessageKind) -> bool {
        use MessageKind as M;
        let is_small = self.ring.detail < Detail::Compact;
        if has_heavy_workload(scene) || (is_small && is_dense(self.ring.seats.len())) {
            return true;
        }
        match kind {
            M::Entries(_) | M::Request => false,
            // The client spells the answer out when it arrives.
            M::Answer | M::RequestRejected => is_small,
            _ => !self.ring.has_words(),
        }
    }

    fn build_flight<'a>(&self, message: &'a MessageView, is_sign: bool, barriers: &Barriers) -> Flight<'a> {
        let (glyph, color) = self.message_glyph(message, is_sign);
        Flight {
            message,
            route: self.route(message, glyph.size(), barriers),
            glyph,
            color,
            paused_t: None,
        }
    }

    /// A message's route. A lost message ends at the wall or barrier that stops it, or else halfway.
    fn route(&self, message: &MessageView, size: (f64, f64), barriers: &Barriers) -> Route {
        let (from, to) = message.ends();
        if message.lost && message.is_between_servers() {
            let end = barriers.stop(&self.ring, message.from, message.to);
            return self
                .ring
                .route_until(from, end.unwrap_or(self.halfway(message.from, message.to)), size);
        }
        let mut route = self.ring.route(from, to, size, &barriers.walls);
        if message.lost {
            route.travel.end = route.parameter(0.5);
        }
        route
    }

    /// Where a message between two servers is lost, unless a barrier stops it.
    pub(super) fn halfway(&self, from: u64, to: u64) -> Point {
        self.ring.center(from).toward(self.ring.center(to), 0.5)
    }

    /// Draws routine messages first and without trails, so that they recede behind the others.
    pub(super) fn draw_flights(&self, scene: &Scene, flights: &[Flight], clock: Clock, marks: &mut Vec<Mark>) {
        let (routine, others): (Vec<&Flight>, Vec<&Flight>) =
            flights.iter().partition(|flight| flight.message.is_routine());
        if others.len() <= TRAILS_MAX && !has_heavy_workload(scene) {
            marks.extend(self.wall_openings(scene, &others));
            marks.extend(others.iter().flat_map(|flight| flight.trail(clock.now_us)));
        }
        marks.extend(
            routine
                .into_iter()
                .chain(others)
                .flat_map(|flight| flight.marks(clock.now_us)),
        );
    }

    /// An opening wherever a client's message has found no way around a wall.
    fn wall_openings(&self, scene: &Scene, flights: &[&Flight]) -> Vec<Mark> {
        let mut of_clients = flights
            .iter()
            .filter(|flight| !flight.message.is_between_servers())
            .peekable();
        if of_clients.peek().is_none() {
            return Vec::new();
        }
        let walls = Barriers::new(&self.ring, &scene.links).walls;
        let crossings =
            of_clients.flat_map(|flight| walls.iter().filter_map(|wall| wall.crossing(&flight.route.curve)));
        let width = 0.8 * self.ring.radius;
        crossings
            .map(|at| Mark::plate(Rect::around(at, width, width), width / 2.0, Some(STAGE), None))
            .collect()
    }
}

/// The kind of message to turn into signs next, given the indexes of the flights that are in conflict.
fn kind_to_shrink(flights: &[Flight], conflicts: &[usize]) -> Option<MessageKind> {
    let in_conflict = conflicts.iter().map(|&nth| &flights[nth]);
    let worded = in_conflict.filter(|flight| flight.glyph.has_text());
    // Prefer a message without entries (`false` sorts first), because an entry's words say the most.
    let flight = worded.min_by_key(|flight| matches!(flight.glyph, Glyph::Entry(_)))?;
    Some(flight.message.kind)
}

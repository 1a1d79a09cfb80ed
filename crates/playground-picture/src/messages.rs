//! Messages in flight: which route each takes, and whether it has room for words.
//!
//! Each message becomes a [`Flight`], which pairs a glyph with a route across the ring of servers. The glyph is chosen
//! first, because the route depends on its size. Where there is no room for text, the glyph is a *sign*: the same
//! shape without its words.
//!
//! During playback, messages may overlap, and `piles` keeps their texts apart. A paused picture has to be readable, so
//! `spacing` slides its messages along their routes to separate them. If that is not enough, one kind of message after
//! another is reduced to signs.
//!
//! Routes also depend on the [`Barriers`].
//!
//! Whether a message has words depends on the layout and the example, so it keeps its form during playback. It loses
//! its words only while it recedes, and a refusal or an answer gains them while a line is about it.

use std::mem::{Discriminant, discriminant};

use playground_model::{MessageKind, MessageView, Scene};

use super::flight::Flight;
use super::glyph::Glyph;
use super::shape::Shape;
use super::{Clock, Mark, Picture, has_heavy_workload, piles, spacing};
use crate::layout::{Barriers, Detail, Point, Rect, Route, is_dense};
use crate::palette::STAGE;

/// With more than this many messages in flight, trails would only make a tangle.
const TRAILS_MAX: usize = 24;
/// The opacity of the messages that have nothing to do with the subtitle.
const RECEDED_OPACITY: f64 = 0.22;
/// The size of an opening in a wall, as a multiple of a server's radius.
const OPENING_DIAMETER: f64 = 0.8;

impl Picture {
    /// The messages in flight, as [`Picture::marks`] draws them.
    pub fn flights<'a>(&self, scene: &'a Scene, clock: Clock) -> Vec<Flight<'a>> {
        let labels = if scene.playing {
            Vec::new()
        } else {
            self.label_marks(scene, clock)
        };
        let mut flights = self.flights_avoiding(scene, &labels, clock);
        // A dropped message that a film still draws cannot be picked.
        flights.retain(|flight| scene.in_flight().any(|message| message.id == flight.message.id));
        flights
    }

    /// The flight of a message that may differ from the one in the scene, for example while it is being dragged.
    pub fn flight<'a>(&self, scene: &Scene, message: &'a MessageView) -> Flight<'a> {
        self.build_flight(
            scene,
            message,
            self.is_sign(scene, message),
            &Barriers::new(&self.ring, &scene.links),
        )
    }

    /// Lays out all messages in flight. In a paused picture, they avoid each other and the text in `labels`.
    pub(super) fn flights_avoiding<'a>(&self, scene: &'a Scene, labels: &[Mark], clock: Clock) -> Vec<Flight<'a>> {
        let barriers = Barriers::new(&self.ring, &scene.links);
        if scene.playing || scene.focus().is_some() {
            let mut flights = self.build_flights(scene, &[], &barriers);
            let count = flights.len();
            piles::bundle(&mut flights, scene, clock.now_us);
            // Messages must not jump when a film waits for its reader, unless they have to separate.
            if scene.playing || flights.len() == count {
                return flights;
            }
        }

        // Each round turns one more kind of message into signs, until no message with words covers text or is covered.
        let labels = self.label_boxes(scene, labels);
        let mut sign_kinds = Vec::new();
        loop {
            let mut flights = self.build_flights(scene, &sign_kinds, &barriers);
            let conflicts = spacing::spread(&mut flights, &self.ring, &labels, &barriers, clock.now_us);
            match kind_to_shrink(&flights, &conflicts, &sign_kinds) {
                Some(kind) => sign_kinds.push(discriminant(&kind)),
                None => return flights,
            }
        }
    }

    /// Builds a flight for each message. Messages of the `sign_kinds` lose their words even if the ring has room for
    /// them. These are discriminants so that `Entries(1)` and `Entries(2)` count as one kind.
    fn build_flights<'a>(
        &self,
        scene: &'a Scene,
        sign_kinds: &[Discriminant<MessageKind>],
        barriers: &Barriers,
    ) -> Vec<Flight<'a>> {
        let build = |message: &'a MessageView| {
            let is_sign = self.is_sign(scene, message) || sign_kinds.contains(&discriminant(&message.kind));
            self.build_flight(scene, message, is_sign, barriers)
        };
        let staged = &scene.staging.messages;
        let is_staged = |message: &MessageView| staged.iter().any(|(other, _)| other.id == message.id);
        let mut flights: Vec<Flight> = scene
            .in_flight()
            .filter(|message| !is_staged(message))
            .map(build)
            .collect();
        for (message, share) in staged {
            let mut flight = build(message);
            flight.paused_t = Some(flight.route.parameter(share.get()));
            flights.push(flight);
        }
        flights
    }

    /// The bounds of the texts that messages must not cover: `labels`, the servers' titles, the texts on barriers and
    /// on the places reserved for new servers, and the zones' names.
    pub(super) fn label_boxes(&self, scene: &Scene, labels: &[Mark]) -> Vec<Rect> {
        let mut boxes: Vec<Rect> = labels.iter().filter_map(Mark::bounds).collect();
        let titles = scene.servers.iter().flat_map(|server| self.title(server));
        let cuts = self.cut_labels(&Barriers::new(&self.ring, &scene.links));
        for shape in titles
            .chain(cuts.into_iter().map(Shape::Label))
            .chain(self.empty_seats())
        {
            if let Shape::Label(label) = shape {
                boxes.push(label.bounds());
            }
        }
        boxes.extend(self.ring.zone_names.iter().map(|(bounds, _)| *bounds));
        boxes
    }

    /// Whether the picture is too small or too busy to show words on a message. Log entries, clients' requests
    /// and rare messages are the last to lose their words, and so are the answers and refusals that the reader has time
    /// for.
    fn is_sign(&self, scene: &Scene, message: &MessageView) -> bool {
        use MessageKind as M;
        let is_small = self.ring.detail < Detail::Compact;
        if has_heavy_workload(scene) || (is_small && is_dense(self.ring.seats.len())) {
            return true;
        }
        // Faint words could not be read.
        if scene.recedes(message) {
            return true;
        }
        let is_in_focus = scene.focus().is_some();
        // Refusals converge on their receiver, where there is room to give each reason only once.
        let is_like = |other: &&MessageView| other.to == message.to && other.cargo == message.cargo;
        let is_shown = |other: &&MessageView| !scene.recedes(other);
        let is_first = || {
            scene
                .in_flight()
                .filter(is_shown)
                .find(is_like)
                .is_none_or(|first| first.id == message.id)
        };
        match message.kind {
            M::Entries(_) | M::Request | M::Snapshot | M::TimeoutNow => false,
            M::Answer if is_in_focus => false,
            kind if kind.is_refusal() && (is_in_focus || !scene.playing) && is_first() => false,
            // These words can be spared, because the client displays the answer once it arrives.
            M::Answer | M::RequestRejected => is_small,
            _ => !self.ring.has_words(),
        }
    }

    fn build_flight<'a>(
        &self,
        scene: &Scene,
        message: &'a MessageView,
        is_sign: bool,
        barriers: &Barriers,
    ) -> Flight<'a> {
        let (glyph, color) = self.message_glyph(scene, message, is_sign);
        Flight {
            message,
            route: self.route(message, glyph.size(), barriers),
            glyph,
            color,
            paused_t: None,
            companions: 0,
            has_other_companion: false,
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
        let wall_label = || self.wall_label(&barriers.walls).map(|label| label.bounds());
        let mut route = self.ring.route(from, to, size, &barriers.walls, wall_label);
        if message.lost {
            route.travel.end = route.parameter(0.5);
        }
        route
    }

    /// Where a message between two servers is lost, unless a barrier stops it.
    pub(super) fn halfway(&self, from: u64, to: u64) -> Point {
        self.ring.center(from).toward(self.ring.center(to), 0.5)
    }

    /// Draws the messages and their trails. Routine messages, such as heartbeats, have no trail and are drawn behind
    /// the others. So are the messages that the subtitle is not about, which also fade.
    pub(super) fn draw_flights(
        &self,
        scene: &Scene,
        flights: &[Flight],
        labels: &[Mark],
        clock: Clock,
        marks: &mut Vec<Mark>,
    ) {
        let (shown, receded): (Vec<&Flight>, Vec<&Flight>) =
            flights.iter().partition(|flight| !scene.recedes(flight.message));
        let receded_marks = receded.iter().flat_map(|flight| flight.marks(clock.now_us));
        marks.extend(receded_marks.map(|mark| mark.faded(RECEDED_OPACITY)));

        let (routine, others): (Vec<&Flight>, Vec<&Flight>) = shown.into_iter().partition(|flight| flight.is_routine());
        if (1..=TRAILS_MAX).contains(&others.len()) && !has_heavy_workload(scene) {
            marks.extend(self.wall_openings(scene, &others));
            // Free play never rests on a frame, so it saves the work.
            let is_free_play = scene.playing && scene.example.is_none();
            let labels = if is_free_play {
                Vec::new()
            } else {
                // A client's message can have to pass behind a server.
                let mut boxes = self.label_boxes(scene, labels);
                boxes.extend(scene.servers.iter().flat_map(|server| self.face_boxes(server)));
                boxes
            };
            marks.extend(others.iter().flat_map(|flight| flight.trail(clock.now_us, &labels)));
        }
        marks.extend(routine.into_iter().flat_map(|flight| flight.marks(clock.now_us)));

        // Half a word is worse than none, so a message fades while it passes behind something.
        let boxes = self.opaque_boxes(scene);
        for (nth, flight) in others.iter().enumerate() {
            let covered = if scene.playing {
                piles::covered_share(flight, &others[nth + 1..], &boxes, clock.now_us)
            } else {
                0.0
            };
            let opacity = 1.0 - covered * (1.0 - RECEDED_OPACITY);
            marks.extend(flight.marks(clock.now_us).map(|mark| mark.faded(opacity)));
        }
    }

    /// The trays and the clients.
    fn opaque_boxes(&self, scene: &Scene) -> Vec<Rect> {
        let trays = scene.servers.iter().filter_map(|server| self.tray(server.id));
        let clients = scene
            .activity
            .clients
            .iter()
            .filter_map(|client| self.ring.client(client.id));
        trays.chain(clients).collect()
    }

    /// Returns a disc in the background color wherever a client's message crosses a wall. Partitions only separate
    /// servers, so a client's message that cannot be routed around a wall passes through such an opening.
    fn wall_openings(&self, scene: &Scene, flights: &[&Flight]) -> Vec<Mark> {
        // Avoid computing the walls if no client has a message in flight.
        if flights.iter().all(|flight| flight.message.is_between_servers()) {
            return Vec::new();
        }
        let walls = Barriers::new(&self.ring, &scene.links).walls;
        let diameter = OPENING_DIAMETER * self.ring.radius;
        let mut openings = Vec::new();
        for flight in flights.iter().filter(|flight| !flight.message.is_between_servers()) {
            for crossing in walls.iter().filter_map(|wall| wall.crossing(&flight.route.curve)) {
                let bounds = Rect::around(crossing, diameter, diameter);
                openings.push(Mark::plate(bounds, diameter / 2.0, Some(STAGE), None));
            }
        }
        openings
    }
}

/// The kind of message to turn into signs next, given the indexes of the flights that still cover text or are covered.
fn kind_to_shrink(
    flights: &[Flight],
    conflicts: &[usize],
    sign_kinds: &[Discriminant<MessageKind>],
) -> Option<MessageKind> {
    let in_conflict = conflicts.iter().map(|&nth| &flights[nth]);
    let worded = in_conflict
        .filter(|flight| flight.glyph.has_text() && !sign_kinds.contains(&discriminant(&flight.message.kind)));
    // Prefer a message without entries (`false` sorts first), because an entry's words say the most.
    let flight = worded.min_by_key(|flight| matches!(flight.glyph, Glyph::Entry(_)))?;
    Some(flight.message.kind)
}

//! Messages in flight: what each looks like, and which route it takes.
//!
//! Each message becomes a [`Flight`], which pairs a glyph with a route. The glyph comes first, because the route
//! depends on its size. Where there is no room for words, the glyph is a *sign*: the message's wordless form.
//! A paused picture also moves its messages apart (see `spacing`), and can turn more of them into signs.

use std::mem::{Discriminant, discriminant};

use playground_text::{Lang, Text, logs, picture as words};

use super::flight::Flight;
use super::glyph::{Glyph, Pill};
use super::icon::Icon;
use super::shape::{Dash, Shape};
use super::{Clock, Mark, Picture, has_heavy_workload, spacing};
use crate::layout::{Barriers, Detail, Font, Point, Rect, Route, is_dense};
use crate::model::{AnswerView, Cargo, MessageKind, MessageView, Scene};
use crate::palette::{BAD, GOOD, INK, MUTED, STAGE, Shade};

/// With more than this many messages in flight, trails would only make a tangle.
const TRAILS_MAX: usize = 24;
/// The maximum text width of a client's request or answer.
const REQUEST_WIDTH_MAX: f64 = 60.0;

impl Picture {
    /// The messages in flight, as [`Picture::marks`] draws them.
    pub fn flights<'a>(&self, scene: &'a Scene, clock: Clock) -> Vec<Flight<'a>> {
        let labels = if scene.playing {
            Vec::new()
        } else {
            self.labels(scene, clock)
        };
        self.flights_among(scene, &labels, clock)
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
    pub(super) fn flights_among<'a>(&self, scene: &'a Scene, labels: &[Mark], clock: Clock) -> Vec<Flight<'a>> {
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
            let worded = conflicts
                .iter()
                .map(|&nth| &flights[nth])
                .filter(|flight| flight.glyph.has_text());
            // Entries say the most, so they keep their words longest.
            match worded.min_by_key(|flight| matches!(flight.glyph, Glyph::Entry(_))) {
                Some(flight) => sign_kinds.push(discriminant(&flight.message.kind)),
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
        match kind {
            _ if has_heavy_workload(scene) || is_small && is_dense(self.ring.seats.len()) => true,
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
            resting: None,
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
            route.travel[1] = route.parameter(0.5);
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

    /// A message's glyph and the color of its trail.
    fn message_glyph(&self, message: &MessageView, is_sign: bool) -> (Glyph, Shade) {
        let color = self.color(message.term).line;
        let font = self.ring.metrics().note;
        let is_roomy = self.ring.detail == Detail::Full && !is_dense(self.ring.seats.len());
        let shortened = |text: &str| font.abridged(text, REQUEST_WIDTH_MAX);
        // `None` stands for the kind's usual word, and an empty text for a sign.
        let text = match (&message.cargo, message.kind) {
            (Cargo::Entry(_, entry), MessageKind::Entries(count)) => {
                return (Glyph::Entry(self.chip_in_flight(entry, count, is_sign)), color);
            }
            (Cargo::NoNews, _) => return (routine_reply(), MUTED),
            (Cargo::Removal, _) => {
                let text = if is_sign {
                    String::new()
                } else {
                    self.words(&words::removed())
                };
                return kind_glyph(MessageKind::Rejected, Some(text), color, font, self.locale.lang);
            }
            _ if is_sign => Some(String::new()),
            (Cargo::Confirms(index, entry), _) => {
                let name = self.entry_name(Some(entry), *index);
                Some(if is_roomy { self.words(&words::has(&name)) } else { name })
            }
            (Cargo::Write(write), _) if is_roomy => Some(self.words(&words::write(&shortened(write)))),
            (Cargo::Write(write), _) => Some(shortened(write)),
            (Cargo::Read(key), _) => Some(self.words(&words::read(&shortened(key)))),
            (Cargo::Answer(answer), _) => Some(self.answer_words(answer, is_roomy, REQUEST_WIDTH_MAX)),
            _ => None,
        };
        kind_glyph(message.kind, text, color, font, self.locale.lang)
    }

    /// An answer in words. Each key and value is shortened to `width_max`.
    pub(super) fn answer_words(&self, answer: &AnswerView, is_roomy: bool, width_max: f64) -> String {
        let short = |text: &str| self.ring.metrics().note.abridged(text, width_max);
        self.words(&match answer {
            AnswerView::Written(write) if !is_roomy => return short(write),
            AnswerView::Written(write) => words::written(&short(write)),
            AnswerView::NotWritten(write) => words::not_written(&short(write)),
            AnswerView::Value {
                key,
                value: Some(value),
            } => words::value(&short(key), &short(value)),
            AnswerView::Value { key, value: None } if !is_roomy => words::no_value_in_short(&short(key)),
            AnswerView::Value { key, value: None } => words::no_value(&short(key)),
        })
    }
}

pub(super) fn lost_message() -> Glyph {
    Glyph::icon(Icon::Cross, 10.0, MUTED)
}

pub(super) fn routine_reply() -> Glyph {
    Glyph::icon(Icon::HollowHeart, 10.0, MUTED)
}

/// The glyph for a kind of message, and the color of its trail. `text` replaces the usual word, and an empty one
/// leaves only the sign.
pub(super) fn kind_glyph(
    kind: MessageKind,
    text: Option<String>,
    term_color: Shade,
    font: Font,
    lang: Lang,
) -> (Glyph, Shade) {
    use MessageKind as M;
    let (icon, word, color): (_, Text, _) = match kind {
        M::Heartbeat => return (Glyph::icon(Icon::Heart, font.size() + 1.0, term_color), term_color),
        M::Entries(count) => (None, words::entries(count), term_color),
        M::Accepted | M::SnapshotReceived => (Some(Icon::Tick), words::ack(), term_color),
        M::Rejected => (Some(Icon::Cross), words::rejected(), BAD),
        M::VoteRequest => (None, words::vote_request(), term_color),
        M::VoteGranted => (Some(Icon::Tick), words::vote(), GOOD),
        M::VoteDenied => (Some(Icon::Cross), words::no_vote(), BAD),
        M::PreVoteRequest => (None, words::pre_vote_request(), term_color),
        M::PreVoteGranted => (Some(Icon::Tick), words::would_vote(), GOOD),
        M::PreVoteDenied => (Some(Icon::Cross), words::would_not_vote(), BAD),
        M::Snapshot => (Some(Icon::Disk), logs::snapshot(), term_color),
        M::TimeoutNow => (Some(Icon::Handoff), words::take_over(), term_color),
        M::Request => (None, words::request(), INK),
        M::Answer => (Some(Icon::Tick), words::reply(), INK),
        M::RequestRejected => (Some(Icon::Cross), words::retry(), BAD),
    };
    let text = text.unwrap_or_else(|| word.text(lang));
    // A request needs an icon only if it has no words.
    let is_question = matches!(kind, M::VoteRequest | M::PreVoteRequest);
    let icon = icon.or(text
        .is_empty()
        .then_some(if is_question { Icon::Question } else { Icon::Dots }));
    let is_pre_vote = matches!(kind, M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied);
    let pill = Pill {
        is_filled: matches!(kind, M::VoteGranted | M::VoteDenied | M::Request),
        dash: if is_pre_vote { Dash::Dashed } else { Dash::Solid },
        ..Pill::new(icon, text, font, color)
    };
    (Glyph::Pill(pill), color)
}

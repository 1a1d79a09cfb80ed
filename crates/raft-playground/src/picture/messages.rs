//! Messages in flight: what each looks like, where it is, and which one the pointer is on.

use playground_text::{Lang, Text, logs, picture as words};

use super::glyph::{Glyph, Icon, Pill};
use super::logs::{COLUMN_SHARE_MAX, Columns};
use super::shape::{self, Dash, Pen};
use super::{Clock, Mark, Picture, has_heavy_workload};
use crate::layout::{Barriers, Destination, Detail, Font, Point, Route, is_dense, share};
use crate::model::{AnswerView, Cargo, MessageKind, MessageView, Scene};
use crate::palette::{BAD, GOOD, INK, LINK, MUTED, Shade};

/// With more than this many messages in flight, messages are drawn without words.
const BUSY_MESSAGES: usize = 14;
/// On links at least this long, messages have room for their longer wordings.
const ROOMY_LINK: f64 = 90.0;
/// The length of the line behind a message, and of the arrowhead in front of it.
const TAIL: f64 = 26.0;
const ARROWHEAD: f64 = 9.0;
/// The maximum text width of a client's request or answer.
const REQUEST_WIDTH_MAX: f64 = 60.0;
/// The maximum distance that a message is assumed to have moved since the user aimed at it.
const STRETCH_MAX: f64 = 36.0;
/// Dragging can stretch a message's flight time by at most this factor.
const HELD_BACK_TIMES_MAX: f64 = 20.0;

/// How much text a message shows.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Wording {
    /// Like `Icon`, but clients' messages lose their words too.
    Busy,
    /// Only the message's icon, if it has one.
    Icon,
    /// Used where the long wording would not fit past the labels.
    Short,
    Long,
}

/// What shows a message's path, besides its arrowhead.
#[derive(Clone, Copy, PartialEq)]
enum Trail {
    None,
    Tail,
    /// A tail, and a faint line along the whole route.
    Line,
}

#[derive(Clone, Debug)]
pub struct Flight<'a> {
    pub message: &'a MessageView,
    pub glyph: Glyph,
    pub route: Route,
    /// The color of the trail and the arrowhead.
    color: Shade,
    /// How many more entries follow the one that is shown.
    more: u64,
}

impl Flight<'_> {
    pub fn at(&self, now_us: u64) -> Point {
        self.route.curve.at(self.parameter(now_us))
    }

    /// The distance from the message's edge to a point. Users aim at where a message was a moment ago, so the stretch
    /// that it covered in the last `moved_us` counts too, up to a limit.
    pub fn distance(&self, point: Point, now_us: u64, moved_us: u64) -> f64 {
        let (now, before) = (self.at(now_us), self.at(now_us.saturating_sub(moved_us)));
        let stretch = now.direction(before) * now.distance(before).min(STRETCH_MAX);
        let distances = [0.0, 0.33, 0.67, 1.0].map(|share| self.glyph.bounds(now + stretch * share).distance(point));
        distances.into_iter().fold(f64::INFINITY, f64::min)
    }

    /// The delay that would put the message nearest to a point right now; 0 if the point is ahead of the message.
    pub fn held_back_us(&self, now_us: u64, point: Point) -> u64 {
        const STEPS: u32 = 200;
        let MessageView {
            sent_us, arrives_us, ..
        } = *self.message;
        let gone = share(now_us, sent_us, self.message.ends_us());
        let distance = |share: f64| self.route.curve.at(self.route.parameter(share)).distance(point);
        let shares = (0..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
        let along = shares
            .min_by(|&one, &other| distance(one).total_cmp(&distance(other)))
            .unwrap_or(gone);
        let times = (gone / along.max(1e-9)).clamp(1.0, HELD_BACK_TIMES_MAX);
        ((arrives_us - sent_us) as f64 * (times - 1.0)) as u64
    }

    /// A ring around the message, and its whole route.
    pub fn highlight(&self, now_us: u64, is_selected: bool) -> Vec<Mark> {
        let pen = if is_selected {
            Pen::new(LINK, 2.0)
        } else {
            Pen::new(MUTED, 1.2)
        };
        let [from, to] = self.route.line;
        let route = is_selected.then(|| Mark::curve(self.route.curve.between(from, to), pen.with(Dash::Dotted)));
        let ring = Mark::plate(self.glyph.bounds(self.at(now_us)).grown(4.0), 10.0, None, Some(pen));
        route.into_iter().chain([ring]).collect()
    }

    fn parameter(&self, now_us: u64) -> f64 {
        self.route
            .parameter(share(now_us, self.message.sent_us, self.message.ends_us()))
    }

    /// Draws the trail, and an arrowhead in front of the message.
    fn draw_trail(&self, now_us: u64, trail: Trail, marks: &mut Vec<Mark>) {
        let (
            Route {
                curve,
                line: [start, end],
                ..
            },
            t,
        ) = (self.route, self.parameter(now_us));
        let is_routine = matches!(self.glyph, Glyph::Icon { .. }) || self.color == MUTED;
        let (width, strength) = if is_routine { (1.4, 0.6) } else { (2.0, 1.0) };
        let (at, direction, (glyph_width, glyph_height)) = (curve.at(t), curve.direction(t), self.glyph.size());
        let to_edge = f64::min(
            (glyph_width + 2.0) / direction.x.abs(),
            (glyph_height + 7.0) / direction.y.abs(),
        ) / 2.0;
        // A curve's speed can be close to zero near its ends, which would make the tail arbitrarily long.
        let speed = (100.0 * curve.at(t + 0.01).distance(at)).max(0.7 * curve.at(0.0).distance(curve.at(1.0)));
        let per_unit = 1.0 / speed.max(1.0);
        let pen = Pen::new(self.color, width);
        if trail == Trail::Line {
            marks.push(Mark::curve(curve.between(start, end), Pen::new(self.color, 1.2)).faded(0.42 * strength));
        }
        let behind = (t - (to_edge + TAIL) * per_unit).max(start);
        if trail != Trail::None && behind < t.min(end) {
            marks.push(Mark::curve(curve.between(behind, t.min(end)), pen).faded(0.8 * strength));
        }
        // An entry that is sliding into a log needs no arrowhead.
        if t <= end {
            let ahead = (t + (to_edge + 2.0 + ARROWHEAD) * per_unit).min(1.0);
            marks.push(Mark::Triangle {
                corners: shape::arrowhead(curve.at(ahead), curve.direction(ahead), ARROWHEAD),
                fill: self.color,
                opacity: strength.max(0.8),
            });
        }
    }
}

impl Picture {
    pub fn flights<'a>(&self, scene: &'a Scene) -> Vec<Flight<'a>> {
        self.flights_of(scene, scene.in_flight(), &self.columns(scene))
    }

    /// The flight of a message that may differ from the one in the scene, for example while it is being dragged.
    pub fn flight<'a>(&self, scene: &Scene, message: &'a MessageView) -> Option<Flight<'a>> {
        self.flights_of(scene, [message], &self.columns(scene)).pop()
    }

    pub(super) fn flights_of<'a>(
        &self,
        scene: &Scene,
        messages: impl IntoIterator<Item = &'a MessageView>,
        columns: &Columns,
    ) -> Vec<Flight<'a>> {
        let barriers = Barriers::new(&self.ring, &scene.links);
        let wording = if has_heavy_workload(scene) {
            Wording::Busy
        } else if self.is_crowded(scene) {
            Wording::Icon
        } else {
            Wording::Long
        };
        let flight = |message: &'a MessageView| {
            let worded = |wording| {
                let (glyph, color) = self.message_glyph(message, wording, columns);
                let more = match (message.kind, &glyph) {
                    (MessageKind::Entries(count), Glyph::Entry(chip)) if !chip.lines.is_empty() => {
                        count.saturating_sub(1)
                    }
                    _ => 0,
                };
                Flight {
                    message,
                    route: self.route(message, &glyph, columns, &barriers),
                    glyph,
                    color,
                    more,
                }
            };
            let flight = worded(wording);
            if flight.route.is_clear || wording != Wording::Long {
                flight
            } else {
                worded(Wording::Short)
            }
        };
        messages.into_iter().map(flight).collect()
    }

    fn route(&self, message: &MessageView, glyph: &Glyph, columns: &Columns, barriers: &Barriers) -> Route {
        let ((from, to), size) = (message.ends(), glyph.size());
        if message.lost && from.server().and(to.server()).is_some() {
            return self
                .ring
                .route_until(from, self.loss_point(barriers, message.from, message.to), size);
        }
        let slot = match message.cargo {
            Cargo::Entry { index, lands: true, .. } => self.tray(message.to).and(columns.x(index)),
            _ => None,
        };
        let in_log = |x: f64| Destination::Log {
            server: message.to,
            x: x.round() as u16,
        };
        let mut route = self.ring.route(from, slot.map_or(Destination::Actor(to), in_log), size);
        if message.lost {
            route.travel[1] = route.parameter(0.5);
        }
        route
    }

    /// Where a message between two servers is lost: at a barrier, or else halfway.
    pub(super) fn loss_point(&self, barriers: &Barriers, from: u64, to: u64) -> Point {
        let halfway = self.ring.center(from).toward(self.ring.center(to), 0.5);
        barriers.stop(&self.ring, from, to).unwrap_or(halfway)
    }

    pub(super) fn draw_flights(&self, scene: &Scene, flights: &[Flight], clock: Clock, marks: &mut Vec<Mark>) {
        for flight in flights {
            let trail = match flight.color {
                _ if is_busy(scene) => Trail::None,
                MUTED if self.is_crowded(scene) => Trail::Tail,
                _ => Trail::Line,
            };
            flight.draw_trail(clock.now_us, trail, marks);
        }
        // Routine messages are drawn first, so that the important ones end up on top.
        let (routine, others): (Vec<&Flight>, Vec<&Flight>) = flights
            .iter()
            .partition(|it| matches!(it.message.kind, MessageKind::Heartbeat | MessageKind::Accepted));
        for flight in routine.into_iter().chain(others) {
            let at = flight.at(clock.now_us);
            marks.push(Mark::Stamp {
                glyph: flight.glyph.clone(),
                at,
                opacity: 1.0,
                message: Some(flight.message.id),
            });
            if flight.more > 0 {
                let bounds = flight.glyph.bounds(at);
                let count = Pill::new(None, format!("+{}", flight.more), Font::bold(12.0), INK);
                marks.push(Mark::stamp(
                    Glyph::Pill(count),
                    Point::new(bounds.right() + 8.0, bounds.top - 2.0),
                ));
            }
        }
    }

    fn is_crowded(&self, scene: &Scene) -> bool {
        self.ring.detail == Detail::Mini || is_dense(scene.servers.len()) || is_busy(scene)
    }

    fn message_glyph(&self, message: &MessageView, wording: Wording, columns: &Columns) -> (Glyph, Shade) {
        let (color, metrics) = (self.color(message.term).line, self.ring.metrics());
        let (is_long, is_terse) = (wording == Wording::Long, wording <= Wording::Icon);
        let is_roomy = is_long && self.ring.shortest_link() >= ROOMY_LINK;
        let shortened = |text: &str| metrics.note.abridged(text, REQUEST_WIDTH_MAX);
        let text = match (&message.cargo, message.kind) {
            (Cargo::Entry { entry, .. }, kind) => {
                let detail = self.ring.detail.max(Detail::Compact);
                let mut chip = self.column_chip(entry, detail, columns, detail.metrics().card_width * COLUMN_SHARE_MAX);
                chip.is_stack = kind != MessageKind::Entries(1);
                return (Glyph::Entry(chip), color);
            }
            (Cargo::Confirms(index, label), _) if !is_terse => {
                let name = self.entry_name(label, *index);
                let text = if is_roomy { self.words(&words::has(&name)) } else { name };
                return (
                    Glyph::Pill(Pill::new(Some(Icon::Tick), text, metrics.note, color)),
                    color,
                );
            }
            _ if wording == Wording::Busy && matches!(message.kind, MessageKind::Request | MessageKind::Answer) => {
                Some(String::new())
            }
            (Cargo::Write(write), _) if is_long => Some(self.words(&words::write(&shortened(write)))),
            (Cargo::Write(write), _) => Some(shortened(write)),
            (Cargo::Read(key), _) => Some(self.words(&words::read(&shortened(key)))),
            (Cargo::Answer(answer), _) => Some(self.answer_words(answer, is_long, REQUEST_WIDTH_MAX)),
            // A trace has its own names for servers, so it cannot use this wording.
            (_, MessageKind::VoteRequest) if is_roomy && !self.is_trace => {
                Some(self.words(&words::vote_for(message.from)))
            }
            (_, MessageKind::VoteRequest | MessageKind::PreVoteRequest) => is_terse.then(|| "?".to_owned()),
            (_, MessageKind::Entries(_)) => None,
            // The icon is enough.
            _ => is_terse.then(String::new),
        };
        kind_glyph(message.kind, text, color, metrics.note, self.lang)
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
            AnswerView::Value { key, value: None } => words::no_value(&short(key)),
        })
    }
}

/// A heavy workload counts as busy even in its quiet moments, so that messages don't keep changing their appearance.
fn is_busy(scene: &Scene) -> bool {
    has_heavy_workload(scene) || scene.messages.len() > BUSY_MESSAGES.max(2 * scene.servers.len())
}

/// The glyph for a kind of message, and the color of its trail. `text` replaces the usual word.
pub(super) fn kind_glyph(
    kind: MessageKind,
    text: Option<String>,
    term: Shade,
    font: Font,
    lang: Lang,
) -> (Glyph, Shade) {
    use MessageKind as M;
    let (icon, word, color): (_, Text, _) = match kind {
        M::Heartbeat => return (Glyph::icon(Icon::Heart, font.size() + 5.0, term), term),
        M::Entries(count) => (None, words::entries(count), term),
        M::Accepted | M::SnapshotReceived => (Some(Icon::Tick), words::ack(), MUTED),
        M::Rejected => (Some(Icon::Cross), words::rejected(), BAD),
        M::VoteRequest => (None, words::vote_request(), term),
        M::VoteGranted => (Some(Icon::Tick), words::vote(), GOOD),
        M::VoteDenied => (Some(Icon::Cross), words::no_vote(), BAD),
        M::PreVoteRequest => (None, words::pre_vote_request(), term),
        M::PreVoteGranted => (Some(Icon::Tick), words::would_vote(), GOOD),
        M::PreVoteDenied => (Some(Icon::Cross), words::would_not_vote(), BAD),
        M::Snapshot => (Some(Icon::Disk), logs::snapshot(), term),
        M::TimeoutNow => (Some(Icon::Handoff), words::take_over(), term),
        M::Request => (None, words::request(), INK),
        M::Answer => (Some(Icon::Tick), words::reply(), INK),
        M::RequestRejected => (Some(Icon::Cross), words::retry(), INK),
    };
    let text = text.unwrap_or_else(|| word.text(lang));
    // A request has no icon of its own.
    let icon = icon.or(text.is_empty().then_some(Icon::Dots));
    let is_pre_vote = matches!(kind, M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied);
    let pill = Pill {
        is_filled: matches!(kind, M::VoteGranted | M::VoteDenied | M::Request),
        dash: if is_pre_vote { Dash::Dashed } else { Dash::Solid },
        font: font.with_weight(color != MUTED),
        ..Pill::new(icon, text, font, color)
    };
    (Glyph::Pill(pill), color)
}

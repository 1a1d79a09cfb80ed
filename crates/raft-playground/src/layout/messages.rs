//! Messages in flight: where each one is, and which one the pointer is on.

use super::{Point, Ring, SERVERS_MAX, client_center, share};
use crate::model::{Actor, MessageView};

/// Distance of messages from the line between two servers, so that the two directions do not collide.
const LANE_OFFSET: f64 = 8.0;

/// The share of the gap between two servers that a message skips. Time often stops just as a server broadcasts, and the
/// messages would otherwise pile up on it.
const HEAD_START: f64 = 0.4;

/// Keeps an arriving message off the receiver's timer and disk badge.
const ARRIVAL_GAP: f64 = 8.0;

/// How close to a message the pointer must be to hit it.
pub const MESSAGE_REACH: f64 = 24.0;
/// How far a message may have moved since the user aimed at it.
const STRETCH_MAX: f64 = 36.0;
/// Distance between the centre of a client and the ends of its messages' paths.
const CLIENT_EDGE: f64 = 26.0;
/// Dragging can make a message take at most this many times as long.
const HELD_BACK_TIMES_MAX: f64 = 20.0;

/// The minimum length of a message's path between a server and a client, when labels take up the rest.
const CLIENT_PATH_MIN: f64 = 30.0;

/// The box around a server's or client's label, relative to its centre, padded by half a message.
struct LabelBox {
    x: (f64, f64),
    y: (f64, f64),
}

/// The position and opacity of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessagePose {
    pub at: Point,
    pub opacity: f64,
}

impl Ring {
    /// Where a message is at a time. It moves to the edge of its receiver, on the right-hand side of the line between the
    /// servers.
    pub fn message(&self, message: &MessageView, now_us: u64) -> MessagePose {
        self.message_along(message, share(now_us, message.sent_us, message.arrives_us))
    }

    /// Where a message is after this share of its path.
    fn message_along(&self, message: &MessageView, way: f64) -> MessagePose {
        let (from, to) = self.path(message);
        // A lost message fades and falls off its path.
        let fallen = if message.lost {
            ((way - 0.35) * 6.0).clamp(0.0, 1.0)
        } else {
            0.0
        };
        let at = Point {
            x: from.x + (to.x - from.x) * way,
            y: from.y + (to.y - from.y) * way + 22.0 * fallen * fallen,
        };
        let opacity = 1.0 - fallen;
        MessagePose { at, opacity }
    }

    /// The start and the end of a message's path.
    pub fn path(&self, message: &MessageView) -> (Point, Point) {
        let (from, to) = message.ends();
        let ((from, from_edge), (to, to_edge)) = (self.endpoint(from), self.endpoint(to));
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let length = (dx * dx + dy * dy).sqrt().max(1.0);
        let (dx, dy) = (dx / length, dy / length);
        let (from_edge, to_edge) = match message.ends() {
            (Actor::Client(client), Actor::Server(server)) => {
                self.clear_of_labels((client, from_edge), (server, to_edge), (dx, dy), LANE_OFFSET, length)
            }
            (Actor::Server(server), Actor::Client(client)) => {
                let ends =
                    self.clear_of_labels((client, to_edge), (server, from_edge), (-dx, -dy), -LANE_OFFSET, length);
                (ends.1, ends.0)
            }
            _ => (
                from_edge + HEAD_START * (length - from_edge - to_edge).max(0.0),
                to_edge + ARRIVAL_GAP,
            ),
        };
        let beside = |from: Point, along: f64| Point {
            x: from.x + dx * along - dy * LANE_OFFSET,
            y: from.y + dy * along + dx * LANE_OFFSET,
        };
        (beside(from, from_edge), beside(to, -to_edge))
    }

    /// How far from a client and a server their messages start and end, so that they don't cover the labels while
    /// playback is paused on a request. `way` is the direction from the client to the server.
    fn clear_of_labels(
        &self,
        (client, client_edge): (u64, f64),
        (server, server_edge): (u64, f64),
        way: (f64, f64),
        lane: f64,
        length: f64,
    ) -> (f64, f64) {
        let beside = (-way.1 * lane, way.0 * lane);
        let client_edge =
            LabelBox::below_client(client).map_or(client_edge, |it| it.exit_distance(beside, way, client_edge));
        let words = LabelBox::above_server(server, self);
        let clear = words.map_or(server_edge, |it| {
            it.exit_distance(beside, (-way.0, -way.1), server_edge)
        });
        let room = length - client_edge - CLIENT_PATH_MIN;
        (client_edge, clear.min(room).max(server_edge))
    }

    /// The centre of a server or client, and the distance from it at which messages begin and end.
    fn endpoint(&self, who: Actor) -> (Point, f64) {
        match who {
            Actor::Client(client) => (client_center(client), CLIENT_EDGE),
            Actor::Server(server) => (self.center(server), self.radius + 14.0),
            Actor::Cluster => unreachable!("messages are from and to somebody"),
        }
    }

    /// The message nearest to a point, and its distance. Users aim at where a message was a moment ago, so the distance
    /// is measured to the stretch of path that it covered in the last `moved_us`, up to a limit.
    pub fn nearest_message<'a>(
        &self,
        messages: impl Iterator<Item = &'a MessageView>,
        now_us: u64,
        moved_us: u64,
        point: Point,
    ) -> Option<(&'a MessageView, f64)> {
        let visible = messages.filter_map(|message| {
            let now = self.message(message, now_us);
            let before = self.message(message, now_us.saturating_sub(moved_us)).at;
            let (dx, dy) = (before.x - now.at.x, before.y - now.at.y);
            let length = (dx * dx + dy * dy).sqrt().max(1.0);
            let stretch = length.min(STRETCH_MAX);
            let along = ((point.x - now.at.x) * dx + (point.y - now.at.y) * dy) / length;
            // Not `clamp`: its panic message would bring float formatting into the page.
            let along = along.max(0.0).min(stretch) / length;
            let (x, y) = (now.at.x + dx * along - point.x, now.at.y + dy * along - point.y);
            (now.opacity > 0.0).then(|| (message, (x * x + y * y).sqrt()))
        });
        visible.min_by(|(_, one), (_, other)| one.total_cmp(other))
    }

    /// The delay with which the message would now be where it was dragged, back along its path. 0 if it was dragged
    /// forward.
    pub fn held_back_us(&self, message: &MessageView, now_us: u64, point: Point) -> u64 {
        let (from, to) = self.path(message);
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let along = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy).max(1.0);
        let way = share(now_us, message.sent_us, message.arrives_us);
        let gone_us = now_us.saturating_sub(message.sent_us);
        let takes_us = gone_us as f64 / along.max(way / HELD_BACK_TIMES_MAX);
        (takes_us as u64).saturating_sub(message.arrives_us - message.sent_us)
    }

    /// The direction from one server to another in degrees, clockwise from the right.
    pub fn heading(&self, from: u64, to: u64) -> f64 {
        180.0 * self.bearing(from, to) as f64 / self.centers.len() as f64
    }

    /// The direction as a number below twice the number of servers. Equal numbers are equal directions.
    pub fn bearing(&self, from: u64, to: u64) -> u64 {
        let servers = self.centers.len() as u64;
        // A chord is perpendicular to the bisector of the directions of its ends.
        let across = from + to - 2;
        let back = if from < to { 0 } else { servers };
        (across + back) % (2 * servers)
    }
}

impl LabelBox {
    /// The pending request or the last answer. Only the first two clients have room for it.
    fn below_client(client: u64) -> Option<LabelBox> {
        let x = match client {
            1 => (-66.0, 33.0),
            2 => (-33.0, 66.0),
            _ => return None,
        };
        Some(LabelBox { x, y: (8.0, 54.0) })
    }

    fn above_server(server: u64, ring: &Ring) -> Option<LabelBox> {
        let has_words = ring.centers.len() <= SERVERS_MAX && ring.label_above(server);
        let (aside, height) = (ring.label_aside(server), if ring.is_dense() { 75.0 } else { 66.0 });
        has_words.then_some(LabelBox {
            x: (aside - 75.0, aside + 75.0),
            y: (-ring.radius - height, -ring.radius - 2.0),
        })
    }

    /// The distance at which a ray leaves the label's box, or `edge` if it misses the box.
    fn exit_distance(&self, beside: (f64, f64), way: (f64, f64), edge: f64) -> f64 {
        let span = |(least, most): (f64, f64), from: f64, step: f64| {
            let step = if step.abs() < 1e-6 { 1e-6 } else { step };
            let (one, other) = ((least - from) / step, (most - from) / step);
            (one.min(other), one.max(other))
        };
        let (x, y) = (span(self.x, beside.0, way.0), span(self.y, beside.1, way.1));
        let (enters, leaves) = (x.0.max(y.0), x.1.min(y.1));
        if enters < leaves { leaves.max(edge) } else { edge }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::MessageKind;

    fn message(from: u64, to: u64) -> MessageView {
        MessageView {
            id: 1,
            from,
            to,
            term: 1,
            kind: MessageKind::Heartbeat,
            sent_us: 1_000,
            arrives_us: 2_000,
            lost: false,
            text: playground_text::controls::title(),
        }
    }

    #[test]
    fn a_message_starts_clear_of_its_sender_and_ends_at_its_receiver() {
        let ring = Ring::new(5);
        let (from, to) = (ring.center(1), ring.center(3));
        let distance = |a: Point, b: Point| (a.x - b.x).hypot(a.y - b.y);
        let start = ring.message(&message(1, 3), 1_000).at;
        let end = ring.message(&message(1, 3), 2_000).at;
        assert!(distance(start, from) > 2.0 * ring.radius && distance(start, from) < distance(start, to));
        assert!(distance(end, to) > ring.radius && distance(end, to) < ring.radius + 28.0);
        // Before it is sent and after it arrives, it stays at the ends of its path.
        assert_eq!(ring.message(&message(1, 3), 0).at, start);
        assert_eq!(ring.message(&message(1, 3), 9_000).at, end);
    }

    #[test]
    fn client_messages_avoid_the_clients_label() {
        for servers in 3..=SERVERS_MAX {
            let ring = Ring::new(servers);
            for server in 1..=servers as u64 {
                let request = MessageView {
                    kind: MessageKind::Request,
                    ..message(1, server)
                };
                let answer = MessageView {
                    kind: MessageKind::Answer,
                    ..message(server, 1)
                };
                let client = client_center(1);
                for at in [ring.message(&request, 1_000).at, ring.message(&answer, 2_000).at] {
                    // "x=1 …" below the client, and half a message.
                    let (x, y) = (at.x - client.x, at.y - client.y);
                    assert!(
                        !((-60.0..27.0).contains(&x) && (14.0..48.0).contains(&y)),
                        "S{server} of {servers}: {x} {y}"
                    );
                }
                assert!(ring.message(&request, 2_000).at != ring.message(&request, 1_000).at);
            }
        }
    }

    #[test]
    fn opposite_messages_use_separate_lanes() {
        let ring = Ring::new(5);
        let there = ring.message(&message(2, 5), 1_500).at;
        let back = ring.message(&message(5, 2), 1_500).at;
        assert!((there.x - back.x).hypot(there.y - back.y) > LANE_OFFSET);
    }

    #[test]
    fn labels_avoid_the_links_in_a_ring_of_five() {
        let ring = Ring::new(5);
        for server in 1..=5 {
            let Point { x, y } = ring.center(server);
            let exit_distance = if ring.label_above(server) { -1.0 } else { 1.0 };
            // Two lines of text, as wide as on a phone, and space for a message.
            let (half_width, near, far) = (60.0 + LANE_OFFSET, 52.0, 92.0);
            for (a, b) in ring.links() {
                for step in 0..=200 {
                    let along = f64::from(step) / 200.0;
                    let (dx, dy) = (a.x + (b.x - a.x) * along - x, a.y + (b.y - a.y) * along - y);
                    let inside = dx.abs() < half_width && (near..far).contains(&(dy * exit_distance));
                    assert!(!inside, "S{server}");
                }
            }
        }
    }

    #[test]
    fn a_message_that_will_be_lost_fades_out_halfway() {
        let ring = Ring::new(3);
        let lost = MessageView {
            lost: true,
            ..message(1, 2)
        };
        assert_eq!(ring.message(&lost, 1_200).opacity, 1.0);
        assert_eq!(ring.message(&lost, 1_600).opacity, 0.0);
        assert_eq!(ring.message(&message(1, 2), 1_600).opacity, 1.0);
    }

    #[test]
    fn a_lost_message_falls_off_its_path() {
        let ring = Ring::new(3);
        let lost = MessageView {
            lost: true,
            ..message(1, 2)
        };
        let (kept, lost) = (ring.message(&message(1, 2), 1_480).at, ring.message(&lost, 1_480).at);
        assert!(lost.x == kept.x && lost.y > kept.y + 5.0);
    }

    #[test]
    fn the_nearest_message_is_found() {
        let ring = Ring::new(5);
        let both = [message(1, 3), MessageView { id: 2, ..message(1, 4) }];
        let at = ring.message(&both[1], 1_500).at;
        let near = Point {
            x: at.x + 3.0,
            y: at.y - 4.0,
        };
        let (found, distance) = ring.nearest_message(both.iter(), 1_500, 0, near).unwrap();
        assert_eq!(found.id, 2);
        assert!((distance - 5.0).abs() < 1e-9);
        assert_eq!(ring.nearest_message([].iter(), 1_500, 0, near), None);
    }

    #[test]
    fn a_moving_message_is_found_where_it_was_a_moment_ago() {
        let ring = Ring::new(5);
        let moving = [message(1, 3)];
        let distance = |at_us, moved_us| {
            let point = ring.message(&moving[0], at_us).at;
            ring.nearest_message(moving.iter(), 1_500, moved_us, point).unwrap().1
        };
        assert!(distance(1_450, 0) > 5.0);
        assert!(distance(1_450, 100) < 1e-6);
        // A message is not hit ahead of its position, or far behind it.
        assert!(distance(1_550, 100) > 5.0);
        assert!(distance(1_100, 500) > 20.0);
    }

    #[test]
    fn a_message_that_has_faded_is_not_found() {
        let lost = MessageView {
            lost: true,
            ..message(1, 2)
        };
        let ring = Ring::new(3);
        let at = ring.message(&lost, 1_600).at;
        assert_eq!(ring.nearest_message([lost].iter(), 1_600, 0, at), None);
    }

    #[test]
    fn drag_delay_matches_the_pointer() {
        let ring = Ring::new(5);
        let dragged = message(1, 3);
        let quarter = ring.message(&dragged, 1_250).at;
        let by_us = ring.held_back_us(&dragged, 1_500, quarter);
        assert!(
            by_us.abs_diff(1_000) <= 2,
            "half of the time for a quarter of the way: {by_us}"
        );
        let late = MessageView {
            arrives_us: dragged.arrives_us + by_us,
            ..dragged.clone()
        };
        let at = ring.message(&late, 1_500).at;
        assert!((at.x - quarter.x).hypot(at.y - quarter.y) < 0.5);
        // Dragging forward has no effect, and the delay is bounded.
        assert_eq!(ring.held_back_us(&dragged, 1_500, ring.center(3)), 0);
        assert_eq!(ring.held_back_us(&dragged, 1_500, ring.center(1)), 19_000);
    }
}

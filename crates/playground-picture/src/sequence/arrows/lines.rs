//! Draws the lines and tips of arrows.
//!
//! A request is solid and a reply is dashed. A message ends in a filled head if it has arrived, in an open head if it
//! is in flight, and otherwise in a cross. The messages of a broadcast either share one line or form a *fan*: one line
//! for each receiver, with the longest on top.

use playground_model::MessageKind;
use playground_model::sequence::{Fate, Item, Message};

use super::{DOT_RADIUS, DOTTED_OPACITY, LEFT, RIGHT};
use crate::layout::{Point, Rect};
use crate::palette::{BAD, GOOD, INK, MUTED, STAGE, Shade};
use crate::sequence::canvas::Canvas;
use crate::sequence::walls::WALL_WIDTH;
use crate::shape::{self, Dash, Pen, Shape};

const LINE_WIDTH: f64 = 1.4;
const HEAD_LENGTH: f64 = 8.0;
const CROSS_RADIUS: f64 = 4.0;
/// The space between a tip and the lifeline or wall that it points at.
const TIP_GAP: f64 = 2.0;
/// The distance between the lines of a fan.
const FAN_PITCH: f64 = 11.0;
/// How far before its receiver a message stops, as a share of the distance between lifelines.
const LOST_SHORTFALL: f64 = 0.2;
const IN_FLIGHT_SHORTFALL: f64 = 0.3;
/// The opening through which a message passes a wall, as a client's message can.
const OPENING_WIDTH: f64 = WALL_WIDTH + 2.0;
const OPENING_HEIGHT: f64 = 16.0;

impl Canvas<'_> {
    pub(super) fn lines_and_tips(&self, messages: &[&Message], start: Point) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for message in messages {
            self.draw_message_line(message, messages, start, &mut shapes);
        }
        shapes
    }

    fn draw_message_line(&self, message: &Message, broadcast: &[&Message], start: Point, shapes: &mut Vec<Shape>) {
        let offset = self.offset_in_fan(message, broadcast);
        let y = start.y + offset;
        self.draw_wall_openings(message, y, shapes);

        let bend = Point::new(start.x, y);
        let end = self.before_receiver(message, self.shortfall(message), y);
        let branches_off = offset > 0.0;
        let starts_on_lifeline = start.x == self.lifeline_x(message.from);
        if branches_off && starts_on_lifeline {
            let dot = shape::circle(bend, DOT_RADIUS);
            shapes.push(Shape::filled(dot, self.arrow_color(message)));
        }
        // A shared line is drawn only once, for the message that goes farthest.
        if branches_off || self.count_farther(message, broadcast) == 0 {
            let line = shape::polyline([start, bend, end]);
            shapes.push(Shape::stroked(line, self.arrow_pen(message)));
        }
        self.draw_tip(message, end, shapes);
    }

    /// A wall shows a partition. A message that no wall stops gets an opening in each wall that it crosses.
    fn draw_wall_openings(&self, message: &Message, y: f64, shapes: &mut Vec<Shape>) {
        if self.wall_against(message).is_some() {
            return;
        }
        for x in self.walls_across(message) {
            let opening = Rect::around(Point::new(x, y), OPENING_WIDTH, OPENING_HEIGHT);
            shapes.push(Shape::filled(shape::rounded(opening, 0.0), STAGE));
        }
    }

    /// The distance between the end of a message's line and its receiver's lifeline.
    fn shortfall(&self, message: &Message) -> f64 {
        if let Some(wall) = self.wall_against(message) {
            return (self.lifeline_x(message.to) - wall).abs() + WALL_WIDTH + TIP_GAP;
        }
        match message.end {
            Some((_, Fate::Arrived)) => HEAD_LENGTH,
            Some((_, Fate::ReceiverDown | Fate::ReceiverStopped)) => CROSS_RADIUS + TIP_GAP,
            Some((_, Fate::Lost)) => LOST_SHORTFALL * self.pitch,
            None => IN_FLIGHT_SHORTFALL * self.pitch,
        }
    }

    fn before_receiver(&self, message: &Message, distance: f64, y: f64) -> Point {
        Point::new(self.lifeline_x(message.to) - self.direction_of(message) * distance, y)
    }

    fn draw_tip(&self, message: &Message, end: Point, shapes: &mut Vec<Shape>) {
        let color = self.arrow_color(message);
        let direction = Point::new(self.direction_of(message), 0.0);
        match message.end {
            Some((_, Fate::Arrived)) => {
                let head = shape::arrowhead(self.before_receiver(message, TIP_GAP, end.y), direction, HEAD_LENGTH);
                shapes.push(Shape::filled(shape::polygon(head), color));
            }
            Some((_, Fate::ReceiverStopped)) => {
                shapes.push(Shape::stroked(shape::cross(end, CROSS_RADIUS), Pen::new(MUTED, 2.0)));
            }
            Some(_) => shapes.push(Shape::stroked(shape::cross(end, CROSS_RADIUS), Pen::new(BAD, 2.0))),
            None => {
                let pen = Pen::new(color, LINE_WIDTH);
                let [tip, one, other] = shape::arrowhead(end, direction, HEAD_LENGTH - 1.0);
                shapes.push(Shape::stroked(shape::polyline([one, tip, other]), pen));
                // A dotted line shows the rest of the way.
                if self.wall_against(message).is_none() && !self.is_overtaken(message) {
                    let rest = shape::polyline([end + direction * 4.0, Point::new(self.lifeline_x(message.to), end.y)]);
                    shapes.push(Shape::stroked(rest, pen.with(Dash::Dotted)).faded(DOTTED_OPACITY));
                }
            }
        }
    }

    /// Whether the receiver of a message in flight has a new role or term by now. The message must not seem to arrive
    /// before that.
    pub(super) fn is_overtaken(&self, message: &Message) -> bool {
        self.subject.sequence.items.iter().any(|item| match item {
            Item::Change(change) => change.at > message.sent && change.actor == message.to && change.standing.is_some(),
            Item::Sent(_) | Item::Band(_) => false,
        })
    }

    /// The distance between a broadcast's highest and lowest line.
    pub(super) fn fan_height(&self, broadcast: &[&Message]) -> f64 {
        let offsets = broadcast.iter().map(|message| self.offset_in_fan(message, broadcast));
        offsets.fold(0.0, f64::max)
    }

    /// How far a message's line is below its broadcast's highest. An example always has a fan, because one line with
    /// several heads can be read as a relay. Elsewhere, the messages to one side share a line unless one of them fails.
    fn offset_in_fan(&self, message: &Message, broadcast: &[&Message]) -> f64 {
        let side = self.direction_of(message);
        let mut on_side = broadcast.iter().filter(|other| self.direction_of(other) == side);
        let has_failed = |other: &&Message| other.end.is_some_and(|(_, fate)| fate != Fate::Arrived);
        if self.subject.example.is_none() && !on_side.any(has_failed) {
            return 0.0;
        }

        // The shorter side begins one line lower, or the two sides would look like a single arrow with two heads.
        let is_right_longer = self.longest_toward(RIGHT, broadcast) >= self.longest_toward(LEFT, broadcast);
        let longer_side = if is_right_longer { RIGHT } else { LEFT };
        let lines_above = self.count_farther(message, broadcast) + usize::from(side != longer_side);
        FAN_PITCH * lines_above as f64
    }

    /// The length of a broadcast's longest arrow to one side, or 0 if it has none.
    fn longest_toward(&self, side: f64, broadcast: &[&Message]) -> f64 {
        let length = |message: &&Message| side * (self.lifeline_x(message.to) - self.lifeline_x(message.from));
        broadcast.iter().map(length).fold(0.0, f64::max)
    }

    /// How many messages of a broadcast go beyond this one's receiver.
    fn count_farther(&self, message: &Message, broadcast: &[&Message]) -> usize {
        let distances = broadcast
            .iter()
            .map(|other| self.lifeline_x(other.to) - self.lifeline_x(message.to));
        distances
            .filter(|distance| distance * self.direction_of(message) > 0.0)
            .count()
    }

    pub(super) fn arrow_pen(&self, message: &Message) -> Pen {
        let dash = if message.content.kind.is_reply() {
            Dash::Dashed
        } else {
            Dash::Solid
        };
        Pen::new(self.arrow_color(message), LINE_WIDTH).with(dash)
    }

    pub(super) fn arrow_color(&self, message: &Message) -> Shade {
        match message.content.kind {
            kind if kind.is_refusal() => BAD,
            MessageKind::VoteGranted | MessageKind::PreVoteGranted if message.content.bare_name.is_none() => GOOD,
            // An answer can be stale, so it is not green.
            MessageKind::Request | MessageKind::Answer => INK,
            _ => self.term_color(message.content.term.unwrap_or(0)).line,
        }
    }
}

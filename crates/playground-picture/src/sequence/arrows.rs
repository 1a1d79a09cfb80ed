//! Draws the rows of a sequence diagram that have arrows.
//!
//! Most messages are *level*: they leave and end in one row, as a horizontal arrow. A *late* message takes two rows,
//! because something else must be drawn in between. [`Canvas::draw_sent`] reserves a *lane* for it, which is a vertical
//! track beside its sender's lifeline. [`Canvas::draw_ended`] later frees the lane and draws the arrow from there.
//!
//! The messages of a broadcast share one label. `wording` decides what the label says, `label_layout` fits it above the
//! arrow, and `lines` draws the lines and their tips.
//!
//! ```text
//! S1            S2
//! o------------>|    a level message
//! o--+          |    a late message leaves, and turns down at its lane's *corner*
//! |  |          |    (other rows)
//! |  +--------->|    the late message ends
//! ```
//!
//! Each row is a [`Part`]: its shapes, the area that they take, and what a click selects.
//!
//! In a diagram with a plot, each receiver of a broadcast has its own arrow, because one line with several heads can be
//! read as a relay.

mod label_layout;
mod lines;
mod wording;

use playground_model::sequence::{Fate, Message, Stamp};
use playground_model::{Actor, Layer};
use playground_text::{Text, sequence as words};

use self::label_layout::{ArrowSpan, LabelLayout};
use self::wording::fate_remark;
use super::canvas::{Canvas, Lane, SPOT_OPACITY, TARGET_HEIGHT_MIN};
use super::labels::fields_line;
use super::rows::reaches_receiver;
use super::{Part, Target};
use crate::layout::{Point, Rect};
use crate::palette::{SPOT, STAGE};
use crate::shape::{self, Dash, Shape};

/// The two sides of a lifeline, as factors for horizontal distances.
const LEFT: f64 = -1.0;
const RIGHT: f64 = 1.0;
/// The space between a label and a lifeline.
const CLEARANCE: f64 = 9.0;
/// The room below a label, with the arrow in its middle.
const ARROW_HEIGHT: f64 = 10.0;
/// A late message runs this far beside its sender's lifeline, and each further one a little farther.
const LANE_OFFSET: f64 = 16.0;
const LANE_PITCH: f64 = 4.0;
const LANES_MAX: u8 = 5;
/// Two vertical lines that are at most this far apart count as the same line.
const SAME_X_TOLERANCE: f64 = 1.0;
/// The extra room below a label that may have an arrowhead or a lost message's cross right under it.
const CROSS_CLEARANCE: f64 = 4.0;
/// The dot at which a message leaves its sender's lifeline.
const DOT_RADIUS: f64 = 3.5;
/// A label's *plate*, its opaque background, extends this far to each side, so that no line is taken for a letter.
const PLATE_MARGIN: f64 = 5.0;
/// An arrow's area extends this far beyond its outer lifelines, and this far above its label.
const SIDE_MARGIN: f64 = 5.0;
const TOP_MARGIN: f64 = 2.0;
/// The opacity of a dotted line that continues an arrow.
const DOTTED_OPACITY: f64 = 0.6;

impl Canvas<'_> {
    /// Draws the row in which messages leave their sender: arrows for the level ones, and lanes for the late ones.
    pub(super) fn draw_sent(&mut self, level: &[&Message], late: &[&Message]) {
        let first = level.first().or(late.first()).expect("a row has a message");
        let start_x = self.lifeline_x(first.from);
        // A client often acts because of what has just happened, so its arrow goes below all of that.
        if first.from.server().is_none() {
            self.begin_row();
        }

        // Don't say "lost" if the label is shared with late messages, which may still arrive.
        let mut part = if level.is_empty() {
            self.blank_row(start_x)
        } else {
            let remark = if late.is_empty() { fate_remark(level) } else { None };
            self.arrows_part(level, start_x, remark)
        };
        part.points
            .extend(level.iter().chain(late).map(|message| (message.from, message.sent)));

        let start = Point::new(start_x, part.y);
        // A late message that was sent before the diagram began gets neither a lane nor a dot.
        let is_sent_in_diagram = !self.subject.was_sent_earlier(first);
        if is_sent_in_diagram {
            self.reserve_lanes(late, start);
        }
        if is_sent_in_diagram || !level.is_empty() {
            part.shapes
                .push(Shape::filled(shape::circle(start, DOT_RADIUS), self.arrow_color(first)));
        }
        self.add(part);
    }

    /// Draws the rows in which late messages of one broadcast end: one for each side of their sender. `is_slow` labels
    /// the messages as delayed, unless there is something else to say about their fate.
    pub(super) fn draw_ended(&mut self, messages: &[&Message], is_slow: bool) {
        let (left, right): (Vec<&Message>, Vec<_>) =
            messages.iter().partition(|message| self.direction_of(message) < 0.0);
        for messages in [left, right] {
            let Some(first) = messages.first() else { continue };
            if self.subject.was_sent_earlier(first) {
                self.draw_ended_without_lane(&messages);
            } else {
                self.draw_ended_from_lane(&messages, is_slow);
            }
        }
    }

    fn draw_ended_from_lane(&mut self, messages: &[&Message], is_slow: bool) {
        // Free the lanes of these messages. They all have the same corner.
        let is_ending = |lane: &mut Lane| messages.iter().any(|message| message.sent == lane.sent);
        let freed = self.lanes.extract_if(.., is_ending).last();
        let Some(Lane { corner, .. }) = freed else { return };

        let remark = fate_remark(messages).or(is_slow.then(words::delayed));
        let part = self.arrows_part(messages, corner.x, remark);

        // Connect the sender to the arrow: sideways to the corner, then down the lane.
        let start = Point::new(self.lifeline_x(messages[0].from), corner.y);
        let path = shape::polyline([start, corner, Point::new(corner.x, part.y)]);
        self.lane_shapes.push(Shape::stroked(path, self.arrow_pen(messages[0])));
        self.add(part);
    }

    /// Draws messages that were sent before the diagram began. Their arrow starts with a dotted stretch.
    fn draw_ended_without_lane(&mut self, messages: &[&Message]) {
        /// The dotted line's length, as a share of the distance between lifelines.
        const DOTTED_SHARE: f64 = 0.2;
        let sender = self.lifeline_x(messages[0].from);
        let start_x = sender + self.direction_of(messages[0]) * DOTTED_SHARE * self.pitch;
        let mut part = self.arrows_part(messages, start_x, Some(words::sent_earlier()));
        let earlier_path = shape::polyline([sender, start_x].map(|x| Point::new(x, part.y)));
        part.shapes
            .push(Shape::stroked(earlier_path, self.arrow_pen(messages[0]).with(Dash::Dotted)).faded(DOTTED_OPACITY));
        self.add(part);
    }

    /// [`LEFT`] or [`RIGHT`], whichever way a message goes.
    fn direction_of(&self, message: &Message) -> f64 {
        (self.lifeline_x(message.to) - self.lifeline_x(message.from)).signum()
    }

    /// Gives late messages that leave at `start` one lane for each side that they go to.
    fn reserve_lanes(&mut self, late: &[&Message], start: Point) {
        for side in [LEFT, RIGHT] {
            let corner = self.nearest_unused_lane(start, side);
            for message in late {
                if self.direction_of(message) == side {
                    let sent = message.sent;
                    self.lanes.push(Lane { sent, corner });
                }
            }
        }
    }

    /// The corner of the nearest lane beside a lifeline. Lanes are shared if none is free.
    fn nearest_unused_lane(&self, start: Point, side: f64) -> Point {
        let corner = |lane: u8| Point::new(start.x + side * (LANE_OFFSET + LANE_PITCH * f64::from(lane)), start.y);
        let is_free = |corner: &Point| {
            self.lanes
                .iter()
                .all(|lane| (lane.corner.x - corner.x).abs() > SAME_X_TOLERANCE)
        };
        (0..LANES_MAX).map(corner).find(is_free).unwrap_or(corner(0))
    }

    /// The row in which messages leave if all of them are late. It has no arrow.
    fn blank_row(&self, x: f64) -> Part {
        let area = self.find_place(x - LANE_OFFSET, x + LANE_OFFSET, ARROW_HEIGHT);
        Part {
            target: None,
            area,
            branches: Vec::new(),
            shapes: Vec::new(),
            text: String::new(),
            points: Vec::new(),
            y: area.center().y,
        }
    }

    /// The labeled arrows of one message or broadcast. `start_x` is the x of the sender's lifeline or of a lane, and
    /// `remark` says what the network has done to the messages.
    fn arrows_part(&self, messages: &[&Message], start_x: f64, remark: Option<Text>) -> Part {
        let first = messages[0];
        let selected = messages
            .iter()
            .find(|message| Some(message.sent.event) == self.subject.sequence.selected);
        let shows_fields = selected.is_some() || self.subject.layers.has(Layer::Fields);
        let fields = if shows_fields {
            fields_line(&first.content)
        } else {
            None
        };
        let wording = self.arrow_wording(messages, remark, fields.as_deref());

        // From top to bottom, the area has the label, the first line, and any further lines of a broadcast.
        let span = self.arrow_span(messages, start_x);
        let label = LabelLayout::new(&wording.label, fields.as_deref(), &span);
        let width = label.width();
        let center_x = self.clamp_center(label.center_x, width);
        let fan_height = self.fan_height(messages);
        let area = self.find_place(
            (span.left - SIDE_MARGIN).min(center_x - width / 2.0),
            (span.right + SIDE_MARGIN).max(center_x + width / 2.0),
            (label.height() + self.arrow_height(messages)).max(TARGET_HEIGHT_MIN) + fan_height,
        );
        let top = area.top + TOP_MARGIN;
        let y = area.bottom() - fan_height - ARROW_HEIGHT / 2.0;

        // Draw from back to front.
        let plate_left = center_x - width / 2.0 - PLATE_MARGIN;
        let plate = Rect::new(plate_left, top, width + 2.0 * PLATE_MARGIN, label.height());
        let mut shapes = self.label_background(plate, messages, start_x);
        label.draw(Point::new(center_x, top), self.arrow_color(first), &mut shapes);
        shapes.extend(self.lines_and_tips(messages, Point::new(start_x, y)));

        // A click selects the message, or the event if the arrow is the operator's. A broadcast keeps its selection.
        let target = match (first.from, first.to) {
            (Actor::Operator, _) | (_, Actor::Operator) => Target::Event(first.sent.event),
            _ => Target::Message(selected.unwrap_or(&first).sent.event),
        };
        Part {
            target: Some(target),
            area,
            branches: self.click_areas(messages, area),
            shapes,
            text: wording.spoken,
            points: arrivals(messages),
            y,
        }
    }

    /// The horizontal room for a label. While lanes are in use, the label keeps farther from the lifelines.
    fn arrow_span(&self, messages: &[&Message], start_x: f64) -> ArrowSpan {
        let sender = self.lifeline_x(messages[0].from);
        let receivers = || messages.iter().map(|message| self.lifeline_x(message.to));
        let starts_beside_sender = (start_x - sender).abs() > SAME_X_TOLERANCE;
        let has_lanes = !self.lanes.is_empty() || starts_beside_sender;
        ArrowSpan {
            sender,
            left: receivers().fold(sender, f64::min),
            right: receivers().fold(sender, f64::max),
            pitch: self.pitch,
            clearance: if has_lanes { CLEARANCE + LANE_OFFSET } else { CLEARANCE },
        }
    }

    /// The room below a label, including the clearance for any cross or arrowhead along the line.
    fn arrow_height(&self, messages: &[&Message]) -> f64 {
        let all_arrive = messages
            .iter()
            .all(|message| matches!(message.end, Some((_, Fate::Arrived))));
        // In an example, each message of a broadcast has its own line. Elsewhere, one line can have several arrowheads.
        let has_one_tip_per_line = messages.len() == 1 || self.subject.example.is_some();
        if all_arrive && has_one_tip_per_line {
            ARROW_HEIGHT
        } else {
            ARROW_HEIGHT + CROSS_CLEARANCE
        }
    }

    /// A plate that hides the vertical lines behind a label, if there are any.
    fn label_background(&self, plate: Rect, messages: &[&Message], start_x: f64) -> Vec<Shape> {
        const LINE_HALF_WIDTH: f64 = 2.0;
        const RADIUS: f64 = 3.0;
        let lifelines = self.lifelines.iter().map(|&actor| self.lifeline_x(actor));
        let lanes = self.lanes.iter().map(|lane| lane.corner.x);
        let walls = self.walls.positions.iter().copied();
        let mut lines = lifelines.chain(lanes).chain(walls).chain([start_x]);
        let covered = plate.left - LINE_HALF_WIDTH..plate.right() + LINE_HALF_WIDTH;

        let mut shapes = Vec::new();
        if lines.any(|x| covered.contains(&x)) {
            shapes.push(Shape::filled(shape::rounded(plate, RADIUS), STAGE));
            // The plate also hides the arrow's highlight, so it gets one of its own.
            if messages.iter().any(|message| self.is_marked(message.sent)) {
                shapes.push(Shape::filled(shape::rounded(plate, RADIUS), SPOT).faded(SPOT_OPACITY));
            }
        }
        shapes
    }

    /// The area to click for each message of a broadcast, with the event that sent it. It is the gap just before the
    /// message's receiver.
    fn click_areas(&self, messages: &[&Message], area: Rect) -> Vec<(Rect, u64)> {
        if messages.len() == 1 {
            return Vec::new();
        }
        let click_area = |message: &&Message| {
            let center = Point::new(
                self.lifeline_x(message.to) - self.direction_of(message) * self.pitch / 2.0,
                area.center().y,
            );
            (Rect::around(center, self.pitch, area.height), message.sent.event)
        };
        messages.iter().map(click_area).collect()
    }
}

/// Where and when each message arrives, for those that reach their receiver.
fn arrivals(messages: &[&Message]) -> Vec<(Actor, Stamp)> {
    let mut points = Vec::new();
    for message in messages {
        if reaches_receiver(message)
            && let Some((arrived, _)) = message.end
        {
            points.push((message.to, arrived));
        }
    }
    points
}

//! Draws the lifelines of a sequence diagram: the box with a name at the top of each, and the vertical line below it.

use playground_model::sequence::Standing;
use playground_model::{Actor, Layer, Role};

use super::canvas::{Canvas, PITCH_MIN, Phase};
use super::{HEADS_HEIGHT, Head};
use crate::layout::{Font, Point, Rect};
use crate::palette::{BAD, INK, MUTED, NO_TERM, STAGE, WIRE};
use crate::shape::{self, Dash, Pen, Shape};

const LINE_WIDTH: f64 = 1.2;
const CRASHED_LINE_WIDTH: f64 = 1.5;
const PAUSED_LINE_WIDTH: f64 = 2.5;
const LEADER_LINE_WIDTH: f64 = 4.0;

const HEAD_FONT: Font = Font::bold(13.0);
const FONT_SIZE_MIN: f64 = 11.0;
const BOX_HEIGHT: f64 = 28.0;
const BOX_WIDTH_MIN: f64 = 52.0;
/// The corner radius of a client's or the operator's box. A server's box has fully rounded ends.
const CLIENT_CORNER_RADIUS: f64 = 3.0;
/// The least space between two boxes.
const BOX_GAP: f64 = 6.0;
/// The usual and the least padding around a name, on both sides together.
const PADDING: f64 = 28.0;
const PADDING_MIN: f64 = 10.0;

impl Canvas<'_> {
    /// The box with a lifeline's name. If the name is too wide, tries its short form, then a smaller font, and finally
    /// cuts out its middle.
    pub(super) fn lifeline_head(&self, actor: Actor) -> Head {
        let name = self.subject.name_of(actor, &self.lifelines);
        let name_width_max = self.head_width_max() - PADDING_MIN;
        let short_name = self.subject.short_name_of(actor, &self.lifelines);
        let chosen_name = if HEAD_FONT.width(&name) <= name_width_max {
            &name
        } else {
            &short_name
        };
        let font = HEAD_FONT.shrunk_for(chosen_name, name_width_max, FONT_SIZE_MIN);
        let label = font.abridged(chosen_name, name_width_max);

        // Fit the box around the label. A wide label gets less padding.
        let center = Point::new(self.lifeline_x(actor), HEADS_HEIGHT / 2.0 + 1.0);
        let box_width = (font.width(&label) + PADDING)
            .max(BOX_WIDTH_MIN)
            .min(name_width_max + PADDING_MIN);
        let area = Rect::around(center, box_width, BOX_HEIGHT);
        let corner_radius = if actor.server().is_some() {
            BOX_HEIGHT / 2.0
        } else {
            CLIENT_CORNER_RADIUS
        };
        let outline = shape::rounded(area, corner_radius);

        // The boxes have their own strip above the diagram. A short line joins each box to its lifeline below.
        let connector = shape::polyline([center, Point::new(center.x, HEADS_HEIGHT)]);
        Head {
            actor,
            name,
            area,
            shapes: vec![
                Shape::stroked(connector, Pen::new(WIRE, LINE_WIDTH)),
                Shape::path(outline, Some(STAGE), Some(Pen::new(INK, LINE_WIDTH))),
                Shape::text(label, center, font, INK),
            ],
        }
    }

    /// How wide a box can be without crowding its neighbors or crossing the diagram's left edge. `pitch` is the
    /// distance between lifelines, and a box can always be as wide as at the smallest pitch.
    fn head_width_max(&self) -> f64 {
        let between_neighbors = self.pitch - BOX_GAP;
        let within_left_edge = 2.0 * (self.first_x - self.left);
        between_neighbors
            .min(within_left_edge)
            .max(self.pitch.min(PITCH_MIN) - BOX_GAP)
    }

    /// The vertical line. A server's line has one segment for each *phase*, a period in which its role, term and pause
    /// state stay the same. There is no line before the server is added.
    pub(super) fn lifeline_shapes(&self, actor: Actor, bottom: f64) -> Vec<Shape> {
        let line = |from: f64, to: f64| shape::polyline([from, to].map(|y| Point::new(self.lifeline_x(actor), y)));
        if actor.server().is_none() {
            return vec![Shape::stroked(line(0.0, bottom), Pen::new(WIRE, LINE_WIDTH))];
        }

        let mut shapes = Vec::new();
        let mut phases = self.phases.iter().filter(|phase| phase.actor == actor).peekable();
        while let Some(phase) = phases.next() {
            let end = phases.peek().map_or(bottom, |next| next.top);
            shapes.push(Shape::stroked(line(phase.top, end), self.phase_pen(phase)));
        }
        shapes
    }

    /// A line is dashed while its server is paused, dotted while it is down, and thick and colored while it leads.
    fn phase_pen(&self, phase: &Phase) -> Pen {
        let Standing { role, term } = phase.standing;
        let color = if term == 0 {
            NO_TERM.line
        } else {
            self.term_color(term).line
        };
        match role {
            _ if phase.is_paused => Pen::new(MUTED, PAUSED_LINE_WIDTH).with(Dash::Dashed),
            Role::Crashed => Pen::new(BAD, CRASHED_LINE_WIDTH).with(Dash::Dotted),
            Role::Stopped => Pen::new(MUTED, CRASHED_LINE_WIDTH).with(Dash::Dotted),
            Role::Leader if self.subject.layers.has(Layer::Leader) => Pen::new(color, LEADER_LINE_WIDTH),
            _ => Pen::new(WIRE, LINE_WIDTH),
        }
    }
}

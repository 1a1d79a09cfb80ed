//! The state of a sequence diagram while it is drawn, and the rule by which its parts are placed.
//!
//! The lifelines are evenly spaced. A *part* is an arrow, a badge, a band or a table. Parts are added in order, and
//! each goes as high as it can: below every part that shares some of its width, and no higher than the previous part.
//! Parts on different lifelines can thus share a row.
//!
//! A *badge* marks a change on one lifeline, and a *band* spans the diagram. A *wall* is a vertical bar between
//! lifelines that shows a partition. The *window* is the visible height of a diagram that scrolls. Lengths are in
//! pixels, and y grows downward.

use playground_model::label::Labels;
use playground_model::sequence::{Stamp, Standing};
use playground_model::states::States;
use playground_model::{Actor, Layer};
use playground_text::{Text, trace};

use super::state_rows::{StateRow, state_rows};
use super::walls::Walls;
use super::{Part, Subject, Target};
use crate::layout::{Font, Point, Rect};
use crate::palette::{MUTED, SPOT, STAGE, Shade, TermColor, term_color};
use crate::shape::{self, Shape};

pub(super) const FONT: Font = Font::regular(13.0);
pub(super) const SMALL_FONT: Font = Font::regular(11.0);

/// The limits on the *pitch*, which is the distance between neighboring lifelines.
pub(super) const PITCH_MIN: f64 = 62.0;
const PITCH_MAX: f64 = 300.0;
/// The pitch can go down to this if that avoids scrolling, as with five servers and two clients on a phone.
const SQUEEZED_PITCH: f64 = 47.0;
/// The room that the two outer lifelines need beside them together: half a badge each.
const OUTER_ROOM: f64 = 130.0;
/// The room for the rows' headings, left of the first server's cells.
const HEADINGS_WIDTH: f64 = 48.0;
/// The margin for the captions' numbers.
const GUTTER: f64 = 24.0;
/// Whatever can be clicked is at least this high.
pub(super) const TARGET_HEIGHT_MIN: f64 = 24.0;
/// The opacity of a highlight, whose color is [`SPOT`]. The lifelines show through it.
pub(super) const SPOT_OPACITY: f64 = 0.8;
/// The empty space at the diagram's left and right edges.
pub(super) const MARGIN: f64 = 4.0;

/// A stretch of a server's lifeline with one look. It lasts until that server's next phase.
#[derive(Clone, Copy)]
pub(super) struct Phase {
    pub(super) actor: Actor,
    pub(super) top: f64,
    pub(super) is_paused: bool,
    pub(super) standing: Standing,
}

/// A vertical track beside a lifeline, for a message that is sent in one row and ends in a later one.
pub(super) struct Lane {
    /// Identifies the message.
    pub(super) sent: Stamp,
    /// Where the message turns downward.
    pub(super) corner: Point,
}

/// A diagram that is being drawn from top to bottom. Each part is first given a place ([`Canvas::find_place`]) and then
/// added. The lifelines and walls are drawn last, behind the parts, because only then are their ends known.
pub(super) struct Canvas<'a> {
    pub(super) subject: Subject<'a>,
    pub(super) lifelines: Vec<Actor>,
    /// The distance between lifelines.
    pub(super) pitch: f64,
    /// The extra space between two rows.
    pub(super) spacing: f64,
    /// The extra height of a table's cells. It is proportional to `spacing`, so tables stretch along with the rows.
    pub(super) cell_growth: f64,
    /// Whether there are tables of states.
    has_states: bool,
    /// The first lifeline's position.
    pub(super) first_x: f64,
    /// The edges of what the parts can use.
    pub(super) left: f64,
    pub(super) right: f64,
    pub(super) parts: Vec<Part>,
    /// No later part is higher than this, so that time never seems to run up.
    pub(super) top_min: f64,
    /// The phases of all servers, from top to bottom.
    pub(super) phases: Vec<Phase>,
    /// The lanes in use.
    pub(super) lanes: Vec<Lane>,
    /// The lines along the lanes that have been freed.
    pub(super) lane_shapes: Vec<Shape>,
    pub(super) walls: Walls,
}

impl<'a> Canvas<'a> {
    /// An empty diagram with its lifelines spread across `width`. It gets wider if they do not fit.
    pub(super) fn new(
        subject: Subject<'a>,
        lifelines: Vec<Actor>,
        width: f64,
        spacing: f64,
        has_states: bool,
    ) -> Canvas<'a> {
        let left = MARGIN + if subject.numbers_captions() { GUTTER } else { 0.0 };
        let count = lifelines.len().max(1) as f64;

        // The headings of a table of states need room to the left of the first server.
        let begins_with_server = lifelines.first().is_some_and(|actor| actor.server().is_some());
        let spare = (width - MARGIN - left - count * PITCH_MIN).max(0.0);
        let indent = if has_states && begins_with_server {
            HEADINGS_WIDTH.min(spare)
        } else {
            0.0
        };

        let room = width - MARGIN - left - indent;
        // Give each lifeline an equal column, or spread them farther if that still leaves the outer room.
        let gap_count = count - 1.0;
        let column_pitch = room / count;
        let spread_pitch = (room - OUTER_ROOM) / gap_count.max(1.0);
        let pitch_min = if column_pitch >= SQUEEZED_PITCH {
            SQUEEZED_PITCH
        } else {
            PITCH_MIN
        };
        let pitch = column_pitch.max(spread_pitch).clamp(pitch_min, PITCH_MAX);

        // Center the lifelines between the indent and the right edge.
        let right = (width - MARGIN).max(left + count * pitch_min);
        let first_x = (left + indent + right - gap_count * pitch) / 2.0;
        Canvas {
            subject,
            lifelines,
            pitch,
            spacing,
            cell_growth: spacing / 5.0,
            has_states,
            first_x,
            left,
            right,
            parts: Vec::new(),
            top_min: (spacing / 2.0).floor(),
            phases: Vec::new(),
            lanes: Vec::new(),
            lane_shapes: Vec::new(),
            walls: Walls::default(),
        }
    }

    /// The horizontal position of a lifeline.
    pub(super) fn lifeline_x(&self, actor: Actor) -> f64 {
        let column = self.lifelines.iter().position(|&other| other == actor).unwrap_or(0);
        (self.first_x + column as f64 * self.pitch).round()
    }

    pub(super) fn lifeline_name(&self, actor: Actor) -> Text {
        trace::name(&self.subject.name_of(actor, &self.lifelines))
    }

    /// A server's role and term at the bottom of what has been drawn.
    pub(super) fn standing(&self, actor: Actor) -> Option<Standing> {
        let latest = self.phases.iter().rfind(|phase| phase.actor == actor)?;
        Some(latest.standing)
    }

    /// The highest place for something between two edges: below whatever is there, and no higher than the previous
    /// part.
    pub(super) fn find_place(&self, left: f64, right: f64, height: f64) -> Rect {
        let mut top = self.top_min;
        for part in &self.parts {
            let shares_width = part.area.left < right && left < part.area.right();
            if shares_width {
                top = top.max(part.area.bottom() + self.spacing);
            }
        }
        Rect::new(left, top, right - left, height)
    }

    pub(super) fn find_full_row(&self, height: f64) -> Rect {
        self.find_place(0.0, self.right + MARGIN, height)
    }

    /// The top of a new row below everything that has been drawn.
    pub(super) fn next_row_top(&self) -> f64 {
        self.find_full_row(0.0).top
    }

    /// Keeps all later parts at or below `y`.
    pub(super) fn continue_below(&mut self, y: f64) {
        self.top_min = self.top_min.max(y);
    }

    /// Makes all later parts go below everything drawn so far.
    pub(super) fn begin_row(&mut self) {
        self.top_min = self.next_row_top();
    }

    /// Moves something of this width sideways until it is inside the diagram.
    pub(super) fn clamp_center(&self, center: f64, width: f64) -> f64 {
        center.min(self.right - width / 2.0).max(self.left + width / 2.0)
    }

    /// Adds a part, and highlights it if it shows the selected event or one of that event's causes.
    pub(super) fn add(&mut self, mut part: Part) {
        const HIGHLIGHT_PADDING: f64 = 2.0;
        const HIGHLIGHT_RADIUS: f64 = 7.0;

        let has_label = !part.text.is_empty();
        if has_label && part.points.iter().any(|(_, at)| self.is_marked(*at)) {
            let highlight = Shape::filled(
                shape::rounded(part.area.grown(HIGHLIGHT_PADDING), HIGHLIGHT_RADIUS),
                SPOT,
            );
            part.shapes.insert(0, highlight.faded(SPOT_OPACITY));
        }
        self.top_min = part.area.top;
        self.parts.push(part);
    }

    /// Whether an event is highlighted: it is the selected event or one of its causes.
    pub(super) fn is_marked(&self, at: Stamp) -> bool {
        let sequence = self.subject.sequence;
        sequence.causes.contains(&at.event) || sequence.selected == Some(at.event)
    }

    /// Draws a remark: muted sentences across the diagram, each on its own line.
    pub(super) fn draw_remark(&mut self, sentences: &[Text], target: Option<Target>) {
        let (lines, height) = self.remark_lines(sentences);
        let text = sentences
            .iter()
            .map(|text| self.subject.localize(text))
            .collect::<Vec<_>>()
            .join(" ");
        let area = self.find_full_row(height);
        let center = Point::new(f64::midpoint(self.left, self.right), area.center().y);
        // A rectangle in the background color hides the lifelines behind the text.
        let mut shapes = vec![Shape::filled(shape::rounded(area, 0.0), STAGE)];
        shapes.extend(text_block(&lines, center, SMALL_FONT, MUTED));
        self.add(Part {
            target,
            area,
            branches: Vec::new(),
            shapes,
            text,
            points: Vec::new(),
            y: center.y,
        });
    }

    /// A remark's lines, and its height.
    pub(super) fn remark_lines(&self, sentences: &[Text]) -> (Vec<String>, f64) {
        const VERTICAL_PADDING: f64 = 11.0;
        let wrap = |text| SMALL_FONT.wrapped(&self.subject.localize(text), self.right - self.left);
        let lines: Vec<String> = sentences.iter().flat_map(wrap).collect();
        let height = VERTICAL_PADDING + lines.len() as f64 * line_height(SMALL_FONT);
        (lines, height)
    }

    /// A term's color. If terms are hidden, all have the color of term 1.
    pub(super) fn term_color(&self, term: u64) -> TermColor {
        term_color(if self.subject.layers.has(Layer::Terms) { term } else { 1 })
    }

    /// The rows of a table of states. There are none if the diagram has no such tables.
    pub(super) fn state_rows(&self, states: Option<&States>) -> Vec<StateRow> {
        match states {
            Some(states) if self.has_states => state_rows(&self.subject, states, &self.lifelines),
            _ => Vec::new(),
        }
    }
}

pub(super) fn line_height(font: Font) -> f64 {
    font.size() + 2.0
}

pub(super) fn block_width(lines: &[String], font: Font) -> f64 {
    lines.iter().map(|line| font.width(line)).fold(0.0, f64::max)
}

/// Lines of text around a center.
pub(super) fn text_block(lines: &[String], center: Point, font: Font, color: Shade) -> Vec<Shape> {
    let top = center.y - lines.len() as f64 * line_height(font) / 2.0;
    let label = |(nth, line): (usize, &String)| {
        Shape::text(
            line.clone(),
            Point::new(center.x, top + (nth as f64 + 0.5) * line_height(font)),
            font,
            color,
        )
    };
    lines.iter().enumerate().map(label).collect()
}

/// Breaks a text into at most this many lines. If that is not enough, its longest write is shortened, or else the last
/// line.
pub(super) fn wrap_lines(text: &str, font: Font, width: f64, lines_max: usize) -> Vec<String> {
    let mut lines = font.wrapped(text, width);
    let writes = text.split(' ').filter(|word| word.contains('='));
    if lines.len() > lines_max
        && let Some(write) = writes.max_by_key(|write| write.len())
    {
        let lines_with = |label: &str| font.wrapped(&text.replacen(write, label, 1), width);
        lines = lines_with(&Labels::default().fit(write, |label| lines_with(label).len() <= lines_max));
    }
    if lines.len() > lines_max {
        let rest = lines.split_off(lines_max - 1).join(" ");
        lines.push(font.shortened(&rest, width));
    }
    lines
}

//! Fits a label above its arrow, by choosing its font, its line breaks and its position.
//!
//! A label reads best in the gap between the sender's lifeline and the next one, where it covers no line. If it is too
//! wide for that, it can use the arrow's whole length, take two lines, and finally be wrapped in the smallest font.

use super::{LEFT, RIGHT};
use crate::layout::{Font, Point};
use crate::palette::{MUTED, Shade};
use crate::sequence::canvas::{FONT, SMALL_FONT, block_width, line_height, text_block, wrap_lines};
use crate::sequence::labels::ArrowLabel;
use crate::shape::Shape;

const MEDIUM_FONT: Font = Font::regular(12.0);
/// A wrapped label has at most this many lines for its name, and as many for its detail.
const WRAPPED_LINES_MAX: usize = 6;
/// Fields that need more than the preferred number of lines use the arrow's whole length.
const FIELD_LINES_PREFERRED: usize = 2;
const FIELD_LINES_MAX: usize = 5;

/// The horizontal positions that a label's layout depends on.
pub(super) struct ArrowSpan {
    pub(super) sender: f64,
    /// The outermost lifelines among the sender and the receivers.
    pub(super) left: f64,
    pub(super) right: f64,
    /// The distance between lifelines.
    pub(super) pitch: f64,
    /// The space to leave between the label and a lifeline.
    pub(super) clearance: f64,
}

pub(super) struct LabelLayout {
    lines: Vec<String>,
    font: Font,
    /// The paper's fields, in small print below the label.
    field_lines: Vec<String>,
    pub(super) center_x: f64,
}

/// A horizontal stretch that a label can be centered in.
#[derive(Clone, Copy)]
struct Slot {
    center_x: f64,
    width: f64,
}

impl LabelLayout {
    pub(super) fn new(label: &ArrowLabel, fields: Option<&str>, span: &ArrowSpan) -> LabelLayout {
        let (lines, font, mut slot) = fit(label, span);
        let Some(fields) = fields else {
            let center_x = span.center_beside_sender(block_width(&lines, font));
            return LabelLayout {
                lines,
                font,
                field_lines: Vec::new(),
                center_x: center_x.unwrap_or(slot.center_x),
            };
        };

        if SMALL_FONT.wrapped(fields, slot.width).len() > FIELD_LINES_PREFERRED {
            slot = Slot {
                width: span.wrapping_width(),
                ..span.whole_length()
            };
        }
        LabelLayout {
            lines,
            font,
            field_lines: wrap_lines(fields, SMALL_FONT, slot.width, FIELD_LINES_MAX),
            center_x: slot.center_x,
        }
    }

    pub(super) fn width(&self) -> f64 {
        block_width(&self.lines, self.font).max(block_width(&self.field_lines, SMALL_FONT))
    }

    pub(super) fn height(&self) -> f64 {
        self.lines_height() + self.fields_height()
    }

    /// `top` is the middle of the label's top edge.
    pub(super) fn draw(&self, top: Point, color: Shade, shapes: &mut Vec<Shape>) {
        let lines_center = Point::new(top.x, top.y + self.lines_height() / 2.0);
        let fields_center = Point::new(top.x, top.y + self.lines_height() + self.fields_height() / 2.0);
        shapes.extend(text_block(&self.lines, lines_center, self.font, color));
        shapes.extend(text_block(&self.field_lines, fields_center, SMALL_FONT, MUTED));
    }

    fn lines_height(&self) -> f64 {
        self.lines.len() as f64 * line_height(self.font)
    }

    fn fields_height(&self) -> f64 {
        self.field_lines.len() as f64 * line_height(SMALL_FONT)
    }
}

/// The best combination of lines, font and slot in which a label fits.
fn fit(label: &ArrowLabel, span: &ArrowSpan) -> (Vec<String>, Font, Slot) {
    let one_line = vec![label.whole.clone()];
    let two_lines: Vec<String> = std::iter::once(label.name.clone())
        .chain(label.detail.clone())
        .collect();
    for (lines, font, slot) in [
        (&one_line, FONT, span.first_gap()),
        (&one_line, MEDIUM_FONT, span.first_gap()),
        (&one_line, FONT, span.whole_length()),
        (&two_lines, MEDIUM_FONT, span.first_gap()),
        (&two_lines, MEDIUM_FONT, span.whole_length()),
    ] {
        if block_width(lines, font) <= slot.width {
            return (lines.clone(), font, slot);
        }
    }

    let lines = two_lines
        .iter()
        .flat_map(|line| wrap_lines(line, SMALL_FONT, span.wrapping_width(), WRAPPED_LINES_MAX));
    (lines.collect(), SMALL_FONT, span.whole_length())
}

impl ArrowSpan {
    /// The label is on the side of the sender where the arrows are longer.
    fn labeled_side(&self) -> f64 {
        if self.right - self.sender >= self.sender - self.left {
            RIGHT
        } else {
            LEFT
        }
    }

    /// The gap between the sender's lifeline and the next one.
    fn first_gap(&self) -> Slot {
        Slot {
            center_x: self.sender + self.labeled_side() * self.pitch / 2.0,
            width: self.pitch - 2.0 * self.clearance,
        }
    }

    fn whole_length(&self) -> Slot {
        Slot {
            center_x: f64::midpoint(self.left, self.right),
            width: self.right - self.left - 2.0 * self.clearance,
        }
    }

    /// The width at which labels wrap. It fits the longest message name, even if the label then covers a lifeline.
    fn wrapping_width(&self) -> f64 {
        self.whole_length().width.max(SMALL_FONT.width("InstallSnapshot") + 2.0)
    }

    /// The center of a label that begins beside the sender. `None` if it would stick out beyond the arrows.
    fn center_beside_sender(&self, label_width: f64) -> Option<f64> {
        let half = label_width / 2.0 + self.clearance;
        let center = self.sender + self.labeled_side() * half.max(self.pitch / 2.0);
        (self.left <= center - half && center + half <= self.right).then_some(center)
    }
}

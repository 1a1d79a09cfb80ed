//! A caption in a saved picture, broken into lines.

use super::shape::{self, Label, Shape};
use super::svg::{Colors, Element};
use crate::layout::{Font, Point, Rect, break_lines};
use crate::model::prose::Span;
use crate::palette::{FAINT, Shade};

/// Captions with more lines than this are truncated.
const LINES_MAX: usize = 12;

pub(super) struct Paragraph {
    lines: Vec<Vec<(char, Font)>>,
    line_height: f64,
}

impl Paragraph {
    pub(super) fn new(spans: &[Span], font: Font, width: f64) -> Paragraph {
        let letters = spans.iter().flat_map(|span| {
            let font = if span.is_code { font.for_code() } else { font };
            span.text.chars().map(move |letter| (letter, font))
        });
        let mut lines = break_lines(letters, width);
        if lines.len() > LINES_MAX {
            lines.truncate(LINES_MAX);
            lines[LINES_MAX - 1].pop();
            lines[LINES_MAX - 1].push(('…', font));
        }
        Paragraph {
            lines,
            line_height: font.size() + 6.0,
        }
    }

    pub(super) fn height(&self) -> f64 {
        self.lines.len() as f64 * self.line_height
    }

    pub(super) fn elements(&self, corner: Point, color: Shade, colors: Colors) -> Vec<Element> {
        let mut elements = Vec::new();
        for (nth, line) in self.lines.iter().enumerate() {
            let mut right = corner + Point::new(0.0, (nth as f64 + 0.5) * self.line_height);
            for run in line.chunk_by(|(_, font), (_, next)| font == next) {
                let (_, font) = run[0];
                let text: String = run.iter().map(|(letter, _)| letter).collect();
                right.x += font.width(&text);
                // SVG drops the spaces at the ends of a text.
                let width = font.width(text.trim());
                let center = right - Point::new(font.width(text.trim_start()) - width / 2.0, 0.0);
                if font.is_code {
                    let plate = Rect::around(center, width + 3.0, self.line_height - 3.0);
                    let plate = Shape::filled(shape::rounded(plate, 3.0), FAINT).faded(0.45);
                    elements.push(Element::of(&plate, colors));
                }
                let label = Label::new(text.trim().to_owned(), center, font, color);
                elements.push(Element::left_aligned(&label, colors));
            }
        }
        elements
    }
}

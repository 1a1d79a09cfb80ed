//! A caption in a saved picture, broken into lines.
//!
//! A viewer may substitute a wider font, and some, such as rsvg-convert, cannot squeeze text to a given width. So each
//! line is a single SVG text element, and is short enough to fit in any font.

use playground_model::prose::Span;

use super::svg::{Colors, Element};
use crate::layout::{Font, Point, break_lines};
use crate::palette::Shade;

/// Captions with more lines than this are truncated.
const LINES_MAX: usize = 12;
/// How much taller a line is than its font size.
const LEADING: f64 = 6.0;

pub(super) struct Paragraph {
    /// The letters of each line. Each has its own font, because code looks different from prose.
    lines: Vec<Vec<(char, Font)>>,
    font: Font,
}

impl Paragraph {
    pub(super) fn new(spans: &[Span], font: Font, width: f64) -> Paragraph {
        Paragraph::wrap(Font::width_in_any_font, spans, font, width)
    }

    /// The height of a caption in a live figure, where the browser breaks the lines.
    pub(super) fn live_height(spans: &[Span], font: Font, width: f64) -> f64 {
        Paragraph::wrap(Font::width, spans, font, width).height()
    }

    /// Breaks the text into lines of at most `width`, as measured by `measure`.
    fn wrap(measure: fn(Font, &str) -> f64, spans: &[Span], font: Font, width: f64) -> Paragraph {
        let letters = spans.iter().flat_map(|span| {
            let font = if span.is_code { font.for_code() } else { font };
            span.text.chars().map(move |letter| (letter, font))
        });
        let mut lines = break_lines(letters, width, measure);
        if lines.len() > LINES_MAX {
            lines.truncate(LINES_MAX);
            lines[LINES_MAX - 1].pop();
            lines[LINES_MAX - 1].push(('…', font));
        }
        Paragraph { lines, font }
    }

    pub(super) fn height(&self) -> f64 {
        self.lines.len() as f64 * self.line_height()
    }

    /// One SVG text element per line, starting at the paragraph's top left `corner`.
    pub(super) fn elements(&self, corner: Point, color: Shade, colors: Colors) -> Vec<Element> {
        let element = |(nth, line): (usize, &Vec<(char, Font)>)| {
            // Join consecutive letters in the same font into one run of text.
            let runs = line.chunk_by(|(_, font), (_, next)| font == next);
            let runs = runs.map(|run| (run.iter().map(|(letter, _)| letter).collect(), run[0].1));
            // A line is positioned by the middle of its left edge.
            let start = corner + Point::new(0.0, (nth as f64 + 0.5) * self.line_height());
            Element::line_of_text(runs.collect(), start, self.font, colors.of(color))
        };
        self.lines.iter().enumerate().map(element).collect()
    }

    fn line_height(&self) -> f64 {
        self.font.size() + LEADING
    }
}

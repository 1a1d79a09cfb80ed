//! The box that stands for a log's compacted entries, in a tray or in the log table.

use playground_model::LogRow;
use playground_text::logs;

use super::glyph::Glyph;
use super::icon::Icon;
use super::shape::Pen;
use super::{Mark, Picture};
use crate::layout::{Font, Point, Rect};
use crate::palette::{INK, MUTED, PANEL};

/// The space between two facts on a line.
const GAP: f64 = 7.0;
/// On both sides together.
const PADDING: f64 = 4.0;

impl Picture {
    /// A box with the word "snapshot" and as many facts as fit, or with an icon if not even the word does.
    pub(super) fn snapshot_block(&self, row: Option<&LogRow>, block: Rect, font: Font) -> Vec<Mark> {
        let facts = row.into_iter().flat_map(|row| row.snapshot_facts(self.layers));
        let texts = [logs::snapshot()].into_iter().chain(facts);
        let lines = fitting_lines(texts.map(|text| self.localize(&text)), block, font);

        let mut marks = vec![Mark::plate(block, 1.0, Some(PANEL), Some(Pen::new(MUTED, 1.3)))];
        if lines.is_empty() {
            marks.push(Mark::stamp(
                Glyph::icon(Icon::Disk, block.height * 0.6, MUTED),
                block.center(),
            ));
        }
        let line_height = (block.height / lines.len() as f64).min(font.size() + 1.0);
        let mut y = block.center().y - (lines.len() as f64 - 1.0) * line_height / 2.0;
        let mut color = MUTED;
        for line in lines {
            let mut left = block.center().x - (width_with_gaps(&line, font) - GAP) / 2.0;
            for text in line {
                let width = font.width(&text);
                marks.push(Mark::stamp(
                    Glyph::plain_text(text, font, color),
                    Point::new(left + width / 2.0, y),
                ));
                left += width + GAP;
                color = INK;
            }
            y += line_height;
        }
        marks
    }
}

/// Flows whole texts into the block's lines, up to the first text that does not fit.
fn fitting_lines(texts: impl Iterator<Item = String>, block: Rect, font: Font) -> Vec<Vec<String>> {
    let mut texts = texts.peekable();
    let mut lines = vec![Vec::new(); (block.height / font.size()) as usize];
    let room = block.width - PADDING;
    for line in &mut lines {
        while let Some(text) = texts.next_if(|text| width_with_gaps(line, font) + font.width(text) <= room) {
            line.push(text);
        }
    }
    lines.retain(|line| !line.is_empty());
    lines
}

/// Includes a gap after the last text.
fn width_with_gaps(line: &[String], font: Font) -> f64 {
    line.iter().map(|text| font.width(text) + GAP).sum()
}

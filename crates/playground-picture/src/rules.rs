//! The summary of Raft's rules as an SVG image: groups of clauses under their headings, in two columns.

use playground_model::clauses::CLAUSE_GROUPS;
use playground_text::{Locale, Text};

use super::shape::Shape;
use super::still::{background, svg_root};
use super::svg::{Colors, Element};
use crate::layout::{Font, Point, Rect};
use crate::palette::{INK, MUTED, STAGE, Shade};

/// Draws the figure of Raft's rules in two columns.
pub fn rules_still(colors: Colors, locale: Locale) -> Element {
    const COLUMN_WIDTH: f64 = 480.0;
    const LINE_HEIGHT: f64 = 28.0;
    const MARGIN: f64 = 20.0;
    const GROUPS_ON_LEFT: usize = 4;
    let mut labels = Vec::new();
    let mut bottom = 0.0_f64;
    // Adds a left-aligned label and returns its right edge.
    let mut write = |text: Text, left: f64, y: f64, font: Font, color: Shade| {
        let text = text.text(locale);
        let width = font.width(&text);
        labels.push(Shape::text(text, Point::new(left + width / 2.0, y), font, color));
        left + width
    };

    for (groups, left) in [
        (&CLAUSE_GROUPS[..GROUPS_ON_LEFT], MARGIN),
        (&CLAUSE_GROUPS[GROUPS_ON_LEFT..], COLUMN_WIDTH),
    ] {
        let mut y = 0.0;
        for (heading, clauses) in groups {
            y += LINE_HEIGHT + 8.0;
            write(heading(), left, y, Font::bold(18.0), INK);
            for clause in *clauses {
                y += LINE_HEIGHT;
                let end = write(clause.text(), left, y, Font::regular(18.0), INK);
                write(clause.section(), end + 8.0, y, Font::regular(15.0), MUTED);
            }
        }
        bottom = bottom.max(y);
    }

    let frame = Rect::new(0.0, 0.0, 2.0 * COLUMN_WIDTH, bottom + LINE_HEIGHT);
    let labels = labels.iter().map(|label| Element::of(label, colors));
    svg_root(frame, 1.0, colors, locale)
        .containing([background(frame, STAGE, colors)])
        .containing(labels)
}

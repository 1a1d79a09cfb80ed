//! The marks below the log table's cells: pointers such as nextIndex, and the line that spans the committed entries.

use playground_model::Scene;
use playground_model::table::{Pointer, committed_columns};
use playground_text::logs;

use super::grid::Grid;
use super::{CELL_HEIGHT, FONT, GAP, POINTER_FONT, Row, SPAN_HEIGHT, text_at};
use crate::glyph::Glyph;
use crate::layout::{Curve, Point};
use crate::palette::{INK, MUTED, PANEL, Shade};
use crate::shape::{self, Dash, Pen};
use crate::{Mark, Picture};

/// Half the width of a pointer's triangle, and of the hole in a hollow one.
const TRIANGLE_SIZE: f64 = 4.5;
const HOLE_SIZE: f64 = 2.5;
/// The distance from a triangle's center to the cell above it, and to the name or the arrow beside it.
const CELL_DISTANCE: f64 = 6.0;
const SIDE_DISTANCE: f64 = 7.0;
const CELL_RADIUS: f64 = 5.0;

impl Picture {
    /// A named triangle below a cell of the row. If the pointer has stepped back, an arrow leads
    /// to it from a hollow triangle at its earlier index.
    pub(super) fn pointer_marks(&self, pointer: Pointer, grid: &Grid, row: &Row, says_lag: bool) -> Vec<Mark> {
        let top = row.top;
        let y = top + CELL_HEIGHT + CELL_DISTANCE;
        let below = |index| Some(Point::new(grid.cell(index, top)?.center().x, y));
        let Some(at) = below(pointer.index) else {
            return Vec::new();
        };

        let name = self.localize(&pointer.name());
        let offset = if pointer.has_name_on_left() {
            -SIDE_DISTANCE - POINTER_FONT.width(&name)
        } else {
            SIDE_DISTANCE
        };
        let mut marks = vec![
            triangle(at, TRIANGLE_SIZE, INK),
            text_at(name, POINTER_FONT, INK, at + Point::new(offset, 0.0)),
        ];

        // A pointer past the end of a log points at an empty place in its row, unless words have that place.
        if pointer.index > row.log.last_index() && !says_lag {
            let outline = |cell| Mark::plate(cell, CELL_RADIUS, None, Some(Pen::new(MUTED, 1.0).with(Dash::Dotted)));
            marks.extend(grid.cell(pointer.index, top).map(outline));
        }
        if let Some(from) = pointer.from.and_then(below) {
            marks.extend(arrow_back(from, at));
            marks.extend([triangle(from, TRIANGLE_SIZE, MUTED), triangle(from, HOLE_SIZE, PANEL)]);
            let name = self.localize(&logs::first_next_index());
            marks.push(text_at(
                name,
                POINTER_FONT,
                MUTED,
                from + Point::new(SIDE_DISTANCE, 0.0),
            ));
        }
        marks
    }

    /// A line with a tick at each end and its name below, all above `bottom`.
    pub(super) fn commit_span_marks(&self, scene: &Scene, grid: &Grid, bottom: f64) -> Vec<Mark> {
        let columns = committed_columns(&scene.logs, &grid.indexes);
        if columns == 0 {
            return Vec::new();
        }
        let start = Point::new(grid.left, bottom - SPAN_HEIGHT + 10.0);
        let end = start + Point::new(grid.width_of_first(columns) - GAP, 0.0);
        let tick = Point::new(0.0, 5.0);
        let line = |from, to| Mark::curve(Curve::straight(from, to), Pen::new(INK, 1.3));
        let name = Glyph::plain_text(self.localize(&logs::committed_entries()), FONT, INK);
        vec![
            line(start, end),
            line(start - tick, start + tick),
            line(end - tick, end + tick),
            Mark::stamp(name, start.toward(end, 0.5) + Point::new(0.0, 12.0)),
        ]
    }
}

/// A triangle that points up.
fn triangle(center: Point, size: f64, fill: Shade) -> Mark {
    Mark::Triangle {
        corners: [(0.0, -1.1), (1.0, 0.7), (-1.0, 0.7)].map(|(x, y)| center + Point::new(x, y) * size),
        fill,
        opacity: 1.0,
    }
}

/// A dashed arrow that points left, from one triangle to another.
fn arrow_back(from: Point, to: Point) -> [Mark; 2] {
    const TAIL_DISTANCE: f64 = 6.0;
    const HEAD_LENGTH: f64 = 6.0;
    let tip = to + Point::new(SIDE_DISTANCE, 0.0);
    let tail = from - Point::new(TAIL_DISTANCE, 0.0);
    let line = Mark::curve(Curve::straight(tip, tail), Pen::new(MUTED, 1.0).with(Dash::Dashed));
    let head = Mark::Triangle {
        corners: shape::arrowhead(tip, Point::new(-1.0, 0.0), HEAD_LENGTH),
        fill: MUTED,
        opacity: 1.0,
    };
    [line, head]
}

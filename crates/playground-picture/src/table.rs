//! Draws the log table of a saved image, with one row for each server.
//!
//! ```text
//! headings       grid                  states
//!                 1     2     3
//! S1 leader     [x=1] [y=2] [x=3]      x=1 y=2
//!           commitIndex ^
//! S2 follower   [x=1]                  x=1
//! ```
//!
//! The `headings` and the `states` take the width that they need, and the `grid` of entries gets the rest. `pointers`
//! draws the marks below the cells. This file puts the parts together and draws the entries.
//!
//! A *chip* is an entry's box with its label. A scene's *omissions* are the rows, columns and entries that the figure
//! leaves out. The [`TableStyle`] decides whether the rows have pointers, or larger cells instead.

mod grid;
mod headings;
mod pointers;
mod states;

use std::rc::Rc;

use playground_model::label::Labels;
use playground_model::lag::Lag;
use playground_model::table::{Pointer, TableStyle};
use playground_model::{EntryState, EntryView, Layer, LogRow, Role, Scene, ServerView};
use playground_text::logs;

pub use self::grid::SHORT_WRITE_EMS_MAX;
use self::grid::{COLUMN_MAX, Grid};
use self::states::WIDTH_FOR_STATES;
use super::entry::Chip;
use super::glyph::Glyph;
use super::highlight::spot;
use super::{Mark, Picture};
use crate::layout::{Detail, Font, Point, Rect, tenths};
use crate::palette::{MUTED, Shade};

/// The line above the rows, which has the indexes.
const HEAD_HEIGHT: f64 = 26.0;
/// A row has its cells, and the pointers below them. `playground-assets` exports these heights to the style sheets.
const ROW_HEIGHT: f64 = 47.0;
pub const CELL_HEIGHT: f64 = 27.0;
/// The height of a cell in a table without pointers.
pub const LARGE_CELL_HEIGHT: f64 = 35.0;
/// In a table without pointers, the labels grow by this factor if they all still fit.
const ENLARGEMENT: f64 = 1.2;
/// The height of the line that spans the committed entries, with its label. The rows shrink to make room for it.
pub const SPAN_HEIGHT: f64 = 26.0;
/// The least space between two rows of large cells, and the space above a cell that has pointers below it. A pointer is
/// much closer to its own cell than to the next row's.
const ABOVE_LARGE_CELL: f64 = 5.0;
const ABOVE_CELL: f64 = 8.0;
const MARGIN: f64 = 10.0;
/// The space between two cells.
const GAP: f64 = 3.0;
/// Large cells nearly touch, so that a row reads as one log.
const LARGE_CELL_GAP: f64 = 1.0;
/// The room after the last column, for a pointer's name.
const NAME_ROOM: f64 = 40.0;
const STRIPE_OPACITY: f64 = 0.08;
const FONT: Font = Font::regular(13.0);
const BOLD: Font = Font::bold(13.0);
const POINTER_FONT: Font = Font::regular(11.0);
const SNAPSHOT_FONT: Font = Font::regular(12.0);
const TERM_FONT: Font = Font::bold(17.0);

pub fn height(servers: usize) -> f64 {
    HEAD_HEIGHT + ROW_HEIGHT * servers as f64 + MARGIN
}

/// The distance between rows, and the height of their cells.
fn row_and_cell_heights(style: TableStyle, rows: usize) -> (f64, f64) {
    match style {
        TableStyle::Pointers => (ROW_HEIGHT, CELL_HEIGHT),
        TableStyle::Plain => (ROW_HEIGHT, LARGE_CELL_HEIGHT),
        TableStyle::CommitSpan => {
            let row = ROW_HEIGHT - SPAN_HEIGHT / rows as f64;
            (row, LARGE_CELL_HEIGHT.min(row - ABOVE_LARGE_CELL))
        }
    }
}

struct Row<'a> {
    log: &'a LogRow,
    server: &'a ServerView,
    /// The top of the cells.
    top: f64,
    cell_height: f64,
    pointers: Vec<Pointer>,
}

impl Row<'_> {
    /// The vertical center of the cells.
    fn middle(&self) -> f64 {
        self.top + self.cell_height / 2.0
    }
}

impl Picture {
    /// Draws the table from back to front, with its top left corner at the origin. `is_alone` says that the image has
    /// no ring; only then can the table go without pointers. The entries begin where those of the `peers` do.
    pub(super) fn table(&self, scene: &Scene, peers: &[Rc<Scene>], width: f64, is_alone: bool) -> Vec<Mark> {
        let style = if is_alone {
            TableStyle::of_lone_table(self.layers, scene.presentation().omissions, scene.logs.len())
        } else {
            TableStyle::Pointers
        };
        let rows = self.table_rows(scene, style);
        let headings = self.lay_out_headings(scene, peers, width, is_alone);
        let states_width = self.states_width(scene, width);
        let grid_width = width - headings.right - MARGIN - states_width;
        let grid = self.lay_out_grid(scene, &rows, headings.right, grid_width);

        // Draw the background: the corner's labels, the stripes, the span below the last row, and the highlights.
        let mut marks = self.corner_labels(scene, &headings);
        draw_stripes(&rows, style, width, &mut marks);
        if style == TableStyle::CommitSpan {
            let bottom = HEAD_HEIGHT + ROW_HEIGHT * rows.len() as f64;
            marks.extend(self.commit_span_marks(scene, &grid, bottom));
        }
        for target in self.pointed_at(scene).targets() {
            marks.extend(grid.area(target, &rows).map(spot));
        }

        // Label the columns.
        draw_column_indexes(&grid, &mut marks);
        let has_states = states_width > 0.0;
        // The state machines' column ends at the right margin. Its width includes two margins before its text.
        let states_column_left = width - MARGIN - states_width;
        let states_left = states_column_left + 2.0 * MARGIN;
        if has_states {
            let heading = self.localize(&logs::state());
            marks.push(text_at(
                heading,
                FONT,
                MUTED,
                Point::new(states_left, HEAD_HEIGHT / 2.0),
            ));
        }

        // Draw each row from left to right.
        let has_large_labels = style != TableStyle::Pointers && self.fits_large_labels(scene, &rows, &grid);
        for row in &rows {
            marks.extend(self.row_heading(row.server, &headings, width, row.middle()));
            self.draw_snapshot(row, &grid, &mut marks);
            let lag = self.lag_mark(scene, row, &grid);
            let says_lag = lag.is_some();
            marks.extend(lag);
            self.draw_entries(scene, row, &grid, has_large_labels, &mut marks);
            for &pointer in &row.pointers {
                marks.extend(self.pointer_marks(pointer, &grid, row, says_lag));
            }
            if has_states {
                marks.extend(self.state_machine_marks(row.log, Point::new(states_left, row.middle())));
            }
        }
        marks
    }

    /// The width that the table needs to show every entry, up to `width_max`.
    pub(super) fn table_width(&self, scene: &Scene, peers: &[Rc<Scene>], width_max: f64) -> f64 {
        let is_alone = true;
        let left = self.lay_out_headings(scene, peers, width_max, is_alone).right;
        let states_width = self.states_width(scene, width_max);
        let rows = self.table_rows(scene, TableStyle::Pointers);
        let grid = self.lay_out_grid(scene, &rows, left, width_max - left - MARGIN - states_width);

        let needed = left + grid.whole_width + NAME_ROOM + states_width + MARGIN;
        // A narrower table would lose its column for the state machines.
        let width_min = if states_width > 0.0 { WIDTH_FOR_STATES } else { 0.0 };
        needed.max(width_min).min(width_max).ceil()
    }

    /// Lays out the rows that are not omitted, from top to bottom.
    fn table_rows<'a>(&self, scene: &'a Scene, style: TableStyle) -> Vec<Row<'a>> {
        let omissions = scene.presentation().omissions;
        let (row_height, cell_height) = row_and_cell_heights(style, omissions.rows_left(scene.logs.len()));
        let above_cell = if style == TableStyle::Pointers {
            ABOVE_CELL
        } else {
            ABOVE_LARGE_CELL
        };
        let mut rows = Vec::new();
        for (log, server) in scene.logs.iter().zip(scene.servers.iter()) {
            if omissions.hides_row(log.server) {
                continue;
            }
            let is_leader = server.role == Role::Leader;
            let pointers = match style {
                TableStyle::Pointers => log.pointers(is_leader, scene.steps_back(), self.layers, omissions),
                TableStyle::Plain | TableStyle::CommitSpan => Vec::new(),
            };
            let top = HEAD_HEIGHT + above_cell + row_height * rows.len() as f64;
            rows.push(Row {
                log,
                server,
                top,
                cell_height,
                pointers,
            });
        }
        rows
    }

    /// An entry's box and label. Some examples show only the terms, as the paper's figures do.
    fn table_chip(&self, scene: &Scene, entry: &EntryView, labels: &Labels, width_max: f64) -> Chip {
        let shows_term = true;
        let mut chip = self.chip(entry, labels, Detail::Compact, shows_term, width_max);
        if scene.cluster.shows_only_terms {
            let term = self
                .layers
                .has(Layer::Terms)
                .then(|| (entry.term.to_string(), TERM_FONT));
            chip.lines = Vec::from_iter(term);
        } else if entry.change.is_some() {
            // A membership change is always labeled in full.
            chip = self.chip(entry, labels, Detail::Full, shows_term, width_max);
        }
        chip
    }

    /// Whether every entry in the grid still fits its column after growing by [`ENLARGEMENT`].
    fn fits_large_labels(&self, scene: &Scene, rows: &[Row], grid: &Grid) -> bool {
        let fits = |row: &Row, index: u64| {
            let chip = self.table_chip(scene, &entry_view(row.log, index)?, &grid.labels, COLUMN_MAX);
            Some(ENLARGEMENT * chip.width() <= grid.cell(index, row.top)?.width)
        };
        rows.iter()
            .all(|row| grid.indexes.iter().all(|&index| fits(row, index) != Some(false)))
    }

    /// Draws one block across the columns that a snapshot has replaced.
    fn draw_snapshot(&self, row: &Row, grid: &Grid, marks: &mut Vec<Mark>) {
        let Row { log, top, .. } = *row;
        let compacted = grid.indexes.iter().take_while(|&&index| index < log.first_index);
        let mut compacted = compacted.filter_map(|&index| grid.cell(index, top));
        if let Some(first) = compacted.next() {
            let width = compacted.last().unwrap_or(first).right() - first.left;
            marks.extend(self.snapshot_block(Some(log), Rect { width, ..first }, SNAPSHOT_FONT));
        }
    }

    /// Says how far behind a log is, if it ends before the first column.
    fn lag_mark(&self, scene: &Scene, row: &Row, grid: &Grid) -> Option<Mark> {
        let log = row.log;
        let omissions = scene.presentation().omissions;
        let mut out_of_view = log.last_index().max(1)..*grid.indexes.first()?;
        let is_behind = out_of_view.any(|index| !omissions.hides_column(&scene.logs, index));
        is_behind.then(|| {
            let behind = Lag::of(scene, log.server).text();
            text_at(self.localize(&behind), FONT, MUTED, Point::new(grid.left, row.middle()))
        })
    }

    fn draw_entries(&self, scene: &Scene, row: &Row, grid: &Grid, has_large_labels: bool, marks: &mut Vec<Mark>) {
        let Row { log, top, .. } = *row;
        let omissions = scene.presentation().omissions;
        let subject = self.subject(scene);
        for &index in &grid.indexes {
            if omissions.hides_entry(log, index) {
                continue;
            }
            let (Some(entry), Some(cell)) = (entry_view(log, index), grid.cell(index, top)) else {
                continue;
            };
            let mut chip = self.table_chip(scene, &entry, &grid.labels, cell.width);
            if !subject.labels_no_op(log.server, index) && !scene.cluster.shows_only_terms {
                chip = self.quieted(chip, &entry);
            }
            if has_large_labels {
                chip.size = [cell.width + GAP - LARGE_CELL_GAP, cell.height].map(tenths);
                for (_, font) in &mut chip.lines {
                    *font = font.scaled(ENLARGEMENT);
                }
            } else {
                chip.size = [cell.width, cell.height].map(tenths);
            }
            marks.push(Mark::stamp(Glyph::Entry(chip), cell.center()));
        }
    }
}

fn draw_column_indexes(grid: &Grid, marks: &mut Vec<Mark>) {
    for &index in &grid.indexes {
        let Some(cell) = grid.cell(index, 0.0) else { continue };
        let center = Point::new(cell.center().x, HEAD_HEIGHT / 2.0);
        marks.push(Mark::stamp(Glyph::plain_text(index.to_string(), FONT, MUTED), center));
    }
}

/// With pointers, every other row has a stripe, which shows the row that a pointer belongs to. Without them, a stripe
/// sets a leader's log apart from those that are compared with it.
fn draw_stripes(rows: &[Row], style: TableStyle, width: f64, marks: &mut Vec<Mark>) {
    let stripe = |area| Mark::plate(area, 0.0, Some(MUTED), None).faded(STRIPE_OPACITY);
    if style == TableStyle::Pointers {
        for row in rows.iter().step_by(2) {
            marks.push(stripe(Rect::new(0.0, row.top - ABOVE_CELL, width, ROW_HEIGHT)));
        }
    } else {
        for row in rows.iter().filter(|row| row.server.role == Role::Leader) {
            let center = Point::new(width / 2.0, row.middle());
            marks.push(stripe(Rect::around(center, width, row.cell_height + 2.0 * GAP)));
        }
    }
}

/// A text that begins at a point.
fn text_at(text: String, font: Font, color: Shade, start: Point) -> Mark {
    let center = start + Point::new(font.width(&text) / 2.0, 0.0);
    Mark::stamp(Glyph::plain_text(text, font, color), center)
}

/// How the entry at `index` looks, or `None` if the log does not have it.
pub(super) fn entry_view(row: &LogRow, index: u64) -> Option<EntryView> {
    let entry = row.entry(index)?;
    Some(EntryView {
        term: entry.term,
        label: entry.label,
        change: entry.change,
        state: if row.crashed {
            EntryState::Kept
        } else {
            EntryState::of(entry.durable, entry.committed)
        },
        differs: row.differs(index),
        is_copy: entry.is_copy,
        conditional: entry.conditional,
    })
}

//! Chooses the log table's columns: how wide they are, and which indexes they show.
//!
//! The table has a row for each server and a column for each log index. A row can have *pointers*: labeled marks below
//! its cells, such as commitIndex and nextIndex. Lengths are in pixels.
//!
//! With short writes, all columns are equally wide. With long ones, each is only as wide as its entries need. If the
//! logs don't fit, the table shows their ends, unless an earlier index is highlighted.

use playground_model::label::{Labels, is_cut};
use playground_model::table::write_labels;
use playground_model::{EntryView, Scene, Target};

use super::{CELL_HEIGHT, GAP, MARGIN, NAME_ROOM, Row, entry_view};
use crate::Picture;
use crate::layout::{Rect, ems};

/// In a table, a write is *long* if it is wider than this many times its font size.
pub const SHORT_WRITE_EMS_MAX: f64 = 5.0;
/// The minimum and maximum column width.
const COLUMN_MIN: f64 = 46.0;
pub(super) const COLUMN_MAX: f64 = 176.0;
/// Short logs get columns this wide.
const ROOMY_COLUMN: f64 = 64.0;
/// If the logs don't fit with their whole labels, the columns shrink as far as this.
const SHORTENED_COLUMN: f64 = 110.0;
/// A long write takes no more than this, unless all columns fit anyway.
const WRITE_COLUMN: f64 = 92.0;
/// Enough for a value of ten digits.
const VALUE_COLUMN: f64 = 78.0;
/// The least and the greatest width of a column that shows only terms.
const TERM_COLUMN_MIN: f64 = 25.0;
const TERM_COLUMN_MAX: f64 = 38.0;
/// Only this many entries at the end of each log determine the column width.
const MEASURED_ENTRIES: usize = 12;

pub(super) struct Grid {
    /// The first column's left edge. The rows' headings are to the left of it.
    pub(super) left: f64,
    cell_height: f64,
    /// The index in each column, ascending.
    pub(super) indexes: Vec<u64>,
    /// The width of each column, with the gap after its cells.
    widths: Vec<f64>,
    /// The width that showing every index would take.
    pub(super) whole_width: f64,
    /// The writes in those columns.
    pub(super) labels: Labels,
}

impl Grid {
    /// The rectangle of a log index in the row whose cells begin at `top`. `None` if the index has no column.
    pub(super) fn cell(&self, index: u64, top: f64) -> Option<Rect> {
        let nth = self.indexes.binary_search(&index).ok()?;
        let left = self.left + self.width_of_first(nth);
        Some(Rect::new(left, top, self.widths[nth] - GAP, self.cell_height))
    }

    pub(super) fn width_of_first(&self, columns: usize) -> f64 {
        self.widths[..columns].iter().sum()
    }

    /// The area to highlight for a target: a server's heading, a whole column or one cell. `None` if it is not shown.
    pub(super) fn area(&self, target: Target, rows: &[Row]) -> Option<Rect> {
        // Keeps the highlight of a heading or a column away from the edge.
        const INSET: f64 = 2.0 * GAP;
        let row_top = |server: u64| Some(rows.iter().find(|row| row.log.server == server)?.top);
        match target {
            Target::Server(server) => {
                let left = MARGIN - GAP;
                Some(Rect::new(
                    left,
                    row_top(server)? + INSET / 2.0,
                    self.left - MARGIN - left,
                    self.cell_height - INSET,
                ))
            }
            Target::Index(index) => Some(Rect {
                top: INSET,
                height: rows.last()?.top + self.cell_height - INSET,
                ..self.cell(index, 0.0)?
            }),
            Target::Entry { server, index } => self.cell(index, row_top(server)?),
            Target::Client(_) => None,
        }
    }
}

impl Picture {
    /// Fits the columns into an area that begins at `left`.
    pub(super) fn lay_out_grid(&self, scene: &Scene, rows: &[Row], left: f64, width: f64) -> Grid {
        let last = last_needed_index(rows);
        let width = if has_pointer_name_after(rows, last) {
            width - NAME_ROOM
        } else {
            width
        };

        let width_to_fit_all = (width / last.max(1) as f64).floor();
        // The last column may hold only a pointer, so a narrow table needs two.
        let column_width = self
            .grid_column_width(scene, rows, width_to_fit_all)
            .min(VALUE_COLUMN.max(width / 2.0).floor());
        let has_long_writes = !scene.cluster.shows_only_terms
            && latest_entries(rows).any(|entry| entry.is_write() && ems(&entry.label) > SHORT_WRITE_EMS_MAX);
        let width_at = |index: u64| {
            // A snapshot's block has words too.
            if !has_long_writes || rows.iter().any(|row| row.log.first_index == index + 1) {
                return column_width;
            }
            let entries = rows.iter().filter_map(|row| entry_view(row.log, index));
            let needed = entries.map(|entry| self.needed_width(scene, &entry, column_width));
            needed.fold(COLUMN_MIN, f64::max).ceil().min(column_width)
        };

        let indexes = self.grid_indexes(scene, last, width, width_at);
        let widths: Vec<f64> = indexes.iter().copied().map(width_at).collect();
        let left_out = indexes.last().map_or(0, |&last| last - indexes.len() as u64);
        Grid {
            left,
            cell_height: rows.first().map_or(CELL_HEIGHT, |row| row.cell_height),
            labels: write_labels(&scene.logs, &indexes),
            whole_width: widths.iter().sum::<f64>() + left_out as f64 * column_width,
            indexes,
            widths,
        }
    }

    /// The width of a column that shows as much of an entry as one of `width_max` does.
    fn needed_width(&self, scene: &Scene, entry: &EntryView, width_max: f64) -> f64 {
        const LABEL_PADDING: f64 = 2.0;
        let chip = self.table_chip(scene, entry, &Labels::default(), width_max - GAP);
        if width_max.is_finite() && chip.lines.iter().any(|(line, _)| is_cut(line)) {
            return width_max;
        }
        chip.width() + GAP + LABEL_PADDING
    }

    /// Chooses the greatest column width: starts from a minimum and widens it until the latest entries' labels fit, up
    /// to a maximum. Both limits depend on `width_to_fit_all`, the width at which every index would get a column, so
    /// that longer logs get narrower columns.
    fn grid_column_width(&self, scene: &Scene, rows: &[Row], width_to_fit_all: f64) -> f64 {
        if scene.cluster.shows_only_terms {
            return width_to_fit_all.clamp(TERM_COLUMN_MIN, TERM_COLUMN_MAX);
        }

        let width_max = width_to_fit_all.clamp(SHORTENED_COLUMN, COLUMN_MAX);
        let mut width = width_to_fit_all.clamp(COLUMN_MIN, ROOMY_COLUMN);
        for entry in latest_entries(rows) {
            let needed = self.needed_width(scene, &entry, f64::INFINITY);
            // A write's key can go below its value.
            let limit = if entry.is_write() {
                WRITE_COLUMN.max(width_to_fit_all)
            } else {
                needed
            };
            width = width.max(needed.min(limit));
        }
        width.min(width_max)
    }

    /// Chooses the indexes whose columns fit into `width`, skipping those that the author hides.
    ///
    /// With `last` = 20 and room for 5, these are 16 to 20. If index 8 is highlighted, they are 7 to 11 instead.
    fn grid_indexes(&self, scene: &Scene, last: u64, width: f64, width_at: impl Fn(u64) -> f64) -> Vec<u64> {
        let omissions = scene.presentation().omissions;
        let is_shown = |&index: &u64| !omissions.hides_column(&scene.logs, index);
        let mut indexes = fitting((1..=last).rev().filter(is_shown), width, &width_at);
        indexes.reverse();
        if let Some(highlighted) = self.pointed_at(scene).first_index()
            && indexes.first().is_some_and(|&first| highlighted < first)
        {
            let from = |first: u64| fitting((first.max(1)..=last).filter(is_shown), width, &width_at);
            // If there is room, the entry before the highlight shows where the logs still agree.
            let with_previous = from(highlighted.saturating_sub(1));
            return if with_previous.len() > 2 {
                with_previous
            } else {
                from(highlighted)
            };
        }
        indexes
    }
}

/// The first of these indexes, and as many of the following as fit beside it.
fn fitting(indexes: impl Iterator<Item = u64>, mut room: f64, width_at: impl Fn(u64) -> f64) -> Vec<u64> {
    let mut chosen = Vec::new();
    for index in indexes {
        room -= width_at(index);
        if room < 0.0 && !chosen.is_empty() {
            break;
        }
        chosen.push(index);
    }
    chosen
}

fn latest_entries(rows: &[Row]) -> impl Iterator<Item = EntryView> {
    rows.iter().flat_map(|Row { log, .. }| {
        let latest = (log.first_index..=log.last_index()).rev().take(MEASURED_ENTRIES);
        latest.filter_map(|index| entry_view(log, index))
    })
}

/// The highest index that needs a column. A pointer can be past the end of every log.
fn last_needed_index(rows: &[Row]) -> u64 {
    let mut last = 0;
    for row in rows {
        last = row.log.last_index().max(last);
        for pointer in &row.pointers {
            // A nextIndex that the leader has lowered also shows its earlier, higher value, `from`.
            last = pointer.from.unwrap_or(pointer.index).max(last);
        }
    }
    last
}

/// Whether a pointer's label sticks out to the right of the column for `index`.
fn has_pointer_name_after(rows: &[Row], index: u64) -> bool {
    let mut pointers = rows.iter().flat_map(|row| &row.pointers);
    pointers.any(|pointer| pointer.from == Some(index) || (pointer.index == index && !pointer.has_name_on_left()))
}

//! Chooses the log table's columns: how wide they are, and which indexes they show.
//!
//! All columns are equally wide. If the logs don't fit, the table shows their ends, unless an earlier index is
//! highlighted.

use super::{CELL_HEIGHT, CELL_TOP, GAP, MARGIN, NAME_ROOM, Row, entry_view};
use crate::layout::Rect;
use crate::model::{Scene, Target};
use crate::picture::Picture;

/// The minimum and maximum column width.
const COLUMN_MIN: f64 = 46.0;
pub(super) const COLUMN_MAX: f64 = 176.0;
/// Short logs get columns this wide.
const ROOMY_COLUMN: f64 = 64.0;
/// If the logs don't fit with their whole labels, the columns shrink as far as this.
const SHORTENED_COLUMN: f64 = 110.0;
/// The least and the greatest width of a column that shows only terms.
const TERM_COLUMN_MIN: f64 = 25.0;
const TERM_COLUMN_MAX: f64 = 38.0;
/// Only this many entries at the end of each log determine the column width.
const MEASURED_ENTRIES: usize = 12;

pub(super) struct Grid {
    pub(super) left: f64,
    cell_height: f64,
    /// Includes the gap after the cell.
    pub(super) column_width: f64,
    /// The index in each column, ascending.
    pub(super) indexes: Vec<u64>,
}

impl Grid {
    /// The place of an index in the row that begins at `top`, if it has a column.
    pub(super) fn cell(&self, index: u64, top: f64) -> Option<Rect> {
        let nth = self.indexes.binary_search(&index).ok()?;
        let left = self.left + nth as f64 * self.column_width;
        Some(Rect::new(
            left,
            top + CELL_TOP,
            self.column_width - GAP,
            self.cell_height,
        ))
    }

    /// The area to highlight for a target: a server's heading, a whole column or one cell. `None` if it is not shown.
    pub(super) fn area(&self, target: Target, rows: &[Row]) -> Option<Rect> {
        let top = |server: u64| Some(rows.iter().find(|row| row.log.server == server)?.top);
        match target {
            Target::Server(server) => {
                let left = MARGIN - GAP;
                Some(Rect::new(
                    left,
                    top(server)? + 2.0 * GAP,
                    self.left - MARGIN - left,
                    self.cell_height - 2.0 * GAP,
                ))
            }
            Target::Index(index) => Some(Rect {
                top: 2.0 * GAP,
                height: rows.last()?.top + CELL_TOP + self.cell_height - 2.0 * GAP,
                ..self.cell(index, 0.0)?
            }),
            Target::Entry { server, index } => self.cell(index, top(server)?),
            Target::Client(_) => None,
        }
    }
}

impl Picture {
    /// Fits the columns into an area that begins at `left`.
    pub(super) fn lay_out_grid(&self, scene: &Scene, rows: &[Row], left: f64, width: f64) -> Grid {
        // A pointer can be past the end of every log, and its name can stick out to the right of its column.
        let pointers = || rows.iter().flat_map(|row| &row.pointers);
        let log_ends = rows.iter().map(|row| row.log.last_index());
        let pointer_ends = pointers().map(|pointer| pointer.from.unwrap_or(pointer.index));
        let last = log_ends.chain(pointer_ends).max().unwrap_or(0);
        let has_name_at_end = pointers()
            .any(|pointer| pointer.from == Some(last) || (pointer.index == last && !pointer.has_name_on_left()));
        let width = if has_name_at_end { width - NAME_ROOM } else { width };

        let even_share = (width / last.max(1) as f64).floor();
        let column_width = self.grid_column_width(scene, rows, even_share);
        let count = ((width / column_width) as usize).max(1);
        Grid {
            left,
            cell_height: rows.first().map_or(CELL_HEIGHT, |row| row.cell_height),
            column_width,
            indexes: self.grid_indexes(scene, last, count),
        }
    }

    /// The width that the latest labels need, within limits. At a width of `even_share`, every index would fit.
    fn grid_column_width(&self, scene: &Scene, rows: &[Row], even_share: f64) -> f64 {
        const LABEL_PADDING: f64 = 2.0;
        if scene.cluster.shows_only_terms {
            return even_share.clamp(TERM_COLUMN_MIN, TERM_COLUMN_MAX);
        }

        let width_max = even_share.clamp(SHORTENED_COLUMN, COLUMN_MAX);
        let mut width = even_share.clamp(COLUMN_MIN, ROOMY_COLUMN);
        for Row { log, .. } in rows {
            let latest = (log.first_index..=log.last_index()).rev().take(MEASURED_ENTRIES);
            for entry in latest.filter_map(|index| entry_view(log, index)) {
                let (chip_width, _) = self.table_chip(scene, &entry, width_max).size();
                width = width.max(chip_width + GAP + LABEL_PADDING);
            }
        }
        width.min(width_max)
    }

    /// Chooses at most `count` of the indexes up to `last`.
    fn grid_indexes(&self, scene: &Scene, last: u64, count: usize) -> Vec<u64> {
        let omissions = scene.presentation().omissions;
        let is_shown = |&index: &u64| !omissions.hides_column(&scene.logs, index);
        let mut first = (1..=last).rev().filter(is_shown).take(count).last().unwrap_or(1);
        if let Some(highlighted) = self.pointed_at(scene).first_index()
            && highlighted < first
        {
            // If there is room, the entry before the highlight shows where the logs still agree.
            let columns_before = u64::from(count > 2);
            first = highlighted.saturating_sub(columns_before).max(1);
        }
        (first..=last).filter(is_shown).take(count).collect()
    }
}

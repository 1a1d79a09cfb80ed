//! Chooses which columns of the log table are rendered.
//!
//! The [`Extent`] is the range of log indexes that have a column. The [`Viewport`] is the table's scroll position and
//! width, counted in columns. Together they give the [`Columns`] to render.

use std::cell::Cell;

use playground_session::model::LogRow;

use crate::ui::recycled_keys::RecycledKeys;

/// The table has at least this many columns, even if all logs are empty. With more, a phone would show only empty ones.
const COLUMNS_MIN: u64 = 2;
/// Columns are rendered in steps of this many, and at least one step beyond the visible ones.
const STEP: i32 = 4;
/// Extra columns rendered at the end, for a user who starts to scroll back.
const SPARE_AT_END: i32 = 3;
/// The steps rendered in addition to those that fit: one on each side, and two because both the scroll position and the
/// width are rounded down to whole steps.
const SPARE_STEPS: i32 = 4;
/// Until the table has been measured, it renders enough columns for a laptop. Measuring restyles every cell.
const UNMEASURED_COLUMNS: u64 = 14;

/// Which columns are rendered: the visible ones and a few on both sides, so that logs can have any length.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Viewport {
    /// Whether the user has scrolled to the end. The table then stays at the end when columns are added.
    pub(super) at_end: bool,
    /// The number of columns before the rendered ones. Unused and zero if `at_end`.
    skipped: u64,
    /// How many columns are rendered.
    rendered: u64,
    /// How many of the last columns can be read. Unused and zero unless `at_end`.
    readable_at_end: u64,
    /// The number of columns scrolled out of sight on the left. Unused and zero if `at_end`.
    scrolled_past: u64,
}

impl Default for Viewport {
    fn default() -> Viewport {
        Viewport {
            at_end: true,
            skipped: 0,
            rendered: UNMEASURED_COLUMNS,
            readable_at_end: UNMEASURED_COLUMNS,
            scrolled_past: 0,
        }
    }
}

impl Viewport {
    /// A table that is scrolled to its end. Columns are counted from the end, so new ones do not change the viewport.
    pub(super) fn anchored_to_end(columns_that_fit: i32) -> Viewport {
        Viewport {
            at_end: true,
            skipped: 0,
            // This is the common case, and every seek changes all columns, so render little more than what is visible.
            rendered: at_least_zero(columns_that_fit + SPARE_AT_END),
            readable_at_end: at_least_zero(columns_that_fit),
            scrolled_past: 0,
        }
    }

    /// A table that the user has scrolled back. With 10 columns scrolled past and room for 9, for example, it skips
    /// 1 step (4 columns) and renders 6 steps (24 columns).
    pub(super) fn anchored_to_start(scrolled_past: i32, columns_that_fit: i32) -> Viewport {
        // Start one step before the first visible column.
        let skipped_steps = scrolled_past / STEP - 1;
        let rendered_steps = columns_that_fit / STEP + SPARE_STEPS;
        Viewport {
            at_end: false,
            skipped: at_least_zero(skipped_steps * STEP),
            rendered: at_least_zero(rendered_steps * STEP),
            readable_at_end: 0,
            scrolled_past: at_least_zero(scrolled_past),
        }
    }

    /// Chooses which columns between `first` and `last` to render, and updates their Yew keys.
    pub(super) fn columns(self, Extent { first, last }: Extent, keys: &Cell<RecycledKeys>) -> Columns {
        let unrendered = (last + 1 - first).saturating_sub(self.rendered);
        let before = if self.at_end {
            unrendered
        } else {
            self.skipped.min(unrendered)
        };
        let from = first + before;
        let to = last.min(from + self.rendered - 1);
        Columns {
            from,
            to,
            visible_from: if self.at_end {
                (to + 1).saturating_sub(self.readable_at_end)
            } else {
                first + self.scrolled_past
            },
            keys: RecycledKeys::update(keys, from, to + 1 - from),
        }
    }
}

/// The rendered columns are those of the log indexes `from..=to`.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Columns {
    pub(crate) from: u64,
    pub(crate) to: u64,
    /// The first log index that is in sight.
    pub(crate) visible_from: u64,
    pub(crate) keys: RecycledKeys,
}

impl Columns {
    /// The log's last index, if it has scrolled out of sight to the left.
    pub(crate) fn ends_before(&self, row: &LogRow) -> Option<u64> {
        Some(row.last_index()).filter(|&last| last > 0 && last < self.visible_from)
    }
}

/// The first and last log index that have a column.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Extent {
    pub(super) first: u64,
    pub(super) last: u64,
}

impl Extent {
    /// The extent that covers all logs. `has_spare_column` adds an empty column for the longest log's next entry.
    pub(super) fn of(logs: &[LogRow], has_spare_column: bool) -> Extent {
        // A snapshot needs at least the column of its last index, which is just before the log's first entry.
        let first_column = |row: &LogRow| row.first_index - u64::from(row.first_index > 1);
        let first = logs.iter().map(first_column).min().unwrap_or(1);
        let last = logs.iter().map(LogRow::last_index).max().unwrap_or(0) + u64::from(has_spare_column);
        Extent {
            first,
            last: last.max(first + COLUMNS_MIN - 1),
        }
    }
}

fn at_least_zero(count: i32) -> u64 {
    u64::try_from(count).unwrap_or(0)
}

//! Chooses which columns of the log table are rendered.
//!
//! The [`Extent`] is the range of log indexes that have a column. The [`Viewport`] is the table's scroll position and
//! width, counted in columns, which are all equally wide. Together they give the [`Columns`] to render.

use std::cell::Cell;

use raft_playground::model::LogRow;
use web_sys::Element;

use crate::ui::recycled_keys::RecycledKeys;

/// The table has at least this many columns, even if all logs are empty. With more, a phone would show only empty ones.
const COLUMNS_MIN: u64 = 2;
/// Columns are rendered in steps of this many, and at least one step beyond the visible ones.
const STEP: i32 = 4;
/// Extra columns rendered at the end. Scrolling back by fewer than this still counts as being at the end.
const SPARE_AT_END: i32 = 2;
/// The steps rendered in addition to those that fit: one on each side, and two because both the scroll position and the
/// width are rounded down to whole steps.
const SPARE_STEPS: i32 = 4;
/// Until the table has been measured, it renders enough columns for a wide screen.
const UNMEASURED_COLUMNS: u64 = 40;

/// Which columns are rendered: the visible ones and a few on both sides, so that logs can have any length.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Viewport {
    /// Whether the user has scrolled to the end. The table then stays at the end when columns are added.
    pub(super) at_end: bool,
    /// The number of columns skipped before the rendered ones. Zero when the table is scrolled to the end.
    before: u64,
    /// How many columns are rendered.
    count: u64,
    /// The number of columns from the first visible one onwards. Only set at the end.
    visible: u64,
    /// The number of columns scrolled out of sight on the left. Only set when not at the end.
    hidden: u64,
}

impl Default for Viewport {
    fn default() -> Viewport {
        Viewport {
            at_end: true,
            before: 0,
            count: UNMEASURED_COLUMNS,
            visible: UNMEASURED_COLUMNS,
            hidden: 0,
        }
    }
}

impl Viewport {
    /// Measures the table. `end_px` is how far it was scrolled when the user was last at the end: they count as being
    /// there until they scroll back from that position, however many columns were added.
    pub(super) fn measure(scroller: &Element, end_px: Option<i32>) -> Option<Viewport> {
        let width_of = |selector| Some(scroller.query_selector(selector).ok()??.client_width());
        let column_px = width_of("th.index")?.max(1);
        let left_px = scroller.scroll_left();
        let width_px = scroller.client_width();

        let to_end_px = scroller.scroll_width() - width_px - left_px;
        let is_near_end = to_end_px <= SPARE_AT_END * column_px;
        let at_end = is_near_end || end_px.is_some_and(|end_px| left_px >= end_px);

        // The entries get the width between the sticky row headings and state machines. Near the end, add the few
        // pixels left to scroll. A longer distance is ignored, because the table is about to jump to the end.
        let overhang_px = if is_near_end { to_end_px } else { 0 };
        let entries_px = width_px + overhang_px - width_of(".corner")? - width_of("th.state")?;
        // Round up, because the first column may be partly visible.
        let partly_visible = (entries_px + column_px - 1).max(0) / column_px;
        // Count the columns whose entries can be read: leave out the empty filler at the end, and count the first
        // column only if at least half of it is visible.
        let readable = if left_px > 0 {
            (entries_px - width_of(".filler")? + column_px / 2) / column_px
        } else {
            partly_visible
        };

        // Only one of `visible` and `hidden` is set, because the other would change with every new column.
        if at_end {
            // This is the common case, and every seek changes all columns, so render little more than what is visible.
            return Some(Viewport {
                at_end,
                before: 0,
                count: at_least_zero(partly_visible + SPARE_AT_END),
                visible: at_least_zero(readable),
                hidden: 0,
            });
        }

        // With 10 columns hidden and room for 9, for example, skip 1 step (4 columns) and render 6 steps (24 columns).
        let hidden = left_px / column_px;
        let skipped_steps = hidden / STEP - 1;
        let rendered_steps = width_px / column_px / STEP + SPARE_STEPS;
        Some(Viewport {
            at_end,
            before: at_least_zero(skipped_steps * STEP),
            count: at_least_zero(rendered_steps * STEP),
            visible: 0,
            hidden: at_least_zero(hidden),
        })
    }

    /// Chooses which columns between `first` and `last` to render, updating their keys.
    pub(super) fn columns(self, Extent { first, last }: Extent, keys: &Cell<RecycledKeys>) -> Columns {
        let unrendered = (last + 1 - first).saturating_sub(self.count);
        let before = if self.at_end {
            unrendered
        } else {
            self.before.min(unrendered)
        };
        let from = first + before;
        let to = last.min(from + self.count - 1);
        Columns {
            before,
            from,
            to,
            after: last - to,
            visible_from: if self.at_end {
                (to + 1).saturating_sub(self.visible)
            } else {
                first + self.hidden
            },
            keys: RecycledKeys::update(keys, from, to + 1 - from),
        }
    }
}

/// The rendered columns are those of the log indexes `from..=to`. `before` and `after` count the columns that are left
/// out on each side.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Columns {
    pub(crate) before: u64,
    pub(crate) from: u64,
    pub(crate) to: u64,
    pub(crate) after: u64,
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
    last: u64,
}

impl Extent {
    /// The extent that covers all logs. `has_spare_column` adds an empty column for the longest log's next entry.
    pub(super) fn of(logs: &[LogRow], has_spare_column: bool) -> Extent {
        // A snapshot takes at least the column of its last index.
        let first_column = |row: &LogRow| row.first_index - u64::from(row.snapshot_term.is_some());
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

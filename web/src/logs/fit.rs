//! Keeps the log table from showing part of a column.
//!
//! The entries scroll between the sticky row headings and state machines, whose widths depend on their text. What is
//! left of that room after the last whole column is the *slack*, and the `.filler` puts a cover over it. The slack of
//! the last columns is also added to the table's end. The table can then scroll by whole columns, and [`snap`] makes it
//! come to rest on one.

use web_sys::Element;

use super::columns::{Extent, Viewport};
use super::widths::Widths;
use crate::ui::dom;

/// Browsers round scroll offsets, so a smaller distance does not count.
const ROUNDING_PX: f64 = 1.0;
/// If this many columns fit, `--column-max` in `logs.css` has no effect. It allows three, and a few pixels to spare.
const WHOLE_COLUMNS_MIN: f64 = 3.2;

/// The table's measurements.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Fit {
    /// The width of a full column.
    pub(super) column_px: f64,
    /// The room for entries, in full columns.
    pub(super) room: f64,
    /// How many of the last columns there is room for.
    columns_at_end: i32,
    /// The most columns that there is room for anywhere.
    columns_max: i32,
    /// How far the table can scroll.
    pub(super) overflow_px: i32,
}

impl Fit {
    /// Measures the table and passes the widths to the style sheet. Returns `None` if the table is not laid out.
    pub(super) fn apply(scroller: &Element, widths: &Widths) -> Option<Fit> {
        let width_of = |selector| dom::find(scroller, selector).map_or(0.0, |cell| dom::layout_size(&cell).0);
        let overflow_px = || scroller.scroll_width() - scroller.client_width();

        let left_px = scroller.scroll_left();
        let was_at_end = overflow_px() - left_px <= 1;
        let state_px = width_of("th.state");
        let between_px = f64::from(scroller.client_width()) - width_of(".corner") - state_px;
        // Changing one of the scroller's properties restyles every cell, so it is done only where it has an effect.
        let has_narrow_columns = WHOLE_COLUMNS_MIN * full_column_px(scroller) < between_px;
        if !has_narrow_columns || scroller.matches("[style*=--between-pixels]").unwrap_or(false) {
            dom::set_css_number(scroller, "--between-pixels", between_px);
        }
        set_for_all(scroller, ".filler", "--state-pixels", state_px);

        // The widths of the columns and the filler depend on those two properties.
        let column_px = Some(full_column_px(scroller)).filter(|&px| px > 0.0)?;
        let overflows = overflow_px() > 0;
        let room_px = between_px + if overflows { -width_of(".filler") } else { ROUNDING_PX };
        let room = room_px / column_px;
        let slack_px = |used: f64| {
            if overflows {
                (room_px - used * column_px).max(0.0)
            } else {
                0.0
            }
        };
        let Extent { first, last } = widths.extent;
        let (fitting, used_at_end) = widths.fitting((first..=last).rev(), room);
        set_for_all(scroller, "thead .left-out", "--slack-pixels", slack_px(used_at_end));
        let (_, used) = widths.fitting(widths.index_near(f64::from(left_px) / column_px).., room);
        set_for_all(scroller, ".filler", "--cover-pixels", slack_px(used));

        // The slack moves the end, and if the table was narrower in between, the browser has scrolled it back.
        let wanted_px = if was_at_end { overflow_px() } else { left_px };
        if scroller.scroll_left() < wanted_px {
            scroller.set_scroll_left(wanted_px);
        }
        Some(Fit {
            column_px,
            room,
            // New entries find their columns rendered.
            columns_at_end: (fitting as i32).max(room as i32),
            columns_max: (room / widths.share_min()) as i32,
            overflow_px: overflow_px(),
        })
    }

    /// The viewport of a table that is scrolled by `left_px`.
    pub(super) fn viewport(self, widths: &Widths, left_px: i32, at_end: bool) -> Viewport {
        if at_end {
            return Viewport::anchored_to_end(self.columns_at_end);
        }
        let scrolled_past = widths.index_near(f64::from(left_px) / self.column_px) - widths.extent.first;
        Viewport::anchored_to_start(scrolled_past as i32, self.columns_max)
    }
}

/// Zero if the table is not laid out.
fn full_column_px(scroller: &Element) -> f64 {
    // With long writes, no column need have the full width.
    let column = dom::find(scroller, ".corner .strut").or_else(|| dom::find(scroller, "th.index"));
    column.map_or(0.0, |column| dom::layout_size(&column).0)
}

fn set_for_all(scroller: &Element, selector: &str, name: &str, value: f64) {
    for cell in dom::find_all(scroller, selector) {
        dom::set_css_number(&cell, name, value);
    }
}

/// Keeps the words on each snapshot's block in the part of it that is in sight.
pub(super) fn reveal_snapshots(scroller: &Element) {
    let Some(heading) = dom::find(scroller, ".corner") else {
        return;
    };
    for block in dom::find_all(scroller, ".entry.snapshot") {
        let bounds = dom::bounds(&block);
        let hidden = (dom::bounds(&heading).right() - bounds.left())
            .min(bounds.width())
            .max(0.0);
        dom::set_css_number(&block, "--hidden-pixels", hidden / dom::scale(scroller));
    }
}

/// Scrolls on to the next edge of a column. CSS scroll snapping cannot do this, because it knows only the rendered
/// columns, and follows a recycled cell to its new place.
pub(super) fn snap(scroller: &Element, is_forward: bool) {
    let Some(heading) = dom::find(scroller, ".corner") else {
        return;
    };
    let edge = dom::bounds(&heading).right();
    let mut columns = dom::find_all(scroller, "th.index").into_iter();
    let Some(column) = columns.find(|column| dom::bounds(column).right() > edge) else {
        return;
    };
    let column_px = dom::layout_size(&column).0;
    let covered_px = (edge - dom::bounds(&column).left()) / dom::scale(scroller);
    if (ROUNDING_PX..column_px - ROUNDING_PX).contains(&covered_px) {
        let distance = if is_forward {
            column_px - covered_px
        } else {
            -covered_px
        };
        scroller.set_scroll_left(scroller.scroll_left() + distance.round() as i32);
    }
}

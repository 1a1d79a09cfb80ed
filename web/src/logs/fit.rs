//! Keeps the log table from showing part of a column.
//!
//! The entries scroll between the sticky row headings and state machines, whose widths depend on their text. The width
//! that is left over after the last whole column is the *slack*, which `logs.css` gives to the `.filler`. The table can
//! then scroll by a whole number of columns, and [`snap`] makes it come to rest on one.

use web_sys::Element;

use crate::ui::dom;

/// Browsers round scroll offsets, so a smaller distance does not count.
const ROUNDING_PX: f64 = 1.0;
/// If this many columns fit, `--column-max` in `logs.css` has no effect. It allows three, and a few pixels to spare.
const WHOLE_COLUMNS_MIN: f64 = 3.2;

/// The table's measurements.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Fit {
    pub(super) column_px: f64,
    /// How many whole columns there is room for.
    pub(super) columns: i32,
    /// How far the table can scroll.
    pub(super) overflow_px: i32,
}

impl Fit {
    /// Measures the table and passes the widths to the style sheet. Returns `None` if the table is not laid out.
    pub(super) fn apply(scroller: &Element) -> Option<Fit> {
        let width_of = |selector| dom::find(scroller, selector).map_or(0.0, |cell| dom::layout_size(&cell).0);
        let overflow_px = || scroller.scroll_width() - scroller.client_width();

        let left_px = scroller.scroll_left();
        let was_at_end = overflow_px() - left_px <= 1;
        let state_px = width_of("th.state");
        let between_px = f64::from(scroller.client_width()) - width_of(".corner") - state_px;
        // Changing one of the scroller's properties restyles every cell, so it is done only where it has an effect.
        let has_narrow_columns = WHOLE_COLUMNS_MIN * width_of("th.index") < between_px;
        if !has_narrow_columns || scroller.matches("[style*=--between-pixels]").unwrap_or(false) {
            dom::set_css_number(scroller, "--between-pixels", between_px);
        }
        set_for_fillers(scroller, "--state-pixels", state_px);

        // The widths of the columns and the filler depend on those two properties.
        let column_px = Some(width_of("th.index")).filter(|&px| px > 0.0)?;
        let (room_px, slack_px) = if overflow_px() > 0 {
            // The filler's width does not include the previous slack, which is its padding.
            let room_px = between_px - width_of(".filler");
            (room_px, room_px % column_px)
        } else {
            (between_px + ROUNDING_PX, 0.0)
        };
        set_for_fillers(scroller, "--slack-pixels", slack_px);
        // The slack moves the end, and if the table was narrower in between, the browser has scrolled it back.
        let wanted_px = if was_at_end { overflow_px() } else { left_px };
        if scroller.scroll_left() < wanted_px {
            scroller.set_scroll_left(wanted_px);
        }
        Some(Fit {
            column_px,
            columns: (room_px / column_px) as i32,
            overflow_px: overflow_px(),
        })
    }
}

fn set_for_fillers(scroller: &Element, name: &str, value: f64) {
    for filler in dom::find_all(scroller, ".filler") {
        dom::set_css_number(&filler, name, value);
    }
}

/// Scrolls on to the next edge of a column. CSS scroll snapping cannot do this, because it knows only the rendered
/// columns, and follows a recycled cell to its new place.
pub(super) fn snap(scroller: &Element, is_forward: bool) {
    let (Some(heading), Some(column)) = (dom::find(scroller, ".corner"), dom::find(scroller, "th.index")) else {
        return;
    };
    let column_px = dom::layout_size(&column).0;
    let past_px = (dom::bounds(&heading).right() - dom::bounds(&column).left()) / dom::scale(scroller);
    let covered_px = past_px.rem_euclid(column_px);
    if (ROUNDING_PX..column_px - ROUNDING_PX).contains(&covered_px) {
        let distance = if is_forward {
            column_px - covered_px
        } else {
            -covered_px
        };
        scroller.set_scroll_left(scroller.scroll_left() + distance.round() as i32);
    }
}

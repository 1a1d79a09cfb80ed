//! Keeps the log table from showing part of a column.
//!
//! The entries scroll between the sticky row headings and state machines, whose widths depend on their text. The width
//! that is left over after the last whole column is the *slack*, which `logs.css` gives to the `.filler`. The table can
//! then scroll by a whole number of columns, and [`snap`] makes it come to rest on one.
//!
//! The slack is that of the last columns, so that the table's end stays in place while it scrolls. If earlier columns
//! have other widths, the filler also puts a *cover* over the one that does not fit.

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
        let has_narrow_columns = WHOLE_COLUMNS_MIN * full_column_px(scroller, widths) < between_px;
        if !has_narrow_columns || scroller.matches("[style*=--between-pixels]").unwrap_or(false) {
            dom::set_css_number(scroller, "--between-pixels", between_px);
        }
        set_for_fillers(scroller, "--state-pixels", state_px);

        // The widths of the columns and the filler depend on those two properties.
        let column_px = Some(full_column_px(scroller, widths)).filter(|&px| px > 0.0)?;
        let overflows = overflow_px() > 0;
        // The filler's width does not include the previous slack, which is its padding.
        let room_px = between_px + if overflows { -width_of(".filler") } else { ROUNDING_PX };
        let Extent { first, last } = widths.extent;
        let (fitting, in_sight) = widths.fitting((first..=last).rev(), room_px / column_px);
        let slack_px = if overflows { room_px - in_sight * column_px } else { 0.0 };
        set_for_fillers(scroller, "--slack-pixels", slack_px);

        if widths.has_long_writes {
            let leftmost = widths.index_near(f64::from(left_px) / column_px);
            let (count, whole) = widths.fitting(leftmost.., in_sight + ROUNDING_PX / column_px);
            let cover_px = if count > 0 { (in_sight - whole) * column_px } else { 0.0 };
            set_for_fillers(scroller, "--cover-pixels", cover_px.max(0.0));
        }
        // The slack moves the end, and if the table was narrower in between, the browser has scrolled it back.
        let wanted_px = if was_at_end { overflow_px() } else { left_px };
        if scroller.scroll_left() < wanted_px {
            scroller.set_scroll_left(wanted_px);
        }
        Some(Fit {
            column_px,
            // New entries find their columns rendered.
            columns_at_end: (fitting as i32).max((room_px / column_px) as i32),
            columns_max: (room_px / (column_px * widths.share_min())) as i32,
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
pub(super) fn full_column_px(scroller: &Element, widths: &Widths) -> f64 {
    let measure = |heading: Element| {
        let share = widths.share(heading.get_attribute("data-column")?.parse().ok()?);
        // Some browsers round a cell's width, but not that of the strut in it.
        let strut = heading.first_element_child().unwrap_or(heading);
        (share > 0.0).then(|| dom::layout_size(&strut).0 / share)
    };
    dom::find(scroller, "th.index").and_then(measure).unwrap_or(0.0)
}

fn set_for_fillers(scroller: &Element, name: &str, value: f64) {
    for filler in dom::find_all(scroller, ".filler") {
        dom::set_css_number(&filler, name, value);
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

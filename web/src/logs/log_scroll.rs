//! The horizontal scroll position of the log table, which has a row for each server and a column for each index.
//!
//! The table behaves like a terminal's output: while the user is *at the end*, it follows the growing logs, and once
//! the user scrolls back, it stays put. Only the columns near the visible area are rendered, so scrolling can require a
//! render, and a render can require a new measurement.
//!
//! Cells are *recycled*: a DOM element that scrolls out of view is reused for another index. The keyboard focus would
//! stay on the element, so the focused entry is noted before a render and focused again afterward.
//!
//! For a new scene, the app calls [`LogScroll::note_focus`], [`LogScroll::columns`] and [`LogScroll::after_render`], in
//! that order. It calls [`LogScroll::measure`] after a scroll or a resize, and whenever `after_render` asks for it.
//!
//! Measure and scroll the table only after it has fully rendered. Yew yields after 16 ms, and new headers over old rows
//! would look as if the user had scrolled back.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use playground_session::model::LogRow;
use web_sys::Element;

use super::columns::{Columns, Viewport};
use super::fit::{Fit, reveal_snapshots, snap};
use super::focus::{FocusedEntry, move_focus_from_end_button, scroll_focus_into_view};
use super::widths::{Layout, Widths};
use super::{SCROLLER, check_result};
use crate::ui::dom;
use crate::ui::recycled_keys::RecycledKeys;

/// Scrolling back by less than this still counts as being at the end. It is less than the narrowest column.
const NEAR_END_PX: i32 = 16;
/// Scrolling has ended after this long without a scroll event. Older Safari versions have no `scrollend` event.
const SCROLL_END_MS: u32 = 120;

#[derive(Default)]
pub(crate) struct LogScroll {
    /// The columns as of the last render.
    rendered: Rc<Widths>,
    /// The columns' widths, and what they were computed for.
    widths: RefCell<(Rc<Widths>, Rc<[LogRow]>, Layout)>,
    /// The last measurements.
    fit: Fit,
    /// Aligns the columns once scrolling has ended. Replacing the timer cancels it.
    snap_timer: Option<Timeout>,
    /// Which columns were in view at the last measurement.
    viewport: Viewport,
    /// The columns' Yew keys, which decide which DOM elements are recycled.
    keys: Cell<RecycledKeys>,
    /// The scroll offset at which the user was last seen at the end; `None` once they have scrolled back. New columns
    /// move the real end to the right, but the user counts as being at the end at this offset or beyond.
    end_px: Option<i32>,
    /// The scrolling element. It is replaced when the table is closed and reopened.
    scroller: Option<Element>,
    /// The scroll offset at the last measurement, which is restored in a reopened table.
    left_px: i32,
    /// Whether the table must be measured once it is fully rendered.
    needs_measuring: bool,
    /// The entry that had the focus before the cells were recycled.
    focused: Option<FocusedEntry>,
    /// Whether the focus has moved since the last render, and may be out of sight.
    has_focus_moved: bool,
    /// The first highlighted index as of the last render.
    highlighted: Option<u64>,
}

impl LogScroll {
    pub(crate) fn is_at_end(&self) -> bool {
        self.viewport.at_end
    }

    /// The columns to render, and the widths of all columns.
    pub(crate) fn columns(&self, logs: &Rc<[LogRow]>, layout: Layout) -> (Columns, Rc<Widths>) {
        let (widths, known_logs, known_layout) = &mut *self.widths.borrow_mut();
        if !Rc::ptr_eq(logs, known_logs) || layout != *known_layout {
            *widths = Rc::new(Widths::new(logs, layout));
            *known_logs = Rc::clone(logs);
            *known_layout = layout;
        }
        (self.viewport.columns(widths.extent, &self.keys), Rc::clone(widths))
    }

    fn widths(&self) -> Rc<Widths> {
        Rc::clone(&self.widths.borrow().0)
    }

    /// Call this before a render that may recycle cells. The first entry noted is kept until the render ends, because
    /// the focused element may show another entry in the meantime.
    pub(crate) fn note_focus(&mut self, root: Option<&Element>) {
        self.focused = self.focused.take().or_else(|| root.and_then(FocusedEntry::find));
    }

    /// Records that the focus has moved within the table, so that the next render scrolls it into view.
    pub(crate) fn note_focus_moved(&mut self) {
        self.has_focus_moved = true;
    }

    /// Call this after a scroll or resize. Returns whether other columns have to be rendered.
    ///
    /// Yew renders the rows one by one. While the table `is_half_rendered` their columns do not line up, so it is
    /// measured afterwards.
    pub(crate) fn measure(&mut self, root: &Element, is_half_rendered: bool) -> bool {
        if is_half_rendered {
            self.needs_measuring = true;
            return false;
        }
        let before = self.viewport;
        let Some(scroller) = self.attach_scroller(root) else {
            return false;
        };

        let left_px = scroller.scroll_left();
        let to_end_px = scroller.scroll_width() - scroller.client_width() - left_px;
        let stays_at_end = to_end_px <= 1 || self.end_px.is_some_and(|end_px| left_px >= end_px);
        let at_end = stays_at_end || to_end_px < NEAR_END_PX;
        let widths = self.widths();
        let Some(fit) = Fit::apply(&scroller, &widths) else {
            return false;
        };
        self.viewport = fit.viewport(&widths, left_px, at_end);
        if stays_at_end {
            // Follow the end, which moves right when the window narrows. `at_end` is not enough here: it also holds
            // near the end, and would pull back a user who is slowly scrolling away.
            scroll_to_end(&scroller);
        } else if left_px != self.left_px || (fit.column_px - self.fit.column_px).abs() > f64::EPSILON {
            let is_forward = at_end || left_px > self.left_px;
            let scroller = scroller.clone();
            self.snap_timer = Some(Timeout::new(SCROLL_END_MS, move || snap(&scroller, is_forward)));
        }
        check_result::place(&scroller);
        reveal_snapshots(&scroller);
        self.fit = fit;
        self.left_px = scroller.scroll_left();
        self.end_px = self.viewport.at_end.then_some(self.left_px);

        let changed = self.viewport != before;
        if changed {
            self.note_focus(Some(root));
        }
        if self.viewport.at_end {
            // The button that jumps to the end is not shown at the end, so it cannot keep the focus.
            move_focus_from_end_button(root);
        }
        changed
    }

    /// Finds the scrolling element. A new one is given the previous one's position.
    fn attach_scroller(&mut self, root: &Element) -> Option<Element> {
        let scroller = dom::find(root, SCROLLER);
        if let Some(scroller) = &scroller
            && self.scroller.as_ref() != Some(scroller)
        {
            if self.viewport.at_end {
                self.follow_end(scroller);
            } else {
                scroller.set_scroll_left(self.left_px);
            }
            self.needs_measuring = true;
        }
        self.scroller.clone_from(&scroller);
        scroller
    }

    /// Restores the focus and updates the scroll position after a render. `highlighted` is the first highlighted log
    /// index, if any. Returns whether the caller has to call [`LogScroll::measure`].
    pub(crate) fn after_render(&mut self, root: &Element, highlighted: Option<u64>) -> bool {
        self.restore_focus(root);

        let scroller = self.attach_scroller(root);
        let widths = self.widths();
        let before = std::mem::replace(&mut self.rendered, Rc::clone(&widths));
        if let Some(scroller) = &scroller
            && !self.viewport.at_end
        {
            self.stay_put(scroller, &before);
        }
        // Any render can change the width of a label, a heading or a state machine.
        let fit = scroller.as_ref().and_then(|scroller| Fit::apply(scroller, &widths));
        let has_changed = before.extent != widths.extent || fit.is_some_and(|fit| fit != self.fit);
        if let Some(scroller) = &scroller {
            check_result::place(scroller);
            reveal_snapshots(scroller);
        }

        // A changed highlight decides where to scroll. Otherwise, the table follows the growing logs.
        if let Some(scroller) = &scroller
            && self.highlighted != highlighted
        {
            self.highlighted = highlighted;
            // The end may have been at an offset before the highlight's.
            self.end_px = None;
            scroll_to_column(scroller, &widths, fit.unwrap_or_default(), highlighted);
            return true;
        }
        if has_changed
            && self.viewport.at_end
            && let Some(scroller) = scroller
            && !self.has_scrolled_far_back(&scroller)
        {
            self.follow_end(&scroller);
        }
        let needs_measuring = std::mem::take(&mut self.needs_measuring);
        needs_measuring || has_changed
    }

    /// Keeps the leftmost column in its place, although the columns before it may have changed their widths.
    fn stay_put(&self, scroller: &Element, before: &Widths) {
        let (left_px, column_px) = (scroller.scroll_left(), self.fit.column_px);
        if column_px > 0.0 {
            let leftmost = before.index_near(f64::from(left_px) / column_px);
            let shift_px = ((self.rendered.offset(leftmost) - before.offset(leftmost)) * column_px).round() as i32;
            if shift_px != 0 {
                scroller.set_scroll_left(left_px + shift_px);
            }
        }
    }

    fn restore_focus(&mut self, root: &Element) {
        if let Some(focused) = self.focused.take() {
            focused.restore(root);
        }
        if self.has_focus_moved {
            self.has_focus_moved = false;
            scroll_focus_into_view(root);
        }
    }

    /// Scrolls to the end and remembers its offset.
    fn follow_end(&mut self, scroller: &Element) {
        scroll_to_end(scroller);
        self.end_px = Some(scroller.scroll_left());
    }

    /// Whether the user has scrolled back from the end by more than the table's visible width. This asks the DOM,
    /// because `viewport` is out of date until the browser sends its scroll event.
    fn has_scrolled_far_back(&self, scroller: &Element) -> bool {
        // A table that has shrunk was scrolled back by the browser.
        let overflow_px = scroller.scroll_width() - scroller.client_width();
        self.end_px
            .is_some_and(|end_px| scroller.scroll_left() + scroller.client_width() < end_px.min(overflow_px))
    }
}

/// Scrolls so that an index has the second column in sight, as far as possible. `None` scrolls to the end.
fn scroll_to_column(scroller: &Element, widths: &Widths, fit: Fit, index: Option<u64>) {
    match index {
        Some(index) => {
            let index = index.min(widths.extent.last);
            let previous = index.saturating_sub(1);
            let both_fit = widths.sum(previous..index + 1) <= fit.room;
            let leftmost = if both_fit { previous } else { index };
            scroller.set_scroll_left((widths.offset(leftmost) * fit.column_px) as i32);
        }
        None => scroll_to_end(scroller),
    }
}

pub(crate) fn scroll_to_end(scroller: &Element) {
    scroller.set_scroll_left(scroller.scroll_width());
}

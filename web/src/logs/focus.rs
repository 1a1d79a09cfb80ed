//! The keyboard focus in the log table: moves it, keeps it in sight, and keeps it on its entry across renders.

use web_sys::Element;

use super::SCROLLER;
use crate::ui::dom;

/// Moves the focus from an entry by this many columns, and to the next or previous row according to the sign of `rows`.
/// Rows that have no entry in that column are skipped.
pub(crate) fn focus_next(target: &Element, columns: i64, rows: i64) {
    let (Some(index), Ok(Some(mut row))) = (index_of(target), target.closest("tr")) else {
        return;
    };
    let selector = format!("[data-index='{}'] .entry", index.wrapping_add_signed(columns));

    if rows == 0 {
        // `LogScroll` scrolls sideways once the table is rendered.
        if let Some(entry) = dom::find(&row, &selector) {
            dom::focus_without_scrolling(&entry);
        }
        return;
    }

    let neighbor_of = if rows > 0 {
        Element::next_element_sibling
    } else {
        Element::previous_element_sibling
    };
    while let Some(next) = neighbor_of(&row) {
        if let Some(entry) = dom::find(&next, &selector) {
            dom::focus(&entry);
            return;
        }
        row = next;
    }
}

/// The entry that had the focus before a render. Cells are recycled, so its element may show another entry afterwards.
pub(super) struct FocusedEntry {
    element: Element,
    row: Element,
    index: u64,
}

impl FocusedEntry {
    pub(super) fn find(root: &Element) -> Option<FocusedEntry> {
        let active = dom::focused(root).filter(|active| active.matches(".logs .entry").unwrap_or(false))?;
        Some(FocusedEntry {
            row: active.closest("tr").ok()??,
            index: index_of(&active)?,
            element: active,
        })
    }

    /// Gives the focus back to the entry after a render, which may have moved it to another element. If the entry is no
    /// longer rendered, the table gets the focus.
    pub(super) fn restore(self, root: &Element) {
        // If another element has the focus, the user moved it there during the render.
        if let Some(current) = dom::focused(root) {
            let has_user_moved_on = current != self.element;
            let shows_same_entry = index_of(&current) == Some(self.index);
            if has_user_moved_on || shows_same_entry {
                return;
            }
        }

        let entry = dom::find(&self.row, &format!("[data-index='{}'] .entry", self.index));
        if let Some(to) = entry.or_else(|| dom::find(root, SCROLLER)) {
            dom::focus_without_scrolling(&to);
        }
    }
}

/// Scrolls a focused entry out from under the fixed cells on both sides of the table.
pub(super) fn scroll_focus_into_view(root: &Element) {
    // Only for the keyboard: an entry that is clicked has to stay under the pointer.
    let Some(entry) = dom::focused(root) else { return };
    if !entry.matches(".entry:focus-visible").unwrap_or(false) {
        return;
    }
    let Some(index) = index_of(&entry) else { return };
    let Some(scroller) = dom::find(root, SCROLLER) else {
        return;
    };

    let bounds_of = |selector: &str| Some(dom::bounds(&dom::find(&scroller, selector)?));
    // Measure the column header: Yew renders the headers first, and the entries are misaligned until their rows follow.
    let column = bounds_of(&format!("th[data-column='{index}']"));
    let (Some(row_heading), Some(column), Some(filler)) = (bounds_of(".corner"), column, bounds_of(".filler")) else {
        return;
    };

    let covered_left = row_heading.right() - column.left();
    let covered_right = column.right() - filler.left();
    let distance = if covered_right > 0.0 {
        covered_right
    } else {
        -covered_left.max(0.0)
    };
    // Bounding boxes include the page's scaling, but scroll offsets do not.
    scroller.set_scroll_left(scroller.scroll_left() + (distance / dom::scale(&scroller)).round() as i32);
}

/// The scroll-to-end button disappears at the end. If it had the focus, the table gets it.
pub(super) fn move_focus_from_end_button(root: &Element) {
    let found = |selector| dom::find(root, selector);
    if let (Some(_), Some(scroller)) = (found(".to-the-end:focus"), found(SCROLLER)) {
        dom::focus_without_scrolling(&scroller);
    }
}

/// The index of the column that contains this element.
pub(super) fn index_of(target: &Element) -> Option<u64> {
    let cell = target.closest("[data-index]").ok()??;
    cell.get_attribute("data-index")?.parse().ok()
}

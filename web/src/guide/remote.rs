//! Lets a presenter's remote, which has only two keys, page through long texts and close menus.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// Selectors for the texts that the audience reads (the teacher's note and the example's caption), in reading order.
const TEXTS: [&str; 2] = [".lesson > .words-of-author", ".example > .said, .as-page .caption"];
/// Overflow smaller than this is just a margin.
const UNREAD_PX_MIN: i32 = 12;

/// The two keys of a presenter's remote.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Direction {
    Forward,
    Backward,
}

fn texts(root: &Element) -> impl Iterator<Item = Element> {
    TEXTS.into_iter().filter_map(|text| root.query_selector(text).ok()?)
}

/// Scrolls an overflowing text by most of a page, since a remote cannot scroll. Returns whether anything moved.
pub(crate) fn scroll_page(root: &Element, direction: Direction) -> bool {
    for text in texts(root) {
        let old_scroll_top = text.scroll_top();
        let height = text.client_height();
        // A fifth of the page stays in sight, so that readers keep their place.
        let distance = height * 4 / 5;
        if direction == Direction::Backward {
            text.set_scroll_top(old_scroll_top - distance);
        } else if text.scroll_height() - height - old_scroll_top >= UNREAD_PX_MIN {
            text.set_scroll_top(old_scroll_top + distance);
        }
        if text.scroll_top() != old_scroll_top {
            return true;
        }
    }
    false
}

pub(crate) fn scroll_to_top(root: &Element) {
    texts(root).for_each(|text| text.set_scroll_top(0));
}

pub(crate) fn close_menus(root: &Element) {
    if let Ok(Some(menu)) = root.query_selector(":popover-open") {
        let _ = menu.unchecked_into::<HtmlElement>().hide_popover();
    }
}

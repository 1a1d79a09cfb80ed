//! A button that opens a popover, such as a menu or a few sliders.
//!
//! The browser's Popover API opens and closes the popover (including on Escape or a click outside), tells screen
//! readers whether it is open, and shows it above everything else. The style sheet positions it.
//!
//! This module adds the focus handling: into the popover when it opens, between its buttons with the arrow keys, and
//! back when it closes. It relies on each popover being its button's next sibling.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::ui::dom;

const ITEMS: &str = "button, a[href]";

/// The button and its popover. `id` is unique within the playground, `title` explains the button if its label does not,
/// and `key` is its keyboard shortcut.
pub(crate) fn view(id: &'static str, label: String, title: Option<String>, key: Option<String>, content: Html) -> Html {
    with_class(id, None, html! { label }, title, key, content)
}

/// Like [`view`], with a class for the button.
pub(crate) fn with_class(
    id: &'static str,
    class: Option<&'static str>,
    label: Html,
    title: Option<String>,
    key: Option<String>,
    content: Html,
) -> Html {
    let onkeydown = |event: KeyboardEvent| on_key(&event);
    let ontoggle = |event: Event| move_focus_on_toggle(&event);
    html! {
        <>
            <button
                class={classes!("opens", class)}
                popovertarget={id}
                {title}
                aria-keyshortcuts={key}
                onkeydown={|event: KeyboardEvent| on_opener_key(&event)}
            >
                { label }
                <svg viewBox="0 0 10 6" aria-hidden="true"><path d="M1 1L5 5L9 1" /></svg>
            </button>
            <div class="popover" {id} popover="auto" {onkeydown} {ontoggle}>{ content }</div>
        </>
    }
}

/// Opens the popover `id` by clicking its button, and focuses its first item. If it is already open, the click closes
/// it. `target` is any element of the same playground.
pub(crate) fn open(target: &Element, id: &str) {
    let button = dom::find_near(target, &format!("[popovertarget={id}]"));
    let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) else {
        return;
    };
    button.click();

    if let Some(popover) = button.next_element_sibling()
        && popover.matches(":popover-open").unwrap_or(false)
    {
        // Wait for Yew to render the content, which may not exist yet.
        spawn_local(async move {
            move_focus(&popover, "Home");
        });
    }
}

/// Moves the focus into the first text field of an open popover that has one, so that nobody types into the page by
/// mistake. Touch devices are exempt, because the on-screen keyboard would cover the list.
pub(crate) fn focus_search(within: &Element) {
    let field = dom::find(
        within,
        ".popover:popover-open :is(input[type=search], [data-first-field])",
    );
    if let Some(field) = field
        && dom::matches_media("(pointer: fine)")
    {
        dom::focus(&field);
    }
}

fn move_focus_on_toggle(event: &Event) {
    let Some(popover) = dom::target(event) else { return };
    let is_open = popover.matches(":popover-open").unwrap_or(true);
    if !is_open {
        return_focus(&popover);
    } else if let Some(parent) = popover.parent_element() {
        // `focus_search` looks for an open popover below the element that it is given.
        focus_search(&parent);
    }
}

/// Moves the focus from a closed popover back to its button. Browsers do this themselves, except in a shadow tree.
fn return_focus(closed: &Element) {
    let focused = dom::focused(closed);
    // Leave the focus alone if the user has moved it elsewhere. If it is still inside the closed popover, the browser
    // will drop it in the next frame.
    let is_focus_lost = focused.is_none_or(|focused| closed.contains(Some(&focused)));
    // A menu whose own button is hidden was opened from the main menu.
    let own_button = closed
        .previous_element_sibling()
        .filter(|button| button.client_width() > 0);
    let button = own_button.or_else(|| dom::find_near(closed, "[popovertarget=main-menu]"));
    if is_focus_lost && let Some(button) = button {
        dom::focus(&button);
    }
}

/// On a button that has opened a popover, the arrow keys move the focus into that popover.
pub(crate) fn on_opener_key(event: &KeyboardEvent) {
    let Some(button) = dom::target(event) else { return };
    let selector = match button.get_attribute("popovertarget").unwrap_or_default().as_str() {
        // The main menu also opens the header's other menus.
        "main-menu" => "header > :popover-open".to_owned(),
        id => format!("#{id}:popover-open"),
    };
    if !dom::has_modifier(event)
        && let Some(popover) = dom::find_near(&button, &selector)
        && move_focus(&popover, &event.key())
    {
        dom::consume(event);
    }
}

/// The arrow keys move the focus from item to item.
fn on_key(event: &KeyboardEvent) {
    if dom::has_modifier(event) {
        return;
    }
    let button = dom::target(event).filter(|target| target.matches(ITEMS).unwrap_or(false));
    let Some(content) = button.and_then(|button| button.closest(".popover").ok()?) else {
        return;
    };
    let is_navigation_key = move_focus(&content, &event.key());
    if is_navigation_key {
        dom::consume(event);
    }
}

/// Moves the focus to another visible item in a list or menu: the arrow keys go to a neighbor and wrap around, and Home
/// and End go to the first and last item. Returns whether `key` is a navigation key.
pub(crate) fn move_focus(list: &Element, key: &str) -> bool {
    let mut items = dom::find_all(list, ITEMS);
    items.retain(|item| dom::bounds(item).width() > 0.0);
    let focused = dom::focused(list);
    let count = items.len();
    let current = items.iter().position(|item| Some(item) == focused.as_ref());
    let next = match key {
        "ArrowDown" | "ArrowRight" => current.map_or(0, |current| (current + 1) % count),
        "ArrowUp" | "ArrowLeft" => current.map_or(0, |current| (current + count - 1) % count),
        "Home" => 0,
        "End" => count.saturating_sub(1),
        _ => return false,
    };
    if let Some(item) = items.get(next) {
        dom::focus(item);
    }
    true
}

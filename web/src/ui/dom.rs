//! Shorthands for common DOM operations.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, FocusOptions, HtmlElement, KeyboardEvent, MouseEvent, ShadowRoot};

pub(crate) fn target(event: &Event) -> Option<Element> {
    target_as(event)
}

pub(crate) fn target_as<T: JsCast>(event: &Event) -> Option<T> {
    event.target()?.dyn_into().ok()
}

/// Marks an event as handled, for both the browser and the host page.
pub(crate) fn consume(event: &Event) {
    event.prevent_default();
    event.stop_propagation();
}

pub(crate) fn client_position(event: &MouseEvent) -> (f64, f64) {
    (event.client_x().into(), event.client_y().into())
}

pub(crate) fn find(parent: &Element, selector: &str) -> Option<Element> {
    parent.query_selector(selector).ok()?
}

/// Whether the element or one of its ancestors matches the selector.
pub(crate) fn is_inside(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}

/// The event's target or its nearest ancestor that matches a selector.
pub(crate) fn closest(event: &Event, selector: &str) -> Option<Element> {
    target(event)?.closest(selector).ok()?
}

/// Finds an element in the same playground as another one.
pub(crate) fn find_near(element: &Element, selector: &str) -> Option<Element> {
    element.closest(".playground").ok()??.query_selector(selector).ok()?
}

/// Keys pressed with these modifiers belong to the browser.
pub(crate) fn has_modifier(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}

/// The focused element of the playground that contains `element`.
pub(crate) fn focused(element: &Element) -> Option<Element> {
    element.get_root_node().dyn_into::<ShadowRoot>().ok()?.active_element()
}

pub(crate) fn focus(element: &web_sys::Node) {
    // An SVG element is not an `HtmlElement`, but has the same focus methods.
    let _ = element.unchecked_ref::<HtmlElement>().focus();
}

pub(crate) fn focus_without_scrolling(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
}

/// Changes the existing text node, which costs the browser less than replacing it.
pub(crate) fn write_text(element: &Element, text: &str) {
    match element.first_child() {
        Some(node) => node.set_node_value(Some(text)),
        None => element.set_text_content(Some(text)),
    }
}

pub(crate) fn media(query: &str) -> bool {
    let list = web_sys::window().and_then(|window| window.match_media(query).ok().flatten());
    list.is_some_and(|list| list.matches())
}

pub(crate) fn reload() {
    let _ = web_sys::window().map(|window| window.location().reload());
}

/// The text in the input or text area that received the event.
pub(crate) fn typed_text(event: &Event) -> Option<String> {
    js_sys::Reflect::get(&event.target()?.into(), &"value".into())
        .ok()?
        .as_string()
}

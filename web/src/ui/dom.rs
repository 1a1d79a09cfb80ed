//! Shorthands for common DOM operations.

use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element, Event, FocusOptions, HtmlElement, KeyboardEvent, MouseEvent, Node, ShadowRoot};

use super::zoom;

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

/// An element's width and height in its own CSS pixels, which ignore transforms and zoom. Zero if it is not displayed.
pub(crate) fn layout_size(element: &Element) -> (f64, f64) {
    let style = web_sys::window().and_then(|window| window.get_computed_style(element).ok()?);
    // Unlike `offsetWidth`, the style is not rounded. It is in pixels only if the element has been laid out.
    let length = |name| {
        let value = style.as_ref()?.get_property_value(name).ok()?;
        value.strip_suffix("px").map(js_sys::parse_float)
    };
    length("width").zip(length("height")).unwrap_or_default()
}

/// An element's bounding box in window pixels. Use this instead of `get_bounding_client_rect`; see `zoom.rs`.
pub(crate) fn bounds(element: &Element) -> DomRect {
    let area = element.get_bounding_client_rect();
    if let Some(zoom) = zoom::missing_from_bounds(element) {
        area.set_x(area.x() * zoom);
        area.set_y(area.y() * zoom);
        area.set_width(area.width() * zoom);
        area.set_height(area.height() * zoom);
    }
    area
}

/// The size of an element's CSS pixel in window pixels, which are the unit of pointer positions and bounding boxes. It
/// includes our own zoom and any transform on the host page, such as a slide's.
pub(crate) fn scale(element: &Element) -> f64 {
    let scale = bounds(element).width() / layout_size(element).0;
    // A hidden element has no width, so the quotient is not a usable number.
    if scale.is_normal() { scale } else { 1.0 }
}

pub(crate) fn set_css_number(element: &Element, name: &str, value: f64) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let rounded = (value * 100.0).round() / 100.0;
        let _ = element.style().set_property(name, &rounded.to_string());
    }
}

/// Scrolls down by a distance in window pixels.
pub(crate) fn scroll_down(scroller: &Element, by: f64) {
    scroller.set_scroll_top(scroller.scroll_top() + (by / scale(scroller)) as i32);
}

pub(crate) fn find(parent: &Element, selector: &str) -> Option<Element> {
    parent.query_selector(selector).ok()?
}

pub(crate) fn find_all(parent: &Element, selector: &str) -> Vec<Element> {
    let Ok(found) = parent.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..found.length())
        .filter_map(|index| found.item(index)?.dyn_into().ok())
        .collect()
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

/// Whether Ctrl, Cmd or Alt is held. Such shortcuts belong to the browser.
pub(crate) fn has_modifier(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}

/// Whether the reader has come to a figure in somebody's page by a click. It then has almost no use for keys.
pub(crate) fn is_in_clicked_figure(event: &Event) -> bool {
    closest(event, ".mount[data-clicked]:not(.in-frame) > .guest-figure").is_some()
}

/// The focused element of the playground that contains `element`.
pub(crate) fn focused(element: &Element) -> Option<Element> {
    element.get_root_node().dyn_into::<ShadowRoot>().ok()?.active_element()
}

pub(crate) fn blur(element: &Element) {
    // An SVG element is not an `HtmlElement`, but has the same focus methods.
    let _ = element.unchecked_ref::<HtmlElement>().blur();
}

pub(crate) fn focus(element: &Node) {
    // An SVG element is not an `HtmlElement`, but has the same focus methods.
    let _ = element.unchecked_ref::<HtmlElement>().focus();
}

pub(crate) fn focus_without_scrolling(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
}

/// Sets an element's text. Reusing the text node is cheaper, but the browser's page translation may have replaced it.
pub(crate) fn write_text(element: &Element, text: &str) {
    let is_only_text = |node: &Node| node.node_type() == Node::TEXT_NODE && node.next_sibling().is_none();
    match element.first_child().filter(is_only_text) {
        Some(node) => node.set_node_value(Some(text)),
        None => element.set_text_content(Some(text)),
    }
}

pub(crate) fn matches_media(query: &str) -> bool {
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

/// Whether a key is meant for an input method. Safari ends the composition before it reports the last key, so only the
/// key's code tells.
pub(crate) fn is_for_input_method(event: &KeyboardEvent) -> bool {
    const INPUT_METHOD_KEY_CODE: u32 = 229;
    event.is_composing() || event.key_code() == INPUT_METHOD_KEY_CODE
}

//! Finds the CSS `zoom` that a browser leaves out of bounding boxes.
//!
//! Safari before 26.4 and Chrome before 128 divide an element's box by its zoom, but not the pointer's position.
//! Lecture mode and large fonts both use `zoom`.

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, ShadowRoot};

thread_local! {
    /// Whether this browser's boxes leave out the zoom. `None` until it has been measured.
    static IGNORES_ZOOM: Cell<Option<bool>> = const { Cell::new(None) };
}

/// The factor that turns the element's bounding box into window pixels, or `None` if it needs none.
pub(super) fn missing_from_bounds(element: &Element) -> Option<f64> {
    if IGNORES_ZOOM.get().is_none() {
        IGNORES_ZOOM.set(measure_near(element));
    }
    IGNORES_ZOOM.get()?.then(|| {
        let ancestors = std::iter::successors(Some(element.clone()), parent_or_host);
        ancestors.filter_map(|ancestor| own_zoom(&ancestor)).product()
    })
}

/// Measures a box with and without a zoom. Returns `None` while the playground is hidden.
fn measure_near(element: &Element) -> Option<bool> {
    let probe: HtmlElement = element.owner_document()?.create_element("div").ok()?.unchecked_into();
    probe.style().set_css_text("position: fixed; width: 10px");
    element
        .get_root_node()
        .dyn_into::<ShadowRoot>()
        .ok()?
        .append_child(&probe)
        .ok()?;
    let plain = probe.get_bounding_client_rect().width();
    let _ = probe.style().set_property("zoom", "2");
    let zoomed = probe.get_bounding_client_rect().width();
    probe.remove();
    (plain > 0.0).then_some(zoomed < 1.5 * plain)
}

fn parent_or_host(element: &Element) -> Option<Element> {
    let host = || Some(element.parent_node()?.dyn_into::<ShadowRoot>().ok()?.host());
    element.parent_element().or_else(host)
}

fn own_zoom(element: &Element) -> Option<f64> {
    let style = web_sys::window()?.get_computed_style(element).ok()??;
    let zoom = js_sys::parse_float(&style.get_property_value("zoom").ok()?);
    zoom.is_normal().then_some(zoom)
}

//! The style sheet: the rules in `style/`, which the build script joins and minifies, and the colours of the palette.

use std::cell::Cell;

use raft_playground::palette::{Theme, custom_properties, term_rules};
use wasm_bindgen::JsValue;

thread_local! {
    /// Called with the styles of the second file, once it is loaded.
    static ON_LATE: Cell<Option<js_sys::Function>> = const { Cell::new(None) };
}

pub(crate) fn on_late(then: js_sys::Function) {
    ON_LATE.set(Some(then));
}

/// Adds the styles of the second file. Only that file calls this, so that they are a part of it.
pub(crate) fn add_late() {
    if let Some(then) = ON_LATE.take() {
        let rules = include_str!(concat!(env!("OUT_DIR"), "/late.css"));
        let _ = then.call1(&JsValue::NULL, &rules.into());
    }
}

pub(crate) fn sheet() -> String {
    let (light, dark) = (custom_properties(Theme::Light), custom_properties(Theme::Dark));
    format!(
        ".playground{{color-scheme:light;{light}}}\
         @media(prefers-color-scheme:dark){{.playground[data-theme=auto]{{color-scheme:dark;{dark}}}}}\
         .playground[data-theme=dark]{{color-scheme:dark;{dark}}}\
         {terms}{rules}",
        terms = term_rules(),
        rules = include_str!(concat!(env!("OUT_DIR"), "/style.css")),
    )
}

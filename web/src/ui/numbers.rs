//! Numbers for CSS, formatted by the browser.

use js_sys::Number;

/// A number with all its digits.
pub(crate) fn digits(number: f64) -> String {
    let digits = Number::from(number).to_string_with_radix(10);
    digits.map_or_else(|_| String::new(), String::from)
}

/// A CSS length in pixels.
pub(crate) fn px(length: f64) -> String {
    digits(length) + "px"
}

//! Number formatting and trigonometry by the browser: Rust's own code for them would add 15 KB to the download.

use js_sys::{Math, Number};

/// A number with all its digits.
pub(crate) fn digits(number: f64) -> String {
    let digits = Number::from(number).to_string_with_radix(10);
    digits.map_or_else(|_| String::new(), String::from)
}

/// A CSS length in pixels.
pub(crate) fn px(length: f64) -> String {
    digits(length) + "px"
}

/// The sine and the cosine of an angle in radians.
pub(crate) fn sin_cos(angle: f64) -> (f64, f64) {
    (Math::sin(angle), Math::cos(angle))
}

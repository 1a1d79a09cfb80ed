//! The language of the command's output. Like a locale, it applies to the whole process.
//!
//! Texts that the page shows too come from `playground-text`. The others are written where they are used, in both
//! languages, so that the page does not have to download them.

use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};

use playground_text::{Lang, Text};

static IS_CHINESE: AtomicBool = AtomicBool::new(false);

/// Chooses Chinese, or English for any other language. The default is English.
pub fn set(lang: Lang) {
    IS_CHINESE.store(lang == Lang::Zh, Ordering::Relaxed);
}

/// The chosen language.
#[must_use]
pub fn current() -> Lang {
    match IS_CHINESE.load(Ordering::Relaxed) {
        true => Lang::Zh,
        false => Lang::En,
    }
}

/// Whichever of the two fits the chosen language.
pub fn pick<T>(english: T, chinese: T) -> T {
    if current() == Lang::Zh { chinese } else { english }
}

/// Formats one of the page's texts in the chosen language.
pub fn shown(text: &Text) -> String {
    text.text(current())
}

/// A constant text, in English and Chinese.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase(pub &'static str, pub &'static str);

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(pick(self.0, self.1))
    }
}

/// Like `format!`, but with an English and a Chinese template.
#[doc(hidden)]
#[macro_export]
macro_rules! localized {
    ($english:literal, $chinese:literal $(, $arg:expr)* $(,)?) => {
        match $crate::language::pick(false, true) {
            false => format!($english $(, $arg)*),
            true => format!($chinese $(, $arg)*),
        }
    };
}

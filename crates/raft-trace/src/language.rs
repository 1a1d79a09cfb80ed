//! The language of the output, and the helpers for inline texts that earlier releases exported. Our own texts are in
//! `raft-trace-text`.

use std::fmt;

use playground_text::Lang;
pub use raft_trace_text::language::{current, set};

/// Whichever of the two fits the chosen language.
pub fn pick<T>(english: T, chinese: T) -> T {
    if current() == Lang::Zh { chinese } else { english }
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
        if $crate::language::pick(false, true) {
format!($chinese $(, $arg)*)
} else {
format!($english $(, $arg)*)
}
    };
}

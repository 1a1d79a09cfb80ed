//! The language of the command's output. Like a locale, it applies to the whole process.

use std::sync::atomic::{AtomicUsize, Ordering};

use playground_text::{Lang, Text};

/// An index into [`Lang::ALL`].
static CURRENT: AtomicUsize = AtomicUsize::new(0);

/// Chooses the language. The default is English.
pub fn set(lang: Lang) {
    CURRENT.store(lang.index(), Ordering::Relaxed);
}

#[must_use]
pub fn current() -> Lang {
    Lang::ALL
        .get(CURRENT.load(Ordering::Relaxed))
        .copied()
        .unwrap_or_default()
}

/// Formats a text from the page's catalog in the chosen language.
#[must_use]
pub fn shown(text: &Text) -> String {
    text.text(current())
}

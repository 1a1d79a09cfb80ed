//! Every text of the page, in every language: one file per topic, both languages side by side.
//!
//! A [`Text`] is a template's number plus its arguments. Each text has a function that creates it, such as
//! [`story::elected`], and [`Text::text`] formats it in a language. It is a compile error if a text lacks a language,
//! or if a template names an unknown argument or leaves one out. Any further language is a folder in `languages/`.
//!
//! Native programs contain all languages. The page contains none: it loads the user's language from a file and calls
//! [`install`].
//!
//! # Templates
//!
//! | in a template | becomes |
//! | --- | --- |
//! | `{key}` | the argument: a number, a word, a text, or a list of texts |
//! | `{from:name}` | the server with this number: `S2`, or its name in the [`Locale`] |
//! | `{client:or C#}` | the client's name in the [`Locale`], or else these words with its number for the `#`: `C2` |
//! | `{entries\|entry\|entries}` | one of two words, depending on whether the number or the list's length is 1 |
//! | `{write:data}` | the user's word, set off from the Chinese that follows it even if it is Chinese too |
//! | `{us:s}` | microseconds as seconds, to the millisecond: `3.412` |
//! | `{us:ms}` | microseconds as milliseconds: `2.5` |
//! | `{ppm:%}` | millionths as a percentage: `0.5` |
//! | `{milli:n}` | thousandths as a number: `2.5` |

#![forbid(unsafe_code)]
#![allow(missing_docs, reason = "the words of a text explain it")]

mod lang;
mod locale;
mod macros;
mod table;
pub mod template;
mod text;
mod translation;
#[cfg(not(target_family = "wasm"))]
mod usage;

pub use lang::Lang;
pub use locale::{Locale, Names};
#[cfg(not(target_family = "wasm"))]
pub use table::{SCRIPT_TOPICS, all, missing, names, table};
pub use table::{install, is_installed};
pub use text::{Arg, Text, grouped, shortened};
pub use translation::Translation;
#[cfg(not(target_family = "wasm"))]
pub use usage::unused;

crate::topics! {
    controls,
    first_steps,
    harm,
    headline,
    beats,
    comparison,
    examples,
    practice,
    lesson,
    editor,
    cheat_sheet,
    class,
    clip,
    share,
    ring,
    picture,
    messages,
    logs,
    story,
    reasons,
    events,
    server,
    details,
    write,
    time,
    sequence,
    cluster,
    zones,
    rules,
    rule_names,
    rule_off,
    clauses,
    properties,
    help,
    undo,
    changes,
    problems,
    mistakes,
    grammar,
    hints,
    invalid,
    failures,
    situations,
    evidence,
    trace,
    loading,
    render,
    experiments,
    downtime,
    throughput,
}

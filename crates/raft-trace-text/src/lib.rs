//! The command's catalog: the texts that only `raft-trace` prints, with one file per topic.
//!
//! Texts are declared and checked as in `playground-text`, whose documentation describes the templates. The page never
//! downloads this catalog.
//!
//! A process has only one [`language`], so a text's function formats the text at once. It returns a `String`, or a
//! `&'static str` if the text has no arguments. An argument without a type accepts anything that implements `Display`.
//! To use a plural or a unit, declare the argument as a `u64`.

#![allow(missing_docs, reason = "the words of a text explain it")]

pub mod language;
mod macros;
mod table;

pub use table::{assert_translations_are_valid, missing, names};

playground_text::topics! {
    report,
    flags,
    files,
    search,
    story,
    servers,
    protocol,
    clients,
    recovery,
    stalls,
    causes,
    lab_setup,
    survey,
    lab_verdict,
    lab_code,
    lab_causes,
    harm,
    deliveries,
    deadlock,
}

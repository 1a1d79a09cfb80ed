//! Lines of `raft-core`, which `build.rs` quotes from its source.

/// An excerpt from a source file.
#[derive(Debug, PartialEq, Eq)]
pub struct Source {
    /// Relative to `crates/raft-core/src`.
    pub file: &'static str,
    /// The number of the first line, counted from 1.
    pub line: usize,
    /// The lines, without their common indentation.
    pub code: &'static str,
}

include!(concat!(env!("OUT_DIR"), "/quotes.rs"));

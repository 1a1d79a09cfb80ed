//! Finds the part of a refused line that needs another wording.

use crate::advice::advice;
use crate::spelling::in_ascii;

/// An instruction, a condition or a setting's value, and the rest of its line.
pub(super) struct Clause {
    pub(super) before: String,
    pub(super) text: String,
    pub(super) after: String,
    /// Whether this is a common mistake, for which the `advice` module has a ready-made hint.
    pub(super) has_advice: bool,
}

impl Clause {
    /// The clause around an error's column. In "at 5 ms: crsh S1; restart S2", that is "crsh S1".
    pub(super) fn at(written: &str, column: usize, is_header: bool) -> Clause {
        let plain = in_ascii(written).to_ascii_lowercase();
        let at = plain.chars().take(column - 1).map(char::len_utf8).sum();
        let (earlier, later) = plain.split_at(at);
        let (openers, closers) = delimiters(earlier, is_header);

        // The clause runs from the last opener before the error to the first closer after it, without outer spaces.
        let starts = openers
            .iter()
            .filter_map(|sign| Some(earlier.rfind(sign)? + sign.len()));
        let start = plain.len() - plain[starts.max().unwrap_or(0)..].trim_start().len();
        let ends = closers.iter().filter_map(|sign| later.find(sign));
        let end = at + ends.min().unwrap_or(later.len());
        let end = plain[..end].trim_end().len().max(start);

        // Cut the original line at the same places. Its byte offsets can differ from `plain`'s, so count characters.
        let mut chars = written.chars();
        let mut take = |part: &str| chars.by_ref().take(part.chars().count()).collect();
        Clause {
            before: take(&plain[..start]),
            text: take(&plain[start..end]),
            after: take(&plain[end..]),
            has_advice: advice(earlier, later).is_some(),
        }
    }
}

/// What can open a clause after this beginning of a line, and what can close it.
fn delimiters(earlier: &str, is_header: bool) -> (&'static [&'static str], &'static [&'static str]) {
    let action = earlier.rsplit([':', ';']).next().unwrap_or_default();
    if is_header {
        (&[":"], &["#", "|"])
    } else if earlier.contains("choice:") || earlier.contains("goal:") {
        (&[":", " and "], &["#", "|", " and "])
    } else if action.contains("expect ") || action.contains("when ") {
        (&["expect ", "when ", " and "], &["#", ":", ";", " and "])
    } else {
        (&[":", ";"], &["#", ":", ";"])
    }
}

//! Suggests a replacement for a given log that Raft could not have produced, like "log of S1: 1 2 1".
//!
//! Such a line is well worded, so the grammar cannot help. Instead, entries are removed from its end until the log fits
//! the rest of the header.

use playground_text::ServerNames;
use raft_sim::InitialDisk;

use super::lines;
use crate::Scenario;

/// The longest valid beginning of the log in line `number`, as a whole line. Returns `None` if the line is not a log,
/// or if no shorter log helps.
pub(super) fn shortened(text: &str, number: usize, names: ServerNames) -> Option<String> {
    let script: Vec<&str> = lines(text).collect();
    let (heading, log) = script.get(number - 1)?.split_once([':', '：'])?;
    let entries: Vec<&str> = log
        .split([' ', '\t', ',', '，', '[', ']'])
        .filter(|entry| !entry.is_empty())
        .take(InitialDisk::ENTRIES_MAX)
        .collect();

    for kept in (0..=entries.len()).rev() {
        let line = match kept {
            0 => format!("{heading}: empty"),
            _ => format!("{heading}: {}", entries[..kept].join(" ")),
        };
        let mut changed = script.clone();
        changed[number - 1] = &line;
        // A mistake further down gets its own error later.
        let error = Scenario::parse_without_suggestions(&changed.join("\n"), names).err();
        if error.is_none_or(|error| error.line > number) {
            return Some(line.trim().to_owned());
        }
    }
    None
}

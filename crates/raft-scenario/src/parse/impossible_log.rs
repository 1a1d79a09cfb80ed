//! Suggests a replacement for a given log that Raft could not have produced, like "log of S1: 1 2 1".
//!
//! Such a line is well worded, so the grammar cannot help. Instead, entries are removed from its end until the log fits
//! the rest of the header. If none fits, the hint names the line that is in the way.

use playground_text::{ServerNames, Text, hints};
use raft_sim::{Config, InitialDisk};

use super::lines;
use crate::Scenario;
use crate::disks::DiskLines;
use crate::line::{Line, SourceLine};

/// Each server can have a line for its log, its term and its vote.
const DISK_LINES_MAX: usize = 3 * Config::SERVERS_MAX as usize;

/// The longest valid beginning of the log in line `number`, as a whole line. Returns `None` if the line is not a log,
/// or if no shorter log helps.
pub(super) fn shortened(text: &str, number: usize, names: ServerNames) -> Option<String> {
    let script: Vec<&str> = lines(text).collect();
    let (heading, log) = script.get(number - 1)?.split_once([':', '：'])?;
    let source = SourceLine::new(number, log);

    for shorter in beginnings(source.line()).iter().rev() {
        let line = format!("{heading}: {shorter}");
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

/// Each beginning of a log as it was written, shortest first.
fn beginnings(mut line: Line<'_>) -> Vec<&str> {
    line.accept_sign("[");
    let start = line;
    let mut beginnings = vec!["empty"];
    while beginnings.len() <= InitialDisk::ENTRIES_MAX && line.optional(Line::term).is_some() {
        if line.accept_sign(":") {
            line.optional(Line::key_value);
        }
        beginnings.push(line.written_since(&start));
        line.accept_sign(",");
    }
    beginnings
}

/// A hint that names a log, term or vote without which the scenario is valid.
pub(super) fn conflicting_line(text: &str, names: ServerNames) -> Option<Text> {
    let script: Vec<&str> = lines(text).collect();
    let is_disk_line = |&index: &usize| DiskLines::is_disk_line(SourceLine::new(1, script[index]).line());
    let index = (0..script.len())
        .filter(is_disk_line)
        .take(DISK_LINES_MAX)
        .find(|&index| {
            let mut changed = script.clone();
            changed[index] = "";
            Scenario::parse_without_suggestions(&changed.join("\n"), names).is_ok()
        })?;
    Some(hints::change_other_line(script[index].trim(), index as u64 + 1))
}

//! Finds the line to change if Raft could not have produced the given logs, terms and votes.

use playground_text::{Names, Text, hints};
use raft_sim::Config;

use super::lines;
use crate::Scenario;
use crate::disks::DiskLines;
use crate::line::SourceLine;

/// Each server can have a line for its log, its term and its vote.
const DISK_LINES_MAX: usize = 3 * Config::SERVERS_MAX as usize;

/// A hint that names a log, term or vote without which the scenario is valid.
pub(super) fn conflicting_line(text: &str, names: Names) -> Option<Text> {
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

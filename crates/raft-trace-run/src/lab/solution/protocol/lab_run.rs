//! What the Go program has reported about one run of a student's cluster, and how that changes the run's trace.

use std::sync::Arc;

use raft_trace_check::internal::NO_HINTS;
use serde_json::Value;

use super::{Printed, Summary};
use crate::lab::solution::harm::Harm;
use crate::lab::solution::journal::Journal;
use crate::lab::solution::source::Outline;
use crate::trace_line::{Line, Occurrence};

/// What only the program knows about a run.
#[derive(Default)]
pub(crate) struct LabRun {
    /// What the solution has done that the course's tests would reject.
    pub(crate) harm: Option<Harm>,
    pub(crate) printed: Vec<Printed>,
    pub(crate) summary: Summary,
    /// Whether the program was still able to send its summary. If not, the summary is empty.
    pub(crate) has_summary: bool,
    pub(crate) is_tinykv: bool,
    pub(crate) has_snapshots: bool,
    /// Whether reports only say what went wrong, and leave it to the student to find the cause.
    pub(crate) withholds_hints: bool,
    /// Whether the run is played for a report. If not, the journal is empty.
    pub(crate) has_journal: bool,
    /// Which line has changed which field.
    pub(crate) journal: Journal,
    /// The solution's functions and their lines.
    pub(crate) outline: Arc<Outline>,
}

impl LabRun {
    pub(crate) fn has_harm(&self) -> bool {
        self.harm.is_some()
    }

    /// Prepares the trace for its readers. Which fields hold the log and the commit index is only a guess. If the run
    /// contradicts the guess, both are removed, so that no server is blamed wrongly.
    pub(crate) fn finish_trace(&self, mut trace: String) -> String {
        if self.withholds_hints {
            insert_no_hints_note(&mut trace);
        }
        if self.summary.is_guess_wrong {
            return trace.lines().map(without_guesses).collect();
        }
        trace
    }
}

/// Tells the trace's readers not to name causes. The note follows the first two lines: the run's name and S1's start.
fn insert_no_hints_note(trace: &mut String) {
    if let Some((second_line_end, _)) = trace.match_indices('\n').nth(1) {
        let note = Line::new(0, 0, Some(Occurrence::Event(NO_HINTS.to_owned())));
        trace.insert_str(second_line_end + 1, &note.to_json());
    }
}

/// Removes the log and the commit index from a line of the trace.
fn without_guesses(line: &str) -> String {
    let mut fields: serde_json::Map<String, Value> = serde_json::from_str(line).unwrap_or_default();
    fields.retain(|key, _| !["log", "after", "snapshot", "commit"].contains(&key.as_str()));
    // The trace's reader would infer logs from a sent message's indexes, so those are removed too.
    if let Some(Value::Object(message)) = fields.get_mut("send") {
        message.retain(|key, _| !["index", "index_term", "commit"].contains(&key.as_str()));
    }
    Value::Object(fields).to_string() + "\n"
}

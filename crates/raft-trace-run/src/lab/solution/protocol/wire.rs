//! The JSON that is exchanged with the Go program that runs a student's cluster. `go/host/protocol.go` and
//! `go/sim/settings.go` declare the same types.
//!
//! One process plays one run. It starts with the `Settings`, answers each command with a `Reply`, and ends with a
//! `Summary`. Servers are numbered from 0, and times are virtual microseconds.
//!
//! Two kinds of runs report more. The *survey* is a calm early run that makes a *guess* at which of the student's
//! fields hold the log, commit index and vote. And a failure is replayed with a *journal* of all writes to fields.

use std::collections::BTreeMap;

use raft_trace_check::internal;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::lab::solution::deadlock::Wait;
use crate::lab::solution::harm::Harm;
use crate::lab::solution::journal::Write;
use crate::lab::solution::limit::Limit;
use crate::lab::solution::notes::Note;
use crate::lab::solution::survey::Guess;
use crate::server::{Answer, Entry, Failure, Log, name};

/// The program's last answer in a run.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Summary {
    /// Goroutines that have been blocked for a long time, and may be part of a deadlock.
    pub(crate) waits: Vec<Wait>,
    /// Goroutines that have waited a long time for something other than a lock. Empty without a journal.
    pub(crate) idle: Vec<Wait>,
    pub(crate) warnings: Vec<Note>,
    /// Set if the newest applied command was not at the index that `Start` had returned.
    pub(crate) misplaced: Option<Note>,
    #[serde(flatten)]
    pub(crate) abilities: Abilities,
    /// Which of the solution's fields seem to hold its log, commit index and vote. Only a survey run finds these.
    pub(crate) guess: Option<Guess>,
    /// Whether this run contradicts the guess that it was given.
    pub(crate) is_guess_wrong: bool,
}

/// The parts of Raft that the run has shown the solution to implement.
#[derive(Default, Deserialize)]
pub(crate) struct Abilities {
    pub(crate) replicates: bool,
    pub(crate) saves: bool,
    pub(crate) snapshots: bool,
}

/// Text that the solution has printed or logged.
#[derive(Deserialize)]
pub(crate) struct Printed {
    /// -1 for a goroutine that belongs to no server.
    pub(crate) server: i64,
    pub(crate) us: u64,
    pub(crate) text: String,
}

/// Passed to the program in the environment variable `RAFT_TRACE_LAB`.
#[derive(Serialize)]
pub(super) struct Settings<'a> {
    pub(super) seed: u64,
    /// Whether the scheduler holds up goroutines at random, as a busy machine would.
    pub(super) stalls: bool,
    /// The number of entries between two snapshots, or 0 for no snapshots.
    pub(super) snapshot_interval: u64,
    /// The builder's description of the student's Go module, passed on unread.
    pub(super) project: &'a Value,
    /// Collects what the solution prints, if the user wants to see it.
    pub(super) output_file: &'a str,
    pub(super) keeps_journal: bool,
    /// Maps `log`, `commit` or `offset` to the field that the user has named for it.
    pub(super) fields: &'a BTreeMap<String, String>,
    /// The survey's result, or `None` during the survey itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) guess: Option<&'a Guess>,
}

/// The program's answer to `start`, `receive`, `write` and `wait`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Reply {
    /// The server that this reply is about, or `None` if time has passed without anything to report.
    pub(super) server: Option<usize>,
    pub(super) us: u64,
    /// The earliest time at which a `wait` can have a result.
    pub(super) next_us: Option<u64>,
    pub(super) state: Option<State>,
    /// The messages that the server has sent.
    pub(super) send: Vec<Value>,
    /// The number of the newest client write that the server has applied.
    pub(super) applied: u64,
    /// A failure that the program has seen itself, such as a panic.
    pub(super) harm: Option<Harm>,
    pub(super) printed: Vec<Printed>,
    /// The journal's new records. These are writes to fields, not client writes.
    pub(super) writes: Vec<Write>,
}

#[derive(Deserialize)]
pub(super) struct State {
    /// Whether the server acts as a leader although its `GetState` does not say so yet.
    #[serde(default)]
    pub(super) is_unadmitted: bool,
    role: String,
    term: u64,
    /// The index of the server that it has voted for, or -1 for none.
    vote: i64,
    commit: u64,
    log: Option<LogChange>,
}

/// `entries` replace everything after the index `after`. `snapshot` is the last index that the snapshot covers.
#[derive(Deserialize)]
struct LogChange {
    snapshot: u64,
    after: u64,
    /// Each entry's term and command. The command is a write's number, or 0 if no client has sent it.
    entries: Vec<(u64, u64)>,
}

impl State {
    /// Converts the state to the form in which any other server program reports it. A vote for an index outside the
    /// cluster of `servers` counts as no vote.
    pub(super) fn into_answer(self, servers: usize) -> Answer {
        let entry = |&(term, command): &(u64, u64)| Entry {
            term,
            value: match command {
                0 => Value::Null,
                _ => format!("write {command}").into(),
            },
        };
        let vote = usize::try_from(self.vote).ok().filter(|&vote| vote < servers);
        Answer {
            role: internal::parse_role(&self.role),
            term: Some(self.term),
            vote: Some(vote.map(name)),
            commit: Some(self.commit),
            snapshot: self.log.as_ref().map(|log| log.snapshot),
            log: self.log.map(|log| Log {
                after: log.after,
                entries: log.entries.iter().map(entry).collect(),
            }),
            ..Answer::default()
        }
    }
}

/// Parses a line from the program. In place of any answer, the program can report a `Limit`: a reason why it cannot
/// test this code.
pub(super) fn parse_answer<T: DeserializeOwned>(line: &[u8]) -> Result<T, Failure> {
    if let Some(limit) = Limit::in_answer(line) {
        return Err(Failure::Unusable(limit.describe()));
    }
    serde_json::from_slice(line).map_err(|error| Failure::Unusable(raft_trace_text::servers::invalid_answer(&error)))
}

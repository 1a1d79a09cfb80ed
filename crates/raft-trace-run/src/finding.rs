//! The result of checking one run of a user's servers.
//!
//! A `Finding` is the category of a failure, a `Judgement` is one failure with its report, and `Judged` is the whole
//! result: at most one failure, and any warnings.

use raft_trace_check::{Guarantee, Reader, Trace};

/// What is wrong with a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The server breaks one of Raft's guarantees.
    Broken(Guarantee),
    /// No order of the requests explains the replies.
    NotLinearizable,
    /// No leader is elected after the faults end.
    NoLeader,
    /// After the faults end, there is a leader, but the logs do not agree or writes fail.
    NoProgress,
    /// The server exited, for example with an exception.
    Stopped,
    /// The server never stops sending messages.
    Flood,
}

/// The result of judging one run. The run passes if it has no `failure`.
pub(crate) struct Judged {
    pub(crate) failure: Option<Judgement>,
    pub(crate) warnings: Vec<Warning>,
}

/// A mistake that has done no harm. Only the first of each kind is shown.
pub(crate) struct Warning {
    pub(crate) kind: String,
    pub(crate) summary: String,
    pub(crate) text: String,
}

/// A run's failure, with the text of its report.
pub(crate) struct Judgement {
    pub(crate) finding: Finding,
    /// Distinguishes a solution's failures that share a [`Finding`].
    pub(crate) kind: String,
    pub(crate) at_us: u64,
    pub(crate) text: String,
    /// Other mistakes in the run, and remarks. A report shows them first, so that it ends with the finding.
    pub(crate) asides: String,
    /// The server that gets a note in the trace, if the trace alone would not show which finding failed the run.
    pub(crate) noted_at: Option<usize>,
}

impl Judgement {
    /// Whether both runs fail in the same way, possibly at different times or on different servers.
    pub(crate) fn is_same_failure(&self, other: &Judgement) -> bool {
        self.finding == other.finding && self.kind == other.kind
    }
}

/// Parses the trace that a run has recorded.
pub(crate) fn read(trace: &str) -> Trace {
    let mut reader = Reader::default();
    reader.push(trace.as_bytes());
    reader.finish()
}

/// Formats pairs of a time in microseconds and a sentence, one per line, as in `1.250 s  S1 crashes`.
pub(crate) fn timed(facts: &[(u64, String)]) -> String {
    let line =
        |(at_us, what): &(u64, String)| format!("{:>6}.{:03} s  {what}\n", at_us / 1_000_000, at_us / 1_000 % 1_000);
    facts.iter().map(line).collect()
}

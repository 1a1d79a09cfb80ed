//! Finds and describes the first problem in a finished run of a user's servers. The checks are, in order:
//!
//! 1. The trace must keep Raft's guarantees, such as one leader per term.
//! 2. The replies to clients must be linearizable.
//! 3. The run must not have *halted*, which it does if a server exits or floods the network, or if the cluster does not
//!    recover after the faults end.
//!
//! The first check that fails yields a `Judgement`: the failure's category (a `Finding`), its time and its report.
//! `blame` supplies the likely cause. A student's solution of a course lab is checked by `lab::judge` instead.

use raft_trace_check::internal::TEST_FAILED;
use raft_trace_check::{History, check};
use raft_trace_report::describe_run;
use serde_json::Value;

use crate::finding::{Finding, Judged, Judgement, read, timed};
use crate::recovery::stuck_headline;
use crate::server::Error;
use crate::trace_line::{Line, Occurrence};
use crate::world::{Halt, PlayedRun};
use crate::{blame, lab};

/// Returns the run's failure, if any, and its warnings. An error means that the servers cannot be tested at all, for
/// example because an answer is malformed.
pub(crate) fn judge(played: &PlayedRun) -> Result<Judged, Error> {
    match &played.lab {
        Some(run) => lab::judge::judge(played, run),
        None => Ok(Judged {
            failure: first_problem(played)?,
            warnings: Vec::new(),
        }),
    }
}

/// Checks the guarantees first, because every other problem can follow from a broken one.
fn first_problem(played: &PlayedRun) -> Result<Option<Judgement>, Error> {
    let trace = read(&played.trace);
    let empty = History::default();
    let history = trace.runs.first().map_or(&empty, |run| &run.history);
    if let Some(judgement) = judge_guarantees(played, history) {
        return Ok(Some(judgement));
    }
    if let Some(judgement) = judge_replies(played, history) {
        return Ok(Some(judgement));
    }
    judge_halt(played, history)
}

fn judge_guarantees(played: &PlayedRun, history: &History) -> Option<Judgement> {
    let violations = check(history);
    let first = violations.first()?;
    let at_us = history.events()[first.event as usize].at_us;
    let text = describe_run(history, |violation| blame::explain_violation(played, violation));
    Some(Judgement::new(Finding::Broken(first.guarantee), at_us, text))
}

/// Checks that the replies to clients are linearizable.
fn judge_replies(played: &PlayedRun, history: &History) -> Option<Judgement> {
    let wrong = played.clients.contradiction()?;
    let cause = blame::explain_wrong_reply(played, history, &wrong);
    let text = raft_trace_text::clients::not_linearizable(&wrong.headline, timed(&wrong.facts), cause);
    Some(Judgement::new(Finding::NotLinearizable, wrong.at_us, text).with_note_on(wrong.server))
}

/// Describes why the run was halted, if it was.
fn judge_halt(played: &PlayedRun, history: &History) -> Result<Option<Judgement>, Error> {
    let end_us = played.end_us;
    let judgement = match &played.halt {
        // Only a course lab halts with `Harm`, and `lab::judge` reports that.
        None | Some(Halt::Harm) => return Ok(None),
        Some(Halt::Unusable(error)) => return Err(error.clone()),
        Some(Halt::Stopped { server, text }) => {
            Judgement::new(Finding::Stopped, end_us, text.clone()).with_note_on(*server)
        }
        Some(Halt::Flood { server, text, cause }) => {
            let text = match cause {
                Some(cause) => format!("{text}\n{}", blame::format_proven_causes(&[cause])),
                None => text.clone(),
            };
            Judgement::new(Finding::Flood, end_us, text).with_note_on(*server)
        }
        Some(Halt::Stuck(stuck)) => {
            let text = stuck_headline(stuck) + &blame::explain_stuck_cluster(played, history, stuck);
            // A failure of the whole cluster is noted on S1.
            Judgement::new(stuck.finding(), end_us, text).with_note_on(0)
        }
    };
    Ok(Some(judgement))
}

impl Judgement {
    fn new(finding: Finding, at_us: u64, text: String) -> Judgement {
        Judgement {
            finding,
            kind: String::new(),
            at_us,
            text,
            asides: String::new(),
            noted_at: None,
        }
    }

    /// Makes the trace record the failure as an event on this server.
    fn with_note_on(self, server: usize) -> Judgement {
        Judgement {
            noted_at: Some(server),
            ..self
        }
    }

    /// Returns the run's trace. If `noted_at` names a server, adds a "test failed" event on that server with the
    /// report's first line, because the trace alone would not show why the run failed.
    pub(crate) fn trace(&self, played: &PlayedRun) -> String {
        let mut trace = played.trace.clone();
        let Some(server) = self.noted_at else {
            return trace;
        };
        // A run goes on after a violation, but ends at any other failure.
        let (at_us, offset) = match self.finding {
            Finding::Broken(_) => (self.at_us, offset_after(&trace, self.at_us)),
            _ => (played.end_us, trace.len()),
        };

        let headline = self.text.lines().next().unwrap_or_default();
        let note = Occurrence::Event(format!("{TEST_FAILED}{headline}"));
        trace.insert_str(offset, &Line::new(at_us, server, Some(note)).to_json());
        trace
    }
}

/// The byte offset of the first line whose time is after `at_us`, or the trace's length if there is none.
fn offset_after(trace: &str, at_us: u64) -> usize {
    let mut offset = 0;
    for line in trace.split_inclusive('\n') {
        let event: Value = serde_json::from_str(line).unwrap_or_default();
        if event["us"].as_u64().is_some_and(|us| us > at_us) {
            break;
        }
        offset += line.len();
    }
    offset
}

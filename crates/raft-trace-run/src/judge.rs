//! Finds and describes the first problem in a run.

use raft_trace_check::internal::TEST_FAILED;
use raft_trace_check::{History, check};
use raft_trace_report::describe_run;
use serde_json::{Value, json};

use crate::finding::{Finding, Judged, Judgement, read, timed};
use crate::recovery::stuck_headline;
use crate::server::{Error, name};
use crate::world::{Halt, PlayedRun};
use crate::{blame, lab_judge};

pub(crate) fn judge(played: &PlayedRun) -> Result<Judged, Error> {
    match &played.lab {
        Some(run) => lab_judge::judge(played, run),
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
    let text = command_text::clients::not_linearizable(&wrong.headline, timed(&wrong.facts), cause);
    Some(Judgement::new(Finding::NotLinearizable, wrong.at_us, text).with_note_on(wrong.server))
}

/// Describes why the run was halted, if it was.
fn judge_halt(played: &PlayedRun, history: &History) -> Result<Option<Judgement>, Error> {
    let end_us = played.end_us;
    let judgement = match &played.halt {
        // Only a course lab halts with `Harm`, and `lab_judge` reports that.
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

    /// The trace of the run, with this verdict in it.
    pub(crate) fn trace(&self, played: &PlayedRun) -> String {
        let mut trace = played.trace.clone();
        let Some(server) = self.noted_at.map(name) else {
            return trace;
        };
        // A run goes on after a violation, but ends at any other failure.
        let (at_us, offset) = match self.finding {
            Finding::Broken(_) => (self.at_us, offset_after(&trace, self.at_us)),
            _ => (played.end_us, trace.len()),
        };
        let event = json!(format!("{TEST_FAILED}{}", self.text.lines().next().unwrap_or_default()));
        let note = format!("{{\"us\":{at_us},\"server\":\"{server}\",\"event\":{event}}}\n");
        trace.insert_str(offset, &note);
        trace
    }
}

/// Where the first line after `at_us` starts.
fn offset_after(trace: &str, at_us: u64) -> usize {
    let time_of = |line: &str| {
        serde_json::from_str::<Value>(line)
            .ok()
            .and_then(|event| event["us"].as_u64())
    };
    let is_later = |line: &str| time_of(line).is_some_and(|us| us > at_us);
    let lines = trace.split_inclusive('\n').take_while(|line| !is_later(line));
    lines.map(str::len).sum()
}

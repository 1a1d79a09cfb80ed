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
    if let Some(first) = check(history).first() {
        return Ok(Some(Judgement {
            finding: Finding::Broken(first.guarantee),
            kind: String::new(),
            at_us: history.events()[first.event as usize].at_us,
            text: describe_run(history, |violation| blame::violation(played, violation)),
            asides: String::new(),
            noted_at: None,
        }));
    }
    if let Some(wrong) = played.clients.contradiction() {
        let text = command_text::clients::not_linearizable(
            &wrong.headline,
            timed(&wrong.facts),
            blame::wrong_reply(played, history, &wrong),
        );
        return Ok(Some(Judgement {
            finding: Finding::NotLinearizable,
            kind: String::new(),
            at_us: wrong.at_us,
            text,
            asides: String::new(),
            noted_at: Some(wrong.server),
        }));
    }

    let (finding, server, text) = match &played.halt {
        None | Some(Halt::Harm) => return Ok(None),
        Some(Halt::Unusable(error)) => return Err(error.clone()),
        Some(Halt::Stopped { server, text }) => (Finding::Stopped, *server, text.clone()),
        Some(Halt::Flood {
            server,
            text,
            cause: None,
        }) => (Finding::Flood, *server, text.clone()),
        Some(Halt::Flood {
            server,
            text,
            cause: Some(cause),
        }) => (
            Finding::Flood,
            *server,
            format!("{text}\n{}", blame::shown_causes(&[cause])),
        ),
        Some(Halt::Stuck(stuck)) => (
            stuck.finding(),
            0,
            stuck_headline(stuck) + &blame::stuck(played, history, stuck),
        ),
    };
    Ok(Some(Judgement {
        finding,
        kind: String::new(),
        at_us: played.end_us,
        text,
        asides: String::new(),
        noted_at: Some(server),
    }))
}

impl Judgement {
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
    let is_later =
        |line: &str| serde_json::from_str::<Value>(line).is_ok_and(|event| event["us"].as_u64() > Some(at_us));
    let lines = trace.split_inclusive('\n').take_while(|line| !is_later(line));
    lines.map(str::len).sum()
}

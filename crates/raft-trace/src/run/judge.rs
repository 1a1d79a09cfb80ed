//! Finds and describes the first problem in a run.

use serde_json::json;

use super::recovery::TIMEOUTS_MAX;
use super::server::{Error, name};
use super::world::{Halt, PlayedRun};
use crate::history::{Change, History, Role};
use crate::{Guarantee, Reader, Trace, check, report};

/// What is wrong with a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// It breaks one of Raft's guarantees.
    Broken(Guarantee),
    /// No order of the requests explains the replies.
    NotLinearizable,
    /// After everything is healed, no leader emerges.
    NoLeader,
    /// After everything is healed, there is a leader, but the logs do not agree or writes fail.
    NoProgress,
    /// It ended, for example with an exception.
    Stopped,
    /// It sends messages endlessly.
    Flood,
}

pub(super) struct Judgement {
    pub(super) finding: Finding,
    pub(super) at_us: u64,
    pub(super) text: String,
    /// The server that gets a note in the trace, if the trace alone would not show the finding.
    pub(super) noted_at: Option<usize>,
}

/// A follower has no reason to remove an entry of its current term. If it does, the leader never sends it again.
fn needless_truncation(history: &History) -> Option<String> {
    let mut events = history.events().iter().enumerate().rev();
    events.find_map(|(number, event)| {
        let changes = history.changes(number);
        let from = changes.iter().find_map(|change| match *change {
            Change::Log(change) => history.log_change(change).0.removes_from,
            _ => None,
        })?;
        let [before, after] = [number, number + 1].map(|position| history.state(position));
        let [before, after] = [&before, &after].map(|state| state.server(event.server));
        let last = before.log.last_index();
        let is_current = history.entry(before.log.get(last)?).term == after.term;
        let is_cut = after.log.last_index() < last && ![before.role, after.role].contains(&Role::Down);
        (is_current && is_cut).then(|| {
            format!(
                "a follower removes entries even though they match the request (rule truncate-only-on-conflict). This \
                 happens to entry {from} on line {} of the trace",
                event.line
            )
        })
    })
}

/// A broken guarantee comes first: everything else can be its consequence.
pub(super) fn judge(played: &PlayedRun) -> Result<Option<Judgement>, Error> {
    let trace = read(&played.trace);
    if let Some(history) = trace.runs.first().map(|run| &run.history)
        && let Some(first) = check(history).first()
    {
        let text = report(&trace).text;
        // Without the lines that count events and violations.
        let lines: Vec<&str> = text.lines().skip(1).collect();
        return Ok(Some(Judgement {
            finding: Finding::Broken(first.guarantee),
            at_us: history.events()[first.event as usize].at_us,
            text: lines[..lines.len().saturating_sub(1)].join("\n").trim().to_string(),
            noted_at: None,
        }));
    }
    if let Some(wrong) = played.clients.contradiction() {
        let text = format!(
            "Linearizability is broken: {}\n\
             {}  The usual cause: a server replies to a write before it is committed, or to a read without confirming \
             that it is still the leader.",
            wrong.headline,
            timed(&wrong.facts)
        );
        return Ok(Some(Judgement {
            finding: Finding::NotLinearizable,
            at_us: wrong.at_us,
            text,
            noted_at: Some(wrong.server),
        }));
    }
    let (finding, server, text) = match &played.halt {
        None => return Ok(None),
        Some(Halt::Unusable(error)) => return Err(error.clone()),
        Some(Halt::Stopped(server, text)) => (Finding::Stopped, *server, text.clone()),
        Some(Halt::Flood(server, text)) => (Finding::Flood, *server, text.clone()),
        Some(Halt::Stuck(stuck)) => {
            let cut = trace.runs.first().and_then(|run| needless_truncation(&run.history));
            let (finding, cause) = match (stuck.has_leader, &cut) {
                (true, Some(cut)) => (Finding::NoProgress, cut.as_str()),
                (true, None) => (
                    Finding::NoProgress,
                    "a leader does not resend lost entries, or its next index is stuck",
                ),
                (false, _) => (
                    Finding::NoLeader,
                    "timeouts are not randomized, a timer is not reset, or an old leader never steps down",
                ),
            };
            let text = format!(
                "The cluster does not recover: {}, even {TIMEOUTS_MAX} election timeouts after all faults ended\n     \
                 {}\n  The usual cause: {cause}.",
                stuck.headline,
                stuck.servers.join("\n     ")
            );
            (finding, 0, text)
        }
    };
    Ok(Some(Judgement {
        finding,
        at_us: played.end_us,
        text,
        noted_at: Some(server),
    }))
}

impl Judgement {
    /// The trace of the run, with this verdict in it.
    pub(super) fn trace(&self, played: &PlayedRun) -> String {
        let note = |server| {
            let headline = json!(self.text.lines().next());
            format!(
                "{{\"us\":{},\"server\":\"{}\",\"event\":{headline}}}\n",
                played.end_us,
                name(server)
            )
        };
        played.trace.clone() + &self.noted_at.map(note).unwrap_or_default()
    }
}

fn read(trace: &str) -> Trace {
    let mut reader = Reader::default();
    reader.push(trace.as_bytes());
    reader.finish()
}

/// One line for each fact, laid out as in the report of a trace.
pub(super) fn timed(facts: &[(u64, String)]) -> String {
    let line =
        |(at_us, what): &(u64, String)| format!("{:>6}.{:03} s  {what}\n", at_us / 1_000_000, at_us / 1_000 % 1_000);
    facts.iter().map(line).collect()
}

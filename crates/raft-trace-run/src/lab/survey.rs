//! Surveys a solution in two gentle runs to find its election timeout, the parts that it implements and its fields.
//!
//! A solution is a student's Raft, which the course builds up in parts: elections (A), replication (B), persistence (C)
//! and snapshots (D). In the first run all messages are lost, so the servers keep timing out. The second run exercises
//! each part, and the Go side guesses from it which fields hold the log and the commit index.

use raft_trace_text::survey as texts;

use super::introduction::why_next_part_is_untested;
use crate::cluster::{RunningCluster, ServerCall, Subject};
use crate::lab::solution::deadlock::Deadlock;
use crate::lab::solution::harm::HarmKind;
use crate::lab::solution::protocol::Abilities;
use crate::lab::solution::survey::{Survey, USUAL_TIMEOUT_US, script};
use crate::lab::solution::{Lab, Part};
use crate::server::Error;
use crate::world::{Halt, PlayedRun, play};

/// How long the servers are watched while they hear nothing.
const SILENCE_US: u64 = 10_000_000;
/// The lower bound for the measured election timeout. All times in a script are scaled by the timeout, so it must not
/// be near zero even for a solution that campaigns without pause.
const TIMEOUT_US_MIN: u64 = 10_000;

/// Runs the survey. Fails if the solution cannot be tested at all, or lacks the part that `--part` asks for.
pub(super) fn take(lab: &Lab) -> Result<Survey, Error> {
    let mut cluster = RunningCluster::new(Subject::Lab(lab));
    let timeout_us = measure_election_timeout_us(&mut cluster)?;

    // Exercise the parts up to the requested one. Part D is left out if the source has no code for snapshots.
    let last_possible_part = if lab.built.description.has_snapshots {
        Part::D
    } else {
        Part::C
    };
    let requested = requested_part(lab)?;
    let surveyed = requested.unwrap_or(last_possible_part).min(last_possible_part);
    let played = reject_untestable(play(&script(timeout_us, surveyed), &mut cluster))?;

    // Find the last part that works. A failed run cannot tell, so then assume all of them: the search for bugs that
    // follows the survey will reproduce the failure and report it.
    let has_stopped = matches!(played.halt, Some(Halt::Harm | Halt::Stopped { .. }));
    let summary = played.lab.unwrap_or_default().summary;
    let has_failed = played.counts.elections == 0 || has_stopped || Deadlock::find(&summary.waits).is_some();
    let implemented = if has_failed {
        last_possible_part
    } else {
        last_working_part(&summary.abilities).min(last_possible_part)
    };
    if requested.is_some_and(|requested| requested > implemented) {
        let reason = why_next_part_is_untested(lab, implemented);
        return Err(Error(texts::untestable_part(reason)));
    }

    Ok(Survey {
        timeout_us,
        part: requested.unwrap_or(implemented),
        guess: Some(summary.guess.unwrap_or_default()),
    })
}

/// The part that `--part` asks for, in the letters of MIT's course 6.5840. The TinyKV course has its own letters: its
/// 2A covers parts A to C, and its 2C adds part D.
fn requested_part(lab: &Lab) -> Result<Option<Part>, Error> {
    if !lab.built.description.is_tinykv {
        return Ok(lab.settings.part);
    }
    match lab.settings.part {
        None => Ok(None),
        Some(Part::A) => Ok(Some(Part::C)),
        Some(Part::C) => Ok(Some(Part::D)),
        Some(_) => Err(Error(texts::tinykv_parts().to_owned())),
    }
}

fn last_working_part(abilities: &Abilities) -> Part {
    if !abilities.replicates {
        Part::A
    } else if !abilities.saves {
        Part::B
    } else if !abilities.snapshots {
        Part::C
    } else {
        Part::D
    }
}

/// Returns the run, or an error if it shows that the solution cannot be tested, such as a TinyKV solution whose
/// `NewRawNode` is not implemented yet.
fn reject_untestable(played: PlayedRun) -> Result<PlayedRun, Error> {
    let harm = played.lab.as_ref().and_then(|run| run.harm.as_ref());
    if harm.is_some_and(|harm| harm.kind == HarmKind::Unfinished) {
        return Err(Error(texts::no_raw_node().to_owned()));
    }
    match played.halt {
        Some(Halt::Unusable(error)) => Err(error),
        _ => Ok(played),
    }
}

/// The median time between two elections of a server whose messages are all lost. With pre-vote the term never rises,
/// so the time until the first message counts. If no election is seen, the usual timeout is assumed.
fn measure_election_timeout_us(cluster: &mut RunningCluster<'_>) -> Result<u64, Error> {
    let mut silence = script(USUAL_TIMEOUT_US, Part::A);
    silence.steps = Vec::new();
    silence.end_us = SILENCE_US;
    silence.heals = false;
    silence.network.loss_percent = 100;

    // Record every call to a server, with its answer.
    cluster.calls = Some(Vec::new());
    let played = reject_untestable(play(&silence, cluster))?;

    // A solution that sends nothing is still an empty skeleton, unless it has crashed or hangs. Those are bugs to find.
    let is_blocked = played.lab.as_ref().is_some_and(|run| !run.summary.waits.is_empty());
    if played.counts.messages == 0 && played.halt.is_none() && !is_blocked {
        let mut lines = vec![texts::nothing_to_test().to_owned()];
        lines.extend(played.lab.and_then(|run| run.outline.variables_remark()));
        return Err(Error(lines.join("\n")));
    }

    let calls = cluster.calls.take().unwrap_or_default();
    let mut intervals: Vec<u64> = (0..silence.servers)
        .flat_map(|server| election_intervals_us(&calls, server))
        .collect();
    intervals.sort_unstable();
    let median = intervals.get(intervals.len() / 2);
    Ok(median.map_or(USUAL_TIMEOUT_US, |&us| us.max(TIMEOUT_US_MIN)))
}

/// The times between the first messages of a server's successive terms, beginning at time 0.
fn election_intervals_us(calls: &[ServerCall], server: usize) -> Vec<u64> {
    let mut intervals = Vec::new();
    let mut term = None;
    let mut since_us = 0;
    for call in calls {
        // `None` is less than any term, so the first message with a known term counts too.
        if call.server == server && !call.answer.send.is_empty() && call.answer.term > term {
            intervals.push(call.at_us - since_us);
            term = call.answer.term;
            since_us = call.at_us;
        }
    }
    intervals
}

//! Surveys a solution in two gentle runs to find its election timeout, the parts that it implements and its fields.
//!
//! A solution is a student's Raft, which the course builds up in parts: elections (A), replication (B), persistence (C)
//! and snapshots (D). In the first run all messages are lost, so the servers keep timing out. The second run exercises
//! each part, and the Go side guesses from it which fields hold the log and the commit index.

use command_text::survey as texts;

use super::introduction::why_next_part_is_untested;
use crate::cluster::{RunningCluster, ServerCall, Subject};
use crate::server::Error;
use crate::solution::deadlock::Deadlock;
use crate::solution::harm::HarmKind;
use crate::solution::protocol::Abilities;
use crate::solution::survey::{Survey, USUAL_TIMEOUT_US, script};
use crate::solution::{Lab, Part};
use crate::world::{Halt, PlayedRun, play};

/// How long the servers are watched while they hear nothing.
const SILENCE_US: u64 = 10_000_000;
/// The lower bound for the measured election timeout. All times in a script are scaled by the timeout, so it must not
/// be near zero even for a solution that campaigns without pause.
const TIMEOUT_US_MIN: u64 = 10_000;

pub(super) fn take(lab: &Lab) -> Result<Survey, Error> {
    let mut cluster = RunningCluster::new(Subject::Lab(lab));
    let timeout_us = election_timeout_us(&mut cluster)?;

    // The source only shows whether there is any code for snapshots.
    let part_in_source = if lab.built.description.has_snapshots {
        Part::D
    } else {
        Part::C
    };
    let requested = requested_part(lab)?;
    let surveyed = requested.unwrap_or(part_in_source).min(part_in_source);
    let played = reject_untestable(play(&script(timeout_us, surveyed), &mut cluster))?;

    let has_stopped = matches!(played.halt, Some(Halt::Harm | Halt::Stopped { .. }));
    let summary = played.lab.unwrap_or_default().summary;
    let has_failed = played.counts.elections == 0 || has_stopped || Deadlock::find(&summary.waits).is_some();
    // After a failure, test everything, so that the search reproduces it.
    let implemented = if has_failed {
        part_in_source
    } else {
        last_working_part(&summary.abilities).min(part_in_source)
    };
    if requested.is_some_and(|requested| requested > implemented) {
        return Err(Error(texts::untestable_part(why_next_part_is_untested(
            lab,
            implemented,
        ))));
    }

    Ok(Survey {
        timeout_us,
        part: requested.unwrap_or(implemented),
        guess: Some(summary.guess.unwrap_or_default()),
    })
}

/// The part that `--part` asks for, in 6.5840's letters. TinyKV's 2A covers parts A to C, and its 2C adds part D.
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
/// so the time until the first message counts.
fn election_timeout_us(cluster: &mut RunningCluster<'_>) -> Result<u64, Error> {
    let mut silence = script(USUAL_TIMEOUT_US, Part::A);
    silence.steps = Vec::new();
    silence.end_us = SILENCE_US;
    silence.heals = false;
    silence.network.loss_percent = 100;

    cluster.calls = Some(Vec::new());
    let played = reject_untestable(play(&silence, cluster))?;
    let is_blocked = played.lab.is_some_and(|run| !run.summary.waits.is_empty());
    if played.counts.messages == 0 && played.halt.is_none() && !is_blocked {
        return Err(Error(texts::nothing_to_test().to_owned()));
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

//! Surveys a solution in two gentle runs to find its election timeout, the parts that it implements and its fields.
//!
//! A solution is a student's Raft, which the course builds up in parts: elections (A), replication (B), persistence (C)
//! and snapshots (D). In the first run all messages are lost, so the servers keep timing out. The second run exercises
//! each part, and the Go side guesses from it which fields hold the log and the commit index. `describe` tells the user
//! the results.

use command_text::survey as texts;
use raft_trace_check::describe::plain;

use crate::cluster::{RunningCluster, ServerCall, Subject};
use crate::server::Error;
use crate::solution::deadlock::Deadlock;
use crate::solution::harm::HarmKind;
use crate::solution::protocol::Abilities;
use crate::solution::survey::{Guess, Survey, USUAL_TIMEOUT_US, script};
use crate::solution::{Lab, Part};
use crate::world::{Halt, PlayedRun, play};

/// How long the servers are watched while they hear nothing.
const SILENCE_US: u64 = 10_000_000;
/// All times in a script are scaled by the timeout, so a solution that campaigns without pause still gets this one.
const TIMEOUT_US_MIN: u64 = 10_000;

pub(super) fn take(lab: &Lab) -> Result<Survey, Error> {
    let mut cluster = RunningCluster::new(Subject::Lab(lab));
    let timeout_us = election_timeout_us(&mut cluster)?;

    // The source only shows whether there is any code for snapshots.
    let written = if lab.built.description.has_snapshots {
        Part::D
    } else {
        Part::C
    };
    let requested = requested_part(lab)?;
    let surveyed = requested.unwrap_or(written).min(written);
    let played = usable(play(&script(timeout_us, surveyed), &mut cluster))?;

    let has_stopped = matches!(played.halt, Some(Halt::Harm | Halt::Stopped { .. }));
    let summary = played.lab.unwrap_or_default().summary;
    let has_failed = played.counts.elections == 0 || has_stopped || Deadlock::find(&summary.waits).is_some();
    // After a failure, test everything, so that the search reproduces it.
    let implemented = if has_failed {
        written
    } else {
        last_working_part(&summary.abilities).min(written)
    };
    if requested.is_some_and(|requested| requested > implemented) {
        return Err(Error(texts::untestable_part(missing(lab, implemented))));
    }

    Ok(Survey {
        timeout_us,
        part: requested.unwrap_or(implemented),
        guess: Some(summary.guess.unwrap_or_default()),
    })
}

/// The part that `--part` asks for. TinyKV's 2A includes everything but snapshots, which are its 2C.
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

fn usable(played: PlayedRun) -> Result<PlayedRun, Error> {
    let harm = played.lab.as_ref().and_then(|run| run.harm.as_ref());
    match played.halt {
        _ if harm.is_some_and(|harm| harm.kind == HarmKind::Unfinished) => Err(Error(texts::no_raw_node().to_owned())),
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
    let played = usable(play(&silence, cluster))?;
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
        if call.server == server && !call.answer.send.is_empty() && call.answer.term > term {
            intervals.push(call.at_us - since_us);
            term = call.answer.term;
            since_us = call.at_us;
        }
    }
    intervals
}

/// Why the part after this one is not tested.
fn missing(lab: &Lab, part: Part) -> String {
    let description = &lab.built.description;
    match part {
        Part::A => texts::no_commands().to_owned(),
        Part::B => texts::no_saves().to_owned(),
        _ if description.is_tinykv => texts::no_snapshot_method("handleSnapshot"),
        _ if !description.has_snapshots => texts::no_snapshot_method("Snapshot"),
        _ => texts::no_snapshots().to_owned(),
    }
}

pub(super) fn describe(lab: &Lab) -> String {
    let part = lab.part();
    let is_tinykv = lab.built.description.is_tinykv;
    let parts = match part {
        Part::D if is_tinykv => texts::tinykv_a_and_c(),
        _ if is_tinykv => texts::tinykv_a(),
        Part::A => texts::part_a(),
        Part::B => texts::parts_a_and_b(),
        Part::C => texts::parts_a_to_c(),
        Part::D => texts::parts_a_to_d(),
    };
    let mut text = if lab.settings.part.is_none() && part < Part::D {
        texts::testing_because(parts, missing(lab, part))
    } else {
        texts::testing(parts)
    };

    if let Some(guess) = lab.survey.guess.as_ref()
        && !is_tinykv
        && part > Part::A
    {
        text += &describe_guess(guess, lab);
    } else if !lab.settings.fields.is_empty() {
        text += if is_tinykv {
            texts::fields_ignored_for_tinykv()
        } else {
            texts::fields_ignored_in_part_a()
        };
    }
    text
}

/// Lists the fields that were found, those from `--fields` that were rejected, and those that remain unknown.
fn describe_guess(guess: &Guess, lab: &Lab) -> String {
    let is_unsure = |name: &str| match name {
        "log" => guess.log.is_empty(),
        "commit" => guess.commit.is_empty(),
        _ => guess.log.is_empty() || guess.is_offset_unsure,
    };
    let offset = match guess.offset.as_str() {
        "" => texts::snapshot_offset(),
        offset => offset,
    };
    let known = [("log", &*guess.log), ("commit", &guess.commit), ("offset", offset)];
    let known = known.iter().filter(|(name, _)| !is_unsure(name));
    let known: Vec<String> = known.map(|(name, field)| format!("{name}={}", plain(field))).collect();

    let mut text = String::new();
    if !known.is_empty() {
        text += &texts::agreeing_fields(known.join(","));
    }

    let is_rejected = |(name, field): &(&String, &String)| !known.contains(&format!("{name}={}", plain(field)));
    for (name, field) in lab.settings.fields.iter().filter(is_rejected) {
        text += &texts::field_ignored(name, plain(field), rejection(guess, name));
    }

    let unsure: Vec<&str> = super::FIELDS.into_iter().filter(|name| is_unsure(name)).collect();
    if !unsure.is_empty() {
        text += &texts::unsure(unsure.join(", "), unsure[0]);
    }
    text
}

/// Why the survey rejected the field that the user chose for `name`.
fn rejection(guess: &Guess, name: &str) -> &'static str {
    match (guess.rejected.get(name).map_or("", String::as_str), name) {
        ("missing", _) => texts::no_such_field(),
        ("type", "log") => texts::not_a_log(),
        ("type", _) => texts::not_an_integer(),
        ("ahead", _) => texts::beyond_the_log(),
        ("behind", _) => texts::below_applied(),
        (_, "commit" | "offset") if guess.log.is_empty() => texts::needs_the_log(),
        _ => texts::wrong_indexes(),
    }
}

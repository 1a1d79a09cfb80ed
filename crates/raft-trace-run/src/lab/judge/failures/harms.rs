//! Explains a [`Harm`]: a failure that the test harness has seen in a student's Raft, such as a panic or a wrong
//! *delivery* (an entry or a snapshot that a server hands to its state machine).
//!
//! The [`Inquiry`] has two records of the run. The trace shows the *violations* of Raft's guarantees, and the
//! *mistakes*: single events in which a server broke a rule. The *journal* has a [`Write`] for each change to a
//! server's fields, with the call stack that made it.
//!
//! Each `explain_` function first collects the lines of the student's code that were involved, as [`Place`]s. For a
//! skipped entry, these are the lines that delivered the entries around the gap, and those that last set `lastApplied`.
//! `conclude` then looks for a known bug that provably caused the harm. If it finds none, the report names a
//! [`BlindSpot`] instead: the kind of bug that the journal cannot show.

use std::collections::BTreeSet;

use raft_trace_check::internal::{Reach, indexes};
use raft_trace_check::{Mistake, Violation};
use raft_trace_text::{deliveries as delivery_texts, harm as harm_texts};

use super::{conclude, violations};
use crate::lab::judge::cause::BlindSpot;
use crate::lab::judge::detectors::Clues;
use crate::lab::judge::explanation::Explanation;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::judge::stricter;
use crate::lab::solution::harm::{Harm, HarmKind};
use crate::lab::solution::journal::{Field, Write};
use crate::lab::solution::place::Place;
use crate::server::name;

/// How many writes are listed if only one field matters.
const WRITES_PER_FIELD: usize = 2;
/// A value that is at least this far from a panic's index counts as unrelated to it.
const UNRELATED_DISTANCE: u64 = 2;
/// How many of a server's last writes are listed.
const WRITES_MAX: usize = 4;
/// A time after every write in the journal.
const END_OF_RUN_US: u64 = u64::MAX;

/// Builds the report for a harm. `broken` lists the violations in the same run's trace.
pub(in crate::lab::judge) fn explain(inquiry: Inquiry<'_>, harm: &Harm, broken: &[Violation]) -> Explanation {
    let explanation = match harm.kind {
        HarmKind::Disagreement => explain_disagreement(inquiry, harm, broken),
        HarmKind::Gap | HarmKind::Repeat => explain_gap_or_repeat(inquiry, harm),
        HarmKind::Snapshot => explain_damaged_snapshot(inquiry, harm),
        // These headlines already name the cause.
        HarmKind::Handler | HarmKind::Members | HarmKind::Rpc => Explanation {
            places: vec![Place::new(harm_texts::did_that(name(harm.server)), &harm.stack)],
            ..Explanation::default()
        },
        _ => explain_stop(inquiry, harm),
    };
    Explanation {
        headline: harm.headline(inquiry.run.is_tinykv),
        ..explanation
    }
}

/// Explains why different commands were applied at one index. The best evidence is a violation at or before that index,
/// and the next best is a mistake that can affect the entry.
fn explain_disagreement(inquiry: Inquiry<'_>, harm: &Harm, broken: &[Violation]) -> Explanation {
    let index = u64::try_from(harm.offending.index).unwrap_or(0);
    let affects_log_up_to_index = |violation: &&Violation| {
        violation.guarantee.is_about_logs() && indexes(violation).is_some_and(|range| *range.start() <= index)
    };
    let mut explanation = if let Some(violation) = broken.iter().find(affects_log_up_to_index) {
        violations::explain_origin(inquiry, violation, broken, &[])
    } else if let Some(mistake) = inquiry.first_mistake(&|mistake| affects_entry(mistake, index)) {
        violations::of_mistake(inquiry, mistake)
    } else {
        explain_from_harm_alone(inquiry, harm, Vec::new(), BlindSpot::Conditions)
    };

    explanation.places.insert(0, harm.offending.place());
    if harm.offending.is_misplaced() || harm.earlier.is_misplaced() {
        explanation.places.extend(find_misplacing_write(inquiry));
    }
    Explanation {
        facts: harm.deliveries(),
        ..explanation
    }
}

/// The change after which an entry first appeared to be at the wrong index.
fn find_misplacing_write(inquiry: Inquiry<'_>) -> Option<Place> {
    let writes = inquiry.run.journal.all();
    // `Field::Misplaced` is a flag that the test harness sets to 1 when it first sees such an entry.
    let slot = writes
        .iter()
        .position(|write| write.kind == Field::Misplaced && write.new == 1)?;
    let server = writes[slot].server;
    let change = writes[..slot]
        .iter()
        .rfind(|write| write.server == server && write.kind == Field::Log)?;
    Some(Place::new(delivery_texts::misplaced(name(server)), &change.stack))
}

/// Explains a skipped or repeated entry.
fn explain_gap_or_repeat(inquiry: Inquiry<'_>, harm: &Harm) -> Explanation {
    let journal = &inquiry.run.journal;
    let applied = journal.before(harm.server, harm.offending.us);
    let applied: Vec<&Write> = applied
        .filter(|write| write.kind == Field::Applied)
        .take(WRITES_PER_FIELD)
        .collect();
    let blind_spot = if !journal.knows(Field::Applied) {
        BlindSpot::Field("lastApplied")
    } else if harm.earlier.is_restart() {
        BlindSpot::Restoring
    } else {
        BlindSpot::LocalVariables
    };

    let mut places = vec![harm.offending.place(), harm.earlier.place()];
    places.extend(applied.iter().map(|write| Place::of_write(write)));
    if harm.earlier.is_restart() {
        places.extend(last_snapshot_erasure(inquiry, harm.server));
    }
    Explanation {
        facts: harm.deliveries() + stricter::gap_remark(harm, inquiry.run),
        observations: describe_initial_values(&applied),
        ..explain_from_harm_alone(inquiry, harm, places, blind_spot)
    }
}

fn explain_damaged_snapshot(inquiry: Inquiry<'_>, harm: &Harm) -> Explanation {
    let mut places = vec![Place::new(
        delivery_texts::handed_it_over(name(harm.server)),
        &harm.stack,
    )];
    if let Some(flight) = inquiry.last_snapshot(harm.server) {
        places.push(inquiry.place_of_message(flight));
    }
    places.extend(last_snapshot_erasure(inquiry, harm.server));
    explain_from_harm_alone(inquiry, harm, places, BlindSpot::SnapshotData)
}

/// Where the server last replaced the snapshot on its disk with an empty one.
fn last_snapshot_erasure(inquiry: Inquiry<'_>, server: usize) -> Option<Place> {
    let writes = inquiry.run.journal.all().iter();
    let mut saves = writes.filter(|write| write.server == server && write.kind == Field::SavedSnapshot);
    let erasure = saves.rfind(|write| write.old > 0 && write.new == 0)?;
    Some(Place::new(
        delivery_texts::saved_without_snapshot(name(server)),
        &erasure.stack,
    ))
}

/// Explains a panic, an exit, an endless loop or a TinyKV `Ready` that cannot be carried out.
fn explain_stop(inquiry: Inquiry<'_>, harm: &Harm) -> Explanation {
    let writes = last_writes(inquiry, harm);
    let mut places = vec![harm.place()];
    if let Some(flight) = inquiry.fatal_message(harm.server) {
        places.push(inquiry.place_of_message(flight));
    }
    places.extend(writes.iter().map(|write| Place::of_write(write)));

    let mistake = removal_of_committed_entry(inquiry, harm);
    let mut observations = describe_initial_values(&writes);
    if let Some(mistake) = &mistake {
        observations += &violations::of_mistake(inquiry, mistake.clone()).observations;
    }
    let clues = Clues {
        harm: Some(harm),
        mistake,
        ..Clues::default()
    };
    Explanation {
        observations,
        places,
        conclusion: Some(conclude(inquiry, &clues, BlindSpot::LocalVariables)),
        ..Explanation::default()
    }
}

/// The writes that gave the failing line its indexes. A harm without a stack was noticed by the test harness and has no
/// failing line, so it gets the last changes to the server's log.
fn last_writes<'a>(inquiry: Inquiry<'a>, harm: &Harm) -> Vec<&'a Write> {
    if harm.stack.is_empty() {
        let writes = inquiry.run.journal.latest(harm.server);
        return writes
            .filter(|write| write.kind == Field::Log)
            .take(WRITES_PER_FIELD)
            .collect();
    }

    let mut writes = inquiry.failing_line_inputs(harm);
    writes.retain(|write| may_be_log_index(write));

    // Values that equal the out-of-range index come first, then those that are off by one. The rest stay newest first.
    if let Some(index) = harm.index_out_of_range() {
        writes.sort_by_key(|write| write.new.abs_diff(index).min(UNRELATED_DISTANCE));
    }

    // The elements of a slice such as nextIndex share a name. Keep only the first, which is now the most relevant.
    let mut names = BTreeSet::new();
    writes.retain(|write| names.insert(write.name()));
    writes.truncate(WRITES_MAX);
    writes
}

/// Whether the written field can hold a log index. The course's field `me` is the server's own ID.
fn may_be_log_index(write: &Write) -> bool {
    match write.kind {
        Field::Term | Field::Vote | Field::Role => false,
        Field::Other => write.name() != "me" && !write.is_element(),
        _ => true,
    }
}

/// Finds the cause of a common panic: a server removes a committed entry, and later runs off the end of its log while
/// reading up to its commit index. Returns the mistake that removed the entry.
fn removal_of_committed_entry(inquiry: Inquiry<'_>, harm: &Harm) -> Option<Mistake> {
    let run = inquiry.run;
    let server = inquiry.final_state(harm.server)?;
    let first_missing = server.log.last_index() + 1;
    let commit = run.journal.last(harm.server, END_OF_RUN_US, Field::Commit)?;
    let frames = run.outline.frames(&harm.stack);
    let uses_commit = frames.iter().any(|frame| frame.function_uses(commit.name()));
    let reads_past_end = harm.index_out_of_range()? >= 0;
    let lacks_committed_entry = server.commit? >= first_missing;
    if !reads_past_end || !lacks_committed_entry || !uses_commit {
        return None;
    }
    inquiry
        .first_mistake(&|mistake| inquiry.server(mistake.event) == harm.server && affects_entry(mistake, first_missing))
}

/// Concludes from the harm alone, without a violation or a mistake in the trace.
fn explain_from_harm_alone(
    inquiry: Inquiry<'_>,
    harm: &Harm,
    places: Vec<Place>,
    blind_spot: BlindSpot,
) -> Explanation {
    let clues = Clues {
        harm: Some(harm),
        ..Clues::default()
    };
    Explanation {
        places,
        conclusion: Some(conclude(inquiry, &clues, blind_spot)),
        ..Explanation::default()
    }
}

/// Describes the writes without a call stack, one per line. These are the values with which the server started, so
/// there is no code to quote.
fn describe_initial_values(writes: &[&Write]) -> String {
    let mut lines = String::new();
    for write in writes.iter().filter(|write| write.stack.is_empty()) {
        let field = if write.is_log {
            format!("len({})", write.field)
        } else {
            write.field.clone()
        };
        lines += &harm_texts::started_with(name(write.server), field, write.new);
    }
    lines
}

/// Whether the mistake can affect the entry at `index`.
fn affects_entry(mistake: &Mistake, index: u64) -> bool {
    matches!(&mistake.reach, Reach::Entries(reached) if reached.contains(&index))
}

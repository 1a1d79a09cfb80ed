//! Detectors for a state machine that has received entries out of order, or a damaged snapshot.
//!
//! A *delivery* is an entry or a snapshot that a student's Raft hands to its state machine. The test harness reports a
//! wrong one as a `Harm`, with the `offending` delivery and the `earlier` one that it should have followed. For
//! example, after entry 4, entry 7 is a *gap* and entry 3 is a *repeat*. A server's start counts as a delivery of the
//! snapshot on its disk.
//!
//! Each `pub(super)` function looks for one bug that would explain the harm. Its evidence is the *journal*, which has a
//! `Write` for every change to a field such as lastApplied, with the time, both values and the call stack. A write
//! with `is_first` holds the field's initial value after a start. A detector returns a `Proof`, which names the line at
//! fault, or `None` as soon as a fact is unknown or does not fit.

use raft_trace_text::{deliveries as texts, lab_code};

use super::Clues;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::harm::{DeliveryKind, Harm, HarmKind};
use crate::lab::solution::journal::{Field, Write};
use crate::lab::solution::place::{Focus, Place};
use crate::server::name;

/// A time after every write in the journal.
const END_OF_RUN_US: u64 = u64::MAX;

/// A save erases the snapshot that a restart or a follower then needs.
pub(super) fn erased_snapshot(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    let journal = &inquiry.run.journal;
    let server = match harm.kind {
        HarmKind::Gap if harm.earlier.is_restart() => harm.server,
        // A leader has sent what was left on its disk.
        HarmKind::Snapshot => inquiry.server(inquiry.last_snapshot(harm.server)?.sent?),
        _ => return None,
    };

    // The journal tracks the size of the snapshot on the disk. Its last two changes must be a save and an erasure.
    let is_size = |write: &&Write| write.server == server && write.kind == Field::SavedSnapshot && !write.is_first;
    let mut sizes = journal.all().iter().filter(is_size).rev();
    let erasure = sizes.next()?;
    let save = sizes.next()?;
    // Index 0 means that the state machine got no usable snapshot.
    if harm.earlier.index != 0 || erasure.new != 0 {
        return None;
    }

    // Blame the erasure only if the server has not restarted since the save. After a restart, the bug may instead be
    // that the snapshot was never read back.
    let has_run_since_save = journal
        .life(server, erasure.us)
        .iter()
        .any(|&write| std::ptr::eq(write, save));
    let line = Place::new(texts::saved_without_snapshot(name(server)), &erasure.stack);
    has_run_since_save.then(|| Proof::new(Cause::ErasedSnapshot, line))
}

/// The constructor leaves the last applied index below the state machine's, and the server goes on from there.
pub(super) fn applied_not_restored(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    let journal = &inquiry.run.journal;
    // The writes come newest first, so the last one is the value with which the server started.
    let initial = applied_writes(inquiry, harm).last()?;
    let restored = restored_index(inquiry, harm, initial)?;

    let only_rises = applied_writes(inquiry, harm).all(|write| write.is_first || write.old < write.new);
    if initial.new >= restored || !only_rises {
        return None;
    }

    // The bug is a missing assignment, so blame the statement that created the `Raft`.
    let built = journal.last(harm.server, END_OF_RUN_US, Field::Built)?;
    let line = Place::new(lab_code::built(name(harm.server)), &built.stack);
    let what = texts::began_below(name(harm.server), &initial.field, initial.new, restored);
    Some(Proof::new(Cause::AppliedNotRestored, line).with_evidence(initial.us, what))
}

/// The index at which the state machine restarted, if the `initial` value of lastApplied could explain the harm.
fn restored_index(inquiry: Inquiry<'_>, harm: &Harm, initial: &Write) -> Option<i64> {
    // The first delivery after the restart repeats an entry that the snapshot covers.
    if harm.kind == HarmKind::Repeat && harm.earlier.is_restart() {
        return Some(harm.earlier.index);
    }

    // Or the server tries to apply such an entry, and panics because its offset in the compacted log is negative.
    let reads_before_log = harm.kind == HarmKind::Panic && harm.index_out_of_range()? < 0;
    if !reads_before_log || !inquiry.is_input_of_failing_line(harm, initial) {
        return None;
    }
    let journal = &inquiry.run.journal;
    let snapshot_size = journal.last(harm.server, initial.us, Field::SavedSnapshot)?.new;
    if snapshot_size <= 0 {
        return None;
    }
    i64::try_from(inquiry.final_state(harm.server)?.snapshot).ok()
}

/// The server skips an index but delivers it later, as in 1, 3, 2. The entries were reordered rather than lost.
pub(super) fn overtaken_delivery(_: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    if harm.kind != HarmKind::Gap || !harm.is_overtaken {
        return None;
    }
    let cause = if harm.senders_differ {
        Cause::TwoSenders
    } else {
        Cause::WrongOrder
    };
    let line = Place::new(texts::handed_over_late(name(harm.server)), &harm.late_at);
    Some(Proof::new(cause, line))
}

/// A snapshot sets the state machine back, so the next entry leaves a gap.
pub(super) fn outdated_snapshot(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    if harm.kind != HarmKind::Gap || !harm.earlier.is_outdated {
        return None;
    }
    if !inquiry.run.is_tinykv {
        return Some(Proof::new(Cause::OutdatedSnapshot, harm.earlier.place()));
    }

    // In TinyKV, the delivering `Ready` is not at fault: it only passes on a snapshot that was accepted earlier.
    let setback = setback_by_snapshot(inquiry, harm)?;
    // The function that reads the message's snapshot is the one that should have refused it.
    let focus = Focus::Using(vec!["Snapshot".to_owned()]);
    Some(Proof::new(
        Cause::OutdatedSnapshot,
        Place::of_write(setback).with_focus(focus),
    ))
}

/// The first write that lowered an index or removed entries when the server's last snapshot arrived.
fn setback_by_snapshot<'a>(inquiry: Inquiry<'a>, harm: &Harm) -> Option<&'a Write> {
    let oldest_first = inquiry.run.journal.before(harm.server, harm.earlier.us).rev();
    let arrived_us = inquiry.at_us(inquiry.last_snapshot(harm.server)?.ended);
    oldest_first.filter(|write| write.us == arrived_us).find(|write| {
        let lowers_index = matches!(write.kind, Field::Commit | Field::Applied) && write.new < write.old;
        lowers_index || write.removes_entries()
    })
}

/// One write moves the last applied index over exactly the entries that are missing.
pub(super) fn applied_skips(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    if harm.kind != HarmKind::Gap {
        return None;
    }
    // The missing entries were handed over, and then undone or ignored.
    if harm.earlier.is_outdated || harm.earlier.is_followed_by_invalid {
        return None;
    }

    let skips =
        |write: &&Write| !write.is_first && write.old <= harm.earlier.index && write.new == harm.offending.index - 1;
    let write = applied_writes(inquiry, harm).find(skips)?;

    // A restarted server is right to skip to its log's start. It is the snapshot on its disk that is wrong.
    let log_base_at_start = inquiry
        .last_start(harm.server)
        .map(|event| inquiry.state_after(event).log.base());
    let skips_to_log_start = harm.earlier.is_restart() && log_base_at_start.is_none_or(|base| write.index() <= base);
    if skips_to_log_start || may_follow_short_batch(inquiry, harm, write) {
        return None;
    }
    Some(Proof::new(Cause::AppliedSkips, Place::of_write(write)))
}

/// A write moves the last applied index back below the repeated entry.
pub(super) fn applied_moves_back(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    if harm.kind != HarmKind::Repeat {
        return None;
    }
    let write = applied_writes(inquiry, harm)
        .find(|write| write.new < harm.offending.index && harm.offending.index <= write.old)?;
    Some(Proof::new(Cause::AppliedMovesBack, Place::of_write(write)))
}

/// An entry follows a snapshot that already covers it.
///
/// Either installing the snapshot did not advance lastApplied, or two goroutines raced to deliver and the snapshot won.
pub(super) fn entry_after_its_snapshot(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    if (harm.kind, harm.earlier.kind) != (HarmKind::Repeat, DeliveryKind::Snapshot) {
        return None;
    }

    let snapshot_us = harm.earlier.us;
    let applied_at_snapshot = applied_writes(inquiry, harm).find(|write| write.us <= snapshot_us);
    let mut later_writes = applied_writes(inquiry, harm).take_while(|write| write.us > snapshot_us);
    let was_left_behind = applied_at_snapshot.is_some_and(|write| write.new < harm.offending.index);
    let cause = if was_left_behind && later_writes.all(|write| write.old < write.new) {
        Cause::AppliedBehindSnapshot
    } else if harm.senders_differ {
        Cause::SnapshotOvertakes
    } else {
        return None;
    };
    Some(Proof::new(cause, harm.earlier.place()))
}

/// Whether a write that skips entries may still be correct.
///
/// Many solutions deliver a batch of entries and then set `lastApplied = commitIndex`. Suppose that the batch ends at
/// entry 4 and lastApplied becomes 6. If the commit index was 4 and rose during the delivery, that assignment is the
/// bug. Otherwise the batch may have been too short, and the bug is wherever it was collected.
fn may_follow_short_batch(inquiry: Inquiry<'_>, harm: &Harm, write: &Write) -> bool {
    let newest_first = inquiry.run.journal.before(harm.server, write.us);
    let commits: Vec<&Write> = newest_first.filter(|change| change.kind == Field::Commit).collect();
    let Some(latest_commit) = commits.first() else {
        // Without the commit index, a short batch cannot be ruled out.
        return true;
    };
    let copies_commit_index = latest_commit.new == write.new;

    // A function that moves both indexes at once is installing a snapshot, not finishing a batch.
    let writer = write.stack.get(..1).unwrap_or_default();
    let installs_snapshot = commits
        .iter()
        .any(|change| change.us == write.us && inquiry.run.outline.share_function(writer, &change.stack));

    // The batch was complete if the commit index stayed at its last entry for some time.
    let batch_end = &harm.earlier;
    let mut successive_commits = commits.iter().zip(&commits[1..]);
    let was_complete = successive_commits.any(|(newer, older)| older.new == batch_end.index && older.us < newer.us);
    let follows_complete_batch = write.old < batch_end.index && batch_end.us <= write.us && was_complete;

    copies_commit_index && !installs_snapshot && !follows_complete_batch
}

/// The writes to the last applied index between the server's last start and the harm, newest first.
fn applied_writes<'a>(inquiry: Inquiry<'a>, harm: &Harm) -> impl Iterator<Item = &'a Write> + use<'a> {
    let until_us = match harm.kind {
        HarmKind::Gap | HarmKind::Repeat => harm.offending.us,
        _ => inquiry.end_us,
    };
    let writes = inquiry.run.journal.before(harm.server, until_us);
    writes.filter(|write| write.kind == Field::Applied)
}

//! Detectors for a state machine that has received entries out of order, or a damaged snapshot.
//!
//! A delivery is an entry or a snapshot that a server hands to its state machine. The test harness reports a wrong one
//! as a `Harm`: `harm.offending` is the wrong delivery, and `harm.earlier` is the earlier delivery or the start that
//! it should have followed. A gap skips indexes, and a repeat goes back.
//!
//! The detectors compare the two with the journal's writes, mostly those to lastApplied. Each returns a `Proof`, which
//! names the line at fault, or `None` as soon as a fact is unknown or does not fit.

use command_text::{deliveries as texts, lab_code};

use super::Clues;
use crate::lab_judge::cause::Cause;
use crate::lab_judge::explanation::Proof;
use crate::lab_judge::inquiry::Inquiry;
use crate::server::name;
use crate::solution::harm::{DeliveryKind, Harm, HarmKind};
use crate::solution::journal::{Field, Write};
use crate::solution::place::{Focus, Place};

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
    if harm.earlier.index != 0 || erasure.new != 0 {
        return None;
    }

    // Blame the erasure only if the server has not restarted since the save. After a restart, the bug may instead be
    // that the snapshot was never read back.
    let is_same_life = journal
        .life(server, erasure.us)
        .iter()
        .any(|&write| std::ptr::eq(write, save));
    let line = Place::new(texts::saved_without_snapshot(name(server)), &erasure.stack);
    is_same_life.then(|| Proof::new(Cause::ErasedSnapshot, line))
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

    let built = journal.last(harm.server, END_OF_RUN_US, Field::Built)?;
    let line = Place::new(lab_code::built(name(harm.server)), &built.stack);
    let what = texts::began_below(name(harm.server), &initial.field, initial.new, restored);
    Some(Proof::new(Cause::AppliedNotRestored, line).with_evidence(initial.us, what))
}

/// The index at which the state machine restarted, if the `initial` value of lastApplied could explain the harm.
fn restored_index(inquiry: Inquiry<'_>, harm: &Harm, initial: &Write) -> Option<i64> {
    if harm.kind == HarmKind::Repeat && harm.earlier.is_restart() {
        return Some(harm.earlier.index);
    }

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

    // `Ready` only passes on the snapshot that an earlier step has accepted.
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
    let writes = inquiry.run.journal.before(harm.server, harm.earlier.us);
    let arrived_us = inquiry.at_us(inquiry.last_snapshot(harm.server)?.ended);
    let mut step = writes.filter(|write| write.us == arrived_us);
    step.rfind(|write| {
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
    let restarted_at = inquiry
        .last_start(harm.server)
        .map(|event| inquiry.state_after(event).log.base());
    let is_log_start = harm.earlier.is_restart() && restarted_at.is_none_or(|base| write.index() <= base);
    if is_log_start || may_follow_short_batch(inquiry, harm, write) {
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
pub(super) fn entry_after_its_snapshot(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    if (harm.kind, harm.earlier.kind) != (HarmKind::Repeat, DeliveryKind::Snapshot) {
        return None;
    }

    let at_snapshot = applied_writes(inquiry, harm).find(|write| write.us <= harm.earlier.us);
    let mut later = applied_writes(inquiry, harm).take_while(|write| write.us > harm.earlier.us);
    let is_behind = at_snapshot.is_some_and(|write| write.new < harm.offending.index);
    let cause = if is_behind && later.all(|write| write.old < write.new) {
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
/// Many solutions hand over a batch of entries and then set lastApplied to the commit index. If the batch was too
/// short, the bug is wherever it was collected. The write itself is wrong only if the batch had rightly ended at an
/// earlier commit index, or if the write does not belong to a batch at all.
fn may_follow_short_batch(inquiry: Inquiry<'_>, harm: &Harm, write: &Write) -> bool {
    let earlier = inquiry.run.journal.before(harm.server, write.us);
    let commits: Vec<&Write> = earlier.filter(|change| change.kind == Field::Commit).collect();
    let Some(commit) = commits.first() else {
        return true;
    };

    // A function that installs a snapshot moves both indexes.
    let writer = write.stack.get(..1).unwrap_or_default();
    let moves_both = commits
        .iter()
        .any(|change| change.us == write.us && inquiry.run.outline.share_function(writer, &change.stack));

    // The batch was complete if the commit index stayed at its last entry for some time.
    let mut changes = commits.iter().zip(&commits[1..]);
    let was_complete = changes.any(|(newer, older)| older.new == harm.earlier.index && older.us < newer.us);
    let is_earlier_batch = write.old < harm.earlier.index && harm.earlier.us <= write.us && was_complete;
    commit.new == write.new && !moves_both && !is_earlier_batch
}

/// The writes to the last applied index in the server's current life, newest first.
fn applied_writes<'a>(inquiry: Inquiry<'a>, harm: &Harm) -> impl Iterator<Item = &'a Write> + use<'a> {
    let until_us = match harm.kind {
        HarmKind::Gap | HarmKind::Repeat => harm.offending.us,
        _ => inquiry.end_us,
    };
    let writes = inquiry.run.journal.before(harm.server, until_us);
    writes.filter(|write| write.kind == Field::Applied)
}

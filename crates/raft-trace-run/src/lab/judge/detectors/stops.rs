//! Detectors for the few panics and rejected RPCs in which the failing line of a student's Raft is also the line at
//! fault. The test harness reports such a failure as a `Harm`.
//!
//! The failing line's inputs are the last writes to the fields on which it depends. Each detector returns a `Proof`,
//! which names the line at fault, or `None` as soon as a fact is unknown or does not fit.

use raft_trace_check::Role;
use raft_trace_text::harm as texts;

use super::Clues;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::harm::{Harm, HarmKind};
use crate::lab::solution::journal::{Field, Write};
use crate::lab::solution::place::Place;
use crate::server::name;

/// A line reads an entry that a snapshot has replaced. With a snapshot up to index 10, for example,
/// `rf.log[args.PrevLogIndex-rf.offset]` panics at position -3 when a late request asks for index 7.
///
/// The line is blamed only if a correct server can meet such an old index too, so that the missing check is the bug.
pub(super) fn read_of_compacted_entry(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    let position = harm.index_out_of_range().filter(|&position| position < 0)?;
    let inputs = inquiry.failing_line_inputs(harm);
    let snapshot = inquiry.final_state(harm.server)?.snapshot;

    // Reading the last entry of an empty log also fails at -1, but that is another bug. `log.new` is the log's length.
    let reads_before_start = writes_to(&inputs, Field::Log).any(|log| log.new != 0 || position != -1);
    let has_snapshot = snapshot > 0;
    if !has_snapshot || !reads_before_start || !can_index_be_old(inquiry, harm, &inputs) {
        return None;
    }

    let what = texts::read_before_snapshot(name(harm.server), snapshot);
    Some(Proof::new(Cause::ReadsCompactedEntry, harm.place()).with_evidence(inquiry.end_us, what))
}

/// Whether the failing line's index can be below the snapshot in a correct server.
fn can_index_be_old(inquiry: Inquiry<'_>, harm: &Harm, inputs: &[&Write]) -> bool {
    let uses = |kind| inputs.iter().any(|write| write.kind == kind);

    // lastApplied must keep up with the snapshot, so the bug is where it failed to.
    if uses(Field::Applied) {
        return false;
    }

    // A follower can lag behind the snapshot. But a nextIndex that no line has set, or that has fallen to 0, is
    // wrong in itself. The leader's own element is ignored.
    if uses(Field::Next) || uses(Field::Match) {
        let is_plausible = |next: &Write| next.new > 0 && !next.stack.is_empty();
        return writes_to(inputs, Field::Next)
            .filter(|next| !inquiry.run.journal.is_about(next, harm.server))
            .all(is_plausible);
    }

    // An index from a message or from the service can be of any age. Such an index is passed down as a parameter
    // through every function on the stack. commitIndex, like lastApplied, must keep up with the snapshot.
    let frames = inquiry.run.outline.frames(&harm.stack);
    let is_passed_in = frames.iter().all(|frame| frame.inputs().uses_parameter);
    is_passed_in && !uses(Field::Commit)
}

fn writes_to<'a>(writes: &[&'a Write], kind: Field) -> impl Iterator<Item = &'a Write> {
    writes.iter().copied().filter(move |write| write.kind == kind)
}

/// A follower reads beyond the end of its log, at a nextIndex from the time when it led.
pub(super) fn read_of_former_leader(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    let position = harm.index_out_of_range()?;
    if position < 0 {
        return None;
    }

    let server = inquiry.final_state(harm.server)?;
    let inputs = inquiry.failing_line_inputs(harm);

    // A valid nextIndex is at most one past the last entry.
    let is_beyond = |write: &&Write| write.kind == Field::Next && write.index() > server.log.last_index() + 1;
    let next = inputs.iter().copied().find(is_beyond)?;

    // The run ends with the panic. A value that was set at that very moment is not left over from an earlier role.
    let is_left_over = next.us < inquiry.end_us;
    if server.role != Role::Follower || !is_left_over {
        return None;
    }

    let what = texts::read_as_follower(name(harm.server), &next.field, next.new, server.log.last_index());
    let proof = Proof::new(Cause::ReadsWithoutLeading, harm.place());
    Some(proof.with_evidence(inquiry.end_us, what))
}

/// The course's RPC package, labrpc, would reject the call for its service name or its argument's type.
pub(super) fn rejected_call(_: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let kinds = [HarmKind::Service, HarmKind::Arguments];
    let harm = clues.harm.filter(|harm| kinds.contains(&harm.kind))?;
    let line = Place::new(texts::did_that(name(harm.server)), &harm.stack);
    Some(Proof::new(Cause::RejectedCall, line))
}

//! The few cases in which the line at which a server stops is also the line at fault.

use command_text::harm as texts;
use raft_trace_check::Role;

use super::Clues;
use crate::lab_judge::cause::Cause;
use crate::lab_judge::explanation::Proof;
use crate::lab_judge::inquiry::Inquiry;
use crate::server::name;
use crate::solution::harm::HarmKind;
use crate::solution::journal::{Field, Write};
use crate::solution::place::Place;

/// A line reads before the start of a compacted log, at an index that can rightly be that old: one that a message or
/// the service has passed in, or a follower's progress.
pub(super) fn read_of_compacted_entry(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm?;
    let position = harm.index_out_of_range().filter(|&position| position < 0)?;
    let inputs = inquiry.inputs(harm);
    let used = |kind| inputs.iter().filter(move |write| write.kind == kind);
    let snapshot = inquiry.final_state(harm.server)?.snapshot;
    // The end of an empty log is at -1, too.
    let may_read_end = |log: &&Write| log.new == 0 && position == -1;
    if snapshot == 0 || used(Field::Log).all(may_read_end) || used(Field::Applied).next().is_some() {
        return None;
    }
    let is_progress = used(Field::Next).chain(used(Field::Match)).next().is_some();
    let frames = inquiry.run.outline.frames(&harm.stack);
    // A nextIndex that no election has set, or that has fallen to 0, is wrong in itself.
    let is_valid =
        |next: &&Write| inquiry.run.journal.is_about(next, harm.server) || next.new > 0 && !next.stack.is_empty();
    let is_index_valid = if is_progress {
        used(Field::Next).all(is_valid)
    } else {
        frames.iter().all(|frame| frame.inputs().uses_parameter) && used(Field::Commit).next().is_none()
    };
    let what = texts::read_before_snapshot(name(harm.server), snapshot);
    is_index_valid.then(|| Proof::new(Cause::ReadsCompactedEntry, harm.place()).with_evidence(inquiry.end_us, what))
}

/// A follower reads beyond the end of its log, at a nextIndex from the time when it led.
pub(super) fn read_of_former_leader(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues
        .harm
        .filter(|harm| harm.index_out_of_range().is_some_and(|index| index >= 0))?;
    let server = inquiry.final_state(harm.server)?;
    let inputs = inquiry.inputs(harm);
    let is_beyond = |write: &&Write| write.kind == Field::Next && write.index() > server.log.last_index() + 1;
    let next = inputs.iter().copied().find(is_beyond)?;
    let what = texts::read_as_follower(name(harm.server), &next.field, next.new, server.log.last_index());
    let proof = Proof::new(Cause::ReadsWithoutLeading, harm.place());
    (server.role == Role::Follower && next.us < inquiry.end_us).then(|| proof.with_evidence(inquiry.end_us, what))
}

/// labrpc would reject the call for its service name or its argument's type.
pub(super) fn rejected_call(_: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let kinds = [HarmKind::Service, HarmKind::Arguments];
    let harm = clues.harm.filter(|harm| kinds.contains(&harm.kind))?;
    let line = Place::new(texts::did_that(name(harm.server)), &harm.stack);
    Some(Proof::new(Cause::RejectedCall, line))
}

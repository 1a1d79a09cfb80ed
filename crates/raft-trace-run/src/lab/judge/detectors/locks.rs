//! Why a lock is never released. The evidence is the stacks of the lock's holder, when it took the lock and now.
//!
//! Each detector examines a deadlock in a student's Raft, and returns a `Proof`, which names the line at fault, or
//! `None` if its bug does not fit.

use raft_trace_text::deadlock as texts;

use super::Clues;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::deadlock::{Activity, Hold};
use crate::lab::solution::place::{Focus, Place};
use crate::lab::solution::source::{Frame, Outline};

/// The function that took the lock has returned.
pub(super) fn leaked_lock(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    // Leave a blocked send to `wait_under_lock`. It is a bug even if a helper was meant to return with the lock held.
    let hold = clues
        .deadlock?
        .hold()
        .filter(|hold| hold.holder.what != Activity::Send)?;
    let line = Place::new(texts::lock_taken(), hold.locked_at);
    has_returned(&hold, &inquiry.run.outline).then(|| Proof::new(Cause::NotUnlocked, line))
}

/// The goroutine that holds the lock waits forever.
pub(super) fn wait_under_lock(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    // This is the goroutine for which all the others wait.
    let hold = clues.deadlock?.hold()?;
    let outline = &inquiry.run.outline;
    let cause = match hold.holder.what {
        Activity::Lock if hold.holder.is_self => Cause::LocksTwice,
        Activity::Lock => Cause::LockOrder,
        Activity::Send => Cause::SendsLocked,
        _ => Cause::WaitsLocked,
    };

    // Point to the innermost function that is on both stacks, because it should have unlocked before waiting.
    let locking_frames = outline.frames(hold.locked_at);
    let is_locker = |frame: &Frame<'_>| {
        let is_lock_call = locking_frames
            .first()
            .is_some_and(|locker| locker.position() == frame.position());
        !is_lock_call
            && locking_frames
                .iter()
                .any(|locker| locker.function() == frame.function())
    };
    let slot = outline.frames(hold.holder.stack()).iter().position(is_locker);
    let line = Place::new(texts::endless_wait(), hold.holder.stack());
    Some(Proof::new(
        cause,
        line.with_focus(slot.map_or(Focus::Statement, Focus::Locker)),
    ))
}

/// Whether the function that took the lock is no longer on the holder's stack.
fn has_returned(hold: &Hold<'_>, outline: &Outline) -> bool {
    let locking_frames = outline.frames(hold.locked_at);
    let running = outline.frames(hold.holder.stack());
    let locker = locking_frames.get(Focus::Statement.among(&locking_frames));
    locker.is_some_and(|locker| running.iter().all(|frame| frame.function() != locker.function()))
}

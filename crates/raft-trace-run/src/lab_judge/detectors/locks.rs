//! Why a lock is never released. The evidence is the stacks of the lock's holder, when it took the lock and now.

use command_text::deadlock as texts;

use super::Clues;
use crate::lab_judge::cause::Cause;
use crate::lab_judge::explanation::Proof;
use crate::lab_judge::inquiry::Inquiry;
use crate::solution::deadlock::{Activity, Hold};
use crate::solution::place::{Focus, Place};
use crate::solution::source::{Frame, Outline};

/// The function that took the lock has returned.
pub(super) fn leaked_lock(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    // A send under the lock is a bug even if a helper was meant to return with the lock.
    let hold = clues
        .deadlock?
        .hold()
        .filter(|hold| hold.holder.what != Activity::Send)?;
    let line = Place::new(texts::lock_taken(), hold.locked_at);
    has_returned(&hold, &inquiry.run.outline).then(|| Proof::new(Cause::NotUnlocked, line))
}

/// The goroutine that holds the lock waits forever.
pub(super) fn wait_under_lock(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let hold = clues.deadlock?.hold()?;
    let outline = &inquiry.run.outline;
    let cause = match hold.holder.what {
        Activity::Lock if hold.holder.is_self => Cause::LocksTwice,
        Activity::Lock => Cause::LockOrder,
        Activity::Send => Cause::SendsLocked,
        _ => Cause::WaitsLocked,
    };
    // The function that took the lock should have released the lock before waiting.
    let lockers = outline.frames(hold.locked_at);
    let is_locker = |frame: &Frame<'_>| {
        let is_the_lock = lockers
            .first()
            .is_some_and(|locker| locker.position() == frame.position());
        !is_the_lock && lockers.iter().any(|locker| locker.function() == frame.function())
    };
    let slot = outline.frames(hold.holder.stack()).iter().position(is_locker);
    let line = Place::new(texts::endless_wait(), hold.holder.stack());
    Some(Proof::new(
        cause,
        line.with_focus(slot.map_or(Focus::Statement, Focus::Locker)),
    ))
}

fn has_returned(hold: &Hold<'_>, outline: &Outline) -> bool {
    let lockers = outline.frames(hold.locked_at);
    let running = outline.frames(hold.holder.stack());
    let locker = lockers.get(Focus::Statement.among(&lockers));
    locker.is_some_and(|locker| running.iter().all(|frame| frame.function() != locker.function()))
}

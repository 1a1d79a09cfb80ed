//! Recognizes two special *notes* (free text in a line's `event` field) that a test can write into its trace. One marks
//! where the test failed. The other asks that the failure's cause be hidden from the student.

use crate::history::{Change, History};
use crate::{Guarantee, Verdict, Violation};

/// A trace with this `event` is shown without causes, so that a course can give its students the picture but no hints.
pub const NO_HINTS: &str = "no hints";

/// The prefix of an `event` that records a test's failure. Without it, the checker would miss failures that break no
/// Raft guarantee, such as panics and deadlocks.
pub const TEST_FAILED: &str = "test failed: ";

/// Where the test that recorded a trace has failed.
#[derive(Clone, Copy, Debug)]
pub struct TestFailure<'a> {
    /// The index of the event that has the note.
    pub event: u32,
    /// What went wrong.
    pub headline: &'a str,
}

impl<'a> TestFailure<'a> {
    /// The first failure that a history records.
    #[must_use]
    pub fn find(history: &'a History) -> Option<TestFailure<'a>> {
        // The history stores the notes in a list, and events refer to them by index. Find the note, then its event.
        let mut notes = (0..).zip(&history.notes);
        let (note_index, headline) =
            notes.find_map(|(note_index, note)| Some((note_index, note.strip_prefix(TEST_FAILED)?)))?;
        let has_note = |&event: &usize| history.changes(event).contains(&Change::Noted(note_index));
        let event = (0..history.events().len()).rfind(has_note)? as u32;
        Some(TestFailure { event, headline })
    }

    /// Whether this violation is what the test has seen, as opposed to something that has led up to it. A
    /// test must be able to observe this kind of violation, and must have failed at the same time.
    #[must_use]
    pub fn is(&self, violation: &Violation, history: &History) -> bool {
        let at_us = |event: u32| history.events()[event as usize].at_us;
        let is_observable_by_test = matches!(
            violation.guarantee,
            Guarantee::ElectionSafety | Guarantee::OneVotePerTerm | Guarantee::StateMachineSafety
        );
        is_observable_by_test && at_us(violation.event) == at_us(self.event)
    }
}

pub(crate) fn withholds_hints(history: &History) -> bool {
    history.notes.iter().any(|note| note == NO_HINTS)
}

/// Empties the verdict on a failed test that allows no hints, because its violations would explain the failure.
/// Returns whether it did.
pub fn withhold_verdict(history: &History, verdict: &mut Verdict) -> bool {
    let is_withheld = withholds_hints(history) && TestFailure::find(history).is_some();
    if is_withheld {
        *verdict = Verdict::default();
    }
    is_withheld
}

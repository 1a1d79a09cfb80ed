//! Looks for the line of a student's Raft that has caused a failure. An `Inquiry` gives access to the run's trace
//! (its events and messages) and its journal (which line wrote which field).
//!
//! A detector returns a [`Proof`] only if the trace and the journal of this run show a line breaking a rule, and the
//! failure follows from that. A failure that merely fits a bug is not enough: then the report says that the cause is
//! unknown. Fields are recognized by their names, so a detector must also stay silent if the journal lacks a field.
//!
//! To add a detector, give its bug a [`Cause`](super::cause::Cause), put it in [`DETECTORS`], and plant the bug under
//! the detector's name in `raft-trace/tests/run/lab/detectors/`.

mod commits;
mod deliveries;
mod elections;
mod locks;
mod logs;
mod mistakes;
mod stops;
mod votes;

use raft_trace_check::{Flight, Mistake, Violation};

use super::explanation::Proof;
use super::inquiry::Inquiry;
use crate::blame::Stall;
use crate::lab::solution::deadlock::Deadlock;
use crate::lab::solution::harm::Harm;

/// What is known about a failure. Each detector picks the clues that it needs.
#[derive(Default)]
pub(super) struct Clues<'a> {
    /// The first broken guarantee among those that have led to the failure.
    pub(super) violation: Option<&'a Violation>,
    /// The trace's first mistake that can affect the failure.
    pub(super) mistake: Option<Mistake>,
    /// A failure that the test harness has seen, such as a panic or an entry applied out of order.
    pub(super) harm: Option<&'a Harm>,
    pub(super) deadlock: Option<&'a Deadlock<'a>>,
    /// The evidence for a cluster that does not recover.
    pub(super) stall: Option<&'a Stall>,
}

impl Clues<'_> {
    /// The request that keeps being refused in a stalled cluster.
    fn refused_request(&self) -> Option<Flight> {
        let exchange = self.stall?.exchange.as_ref()?;
        exchange.is_refused().then_some(exchange.request)
    }
}

type Detector = fn(Inquiry<'_>, &Clues<'_>) -> Option<Proof>;

/// The first proof wins. One bug can make correct code look faulty, so root causes come before their consequences.
const DETECTORS: &[Detector] = &[
    // Terms and votes.
    votes::vote_with_old_term,
    votes::lowered_term,
    votes::unsaved_vote,
    votes::vote_not_restored,
    votes::unrecorded_vote,
    votes::replaced_vote,
    elections::new_term_on_winning,
    elections::too_few_votes,
    elections::request_of_non_leader,
    elections::vote_for_outdated_log,
    // Entries and commits.
    logs::unsaved_entries,
    logs::request_from_earlier_term,
    logs::needless_removal,
    logs::kept_conflicting_log,
    commits::unearned_match,
    commits::commit_of_earlier_term,
    commits::heartbeat_beyond_match,
    commits::commit_beyond_request,
    mistakes::traced_mistake,
    logs::false_acknowledgement,
    logs::wrong_previous_term,
    commits::lowered_commit,
    logs::stabled_not_lowered,
    // The state machine.
    deliveries::erased_snapshot,
    deliveries::applied_not_restored,
    deliveries::overtaken_delivery,
    deliveries::outdated_snapshot,
    deliveries::applied_skips,
    deliveries::applied_moves_back,
    deliveries::entry_after_its_snapshot,
    // Servers that stop.
    stops::read_of_compacted_entry,
    stops::read_of_former_leader,
    stops::rejected_call,
    locks::leaked_lock,
    locks::wait_under_lock,
];

/// The first proof whose line is known.
pub(super) fn prove(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let mut proofs = DETECTORS.iter().filter_map(|detect| detect(inquiry, clues));
    proofs.find(|proof| proof.line.is_known(&inquiry.run.outline))
}

//! Finds the *outcomes* in a passage: the happenings that say what has come of a request. Each gets a line, however
//! many lines its step has.

use std::collections::BTreeSet;

use playground_model::Actor;
use playground_view::explain::happening::{Happening, Prelude, What};
use raft_sim::Moment;

/// The moments of the answers, the refusals, the ends of transfers and the elections that keep failing. A client can
/// be refused, and elections can fail, any number of times, so the first time stands for all. A transfer is a new
/// reason for a refusal, and so is a change to the cluster for a failure.
pub(super) fn find(happenings: &[&Happening]) -> BTreeSet<Moment> {
    // The client, and whether a transfer was the reason.
    let mut refusals: BTreeSet<(Actor, bool)> = BTreeSet::new();
    let mut successor = None;
    let mut are_failures_told = false;
    let mut is_outcome = |happening: &Happening| match happening.what {
        What::ConfirmsWrites | What::Answers(_) => {
            refusals.retain(|&(client, _)| client != happening.whom[0]);
            true
        }
        What::Redirects { .. } | What::TurnsAway | What::RefusesDuringTransfer => {
            refusals.insert((happening.whom[0], happening.what == What::RefusesDuringTransfer))
        }
        What::Refuses(..) | What::AbandonsTransfer => true,
        What::Campaigns {
            after: Prelude::Transfer,
            ..
        } => {
            successor = Some(happening.who[0]);
            true
        }
        ref victory if victory.is_victory() => successor.take().is_some_and(|successor| happening.who == [successor]),
        ref failure if failure.is_repeated_failure() => !std::mem::replace(&mut are_failures_told, true),
        ref other => {
            are_failures_told &= !other.changes_cluster();
            false
        }
    };
    let outcomes = happenings.iter().filter(|happening| is_outcome(happening));
    outcomes.map(|outcome| outcome.moment).collect()
}

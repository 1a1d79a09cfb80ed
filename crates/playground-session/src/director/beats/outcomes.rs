//! Finds the *outcomes* in a passage: the happenings that say what has come of a request. Each gets a line, however
//! many lines its step has.

use std::collections::BTreeSet;

use playground_model::Actor;
use playground_view::explain::happening::{Happening, Prelude, What};
use raft_sim::Moment;

/// The moments of the answers, the refusals, the ends of transfers and the elections that keep failing. A client can
/// be refused, and elections can fail, any number of times, so the first time stands for all.
pub(super) fn find(happenings: &[&Happening]) -> BTreeSet<Moment> {
    let mut refused_clients: BTreeSet<Actor> = BTreeSet::new();
    let mut successor = None;
    let mut are_failures_told = false;
    let mut is_outcome = |happening: &Happening| match happening.what {
        What::ConfirmsWrites | What::Answers(_) => {
            refused_clients.remove(&happening.whom[0]);
            true
        }
        What::Redirects { .. } | What::TurnsAway | What::RefusesDuringTransfer => {
            refused_clients.insert(happening.whom[0])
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
        _ => false,
    };
    let outcomes = happenings.iter().filter(|happening| is_outcome(happening));
    outcomes.map(|outcome| outcome.moment).collect()
}

//! Chooses the decisions that are seen being made under a line: those that are its own event, or directly cause it. A
//! line without an event has none.

use std::mem::discriminant;

use playground_model::{Actor, Check, Comparison, Layers, Target};
use playground_view::decisions::{Decision, Interest};
use playground_view::explain::happening::{Happening, What};
use raft_sim::Moment;

use super::{Beat, Draft};
use crate::director::cue::Footage;
use crate::director::flights;

/// The picture waits for each comparison, so a line has no more than this many.
const COMPARISONS_MAX: usize = 3;

/// A decision under a line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ShownDecision {
    pub(crate) comparison: Comparison,
    /// The moment just after it.
    pub(crate) moment: Moment,
    /// The first later moment at which the receiver is no longer as the comparison shows it.
    pub(crate) outdated: Option<Moment>,
}

/// Gives a beat its decisions, and keeps their requests and replies from receding.
pub(super) fn add(beat: &mut Beat, draft: &Draft, footage: &Footage, layers: Layers) {
    let Some(focus) = &mut beat.focus else { return };
    let stretch = footage.happenings_between(draft.before, draft.last).iter();
    let own: Vec<&Happening> = stretch
        .filter(|happening| draft.moments.contains(&happening.moment))
        .collect();
    let is_by_named = |decision: &&Decision| focus.names(Actor::Server(decision.comparison.receiver));
    let first_named = focus.targets.targets().next();
    let is_meant = |decision: &&Decision| {
        // A generated line leaves its cause to the line before.
        let may_be_cause = match decision.interest {
            Interest::Notable => draft.is_authored,
            Interest::IfNamed => draft.is_authored && first_named == Some(Target::Server(decision.comparison.receiver)),
            Interest::IfTold | Interest::Routine => false,
        };
        own.iter()
            .any(|happening| is_event(decision, happening) || (may_be_cause && is_cause(decision, happening, footage)))
    };
    let mut meant: Vec<&Decision> = footage
        .decisions
        .iter()
        .filter(|decision| beat.from < decision.moment && decision.moment <= beat.rest)
        .filter(|decision| decision.comparison.is_visible(layers))
        .filter(is_meant)
        .collect();
    // One receiver stands for all with the same result.
    meant.sort_by_key(|decision| (!is_by_named(decision), decision.comparison.receiver));

    beat.decisions = distinct(meant)
        .into_iter()
        .map(|decision| ShownDecision {
            comparison: decision.comparison,
            moment: decision.moment,
            outdated: outdated_at(decision, footage),
        })
        .collect();
    if let Some(messages) = &mut focus.messages {
        let is_reply = |step| beat.decisions.iter().any(|decision| Some(decision.moment.step) == step);
        let replies = footage.flights.iter().filter(|flight| is_reply(flight.decided_at_step));
        let requests = beat.decisions.iter().map(|decision| decision.comparison.message);
        *messages = messages
            .iter()
            .copied()
            .chain(requests)
            .chain(replies.map(|reply| reply.id))
            .collect();
    }
}

/// Whether a happening is what a decision has decided. A leader steps down because of a request's term, whatever it
/// then compares, unless the step also deletes its entries.
fn is_event(decision: &Decision, happening: &Happening) -> bool {
    let only_steps_down = matches!(happening.what, What::StepsDown { .. }) && !happening.deletes_entries();
    decision.moment == happening.moment && !only_steps_down
}

/// Whether the reply with which a server has decided is among those that bring a happening about.
fn is_cause(decision: &Decision, happening: &Happening, footage: &Footage) -> bool {
    flights::causes(&footage.flights, happening)
        .any(|reply| reply.decided_at_step == Some(decision.moment.step) && reply.to_us <= happening.moment.at.0)
}

/// The first of the `ranked` decisions for each result, in the order in which they are made.
fn distinct(ranked: Vec<&Decision>) -> Vec<&Decision> {
    let mut chosen: Vec<&Decision> = Vec::new();
    for decision in ranked {
        let is_new = chosen
            .iter()
            .all(|other| !have_same_result(&other.comparison, &decision.comparison));
        if is_new && chosen.len() < COMPARISONS_MAX {
            chosen.push(decision);
        }
    }
    chosen.sort_by_key(|decision| decision.moment);
    chosen
}

/// Whether two comparisons differ only in their numbers.
fn have_same_result(one: &Comparison, other: &Comparison) -> bool {
    let is_same_check = match (one.check, other.check) {
        (Check::PreviousEntry { mine, .. }, Check::PreviousEntry { mine: others, .. }) => {
            mine.is_some() == others.is_some()
        }
        (one, other) => discriminant(&one) == discriminant(&other),
    };
    is_same_check && one.verdict == other.verdict
}

fn outdated_at(decision: &Decision, footage: &Footage) -> Option<Moment> {
    let changes_receiver = |later: &&Happening| {
        let changes_log_or_vote = matches!(
            later.what,
            What::Appends(_)
                | What::Overwrites
                | What::InstallsSnapshot { .. }
                | What::Votes { .. }
                | What::Without(..)
        );
        (later.what.changes_state() || changes_log_or_vote)
            && later.who.contains(&Actor::Server(decision.comparison.receiver))
    };
    Some(
        footage
            .happenings_after(decision.moment)
            .iter()
            .find(changes_receiver)?
            .moment,
    )
}

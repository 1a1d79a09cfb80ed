//! Chooses the decisions that are seen being made under a line.

use std::mem::discriminant;

use playground_model::{Actor, Check, Comparison, Focus, Layer, Layers, Target, Verdict};
use playground_view::decisions::{Decision, Interest};
use playground_view::explain::happening::{Happening, What};
use raft_sim::Moment;

use super::{Beat, Draft};
use crate::director::cue::Footage;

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
    let own = footage.happenings_between(draft.before, draft.last);
    let mut meant: Vec<&Decision> = footage
        .decisions
        .iter()
        .filter(|decision| beat.from < decision.moment && decision.moment <= beat.rest)
        .filter(|decision| decision.comparison.is_visible(layers))
        .filter(|decision| {
            if draft.is_authored {
                involves(focus, decision, own)
            } else {
                draft.moments.contains(&decision.moment)
            }
        })
        .collect();
    let is_by_named = |decision: &&Decision| focus.names(Actor::Server(decision.comparison.receiver));
    if meant.iter().any(is_by_named) {
        meant.retain(is_by_named);
    }

    beat.decisions = distinct(&meant)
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

/// Whether a written line is about a decision in its stretch. The decision must involve what the line highlights.
/// Unless the line names both parties, it must also lead to one of the line's `own` happenings, if there are any.
fn involves(focus: &Focus, decision: &Decision, own: &[Happening]) -> bool {
    let comparison = decision.comparison;
    let [names_sender, names_receiver] =
        [comparison.sender, comparison.receiver].map(|id| focus.names(Actor::Server(id)));
    let is_on_entry = comparison
        .slot()
        .is_some_and(|index| focus.targets.has(Target::Index(index)));
    let is_highlighted = match decision.interest {
        Interest::Notable => names_sender || names_receiver || is_on_entry || focus.targets.targets().next().is_none(),
        Interest::IfNamed | Interest::Routine => names_receiver,
    };
    let is_cause = own.is_empty() || own.iter().any(|happening| leads_to(decision, happening));
    is_highlighted && (is_cause || (names_sender && names_receiver))
}

fn leads_to(decision: &Decision, happening: &Happening) -> bool {
    let comparison = decision.comparison;
    let [is_by_sender, is_by_receiver] =
        [comparison.sender, comparison.receiver].map(|id| happening.who.contains(&Actor::Server(id)));
    let is_about_vote = comparison.kind.layer() == Layer::Elections;
    let is_refused = comparison.verdict == Verdict::Fails;
    match (&happening.what, comparison.check) {
        _ if happening.moment == decision.moment => true,
        (victory, _) if victory.is_victory() => is_by_sender && is_about_vote && !is_refused,
        (What::Campaigns { .. } | What::AsksForPreVotes, _) => is_by_sender && is_about_vote,
        (What::StepsDown { .. } | What::AdoptsTerm { .. }, Check::Terms { .. }) => is_by_sender,
        (What::GoesBack { .. } | What::SendsSnapshot, Check::PreviousEntry { .. }) => is_by_sender,
        (What::Appends(_) | What::Overwrites | What::Applies, Check::PreviousEntry { .. }) => is_by_receiver,
        _ => false,
    }
}

/// One decision for each result, in order. Where it can, it stays with one receiver, so that a repair is seen whole.
fn distinct<'a>(decisions: &[&'a Decision]) -> Vec<&'a Decision> {
    let results_at = |receiver: u64| {
        let mut own: Vec<_> = decisions
            .iter()
            .filter(|other| other.comparison.receiver == receiver)
            .collect();
        own.dedup_by(|one, other| have_same_result(&one.comparison, &other.comparison));
        own.len().min(COMPARISONS_MAX)
    };
    let mut ranked = decisions.to_vec();
    ranked.sort_by_cached_key(|decision| {
        let receiver = decision.comparison.receiver;
        (std::cmp::Reverse(results_at(receiver)), receiver)
    });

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

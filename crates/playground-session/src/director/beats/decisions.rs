//! Chooses the decisions that are seen being made under a line.

use std::cmp::Reverse;
use std::mem::discriminant;

use playground_model::{Actor, Check, Comparison, Focus, Layer, Layers, Target, Verdict};
use playground_view::decisions::{Decision, Interest};
use playground_view::explain::happening::{Happening, What};
use raft_sim::Moment;

use super::{Beat, Draft};
use crate::director::cue::{Footage, just_before};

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
    let stretch = footage
        .happenings_between(draft.before.min(beat.from), beat.rest)
        .iter();
    let mut own: Vec<&Happening> = stretch
        .filter(|happening| draft.moments.contains(&happening.moment) || happening.deletes_entries())
        .collect();
    if draft.moments.is_empty() {
        own.clear();
    }
    let mut meant: Vec<&Decision> = footage
        .decisions
        .iter()
        .filter(|decision| beat.from < decision.moment && decision.moment <= beat.rest)
        .filter(|decision| decision.comparison.is_visible(layers))
        .filter(|decision| {
            draft.moments.contains(&decision.moment) || (draft.is_authored && involves(focus, decision, &own))
        })
        .collect();
    // A line without any subject is about one server's requests at most. Otherwise it sums up a longer time.
    let is_summary = meant
        .iter()
        .any(|other| other.comparison.sender != meant[0].comparison.sender);
    if is_summary && focus.targets.targets().next().is_none() {
        return;
    }
    let is_by_named = |decision: &&Decision| focus.names(Actor::Server(decision.comparison.receiver));
    let has_named_receivers = meant.iter().any(is_by_named);
    if has_named_receivers {
        meant.retain(is_by_named);
    }
    rank(&mut meant, focus, footage);
    if !has_named_receivers && let Some(&&first) = meant.first() {
        // One receiver stands for all. Only a repair has several stages.
        let is_stage = |decision: &Decision| {
            matches!(
                decision.comparison.check,
                Check::PreviousEntry { .. } | Check::Conflict { .. }
            )
        };
        meant.retain(|&other| {
            *other == first
                || (is_stage(&first) && is_stage(other) && other.comparison.receiver == first.comparison.receiver)
        });
    }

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

/// Whether a written line is about a decision in its stretch. The decision must involve what the line highlights, and
/// lead to one of the line's `own` happenings if there are any. Naming both parties can make up for the latter.
fn involves(focus: &Focus, decision: &Decision, own: &[&Happening]) -> bool {
    let comparison = decision.comparison;
    let [names_sender, names_receiver] =
        [comparison.sender, comparison.receiver].map(|id| focus.names(Actor::Server(id)));
    let first_server = focus
        .targets
        .targets()
        .find(|target| matches!(target, Target::Server(_)));
    let begins_with_receiver = first_server == Some(Target::Server(comparison.receiver));
    let is_on_entry = is_on_named_entry(focus, &comparison);
    let is_highlighted = match decision.interest {
        Interest::Notable => names_sender || names_receiver || is_on_entry || focus.targets.targets().next().is_none(),
        Interest::IfNamed => begins_with_receiver,
        Interest::IfTold | Interest::Routine => false,
    };
    let is_between_named = match comparison.check {
        Check::Vote { .. } | Check::PreviousEntry { .. } | Check::Conflict { .. } | Check::Commit { .. } => {
            names_sender && begins_with_receiver
        }
        Check::LastTerms { .. } | Check::Lengths { .. } | Check::Terms { .. } => names_sender && names_receiver,
    };
    let is_cause = own.is_empty() || own.iter().any(|happening| leads_to(decision, happening));
    is_highlighted && (is_cause || is_between_named)
}

fn is_on_named_entry(focus: &Focus, comparison: &Comparison) -> bool {
    comparison
        .slot()
        .is_some_and(|index| focus.targets.has(Target::Index(index)))
}

fn leads_to(decision: &Decision, happening: &Happening) -> bool {
    let comparison = decision.comparison;
    let [is_by_sender, is_by_receiver] =
        [comparison.sender, comparison.receiver].map(|id| happening.who.contains(&Actor::Server(id)));
    let is_about_vote = comparison.kind.layer() == Layer::Elections;
    let is_refused = comparison.verdict == Verdict::Fails;
    match (&happening.what, comparison.check) {
        (victory, _) if victory.is_victory() => is_by_sender && is_about_vote && !is_refused,
        (What::Campaigns { .. } | What::AsksForPreVotes, _) => is_by_sender && is_about_vote,
        (What::StepsDown { .. } | What::AdoptsTerm { .. }, Check::Terms { .. }) => is_by_sender,
        (What::GoesBack { .. } | What::SendsSnapshot, Check::PreviousEntry { .. }) => is_by_sender,
        (What::Appends(_) | What::Overwrites | What::Applies, Check::PreviousEntry { .. } | Check::Conflict { .. }) => {
            is_by_receiver
        }
        _ => false,
    }
}

/// Sorts the decisions by receiver. First comes one that loses entries, and then the one with the most different
/// results, so that a repair is seen whole. Of one receiver's decisions, those on an entry that the line names lead.
fn rank(decisions: &mut [&Decision], focus: &Focus, footage: &Footage) {
    let all = decisions.to_vec();
    decisions.sort_by_cached_key(|decision| {
        let receiver = decision.comparison.receiver;
        let mut own: Vec<_> = all
            .iter()
            .filter(|other| other.comparison.receiver == receiver)
            .collect();
        let mut happenings = own
            .iter()
            .flat_map(|own| footage.happenings_between(just_before(own.moment), own.moment));
        let loses_entries = happenings.any(Happening::deletes_entries);
        own.dedup_by(|one, other| have_same_result(&one.comparison, &other.comparison));
        let is_named = is_on_named_entry(focus, &decision.comparison);
        (
            Reverse((loses_entries, own.len().min(COMPARISONS_MAX))),
            receiver,
            !is_named,
        )
    });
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

//! Chooses the happenings that get a line. Like ones in quick succession form a *group*, which shares a line.
//!
//! A group starts with the weight of its kind. It gains weight if the script has caused it or waited for it, and loses
//! weight if its kind has come before. The heaviest groups are then told, each with its cause, up to a few lines.
//! The `outcomes` of requests are told in any case.
//!
//! From the heaviest to the lightest, a group is essential (such as an action, or an event that the script has waited
//! for), a turning point (a win or a step-down), a stage (a campaign or an append), a detail (a vote) or routine (a
//! heartbeat or a repetition). One instruction takes one line, and “N ms pass” never stands for a write or an election.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use playground_model::{Actor, Layers};
use playground_view::explain::happening::{Deed, Happening, Prelude, Weight, What};
use raft_sim::Moment;

use super::folding::{Group, fold_writes, has_outcome, is_awaited};
use super::{outcomes, reboots};
use crate::director::cue::Footage;
use crate::director::gesture::GestureKind;

/// Like happenings within this many glances of the first one share its line. Actions must be at the same instant.
const GROUP_GLANCES: u64 = 2;

/// A group gets a line only while the step has fewer lines than this.
fn lines_max(weight: Weight) -> usize {
    match weight {
        Weight::Routine => 1,
        Weight::Detail => 4,
        Weight::Stage => 5,
        Weight::TurningPoint => 7,
        Weight::Essential => 12,
    }
}

/// Decides between groups of equal weight, when a step has too many.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Standing {
    /// Part of a write that comes before the plot.
    SetsStage,
    Ordinary,
    /// Without it, what follows would make no sense: an action, a victory or the effect of a rule that is off.
    Premise,
}

/// The groups that tell a passage up to `stop`, in order.
pub(super) fn main_groups<'a>(
    footage: &'a Footage,
    awaited_steps: &[u64],
    stop: Moment,
    layers: Layers,
) -> Vec<Group<'a>> {
    let happenings = visible(footage, stop, layers).map(|happening| as_failure(happening, footage));
    let happenings: Vec<&Happening> = happenings.collect();
    let outcomes = outcomes::find(&happenings);
    let mut groups = reboots::fold(&groups(happenings, &outcomes, footage.glance_us));
    let first_commit = groups.iter().position(|group| group[0].what.commits_writes());
    // Writes are routine once the script has committed one, and also if they only set the stage for what it does next.
    let sets_stage = first_commit.is_some_and(|nth| groups[nth..].iter().any(|group| is_plot(group, footage)));
    let routine_from = if footage.follows_commit || sets_stage {
        0
    } else {
        first_commit.map_or(groups.len(), |nth| nth + 1)
    };
    let awaited_steps: Vec<u64> = awaited_steps.iter().map(|&step| footage.awaited_step(step)).collect();
    fold_writes(&mut groups, routine_from, &awaited_steps, &outcomes, &footage.flights);

    let last_plot = groups.iter().rposition(|group| is_plot(group, footage));
    let mut ranking: Vec<(Weight, Standing, usize)> = (0..groups.len())
        .map(|nth| {
            let mut weight = weigh(&groups, nth, &awaited_steps, footage);
            if has_outcome(&groups[nth], &outcomes) {
                // Outcomes count toward the limits of the lighter groups.
                weight = weight.max(Weight::TurningPoint);
            }
            (weight, standing(groups[nth][0], Some(nth) < last_plot), nth)
        })
        .collect();
    // Among equals, the end of the passage goes before its beginning.
    ranking.sort_unstable_by_key(|&rank| Reverse(rank));

    let mut chosen: BTreeSet<usize> = (0..groups.len()).filter(|&nth| is_new_loss(&groups, nth)).collect();
    for (weight, _, nth) in ranking {
        if chosen.len() < lines_max(weight) {
            chosen.extend(std::iter::successors(Some(nth), |&effect| {
                cause(&groups, effect, routine_from)
            }));
        } else if has_outcome(&groups[nth], &outcomes) {
            chosen.insert(nth);
        }
    }
    // The time before the first line may be told as a mere wait.
    let opening = groups.iter().position(|group| is_write_or_election(&group[0].what));
    chosen.extend(opening.filter(|nth| chosen.first().is_none_or(|first| nth < first)));
    without_overlaps(chosen.into_iter().map(|nth| groups[nth].clone()).collect())
}

/// All groups that are more than a detail, in order.
pub(super) fn notable_groups(footage: &Footage, layers: Layers) -> Vec<Group<'_>> {
    let happenings = visible(footage, footage.moment_at(footage.end_us), layers);
    let mut groups = groups(happenings, &BTreeSet::new(), footage.glance_us);
    groups.retain(|group| group[0].weight() > Weight::Detail);
    without_overlaps(groups)
}

fn visible(footage: &Footage, until: Moment, layers: Layers) -> impl Iterator<Item = &Happening> {
    let happenings = footage.happenings.iter();
    happenings
        .take_while(move |happening| happening.moment <= until)
        .filter(move |happening| happening.is_visible(layers))
}

/// Of all upshots, a passage tells only that elections keep failing. A timeout that is forced, or that leads to a
/// victory, stays as it is.
fn as_failure<'a>(happening: &'a Happening, footage: &'a Footage) -> &'a Happening {
    let succeeds = || {
        let mut later = footage.happenings_after(happening.moment).iter();
        let next = later.find(|later| later.what.changes_state() && later.who == happening.who);
        next.is_some_and(|next| {
            next.what.is_victory()
                || matches!(
                    next.what,
                    What::Campaigns {
                        after: Prelude::PreVote,
                        ..
                    }
                )
        })
    };
    let upshots = &footage.upshots;
    match upshots.binary_search_by_key(&happening.moment, |upshot| upshot.moment) {
        Ok(nth) if upshots[nth].what.is_repeated_failure() && !is_forced(&[happening], footage) && !succeeds() => {
            &upshots[nth]
        }
        _ => happening,
    }
}

fn groups<'a>(
    happenings: impl IntoIterator<Item = &'a Happening>,
    outcomes: &BTreeSet<Moment>,
    glance_us: u64,
) -> Vec<Group<'a>> {
    let mut groups: Vec<Group> = Vec::new();
    // No group before this one takes new members, because an action or a turning point has come in between.
    let mut first_open = 0;
    for happening in happenings {
        let window_us = if happening.what.is_action() {
            0
        } else {
            GROUP_GLANCES * glance_us
        };
        // A member is not told if a later group's line has begun by then.
        let reach = if outcomes.contains(&happening.moment) {
            1
        } else {
            usize::MAX
        };
        let mut recent = groups[first_open..]
            .iter_mut()
            .rev()
            .take(reach)
            .take_while(|group| happening.moment.at.0 <= group[0].moment.at.0 + window_us);
        if let Some(group) = recent.find(|group| can_join(group, happening)) {
            group.push(happening);
            continue;
        }
        if begins_chapter(&happening.what) {
            first_open = groups.len();
        }
        groups.push(vec![happening]);
    }
    groups
}

fn can_join(group: &[&Happening], happening: &Happening) -> bool {
    group.iter().all(|member| member.can_join(happening))
}

/// After an action or an election, nothing counts as a repetition of what came before.
fn begins_chapter(what: &What) -> bool {
    what.is_action() || what.is_victory()
}

fn is_write_or_election(what: &What) -> bool {
    let campaigns = matches!(what, What::Campaigns { .. } | What::Without(_, Deed::Campaigns));
    *what == What::Writes || what.is_replication() || campaigns || what.is_victory()
}

fn standing(happening: &Happening, precedes_plot: bool) -> Standing {
    let what = &happening.what;
    if precedes_plot && (*what == What::Writes || what.is_replication() || what.commits_writes()) {
        Standing::SetsStage
    } else if happening.weight() == Weight::Essential || what.is_victory() {
        Standing::Premise
    } else {
        Standing::Ordinary
    }
}

/// Whether the author has made a group happen, and it is more than another write.
fn is_plot(group: &Group, footage: &Footage) -> bool {
    let what = &group[0].what;
    (what.is_action() && *what != What::Writes) || is_forced(group, footage)
}

/// Whether a server in the group does what it does because it was made to time out.
fn is_forced(group: &[&Happening], footage: &Footage) -> bool {
    footage.gestures.iter().any(|gesture| {
        let GestureKind::Timeout { server } = gesture.kind else {
            return false;
        };
        let mut own = footage.happenings_after(gesture.moment).iter();
        let effect = own.find(|later| later.who == [Actor::Server(server)]);
        effect.is_some_and(|effect| effect.moment.at == gesture.moment.at && group.contains(&effect))
    })
}

/// Whether a group deletes entries that no earlier one has deleted elsewhere.
fn is_new_loss(groups: &[Group], nth: usize) -> bool {
    let is_same = |group: &Group| group[0].deletes_entries() && group[0].things == groups[nth][0].things;
    is_same(&groups[nth]) && !groups[..nth].iter().any(is_same)
}

fn weigh(groups: &[Group], nth: usize, awaited_steps: &[u64], footage: &Footage) -> Weight {
    let first = groups[nth][0];
    let weight = groups[nth]
        .iter()
        .map(|member| member.weight())
        .fold(Weight::Routine, Weight::max);
    let earlier = || groups[..nth].iter().rev().map(|group| group[0]);
    let has = |groups: &[Group], is_kind: fn(&What) -> bool| groups.iter().flatten().any(|other| is_kind(&other.what));
    let is_last = |is_kind| has(&groups[nth..=nth], is_kind) && !has(&groups[nth + 1..], is_kind);
    let is_first_commit =
        first.what.commits_writes() && !footage.follows_commit && !has(&groups[..nth], What::commits_writes);
    let is_answer = matches!(first.what, What::Answers(_));
    if is_first_commit
        || is_last(What::is_victory)
        || is_last(What::commits_writes)
        || is_answer
        || is_forced(&groups[nth], footage)
    {
        return Weight::Essential;
    }
    if is_awaited(&groups[nth], awaited_steps) {
        return Weight::Essential;
    }
    // One instruction can catch any number of messages, and the first stands for all.
    let is_fault = matches!(
        first.what,
        What::IsDropped { is_notable: true } | What::IsDelayed | What::IsDuplicated
    );
    if is_fault && earlier().all(|other| other.what != first.what) {
        return Weight::Essential;
    }
    if is_fault && earlier().any(|other| other.what == first.what && other.moment.at == first.moment.at) {
        return Weight::Routine;
    }
    if groups[nth]
        .iter()
        .any(|member| awaited_steps.contains(&member.moment.step))
    {
        return weight.max(Weight::Detail);
    }
    // Groups that overlap, such as the votes for two rivals, are the sides of one round.
    let is_earlier_round = |other: &Happening| {
        other.what.is_like(&first.what) && first.moment.at.since_us(other.moment.at) > GROUP_GLANCES * footage.glance_us
    };
    let mut chapter = earlier().take_while(|other| !begins_chapter(&other.what));
    let applies_in_passing = first.what == What::Applies && footage.follows_commit && nth + 1 < groups.len();
    let fails_again = first.what.is_repeated_failure()
        && earlier()
            .take_while(|other| !other.what.changes_cluster())
            .any(|other| other.what.is_repeated_failure());
    let is_repeated = applies_in_passing || fails_again || chapter.any(is_earlier_round);
    if is_repeated && !begins_chapter(&first.what) && !first.what.commits_writes() {
        Weight::Routine
    } else {
        weight
    }
}

/// The earlier group without which a group cannot be understood: the campaign before a victory or a denial, the
/// replication before the first commit, a commit before the news of it, the wait before a held read's answer, and the
/// retry or redirect by which a write has reached its leader.
fn cause(groups: &[Group], nth: usize, routine_from: usize) -> Option<usize> {
    let effect = groups[nth][0];
    let is_cause = |earlier: &&Happening| match earlier.what {
        What::Campaigns { .. } if matches!(effect.what, What::Denies(_)) => earlier.who == effect.whom,
        What::Campaigns { .. } => effect.what.is_victory() && earlier.who == effect.who,
        What::Replicates(_) if nth >= routine_from => false,
        What::Replicates(_) if effect.what.commits_writes() => earlier.shares_a_thing(effect),
        What::Replicates(_) => matches!(effect.what, What::Without(_, Deed::Commits)) && earlier.who == effect.who,
        What::Commits(_) => {
            matches!(effect.what, What::ConfirmsWrites | What::Applies) && earlier.shares_a_thing(effect)
        }
        What::HoldsRead => matches!(effect.what, What::Answers(_)) && earlier.who == effect.who,
        What::AsksForPreVotes | What::PreVotesKeepFailing => {
            matches!(effect.what, What::AdoptsTerm { .. }) && earlier.who == effect.who
        }
        What::Retries => effect.what.is_replication() && earlier.whom == effect.who,
        What::Redirects { leader } => effect.what.is_replication() && effect.who == [Actor::Server(leader)],
        _ => false,
    };
    groups[..nth].iter().rposition(|group| group.iter().any(is_cause))
}

/// Removes from each group the members that come after the next group has begun. Those that belong to the same instant
/// as the group's first get a line of their own, or they would seem not to have happened.
fn without_overlaps(mut groups: Vec<Group>) -> Vec<Group> {
    let mut nth = 1;
    while nth < groups.len() {
        let next = groups[nth][0].moment;
        let group = &mut groups[nth - 1];
        let mut rest = group.split_off(group.partition_point(|member| member.moment < next));
        rest.retain(|member| member.moment.at == group[0].moment.at && member.what.changes_state());
        if let Some(first) = rest.first() {
            let place = groups.partition_point(|other| other[0].moment < first.moment);
            groups.insert(place, rest);
        }
        nth += 1;
    }
    groups
}

//! Chooses the happenings that get a line. Like ones in quick succession form a *group*, which shares a line.
//!
//! A group starts with the weight of its kind. It gains weight if the script has waited for it, and loses weight if
//! its kind has come before. The heaviest groups are then told, up to a few lines.

use std::cmp::Reverse;

use playground_model::Layers;
use playground_view::explain::happening::{Happening, Weight, What};
use raft_sim::Moment;

use crate::director::cue::Footage;

/// Like happenings within this many glances of the first one share its line. Actions must be at the same instant.
const GROUP_GLANCES: u64 = 2;

/// The most lines in a step.
pub(super) const LINES_MAX: usize = 8;

type Group<'a> = Vec<&'a Happening>;

/// A group gets a line only while the step has fewer lines than this.
fn lines_max(weight: Weight) -> usize {
    match weight {
        Weight::Routine => 1,
        Weight::Detail => 4,
        Weight::Stage => 5,
        Weight::TurningPoint => 6,
        Weight::Essential => LINES_MAX,
    }
}

/// At most `count_max` groups that tell the passage up to `stop`, in order.
pub(super) fn main_groups<'a>(
    footage: &'a Footage,
    awaited_steps: &[u64],
    stop: Moment,
    layers: Layers,
    count_max: usize,
) -> Vec<Group<'a>> {
    let groups = groups(footage, stop, layers);
    let awaited_steps: Vec<u64> = awaited_steps.iter().map(|&step| footage.awaited_step(step)).collect();
    let is_awaited = |group: &Group| {
        group
            .iter()
            .any(|happening| awaited_steps.contains(&happening.moment.step))
    };
    let mut ranking: Vec<(Weight, usize, usize)> = (0..groups.len())
        .map(|nth| {
            (
                weigh(
                    &groups,
                    nth,
                    is_awaited(&groups[nth]),
                    GROUP_GLANCES * footage.glance_us,
                ),
                earlier_likes(&groups, nth),
                nth,
            )
        })
        .collect();
    // Among equals, a new kind goes before a second of the same kind, and the end of the passage before its beginning.
    ranking.sort_unstable_by_key(|&(weight, likes, nth)| (Reverse(weight), likes, Reverse(nth)));

    let mut chosen: Vec<usize> = Vec::new();
    for (weight, _, nth) in ranking {
        let first = groups[nth][0];
        let is_told = |&other: &usize| says_the_same(groups[other][0], first);
        if chosen.len() < lines_max(weight).min(count_max) && (first.what.is_action() || !chosen.iter().any(is_told)) {
            chosen.push(nth);
        }
    }
    chosen.sort_unstable();
    without_overlaps(chosen.into_iter().map(|nth| groups[nth].clone()).collect())
}

/// All groups that are more than a detail, in order.
pub(super) fn notable_groups(footage: &Footage, layers: Layers) -> Vec<Group<'_>> {
    let mut groups = groups(footage, footage.moment_at(footage.end_us), layers);
    groups.retain(|group| group[0].weight() > Weight::Detail);
    without_overlaps(groups)
}

fn groups(footage: &Footage, until: Moment, layers: Layers) -> Vec<Group<'_>> {
    let mut groups: Vec<Group> = Vec::new();
    // No group before this one takes new members, because an action or a turning point has come in between.
    let mut first_open = 0;
    let happenings = footage
        .happenings
        .iter()
        .take_while(|happening| happening.moment <= until);
    for happening in happenings.filter(|happening| happening.is_visible(layers)) {
        let window_us = if happening.what.is_action() {
            0
        } else {
            GROUP_GLANCES * footage.glance_us
        };
        let mut recent = groups[first_open..]
            .iter_mut()
            .rev()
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

fn weigh(groups: &[Group], nth: usize, is_awaited: bool, window_us: u64) -> Weight {
    let first = groups[nth][0];
    let weight = first.weight();
    if is_last_victory(groups, nth) {
        return Weight::Essential;
    }
    if is_awaited {
        // The script often waits for a no-op or a heartbeat only to let the cluster settle.
        return weight.max(if weight == Weight::Routine {
            Weight::Detail
        } else {
            Weight::TurningPoint
        });
    }
    if leads_to_leader(first, &groups[nth + 1..]) {
        return Weight::TurningPoint;
    }
    if begins_chapter(&first.what) || is_winning_campaign(first, &groups[nth + 1..]) {
        return weight;
    }
    let mut chapter = groups[..nth]
        .iter()
        .rev()
        .take_while(|group| !begins_chapter(&group[0].what));
    match chapter.find(|group| repeats(group[0], first, window_us)) {
        None => weight,
        Some(_) if weight == Weight::TurningPoint => Weight::Detail,
        Some(_) => Weight::Routine,
    }
}

/// Votes for rival candidates are the two sides of one election, so they do not repeat each other.
fn repeats(earlier: &Happening, later: &Happening, window_us: u64) -> bool {
    let are_rival_votes = matches!(later.what, What::Votes { .. })
        && earlier.whom != later.whom
        && later.moment.at.0 <= earlier.moment.at.0 + window_us;
    earlier.what.is_like(&later.what) && !are_rival_votes
}

/// The last victory decides who leads at the stop.
fn is_last_victory(groups: &[Group], nth: usize) -> bool {
    let is_victory = |group: &Group| group[0].what.is_victory();
    is_victory(&groups[nth]) && !groups[nth + 1..].iter().any(is_victory)
}

fn is_winning_campaign(campaign: &Happening, later: &[Group]) -> bool {
    let What::Campaigns { .. } = campaign.what else {
        return false;
    };
    let mut own = later.iter().flatten().filter(|later| later.who == campaign.who);
    own.find(|later| later.what.changes_state())
        .is_some_and(|next| next.what.is_victory())
}

/// Whether this is the retry or the redirect by which a write finally reaches a leader.
fn leads_to_leader(detour: &Happening, later: &[Group]) -> bool {
    let is_detour = |what: &What| matches!(what, What::Retries | What::Redirects { .. });
    let mut kinds = later.iter().map(|group| &group[0].what);
    is_detour(&detour.what)
        && kinds.find(|what| is_detour(what) || **what == What::Replicates) == Some(&What::Replicates)
}

/// How many earlier groups are of the same kind. The last victory counts as the first.
fn earlier_likes(groups: &[Group], nth: usize) -> usize {
    const COUNTED_MAX: usize = 8;
    let what = &groups[nth][0].what;
    if is_last_victory(groups, nth) {
        return 0;
    }
    let likes = groups[..nth].iter().filter(|group| group[0].what.is_like(what));
    likes.take(COUNTED_MAX).count()
}

fn says_the_same(one: &Happening, other: &Happening) -> bool {
    (&one.what, &one.who, &one.whom, &one.things) == (&other.what, &other.who, &other.whom, &other.things)
}

/// Removes from each group the members that come after the next group has begun.
fn without_overlaps(mut groups: Vec<Group>) -> Vec<Group> {
    for nth in 1..groups.len() {
        let next = groups[nth][0].moment;
        groups[nth - 1].retain(|member| member.moment < next);
    }
    groups
}

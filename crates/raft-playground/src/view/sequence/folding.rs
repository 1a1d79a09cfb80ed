//! Folds a run of elections that nobody wins into one line. The first and the last of them stay.

use std::collections::{BTreeMap, BTreeSet};

use playground_text::{Text, sequence as words, story};

use crate::model::sequence::{Badge, Change, Fold, Item, Standing};
use crate::model::{MessageKind, Role};

/// `servers` are as they were before the first item.
pub(super) fn fold_elections(items: Vec<Item>, servers: &[Option<Standing>]) -> Vec<Item> {
    let is_leader = |standing: Option<Standing>| standing.is_some_and(|standing| standing.role == Role::Leader);
    let mut leads: BTreeMap<u64, bool> = (1..).zip(servers.iter().copied().map(is_leader)).collect();
    let mut folded = Vec::new();
    let mut run = Vec::new();
    for item in items {
        let mut won_term = None;
        let mut steps_down = false;
        if let Item::Change(change) = &item
            && let Some((server, standing)) = change.new_standing()
        {
            steps_down = leads.insert(server, standing.role == Role::Leader) == Some(true);
            won_term = (standing.role == Role::Leader).then_some(standing.term);
        }
        if can_be_folded(&item) && !steps_down {
            run.push(item);
        } else {
            folded.extend(fold(std::mem::take(&mut run), won_term));
            folded.push(item);
        }
    }
    folded.extend(fold(run, None));
    folded
}

/// Whether an item is part of a campaign, or of a client's search for a leader.
pub(super) fn can_be_folded(item: &Item) -> bool {
    use MessageKind as M;
    match item {
        Item::Sent(messages) => match messages[0].content.kind {
            M::VoteRequest | M::VoteGranted | M::VoteDenied => true,
            M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied => true,
            M::RequestRejected => messages[0].content.asks_to_retry,
            _ => messages[0].content.is_retry,
        },
        Item::Change(Change {
            badge: Some(Badge::Routine(..)),
            ..
        }) => true,
        Item::Change(Change { standing, badge, .. }) => {
            matches!(badge, Some(Badge::Role(_) | Badge::Term))
                && standing.is_some_and(|standing| standing.role != Role::Leader)
        }
        Item::Band(_) => false,
    }
}

/// `won_term` is the term of the election that ends the run, which need not be the latest one.
fn fold(mut run: Vec<Item>, won_term: Option<u64>) -> Vec<Item> {
    let mut elections = elections(&run);
    elections.retain(|&(_, term)| won_term.is_none_or(|won| term <= won));
    // The fold does not begin while a message that stays is still on its way.
    let is_busy = |&&(index, _): &&(usize, u64)| {
        let mut ends = run[..index]
            .iter()
            .flat_map(Item::messages)
            .filter_map(|message| message.end);
        ends.any(|(end, _)| end > run[index].at())
    };
    let rest: Vec<_> = elections.iter().skip(1).skip_while(is_busy).copied().collect();
    // Folding a single election would save nothing.
    let [(start, _), .., (_, last_term), (end, _)] = rest[..] else {
        return run;
    };
    let hidden = &run[start..end];
    let fold = Fold {
        text: words::failed_elections(candidates(hidden), rest.len() as u64 - 1, last_term),
        has_retries: hidden
            .iter()
            .flat_map(Item::messages)
            .any(|message| message.content.is_retry),
        until: run[end].at(),
    };
    let replacement = fold.in_place_of(hidden);
    run.splice(start..end, replacement);
    run
}

fn candidates(items: &[Item]) -> Vec<Text> {
    let standings = items.iter().filter_map(|item| match item {
        Item::Change(change) => change.new_standing(),
        _ => None,
    });
    let campaigns = standings.filter(|(_, standing)| standing.role == Role::Candidate);
    let servers: BTreeSet<u64> = campaigns.map(|(server, _)| server).collect();
    servers.into_iter().map(story::server).collect()
}

/// The index at which each term's first campaign begins, and that term.
fn elections(run: &[Item]) -> Vec<(usize, u64)> {
    let mut elections: Vec<(usize, u64)> = Vec::new();
    for (index, item) in run.iter().enumerate() {
        if let Item::Change(Change {
            standing: Some(Standing {
                role: Role::Candidate,
                term,
            }),
            ..
        }) = *item
            && elections.last().is_none_or(|&(_, last)| last < term)
        {
            let is_timeout = |item: &Item| {
                matches!(
                    item,
                    Item::Change(Change {
                        badge: Some(Badge::Routine(..)),
                        ..
                    })
                )
            };
            let has_timeout = run[..index]
                .last()
                .is_some_and(|last| is_timeout(last) && last.at().step == item.at().step);
            elections.push((index - usize::from(has_timeout), term));
        }
    }
    elections
}

//! Folds repeated failed elections into one line of a sequence diagram. The first and the last election stay visible:
//! of the elections for terms 2 to 6, those for terms 3 to 5 are folded.
//!
//! A *run* is a series of consecutive items that all belong to campaigns or to a client's search for a leader. Any
//! other item ends the run, and so does a leader that steps down.
//!
//! A server's *standing* is its role and term.

use std::collections::BTreeSet;

use playground_model::sequence::{Badge, Change, Fold, Item, Standing};
use playground_model::{MessageKind, Role};
use playground_text::{Text, sequence as words, story};

/// The first campaign of a term.
#[derive(Clone, Copy)]
struct Election {
    /// The index in the run at which the election begins.
    start: usize,
    term: u64,
}

/// Folds every run in `items`. `servers` holds each server's role and term before the first item.
pub(super) fn fold_elections(items: Vec<Item>, servers: &[Option<Standing>]) -> Vec<Item> {
    // An item has only a server's new role, so track the leaders to notice when one steps down.
    let mut leaders: BTreeSet<u64> = BTreeSet::new();
    for (server, standing) in (1..).zip(servers) {
        if standing.is_some_and(|standing| standing.role == Role::Leader) {
            leaders.insert(server);
        }
    }

    let mut folded = Vec::new();
    let mut run = Vec::new();
    for item in items {
        let mut changes_a_leader = false;
        if let Some((server, standing)) = new_standing(&item) {
            changes_a_leader = leaders.remove(&server);
            if standing.role == Role::Leader {
                leaders.insert(server);
            }
        }

        if can_be_folded(&item) && !changes_a_leader {
            run.push(item);
        } else {
            folded.extend(fold_run(std::mem::take(&mut run), term_won_by(&item)));
            folded.push(item);
        }
    }
    folded.extend(fold_run(run, None));
    folded
}

/// The server whose role or term an item changes, with its new role and term.
fn new_standing(item: &Item) -> Option<(u64, Standing)> {
    match item {
        Item::Change(change) => change.new_standing(),
        Item::Sent(_) | Item::Band(_) => None,
    }
}

/// The new leader's term, if the item is a victory.
fn term_won_by(item: &Item) -> Option<u64> {
    let (_, standing) = new_standing(item)?;
    (standing.role == Role::Leader).then_some(standing.term)
}

/// Whether an item is part of a campaign, or of a client's search for a leader.
pub(super) fn can_be_folded(item: &Item) -> bool {
    use MessageKind as M;
    match item {
        // The messages of a broadcast have the same content, so the first stands for all.
        Item::Sent(messages) => match messages[0].content.kind {
            M::VoteRequest | M::VoteGranted | M::VoteDenied => true,
            M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied => true,
            M::RequestRejected => messages[0].content.asks_to_retry,
            _ => messages[0].content.is_retry,
        },
        // A minor event, such as a timeout.
        Item::Change(Change {
            badge: Some(Badge::Routine(..)),
            ..
        }) => true,
        // A new role or term, unless it is a victory.
        Item::Change(Change { standing, badge, .. }) => {
            matches!(badge, Some(Badge::Role(_) | Badge::Term))
                && standing.is_some_and(|standing| standing.role != Role::Leader)
        }
        Item::Band(_) => false,
    }
}

/// Replaces the middle elections of one run with a single line. If a victory ends the run, `won_term` is its term,
/// which need not be the highest in the run.
fn fold_run(mut run: Vec<Item>, won_term: Option<u64>) -> Vec<Item> {
    // The winning election must stay visible, so treat it as the last one.
    let mut elections = elections(&run);
    elections.retain(|election| won_term.is_none_or(|won| election.term <= won));

    // Keep the first election, and each following one that begins while an earlier message is still in flight.
    let later = elections.into_iter().skip(1);
    let rest: Vec<Election> = later
        .skip_while(|election| has_message_in_flight(&run, election.start))
        .collect();
    // Hide all of the rest but the last. Folding a single election would save nothing, so this takes at least three.
    let [first_hidden, .., last_hidden, kept] = rest[..] else {
        return run;
    };

    let hidden_elections = rest.len() as u64 - 1;
    let hidden = &run[first_hidden.start..kept.start];
    let fold = Fold {
        text: words::failed_elections(candidates(hidden), hidden_elections, last_hidden.term),
        has_retries: hidden
            .iter()
            .flat_map(Item::messages)
            .any(|message| message.content.is_retry),
        until: run[kept.start].at(),
    };
    let replacement = fold.in_place_of(hidden);
    run.splice(first_hidden.start..kept.start, replacement);
    run
}

/// The names of the servers that become candidates in these items, sorted by ID.
fn candidates(items: &[Item]) -> Vec<Text> {
    let standings = items.iter().filter_map(new_standing);
    let campaigns = standings.filter(|(_, standing)| standing.role == Role::Candidate);
    let servers: BTreeSet<u64> = campaigns.map(|(server, _)| server).collect();
    servers.into_iter().map(story::server).collect()
}

/// Whether a message from before the item at `index` ends after that item has begun.
fn has_message_in_flight(run: &[Item], index: usize) -> bool {
    let earlier = run[..index].iter().flat_map(Item::messages);
    earlier
        .filter_map(|message| message.end)
        .any(|(end, _)| end > run[index].at())
}

/// The elections in a run, by ascending term. Each begins with its candidate's timeout, if that has a badge.
fn elections(run: &[Item]) -> Vec<Election> {
    let mut elections: Vec<Election> = Vec::new();
    for (index, item) in run.iter().enumerate() {
        if let Item::Change(change) = item
            && let Some(Standing { role, term }) = change.standing
            && role == Role::Candidate
            && elections.last().is_none_or(|last| last.term < term)
        {
            let has_timeout = run[..index].last().is_some_and(|item| is_timeout_for(item, change));
            let start = if has_timeout { index - 1 } else { index };
            elections.push(Election { start, term });
        }
    }
    elections
}

/// Whether an item is the badge for the timeout that began a campaign.
fn is_timeout_for(item: &Item, campaign: &Change) -> bool {
    let Item::Change(change) = item else {
        return false;
    };
    matches!(change.badge, Some(Badge::Routine(..))) && change.at.step == campaign.at.step
}

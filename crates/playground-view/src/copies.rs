//! The tally beside each leader: how many copies of an entry it knows of, and whether they commit the entry.
//!
//! A leader knows of a follower's copy from its matchIndex, so the tally can lag behind the logs. A leader is
//! *stranded* if it cannot reach a majority.
//!
//! A [`Tally`] has one mark per voter, in one group or, in joint consensus, two. It is *met* if each group has a
//! majority. Elections use the same type, so a copy is marked like a granted vote.
//!
//! The tally shows what the leader knows, because that decides a commit. A trace lacks that knowledge, so its tally
//! counts the copies themselves.

use playground_model::situation::Leader;
use playground_model::{Copies, Effect, EffectKind, EntryState, Outlook, Tally, VoteState, label};
use raft_core::{Configuration, Index, Node, NodeId, Payload, Rule};
use raft_sim::{Victory, World, kv};

use super::majorities::{can_answer, electorate};
use super::queries::known_members;
use super::tails::entry_view;

/// For each leader, the copies of its first uncommitted entry, or of its last entry if all are committed.
pub(super) fn copies(world: &World, leaders: &[Leader]) -> Vec<Copies> {
    let of_leader = |leader: &Leader| {
        let node = world.node_of(NodeId(leader.server))?;
        let index = Index(node.commit_index().0 + 1).min(node.log().last_index());
        // If the user has stopped new leaders from appending a no-op, a leader may have nothing of its own to count.
        let is_inherited = node.log().term_at(index) != Some(node.current_term());
        if is_inherited && index <= node.commit_index() {
            return None;
        }
        copies_of(world, leader, index, node.configuration())
    };
    leaders.iter().filter_map(of_leader).collect()
}

/// The copies of the entries that have just been committed. `effects` are the recent events that the page highlights.
pub(super) fn commits(world: &World, leaders: &[Leader], effects: &[Effect]) -> Vec<Copies> {
    effects
        .iter()
        .filter_map(|effect| copies_behind_commit(world, leaders, effect))
        .collect()
}

/// The copies that led to a commit. `None` unless the effect is a current leader's latest commit.
fn copies_behind_commit(world: &World, leaders: &[Leader], effect: &Effect) -> Option<Copies> {
    let EffectKind::Committed { index } = effect.kind else {
        return None;
    };
    let leader = leaders.iter().find(|leader| leader.server == effect.server)?;
    let server = world.server(NodeId(effect.server))?;
    let index = Index(index);
    let node = server.node().filter(|node| node.commit_index() == index)?;

    // A leader leaves joint consensus in the step that commits it, but the commit needed both majorities (§6).
    // So if the configuration at `index` was joint and has been replaced since, count by that one.
    let has_later_configuration = node
        .log()
        .iter_from(Index(index.0 + 1))
        .any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)));
    let known = known_members(world, server);
    let earlier = if has_later_configuration {
        known.in_force_at(node.log(), index)
    } else {
        None
    };
    let joint = earlier.filter(|configuration| configuration.is_joint());
    copies_of(world, leader, index, joint.unwrap_or(node.configuration())).filter(|copies| copies.tally.is_met())
}

/// The copies of the entry at `index` that a leader knows of, counted among the voters of `configuration`.
fn copies_of(world: &World, leader: &Leader, index: Index, configuration: &Configuration) -> Option<Copies> {
    let node = world.node_of(NodeId(leader.server))?;
    let mut tally = tally_copies(world, node, index, configuration)?;

    let entry = node.log().get(index);
    let is_inherited = entry.is_some_and(|entry| entry.term < node.current_term());
    let outlook = if index <= node.commit_index() {
        Outlook::Committed
    } else if tally.is_met() && is_inherited {
        // A majority is not enough to commit an entry from an earlier term (§5.4.2).
        Outlook::OldTerm
    } else {
        Outlook::Waiting
    };

    // A retried write can be in the log twice. Label an uncommitted second copy by its index rather than its content,
    // because the first copy may be committed already.
    let is_duplicate = || label::original(index, |earlier| node.log().get(earlier)).is_some();
    let named_entry = match entry {
        Some(_) if outlook != Outlook::Committed && is_duplicate() => None,
        _ => entry.map(|entry| entry_view(world, index, entry, EntryState::Unknown)),
    };

    // The headline counts the voters that the leader can reach. More ticks would seem to contradict it.
    let mut marks = tally.groups.iter().flat_map(|group| &group.marks);
    let is_outdated =
        marks.any(|mark| mark.state == VoteState::Granted && !can_answer(world, node.id(), NodeId(mark.from)));
    let is_stranded = leader.is_stranded();
    if outlook == Outlook::Committed && (is_outdated || is_stranded) {
        tally.groups.clear();
    }

    Some(Copies {
        leader: node.id().0,
        index: index.0,
        entry: named_entry,
        tally,
        winning_votes: world.server(node.id())?.victory().map(winning_votes),
        outlook,
        needs_newer_entry: is_inherited && node.settings().rules.has(Rule::CommitOwnTermOnly),
        is_stranded,
    })
}

/// Marks each voter of `configuration` by what the leader `node` knows of its copy of the entry at `index`: `Granted`
/// if it has stored the entry, `Pending` if it can still answer, and `Missing` otherwise. `None` for a non-leader.
fn tally_copies(world: &World, node: &Node<kv::Command>, index: Index, configuration: &Configuration) -> Option<Tally> {
    let progress = &node.leader_state()?.progress;
    let state_of = |voter: u64| {
        let voter = NodeId(voter);
        let matched = if voter == node.id() {
            Some(node.durable_index())
        } else {
            progress.get(voter).map(|progress| progress.match_index)
        };
        if matched.is_some_and(|matched| matched >= index) {
            VoteState::Granted
        } else if can_answer(world, node.id(), voter) {
            VoteState::Pending
        } else {
            VoteState::Missing
        }
    };
    Some(electorate(configuration, node.settings().rules).tally(state_of))
}

/// The tally of the votes that elected a leader. Only their number is recorded, so the first marks are filled. In joint
/// consensus, each group shows just the votes that it needed.
fn winning_votes(victory: &Victory) -> Tally {
    // Start with no votes granted.
    let mut tally = electorate(&victory.configuration, victory.rules).count(|_| false);
    let is_joint = tally.groups.len() > 1;
    for group in &mut tally.groups {
        let votes = if is_joint { group.needed } else { victory.votes };
        for mark in group.marks.iter_mut().take(votes as usize) {
            mark.state = VoteState::Granted;
        }
    }
    tally
}

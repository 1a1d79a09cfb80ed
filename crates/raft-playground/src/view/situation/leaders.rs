//! Describes each server that believes it leads: whom it can reach, and what it is busy with.
//!
//! The description is an observer's. A leader counts as cut off as soon as its links are cut, before it could notice.

use raft_core::{Node, NodeId, Payload, ProgressState};
use raft_sim::{Timeline, World, kv};

use super::{election, has_stalled_disk, is_running};
use crate::model::situation::{Duty, Leader, Standing};
use crate::model::zones::Quorum;
use crate::view::majorities::{can_answer, delivers, electorate};
use crate::view::queries::{down_servers, other_servers, past_commands, running_nodes, workload_clients};

/// `None` if the server does not lead.
pub(super) fn describe_leader(timeline: &Timeline, node: &Node<kv::Command>) -> Option<Leader> {
    let leadership = node.leader_state()?;
    let world = timeline.world();
    let id = node.id();
    let answers = |other| can_answer(world, id, other);
    let reach = electorate(node.configuration(), node.settings().rules).count(|voter| answers(NodeId(voter)));
    // In joint consensus, these numbers are those of the weaker of the two groups.
    let (reached, voters) = Quorum::best_of([&reach]).map_or((0, 0), |weakest| (weakest.connected, weakest.voters));

    let follows = |other| node.configuration().contains(other) && answers(other);
    let can_store = |other| answers(other) && !has_stalled_disk(world, other);
    let missing = other_servers(world, id).filter(|&other| node.configuration().is_voter(other) && !answers(other));
    Some(Leader {
        server: id.0,
        term: node.current_term().0,
        standing: standing(world, node),
        reached,
        voters,
        misses_those_down: missing.eq(down_servers(world)),
        reaches_all: world.servers().len() > 1 && other_servers(world, id).all(follows),
        lacks_disks: reach.is_met() && !node.configuration().is_quorum(node.settings().rules, can_store),
        accepts_writes: leadership.transfer.is_none(),
        hears_newer_leader: world
            .leader()
            .is_some_and(|newest| newest != id && delivers(world, newest, id)),
        duty: duty(world, node),
        is_new: is_newly_elected(timeline, node),
        has_pending_write: has_pending_write(world, node),
    })
}

/// Whether the leader's log still ends with a no-op and no command has been given since its election.
fn is_newly_elected(timeline: &Timeline, node: &Node<kv::Command>) -> bool {
    let last = node.log().get(node.log().last_index());
    let last_command = past_commands(timeline).last().map(|(moment, _)| *moment);
    let elected = election(timeline, node.current_term()).map(|election| election.moment);
    let is_undisturbed = elected.is_some_and(|won_at| last_command.is_none_or(|given_at| given_at < won_at));
    last.is_some_and(|entry| matches!(entry.payload, Payload::NoOp)) && is_undisturbed
}

/// Whether the leader has an uncommitted write from the user. The workload's clients have the lowest ids.
fn has_pending_write(world: &World, node: &Node<kv::Command>) -> bool {
    let mut pending = node.log().iter_from(node.commit_index().next());
    pending.any(|(_, entry)| match &entry.payload {
        Payload::Command(command) => command.client.0 > workload_clients(world),
        _ => false,
    })
}

/// Classifies a leader that is not paused by its contact with the voters:
///
/// - `Sound`: a majority can answer it.
/// - `Outdated`: a majority can answer it, but so can a member with a higher term.
/// - `Deaf`: a majority hears it, but too few replies get back.
/// - `CutOff`: no majority even hears it.
fn standing(world: &World, leader: &Node<kv::Command>) -> Standing {
    let id = leader.id();
    let members = leader.configuration();
    let rules = leader.settings().rules;
    let is_ahead = |other: &Node<_>| other.current_term() > leader.current_term() && members.contains(other.id());
    let listens =
        |voter| is_running(world, voter) && delivers(world, id, voter) && !world.node_of(voter).is_some_and(is_ahead);
    let answers = |other| can_answer(world, id, other);

    if world.is_paused(id) {
        Standing::Paused
    } else if members.is_quorum(rules, answers) {
        let is_outdated = running_nodes(world).any(|other| is_ahead(other) && answers(other.id()));
        if is_outdated {
            Standing::Outdated
        } else {
            Standing::Sound
        }
    } else if members.is_quorum(rules, listens) {
        Standing::Deaf
    } else {
        Standing::CutOff
    }
}

/// What a leader is busy with besides writes. If there are several things, the first one below is shown.
fn duty(world: &World, node: &Node<kv::Command>) -> Option<Duty> {
    let leader = node.leader_state()?;
    // An earlier leader may have committed entries that this one does not know to be committed yet.
    let committed_by_anyone = world.properties().map(|checked| checked.committed().last_index());
    let committed = node.commit_index().max(committed_by_anyone.unwrap_or_default());
    let mut pending = node.log().iter_from(committed.next());
    if node.configuration().is_joint() {
        Some(Duty::JointConsensus)
    } else if let Some(transfer) = leader.transfer {
        Some(Duty::Transfer { to: transfer.to.0 })
    } else if pending.any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_))) {
        Some(Duty::MemberChange)
    } else {
        let (to, _) = leader.progress.iter().find(|(to, progress)| {
            matches!(progress.state, ProgressState::Snapshot { .. })
                && can_answer(world, node.id(), *to)
                && !has_stalled_disk(world, *to)
        })?;
        Some(Duty::Snapshot { to: to.0 })
    }
}

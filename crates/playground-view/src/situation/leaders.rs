//! Describes each server that believes it leads: whom it can reach, and what it is busy with.
//!
//! The description is an observer's. A leader counts as cut off as soon as its links are cut, before it could notice.
//! A server *answers* the leader if it is running and their link works in both directions.

use playground_model::situation::{Duty, Leader, Standing};
use playground_model::zones::Quorum;
use raft_core::{Node, NodeId, Payload, ProgressState};
use raft_sim::{Timeline, World, kv};

use super::{election, has_stalled_disk, is_running};
use crate::majorities::{can_answer, delivers, electorate};
use crate::queries::{down_servers, other_servers, past_commands, running_nodes};

/// `None` if the server does not lead.
pub(super) fn describe_leader(timeline: &Timeline, node: &Node<kv::Command>) -> Option<Leader> {
    let leadership = node.leader_state()?;
    let world = timeline.world();
    let id = node.id();
    let members = node.configuration();
    let rules = node.settings().rules;
    let answers = |other| can_answer(world, id, other);
    let reachable_voters = electorate(members, rules).count(|voter| answers(NodeId(voter)));
    // Joint consensus has two groups of voters. Given one tally, `best_of` returns the group furthest from a majority.
    let weakest_group = Quorum::best_of([&reachable_voters]);
    let (reached, voters) = weakest_group.map_or((0, 0), |group| (group.connected, group.voters));

    let is_reachable_member = |other| members.contains(other) && answers(other);
    let can_store = |other| answers(other) && !has_stalled_disk(world, other);
    let unreachable_voters = other_servers(world, id).filter(|&other| members.is_voter(other) && !answers(other));
    Some(Leader {
        server: id.0,
        term: node.current_term().0,
        standing: standing(world, node),
        reached,
        voters,
        // Crashes alone explain which voters are unreachable.
        misses_those_down: unreachable_voters.eq(down_servers(world)),
        reaches_all: world.servers().len() > 1 && other_servers(world, id).all(is_reachable_member),
        // A majority answers, but too many of its disks are stalled to commit anything.
        lacks_disks: reachable_voters.is_met() && !members.is_quorum(rules, can_store),
        accepts_writes: leadership.transfer.is_none(),
        hears_newer_leader: world
            .leader()
            .is_some_and(|newest| newest != id && delivers(world, newest, id)),
        duty: duty(world, node),
        is_new: is_newly_elected(timeline, node),
    })
}

/// Whether the leader's log still ends with a no-op and the user has not intervened since its election.
fn is_newly_elected(timeline: &Timeline, node: &Node<kv::Command>) -> bool {
    let last = node.log().get(node.log().last_index());
    let last_command = past_commands(timeline).last().map(|(moment, _)| *moment);
    let elected = election(timeline, node.current_term()).map(|election| election.moment);
    let is_undisturbed = elected.is_some_and(|won_at| last_command.is_none_or(|given_at| given_at < won_at));
    last.is_some_and(|entry| matches!(entry.payload, Payload::NoOp)) && is_undisturbed
}

/// Classifies a leader that is not paused by its contact with the voters:
///
/// - `Sound`: a majority can answer it.
/// - `Outdated`: a majority can answer it, but so can a member with a higher term.
/// - `Deaf`: a majority accepts its heartbeats, but too few replies get back.
/// - `CutOff`: no majority even accepts its heartbeats.
fn standing(world: &World, leader: &Node<kv::Command>) -> Standing {
    let id = leader.id();
    let members = leader.configuration();
    let rules = leader.settings().rules;
    let is_in_higher_term =
        |other: &Node<_>| other.current_term() > leader.current_term() && members.contains(other.id());
    let accepts_heartbeats = |voter| {
        is_running(world, voter) && delivers(world, id, voter) && !world.node_of(voter).is_some_and(is_in_higher_term)
    };
    let answers = |other| can_answer(world, id, other);

    if world.is_paused(id) {
        Standing::Paused
    } else if members.is_quorum(rules, answers) {
        let is_outdated = running_nodes(world).any(|other| is_in_higher_term(other) && answers(other.id()));
        if is_outdated {
            Standing::Outdated
        } else {
            Standing::Sound
        }
    } else if members.is_quorum(rules, accepts_heartbeats) {
        Standing::Deaf
    } else {
        Standing::CutOff
    }
}

/// What a leader is busy with besides writes. If there are several things, the first one below is shown.
fn duty(world: &World, node: &Node<kv::Command>) -> Option<Duty> {
    let leader = node.leader_state()?;
    if node.configuration().is_joint() {
        Some(Duty::JointConsensus)
    } else if let Some(transfer) = leader.transfer {
        Some(Duty::Transfer { to: transfer.to.0 })
    } else if has_uncommitted_configuration(world, node) {
        Some(Duty::MemberChange)
    } else {
        // A snapshot transfer only counts if it can make progress.
        let (to, _) = leader.progress.iter().find(|(to, progress)| {
            matches!(progress.state, ProgressState::Snapshot { .. })
                && can_answer(world, node.id(), *to)
                && !has_stalled_disk(world, *to)
        })?;
        Some(Duty::Snapshot { to: to.0 })
    }
}

/// Whether the leader's log has a configuration entry that no server has committed.
fn has_uncommitted_configuration(world: &World, node: &Node<kv::Command>) -> bool {
    // An earlier leader may have committed entries beyond this leader's commit index. The simulator's property checker
    // knows of those too.
    let committed_by_anyone = world.properties().map(|checker| checker.committed().last_index());
    let committed = node.commit_index().max(committed_by_anyone.unwrap_or_default());
    let mut uncommitted = node.log().iter_from(committed.next());
    uncommitted.any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)))
}

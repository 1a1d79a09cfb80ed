//! Works out whether any majority is left, and which count of connected voters the page shows.
//!
//! Each server counts the voters that it can reach, by its own configuration. One server that reaches a majority is
//! enough, so the page shows the best count. If a partition separates S1 and S2 from S3 and S4 while S5 is down,
//! the best count is 2 of 5, and the page warns that there is no majority.

use playground_model::Tally;
use playground_model::situation::{Leader, Standing};
use playground_model::zones::{Quorum, VoterGroup};
use raft_core::{Node, NodeId, Rules};
use raft_sim::{World, kv};

use super::majorities::{can_answer, current_members, delivers, electorate, reachable_voters, recency};
use super::queries::running_nodes;

type KvNode = Node<kv::Command>;

/// The count of connected voters to show, if any. A missing majority is always shown. An intact majority is shown only
/// in a cluster with zones, and only if all rules are on, no disk is stalled and no link works in just one direction.
pub(super) fn quorum(world: &World, leaders: &[Leader]) -> Option<Quorum> {
    let rules = world.settings().rules;
    let running: Vec<_> = running_nodes(world)
        .filter(|node| !world.is_paused(node.id()))
        .collect();
    let shows_majority = !world.config().zones.is_empty()
        && rules == Rules::ALL
        && !links_among(&running).any(|(from, to)| is_half_broken(world, from, to));
    if !shows_majority
        && running
            .iter()
            .any(|node| may_lead(node) && reachable_voters(world, node).is_met())
    {
        return None;
    }

    let possible_leaders = possible_leaders(world, &running);
    let tallies: Vec<_> = possible_leaders
        .iter()
        .map(|node| reachable_voters(world, node))
        .collect();
    let mut quorum = match Quorum::best_of(&tallies) {
        Some(quorum) => quorum,
        // No server can lead, so no voter counts as connected.
        None => Quorum::best_of([&electorate(&current_members(world), rules).count(|_| false)])?,
    };

    // Name the server that the count comes from, unless the reader would arrive at the same count.
    let best = possible_leaders
        .iter()
        .zip(&tallies)
        .rfind(|&(_, tally)| Quorum::best_of([tally]) == Some(quorum));
    if let Some((node, _)) = best
        && !is_evident(world, &running, node, quorum)
    {
        quorum.counted_by = Some(node.id().0);
    }

    let is_cut_off = |leader: &&Leader| matches!(leader.standing, Standing::CutOff | Standing::Deaf);
    quorum.stranded_leader = leaders.iter().find(is_cut_off).map(|leader| leader.server);
    quorum.has_learners = running.iter().any(|node| !node.configuration().learners().is_empty());
    quorum.is_timeout_short = is_timeout_short(world, &running);
    Some(quorum)
}

fn may_lead(node: &KvNode) -> bool {
    node.may_campaign() || node.leader_state().is_some()
}

/// The servers whose count may be shown, chosen from those that lead or may campaign.
fn possible_leaders<'a>(world: &World, running: &[&'a KvNode]) -> Vec<&'a KvNode> {
    let mut possible_leaders = running.to_vec();
    possible_leaders.retain(|node| may_lead(node));

    // A server with an outdated configuration does not count the voters that have a newer one, although their links
    // work. If it then misses a majority, its count would seem to contradict the page, so prefer the other servers'.
    let agrees_with_links = |node: &&KvNode| {
        let tally = reachable_voters(world, node);
        tally.is_met() || tally == connected_voters(world, node)
    };
    if possible_leaders.iter().any(agrees_with_links) {
        possible_leaders.retain(agrees_with_links);
    }

    // Among equally good tallies the last one is shown, and that should come from the newest configuration.
    possible_leaders.sort_by_key(|node| recency(node));
    possible_leaders
}

/// Whether a reader who counts the voters on the page gets the same `quorum` as the server `counted_by`. If not, the
/// page has to say whose count it shows.
fn is_evident(world: &World, running: &[&KvNode], counted_by: &KvNode, quorum: Quorum) -> bool {
    let rules = world.settings().rules;
    let shown_voters = electorate(&current_members(world), rules);
    let visible_tallies: Vec<_> = running
        .iter()
        .filter(|node| current_members(world).is_voter(node.id()))
        .map(|node| shown_voters.count(|voter| can_answer(world, node.id(), NodeId(voter))))
        .collect();
    quorum.among == VoterGroup::All
        && Quorum::best_of(&visible_tallies) == Some(quorum)
        && electorate(counted_by.configuration(), rules) == shown_voters
}

/// Whether a round trip between two running voters can take as long as the shortest election timeout.
fn is_timeout_short(world: &World, running: &[&KvNode]) -> bool {
    let is_voter = |id| {
        running
            .iter()
            .any(|node| node.id() == id && node.configuration().is_voter(id))
    };
    links_among(running).any(|(from, to)| {
        let round_trip_us = round_trip_us_max(world, from, to);
        let is_used = from != to && is_voter(from) && is_voter(to) && delivers(world, from, to);
        is_used && round_trip_us >= world.settings().election_timeout_us_min
    })
}

/// Every pair of a sender and a receiver, including each server with itself.
fn links_among(nodes: &[&KvNode]) -> impl Iterator<Item = (NodeId, NodeId)> {
    nodes
        .iter()
        .flat_map(move |from| nodes.iter().map(move |to| (from.id(), to.id())))
}

fn connected_voters(world: &World, node: &KvNode) -> Tally {
    electorate(node.configuration(), node.settings().rules).count(|voter| can_answer(world, node.id(), NodeId(voter)))
}

/// Whether the disk of `from` is stalled, or the link works in only one direction. With these faults, a connected
/// majority can still be stuck behind a leader that is heard but cannot commit.
fn is_half_broken(world: &World, from: NodeId, to: NodeId) -> bool {
    world.server(from).is_some_and(|server| server.disk().is_stalled())
        || delivers(world, from, to) != delivers(world, to, from)
}

fn round_trip_us_max(world: &World, from: NodeId, to: NodeId) -> u64 {
    let network = world.network();
    network.link(from, to).latency_us_max + network.link(to, from).latency_us_max
}

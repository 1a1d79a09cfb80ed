//! Majorities: whose votes count, and which of those voters a server can reach.
//!
//! Each server counts by its own configuration, so during a membership change the servers can disagree about who votes.
//! Where the page needs a single answer, it takes the configuration of one server, the *reference server*.
//! Other modules call it the *witness*.
//!
//! An `Electorate` is a configuration's voters: one group, or two in joint consensus. A `Tally` marks each voter, and
//! is met if every group has enough marks. Tallies count the votes that won an election, the copies of an entry, and
//! the voters that a server can reach.

use playground_model::{Electorate, Tally};
use raft_core::{Configuration, Index, Log, Node, NodeId, Payload, Role, Rule, Rules, Term};
use raft_sim::{Config, Server, World, kv};

use super::queries::{leader_node, running_nodes};

/// The groups whose agreement a server needs under the given rules.
pub(super) fn electorate(configuration: &Configuration, rules: Rules) -> Electorate {
    // With a rule off, learners count as voters, or the old voters of a joint configuration are ignored.
    let mut voters = configuration.voters().to_vec();
    if !rules.has(Rule::OnlyVotersCount) {
        voters.extend(configuration.learners());
    }
    let outgoing = if rules.has(Rule::OverlappingMajorities) {
        configuration.outgoing()
    } else {
        &[]
    };

    let mut groups = Vec::new();
    for group in [outgoing, &voters] {
        // An empty group has no quorum and is left out. `outgoing` is empty except in joint consensus.
        if let Some(needed) = votes_needed(group, rules) {
            let ids: Vec<u64> = group.iter().map(|id| id.0).collect();
            groups.push((ids, needed as u64));
        }
    }
    Electorate { groups }
}

/// How many servers must agree under the given rules; `None` if two groups must.
pub(super) fn quorum_size(configuration: &Configuration, rules: Rules) -> Option<u64> {
    match electorate(configuration, rules).groups[..] {
        [(_, needed)] => Some(needed),
        _ => None,
    }
}

/// The size of a group's smallest quorum. This asks the core, because a disabled rule can lower it.
fn votes_needed(voters: &[NodeId], rules: Rules) -> Option<usize> {
    let group = Configuration::new(voters.iter().copied());
    (1..=voters.len()).find(|&count| group.is_quorum(rules, |id| voters[..count].contains(&id)))
}

/// The server whose configuration the page shows. That is the leader, unless there is none or a later leader has
/// appended entries. Otherwise it is the server with the most up-to-date log, which has every committed entry (§5.4.1).
fn reference_server(world: &World) -> Option<&Server> {
    // Among equals, take the first: a server that has just been added may not know the members.
    let newest = world
        .servers()
        .iter()
        .rev()
        .max_by_key(|server| server.log().last_position())?;
    match leader_node(world) {
        Some(leader) if leader.current_term() >= newest.log().last_position().term => world.server(leader.id()),
        _ => Some(newest),
    }
}

pub(super) fn current_members(world: &World) -> Configuration {
    reference_server(world).map(Server::configuration).unwrap_or_default()
}

/// The configuration that decides whether a server is labeled a voter, a learner or a non-member. A removal or demotion
/// shows only once it is in the server's own log or is committed.
pub(super) fn members_for(world: &World, server: &Server) -> Configuration {
    let rank = |members: &Configuration| Rank::of(server.id(), members);
    let current = current_members(world);
    let own = server.configuration();

    // If neither the server's own configuration nor the committed one has the demotion yet, use the lower of those two.
    if rank(&own) > rank(&current)
        && let Some(committed) = members_before_pending_change(world)
        && rank(&committed) > rank(&current)
    {
        return std::cmp::min_by_key(own, committed, rank);
    }
    match members_counting_its_vote(world, server) {
        Some(members) if own.is_voter(server.id()) && !current.is_voter(server.id()) => members.clone(),
        _ => current,
    }
}

/// The members according to the candidate or leader of the latest term that a server has voted for, if that vote
/// counts.
fn members_counting_its_vote<'a>(world: &'a World, server: &Server) -> Option<&'a Configuration> {
    let voter = server.node()?;
    let chosen = world.node_of(voter.voted_for().filter(|&id| id != server.id())?)?;
    let is_latest = world
        .running_nodes()
        .all(|node| node.current_term() <= voter.current_term());
    let is_counting = chosen.current_term() == voter.current_term()
        && (chosen.candidate_state().is_some() || chosen.leader_state().is_some());
    Some(chosen.configuration()).filter(|members| is_latest && is_counting && members.is_voter(server.id()))
}

/// What a server is in a configuration, from lowest to highest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    NotAMember,
    Learner,
    Voter,
}

impl Rank {
    fn of(server: NodeId, members: &Configuration) -> Rank {
        if members.is_voter(server) {
            Rank::Voter
        } else if members.contains(server) {
            Rank::Learner
        } else {
            Rank::NotAMember
        }
    }
}

/// The last committed configuration, unless the [`current_members`] are known to be committed themselves.
fn members_before_pending_change(world: &World) -> Option<Configuration> {
    let reference = reference_server(world)?;
    let log = reference.log();
    let commit_index = reference.node().map_or(log.base().index, Node::commit_index);
    // The reference server may not have heard of a commit, or may have forgotten it in a crash. So also consult the
    // simulator's property checker, which records every commit.
    let is_committed = |index| {
        index <= commit_index
            || world
                .properties()
                .is_some_and(|checked| checked.committed().term_at(index) == log.term_at(index))
    };

    if changes_after(log, commit_index).all(|(index, _)| is_committed(index)) {
        return None;
    }

    // A change is pending. Use the last committed change in the log, or else the configuration in a snapshot.
    let committed = changes_after(log, log.base().index).take_while(|&(index, _)| is_committed(index));
    if let Some((_, members)) = committed.last() {
        return Some(members.clone());
    }
    let node = reference.node().or_else(|| running_nodes(world).next())?;
    Some(node.snapshot().configuration.clone())
}

/// The membership changes in a log after index `last`, in order.
fn changes_after(log: &Log<kv::Command>, last: Index) -> impl Iterator<Item = (Index, &Configuration)> {
    log.iter_from(last.next())
        .filter_map(|(index, entry)| match &entry.payload {
            Payload::Configuration(members) => Some((index, members)),
            _ => None,
        })
}

/// The reference server's ID, if a server that matters disagrees with it about who votes. A server matters if it is one
/// of the reference server's voters, or if it is campaigning or leading.
pub(super) fn disputed_witness(world: &World) -> Option<u64> {
    let reference = reference_server(world)?;
    let shown = reference.configuration();
    let disagrees = |node: &Node<_>| {
        let own = node.configuration();
        let matters = shown.is_voter(node.id()) || !matches!(node.role(), Role::Follower(_));
        matters && *own != shown && electorate(own, world.rules()) != electorate(&shown, world.rules())
    };
    running_nodes(world).any(disagrees).then_some(reference.id().0)
}

/// The voters that a server can reach, excluding those that have moved on to another configuration and would not
/// support it.
pub(super) fn reachable_voters(world: &World, node: &Node<kv::Command>) -> Tally {
    supporters_among(world, node, |voter| can_answer(world, node.id(), voter))
}

/// A server's available voters, excluding those that have moved on to another configuration.
pub(super) fn supporters_among(
    world: &World,
    node: &Node<kv::Command>,
    is_available: impl Fn(NodeId) -> bool,
) -> Tally {
    let has_moved_on =
        |other: &Node<_>| recency(other) > recency(node) && other.configuration() != node.configuration();
    electorate(node.configuration(), node.settings().rules)
        .count(|voter| is_available(NodeId(voter)) && !world.node_of(NodeId(voter)).is_some_and(has_moved_on))
}

/// How up to date a server's log is (§5.4.1).
pub(super) fn recency(node: &Node<kv::Command>) -> (Term, Index) {
    let last = node.log().last_position();
    (last.term, last.index)
}

/// Whether `asked` is running and can exchange messages with `asker`.
pub(super) fn can_answer(world: &World, asker: NodeId, asked: NodeId) -> bool {
    let is_running = world.node_of(asked).is_some() && !world.is_paused(asked);
    is_running && delivers(world, asker, asked) && delivers(world, asked, asker)
}

/// Whether the link from `from` to `to` lets any message through.
pub(super) fn delivers(world: &World, from: NodeId, to: NodeId) -> bool {
    let network = world.network();
    from == to || (!network.is_cut(from, to) && network.link(from, to).loss_ppm < Config::PPM_MAX)
}

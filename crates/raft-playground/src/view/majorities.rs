//! Majorities: whose votes count, how many copies a leader knows of, and whether any majority is left.
//!
//! Each server counts by its own configuration, so during a membership change the servers can disagree about who votes.
//! Where the page needs a single answer, it takes the configuration of one server, the *witness*.
//!
//! An `Electorate` is a configuration's voters: one group, or two in joint consensus. A `Tally` marks each voter, and
//! is met if every group has enough marks. Tallies count the votes that won an election, the copies of an entry, and a
//! server's *reach*: the voters that could answer it now.

use raft_core::{Configuration, Index, Node, NodeId, Payload, Role, Rule, Rules, Term};
use raft_sim::{Config, Server, Victory, World, kv};

use super::queries::{known_members, leader_node, running_nodes};
use super::tails::entry_view;
use crate::model::situation::{Leader, Standing};
use crate::model::zones::{Quorum, VoterGroup};
use crate::model::{Copies, Effect, EffectKind, Electorate, EntryState, Outlook, Tally, VoteState, label};

/// The groups whose agreement a server needs under the given rules.
pub(super) fn electorate(configuration: &Configuration, rules: Rules) -> Electorate {
    let mut voters = configuration.voters().to_vec();
    if !rules.has(Rule::OnlyVotersCount) {
        voters.extend(configuration.learners());
    }
    let outgoing = if rules.has(Rule::OverlappingMajorities) {
        configuration.outgoing()
    } else {
        &[]
    };
    let group = |voters: &[NodeId]| {
        // Ask the core, because a disabled rule can lower the number of votes needed.
        let alone = Configuration::new(voters.iter().copied());
        let is_enough = |&count: &usize| alone.is_quorum(rules, |id| voters[..count].contains(&id));
        let needed = (1..=voters.len()).find(is_enough)?;
        Some((voters.iter().map(|id| id.0).collect(), needed as u64))
    };
    Electorate {
        groups: [outgoing, &voters].into_iter().filter_map(group).collect(),
    }
}

/// The groups whose votes a candidate or pre-candidate needs. Without `DistinctVotes`, a candidate only compares the
/// number of granted replies with a majority, whatever the other rules say.
pub(super) fn candidate_electorate(node: &Node<kv::Command>) -> Electorate {
    let configuration = node.configuration();
    let rules = node.settings().rules;
    if rules.has(Rule::DistinctVotes) || node.candidate_state().is_none() {
        return electorate(configuration, rules);
    }
    let voters = configuration.members().filter(|&id| configuration.is_voter(id));
    Electorate {
        groups: vec![(voters.map(|id| id.0).collect(), configuration.majority() as u64)],
    }
}

/// The server whose configuration the page shows. That is the leader, unless there is none or a later leader has
/// appended entries. Otherwise it is the server with the most up-to-date log, which has every committed entry (§5.4.1).
fn witness(world: &World) -> Option<&Server> {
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
    witness(world).map(Server::configuration).unwrap_or_default()
}

/// The configuration that decides what a server is called. A removal or demotion counts only once the server has it or
/// it is committed.
pub(super) fn members_for(world: &World, server: &Server) -> Configuration {
    // A voter ranks above a learner, and a learner above a server that is not a member.
    let rank = |members: &Configuration| (members.contains(server.id()), members.is_voter(server.id()));
    let current = current_members(world);
    let own = server.configuration();
    if rank(&own) > rank(&current)
        && let Some(committed) = members_before_pending_change(world)
        && rank(&committed) > rank(&current)
    {
        return std::cmp::min_by_key(own, committed, rank);
    }
    current
}

/// The last committed configuration, unless the [`current_members`] are known to be committed themselves.
fn members_before_pending_change(world: &World) -> Option<Configuration> {
    let witness = witness(world)?;
    let log = witness.log();
    let commit_index = witness.node().map_or(log.base().index, Node::commit_index);
    // The witness may not have heard of a commit, or may have forgotten it in a crash.
    let is_committed = |index| {
        index <= commit_index
            || world
                .properties()
                .is_some_and(|checked| checked.committed().term_at(index) == log.term_at(index))
    };
    let changes_after = |last: Index| {
        log.iter_from(last.next())
            .filter_map(|(index, entry)| match &entry.payload {
                Payload::Configuration(members) => Some((index, members)),
                _ => None,
            })
    };

    if changes_after(commit_index).all(|(index, _)| is_committed(index)) {
        return None;
    }
    let committed = changes_after(log.base().index).take_while(|&(index, _)| is_committed(index));
    match committed.last() {
        Some((_, members)) => Some(Configuration::clone(members)),
        None => {
            let node = witness.node().or_else(|| running_nodes(world).next())?;
            Some(node.snapshot().configuration.clone())
        }
    }
}

/// The server that [`current_members`] come from, if one of its voters, a candidate or a leader has other voters.
pub(super) fn disputed_witness(world: &World) -> Option<u64> {
    let witness = witness(world)?;
    let shown = witness.configuration();
    let disagrees = |node: &Node<_>| {
        let own = node.configuration();
        let matters = shown.is_voter(node.id()) || !matches!(node.role(), Role::Follower(_));
        matters && *own != shown && electorate(own, world.rules()) != electorate(&shown, world.rules())
    };
    running_nodes(world).any(disagrees).then_some(witness.id().0)
}

/// For each leader, the copies of its first uncommitted entry, or of its last entry if all are committed.
pub(super) fn copies(world: &World, leaders: &[Leader]) -> Vec<Copies> {
    let of_leader = |leader: &Leader| {
        let node = world.node_of(NodeId(leader.server))?;
        let index = Index(node.commit_index().0 + 1).min(node.log().last_index());
        // Without the rule about no-ops, a leader's log can be empty.
        copies_of(world, leader, index, node.configuration()).filter(|copies| copies.index > 0)
    };
    leaders.iter().filter_map(of_leader).collect()
}

/// The copies of the entries that have just been committed.
pub(super) fn commits(world: &World, leaders: &[Leader], effects: &[Effect]) -> Vec<Copies> {
    let of_effect = |effect: &Effect| {
        let EffectKind::Committed { index } = effect.kind else {
            return None;
        };
        let leader = leaders.iter().find(|leader| leader.server == effect.server)?;
        let server = world.server(NodeId(effect.server))?;
        let index = Index(index);
        let node = server.node().filter(|node| node.commit_index() == index)?;

        // A leader leaves joint consensus in the step that commits it, but the commit needed both majorities (§6).
        let has_moved_on = node
            .log()
            .iter_from(Index(index.0 + 1))
            .any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)));
        let known = known_members(world, server);
        let earlier = if has_moved_on {
            known.in_force_at(node.log(), index)
        } else {
            None
        };
        let joint = earlier.filter(|configuration| configuration.is_joint());
        copies_of(world, leader, index, joint.unwrap_or(node.configuration())).filter(|copies| copies.tally.is_met())
    };
    effects.iter().filter_map(of_effect).collect()
}

/// The copies of the entry at `index` that a leader knows of, counted among the voters of `configuration`.
fn copies_of(world: &World, leader: &Leader, index: Index, configuration: &Configuration) -> Option<Copies> {
    let node = world.node_of(NodeId(leader.server))?;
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
    let tally = electorate(configuration, node.settings().rules).tally(state_of);

    let entry = node.log().get(index);
    let outlook = if index <= node.commit_index() {
        Outlook::Committed
    } else if tally.is_met() && entry.is_some_and(|entry| entry.term < node.current_term()) {
        Outlook::OldTerm
    } else {
        Outlook::Waiting
    };

    // A duplicate goes by its index, because the write itself may be committed already.
    let is_duplicate = || label::original(index, |earlier| node.log().get(earlier)).is_some();
    let named_entry = match entry {
        Some(_) if outlook != Outlook::Committed && is_duplicate() => None,
        _ => entry.map(|entry| entry_view(world, index, entry, EntryState::Unknown)),
    };

    let is_stranded = leader.is_stranded();
    Some(Copies {
        leader: node.id().0,
        index: index.0,
        entry: named_entry,
        // An old entry's full tally would contradict the note that there is no majority.
        tally: if is_stranded && outlook == Outlook::Committed {
            reach(world, node)
        } else {
            tally
        },
        winning_votes: world.server(node.id())?.victory().map(winning_votes),
        outlook,
        is_stranded,
    })
}

/// In joint consensus, all that is known is that each group gave the votes that were needed.
fn winning_votes(victory: &Victory) -> Tally {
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

/// See [`Situation::quorum`](crate::model::situation::Situation::quorum).
pub(super) fn quorum(world: &World, leaders: &[Leader]) -> Option<Quorum> {
    let rules = world.settings().rules;
    let running: Vec<_> = running_nodes(world)
        .filter(|node| !world.is_paused(node.id()))
        .collect();

    // Each server counts by its own configuration. It is enough if any running server can gather a majority.
    let mut members = running.clone();
    members.retain(|node| node.may_campaign() || node.leader_state().is_some());
    // A count that leaves out voters who have moved on looks wrong beside the links, so prefer the others.
    let is_plain = |node: &&Node<_>| {
        let reach = reach(world, node);
        reach.is_met() || reach == connected_voters(world, node)
    };
    if members.iter().any(is_plain) {
        members.retain(is_plain);
    }
    // Among equally good tallies the last one is shown, and that should come from the newest configuration.
    members.sort_by_key(|node| recency(node));
    let reaches: Vec<_> = members.iter().map(|node| reach(world, node)).collect();
    let mut quorum = match Quorum::best_of(&reaches) {
        Some(quorum) => quorum,
        None => Quorum::best_of([&electorate(&current_members(world), rules).count(|_| false)])?,
    };

    let pairs = || {
        running
            .iter()
            .flat_map(|from| running.iter().map(|to| (from.id(), to.id())))
    };
    // A majority that exists is shown only in a cluster with zones, and only if it can be relied on.
    let is_reassuring = !world.config().zones.is_empty()
        && rules == Rules::ALL
        && !pairs().any(|(from, to)| is_half_broken(world, from, to));
    if quorum.is_met() && !is_reassuring {
        return None;
    }

    let is_voter = |id| {
        running
            .iter()
            .any(|node| node.id() == id && node.configuration().is_voter(id))
    };
    let is_slow = |(from, to)| {
        let round_trip_us = round_trip_us_max(world, from, to);
        let is_used = from != to && is_voter(from) && is_voter(to) && delivers(world, from, to);
        is_used && round_trip_us >= world.settings().election_timeout_us_min
    };

    // Name the server whose tally is shown, unless a reader who counts the voters on the page gets the same numbers.
    let shown_voters = electorate(&current_members(world), rules);
    let visible_reaches: Vec<_> = running
        .iter()
        .map(|node| shown_voters.count(|voter| can_answer(world, node.id(), NodeId(voter))))
        .collect();
    let is_evident = quorum.among == VoterGroup::All && Quorum::best_of(&visible_reaches) == Some(quorum);
    let best = members
        .iter()
        .zip(&reaches)
        .rfind(|&(_, reach)| Quorum::best_of([reach]) == Some(quorum));
    if let Some((node, _)) = best
        && (!is_evident || electorate(node.configuration(), rules) != shown_voters)
    {
        quorum.counted_by = Some(node.id().0);
    }
    let is_cut_off = |leader: &&Leader| matches!(leader.standing, Standing::CutOff | Standing::Deaf);
    quorum.stranded_leader = leaders.iter().find(is_cut_off).map(|leader| leader.server);
    quorum.has_learners = running.iter().any(|node| !node.configuration().learners().is_empty());
    quorum.is_timeout_short = pairs().any(is_slow);
    Some(quorum)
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

/// Whether any server could still gather a majority if `absent` crashed.
pub(crate) fn has_majority_without(world: &World, absent: NodeId) -> bool {
    running_nodes(world).filter(|node| node.id() != absent).any(|node| {
        let answers = |voter| voter != absent && can_answer(world, node.id(), voter);
        node.configuration().is_quorum(node.settings().rules, answers)
    })
}

fn connected_voters(world: &World, node: &Node<kv::Command>) -> Tally {
    electorate(node.configuration(), node.settings().rules).count(|voter| can_answer(world, node.id(), NodeId(voter)))
}

/// The voters that a server can reach, excluding those that have moved on to another configuration and would not
/// support it.
pub(super) fn reach(world: &World, node: &Node<kv::Command>) -> Tally {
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
fn recency(node: &Node<kv::Command>) -> (Term, Index) {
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
    from == to || !network.is_cut(from, to) && network.link(from, to).loss_ppm < Config::PPM_MAX
}

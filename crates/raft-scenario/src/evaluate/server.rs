//! Evaluates the state of one server. A server that is down has no role, but it still has its disk, clock and links.
//!
//! A result is a `Truth`, whose `Err` means "unknown", so `?` passes an unknown result on.

use std::sync::Arc;

use raft_core::{Index, Node, NodeId, Payload, Role, Term};
use raft_sim::{Server, World, kv};

use super::{Context, Counterpart, Polarity};
use crate::condition::{Belief, ServerState};
use crate::server_selector::ServerSelector;
use crate::tally::key_and_value;
use crate::truth::{self, Truth, Unknown};

impl ServerState {
    /// Whether this asks what a server knows about the leader or about replication, which a crash erases. Beliefs about
    /// the members are not volatile, because the configuration is on disk.
    pub(super) fn is_volatile_knowledge(&self) -> bool {
        match self {
            Self::Believes(belief) => !matches!(belief, Belief::Members(_) | Belief::Member(..)),
            Self::HasCommittedInTerm | Self::AllMatched => true,
            _ => false,
        }
    }

    /// Whether the server `id` is in this state. An arm that uses `server?` is unknown if there is no such server.
    pub(super) fn evaluate(&self, id: NodeId, polarity: Polarity, context: Context<'_>) -> Truth {
        let Context { world, tally, .. } = context;
        let existing = |id| world.server(id).ok_or(Unknown::NoServer(id));
        let server = existing(id);
        let node = world.node_of(id);
        if self.is_volatile_knowledge() && server?.node().is_none() {
            return Err(Unknown::Down(id));
        }

        let role = node.map(Node::role);
        let leader = node.and_then(Node::leader_state);
        let in_term = |term: &Option<Term>| term.is_none() || *term == node.map(Node::current_term);
        let other_peers = |who: &ServerSelector| who.others_with_role(world).filter(move |&peer| peer != id);
        // In "S2 can reach a follower", S2 can be the first follower itself. That alone should not make it true.
        let doubt_self = |who: &ServerSelector, fits: &dyn Fn(NodeId) -> Truth| {
            let has_others = who.ids(world) == [id] && other_peers(who).next().is_some();
            if has_others && other_peers(who).all(|peer| fits(peer) == Ok(false)) {
                return Err(Unknown::UnclearRole);
            }
            Ok(())
        };
        Ok(match self {
            Self::Not(state) => !state.evaluate(id, Polarity::Negated, context)?,
            Self::Leads(term) => leader.is_some() && in_term(term),
            Self::IsTheLeader => world.leader() == Some(id),
            Self::IsCandidate(term) => matches!(role, Some(Role::Candidate(_))) && in_term(term),
            Self::Follows(None) => matches!(role, Some(Role::Follower(_))),
            Self::Follows(who) => polarity.refers_to(who.as_ref(), role.and_then(followed_leader), world)?,
            Self::FollowsInTerm(who, term) => {
                in_term(&Some(*term)) && Self::Follows(who.clone()).evaluate(id, polarity, context)?
            }
            Self::Waits => matches!(role, Some(Role::Follower(follower)) if follower.waits_to_campaign),
            Self::IsDown => server?.node().is_none(),
            Self::IsUp => node.is_some(),
            Self::IsPaused => server?.is_paused(),
            Self::DiskIsStalled => server?.disk().is_stalled(),
            Self::IsWriting => server?.disk().pending() > 0,
            Self::ClockRuns(ppm) => server?.clock().drift_ppm() == *ppm,
            Self::AsksForPreVotes => matches!(role, Some(Role::PreCandidate(_))),
            Self::HasVotes(votes) => role.and_then(count_votes) == Some(*votes),
            Self::HasCommittedInTerm => leader.is_some() && node.is_some_and(has_committed_in_term),
            Self::HasLease => has_lease(server?, world),
            Self::HasTermAndVoteOnDisk => server?.volatile_state() == (None, None),
            Self::HasVoteOnDisk => vote_of(server?).is_some() && server?.volatile_state() == (None, None),
            Self::HasSnapshot(last) => {
                is_snapshot(node.map_or(&*server?.disk().stable().snapshot, Node::snapshot), *last)
            }
            Self::HasSnapshotOnDisk(last) => is_snapshot(&server?.disk().stable().snapshot, *last),
            Self::IsJoint => server?.configuration().is_joint(),
            Self::Believes(belief) => belief.is_held_by(server?, polarity, world)?,
            Self::Reaches(who, is_reachable) => {
                let fits = |peer| Ok(world.network().is_cut(id, peer) != *is_reachable);
                // A server always reaches itself.
                let first = if who.ids(world) == [id] {
                    *is_reachable
                } else {
                    who.holds_for_others(Counterpart::supportive(server?.id()), world, fits)?
                };
                let claim = if *is_reachable {
                    doubt_self(who, &fits)?;
                    Polarity::Positive
                } else {
                    Polarity::Negated
                };
                claim.for_role(Ok(first), other_peers(who).map(fits))?
            }
            Self::IsIsolated => is_cut_off(server?.id(), &[id], world),
            Self::InTerm(term) => term_of(server?) == *term,
            Self::PastTerm(term) => term_of(server?) > *term,
            Self::VotedFor(who) => polarity.refers_to(who.as_ref(), vote_of(server?), world)?,

            // The log and the state machine.
            Self::Entries(entries) => server?.log().last_index().0 == *entries,
            Self::Entry { index, term, on_disk } => {
                let is_durable = world.stored_index(server?) >= *index;
                (is_durable || !on_disk) && has_entry(server?, *index, *term)?
            }
            Self::Log(terms) => has_log(server?, terms)?,
            Self::SameLog(who) => {
                let fits = |peer| Ok(tally.have_same_log(server?, existing(peer)?));
                doubt_self(who, &fits)?;
                let first = who.holds_for_others(Counterpart::supportive(id), world, fits);
                Polarity::Positive.for_role(first, other_peers(who).map(fits))?
            }
            Self::Logged(key, value) => has_logged(server?, key, value, context)?,
            Self::LoggedAnyValue => has_logged_any_value(server?, context)?,
            Self::AnyValue => has_any_value(server?, context)?,
            Self::Committed(index) => query_state(server?, context, |commit_index, _| commit_index >= *index)?,
            Self::CommitIndex(index) => query_state(server?, context, |commit_index, _| commit_index == *index)?,
            Self::Value(key, None) => query_state(server?, context, |_, state| state.get(key).is_some())?,
            Self::Value(key, value) => query_state(server?, context, |_, state| state.get(key) == value.as_ref())?,
            Self::AllMatched => node.is_some_and(have_followers_caught_up),
        })
    }
}

impl Belief {
    fn is_held_by(&self, server: &Server, polarity: Polarity, world: &World) -> Truth {
        let node = server.node();
        let leader = node.and_then(Node::leader_state);
        let progress = |id| match leader.and_then(|leader| leader.progress.get(id)) {
            None if world.server(id).is_none() => Err(Unknown::NoServer(id)),
            progress => Ok(progress),
        };
        match self {
            Belief::Members(members) => Ok(members.equal_to(&server.configuration())),
            Belief::Member(who, membership) => {
                let configuration = server.configuration();
                who.holds_for_peers(world, |id| Ok(membership.applies_to(id, &configuration)))
            }
            Belief::LeadsItself => Ok(leader.is_some()),
            Belief::Leader(who) => polarity.refers_to(who.as_ref(), node.and_then(Node::leader), world),
            Belief::HasEntry(who, index) => who.holds_for_peers(world, |id| {
                if id == server.id() {
                    return Ok(!who.is_any() && leader.is_some() && server.log().last_index() >= *index);
                }
                Ok(progress(id)?.is_some_and(|peer| peer.match_index >= *index))
            }),
            Belief::NextIndex(who, index) => who.holds_for_peers(world, |id| {
                Ok(progress(id)?.is_some_and(|peer| peer.next_index == *index))
            }),
            Belief::MatchIndex(who, index) => who.holds_for_peers(world, |id| {
                Ok(progress(id)?.is_some_and(|peer| peer.match_index == *index))
            }),
        }
    }
}

/// The leader that a follower knows; `None` for any other role.
fn followed_leader(role: &Role) -> Option<NodeId> {
    let Role::Follower(follower) = role else { return None };
    follower.leader
}

/// The votes that a candidate has been granted; `None` for any other role.
pub(crate) fn count_votes(role: &Role) -> Option<u64> {
    let Role::Candidate(candidate) = role else { return None };
    Some(candidate.votes.values().filter(|&&granted| granted).count() as u64)
}

fn has_committed_in_term(node: &Node<kv::Command>) -> bool {
    node.log().term_at(node.commit_index()) == Some(node.current_term())
}

fn has_lease(server: &Server, world: &World) -> bool {
    let Some(leader) = server.node().and_then(Node::leader_state) else {
        return false;
    };
    let now = server.clock().shows_at(world.now());
    leader.lease.is_some_and(|lease| !lease.is_due(now))
}

/// Whether a snapshot is more than the empty one that a server starts with. It must end at `last` if that is given.
fn is_snapshot(snapshot: &raft_core::Snapshot, last: Option<Index>) -> bool {
    match last {
        Some(last) => snapshot.last.index == last,
        None => snapshot.last.index > Index(0),
    }
}

/// Whether all links between a server and those outside its `group` are cut.
pub(super) fn is_cut_off(id: NodeId, group: &[NodeId], world: &World) -> bool {
    let network = world.network();
    let mut others = world
        .servers()
        .iter()
        .map(Server::id)
        .filter(|other| !group.contains(other));
    others.all(|other| network.is_cut(id, other) && network.is_cut(other, id))
}

/// Whether the node leads, and all other members have acknowledged its whole log.
fn have_followers_caught_up(node: &Node<kv::Command>) -> bool {
    let Some(leader) = node.leader_state() else {
        return false;
    };
    let last = node.log().last_index();
    let mut followers = node.configuration().members().filter(|&member| member != node.id());
    followers.all(|id| leader.progress.get(id).is_some_and(|peer| peer.match_index == last))
}

/// A server's current term, which is read from its disk if the server is down.
pub(super) fn term_of(server: &Server) -> Term {
    let durable = server.disk().stable().hard_state;
    server.node().map_or(durable.current_term, Node::current_term)
}

/// A server's vote in its current term, which is read from its disk if the server is down.
pub(crate) fn vote_of(server: &Server) -> Option<NodeId> {
    let durable = server.disk().stable().hard_state;
    server.node().map_or(durable.voted_for, Node::voted_for)
}

/// Evaluates `has` on the commit index and the state machine.
///
/// For a crashed server, "has x=1" is false if it was false at the crash, and true if the snapshot on its disk has the
/// value too. Otherwise it is unknown: the value is gone for now, but can come back after a restart.
fn query_state(server: &Server, context: Context<'_>, has: impl Fn(Index, &kv::Store) -> bool) -> Truth {
    if let Some((node, state)) = server.node().zip(server.state()) {
        return Ok(has(node.commit_index(), state));
    }
    if server
        .lost_state()
        .is_some_and(|(commit_index, state)| !has(*commit_index, state))
    {
        return Ok(false);
    }
    match stored_snapshot(server, context) {
        Some((last, state)) if has(last, &state) => Ok(true),
        _ => Err(Unknown::Down(server.id())),
    }
}

/// The last index and the state machine in the snapshot on a server's disk, if there is one.
fn stored_snapshot(server: &Server, context: Context<'_>) -> Option<(Index, kv::Store)> {
    const BYTES_PER_UNIT_OF_WORK: usize = 64;
    let snapshot = &server.disk().stable().snapshot;
    context
        .tally
        .add_work((snapshot.data.len() / BYTES_PER_UNIT_OF_WORK) as u64);
    (snapshot.last.index > Index(0)).then(|| (snapshot.last.index, kv::Store::restore(&snapshot.data)))
}

fn has_any_value(server: &Server, context: Context<'_>) -> Truth {
    query_state(server, context, |_, state| state.iter().next().is_some())
}

/// Whether the server has an entry at `index`, from `term` if one is given. Compacted entries count, but only the last
/// of them has a known term.
fn has_entry(server: &Server, index: Index, term: Option<Term>) -> Truth {
    let log = server.log();
    if index > log.last_index() {
        return Ok(false);
    }
    let Some(term) = term else { return Ok(true) };
    if let Some(actual) = log.term_at(index) {
        Ok(term == actual)
    } else if term > log.base().term {
        // Terms never decrease along a log.
        Ok(false)
    } else {
        Err(Unknown::Compacted(server.id()))
    }
}

/// Whether the log's entries are from exactly these terms. `terms` can describe the whole log, or only the entries that
/// compaction has left.
fn has_log(server: &Server, terms: &[Term]) -> Truth {
    let log = server.log();
    if terms.len() as u64 == log.last_index().0 {
        let entries = (1..).map(Index).zip(terms);
        return truth::all(entries.map(|(index, term)| has_entry(server, index, Some(*term))));
    }
    Ok(log.iter_from(Index(1)).map(|(_, entry)| &entry.term).eq(terms))
}

pub(crate) fn has_logged(server: &Server, key: &Arc<str>, value: &Arc<str>, context: Context<'_>) -> Truth {
    // Compare the payload where possible: if one of Raft's rules is switched off, different entries can
    // have the same index and term.
    let has_write = |(index, term)| match server.log().get(index) {
        Some(entry) => Ok(key_and_value(&entry.payload) == Some((key, value))),
        None => has_entry(server, index, Some(term)),
    };
    truth::any(context.tally.positions_of(key, value).map(has_write))
}

fn has_logged_any_value(server: &Server, context: Context<'_>) -> Truth {
    let mut entries = server.log().iter_from(Index(1));
    let has_write = entries.any(|(_, entry)| matches!(entry.payload, Payload::Command(_)));
    let is_whole_log = server.log().base().index == Index(0);
    if has_write || is_whole_log {
        Ok(has_write)
    } else if has_any_value(server, context) == Ok(true) {
        // The value can only have come from a compacted entry.
        Ok(true)
    } else {
        Err(Unknown::Compacted(server.id()))
    }
}

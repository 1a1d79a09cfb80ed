//! Describes one aspect of all servers, such as their votes or their logs, for the report of a false condition.

use std::sync::Arc;

use playground_text::{Text, grammar, situations};
use raft_core::{Configuration, Index, Node, NodeId};
use raft_sim::{Server, World};

use crate::condition::{Belief, EventFilter, ServerState};
use crate::evaluate::{Context, count_votes, has_logged, vote_of};
use crate::lists::join;
use crate::quantities::percent;
use crate::tally::key_and_value;

/// What a condition asks about each server.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum ServerAspect {
    Votes,
    DurableVotes,
    /// How many votes each candidate has.
    VoteCounts,
    /// Which servers each one cannot reach.
    Links,
    /// How often this event has happened on each server.
    EventCount(EventFilter),
    Entries,
    Entry(Index),
    Log,
    /// The writes to this key in each log, and the write of this value if it has been compacted.
    Logged(Arc<str>, Arc<str>),
    Committed,
    Snapshots,
    Disks,
    Clocks,
    /// What each server believes about the members.
    KnownMembers,
    /// What each server believes about the leader.
    KnownLeaders,
    /// What each leader believes about the logs of the others.
    KnownLogs,
    NextIndexes,
    /// This key's value in each state machine.
    Value(Arc<str>),
}

impl ServerAspect {
    pub(super) fn of(state: &ServerState) -> Option<ServerAspect> {
        Some(match state.positive() {
            ServerState::VotedFor(_) => Self::Votes,
            ServerState::HasVotes(_) => Self::VoteCounts,
            ServerState::HasVoteOnDisk | ServerState::HasTermAndVoteOnDisk => Self::DurableVotes,
            ServerState::Reaches(..) | ServerState::IsIsolated => Self::Links,
            ServerState::Entries(_) => Self::Entries,
            ServerState::Entry { index, .. } => Self::Entry(*index),
            ServerState::Log(_) | ServerState::SameLog(_) => Self::Log,
            ServerState::Logged(key, value) => Self::Logged(key.clone(), value.clone()),
            ServerState::Committed(_) | ServerState::CommitIndex(_) => Self::Committed,
            ServerState::HasSnapshot(_) => Self::Snapshots,
            ServerState::DiskIsStalled | ServerState::IsWriting | ServerState::HasSnapshotOnDisk(_) => Self::Disks,
            ServerState::ClockRuns(_) => Self::Clocks,
            ServerState::IsJoint | ServerState::Believes(Belief::Members(_) | Belief::Member(..)) => Self::KnownMembers,
            ServerState::Believes(Belief::Leader(_)) => Self::KnownLeaders,
            ServerState::AllMatched | ServerState::Believes(Belief::HasEntry(..) | Belief::MatchIndex(..)) => {
                Self::KnownLogs
            }
            ServerState::Believes(Belief::NextIndex(..)) => Self::NextIndexes,
            ServerState::Value(key, _) => Self::Value(key.clone()),
            _ => return None,
        })
    }

    /// Describes all servers. Those in the same state share a sentence: "S1 has x=1; S2 and S3 have no x".
    pub(super) fn describe_all(&self, context: Context<'_>) -> Text {
        // Two servers are in the same state if their sentences are equal apart from the subject.
        let state = |server| self.describe(server, Vec::new(), context);
        let mut groups: Vec<(&Server, Vec<Text>)> = Vec::new();
        for server in context.world.servers() {
            let name = situations::server(server.id().0);
            match groups.iter_mut().find(|(first, _)| state(first) == state(server)) {
                Some((_, names)) => names.push(name),
                None => groups.push((server, vec![name])),
            }
        }
        let sentence = |(first, subject): (&Server, Vec<Text>)| {
            let known = self.describe(first, subject.clone(), context);
            known.unwrap_or_else(|| situations::down(subject))
        };
        let sentences: Vec<Text> = groups.into_iter().map(sentence).collect();
        join(&sentences, situations::semicolon).expect("a cluster has a server")
    }

    /// Describes a server's state in a sentence about `subject`. Returns `None` if the server is down and its disk does
    /// not have the answer.
    fn describe(&self, server: &Server, subject: Vec<Text>, context: Context<'_>) -> Option<Text> {
        let node = server.node();
        let log = server.log();
        Some(match self {
            Self::Votes => describe_vote(server, subject),
            Self::DurableVotes => match server.volatile_state() {
                (_, Some(_)) => situations::not_on_disk(describe_vote(server, subject)),
                (Some(term), None) => situations::term_not_on_disk(describe_vote(server, subject), term.0),
                (None, None) if vote_of(server).is_some() => situations::on_disk(describe_vote(server, subject)),
                (None, None) => situations::not_voted(subject),
            },
            Self::VoteCounts => match count_votes(node?.role()) {
                Some(votes) => situations::votes(subject, votes),
                None => situations::not_counting_votes(subject),
            },
            Self::Links => describe_links(server, subject, context.world),
            Self::EventCount(event) => {
                let count = event.count_on(server.id(), context);
                situations::event_count(subject, count as u64)
            }
            Self::Entries => situations::entries(subject, log.last_index().0),
            Self::Entry(index) => describe_entry(context.world, server, *index, subject),
            Self::Log => describe_log(server, subject),
            Self::Logged(key, value) => describe_logged_writes(server, key, value, subject, context),
            Self::Committed => situations::committed(subject, node?.commit_index().0),
            Self::Snapshots => {
                let snapshot = node.map_or(&*server.disk().stable().snapshot, Node::snapshot);
                match snapshot.last.index {
                    Index(0) => situations::no_snapshot(subject),
                    Index(last) => situations::snapshot(subject, last),
                }
            }
            Self::Disks if server.disk().is_stalled() => situations::stalled_disk(subject),
            Self::Disks if server.disk().pending() > 0 => situations::writing(subject),
            Self::Disks => situations::not_writing(subject),
            Self::Clocks => match server.clock().drift_ppm() {
                0 => situations::accurate_clock(subject),
                fast @ 1.. => situations::fast_clock(subject, &percent(fast.unsigned_abs())),
                slow => situations::slow_clock(subject, &percent(slow.unsigned_abs())),
            },
            Self::KnownMembers => situations::believe(subject, describe_members(&server.configuration())),
            Self::KnownLeaders => match node?.leader() {
                Some(leader) => situations::believe(subject, situations::is_leader(leader.0)),
                None => situations::believe(subject, situations::no_leader()),
            },
            Self::KnownLogs | Self::NextIndexes => {
                let Some(leader) = node?.leader_state() else {
                    return Some(situations::not_leader(subject));
                };
                let peers = leader.progress.iter();
                let peers = peers.map(|(id, peer)| match self {
                    Self::NextIndexes => situations::needs_entry(id.0, peer.next_index.0),
                    _ => situations::has_entry(id.0, peer.match_index.0),
                });
                match join(&peers.collect::<Vec<_>>(), situations::and) {
                    Some(peers) => situations::believe(subject, peers),
                    None => situations::no_followers(subject),
                }
            }
            Self::Value(key) => match node.and(server.state())?.get(key) {
                Some(value) => situations::value(subject, key, value),
                None => situations::no_value(subject, key),
            },
        })
    }
}

fn describe_vote(server: &Server, subject: Vec<Text>) -> Text {
    match vote_of(server) {
        Some(candidate) => situations::voted_for(subject, candidate.0),
        None => situations::not_voted(subject),
    }
}

fn describe_links(server: &Server, subject: Vec<Text>, world: &World) -> Text {
    let peers = world
        .servers()
        .iter()
        .map(Server::id)
        .filter(|&peer| peer != server.id());
    let unreachable: Vec<Text> = peers
        .filter(|&peer| world.network().is_cut(server.id(), peer))
        .map(|peer| situations::server(peer.0))
        .collect();
    if unreachable.is_empty() {
        situations::no_cut_links(subject)
    } else {
        situations::cut_links(subject, unreachable)
    }
}

fn describe_entry(world: &World, server: &Server, index: Index, subject: Vec<Text>) -> Text {
    let log = server.log();
    if log.last_index() < index {
        return situations::no_entry(subject, index.0);
    }
    let entry = match log.term_at(index) {
        Some(term) => situations::entry(subject, index.0, term.0),
        None => situations::entry_in_snapshot(subject, index.0),
    };
    if world.stored_index(server) >= index {
        entry
    } else {
        situations::not_on_disk(entry)
    }
}

fn describe_logged_writes(
    server: &Server,
    key: &Arc<str>,
    value: &Arc<str>,
    subject: Vec<Text>,
    context: Context<'_>,
) -> Text {
    let log = server.log();
    let is_in_log = log
        .iter_from(Index(1))
        .any(|(_, entry)| key_and_value(&entry.payload) == Some((key, value)));
    if !is_in_log && has_logged(server, key, value, context) == Ok(true) {
        return situations::logged_and_compacted(subject, &format!("{key}={value}"));
    }

    let entries = log.iter_from(Index(1));
    let writes = entries.filter_map(|(_, entry)| key_and_value(&entry.payload));
    let puts = writes
        .filter(|(written, _)| *written == key)
        .map(|(_, value)| format!("{key}={value}"));
    match &*join_truncated(puts, ", ") {
        "" if log.base().index > Index(0) => situations::compacted(subject, log.base().index.0),
        "" => situations::not_logged(subject, key),
        puts => situations::logged(subject, puts),
    }
}

/// Lists the terms of a server's entries. If the list does not begin with entry 1, the description says so.
fn describe_log(server: &Server, subject: Vec<Text>) -> Text {
    let log = server.log();
    let terms = log.iter_from(Index(1)).map(|(_, entry)| entry.term.to_string());
    let Index(last_compacted) = log.base().index;
    match (last_compacted, &*join_truncated(terms, " ")) {
        (0, "") => situations::no_entries(subject),
        (0, terms) => situations::log(subject, terms),
        (_, "") => situations::compacted(subject, last_compacted),
        (_, terms) => situations::semicolon(
            situations::compacted(subject.clone(), last_compacted),
            situations::log(subject, &format!("… {terms}")),
        ),
    }
}

/// Joins a list and truncates it, because it can be as long as a log.
fn join_truncated(mut words: impl Iterator<Item = String>, separator: &str) -> String {
    const WORDS_MAX: usize = 100;
    let mut first: Vec<String> = words.by_ref().take(WORDS_MAX).collect();
    first.extend(words.next().map(|_| "…".to_string()));
    first.join(separator)
}

pub(super) fn describe_members(configuration: &Configuration) -> Text {
    let mut members = situations::members(server_list(configuration.members()));
    if configuration.is_joint() {
        members = situations::joint(members);
    }
    let learners = configuration.members().filter(|&id| !configuration.is_voter(id));
    let learners = learners.map(|id| situations::is_learner(id.0));
    learners.fold(members, situations::semicolon)
}

pub(super) fn server_list(servers: impl Iterator<Item = NodeId>) -> Option<Text> {
    let names: Vec<Text> = servers.map(|id| situations::server(id.0)).collect();
    join(&names, grammar::list)
}

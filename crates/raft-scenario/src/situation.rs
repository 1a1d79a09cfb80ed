//! Describes the part of a cluster's state that a false condition asks about.
//!
//! Each condition is reduced to an [`Aspect`]: "S1 has x=1" asks about the value of x. Each distinct aspect is then
//! described once. An aspect of a server is described for all servers, so that the author can compare them.

use std::sync::Arc;

use playground_text::{Text, grammar, hints, situations};
use raft_core::session::ClientId;
use raft_core::{Configuration, Index, Node, NodeId, Role};

use crate::condition::{Belief, Condition, EventFilter, ServerEvent, ServerState};
use crate::evaluate::{Context, vote_of};
use crate::lists::join;
use crate::quantities::percent;
use crate::server_selector::configuration;
use crate::tally::key_and_value;

use raft_sim::{Client, Config, Server, World};

/// A condition can be arbitrarily wide, so only this many aspects are described. "a client" alone has one for each
/// client.
const ASPECTS_MAX: usize = Config::CLIENTS_MAX as usize + 8;

/// What a condition asks about.
#[derive(Clone, PartialEq, Eq)]
enum Aspect {
    /// Roles and terms. Also the fallback for conditions without a more specific aspect.
    Roles,
    /// The roles, and what counts as stepping down, which is less than authors expect.
    SteppingDown,
    Members,
    Client(ClientId),
    Servers(ServerAspect),
}

/// What a condition asks about each server.
#[derive(Clone, PartialEq, Eq)]
enum ServerAspect {
    Votes,
    Entries,
    Entry(Index),
    Log,
    Logged(Arc<str>),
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
    Value(Arc<str>),
}

/// Describes what these conditions ask about, or else the roles.
pub(crate) fn situation(context: Context<'_>, conditions: &[Condition]) -> Text {
    let mut asked = Vec::new();
    conditions
        .iter()
        .for_each(|condition| Aspect::collect(condition, &mut asked));
    // "a client" expands to every possible client. Describe only those that exist.
    let clients = asked
        .iter()
        .filter(|aspect| matches!(aspect, Aspect::Client(_)))
        .count();
    if clients as u64 == Config::CLIENTS_MAX {
        asked.retain(|aspect| !matches!(aspect, Aspect::Client(id) if context.world.client(*id).is_none()));
    }
    let descriptions: Vec<Text> = asked.iter().map(|aspect| aspect.describe(context)).collect();
    join(&descriptions, situations::semicolon).unwrap_or_else(|| describe_roles(context.world))
}

/// Describes each server's role and term.
pub(crate) fn describe_roles(world: &World) -> Text {
    let roles: Vec<Text> = world.servers().iter().map(describe_role).collect();
    join(&roles, situations::comma).expect("a cluster has a server")
}

/// Lists the servers that exist.
pub(crate) fn describe_servers(world: &World) -> Text {
    situations::servers(server_list(world.servers().iter().map(Server::id)))
}

impl Aspect {
    /// Adds what a condition asks about, without duplicates.
    fn collect(condition: &Condition, all: &mut Vec<Aspect>) {
        let asked = match condition {
            Condition::Not(condition) => return Aspect::collect(condition, all),
            Condition::Either(groups) => {
                let conditions = groups.iter().flatten();
                return conditions.for_each(|condition| Aspect::collect(condition, all));
            }
            Condition::Member(..) | Condition::Members(_) => Aspect::Members,
            Condition::Client(client, _) | Condition::ClientTimes(client, ..) => Aspect::Client(*client),
            Condition::Server(_, state) => ServerAspect::of(state).map_or(Aspect::Roles, Aspect::Servers),
            Condition::Ever(_) => Aspect::Servers(ServerAspect::Committed),
            Condition::Happened(_, event) | Condition::HappenedTimes(_, event, _)
                if matches!(event, EventFilter::Event(ServerEvent::SteppedDown, _)) =>
            {
                Aspect::SteppingDown
            }
            _ => Aspect::Roles,
        };
        if all.len() < ASPECTS_MAX && !all.contains(&asked) {
            all.push(asked);
        }
    }

    fn describe(&self, context: Context<'_>) -> Text {
        match self {
            Aspect::Roles => describe_roles(context.world),
            Aspect::SteppingDown => situations::semicolon(describe_roles(context.world), hints::stepping_down()),
            Aspect::Members => describe_members(&configuration(context.world)),
            Aspect::Client(client) => describe_client(context, *client),
            Aspect::Servers(aspect) => aspect.describe_all(context.world),
        }
    }
}

impl ServerAspect {
    fn of(state: &ServerState) -> Option<ServerAspect> {
        Some(match state.positive() {
            ServerState::VotedFor(_) | ServerState::HasVotes(_) => Self::Votes,
            ServerState::Entries(_) => Self::Entries,
            ServerState::Entry { index, .. } => Self::Entry(*index),
            ServerState::Log(_) | ServerState::SameLog(_) => Self::Log,
            ServerState::Logged(key, _) => Self::Logged(key.clone()),
            ServerState::Committed(_) | ServerState::CommitIndex(_) => Self::Committed,
            ServerState::HasSnapshot(_) => Self::Snapshots,
            ServerState::DiskIsStalled | ServerState::IsWriting => Self::Disks,
            ServerState::ClockRuns(_) => Self::Clocks,
            ServerState::IsJoint | ServerState::Believes(Belief::Members(_) | Belief::Member(..)) => Self::KnownMembers,
            ServerState::Believes(Belief::Leader(_)) => Self::KnownLeaders,
            ServerState::Believes(Belief::HasEntry(..) | Belief::MatchIndex(..)) => Self::KnownLogs,
            ServerState::Believes(Belief::NextIndex(..)) => Self::NextIndexes,
            ServerState::Value(key, _) => Self::Value(key.clone()),
            _ => return None,
        })
    }

    /// Describes all servers. Those in the same state share a sentence: "S1 has x=1; S2 and S3 have no x".
    fn describe_all(&self, world: &World) -> Text {
        // Two servers are in the same state if their sentences are equal apart from the subject.
        let state = |server| self.describe(server, Vec::new());
        let mut groups: Vec<(&Server, Vec<Text>)> = Vec::new();
        for server in world.servers() {
            let name = situations::server(server.id().0);
            match groups.iter_mut().find(|(first, _)| state(first) == state(server)) {
                Some((_, names)) => names.push(name),
                None => groups.push((server, vec![name])),
            }
        }
        let sentence = |(first, who): (&Server, Vec<Text>)| {
            let known = self.describe(first, who.clone());
            known.unwrap_or_else(|| situations::down(who))
        };
        let sentences: Vec<Text> = groups.into_iter().map(sentence).collect();
        join(&sentences, situations::semicolon).expect("a cluster has a server")
    }

    /// Describes a server's state, with `who` as the subject. Returns `None` if the server is down and its disk does
    /// not have the answer.
    fn describe(&self, server: &Server, who: Vec<Text>) -> Option<Text> {
        let node = server.node();
        let log = server.log();
        Some(match self {
            Self::Votes => match vote_of(server) {
                Some(candidate) => situations::voted_for(who, candidate.0),
                None => situations::not_voted(who),
            },
            Self::Entries => situations::entries(who, log.last_index().0),
            Self::Entry(index) if log.last_index() < *index => situations::no_entry(who, index.0),
            Self::Entry(index) => {
                let entry = match log.term_at(*index) {
                    Some(term) => situations::entry(who, index.0, term.0),
                    None => situations::entry_in_snapshot(who, index.0),
                };
                let is_on_disk = node.is_none_or(|node| node.durable_index() >= *index);
                if is_on_disk {
                    entry
                } else {
                    situations::not_on_disk(entry)
                }
            }
            Self::Log => describe_log(server, who),
            Self::Logged(key) => {
                let entries = log.iter_from(Index(1));
                let writes = entries.filter_map(|(_, entry)| key_and_value(&entry.payload));
                let puts = writes
                    .filter(|(written, _)| *written == key)
                    .map(|(_, value)| format!("{key}={value}"));
                match &*join_truncated(puts, ", ") {
                    "" if log.base().index > Index(0) => situations::compacted(who, log.base().index.0),
                    "" => situations::not_logged(who, key),
                    puts => situations::logged(who, puts),
                }
            }
            Self::Committed => situations::committed(who, node?.commit_index().0),
            Self::Snapshots => {
                let snapshot = node.map_or(&*server.disk().stable().snapshot, Node::snapshot);
                match snapshot.last.index {
                    Index(0) => situations::no_snapshot(who),
                    Index(last) => situations::snapshot(who, last),
                }
            }
            Self::Disks if server.disk().is_stalled() => situations::stalled_disk(who),
            Self::Disks if server.disk().pending() > 0 => situations::writing(who),
            Self::Disks => situations::not_writing(who),
            Self::Clocks => match server.clock().drift_ppm() {
                0 => situations::accurate_clock(who),
                fast @ 1.. => situations::fast_clock(who, &percent(fast.unsigned_abs())),
                slow => situations::slow_clock(who, &percent(slow.unsigned_abs())),
            },
            Self::KnownMembers => situations::believe(who, describe_members(&server.configuration())),
            Self::KnownLeaders => match node?.leader() {
                Some(leader) => situations::believe(who, situations::is_leader(leader.0)),
                None => situations::believe(who, situations::no_leader()),
            },
            Self::KnownLogs | Self::NextIndexes => {
                let Some(leader) = node?.leader_state() else {
                    return Some(situations::not_leader(who));
                };
                let peers = leader.progress.iter();
                let peers = peers.map(|(id, peer)| match self {
                    Self::NextIndexes => situations::needs_entry(id.0, peer.next_index.0),
                    _ => situations::has_entry(id.0, peer.match_index.0),
                });
                match join(&peers.collect::<Vec<_>>(), situations::and) {
                    Some(peers) => situations::believe(who, peers),
                    None => situations::no_followers(who),
                }
            }
            Self::Value(key) => match node.and(server.state())?.get(key) {
                Some(value) => situations::value(who, key, value),
                None => situations::no_value(who, key),
            },
        })
    }
}

/// Lists the terms of a server's entries. If the list does not begin with entry 1, the description says so.
fn describe_log(server: &Server, who: Vec<Text>) -> Text {
    let log = server.log();
    let terms = log.iter_from(Index(1)).map(|(_, entry)| entry.term.to_string());
    let Index(last_compacted) = log.base().index;
    match (last_compacted, &*join_truncated(terms, " ")) {
        (0, "") => situations::no_entries(who),
        (0, terms) => situations::log(who, terms),
        (_, "") => situations::compacted(who, last_compacted),
        (_, terms) => situations::semicolon(
            situations::compacted(who.clone(), last_compacted),
            situations::log(who, &format!("… {terms}")),
        ),
    }
}

fn describe_role(server: &Server) -> Text {
    let id = server.id().0;
    let role = match server.node() {
        None => situations::down(vec![situations::server(id)]),
        Some(node) => {
            let term = node.current_term().0;
            match node.role() {
                Role::Leader(_) => situations::leads(id, term),
                Role::Candidate(_) => situations::is_candidate(id, term),
                Role::PreCandidate(_) => situations::asks_for_pre_votes(id, term),
                Role::Follower(follower) => match follower.leader {
                    Some(leader) => situations::follows(id, leader.0, term),
                    None => situations::knows_no_leader(id, term),
                },
            }
        }
    };
    if server.is_paused() {
        situations::paused(role)
    } else {
        role
    }
}

fn describe_members(configuration: &Configuration) -> Text {
    let mut members = situations::members(server_list(configuration.members()));
    if configuration.is_joint() {
        members = situations::joint(members);
    }
    let learners = configuration.members().filter(|&id| !configuration.is_voter(id));
    let learners = learners.map(|id| situations::is_learner(id.0));
    learners.fold(members, situations::semicolon)
}

/// Describes the latest answer to a client, and whether the client is waiting for another one.
fn describe_client(context: Context<'_>, client: ClientId) -> Text {
    let told = match context.tally.latest().answer_to(client) {
        None => situations::no_answer(client.0),
        Some((None, _)) => situations::told_not_as_expected(client.0),
        Some((Some((key, value)), is_stale)) => {
            let answer = match value {
                Some(value) => format!("{key}={value}"),
                None => format!("no {key}"),
            };
            if *is_stale {
                situations::told_stale(client.0, &answer)
            } else {
                situations::told(client.0, &answer)
            }
        }
    };
    let is_waiting = context.world.client(client).and_then(Client::call).is_some();
    if is_waiting { situations::waiting(told) } else { told }
}

fn server_list(servers: impl Iterator<Item = NodeId>) -> Option<Text> {
    let names: Vec<Text> = servers.map(|id| situations::server(id.0)).collect();
    join(&names, grammar::list)
}

/// Joins a list and truncates it, because it can be as long as a log.
fn join_truncated(mut words: impl Iterator<Item = String>, by: &str) -> String {
    const WORDS_MAX: usize = 100;
    let mut first: Vec<String> = words.by_ref().take(WORDS_MAX).collect();
    first.extend(words.next().map(|_| "…".to_string()));
    first.join(by)
}

//! Describes the state of a cluster in the words of a script, when a condition is false: what the condition asks about,
//! for each server.

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Configuration, Index, Node, NodeId, Payload, Role};

use crate::condition::{Belief, Condition, ServerState};
use crate::evaluate::{Context, configuration};
use crate::script_of::percent;
use crate::server_selector::ServerSelector;
use raft_sim::{Config, Server, World, kv};

/// What a condition asks about.
#[derive(Clone, PartialEq, Eq)]
enum Aspect {
    /// Roles and terms. This is also the answer to conditions that have none of their own.
    Roles,
    Members,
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
    Value(Arc<str>),
    Client(ClientId),
}

/// Describes what these conditions ask about, or else the roles.
pub(crate) fn situation(context: Context<'_>, conditions: &[Condition]) -> String {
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
    if asked.is_empty() {
        asked.push(Aspect::Roles);
    }
    let answers: Vec<String> = asked.iter().map(|asked| asked.answer(context)).collect();
    answers.join("; ")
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
            Condition::Server(_, state) => match state {
                ServerState::VotedFor(_) => Aspect::Votes,
                ServerState::Entries(_) => Aspect::Entries,
                ServerState::Entry { index, .. } | ServerState::Lacks { index, .. } => Aspect::Entry(*index),
                ServerState::Log(_) => Aspect::Log,
                ServerState::Logged(key, _) => Aspect::Logged(key.clone()),
                ServerState::Committed(_) => Aspect::Committed,
                ServerState::HasSnapshot(_) => Aspect::Snapshots,
                ServerState::DiskIsStalled | ServerState::IsWriting => Aspect::Disks,
                ServerState::ClockRuns(_) => Aspect::Clocks,
                ServerState::IsJoint | ServerState::Believes(Belief::Members(_) | Belief::Member(..)) => {
                    Aspect::KnownMembers
                }
                ServerState::Believes(Belief::Leader(_)) => Aspect::KnownLeaders,
                ServerState::Believes(Belief::HasEntry(..)) => Aspect::KnownLogs,
                ServerState::Value(key, _) => Aspect::Value(key.clone()),
                _ => Aspect::Roles,
            },
            _ => Aspect::Roles,
        };
        if !all.contains(&asked) {
            all.push(asked);
        }
    }

    fn answer(&self, context: Context<'_>) -> String {
        let world = context.world;
        match self {
            Aspect::Client(client) => of_client(context, *client),
            Aspect::Roles => {
                let servers = world.servers().iter();
                let servers = servers.map(|server| format!("S{} {}", server.id(), self.of(server)));
                servers.collect::<Vec<_>>().join(", ")
            }
            Aspect::Members => describe_members(&configuration(world)),
            _ => self.of_servers(world),
        }
    }

    /// Describes all servers. Those with the same state are named together: "S1 has x=1; S2 and S3 have no x".
    fn of_servers(&self, world: &World) -> String {
        let mut groups: Vec<(String, Vec<NodeId>)> = Vec::new();
        for server in world.servers() {
            let state = self.of(server);
            match groups.iter_mut().find(|(other, _)| *other == state) {
                Some((_, ids)) => ids.push(server.id()),
                None => groups.push((state, vec![server.id()])),
            }
        }
        let groups = groups.into_iter().map(|(state, ids)| match &ids[..] {
            [id] => format!("S{id} {state}"),
            [others @ .., last] => {
                let state = match state.split_once(' ') {
                    Some(("has", rest)) => format!("have {rest}"),
                    Some(("is", rest)) => format!("are {rest}"),
                    Some(("believes", rest)) => format!("believe {rest}"),
                    _ => state,
                };
                format!("{} and S{last} {state}", ServerSelector::List(others.to_vec()))
            }
            [] => state,
        });
        groups.collect::<Vec<_>>().join("; ")
    }

    /// The state of a server, without its name.
    fn of(&self, server: &Server) -> String {
        let state = self.of_running(server).unwrap_or_else(|| "is down".to_string());
        let is_paused = *self == Aspect::Roles && server.is_paused();
        state + if is_paused { " (paused)" } else { "" }
    }

    /// Returns `None` if the server is down and its disk does not have the answer.
    fn of_running(&self, server: &Server) -> Option<String> {
        let node = server.node();
        let log = server.log();
        Some(match self {
            Aspect::Roles | Aspect::Members | Aspect::Client(_) => role(node?),
            Aspect::Votes => match node?.voted_for() {
                Some(id) => format!("voted for S{id}"),
                None => "voted for nobody".to_string(),
            },
            Aspect::Entries => match log.last_index() {
                Index(1) => "has 1 entry".to_string(),
                last => format!("has {last} entries"),
            },
            Aspect::Entry(index) if log.last_index() < *index => format!("has no entry {index}"),
            Aspect::Entry(index) => {
                let term = log.term_at(*index);
                let term = term.map_or_else(|| " in a snapshot".to_string(), |term| format!(" of term {term}"));
                let is_on_disk = node.is_none_or(|node| node.durable_index() >= *index);
                let disk = if is_on_disk { "" } else { ", not yet on disk" };
                format!("has entry {index}{term}{disk}")
            }
            Aspect::Log => {
                let terms = node?.log().iter_from(Index(1)).map(|(_, entry)| entry.term.to_string());
                match joined(terms, " ") {
                    terms if terms.is_empty() => "has no entries".to_string(),
                    terms => format!("has log {terms}"),
                }
            }
            Aspect::Logged(key) => {
                let entries = node?.log().iter_from(Index(1));
                let put = entries.filter_map(|(_, entry)| match &entry.payload {
                    Payload::Command(command) => match &command.write {
                        kv::Write::Put { key: put, value } if put == key => Some(format!("{key}={value}")),
                        _ => None,
                    },
                    _ => None,
                });
                match joined(put, ", ") {
                    put if put.is_empty() => format!("logged no {key}"),
                    put => format!("logged {put}"),
                }
            }
            Aspect::Committed => format!("has committed {}", node?.commit_index()),
            Aspect::Snapshots => match node.map_or(&*server.disk().stable().snapshot, Node::snapshot).last {
                last if last.index == Index(0) => "has no snapshot".to_string(),
                last => format!("has a snapshot up to entry {}", last.index),
            },
            Aspect::Disks if server.disk().is_stalled() => "has a stalled disk".to_string(),
            Aspect::Disks => match server.disk().pending() {
                0 => "is not writing".to_string(),
                _ => "is writing".to_string(),
            },
            Aspect::Clocks => match server.clock().drift_ppm() {
                0 => "has an accurate clock".to_string(),
                fast @ 1.. => format!("has a clock that runs {} fast", percent(fast.unsigned_abs())),
                slow => format!("has a clock that runs {} slow", percent(slow.unsigned_abs())),
            },
            Aspect::KnownMembers => format!("believes {}", describe_members(&server.configuration())),
            Aspect::KnownLeaders => match node?.leader() {
                Some(leader) => format!("believes S{leader} is the leader"),
                None => "believes there is no leader".to_string(),
            },
            Aspect::KnownLogs => {
                let Some(leader) = node?.leader_state() else {
                    return Some("is not the leader".to_string());
                };
                let peers = leader.progress.iter();
                let peers = peers.map(|(id, peer)| format!("S{id} has entry {}", peer.match_index));
                format!("believes {}", peers.collect::<Vec<_>>().join(" and "))
            }
            Aspect::Value(key) => match node.and(server.state())?.get(key) {
                Some(value) => format!("has {key}={value}"),
                None => format!("has no {key}"),
            },
        })
    }
}

/// The members of a configuration.
fn describe_members(members: &Configuration) -> String {
    let learners = members.members().filter(|&id| !members.is_voter(id));
    let learners: String = learners.map(|id| format!("; S{id} is a learner")).collect();
    let joint = if members.is_joint() { ", in joint consensus" } else { "" };
    format!(
        "the members are {}{joint}{learners}",
        ServerSelector::List(members.members().collect())
    )
}

/// The latest answer to a client, and whether it is waiting for another one.
fn of_client(context: Context<'_>, client: ClientId) -> String {
    let told = match context.tally.latest().answer_to(client) {
        None => "has no answer yet".to_string(),
        Some((None, _)) => "was last told \"not as expected\"".to_string(),
        Some((Some((key, value)), is_stale)) => {
            let stale = if *is_stale { "stale " } else { "" };
            match value {
                Some(value) => format!("was last told {stale}{key}={value}"),
                None => format!("was last told {stale}no {key}"),
            }
        }
    };
    let waits = context
        .world
        .client(client)
        .is_some_and(|client| client.call().is_some());
    format!("c{} {told}{}", client.0, if waits { " and is waiting" } else { "" })
}

/// The role of a server, and its term.
fn role(node: &Node<kv::Command>) -> String {
    let term = node.current_term();
    match node.role() {
        Role::Leader(_) => format!("leads term {term}"),
        Role::Candidate(_) => format!("is a candidate in term {term}"),
        Role::PreCandidate(_) => format!("is asking for pre-votes in term {term}"),
        Role::Follower(follower) => match follower.leader {
            Some(leader) => format!("follows S{leader} in term {term}"),
            None => format!("knows of no leader in term {term}"),
        },
    }
}

/// Joins the first words of a list, which can be as long as a log.
fn joined(mut words: impl Iterator<Item = String>, by: &str) -> String {
    const WORDS_MAX: usize = 100;
    let mut first: Vec<String> = words.by_ref().take(WORDS_MAX).collect();
    first.extend(words.next().map(|_| "…".to_string()));
    first.join(by)
}

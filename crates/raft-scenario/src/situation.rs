//! Describes the state of a cluster in the words of a script, when a condition is false: what the condition asks about,
//! for each server.

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Configuration, Index, Node, NodeId, Payload, Role};

use crate::condition::{Belief, Condition, ServerState};
use crate::evaluate::{View, configuration};
use crate::who::Who;
use raft_sim::{Config, Server, World, kv};

/// What a condition asks about.
#[derive(Clone, PartialEq, Eq)]
enum Topic {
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
pub(crate) fn situation(view: View<'_>, conditions: &[Condition]) -> String {
    let mut asked = Vec::new();
    conditions
        .iter()
        .for_each(|condition| Topic::collect(condition, &mut asked));
    // "a client" asks about all that there can be.
    let clients = asked.iter().filter(|topic| matches!(topic, Topic::Client(_))).count();
    if clients as u64 == Config::CLIENTS_MAX {
        let exists = |id: &ClientId| view.world.clients().iter().any(|client| client.id() == *id);
        asked.retain(|topic| !matches!(topic, Topic::Client(id) if !exists(id)));
    }
    if asked.is_empty() {
        asked.push(Topic::Roles);
    }
    let answers: Vec<String> = asked.iter().map(|asked| asked.answer(view)).collect();
    answers.join("; ")
}

impl Topic {
    /// Adds what a condition asks about, without duplicates.
    fn collect(condition: &Condition, all: &mut Vec<Topic>) {
        let asked = match condition {
            Condition::Not(condition) => return Topic::collect(condition, all),
            Condition::Either(groups) => {
                let conditions = groups.iter().flatten();
                return conditions.for_each(|condition| Topic::collect(condition, all));
            }
            Condition::Member(..) | Condition::Members(_) => Topic::Members,
            Condition::Client(client, _) | Condition::ClientTimes(client, ..) => Topic::Client(*client),
            Condition::Server(_, state) => match state {
                ServerState::VotedFor(_) => Topic::Votes,
                ServerState::Entries(_) => Topic::Entries,
                ServerState::Entry { index, .. } | ServerState::Lacks { index, .. } => Topic::Entry(*index),
                ServerState::Log(_) => Topic::Log,
                ServerState::Logged(key, _) => Topic::Logged(key.clone()),
                ServerState::Committed(_) => Topic::Committed,
                ServerState::HasSnapshot(_) => Topic::Snapshots,
                ServerState::DiskIsStalled | ServerState::Writes => Topic::Disks,
                ServerState::ClockRuns(_) => Topic::Clocks,
                ServerState::IsJoint | ServerState::Believes(Belief::Members(_) | Belief::Member(..)) => {
                    Topic::KnownMembers
                }
                ServerState::Believes(Belief::Leader(_)) => Topic::KnownLeaders,
                ServerState::Believes(Belief::HasEntry(..)) => Topic::KnownLogs,
                ServerState::Value(key, _) => Topic::Value(key.clone()),
                _ => Topic::Roles,
            },
            _ => Topic::Roles,
        };
        if !all.contains(&asked) {
            all.push(asked);
        }
    }

    fn answer(&self, view: View<'_>) -> String {
        let world = view.world;
        match self {
            Topic::Client(client) => of_client(view, *client),
            Topic::Roles => {
                let servers = world.servers().iter();
                let servers = servers.map(|server| format!("S{} {}", server.id(), self.of(server)));
                servers.collect::<Vec<_>>().join(", ")
            }
            Topic::Members => describe_members(&configuration(world)),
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
                format!("{} and S{last} {state}", Who::List(others.to_vec()))
            }
            [] => state,
        });
        groups.collect::<Vec<_>>().join("; ")
    }

    /// The state of a server, without its name.
    fn of(&self, server: &Server) -> String {
        let state = self.of_running(server).unwrap_or_else(|| "is down".to_string());
        let is_paused = *self == Topic::Roles && server.is_paused();
        state + if is_paused { " (paused)" } else { "" }
    }

    /// None: the server is down, and its disk does not say.
    fn of_running(&self, server: &Server) -> Option<String> {
        let node = server.node();
        let log = node.map_or(&server.disk().stable().log, |node| node.log());
        Some(match self {
            Topic::Roles | Topic::Members | Topic::Client(_) => role(node?),
            Topic::Votes => match node?.voted_for() {
                Some(id) => format!("voted for S{id}"),
                None => "voted for nobody".to_string(),
            },
            Topic::Entries => match log.last_index() {
                Index(1) => "has 1 entry".to_string(),
                last => format!("has {last} entries"),
            },
            Topic::Entry(index) if log.last_index() < *index => format!("has no entry {index}"),
            Topic::Entry(index) => {
                let term = log.term_at(*index);
                let term = term.map_or_else(|| " in a snapshot".to_string(), |term| format!(" of term {term}"));
                let is_on_disk = node.is_none_or(|node| node.durable_index() >= *index);
                let disk = if is_on_disk { "" } else { ", not yet on disk" };
                format!("has entry {index}{term}{disk}")
            }
            Topic::Log => {
                let terms = node?.log().iter_from(Index(1)).map(|(_, entry)| entry.term.to_string());
                match joined(terms, " ") {
                    terms if terms.is_empty() => "has no entries".to_string(),
                    terms => format!("has log {terms}"),
                }
            }
            Topic::Logged(key) => {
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
            Topic::Committed => format!("has committed {}", node?.commit_index()),
            Topic::Snapshots => match node.map_or(&*server.disk().stable().snapshot, Node::snapshot).last {
                last if last.index == Index(0) => "has no snapshot".to_string(),
                last => format!("has a snapshot up to entry {}", last.index),
            },
            Topic::Disks if server.disk().is_stalled() => "has a stalled disk".to_string(),
            Topic::Disks => match server.disk().pending() {
                0 => "writes nothing".to_string(),
                _ => "is writing".to_string(),
            },
            Topic::Clocks => match server.clock().drift_ppm() {
                0 => "has a clock that runs right".to_string(),
                fast @ 1.. => format!("has a clock that runs {} % fast", fast as f64 / 10_000.0),
                slow => format!("has a clock that runs {} % slow", slow.unsigned_abs() as f64 / 10_000.0),
            },
            Topic::KnownMembers => format!("believes {}", describe_members(&server.configuration())),
            Topic::KnownLeaders => match node?.leader() {
                Some(leader) => format!("believes S{leader} leads"),
                None => "believes nobody leads".to_string(),
            },
            Topic::KnownLogs => {
                let Some(leader) = node?.leader_state() else {
                    return Some("is no leader".to_string());
                };
                let peers = leader.progress.iter();
                let peers = peers.map(|(id, peer)| format!("S{id} has entry {}", peer.match_index));
                format!("believes {}", peers.collect::<Vec<_>>().join(" and "))
            }
            Topic::Value(key) => match node.and(server.state())?.get(key) {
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
        Who::List(members.members().collect())
    )
}

/// The latest answer to a client, and whether it is waiting for another one.
fn of_client(view: View<'_>, client: ClientId) -> String {
    let told = match view.happened.latest().answer_to(client) {
        None => "has no answer yet".to_string(),
        Some((None, _)) => "was last told not as expected".to_string(),
        Some((Some((key, value)), is_stale)) => {
            let stale = if *is_stale { "stale " } else { "" };
            match value {
                Some(value) => format!("was last told {stale}{key}={value}"),
                None => format!("was last told {stale}no {key}"),
            }
        }
    };
    let mut clients = view.world.clients().iter();
    let waits = clients.any(|state| state.id() == client && state.call().is_some());
    format!("c{} {told}{}", client.0, if waits { ", and waits" } else { "" })
}

/// The role of a server, and its term.
fn role(node: &Node<kv::Command>) -> String {
    let term = node.current_term();
    match node.role() {
        Role::Leader(_) => format!("leads term {term}"),
        Role::Candidate(_) => format!("is a candidate in term {term}"),
        Role::PreCandidate(_) => format!("asks for pre-votes in term {term}"),
        Role::Follower(follower) => match follower.leader {
            Some(leader) => format!("follows S{leader} in term {term}"),
            None => format!("follows nobody in term {term}"),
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

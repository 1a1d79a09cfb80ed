//! Compares two branches of a history: finds the first event in which they differ, and how their servers and clients
//! differ at a given time.
//!
//! To compare their events, both branches are replayed in lockstep from a checkpoint that they share. To compare their
//! clusters, each is replayed from a later checkpoint of its own. An array of two holds one value for each history.

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Index, Instant, NodeId, Position, Role, Term};

use crate::Replayer;
use crate::{Client, Event, Operation, Recording, Server, World, kv};

/// The differences between two histories with a common start. In each pair, the first value is from the first history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The first pair of events that differ. An event is `None` if its history has no more events up to `at`, so both
    /// are `None` if the histories agree until then.
    pub first: [Option<Event>; 2],
    /// The time at which the clusters are compared.
    pub at: Instant,
    /// The servers that differ at that time.
    pub servers: Vec<ServerDifference>,
    /// The clients that are waiting for different answers at that time.
    pub clients: Vec<ClientDifference>,
}

/// How a client differs between the two histories.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientDifference {
    /// The client's ID.
    pub client: ClientId,
    /// The operation that the client is waiting for in each history.
    pub waits_for: [Option<Operation>; 2],
}

/// How a server differs between the two histories.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerDifference {
    /// The server's ID.
    pub server: NodeId,
    /// The server's state in each history, or `None` where the server does not exist.
    pub look: [Option<ServerSummary>; 2],
    /// The first index at which the logs differ; `None` if they are equal.
    pub log_from: Option<Index>,
    /// The keys with different values.
    pub keys: Vec<DifferingKey>,
}

/// A key and its value in each history.
pub type DifferingKey = (Arc<str>, [Option<Arc<str>>; 2]);

/// A summary of a server's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerSummary {
    /// The server's role, or why it has none.
    pub condition: ServerStatus,
    /// The server's current term, or the term on its disk if it is down.
    pub term: Term,
    /// The server's vote in that term.
    pub voted_for: Option<NodeId>,
    /// The leader, if the server knows one.
    pub leader: Option<NodeId>,
    /// The server's commit index.
    pub commit_index: Index,
    /// The last entry in the server's log.
    pub last: Position,
}

/// A server's role, or why it has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerStatus {
    /// The server is down.
    Crashed,
    /// The server is down after a planned stop.
    Stopped,
    /// The server is paused.
    Paused,
    /// The server is a follower.
    Follower,
    /// The server is asking for pre-votes.
    PreCandidate,
    /// The server is a candidate.
    Candidate,
    /// The server is a leader.
    Leader,
}

impl Difference {
    /// Compares two recordings up to a time. `shared` is a checkpoint of both, and `latest` has one of each.
    pub(crate) fn between(
        recordings: [&Recording; 2],
        shared: &Replayer,
        latest: [&Replayer; 2],
        at: Instant,
    ) -> Difference {
        let [mut one, mut other] = recordings.map(|recording| Replay::new(recording, shared));
        let first = first_differing_events(&mut one, &mut other, at);

        let mut players = latest.map(Replayer::clone);
        for (player, recording) in players.iter_mut().zip(recordings) {
            player.advance_to(at, recording, &mut ());
        }
        let worlds = players.each_ref().map(|player| &player.world);
        Difference {
            first,
            at,
            servers: differing_servers(worlds),
            clients: differing_clients(worlds),
        }
    }
}

/// Replays two histories in lockstep until their events differ or both reach `at`.
fn first_differing_events(one: &mut Replay<'_>, other: &mut Replay<'_>, at: Instant) -> [Option<Event>; 2] {
    loop {
        let events = [one.next_event(at), other.next_event(at)];
        if events[0] != events[1] || events.iter().all(Option::is_none) {
            return events;
        }
    }
}

/// The replay of one history, event by event.
struct Replay<'a> {
    recording: &'a Recording,
    player: Replayer,
    /// Events of the latest step that have not been compared yet, latest first.
    events: Vec<Event>,
}

impl Replay<'_> {
    fn new<'a>(recording: &'a Recording, start: &Replayer) -> Replay<'a> {
        Replay {
            recording,
            player: start.clone(),
            events: Vec::new(),
        }
    }

    /// Returns the next event, unless it happens after `at`.
    fn next_event(&mut self, at: Instant) -> Option<Event> {
        while self.events.is_empty() {
            if self.player.next_step_at(self.recording)? > at {
                return None;
            }
            self.player.step(self.recording, &mut self.events);
            self.events.reverse();
        }
        self.events.pop()
    }
}

impl ServerDifference {
    /// Compares a server in two clusters. Returns `None` if it is the same in both.
    fn of(server: NodeId, worlds: [&World; 2]) -> Option<ServerDifference> {
        let servers = worlds.map(|world| world.server(server));
        let difference = ServerDifference {
            server,
            look: servers.map(|server| server.map(ServerSummary::of)),
            log_from: logs_differ_from(servers),
            keys: differing_keys(servers),
        };
        let [one, other] = difference.look;
        let differs = one != other || difference.log_from.is_some() || !difference.keys.is_empty();
        differs.then_some(difference)
    }
}

impl ServerSummary {
    /// Summarizes a server's current state.
    #[must_use]
    pub fn of(server: &Server) -> ServerSummary {
        let Some(node) = server.node() else {
            // A crashed server has only its disk. The commit index is not stored, but a snapshot is always committed.
            let stable = server.disk().stable();
            return ServerSummary {
                condition: match server.crash() {
                    Some(crash) if crash.is_planned => ServerStatus::Stopped,
                    _ => ServerStatus::Crashed,
                },
                term: stable.hard_state.current_term,
                voted_for: stable.hard_state.voted_for,
                leader: None,
                commit_index: stable.snapshot.last.index,
                last: stable.log.last_position(),
            };
        };
        ServerSummary {
            condition: match node.role() {
                _ if server.is_paused() => ServerStatus::Paused,
                Role::Follower(_) => ServerStatus::Follower,
                Role::PreCandidate(_) => ServerStatus::PreCandidate,
                Role::Candidate(_) => ServerStatus::Candidate,
                Role::Leader(_) => ServerStatus::Leader,
            },
            term: node.current_term(),
            voted_for: node.voted_for(),
            leader: node.leader(),
            commit_index: node.commit_index(),
            last: node.log().last_position(),
        }
    }
}

/// The first index at which two logs differ. Compacted entries are not compared.
fn logs_differ_from(servers: [Option<&Server>; 2]) -> Option<Index> {
    let [one, other] = [servers[0]?.log(), servers[1]?.log()];
    let first = one.first_index().max(other.first_index());
    let last = one.last_index().max(other.last_index());
    (first.0..=last.0)
        .map(Index)
        .find(|&index| one.get(index) != other.get(index))
}

/// Sorts the items and removes duplicates.
fn sorted_unique<T: Ord + Copy>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut sorted: Vec<T> = items.collect();
    sorted.sort_unstable();
    sorted.dedup();
    sorted
}

fn differing_servers(worlds: [&World; 2]) -> Vec<ServerDifference> {
    let ids = sorted_unique(worlds.iter().flat_map(|world| world.servers()).map(Server::id));
    ids.into_iter()
        .filter_map(|id| ServerDifference::of(id, worlds))
        .collect()
}

/// Compares two state machines. A server that is missing or down counts as having no keys.
fn differing_keys(servers: [Option<&Server>; 2]) -> Vec<DifferingKey> {
    let states = servers.map(|server| server.and_then(Server::state).cloned().unwrap_or_default());
    let keys = sorted_unique(states.iter().flat_map(kv::Store::iter).map(|(key, _)| key));
    let mut differences = Vec::new();
    for key in keys {
        let one = states[0].get(key);
        let other = states[1].get(key);
        if one != other {
            differences.push((key.clone(), [one.cloned(), other.cloned()]));
        }
    }
    differences
}

/// The clients whose pending calls differ. Two calls with the same operation still differ if their serial numbers do.
fn differing_clients(worlds: [&World; 2]) -> Vec<ClientDifference> {
    let ids = sorted_unique(worlds.iter().flat_map(|world| world.clients()).map(Client::id));
    let mut differences = Vec::new();
    for client in ids {
        let calls = worlds.map(|world| world.client(client)?.call());
        let serials = calls.map(|call| Some(call?.serial));
        let waits_for = calls.map(|call| Some(call?.operation.clone()));
        if serials[0] != serials[1] || waits_for[0] != waits_for[1] {
            differences.push(ClientDifference { client, waits_for });
        }
    }
    differences
}

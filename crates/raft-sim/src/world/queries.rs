//! Queries about a single server or client, for code that explains what happened.

use raft_core::{Configuration, Entry, Index, Node, NodeId, Role, Term};

use super::World;
use crate::{ClientId, EventId, FailedWrites, Operation, Properties, Serial, Server, kv};

impl World {
    /// Whether an event violated a property.
    #[must_use]
    pub fn is_violation(&self, id: EventId) -> bool {
        let properties = self.properties().into_iter();
        let mut violations = properties.flat_map(Properties::violations);
        violations.any(|violation| violation.event == id)
    }

    /// The entries whose conditional write was applied without effect.
    #[must_use]
    pub fn failed_writes(&self) -> &FailedWrites {
        &self.failed_writes
    }

    /// An entry in a server's log; `None` if the server is down.
    #[must_use]
    pub fn entry(&self, server: NodeId, index: Index) -> Option<&Entry<kv::Command>> {
        self.node_of(server)?.log().get(index)
    }

    /// An entry's term. This also works for the last entry in the snapshot.
    #[must_use]
    pub fn term_at(&self, server: NodeId, index: Index) -> Option<Term> {
        self.node_of(server)?.log().term_at(index)
    }

    /// An entry on a server's disk. Right after the server has replaced an entry in memory, the disk still has the old
    /// one.
    #[must_use]
    pub fn entry_on_disk(&self, server: NodeId, index: Index) -> Option<&Entry<kv::Command>> {
        let disk = self.server(server)?.disk();
        // With several unfinished writes at or before this index, the entry that was just replaced may itself not have
        // reached the disk, so there is no reliable answer.
        let suffixes = disk.writes().filter_map(|(_, write, _)| write.suffix.as_ref());
        let pending = suffixes.filter(|suffix| suffix.first_index <= index).count();
        if pending > 1 {
            return None;
        }
        disk.stable().log.get(index)
    }

    /// The index of the last entry on a server's disk; 0 if the log is empty or there is no such server.
    #[must_use]
    pub fn last_durable(&self, server: NodeId) -> Index {
        let disk = self.server(server).map(Server::disk);
        disk.map_or(Index(0), |disk| disk.stable().log.last_index())
    }

    /// The last entry of a server's log that is also on its disk, whether or not its node has been told.
    #[must_use]
    pub fn stored_index(&self, server: &Server) -> Index {
        server.stored_index(self.properties().map(Properties::committed))
    }

    /// The configuration that a server uses; `None` if the server is down.
    #[must_use]
    pub fn configuration(&self, server: NodeId) -> Option<&Configuration> {
        self.node_of(server).map(Node::configuration)
    }

    /// The candidate for which a server voted in its current term.
    #[must_use]
    pub fn voted_for(&self, server: NodeId) -> Option<NodeId> {
        self.node_of(server)?.voted_for()
    }

    /// Whether a candidate or pre-candidate has a reply from a voter; `None` if `candidate` is neither.
    #[must_use]
    pub fn has_answer(&self, candidate: NodeId, voter: NodeId) -> Option<bool> {
        match self.node_of(candidate)?.role() {
            Role::PreCandidate(candidate) => Some(candidate.votes.contains(voter)),
            Role::Candidate(candidate) => Some(candidate.votes.contains(voter)),
            Role::Follower(_) | Role::Leader(_) => None,
        }
    }

    /// The servers that have an entry on disk, as far as the leader knows, sorted by ID.
    #[must_use]
    pub fn stored_on(&self, leader: NodeId, index: Index) -> Vec<NodeId> {
        let Some(node) = self.node_of(leader) else {
            return Vec::new();
        };
        let Role::Leader(role) = node.role() else {
            return Vec::new();
        };
        let followers = role
            .progress
            .iter()
            .filter(|(_, progress)| progress.match_index >= index);
        let mut servers: Vec<NodeId> = followers.map(|(id, _)| id).collect();
        if node.durable_index() >= index {
            let position = servers.partition_point(|&server| server < leader);
            servers.insert(position, leader);
        }
        servers
    }

    /// The drift of a server's clock in parts per million: positive is fast, negative is slow.
    #[must_use]
    pub fn drift_ppm(&self, server: NodeId) -> i64 {
        let server = self.server(server);
        server.map_or(0, |server| server.clock().drift_ppm())
    }

    /// The requests that clients are waiting on.
    pub fn calls(&self) -> impl Iterator<Item = (ClientId, Serial, &Operation)> {
        let clients = self.clients().iter();
        clients.filter_map(|client| {
            let call = client.call()?;
            Some((client.id(), call.serial, &call.operation))
        })
    }

    /// Whether a client has queued requests.
    #[must_use]
    pub fn has_queued(&self, client: ClientId) -> bool {
        self.client(client).is_some_and(|client| client.queued() > 0)
    }

    /// Whether Raft's guarantees can be relied on: no safety rule has ever been off, and no guarantee has been
    /// violated.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        let violation = self.properties().and_then(|properties| properties.violations().next());
        self.rules().keep_messages_sound() && violation.is_none()
    }

    /// Whether a server is paused.
    #[must_use]
    pub fn is_paused(&self, server: NodeId) -> bool {
        self.server(server).is_some_and(Server::is_paused)
    }

    /// Whether a follower is in the random wait of a two-stage election.
    #[must_use]
    pub fn waits_to_campaign(&self, server: NodeId) -> bool {
        matches!(self.node_of(server).map(Node::role), Some(Role::Follower(follower)) if follower.waits_to_campaign)
    }

    /// The length of a follower's election timer, in microseconds.
    #[must_use]
    pub fn election_timeout_us(&self, server: NodeId) -> Option<u64> {
        let Role::Follower(follower) = self.node_of(server)?.role() else {
            return None;
        };
        Some(follower.election_timer?.deadline.since_us(follower.heard?))
    }

    /// Whether a server's disk has an entry, or a snapshot beyond it.
    #[must_use]
    pub fn has_on_disk(&self, server: NodeId, index: Index, term: Term) -> bool {
        let log = self.server(server).map(|server| &server.disk().stable().log);
        log.is_some_and(|log| index < log.base().index || log.term_at(index) == Some(term))
    }
}

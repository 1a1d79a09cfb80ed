//! Facts about the simulated cluster at one moment. This file covers roles, terms and votes.
//!
//! The checks are also run on garbled claims, which may name a server that does not exist. The methods therefore return
//! `None` or a default for such a server instead of panicking.

mod disks;
mod logs;
mod majorities;
mod writes;

use raft_core::{HardState, Instant, Leader, Node, NodeId, Role, Term};
use raft_sim::{Server, World, kv};

pub(super) use self::disks::Unsaved;
pub(super) use self::majorities::Count;
pub(super) use self::writes::is_write_of;

/// A copy of the simulator's world.
pub(super) struct Cluster {
    pub(super) world: World,
}

impl Cluster {
    pub(super) fn of(world: &World) -> Cluster {
        Cluster { world: world.clone() }
    }

    pub(super) fn servers_where(&self, predicate: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
        self.world
            .servers()
            .iter()
            .map(Server::id)
            .filter(|&id| predicate(id))
            .collect()
    }

    pub(super) fn count(&self, predicate: impl Fn(NodeId) -> bool) -> u64 {
        self.servers_where(predicate).len() as u64
    }

    pub(super) fn any(&self, predicate: impl Fn(NodeId) -> bool) -> bool {
        self.count(predicate) > 0
    }

    pub(super) fn all(&self, predicate: impl Fn(NodeId) -> bool) -> bool {
        !self.any(|id| !predicate(id))
    }

    pub(super) fn node(&self, id: NodeId) -> Option<&Node<kv::Command>> {
        self.world.node_of(id)
    }

    pub(super) fn is_down(&self, id: NodeId) -> bool {
        self.node(id).is_none()
    }

    /// Whether a server is neither down nor paused.
    pub(super) fn is_running(&self, id: NodeId) -> bool {
        !self.is_down(id) && !self.world.is_paused(id)
    }

    /// A server's current term, or 0 if it is down.
    pub(super) fn term(&self, id: NodeId) -> Term {
        self.node(id).map_or(Term(0), Node::current_term)
    }

    /// The term and the vote on a server's disk.
    pub(super) fn saved_state(&self, id: NodeId) -> HardState {
        self.world
            .server(id)
            .map(|server| server.disk().stable().hard_state)
            .unwrap_or_default()
    }

    /// What a server's clock shows at a time.
    pub(super) fn clock(&self, id: NodeId, at: Instant) -> Option<Instant> {
        Some(self.world.server(id)?.clock().shows_at(at))
    }

    pub(super) fn leadership(&self, id: NodeId) -> Option<&Leader> {
        self.node(id)?.leader_state()
    }

    pub(super) fn leads(&self, id: NodeId) -> bool {
        self.leadership(id).is_some()
    }

    /// The leader's id. Without a leader it is 0, which no server has.
    pub(super) fn leader(&self) -> NodeId {
        self.world.leader().unwrap_or_default()
    }

    pub(super) fn known_leader(&self, id: NodeId) -> Option<NodeId> {
        self.node(id)?.leader()
    }

    /// The server to which a leader is transferring its leadership.
    pub(super) fn successor(&self, id: NodeId) -> Option<NodeId> {
        Some(self.leadership(id)?.transfer?.to)
    }

    /// Whether a server still leads although another one has a higher term.
    pub(super) fn is_outdated(&self, id: NodeId) -> bool {
        self.leads(id) && self.any(|other| self.term(other) > self.term(id))
    }

    pub(super) fn is_candidate(&self, id: NodeId) -> bool {
        matches!(self.node(id).map(Node::role), Some(Role::Candidate(_)))
    }

    pub(super) fn is_pre_candidate(&self, id: NodeId) -> bool {
        matches!(self.node(id).map(Node::role), Some(Role::PreCandidate(_)))
    }

    pub(super) fn campaigns(&self, id: NodeId) -> bool {
        self.is_candidate(id) || self.is_pre_candidate(id)
    }

    /// Whether a server is a candidate because of a leadership transfer.
    pub(super) fn takes_over(&self, id: NodeId) -> bool {
        self.node(id)
            .and_then(Node::candidate_state)
            .is_some_and(|role| role.transfer)
    }

    /// What a candidate or pre-candidate knows of a vote: whether it was granted, or `None` if there is no answer yet.
    pub(super) fn vote(&self, id: NodeId, voter: NodeId) -> Option<bool> {
        match self.node(id)?.role() {
            Role::Candidate(role) if voter == id && !role.own_vote => Some(false),
            Role::Candidate(role) => role.votes.get(voter).copied(),
            Role::PreCandidate(role) => role.votes.get(voter).copied(),
            Role::Follower(_) | Role::Leader(_) => None,
        }
    }

    pub(super) fn count_votes(&self, id: NodeId, vote: Option<bool>) -> u64 {
        self.count_voters_where(id, |voter| self.vote(id, voter) == vote)
    }

    /// Whether a server would win if all outstanding votes were granted.
    pub(super) fn can_win(&self, id: NodeId) -> bool {
        self.is_quorum(id, |voter| self.vote(id, voter) != Some(false))
    }

    /// The running candidates that can still win.
    pub(super) fn viable_candidates(&self) -> Vec<NodeId> {
        self.servers_where(|id| self.is_running(id) && self.is_candidate(id) && self.can_win(id))
    }
}

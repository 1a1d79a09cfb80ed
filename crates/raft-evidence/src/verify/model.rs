//! The model for `stateright`: the states of a cluster, the possible actions, and their results.
//!
//! `stateright` starts from `init_states`, asks for each state's `actions`, and follows each with `next_state` until it
//! finds no new states. An action runs the real node of one server. The [`Bound`] keeps the search finite by limiting
//! the timeouts, crashes and requests on a path.
//!
//! Two reductions keep the search small. *Dead* messages, which can never have an effect again, are removed from the
//! network. And if the servers are interchangeable, they take their first actions in the order of their IDs.

mod coverage;
mod observer;
mod properties;
mod start;
#[cfg(test)]
mod tests;
mod transition;

use std::sync::Arc;

use raft_core::{Node, NodeId, Role, Rule};
use stateright::{Model, Property};

use super::bound::Bound;
use super::fingerprint::Fingerprinted;
use super::network::{Envelope, Messages};
use super::server::ModelServer;
use super::state::{BoundUsage, ClusterState, ObservedPast, server_slot};
use coverage::Coverage;
use properties::Discoveries;

/// A cluster within a bound.
#[derive(Debug)]
pub struct ClusterModel {
    pub(super) bound: Bound,
    pub(super) messages: Messages,
    /// Whether dead messages are removed.
    removes_dead: bool,
    /// Whether servers that have not acted yet act in the order of their numbers.
    is_symmetric: bool,
    seen: Coverage,
    found: Discoveries,
}

/// An event in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transition {
    /// The next timer of a server expires.
    Timer(NodeId),
    /// A message arrives. It can arrive again later.
    Arrival(Envelope),
    /// The oldest write in progress of a server becomes durable.
    Durable(NodeId),
    /// A server crashes and restarts.
    Crash {
        server: NodeId,
        /// How many of its writes in progress are on disk, oldest first.
        written: usize,
    },
    /// The host of a server takes a snapshot at the commit index.
    Compact(NodeId),
    /// A server receives the next request.
    Request(NodeId),
}

impl Model for ClusterModel {
    type State = ClusterState;
    type Action = Transition;

    fn init_states(&self) -> Vec<ClusterState> {
        let start = |id| {
            let server = ModelServer::start(id, self.bound.settings.clone(), self.bound.disk(id));
            Fingerprinted::new(server)
        };
        let state = ClusterState {
            servers: self.bound.ids().map(start).collect(),
            network: Arc::default(),
            used: BoundUsage::default(),
            history: Fingerprinted::new(ObservedPast::default()),
        };
        vec![match self.bound.start {
            Some(start) => start::prepare(&self.bound, start, state),
            None => state,
        }]
    }

    fn actions(&self, state: &ClusterState, actions: &mut Vec<Transition>) {
        let last = self.last_to_act(state);
        let servers = &state.servers[..server_slot(last) + 1];
        for server in servers {
            let id = server.node.id();
            if self.can_time_out(state, &server.node) {
                actions.push(Transition::Timer(id));
            }
            if !server.writes.is_empty() {
                actions.push(Transition::Durable(id));
            }
            let can_compact = server.node.commit_index() > server.node.snapshot().last.index;
            if can_compact && state.used.compactions < self.bound.compactions {
                actions.push(Transition::Compact(id));
            }
            if server.node.leader_state().is_some() && usize::from(state.used.requests) < self.bound.requests.len() {
                actions.push(Transition::Request(id));
            }
        }

        let arriving = state.network.iter().filter(|envelope| envelope.to() <= last);
        actions.extend(arriving.map(Transition::Arrival));
        if state.used.crashes < self.bound.crashes {
            for server in servers {
                let id = server.node.id();
                let crash = |written| Transition::Crash { server: id, written };
                actions.extend((0..=server.writes.len()).map(crash));
            }
        }
    }

    fn next_state(&self, state: &ClusterState, action: Transition) -> Option<ClusterState> {
        let next = self.apply_action(state, action, None, &mut |_, _| {})?;
        self.record_duplicate(&next, action);
        Some(next)
    }

    /// Keeps the search finite. A candidate counts every granted reply in case `Rule::DistinctVotes` is off, and the
    /// network can repeat a reply forever. A count above the number of servers leads to nothing new.
    fn within_boundary(&self, state: &ClusterState) -> bool {
        let grants = |node: &Node<u64>| node.candidate_state().map_or(0, |candidate| candidate.grants);
        state
            .servers
            .iter()
            .all(|server| grants(&server.node) <= self.bound.servers)
    }

    fn properties(&self) -> Vec<Property<ClusterModel>> {
        properties::all(&self.bound)
    }
}

impl ClusterModel {
    /// A cluster before its start.
    pub fn new(bound: Bound) -> ClusterModel {
        ClusterModel {
            // Without this rule an old reply can still have an effect.
            removes_dead: bound.settings.rules.has(Rule::MatchVoteTerm),
            is_symmetric: bound.servers_are_alike(),
            bound,
            messages: Messages::default(),
            seen: Coverage::default(),
            found: Discoveries::default(),
        }
    }

    /// The highest server ID that may act now. If the servers are interchangeable and only S1 has acted, this is S2:
    /// letting S3 act first would give the same states with two IDs swapped.
    fn last_to_act(&self, state: &ClusterState) -> NodeId {
        let servers = self.bound.servers;
        if self.is_symmetric {
            NodeId(servers.min(state.used.last_actor + 1))
        } else {
            NodeId(servers)
        }
    }

    fn can_time_out(&self, state: &ClusterState, node: &Node<u64>) -> bool {
        match node.role() {
            Role::Leader(_) => state.used.heartbeats < self.bound.heartbeats,
            _ if node.id().0 > self.bound.campaigners => false,
            // The delay of a two-stage election belongs to a timeout that has already been counted.
            Role::Follower(follower) if follower.waits_to_campaign => true,
            _ => state.used.timeouts < self.bound.timeouts,
        }
    }
}

//! The model for `stateright`: the states of a cluster, the possible actions, and their results.
//!
//! `stateright` starts from `init_states`, asks for each state's `actions`, and follows each with `next_state` until it
//! finds no new states. An action runs the real node of one server. The [`Bound`] keeps the search finite by limiting
//! the timeouts, crashes and requests on a path.
//!
//! Two reductions keep the search small. *Dead* messages, which can never have an effect again, are removed from the
//! network. And if the servers are interchangeable, they take their first actions in the order of their IDs.

mod observer;
mod properties;
mod start;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use raft_core::{Effect, Index, Input, Message, MissingRules, Node, NodeId, ReadId, ReadMode, Reason, Role, Rule};
use stateright::{Model, Property};

use super::bound::{Bound, LeaderRequest};
use super::fingerprint::Fingerprinted;
use super::network::{Envelope, Messages, SentMessages};
use super::server::{CallContext, ModelServer, SharedServer};
use super::state::{BoundUsage, ClusterState, ObservedPast, server_slot};
use observer::{record_effect, record_log_change};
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
    pub(super) seen: Coverage,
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

/// What a run has seen, to show that its bound is not too narrow. It is not part of any state.
#[derive(Debug, Default)]
pub(super) struct Coverage {
    pub(super) lost_write: AtomicBool,
    /// A write reached the disk, but the server crashed before it learned that.
    pub(super) hidden_write: AtomicBool,
    pub(super) duplicated: AtomicBool,
    pub(super) snapshot: AtomicBool,
    pub(super) snapshot_with_new_members: AtomicBool,
    /// A new server was asked to compact before it knew the members.
    pub(super) early_compaction: AtomicBool,
    pub(super) pre_vote_granted: AtomicBool,
    pub(super) pre_vote_denied: AtomicBool,
    pub(super) successor_elected: AtomicBool,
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
        let next = self.act(state, action, None, &mut |_, _| {})?;
        self.record_duplicate(&next, action);
        Some(next)
    }

    /// A candidate counts replies, for a rule that can be switched off, and replies can be duplicated without end.
    /// Above the number of servers the count makes no difference.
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

    /// The state after an action; `None` if nothing changes. Calls `observe` for each effect.
    pub(super) fn act(
        &self,
        state: &ClusterState,
        action: Transition,
        missing_rules: Option<&mut Vec<MissingRules<u64>>>,
        observe: &mut dyn FnMut(&Node<u64>, &Effect<u64>),
    ) -> Option<ClusterState> {
        let (id, input) = match action {
            Transition::Timer(id) | Transition::Durable(id) => (id, None),
            Transition::Crash { server, written } => return self.crash(state, action, server, written),
            Transition::Arrival(envelope) => {
                let message = self.messages.message(envelope);
                (message.to, Some(Input::Message(message)))
            }
            Transition::Compact(id) => (id, Some(compaction(state, id))),
            Transition::Request(id) => (id, Some(self.request(state))),
        };

        let before = state.server(id);
        let mut after = ModelServer::clone(before);
        let mut history = Cow::Borrowed(&*state.history);

        // A read must see everything that is committed when it is requested.
        if let Some(Input::Read { id, .. }) = input {
            let committed = Index(history.committed.len() as u64);
            history.to_mut().reads.push((id, committed));
        }
        if let Some(Input::Compact { index, .. }) = input
            && !before.node.knows_members_at(index)
        {
            self.seen.early_compaction.store(true, Ordering::Relaxed);
        }

        // Run the node. Unless disks are slow, its writes become durable in the same action.
        let mut refused = false;
        let envelope = |message: Message<u64>| self.messages.envelope(message);
        let mut context = CallContext {
            envelope: &envelope,
            outgoing: Vec::new(),
            missing_rules,
            observe: &mut |node, effect| {
                observe(node, &effect);
                refused |= matches!(effect, Effect::Refused { .. });
                self.record_coverage(&before.node, &effect);
                record_effect(&mut history, node, effect);
            },
        };
        match (action, input) {
            (_, Some(input)) => after.step(input, &mut context),
            (Transition::Timer(_), None) => after.tick(&mut context),
            (_, None) => after.persist(&mut context),
        }
        while !self.bound.slow_disks && !after.writes.is_empty() {
            after.persist(&mut context);
        }

        // A refused request leads to no new state.
        let outgoing = context.outgoing;
        if refused {
            return None;
        }
        record_log_change(&mut history, &before.node, &after.node);
        self.state_after(state, action, after, history, &outgoing)
    }

    /// The state after one server has changed; `None` if nothing changes.
    fn state_after(
        &self,
        state: &ClusterState,
        action: Transition,
        server: ModelServer,
        history: Cow<'_, ObservedPast>,
        outgoing: &[Envelope],
    ) -> Option<ClusterState> {
        let id = server.node.id();
        let mut servers = state.servers.clone();
        // Most messages that arrive again change nothing. This comparison is cheaper than the fingerprint of a server.
        let is_unchanged = server == **state.server(id);
        if !is_unchanged {
            servers[server_slot(id)] = Fingerprinted::new(server);
        }
        let network = self.network_after(&servers, &state.network, outgoing);
        if is_unchanged && network == state.network {
            return None;
        }
        let history = match history {
            Cow::Borrowed(_) => state.history.clone(),
            Cow::Owned(history) => Fingerprinted::new(history),
        };
        let used = used_after(state, action, &state.server(id).node);
        Some(ClusterState {
            servers,
            network,
            used,
            history,
        })
    }

    fn crash(&self, state: &ClusterState, action: Transition, id: NodeId, written: usize) -> Option<ClusterState> {
        let server = state.server(id);
        let next = self.state_after(
            state,
            action,
            server.crash(written),
            Cow::Borrowed(&*state.history),
            &[],
        )?;
        if written < server.writes.len() {
            self.seen.lost_write.store(true, Ordering::Relaxed);
        }
        if written > 0 {
            self.seen.hidden_write.store(true, Ordering::Relaxed);
        }
        Some(next)
    }

    /// The network after a server has sent messages or changed its state.
    fn network_after(
        &self,
        servers: &[SharedServer],
        network: &Arc<SentMessages>,
        outgoing: &[Envelope],
    ) -> Arc<SentMessages> {
        let mut network = Arc::clone(network);
        for &message in outgoing {
            if !network.contains(message) {
                Arc::make_mut(&mut network).send(message);
            }
        }
        let is_dead = |envelope: Envelope| {
            let receiver = &servers[server_slot(envelope.to())];
            self.removes_dead && envelope.is_dead(&receiver.node, &receiver.disk)
        };
        if network.iter().any(is_dead) {
            Arc::make_mut(&mut network).retain(|envelope| !is_dead(envelope));
        }
        network
    }

    /// The last server that can act now. Servers that have not acted are alike if the bound does not name them, so it
    /// is enough if the first of them acts.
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
            Role::Follower(follower) if follower.waits_to_stand => true,
            _ => state.used.timeouts < self.bound.timeouts,
        }
    }

    fn request(&self, state: &ClusterState) -> Input<u64> {
        let number = state.used.requests;
        match &self.bound.requests[usize::from(number)] {
            LeaderRequest::Write => Input::Propose(u64::from(number) + 1),
            LeaderRequest::Members(change) => Input::ChangeMembers(change.clone()),
            LeaderRequest::Transfer(to) => Input::TransferLeadership { to: *to },
            LeaderRequest::Read => Input::Read {
                id: ReadId(u64::from(number)),
                mode: ReadMode::ReadIndex,
            },
        }
    }

    /// Notes what an effect shows to be covered. `before` is the node before the call.
    fn record_coverage(&self, before: &Node<u64>, effect: &Effect<u64>) {
        let seen = &self.seen;
        let was_told_to_campaign = || before.candidate_state().is_some_and(|candidate| candidate.transfer);
        let flag = match effect {
            Effect::Restore { snapshot } if snapshot.configuration != self.bound.initial_members() => {
                seen.snapshot.store(true, Ordering::Relaxed);
                &seen.snapshot_with_new_members
            }
            Effect::Restore { .. } => &seen.snapshot,
            Effect::Because(Reason::PreVoteGranted { .. }) => &seen.pre_vote_granted,
            Effect::Because(Reason::PreVoteDenied { .. }) => &seen.pre_vote_denied,
            Effect::Because(Reason::Elected { .. }) if was_told_to_campaign() => &seen.successor_elected,
            _ => return,
        };
        flag.store(true, Ordering::Relaxed);
    }

    /// Notes if a message still has an effect when it arrives a second time.
    fn record_duplicate(&self, next: &ClusterState, action: Transition) {
        if let Transition::Arrival(_) = action
            && !self.seen.duplicated.load(Ordering::Relaxed)
            && self.act(next, action, None, &mut |_, _| {}).is_some()
        {
            self.seen.duplicated.store(true, Ordering::Relaxed);
        }
    }
}

fn compaction(state: &ClusterState, id: NodeId) -> Input<u64> {
    Input::Compact {
        index: state.server(id).node.commit_index(),
        data: Vec::new(),
    }
}

/// The used part of the bound after an action.
fn used_after(state: &ClusterState, action: Transition, before: &Node<u64>) -> BoundUsage {
    let mut used = state.used;
    match (action, before.role()) {
        (Transition::Timer(_), Role::Leader(_)) => used.heartbeats += 1,
        // The delay of a two-stage election belongs to the timeout before it.
        (Transition::Timer(_), Role::Follower(follower)) if follower.waits_to_stand => {}
        (Transition::Timer(_), _) => used.timeouts += 1,
        (Transition::Compact(_), _) => used.compactions += 1,
        (Transition::Request(_), _) => used.requests += 1,
        (Transition::Crash { .. }, _) => used.crashes += 1,
        (Transition::Arrival(_) | Transition::Durable(_), _) => {}
    }
    used.last_actor = used.last_actor.max(before.id().0);
    used
}

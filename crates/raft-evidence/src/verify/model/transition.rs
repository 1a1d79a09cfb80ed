//! The model checker's transition function: computes the cluster's state after an action, such as a message's arrival.
//!
//! An action affects one server, which is cloned so that its real Raft node can run. The next state shares the other
//! servers with the previous state. If they are unchanged, it also shares the network and the *history*: what an
//! outside observer remembers in order to check safety, such as the committed entries.
//!
//! The flags in `self.seen` are not part of a state. They record which rare situations the search has covered.

use std::borrow::Cow;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use raft_core::{Effect, Index, Input, Message, MissingRules, Node, NodeId, ReadId, ReadMode, Role};

use super::observer::{record_effect, record_log_change};
use super::{ClusterModel, Transition};
use crate::verify::bound::LeaderRequest;
use crate::verify::fingerprint::Fingerprinted;
use crate::verify::network::{Envelope, SentMessages};
use crate::verify::server::{CallContext, ModelServer, SharedServer};
use crate::verify::state::{BoundUsage, ClusterState, ObservedPast, server_slot};

impl ClusterModel {
    /// Returns the state after an action, or `None` if nothing changes or the node refuses the request.
    ///
    /// `observe` is called for each effect other than a write or a message. `missing_rules` collects the switched-off
    /// Raft rules that affected the action, to explain a counterexample.
    pub(in crate::verify) fn apply_action(
        &self,
        state: &ClusterState,
        action: Transition,
        missing_rules: Option<&mut Vec<MissingRules<u64>>>,
        observe: &mut dyn FnMut(&Node<u64>, &Effect<u64>),
    ) -> Option<ClusterState> {
        // Find the server that acts, and the input for its node. Timers and disks have their own methods below.
        let (id, input) = match action {
            Transition::Timer(id) | Transition::Durable(id) => (id, None),
            Transition::Crash { server, written } => return self.state_after_crash(state, server, written),
            Transition::Arrival(envelope) => {
                let message = self.messages.message(envelope);
                (message.to, Some(Input::Message(message)))
            }
            Transition::Compact(id) => (id, Some(compaction_input(state, id))),
            Transition::Request(id) => (id, Some(self.next_request(state))),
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
        if let Some(input) = input {
            after.step(input, &mut context);
        } else if matches!(action, Transition::Timer(_)) {
            after.tick(&mut context);
        } else {
            after.persist(&mut context);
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

    /// Assembles the next state from the `server` that has acted and the messages that it has sent. Returns `None` if
    /// both the server and the network are unchanged.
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
        // Most repeated messages change nothing, and comparing a server is cheaper than hashing it for a fingerprint.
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

    /// Crashes and restarts a server. Only the first `written` of its pending writes reach the disk.
    fn state_after_crash(&self, state: &ClusterState, id: NodeId, written: usize) -> Option<ClusterState> {
        let action = Transition::Crash { server: id, written };
        let server = state.server(id);
        let restarted = server.crash(written);
        let next = self.state_after(state, action, restarted, Cow::Borrowed(&*state.history), &[])?;

        if written < server.writes.len() {
            self.seen.lost_write.store(true, Ordering::Relaxed);
        }
        // A write is hidden if it has reached the disk without the server learning of it.
        if written > 0 {
            self.seen.hidden_write.store(true, Ordering::Relaxed);
        }
        Some(next)
    }

    /// Adds the outgoing messages to the network, and removes the *dead* ones, which can never affect their receiver
    /// again. Delivery does not remove a message, because it may arrive any number of times.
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

    /// The next of the search's fixed list of requests. Its position in the list makes each write and read unique.
    fn next_request(&self, state: &ClusterState) -> Input<u64> {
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
}

fn compaction_input(state: &ClusterState, id: NodeId) -> Input<u64> {
    Input::Compact {
        index: state.server(id).node.commit_index(),
        data: Vec::new(),
    }
}

/// Counts an action against the run's limits on timeouts, crashes and so on. `before` is the node that acts.
fn used_after(state: &ClusterState, action: Transition, before: &Node<u64>) -> BoundUsage {
    let mut used = state.used;
    match (action, before.role()) {
        (Transition::Timer(_), Role::Leader(_)) => used.heartbeats += 1,
        // In a two-stage election, a follower times out and then waits before it campaigns. That counts only once.
        (Transition::Timer(_), Role::Follower(follower)) if follower.waits_to_campaign => {}
        (Transition::Timer(_), _) => used.timeouts += 1,
        (Transition::Compact(_), _) => used.compactions += 1,
        (Transition::Request(_), _) => used.requests += 1,
        (Transition::Crash { .. }, _) => used.crashes += 1,
        (Transition::Arrival(_) | Transition::Durable(_), _) => {}
    }
    // Interchangeable servers take their first actions in ID order, so remember the highest ID that has acted.
    used.last_actor = used.last_actor.max(before.id().0);
    used
}

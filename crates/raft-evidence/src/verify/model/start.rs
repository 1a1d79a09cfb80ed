//! Builds an initial state in which S1 already leads, by running the real nodes through one ordinary election. The
//! model checker can then spend its steps on what comes after that election.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::NodeId;

use super::{ClusterModel, Transition};
use crate::verify::bound::{Bound, Start};
use crate::verify::network::Envelope;
use crate::verify::state::{BoundUsage, ClusterState};

const LEADER: NodeId = NodeId(1);

/// Elects S1, lets it announce its commit with a heartbeat, and empties the network.
pub(super) fn prepare(bound: &Bound, start: Start, state: ClusterState) -> ClusterState {
    // Use a separate model, so that these steps do not count toward the search's coverage.
    let cluster = ClusterModel::new(Bound {
        slow_disks: false,
        ..bound.clone()
    });

    // S1's timer expires twice: first for the election, and then for the heartbeat.
    let mut state = [Transition::Timer(LEADER); 2].into_iter().fold(state, |state, action| {
        let state = cluster.apply_action(&state, action, None, &mut |_, _| {});
        deliver_all(&cluster, state.expect("each prepared action has an effect"), start)
    });
    assert!(state.server(LEADER).node.leader_state().is_some(), "S1 leads");
    state.used = BoundUsage::default();
    state
}

/// Delivers each message between the servers that take part once, and loses all others.
fn deliver_all(cluster: &ClusterModel, mut state: ClusterState, start: Start) -> ClusterState {
    let mut delivered: BTreeSet<Envelope> = BTreeSet::new();
    loop {
        // A message can stay in the model's network after it arrives, so skip those already delivered.
        let next = state
            .network
            .iter()
            .find(|envelope| envelope.to().0 <= start.servers && !delivered.contains(envelope));
        let Some(envelope) = next else {
            state.network = Arc::default();
            return state;
        };
        delivered.insert(envelope);
        state = cluster
            .apply_action(&state, Transition::Arrival(envelope), None, &mut |_, _| {})
            .unwrap_or(state);
    }
}

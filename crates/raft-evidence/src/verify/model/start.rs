//! Prepared states. The real nodes reach them by one ordinary history, so that the search can spend its steps on what
//! comes after the first election.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::NodeId;

use super::{ClusterModel, Transition};
use crate::verify::bound::{Bound, Start};
use crate::verify::state::{BoundUsage, ClusterState};

const LEADER: NodeId = NodeId(1);

/// Elects S1, lets it announce its commit with a heartbeat, and empties the network.
pub(super) fn prepare(bound: &Bound, start: Start, state: ClusterState) -> ClusterState {
    // A model of its own, so that nothing of this counts as seen by the search.
    let cluster = ClusterModel::new(Bound {
        slow_disks: false,
        ..bound.clone()
    });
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
    let mut delivered = BTreeSet::new();
    loop {
        let mut arriving = state.network.iter().filter(|envelope| envelope.to().0 <= start.servers);
        let next = arriving.find(|&envelope| delivered.insert(envelope));
        drop(arriving);
        let Some(envelope) = next else {
            state.network = Arc::default();
            return state;
        };
        state = cluster
            .apply_action(&state, Transition::Arrival(envelope), None, &mut |_, _| {})
            .unwrap_or(state);
    }
}

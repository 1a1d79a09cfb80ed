//! Tests that the model's reductions save states without hiding any behavior.
//!
//! The two reductions drop *dead* messages, which can have no more effect, and skip states that differ only in the
//! servers' IDs.

use std::collections::HashSet;
use std::hash::Hash;

use raft_core::ElectionStyle;

use super::*;
use crate::verify::bound::LeaderRequest;

/// All reachable states.
fn reachable_states(cluster: &ClusterModel) -> HashSet<ClusterState> {
    let mut open = cluster.init_states();
    let mut reached: HashSet<ClusterState> = open.iter().cloned().collect();
    while let Some(state) = open.pop() {
        let next = cluster.next_states(&state).into_iter();
        for state in next.filter(|state| cluster.within_boundary(state)) {
            if reached.insert(state.clone()) {
                open.push(state);
            }
        }
    }
    reached
}

/// Explores small bounds with and without a reduction. With it there must be fewer states, but they must look the same
/// through `view`.
fn check_reduction<T: Eq + Hash>(turn_off: fn(&mut ClusterModel), view: fn(&ClusterState) -> T) {
    let views = |states: &HashSet<ClusterState>| states.iter().map(view).collect::<HashSet<T>>();
    for style in [ElectionStyle::Standard, ElectionStyle::TWO_STAGE] {
        for bound in test_bounds(style) {
            let mut cluster = ClusterModel::new(bound.clone());
            let reduced = reachable_states(&cluster);
            turn_off(&mut cluster);
            let all = reachable_states(&cluster);

            assert!(views(&reduced) == views(&all), "{bound}: something is not reached");
            assert!(reduced.len() < all.len(), "{bound}: nothing is spared");
        }
    }
}

fn test_bounds(style: ElectionStyle) -> Vec<Bound> {
    let base = Bound::new("a test", style);
    let mut bounds = vec![
        Bound {
            timeouts: 1,
            slow_disks: true,
            requests: vec![LeaderRequest::Write],
            ..base.clone()
        },
        Bound {
            timeouts: 1,
            crashes: 1,
            slow_disks: true,
            ..base.clone()
        },
        Bound { timeouts: 2, ..base },
    ];
    if std::env::var_os("SAMPLED_TESTS").is_some() {
        bounds.truncate(1);
    }
    bounds
}

#[test]
fn dead_message_removal_preserves_states() {
    check_reduction(|cluster| cluster.removes_dead = false, |state| state.servers.clone());
}

#[test]
fn symmetry_reduction_preserves_states() {
    let without_ids = |state: &ClusterState| {
        let servers = state.servers.iter().map(|server| {
            let node = &server.node;
            let votes_for_itself = node.voted_for().map(|id| id == node.id());
            let role = std::mem::discriminant(node.role());
            let logs = (node.log().clone(), server.disk.log.clone());
            let state = (
                node.current_term(),
                votes_for_itself,
                node.commit_index(),
                server.writes.len(),
            );
            Fingerprinted::new((role, logs, state)).fingerprint()
        });
        let mut servers: Vec<u64> = servers.collect();
        servers.sort_unstable();
        (servers, state.network.iter().count())
    };
    check_reduction(|cluster| cluster.is_symmetric = false, without_ids);
}

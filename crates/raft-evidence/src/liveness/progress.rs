//! Measures whether a cluster is getting work done, even if it has not committed a new entry yet.

use raft_core::Role;
use raft_sim::{Server, World};

/// How much work the cluster has done. Servers that are far behind may have to catch up before anything else is
/// committed, so catching up counts too. Values are compared field by field, in this order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Progress {
    /// The sum of the commit indexes.
    committed: u64,
    /// The bytes of the snapshots that are arriving.
    snapshot_bytes: u64,
    /// How many entries of earlier terms the leader has replicated. It commits nothing until a majority has them all
    /// (§5.4.2). Entries of its own term do not count, because a leader that never commits still gets more of them.
    inherited: u64,
}

impl Progress {
    pub(super) fn of(world: &World) -> Progress {
        let nodes = || world.running_nodes();
        let leader = world.leader().and_then(|leader| world.node_of(leader));
        Progress {
            committed: nodes().map(|node| node.commit_index().0).sum(),
            snapshot_bytes: nodes().map(raft_core::Node::snapshot_bytes_received).sum(),
            inherited: leader.map_or(0, inherited_entries_replicated),
        }
    }
}

/// The sum of the followers' match indexes, each counted only up to the leader's last uncommitted entry of an earlier
/// term.
fn inherited_entries_replicated(node: &raft_core::Node<raft_sim::kv::Command>) -> u64 {
    let Role::Leader(leader) = node.role() else { return 0 };
    let uncommitted = node.log().iter_from(node.commit_index().next());
    let inherited = uncommitted.take_while(|(_, entry)| entry.term < node.current_term());
    let Some((last, _)) = inherited.last() else { return 0 };
    leader.progress.values().map(|peer| peer.match_index.min(last).0).sum()
}

/// Whether there is a leader that has committed all its entries and accepts new ones.
pub(super) fn is_idle(world: &World) -> bool {
    let leader = world.leader().and_then(|leader| world.server(leader));
    let Some(node) = leader.filter(|leader| leader.is_active()).and_then(Server::node) else {
        return false;
    };
    let is_handing_over = matches!(node.role(), Role::Leader(leader) if leader.transfer.is_some());
    node.commit_index() == node.log().last_index() && !is_handing_over
}

//! Compares a server's memory with the contents of its disk. The page relies on the node's and the simulator's
//! bookkeeping of what is durable, so this file must not.

use raft_core::{Index, Node, NodeId, Term};
use raft_sim::{Disk, Server, kv};

use super::Cluster;

/// What a node has in memory but not on disk.
#[derive(Clone, Copy)]
pub(crate) struct Unsaved {
    /// The last of the node's entries that is also on disk.
    pub(crate) last_saved: Index,
    pub(crate) last_in_memory: Index,
    pub(crate) term: Option<Term>,
    pub(crate) vote: Option<NodeId>,
}

impl Cluster {
    pub(crate) fn disk(&self, id: NodeId) -> Option<&Disk> {
        self.world.server(id).map(Server::disk)
    }

    /// Compares a node, which may be from an earlier moment, with its server's disk.
    pub(crate) fn unsaved(&self, node: &Node<kv::Command>) -> Unsaved {
        let disk = self.disk(node.id()).expect("every node has a disk").stable();
        let is_saved = |index| {
            // A snapshot keeps no terms of single entries, but holds only committed ones.
            let term = node.log().term_at(index).or_else(|| self.committed().term_at(index));
            index <= disk.snapshot.last.index || (term.is_some() && term == disk.log.term_at(index))
        };
        let last_in_memory = node.log().last_index();
        let last_saved = (1..=last_in_memory.0).map(Index).rfind(|&index| is_saved(index));

        let is_term_saved = disk.hard_state.current_term == node.current_term();
        let is_vote_saved = is_term_saved && disk.hard_state.voted_for == node.voted_for();
        Unsaved {
            last_saved: last_saved.unwrap_or_default(),
            last_in_memory,
            term: (!is_term_saved).then(|| node.current_term()),
            vote: if is_vote_saved { None } else { node.voted_for() },
        }
    }
}

//! Facts about the servers' logs and what is committed.
//!
//! A `Position` identifies an entry by its index and term. A crashed server's log is the one on its disk, and its
//! commit index and snapshot index count as 0.

use raft_core::{Index, Log, Node, NodeId, Payload, Position, Term};
use raft_sim::{Server, kv};

use super::Cluster;

impl Cluster {
    pub(crate) fn log(&self, id: NodeId) -> Option<&Log<kv::Command>> {
        self.world.server(id).map(Server::log)
    }

    /// Every entry that has been committed, as recorded by the simulator's property checker.
    pub(crate) fn committed(&self) -> &Log<kv::Command> {
        self.world.properties().expect("properties are checked").committed()
    }

    pub(crate) fn last_position(&self, id: NodeId) -> Position {
        self.log(id).map(Log::last_position).unwrap_or_default()
    }

    pub(crate) fn term_at(&self, id: NodeId, index: Index) -> Option<Term> {
        self.log(id)?.term_at(index)
    }

    pub(crate) fn payload(&self, id: NodeId, index: Index) -> Option<&Payload<kv::Command>> {
        Some(&self.log(id)?.get(index)?.payload)
    }

    pub(crate) fn is_member_change(&self, id: NodeId, index: Index) -> bool {
        matches!(self.payload(id, index), Some(Payload::Configuration(_)))
    }

    pub(crate) fn commit_index(&self, id: NodeId) -> Index {
        self.node(id).map_or(Index(0), Node::commit_index)
    }

    /// Whether a leader has yet to commit an entry from its own term.
    pub(crate) fn awaits_first_commit(&self, id: NodeId) -> bool {
        self.leads(id) && self.term_at(id, self.commit_index(id)) != Some(self.term(id))
    }

    pub(crate) fn snapshot_index(&self, id: NodeId) -> Index {
        self.node(id).map_or(Index(0), |node| node.snapshot().last.index)
    }

    pub(crate) fn has_entry(&self, id: NodeId, entry: Position) -> bool {
        self.term_at(id, entry.index) == Some(entry.term)
    }

    /// Whether the property checker or any server regards an entry as committed. They can disagree if a rule is off.
    pub(crate) fn is_entry_committed(&self, entry: Position) -> bool {
        self.committed().term_at(entry.index) == Some(entry.term)
            || self.any(|id| self.has_entry(id, entry) && entry.index <= self.commit_index(id))
    }

    pub(crate) fn has_compacted(&self, id: NodeId, index: Index) -> bool {
        self.log(id).is_some_and(|log| index < log.first_index())
    }

    /// Whether a server has an entry on its disk, or has a snapshot of it.
    pub(crate) fn stores(&self, id: NodeId, entry: Position) -> bool {
        if self.has_compacted(id, entry.index) {
            let disk = self.world.server(id).map(|server| server.disk().stable());
            let is_saved = disk.is_some_and(|disk| {
                entry.index <= disk.snapshot.last.index || disk.log.term_at(entry.index) == Some(entry.term)
            });
            // A snapshot keeps no terms of single entries, but holds only committed ones.
            is_saved && self.committed().term_at(entry.index) == Some(entry.term)
        } else {
            // A paused node has not learned of the writes that finished during its pause, so ask its disk instead.
            let is_written = match self.node(id) {
                Some(node) if !self.world.is_paused(id) => entry.index <= node.durable_index(),
                _ => self.world.has_on_disk(id, entry.index, entry.term),
            };
            self.has_entry(id, entry) && is_written
        }
    }

    /// Whether a server's disk has the entry that `leader` has at an index.
    pub(crate) fn has_copy(&self, id: NodeId, leader: NodeId, index: Index) -> bool {
        self.world
            .has_on_disk(id, index, self.term_at(leader, index).unwrap_or_default())
    }
}

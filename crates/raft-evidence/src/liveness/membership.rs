//! Follows the committed log to know which servers are members, and which have been removed.

use std::collections::BTreeMap;

use raft_core::{Configuration, Index, Payload};
use raft_sim::{NodeId, World};

#[derive(Clone, Debug, Default)]
pub(super) struct Membership {
    /// The last committed configuration.
    pub(super) committed: Configuration,
    /// The last committed entry that `search_committed` has read, or 0 if it has read none.
    pub(super) searched_up_to: Index,
    /// For each former member, the index of the committed entry that removed it.
    pub(super) removed_at: BTreeMap<NodeId, Index>,
    /// Like `removed_at`, but it keeps the servers that have been added again.
    pub(super) last_removed_at: BTreeMap<NodeId, Index>,
}

impl Membership {
    /// Whether the server is in any configuration that can be in force.
    pub(super) fn is_member(&self, world: &World, id: NodeId) -> bool {
        self.configurations(world)
            .any(|configuration| configuration.contains(id))
    }

    /// The last committed configuration, and all later ones in the logs of running servers. Any of them can be in
    /// force.
    pub(super) fn configurations<'a>(&'a self, world: &'a World) -> impl Iterator<Item = &'a Configuration> {
        let logs = world.running_nodes().map(raft_core::Node::log);
        let later = logs.flat_map(|log| log.iter_from(self.searched_up_to.next()));
        let later = later.filter_map(|(_, entry)| match &entry.payload {
            Payload::Configuration(configuration) => Some(configuration),
            Payload::Command(_) | Payload::NoOp => None,
        });
        std::iter::once(&self.committed).chain(later)
    }

    /// Searches the newly committed entries for a configuration.
    pub(super) fn search_committed(&mut self, world: &World) {
        if self.searched_up_to == Index(0) {
            self.committed = Configuration::new((1..=world.config().servers).map(NodeId));
        }
        let committed = world.properties().expect("the world checks its properties").committed();
        for (index, entry) in committed.iter_from(self.searched_up_to.next()) {
            if let Payload::Configuration(configuration) = &entry.payload {
                let gone = self.committed.members().filter(|&id| !configuration.contains(id));
                self.removed_at.extend(gone.map(|id| (id, index)));
                self.last_removed_at.extend(&self.removed_at);
                self.removed_at.retain(|&id, _| !configuration.contains(id));
                self.committed = configuration.clone();
            }
            self.searched_up_to = index;
        }
    }
}

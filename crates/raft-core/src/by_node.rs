//! A small map from servers to values.

use alloc::vec::Vec;

use crate::NodeId;

/// A map from server IDs to values, sorted by ID. A cluster is small, so one sorted list is faster than a tree and can
/// be cloned in one piece.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ByNode<V> {
    list: Vec<(NodeId, V)>,
}

impl<V> Default for ByNode<V> {
    fn default() -> Self {
        ByNode { list: Vec::new() }
    }
}

impl<V> ByNode<V> {
    /// Creates an empty map.
    #[must_use]
    pub fn new() -> ByNode<V> {
        ByNode::default()
    }

    /// Returns a server's value.
    #[must_use]
    pub fn get(&self, id: NodeId) -> Option<&V> {
        self.slot(id).map(|slot| &self.list[slot].1)
    }

    /// Returns a mutable reference to a server's value.
    #[must_use]
    pub fn get_mut(&mut self, id: NodeId) -> Option<&mut V> {
        self.slot(id).map(|slot| &mut self.list[slot].1)
    }

    /// A server's position in the list.
    fn slot(&self, id: NodeId) -> Option<usize> {
        id.find_in(&self.list, |(id, _)| *id)
    }

    /// Whether the map has a value for a server.
    #[must_use]
    pub fn contains(&self, id: NodeId) -> bool {
        self.get(id).is_some()
    }

    /// Inserts a value unless the server already has one. Returns whether it was inserted.
    pub fn insert_if_new(&mut self, id: NodeId, value: V) -> bool {
        let slot = self.list.partition_point(|(other, _)| *other < id);
        let is_new = self.list.get(slot).is_none_or(|(other, _)| *other != id);
        if is_new {
            self.list.insert(slot, (id, value));
        }
        is_new
    }

    /// Inserts a value, replacing the old one if there is one.
    pub fn insert(&mut self, id: NodeId, value: V) {
        match self.get_mut(id) {
            Some(known) => *known = value,
            None => {
                self.insert_if_new(id, value);
            }
        }
    }

    /// Removes all servers for which `keep` is false.
    pub fn retain(&mut self, keep: impl Fn(NodeId) -> bool) {
        self.list.retain(|(id, _)| keep(*id));
    }

    /// The server with the lowest ID.
    #[must_use]
    pub fn first(&self) -> Option<NodeId> {
        self.list.first().map(|(id, _)| *id)
    }

    /// The server with the next higher ID. With [`first`](ByNode::first), a loop can visit all servers while it changes
    /// the map.
    #[must_use]
    pub fn after(&self, id: NodeId) -> Option<NodeId> {
        self.list.iter().map(|(other, _)| *other).find(|other| *other > id)
    }

    /// Iterates over the servers and their values, in ID order.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &V)> {
        self.list.iter().map(|(id, value)| (*id, value))
    }

    /// Iterates over the servers and mutable references to their values, in ID order.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (NodeId, &mut V)> {
        self.list.iter_mut().map(|(id, value)| (*id, value))
    }

    /// Iterates over the values, in ID order.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.list.iter().map(|(_, value)| value)
    }

    /// Iterates over mutable references to the values, in ID order.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.list.iter_mut().map(|(_, value)| value)
    }
}

impl<V> FromIterator<(NodeId, V)> for ByNode<V> {
    fn from_iter<I: IntoIterator<Item = (NodeId, V)>>(pairs: I) -> Self {
        let mut map = ByNode::new();
        for (id, value) in pairs {
            map.insert_if_new(id, value);
        }
        map
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agrees_with_a_btree_map() {
        let mut random = crate::Random::new(3);
        let mut map = ByNode::new();
        let mut tree = alloc::collections::BTreeMap::new();
        for step in 0..200 {
            let id = NodeId(random.between(0, 20));
            assert_eq!(map.insert_if_new(id, step), !tree.contains_key(&id));
            tree.entry(id).or_insert(step);
            let probe = NodeId(random.between(0, 21));
            assert_eq!(map.get(probe), tree.get(&probe));
            assert_eq!(map.get_mut(probe), tree.get_mut(&probe));
            assert_eq!(map.contains(probe), tree.contains_key(&probe));
        }
        assert!(map.iter().eq(tree.iter().map(|(id, value)| (*id, value))));
        assert_eq!(map, tree.into_iter().collect());
    }
}

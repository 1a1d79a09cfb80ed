//! A small map, stored as a sorted list.

use std::borrow::Borrow;

/// A cluster's maps are small, so a sorted list is faster than a tree and can be cloned in one piece.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SortedMap<K, V> {
    list: Vec<(K, V)>,
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        SortedMap { list: Vec::new() }
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    /// The key's position, or the position at which it would be inserted.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        self.list.binary_search_by(|(other, _)| other.borrow().cmp(key))
    }

    pub(crate) fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.find(key).ok().map(|position| &self.list[position].1)
    }

    pub(crate) fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.find(key).ok().map(|position| &mut self.list[position].1)
    }

    /// The value for `key`, which is first inserted if it is missing.
    pub(crate) fn get_or_insert_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        let position = self.find(&key).unwrap_or_else(|position| {
            self.list.insert(position, (key, value()));
            position
        });
        &mut self.list[position].1
    }

    /// Inserts a value, replacing the old one if there is one.
    pub(crate) fn insert(&mut self, key: K, value: V) {
        match self.find(&key) {
            Ok(position) => self.list[position].1 = value,
            Err(position) => self.list.insert(position, (key, value)),
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.list.len()
    }

    /// Iterates in key order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.list.iter().map(|(key, value)| (key, value))
    }

    /// Lets `keep` modify each value and removes those for which it returns false.
    pub(crate) fn retain(&mut self, mut keep: impl FnMut(&mut V) -> bool) {
        self.list.retain_mut(|(_, value)| keep(value));
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use raft_core::Random;

    use super::*;

    #[test]
    fn agrees_with_a_tree() {
        let mut random = Random::new(3);
        let mut map = SortedMap::default();
        let mut tree = BTreeMap::new();
        for step in 0..500 {
            let key = random.between(0, 40);
            match random.between(0, 9) {
                0 => {
                    map.retain(|value| *value % 3 > 0);
                    tree.retain(|_, value| *value % 3 > 0);
                }
                1..5 => {
                    let known = *map.get_or_insert_with(key, || step);
                    assert_eq!(known, *tree.entry(key).or_insert(step));
                }
                _ => {
                    map.insert(key, step);
                    tree.insert(key, step);
                }
            }
            let probe = random.between(0, 41);
            assert_eq!(map.get(&probe), tree.get(&probe));
            assert_eq!(map.get_mut(&probe), tree.get_mut(&probe));
            assert!(map.iter().eq(tree.iter()));
            assert_eq!(map.len(), tree.len());
        }
    }
}

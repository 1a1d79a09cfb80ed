//! Keys for the visible items of a long list, chosen so that Yew reuses their elements.

use std::cell::Cell;

/// Assigns one of `count` keys to each of `count` consecutive items.
///
/// When the list scrolls a little, the items that appear get the keys of those that disappear, and all others keep
/// theirs. When it jumps by half of its length or more, every element keeps its place and shows another item. So no
/// element is created or moved unnecessarily.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct RecycledKeys {
    first: u64,
    count: u64,
    /// The key of item 0, if it were visible.
    offset: u64,
}

impl RecycledKeys {
    /// The keys after the list has changed to these items.
    pub(crate) fn moved_to(self, first: u64, count: u64) -> RecycledKeys {
        let count = count.max(1);
        let offset = if count != self.count {
            0
        } else if first.abs_diff(self.first) < count.div_ceil(2) {
            self.offset
        } else {
            (self.first + self.offset + count - first % count) % count
        };
        RecycledKeys { first, count, offset }
    }

    /// Replaces the keys in a cell by those for these items, and returns them.
    pub(crate) fn update(cell: &Cell<RecycledKeys>, first: u64, count: u64) -> RecycledKeys {
        cell.set(cell.get().moved_to(first, count));
        cell.get()
    }

    pub(crate) fn key(self, item: u64) -> u64 {
        (item + self.offset) % self.count.max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all_keys(keys: RecycledKeys) -> Vec<u64> {
        (keys.first..keys.first + keys.count)
            .map(|item| keys.key(item))
            .collect()
    }

    #[test]
    fn new_items_reuse_the_keys_of_removed_items() {
        let start = RecycledKeys::default().moved_to(0, 5);
        assert_eq!(all_keys(start), [0, 1, 2, 3, 4]);
        let later = start.moved_to(2, 5);
        assert_eq!(all_keys(later), [2, 3, 4, 0, 1]);
        assert_eq!(all_keys(later.moved_to(1, 5)), [1, 2, 3, 4, 0]);
    }

    #[test]
    fn a_jump_keeps_the_order_of_keys() {
        let mut keys = RecycledKeys::default().moved_to(3, 5);
        for first in [1_000, 17, 0, 4, 999] {
            let before = all_keys(keys);
            keys = keys.moved_to(first, 5);
            assert_eq!(all_keys(keys), before, "to {first}");
        }
    }

    #[test]
    fn keys_are_unique() {
        let mut keys = RecycledKeys::default();
        for (first, count) in [
            (0, 0),
            (0, 3),
            (1, 3),
            (1, 4),
            (9, 4),
            (8, 4),
            (8, 7),
            (80, 7),
            (82, 7),
            (2, 2),
        ] {
            keys = keys.moved_to(first, count);
            let mut sorted = all_keys(keys);
            sorted.sort_unstable();
            assert!(sorted.iter().copied().eq(0..keys.count), "{keys:?}");
        }
    }
}

//! The `key` attributes for the visible items of a long list, chosen so that Yew reuses their elements.

use std::cell::Cell;

/// Assigns keys to `count` consecutive items.
///
/// When the list scrolls a little or changes its length, every item keeps its key, and therefore its element and the
/// focus. When the list jumps by half its length or more, every element stays in place and shows another item, which is
/// cheaper than recreating them all.
///
/// For example, let items 0–9 have keys 0–9. After scrolling to items 2–11, the keys are 2–11. After a jump from there
/// to items 50–59, the keys are still 2–11.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct RecycledKeys {
    first: u64,
    count: u64,
    /// The key of item 0, if it were visible.
    offset: u64,
}

impl RecycledKeys {
    /// Returns the keys to use once the list shows `count` items starting at `first`.
    pub(crate) fn moved_to(self, first: u64, count: u64) -> RecycledKeys {
        let has_jumped = count == self.count && first.abs_diff(self.first) >= count.div_ceil(2);
        let offset = if has_jumped {
            self.key(self.first).wrapping_sub(first)
        } else {
            self.offset
        };
        RecycledKeys { first, count, offset }
    }

    /// Updates the keys in `cell` for these items and returns them.
    pub(crate) fn update(cell: &Cell<RecycledKeys>, first: u64, count: u64) -> RecycledKeys {
        cell.set(cell.get().moved_to(first, count));
        cell.get()
    }

    pub(crate) fn key(self, item: u64) -> u64 {
        item.wrapping_add(self.offset)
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
    fn an_item_keeps_its_key_when_the_list_scrolls_or_grows() {
        let mut keys = RecycledKeys::default().moved_to(500, 13).moved_to(60, 13);
        let key = keys.key(69);
        for (first, count) in [(62, 13), (44, 28), (48, 28), (60, 13)] {
            keys = keys.moved_to(first, count);
            assert_eq!(keys.key(69), key, "{count} items from {first}");
        }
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
}

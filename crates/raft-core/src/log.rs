//! The in-memory log, which is cheap to clone, truncate and append to.
//!
//! The simulator clones every node for each checkpoint, so the entries are stored in blocks that clones share. Block
//! boundaries are fixed: entries 1 to 32 form a block, then 33 to 64, and so on. This log has been compacted up to
//! entry 40 and ends with entry 100:
//!
//! ```text
//! base    blocks[0]    blocks[1]    tail
//!  40     41 ..= 64    65 ..= 96    97 ..= 100
//! ```
//!
//! Compaction shortens the first block at its start, so an entry is located by its distance from its block's end.

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::{Command, Entries, Entry, Index, Position, Term};

/// The number of entries in a block. Cloning a log copies its last block and one pointer for each of the others.
const BLOCK_LEN: u64 = 32;

/// The log of one server (§5.3). It begins after its base, the last entry that has been compacted (§7).
///
/// Clones share memory: a thousand clones of a long log cost little more than one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log<C> {
    /// The last compacted entry, or zeros if nothing has been compacted.
    base: Position,
    /// The last entry, cached because most callers need it; the base if the log is empty.
    last: Position,
    /// All blocks except the last. Block n of the whole history starts at index n * `BLOCK_LEN` + 1, and `blocks`
    /// starts with the block that holds the first entry. No block is empty, and every block is full apart from
    /// compacted entries at the start, so equal logs have equal blocks.
    blocks: Vec<Arc<Vec<Entry<C>>>>,
    /// The block that holds the last entry. It is empty only if the log is. It is not shared, so appending needs no
    /// atomic operation.
    tail: Vec<Entry<C>>,
}

impl<C> Default for Log<C> {
    fn default() -> Self {
        Log {
            base: Position::default(),
            last: Position::default(),
            blocks: Vec::new(),
            tail: Vec::new(),
        }
    }
}

impl<C> Log<C> {
    /// Creates an empty log.
    #[must_use]
    pub fn new() -> Log<C> {
        Log::default()
    }

    /// The last compacted entry, or zeros if nothing has been compacted.
    #[must_use]
    pub fn base(&self) -> Position {
        self.base
    }

    /// The index of the first entry that is, or would be, in the log.
    #[must_use]
    pub fn first_index(&self) -> Index {
        self.base.index.next()
    }

    /// The index of the last entry, or the base's index if the log is empty.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.last.index
    }

    /// The entry at `index`, if it is in the log.
    #[must_use]
    pub fn get(&self, index: Index) -> Option<&Entry<C>> {
        self.rest_of_block(index).first()
    }

    /// The last index before the tail.
    fn before_tail(&self) -> u64 {
        self.last.index.0 - self.tail.len() as u64
    }

    /// The entries from `index` to the end of its block. The slice is empty if `index` is not in the log.
    fn rest_of_block(&self, index: Index) -> &[Entry<C>] {
        // Find the entry's block, and how many entries follow it in that block.
        let (block, entries_after) = match self.last.index.0.checked_sub(index.0) {
            Some(to_last) if to_last < self.tail.len() as u64 => (&self.tail, to_last),
            _ => match self.block_of(index) {
                Some(block) => (block.as_ref(), distance_to_block_end(index)),
                None => return &[],
            },
        };
        match block.len().checked_sub(to_usize(entries_after) + 1) {
            Some(start) => &block[start..],
            None => &[], // The entry has been compacted.
        }
    }

    /// The shared block that holds `index`.
    fn block_of(&self, index: Index) -> Option<&Arc<Vec<Entry<C>>>> {
        let block_number = index.0.checked_sub(1)? / BLOCK_LEN;
        let compacted_blocks = self.base.index.0 / BLOCK_LEN;
        let slot = block_number.checked_sub(compacted_blocks)?;
        self.blocks.get(usize::try_from(slot).ok()?)
    }

    /// The term of the entry at `index`, or of the base; `None` before the base and after the last entry.
    #[must_use]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.last.index {
            return Some(self.last.term);
        }
        if index == self.base.index {
            return Some(self.base.term);
        }
        self.get(index).map(|entry| entry.term)
    }

    /// The term and index of the last entry, or of the base if the log is empty.
    #[must_use]
    pub fn last_position(&self) -> Position {
        self.last
    }

    /// The term and index of the entry at `index`, or of the base; `None` before the base and after the last entry.
    #[must_use]
    pub fn position_at(&self, index: Index) -> Option<Position> {
        let term = self.term_at(index)?;
        Some(Position { term, index })
    }

    /// The entries from `first` to the end of the log, with their indexes.
    pub fn iter_from(&self, first: Index) -> impl Iterator<Item = (Index, &Entry<C>)> {
        let first = first.max(self.first_index());
        let entries = self.slices(first, self.last.index).flatten().zip(first.0..);
        entries.map(|(entry, index)| (Index(index), entry))
    }

    /// The log's entries from `first` to `last`, one slice per block.
    pub(crate) fn slices(&self, first: Index, last: Index) -> impl Iterator<Item = &[Entry<C>]> {
        let mut yielded_until = first.previous().max(self.base.index).0;
        let last = last.min(self.last.index).0;
        core::iter::from_fn(move || {
            if yielded_until >= last {
                return None;
            }
            let rest = self.rest_of_block(Index(yielded_until + 1));
            let count = (last - yielded_until).min(rest.len() as u64);
            yielded_until += count;
            Some(&rest[..to_usize(count)])
        })
    }

    /// The last index at or before `limit` whose term is at most `term`.
    ///
    /// When the consistency check fails, both sides use this to skip a whole term at once (end of §5.3): a log that has
    /// `term` at `limit` cannot contain the entries after the returned index. For example, if this log's terms are
    /// `[1, 1, 4, 4]` and the other log has term 3 at index 4, the logs can match only up to index 2.
    #[must_use]
    pub fn last_with_term_at_most(&self, term: Term, limit: Index) -> Index {
        let mut index = limit.min(self.last_index());
        // Compacted entries are committed and therefore the same in all logs, so the search can stop there.
        while index > self.base.index && self.term_at(index).is_some_and(|mine| mine > term) {
            index = index.previous();
        }
        index
    }
}

impl<C: PartialEq> Log<C> {
    /// The last index up to which two logs have equal entries. Compacted entries count as equal. The comparison skips
    /// blocks that both logs share, so comparing a log with an earlier clone takes almost no time.
    #[must_use]
    pub fn agrees_until(&self, other: &Log<C>) -> Index {
        let last = self.last.index.min(other.last.index);
        let mut index = self.base.index.max(other.base.index);
        while index < last {
            let mine = self.rest_of_block(index.next());
            let theirs = other.rest_of_block(index.next());
            let equal = if core::ptr::eq(mine, theirs) {
                mine.len()
            } else {
                mine.iter().zip(theirs).take_while(|(one, other)| one == other).count()
            };
            index = Index(index.0 + equal as u64);
            if equal < mine.len() {
                break;
            }
        }
        index.min(last)
    }
}

impl<C: Clone> Log<C> {
    /// Appends an entry and returns its index.
    pub fn append(&mut self, entry: Entry<C>) -> Index {
        if self.last.index.0.is_multiple_of(BLOCK_LEN) {
            self.begin_block();
        }
        self.last = Position {
            term: entry.term,
            index: self.last.index.next(),
        };
        self.tail.push(entry);
        self.last.index
    }

    /// Appends these entries block by block, which is faster than one by one.
    pub(crate) fn append_all(&mut self, mut entries: impl ExactSizeIterator<Item = Entry<C>>) {
        while entries.len() > 0 {
            let used = self.last.index.0 % BLOCK_LEN;
            if used == 0 {
                self.begin_block();
            }
            let count = entries.len().min(to_usize(BLOCK_LEN - used));
            self.tail
                .extend((0..count).map(|_| entries.next().expect("the length is exact")));
            self.last = Position {
                term: self.tail[self.tail.len() - 1].term,
                index: Index(self.last.index.0 + count as u64),
            };
        }
    }

    /// Moves the tail, which must end at a block boundary, to the shared blocks.
    fn begin_block(&mut self) {
        if !self.tail.is_empty() {
            let full = core::mem::replace(&mut self.tail, Vec::with_capacity(to_usize(BLOCK_LEN)));
            self.blocks.push(Arc::new(full));
        }
    }

    /// Removes all entries after `last`.
    pub fn truncate_after(&mut self, last: Index) {
        let Some(last) = self.position_at(last.max(self.base.index)) else {
            return;
        };
        if last.index >= self.last.index {
            return;
        }

        // The block that holds the new last entry becomes the tail.
        let mut before_tail = self.before_tail();
        while before_tail >= last.index.0
            && let Some(block) = self.blocks.pop()
        {
            before_tail -= block.len() as u64;
            self.tail = Arc::unwrap_or_clone(block);
        }
        self.tail.truncate(to_usize(last.index.0 - before_tail));
        self.last = last;
    }

    /// Removes all entries up to and including `index`, which becomes the base (§7). Does nothing if the log does not
    /// contain `index`.
    pub fn compact(&mut self, index: Index) {
        let Some(base) = self.position_at(index) else {
            return;
        };
        if base.index <= self.base.index {
            return;
        }

        // Drop whole blocks, and then the start of the first block that remains.
        let kept_in_first_block = self.rest_of_block(base.index.next()).len();
        let dropped_blocks = base.index.0 / BLOCK_LEN - self.base.index.0 / BLOCK_LEN;
        self.blocks.drain(..to_usize(dropped_blocks).min(self.blocks.len()));
        self.base = base;
        let first = self.blocks.first_mut().map_or(&mut self.tail, Arc::make_mut);
        first.drain(..first.len() - kept_in_first_block);
    }

    /// Removes all entries. The log continues after `base`, the last entry in a snapshot (§7).
    pub fn reset(&mut self, base: Position) {
        self.base = base;
        self.last = base;
        self.tail.clear();
        self.blocks.clear();
    }
}

impl<C: Clone> Extend<Entry<C>> for Log<C> {
    /// Appends entries.
    fn extend<I: IntoIterator<Item = Entry<C>>>(&mut self, entries: I) {
        entries.into_iter().for_each(|entry| {
            self.append(entry);
        });
    }
}

/// How many entries follow `index` in a full block: 24 for entry 40, and 0 for entry 64. This is `-index` modulo
/// [`BLOCK_LEN`], which wrapping negation preserves because `BLOCK_LEN` divides 2^64.
fn distance_to_block_end(index: Index) -> u64 {
    index.0.wrapping_neg() % BLOCK_LEN
}

fn to_usize(count: u64) -> usize {
    usize::try_from(count).expect("a log in memory has fewer entries than there are addresses")
}

impl<C: Command> Log<C> {
    /// Copies as many entries starting at `first` as fit in `bytes_max`, but at least one if there are any.
    #[must_use]
    pub fn batch(&self, first: Index, bytes_max: u64) -> Entries<C> {
        match self.tail.last() {
            // Most batches hold only the last entry.
            Some(entry) if first == self.last.index => Entries::from(entry.clone()),
            _ => Entries::from(self.long_batch(first.max(self.first_index()), bytes_max)),
        }
    }

    fn long_batch(&self, first: Index, bytes_max: u64) -> Vec<Entry<C>> {
        // Count the entries first, because a growing vector would copy a long batch repeatedly.
        let count = self.batch_len(first, bytes_max);
        let mut batch = Vec::with_capacity(count);
        for entries in self.slices(first, Index(first.previous().0 + count as u64)) {
            batch.extend_from_slice(entries);
        }
        batch
    }

    /// How many entries starting at `first` fit in `bytes_max`, but at least one if there are any.
    fn batch_len(&self, first: Index, bytes_max: u64) -> usize {
        let mut count: usize = 0;
        let mut bytes_left = bytes_max;
        for entries in self.slices(first, self.last.index) {
            for entry in entries {
                let bytes = entry.size_bytes();
                if bytes > bytes_left {
                    return count.max(1);
                }
                bytes_left -= bytes;
                count += 1;
            }
        }
        count
    }
}

#[cfg(test)]
mod tests;

//! A server's log. A history saves a copy of every log every few thousand events, so copies share unchanged chunks.
//!
//! A log holds the IDs of entries and not their terms, because etcd's traces give only the lengths of logs. When a
//! later message reveals an entry's term, that term appears in every log with the entry, even at earlier moments.

use std::sync::Arc;

/// The number of entries in a full chunk, and so the most that are copied when a shared log changes.
const CHUNK_LEN: usize = 512;

/// An index into the history's table of entries. Two log entries can share an ID if the trace does not distinguish
/// them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryId(pub u32);

/// The entries of a log, from index 1.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    /// The index before the first known entry.
    base: u64,
    /// Every chunk except the last has `CHUNK_LEN` entries.
    chunks: Vec<Arc<Vec<EntryId>>>,
}

impl Log {
    /// The index before the first entry that the log has.
    #[must_use]
    pub fn base(&self) -> u64 {
        self.base
    }

    /// The index of the last entry; the base if there is none.
    #[must_use]
    pub fn last_index(&self) -> u64 {
        self.base + self.len() as u64
    }

    fn len(&self) -> usize {
        let last = self.chunks.last().map_or(0, |chunk| chunk.len());
        self.chunks.len().saturating_sub(1) * CHUNK_LEN + last
    }

    /// The entry at an index.
    #[must_use]
    pub fn get(&self, index: u64) -> Option<EntryId> {
        let offset = usize::try_from(index.checked_sub(self.base + 1)?).ok()?;
        self.chunks.get(offset / CHUNK_LEN)?.get(offset % CHUNK_LEN).copied()
    }

    /// The entries from an index on, each with its index.
    pub fn iter_from(&self, index: u64) -> impl Iterator<Item = (u64, EntryId)> {
        (index.max(self.base + 1)..=self.last_index()).map_while(|index| Some((index, self.get(index)?)))
    }

    /// The memory that a copy keeps in use: its list of chunks, and the chunks that no earlier copy shares.
    pub(crate) fn copy_bytes(&self) -> usize {
        let unshared = self
            .chunks
            .iter()
            .rev()
            .take_while(|chunk| Arc::strong_count(chunk) == 1);
        size_of_val(&*self.chunks) + unshared.map(|chunk| size_of_val(chunk.as_slice())).sum::<usize>()
    }

    pub(crate) fn push(&mut self, entry: EntryId) {
        match self.chunks.last_mut() {
            Some(chunk) if chunk.len() < CHUNK_LEN => Arc::make_mut(chunk).push(entry),
            _ => self.chunks.push(Arc::new(vec![entry])),
        }
    }

    /// Removes the entries after an index.
    pub(crate) fn truncate(&mut self, last: u64) {
        let len = last.saturating_sub(self.base).min(self.len() as u64) as usize;
        self.chunks.truncate(len.div_ceil(CHUNK_LEN));
        if let Some(chunk) = self.chunks.last_mut() {
            // How many entries stay in the last chunk: 1 of 513, but 512 of 1,024.
            let rest = len - (len - 1) / CHUNK_LEN * CHUNK_LEN;
            if rest < chunk.len() {
                Arc::make_mut(chunk).truncate(rest);
            }
        }
    }

    /// Forgets the entries up to an index.
    pub(crate) fn begin_after(&mut self, index: u64) {
        if index > self.base {
            let old = std::mem::take(self);
            self.base = index;
            old.iter_from(index + 1).for_each(|(_, entry)| self.push(entry));
        }
    }

    /// Forgets all entries. The next entry will have index `base + 1`.
    pub(crate) fn reset(&mut self, base: u64) {
        *self = Log {
            base,
            chunks: Vec::new(),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Compares with a plain vector, at lengths around the chunk size.
    #[test]
    fn log_matches_a_vector() {
        let mut log = Log::default();
        let mut plain: Vec<u32> = Vec::new();
        let mut copies = Vec::new();
        for round in 0..60_u32 {
            // The primes scatter the lengths over the first few chunks.
            let keep = (round as usize * 389) % (plain.len() + 1);
            log.truncate(keep as u64);
            plain.truncate(keep);
            for entry in 0..(round * 211) % 1300 {
                log.push(EntryId(entry ^ round));
                plain.push(entry ^ round);
            }
            copies.push((log.clone(), plain.clone()));
        }
        for (log, plain) in copies {
            assert_eq!(log.last_index(), plain.len() as u64);
            let entries: Vec<u32> = log.iter_from(0).map(|(_, entry)| entry.0).collect();
            assert_eq!(entries, plain);
            assert_eq!(log.get(0), None);
            assert_eq!(log.get(plain.len() as u64 + 1), None);
        }
    }

    #[test]
    fn log_starts_after_snapshot() {
        let mut log = Log::default();
        log.push(EntryId(1));
        log.reset(10);
        assert_eq!(log.base(), 10);
        assert_eq!(log.last_index(), 10);
        assert_eq!(log.get(10), None);

        log.push(EntryId(2));
        assert_eq!(log.last_index(), 11);
        assert_eq!(log.get(11), Some(EntryId(2)));

        // Truncation stops at the base.
        log.truncate(3);
        assert_eq!(log.last_index(), 10);
    }
}

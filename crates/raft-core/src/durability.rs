//! Tracks which writes have been issued, which are durable, and how much of the log is therefore durable.
//!
//! The durable index can fall as well as rise. Suppose that write 1 holds entries 3 to 5, and write 2 then replaces
//! everything from entry 4 on. When write 1 becomes durable, only entry 3 counts, because the entries 4 and 5 on the
//! disk are no longer those in the log.
//!
//! A crash during a truncation can leave either version of the log. An entry is therefore durable only when the latest
//! write to its index and all earlier writes are, so the durable part of the log is always a prefix.

use alloc::collections::VecDeque;

use crate::{Index, Seq};

/// Tracks a node's writes, which the host makes durable in the order in which the node issued them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Durability {
    /// The latest write issued.
    issued: Seq,
    /// The latest write known to be durable. All writes before it are durable too.
    durable: Seq,
    /// The latest write that holds a term or a vote.
    hard_state: Seq,
    /// The highest index whose latest write, and every write before it, is durable.
    durable_index: Index,
    /// The pending writes that hold entries, oldest first. Their `last` indexes never decrease.
    pending_entries: VecDeque<PendingEntries>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingEntries {
    seq: Seq,
    /// The log is durable up to this index once the write is. A later write that replaces entries lowers it.
    last: Index,
}

impl Durability {
    /// On startup, everything that was read from the disk is durable.
    pub(crate) fn new(last_index: Index) -> Durability {
        Durability {
            issued: Seq(0),
            durable: Seq(0),
            hard_state: Seq(0),
            durable_index: last_index,
            pending_entries: VecDeque::new(),
        }
    }

    /// Issues the next write. `entries` holds the first and the last index of its entries, if it has any.
    pub(crate) fn issue(&mut self, entries: Option<(Index, Index)>) -> Seq {
        self.issued = self.issued.next();
        if let Some((first, last)) = entries {
            let written_until = self
                .pending_entries
                .back()
                .map_or(self.durable_index, |pending| pending.last);
            if first <= written_until {
                self.truncate_after(first.previous());
            }
            self.pending_entries
                .push_back(PendingEntries { seq: self.issued, last });
        }
        self.issued
    }

    /// Stops counting the entries after `kept`, in both durable and pending writes, because they are being replaced.
    fn truncate_after(&mut self, kept: Index) {
        self.durable_index = self.durable_index.min(kept);
        for pending in &mut self.pending_entries {
            pending.last = pending.last.min(kept);
        }
    }

    /// Records that a snapshot has replaced the whole log. Nothing is certain to survive a crash until the snapshot's
    /// write, which is the next one issued, is durable.
    pub(crate) fn log_replaced(&mut self, last_index: Index) {
        self.durable_index = Index(0);
        self.pending_entries.clear();
        self.pending_entries.push_back(PendingEntries {
            seq: self.issued.next(),
            last: last_index,
        });
    }

    /// Records that `seq` and every write before it are durable.
    pub(crate) fn persisted(&mut self, seq: Seq) {
        self.durable = self.durable.max(seq);
        // One sync usually covers all writes.
        if self.durable == self.issued
            && let Some(&PendingEntries { last, .. }) = self.pending_entries.back()
        {
            self.durable_index = self.durable_index.max(last);
            return self.pending_entries.clear();
        }
        while let Some(&PendingEntries { seq: oldest, last }) = self.pending_entries.front()
            && oldest <= self.durable
        {
            self.durable_index = self.durable_index.max(last);
            self.pending_entries.pop_front();
        }
    }

    /// Renumbers the writes so that the last durable one is zero, and returns the amount subtracted. This lets a model
    /// checker treat two nodes as equal if they differ only in how many writes they have completed.
    pub(crate) fn renumber(&mut self) -> Seq {
        let subtracted = core::mem::take(&mut self.durable);
        self.issued.0 -= subtracted.0;
        for pending in &mut self.pending_entries {
            pending.seq.0 -= subtracted.0;
        }
        self.hard_state.0 = self.hard_state.0.saturating_sub(subtracted.0);
        subtracted
    }

    /// Records that the latest write holds a term or a vote.
    pub(crate) fn record_hard_state(&mut self) {
        self.hard_state = self.issued;
    }

    /// The write that holds the latest term and vote; zero if it is durable.
    pub(crate) fn pending_hard_state(&self) -> Seq {
        if self.hard_state > self.durable {
            self.hard_state
        } else {
            Seq(0)
        }
    }

    pub(crate) fn issued(&self) -> Seq {
        self.issued
    }

    pub(crate) fn durable(&self) -> Seq {
        self.durable
    }

    pub(crate) fn durable_index(&self) -> Index {
        self.durable_index
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;
    use proptest::prelude::*;

    #[test]
    fn index_written_twice_waits_for_the_second_write() {
        let mut durability = Durability::new(Index(2));
        let first = durability.issue(Some((Index(3), Index(5))));
        let second = durability.issue(Some((Index(4), Index(4))));
        assert_eq!(durability.durable_index(), Index(2));
        durability.persisted(first);
        assert_eq!(durability.durable_index(), Index(3), "4 has been written again");
        durability.persisted(second);
        assert_eq!(durability.durable_index(), Index(4), "5 is gone");
    }

    #[test]
    fn snapshot_replaces_the_durable_log() {
        let mut durability = Durability::new(Index(4));
        let entries = durability.issue(Some((Index(5), Index(6))));
        durability.log_replaced(Index(9));
        let snapshot = durability.issue(None);
        durability.persisted(entries);
        assert_eq!(durability.durable_index(), Index(0));
        let more = durability.issue(Some((Index(10), Index(10))));
        durability.persisted(snapshot);
        assert_eq!(durability.durable_index(), Index(9));
        durability.persisted(more);
        assert_eq!(durability.durable_index(), Index(10));
    }

    #[test]
    fn replaced_entries_are_no_longer_durable() {
        let mut durability = Durability::new(Index(9));
        let write = durability.issue(Some((Index(4), Index(6))));
        assert_eq!(durability.durable_index(), Index(3));
        durability.persisted(write);
        assert_eq!(durability.durable_index(), Index(6));
    }

    proptest! {
        /// The naive reference model remembers for each index the write that wrote it last.
        #[test]
        fn agrees_with_a_naive_model(steps in prop::collection::vec((any::<bool>(), 0u64..6, 1u64..4), 1..40)) {
            let mut durability = Durability::new(Index(0));
            let mut written_by: Vec<u64> = Vec::new();
            let mut issued = 0u64;
            let mut durable = 0u64;
            for (is_write, offset, count) in steps {
                if is_write {
                    // Write `count` entries after the first `offset` ones.
                    let first = offset.min(written_by.len() as u64) + 1;
                    let last = first + count - 1;
                    issued += 1;
                    written_by.truncate(usize::try_from(first - 1).unwrap());
                    written_by.resize(usize::try_from(last).unwrap(), issued);
                    prop_assert_eq!(durability.issue(Some((Index(first), Index(last)))), Seq(issued));
                } else {
                    // Make all but the last `offset` writes durable.
                    durable = durable.max(issued.saturating_sub(offset));
                    durability.persisted(Seq(durable));
                }
                let expected = written_by.iter().take_while(|&&by| by <= durable).count() as u64;
                prop_assert_eq!(durability.durable_index(), Index(expected));
            }
        }
    }
}

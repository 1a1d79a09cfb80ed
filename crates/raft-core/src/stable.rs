//! A server's persistent state, and the writes that change it.

#[cfg(feature = "serde")]
mod encoding;

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::{Configuration, Entries, Index, Log, NodeId, Position, Snapshot, Term};

/// A server's stable storage: the "persistent state" of the paper's figure 2, and the latest snapshot.
///
/// The host stores one for each server, applies each [`Write`] to it in order, and passes it to
/// [`Node::new`](crate::Node::new) at every start.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize, serde::Deserialize),
    serde(try_from = "encoding::StableParts<C>"),
    serde(bound(deserialize = "C: Clone + serde::Deserialize<'de>"))
)]
pub struct Stable<C> {
    /// The current term and the vote.
    pub hard_state: HardState,
    /// The latest snapshot. Its index is never below the base of the log.
    pub snapshot: Arc<Snapshot>,
    /// The entries that have not been compacted.
    pub log: Log<C>,
}

/// A server's current term and vote, which are written together because a vote belongs to its term (§5.2).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct HardState {
    /// The latest term the server has seen. It starts at zero and never decreases.
    pub current_term: Term,
    /// The candidate that received the server's vote in this term.
    pub voted_for: Option<NodeId>,
}

/// One write to stable storage, which the host must perform atomically.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Write<C> {
    /// The new term and vote, if they changed.
    pub hard_state: Option<HardState>,
    /// The new snapshot, if there is one. It is written before the entries.
    pub snapshot: Option<SnapshotWrite>,
    /// The new entries at the end of the log, if the log has changed.
    pub suffix: Option<Suffix<C>>,
}

impl<C> Default for Write<C> {
    /// An empty write.
    fn default() -> Self {
        Write {
            hard_state: None,
            snapshot: None,
            suffix: None,
        }
    }
}

impl<C> Write<C> {
    /// Whether the write changes nothing.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.hard_state.is_none() && self.snapshot.is_none() && self.suffix.is_none()
    }
}

/// A new snapshot, and which log entries to keep.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SnapshotWrite {
    /// The snapshot to store.
    pub snapshot: Arc<Snapshot>,
    /// The new base of the log: the entries after it are kept. `None` removes all entries; the log then begins after
    /// the snapshot.
    pub keep_after: Option<Index>,
}

/// Entries that replace everything in the log from `first_index` on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Suffix<C> {
    /// The index of the first entry. Stored entries from here on are removed first.
    pub first_index: Index,
    /// The entries, in order.
    pub entries: Entries<C>,
}

impl<C> Stable<C> {
    /// Creates the storage for a server that has never run, in a cluster with this configuration. A server that joins a
    /// running cluster starts with the default configuration, which has no members.
    #[must_use]
    pub fn new(configuration: Configuration) -> Stable<C> {
        Stable {
            hard_state: HardState::default(),
            snapshot: Arc::new(Snapshot {
                last: Position::default(),
                configuration,
                data: Vec::new(),
            }),
            log: Log::new(),
        }
    }
}

impl<C: Clone> Stable<C> {
    /// Applies one write.
    pub fn write(&mut self, write: Write<C>) {
        if let Some(hard_state) = write.hard_state {
            self.hard_state = hard_state;
        }
        if let Some(snapshot) = write.snapshot {
            self.write_snapshot(snapshot);
        }
        if let Some(suffix) = write.suffix {
            if suffix.first_index <= self.log.last_index() {
                self.log.truncate_after(suffix.first_index.previous());
            }
            suffix.entries.append_to(&mut self.log);
        }
    }

    fn write_snapshot(&mut self, SnapshotWrite { snapshot, keep_after }: SnapshotWrite) {
        match keep_after {
            Some(index) => self.log.compact(index),
            None => self.log.reset(snapshot.last),
        }
        self.snapshot = snapshot;
    }
}

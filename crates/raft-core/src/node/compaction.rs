//! Log compaction (§7): replacing the start of the log with a snapshot that the host has taken.
//!
//! The log's *base* is the last entry removed. It can be lower than the snapshot's last entry, because a follower that
//! is a little behind catches up faster from entries than from a snapshot. Removed entries may also stay in memory for
//! a while, in the [`reserve`](super::reserve).
//!
//! Snapshots are for followers that have been away, which means silent for an election timeout, even through message
//! loss. A leader keeps the entries that any other follower lacks, up to the largest of a snapshot's size,
//! `uncommitted_bytes_max` and 64 KiB. The reserve has the same limit.

use alloc::sync::Arc;
use alloc::vec::Vec;

use super::{Node, configurations};
use crate::role::Role;
use crate::{Command, Index, Instant, ProgressState, Reason, Retention, Sink, Snapshot, SnapshotWrite};

/// A leader can always keep this many bytes of entries for its followers.
const KEPT_BYTES_MIN: u64 = 64 * 1024;

/// The entries kept for a follower are measured again once their number has grown by about one part in this many.
const MEASURE_GROWTH_DIVISOR: u64 = 32;

impl<C: Command> Node<C> {
    /// Compacts the log like [`Input::Compact`](crate::Input::Compact), with a choice of which entries to keep. `data`
    /// is the state machine after the entry at `index`.
    ///
    /// # Panics
    ///
    /// Panics if that entry has not been applied.
    pub fn compact(
        &mut self,
        now: Instant,
        index: Index,
        data: Vec<u8>,
        retention: Retention,
        effects: &mut impl Sink<C>,
    ) {
        assert!(
            index <= self.commit_index,
            "the host compacted up to {index}, but only the entries up to {} are applied",
            self.commit_index
        );
        let Some(last) = self.log.position_at(index) else {
            return;
        };
        if index <= self.snapshot.last.index {
            return;
        }
        // "The snapshot also includes the latest configuration in the log as of last included index" (§7).
        if !self.knows_members_at(index) {
            return;
        }

        let previous = self.snapshot.last.index;
        let configuration = self.configuration_at(index).clone();
        self.remember_removed_learners(now, index);
        self.snapshot = Arc::new(Snapshot {
            last,
            configuration,
            data,
        });

        // Keep some entries for followers that are a little behind, and all entries that are not durable yet.
        let base = Index(index.0.saturating_sub(self.settings.compaction_keeps));
        let base = match retention {
            Retention::Nothing => base,
            Retention::ForFollowers | Retention::ForNextLeader => self.base_for_live_followers(now, base, previous),
        };
        let base = base.min(self.durable_index()).max(self.log.base().index);
        match retention {
            Retention::Nothing | Retention::ForFollowers => self.reserve = None,
            Retention::ForNextLeader => self.reserve_entries(now, base, self.kept_bytes_max()),
        }

        self.log.compact(base);
        self.configurations = configurations(&self.snapshot, &self.log);
        self.pending_write.snapshot = Some(SnapshotWrite {
            snapshot: self.snapshot.clone(),
            keep_after: Some(base),
        });
        let first_index = self.log.first_index();
        effects.because(Reason::Compacted { last, first_index });
        self.persist_changes(effects);
    }

    /// Lowers `base` so that no responsive follower needs a snapshot. This keeps the entries that each follower lacks,
    /// or will lack after the snapshot that it is receiving. Otherwise a follower that is slower than the leader would
    /// need one snapshot after another.
    fn base_for_live_followers(&self, now: Instant, base: Index, previous_snapshot: Index) -> Index {
        let Role::Leader(leader) = &self.role else {
            return base;
        };
        let mut lowest = base;
        for (id, peer) in leader.progress.iter() {
            if !self.is_member(id) || peer.is_silent(now, &self.settings) {
                continue;
            }
            let matched = match &peer.state {
                ProgressState::Snapshot { snapshot, .. } => snapshot.last.index,
                ProgressState::Probe { .. } | ProgressState::Replicate { .. } => peer.match_index,
            };
            // A match index of zero means that the follower has acknowledged nothing to this leader yet.
            if matched > Index(0) && self.can_keep_entries(matched, base, previous_snapshot) {
                lowest = lowest.min(matched);
            }
        }
        lowest
    }

    /// Whether the entries after `matched` and up to `base` are small enough to keep.
    fn can_keep_entries(&self, matched: Index, base: Index, previous_snapshot: Index) -> bool {
        // Measuring at every snapshot would take quadratic time while a follower is stuck. So the entries are measured
        // only when the snapshot's index passes a multiple of `stride`, which grows with their number. With 4,096
        // entries kept, for example, they are measured once every 128 entries.
        let kept = base.0.saturating_sub(self.log.base().index.max(matched).0);
        let stride = (kept / MEASURE_GROWTH_DIVISOR).next_power_of_two();
        if previous_snapshot.0 / stride == self.snapshot.last.index.0 / stride {
            return true;
        }

        let bytes_max = self.kept_bytes_max();
        let mut bytes = 0u64;
        let lacking = self.log.iter_from(matched.next());
        for (_, entry) in lacking.take_while(|&(index, _)| index <= base) {
            bytes = bytes.saturating_add(entry.size_bytes());
            if bytes > bytes_max {
                return false;
            }
        }
        true
    }

    /// The maximum size of the entries kept for other servers. It equals what a leader may have to hold anyway: a
    /// snapshot, or a log that no majority has acknowledged.
    fn kept_bytes_max(&self) -> u64 {
        let snapshot_bytes = self.snapshot.data.len() as u64;
        self.settings
            .uncommitted_bytes_max
            .max(snapshot_bytes)
            .max(KEPT_BYTES_MIN)
    }
}

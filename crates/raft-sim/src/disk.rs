//! A server's disk. Writes become durable in order, and a crash loses those that are not yet durable.
//!
//! A crash can also tear the write in progress. A write stores the term and vote first, then a snapshot, then the
//! entries in order. A torn write keeps everything before the entries, plus the first half of them. A write without
//! entries is too short to tear and is lost entirely.

use std::collections::VecDeque;
use std::sync::Arc;

use raft_core::{Configuration, Index, Instant, Seq, Stable, Suffix, Write};

use crate::event_queue::Scheduled;
use crate::{Config, DiskConfig, InitialDisk, kv};

/// A server's disk.
#[derive(Clone, Debug)]
pub struct Disk {
    pub(crate) config: DiskConfig,
    stable: Stable<kv::Command>,
    /// The latest durable write since the server started.
    durable: Seq,
    /// Writes in progress, oldest first. A stalled disk can have thousands, so they are shared with the checkpoints.
    pending: VecDeque<Arc<PendingWrite>>,
    /// While the disk is stalled: the writes that would have finished by now, oldest first.
    stalled: Option<Vec<Arc<Scheduled>>>,
    /// Whether the next write to finish will fail.
    fails_next: bool,
}

#[derive(Clone, Debug)]
struct PendingWrite {
    seq: Seq,
    write: Write<kv::Command>,
    done_at: Instant,
}

impl Disk {
    pub(crate) fn new(configuration: Configuration, config: DiskConfig) -> Disk {
        Disk {
            config,
            stable: Stable::new(configuration),
            durable: Seq(0),
            pending: VecDeque::new(),
            stalled: None,
            fails_next: false,
        }
    }

    /// Fills an empty disk, before its server starts for the first time.
    pub(crate) fn load(&mut self, initial: &InitialDisk, config: &Config) {
        self.stable.hard_state = initial.hard_state();
        for entry in initial.entries(config) {
            self.stable.log.append(entry);
        }
    }

    /// What the server would find after a crash.
    #[must_use]
    pub fn stable(&self) -> &Stable<kv::Command> {
        &self.stable
    }

    /// How many writes are in progress.
    #[must_use]
    pub fn pending(&self) -> usize {
        self.pending.len()
    }

    /// The writes in progress, oldest first, each with its number and the time at which it becomes durable unless the
    /// disk stalls.
    pub fn writes(&self) -> impl Iterator<Item = (Seq, &Write<kv::Command>, Instant)> {
        let pending = self.pending.iter();
        pending.map(|pending| (pending.seq, &pending.write, pending.done_at))
    }

    /// How long writes take.
    #[must_use]
    pub fn config(&self) -> &DiskConfig {
        &self.config
    }

    /// Whether the disk is stalled: no write becomes durable.
    #[must_use]
    pub fn is_stalled(&self) -> bool {
        self.stalled.is_some()
    }

    /// Whether this write, issued since the server last started, is durable.
    pub(crate) fn is_durable(&self, seq: Seq) -> bool {
        seq <= self.durable
    }

    /// The latest durable write since the server started.
    pub(crate) fn durable(&self) -> Seq {
        self.durable
    }

    /// Starts a write and returns the time at which it becomes durable, which is never before the writes ahead of it.
    pub(crate) fn issue(&mut self, seq: Seq, write: Write<kv::Command>, done_at: Instant) -> Instant {
        let previous_done_at = self.pending.back().map_or(Instant(0), |pending| pending.done_at);
        let done_at = done_at.max(previous_done_at);
        self.pending.push_back(Arc::new(PendingWrite { seq, write, done_at }));
        done_at
    }

    /// Makes the oldest write durable.
    pub(crate) fn complete(&mut self, seq: Seq) {
        let pending = self.pending.pop_front().expect("a write finishes only once");
        assert_eq!(pending.seq, seq, "writes finish in order");
        self.stable.write(Arc::unwrap_or_clone(pending).write);
        self.durable = seq;
    }

    /// Makes the next write to finish fail.
    pub(crate) fn fail_next(&mut self) {
        self.fails_next = true;
    }

    /// Returns whether the write that is finishing now fails, and resets the flag.
    pub(crate) fn take_failure(&mut self) -> bool {
        std::mem::take(&mut self.fails_next)
    }

    pub(crate) fn stall(&mut self) {
        self.stalled.get_or_insert_default();
    }

    /// Ends the stall. Returns the writes that finish now.
    pub(crate) fn unstall(&mut self) -> impl Iterator<Item = Scheduled> + use<> {
        let stalled = self.stalled.take().unwrap_or_default();
        stalled.into_iter().map(Arc::unwrap_or_clone)
    }

    /// If the disk is stalled, keeps a write that is due until the stall ends and returns `None`. Otherwise hands the
    /// write back for the caller to complete.
    pub(crate) fn hold_if_stalled(&mut self, write: Scheduled) -> Option<Scheduled> {
        match &mut self.stalled {
            Some(stalled) => {
                stalled.push(Arc::new(write));
                None
            }
            None => Some(write),
        }
    }

    /// Tears the oldest write in progress, so that only the first half of its entries are stored. Returns the index of
    /// the last entry stored, or `None` if there is none.
    pub(crate) fn tear_write(&mut self) -> Option<Index> {
        let write = &self.pending.front()?.write;
        let Suffix { first_index, entries } = write.suffix.as_ref()?;
        let kept = entries.len() / 2;
        let suffix = (kept > 0).then(|| Suffix {
            first_index: *first_index,
            entries: entries.iter().take(kept).cloned().collect(),
        });
        let last = suffix.as_ref().map(|_| Index(first_index.0 + kept as u64 - 1));
        self.stable.write(Write {
            hard_state: write.hard_state,
            snapshot: write.snapshot.clone(),
            suffix,
        });
        last
    }

    /// Discards the writes in progress. A restarted node numbers its writes from 1 again.
    pub(crate) fn crash(&mut self) {
        self.pending.clear();
        if let Some(stalled) = &mut self.stalled {
            stalled.clear();
        }
        self.durable = Seq(0);
    }
}

//! The data for the log table: one row per server, with its entries, its state machine and how both differ from the
//! leader's. The entries come from a simulated server or from a trace.

use std::rc::Rc;

use playground_text::{Arg, Locale, logs, story};
use raft_core::{Index, Log};
use raft_sim::{FailedWrites, kv};

use super::label::Conditional;
use super::members::{KnownMembers, MemberChange};
use super::{Layer, Layers, SnapshotView, label};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogRow {
    pub server: u64,
    /// The entries from `first_index` on; for a crashed server, those on its disk.
    pub entries: LogEntries,
    /// The index of the first entry that is not compacted.
    pub first_index: u64,
    /// Also the index of the last applied entry.
    pub commit_index: u64,
    /// The index of the last entry on disk.
    pub durable_index: u64,
    /// The latest snapshot, if the log is compacted. A trace does not reveal it.
    pub snapshot: Option<Rc<SnapshotView>>,
    /// The last entry that the latest snapshot includes; 0 without a snapshot. The log may still contain that entry and
    /// earlier ones.
    pub snapshot_index: u64,
    /// The indexes at which the leader has a different entry, ascending.
    pub differing: Rc<[u64]>,
    /// nextIndex and matchIndex, if a leader tracks this server.
    pub progress: Option<ProgressView>,
    /// The state machine, sorted by key.
    pub state: Rc<[(Rc<str>, Rc<str>)]>,
    /// The keys whose value is not the leader's although both have applied equally many entries. Without a leader, the
    /// server that has applied the most takes its place.
    pub differing_keys: Rc<[Rc<str>]>,
    /// Whether the server is down, in which case `state` is empty.
    pub crashed: bool,
}

impl LogRow {
    /// The index of the last entry, in the log or else in the snapshot.
    pub fn last_index(&self) -> u64 {
        self.first_index + self.entries.len() as u64 - 1
    }

    pub fn entry(&self, index: u64) -> Option<LogEntry> {
        self.entries
            .get(usize::try_from(index.checked_sub(self.first_index)?).ok()?)
    }

    /// The leader's progress for this follower, unless the follower is fully caught up.
    pub fn lag(&self) -> Option<ProgressView> {
        let last = self.last_index();
        self.progress
            .filter(|progress| (progress.match_index, progress.next_index) != (last, last + 1))
    }

    /// Whether any entry is shown as committed. A crashed server's entries look neither committed nor uncommitted.
    pub fn has_committed(&self) -> bool {
        !self.crashed && self.commit_index >= self.first_index
    }

    pub fn has_uncommitted(&self) -> bool {
        !self.crashed && self.commit_index < self.last_index()
    }

    /// The term whose color all entries in these logs have, if any. Without the "terms" layer, that is the first.
    pub fn only_term<'a>(logs: impl Iterator<Item = &'a LogRow>, layers: Layers) -> Option<u64> {
        if !layers.has(Layer::Terms) {
            return Some(1);
        }
        // Terms never fall along a log, so its ends are enough.
        let ends = logs.flat_map(|log| [log.entries.get(0), log.entries.last()]);
        let mut terms = ends.flatten().map(|entry| entry.term);
        let first = terms.next().unwrap_or(1);
        terms.all(|term| term == first).then_some(first)
    }

    /// Whether the leader has a different entry at this index.
    pub fn differs(&self, index: u64) -> bool {
        self.differing.binary_search(&index).is_ok()
    }
}

/// What a leader tracks for a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProgressView {
    pub next_index: u64,
    /// The highest entry known to be on the follower's disk; 0 if none is.
    pub match_index: u64,
    /// The nextIndex with which the leader began its term, while it is stepping back from there in search of a match.
    pub first_next_index: Option<u64>,
}

/// The entries of a log. Each [`LogEntry`] is created on demand, because logs can be long and few entries are visible.
#[derive(Clone, Debug)]
pub enum LogEntries {
    Simulated(SimulatedLog),
    Recorded(Rc<dyn RecordedLog>),
}

/// A log in a trace.
pub trait RecordedLog: std::fmt::Debug {
    fn count(&self) -> usize;

    /// The entry at a position, counted from 0.
    fn get(&self, offset: usize) -> Option<LogEntry>;

    /// The full content of the entry at an index.
    fn name(&self, index: u64) -> Option<Arg>;
}

impl Default for LogEntries {
    fn default() -> LogEntries {
        LogEntries::Simulated(SimulatedLog::default())
    }
}

impl PartialEq for LogEntries {
    fn eq(&self, other: &LogEntries) -> bool {
        match (self, other) {
            (LogEntries::Simulated(one), LogEntries::Simulated(other)) => one == other,
            // An unchanged log is reused, so comparing pointers is enough.
            (LogEntries::Recorded(one), LogEntries::Recorded(other)) => Rc::ptr_eq(one, other),
            _ => false,
        }
    }
}

impl Eq for LogEntries {}

impl LogEntries {
    pub fn len(&self) -> usize {
        match self {
            LogEntries::Simulated(log) => log.len(),
            LogEntries::Recorded(log) => log.count(),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The entry at a position, counted from 0 at the first entry that is not compacted.
    pub fn get(&self, offset: usize) -> Option<LogEntry> {
        match self {
            LogEntries::Simulated(log) => log.get(offset),
            LogEntries::Recorded(log) => log.get(offset),
        }
    }

    /// The name of the entry at an index, for use in a sentence. The name also says if the entry is a retried write.
    pub fn name(&self, index: u64) -> Option<Arg> {
        match self {
            LogEntries::Simulated(log) => log.name(index),
            LogEntries::Recorded(log) => log.name(index),
        }
    }

    pub fn last(&self) -> Option<LogEntry> {
        self.get(self.len().checked_sub(1)?)
    }

    /// All entries, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = LogEntry> {
        self.latest(usize::MAX)
    }

    /// The last `count` entries, oldest first.
    pub fn latest(&self, count: usize) -> impl Iterator<Item = LogEntry> {
        let from = self.len().saturating_sub(count);
        (from..self.len()).filter_map(|offset| self.get(offset))
    }

    /// The underlying simulated log.
    ///
    /// # Panics
    ///
    /// Panics if the log comes from a trace.
    pub fn log(&self) -> &Log<kv::Command> {
        match self {
            LogEntries::Simulated(log) => &log.log,
            LogEntries::Recorded(_) => panic!("a trace has no such log"),
        }
    }
}

/// The log of a simulated server. It is shared with the server, so cloning and comparing stay cheap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SimulatedLog {
    pub log: Log<kv::Command>,
    pub commit_index: Index,
    pub durable_index: Index,
    /// Whether the server also applies retried writes instead of skipping them.
    pub applies_copies: bool,
    pub members: KnownMembers,
    pub failed_writes: FailedWrites,
}

impl SimulatedLog {
    fn len(&self) -> usize {
        let before = self.log.first_index().previous();
        (self.log.last_index().0 - before.0) as usize
    }

    fn get(&self, offset: usize) -> Option<LogEntry> {
        let index = Index(self.log.first_index().0 + offset as u64);
        let entry = self.log.get(index)?;
        Some(LogEntry {
            term: entry.term.0,
            label: label::entry(entry),
            change: MemberChange::at(&self.log, index, &self.members),
            committed: index <= self.commit_index,
            durable: index <= self.durable_index,
            is_copy: label::original(index, |index| self.log.get(index)).is_some(),
            conditional: Conditional::of_entry(index, entry, &self.failed_writes),
        })
    }

    fn name(&self, index: u64) -> Option<Arg> {
        let index = Index(index);
        let entry = self.log.get(index)?;
        let name = label::entry_name(entry);
        Some(match label::original(index, |index| self.log.get(index)) {
            Some(_) if self.applies_copies => logs::copy_that_is_applied(name).into(),
            Some(_) => logs::copy_without_effect(name).into(),
            None => match Conditional::of_entry(index, entry, &self.failed_writes) {
                None => name,
                conditional => Conditional::added_to(conditional, story::entry(name)).into(),
            },
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub term: u64,
    /// `x=3`, a dash for a no-op, or the members as in `{1–3}`. Empty if a trace does not report the command.
    pub label: Rc<str>,
    /// For a configuration, what the table shows instead of the label.
    pub change: Option<MemberChange>,
    /// Whether this server knows that the entry is committed.
    pub committed: bool,
    /// Whether the entry is on this server's disk.
    pub durable: bool,
    /// Whether the client retried, so that the same write occurs earlier in the log. Only the first copy takes effect.
    pub is_copy: bool,
    pub conditional: Option<Conditional>,
}

impl LogEntry {
    /// The label, or the words for a membership change.
    pub fn text(&self, locale: Locale) -> Rc<str> {
        match self.change {
            Some(change) => change.text().text(locale).into(),
            None => Rc::clone(&self.label),
        }
    }

    /// The label, if it is that of a client's write.
    pub fn write_label(self) -> Option<Rc<str>> {
        let is_write = self.change.is_none() && !matches!(&*self.label, "" | label::NO_OP_LABEL);
        is_write.then_some(self.label)
    }
}

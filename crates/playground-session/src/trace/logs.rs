//! Builds the rows of a trace's log table. An unknown term or commit index becomes 0, and all entries count as durable.

use std::rc::Rc;

use playground_model::{LogEntries, LogEntry, LogRow, RecordedLog};
use playground_text::Arg;
use raft_trace_check::{EntryId, History, Log, Server, State};

use super::PreparedRun;
use super::ring::authority;

/// How many entries at the end of each log are compared with the leader's.
const COMPARED_ENTRIES: u64 = 2_000;

/// The logs at the cursor. An unchanged log keeps its `Rc`, so that the page can compare by pointer.
#[derive(Default)]
pub(super) struct SharedLogs {
    by_server: Vec<Rc<TraceEntries>>,
}

struct TraceEntries {
    history: Rc<History>,
    log: Log,
    commit: u64,
}

impl SharedLogs {
    pub(super) fn rows(&mut self, run: &PreparedRun, state: &State) -> Vec<LogRow> {
        let leader = authority(run, state).map(|leader| &leader.log);
        let rows = (1..).zip(state.servers());
        rows.map(|(id, server)| self.row(run, id, server, leader)).collect()
    }

    fn row(&mut self, run: &PreparedRun, id: u64, server: &Server, leader: Option<&Log>) -> LogRow {
        let commit = server.commit.unwrap_or(0);
        let entries = self.entries_of(run, id as usize - 1, &server.log, commit);
        let base = server.log.base();
        LogRow {
            server: id,
            entries: LogEntries::Recorded(entries),
            first_index: base + 1,
            commit_index: commit,
            durable_index: server.log.last_index(),
            snapshot: None,
            snapshot_index: server.snapshot,
            differing: leader
                .map(|leader| differing_indexes(run, &server.log, leader))
                .unwrap_or_default(),
            progress: None,
            state: Rc::default(),
            differing_keys: Rc::default(),
            crashed: server.role == raft_trace_check::Role::Down,
        }
    }

    /// A server's entries, reused from last time if they are unchanged. The servers must be visited in order.
    fn entries_of(&mut self, run: &PreparedRun, server_index: usize, log: &Log, commit: u64) -> Rc<TraceEntries> {
        if let Some(last) = self.by_server.get(server_index)
            && last.commit == commit
            && last.log == *log
        {
            return last.clone();
        }
        let entries = Rc::new(TraceEntries {
            history: run.history.clone(),
            log: log.clone(),
            commit,
        });
        match self.by_server.get_mut(server_index) {
            Some(last) => *last = entries.clone(),
            None => self.by_server.push(entries.clone()),
        }
        entries
    }
}

/// An entry's label, which is empty if the trace does not report the entry's content. Labels are measured in every
/// frame, so a huge value loses its middle, and gets a number that tells it from the others. The tooltip has it all.
pub(super) fn entry_label(history: &History, id: EntryId) -> Rc<str> {
    const END_BYTES: usize = 128;
    let value = &*history.entry(id).value;
    if value.len() <= 2 * END_BYTES {
        return value.into();
    }
    let start = &value[..value.floor_char_boundary(END_BYTES)];
    let end = &value[value.ceil_char_boundary(value.len() - END_BYTES)..];
    // The number must stay a part of the value. After a space or the padding of base64, it would count as the value.
    format!("{start}…{}#{}", end.trim_end_matches([' ', '=']), id.0).into()
}

/// The indexes at which the leader has a different entry, among the last [`COMPARED_ENTRIES`] that both logs have.
fn differing_indexes(run: &PreparedRun, log: &Log, leader: &Log) -> Rc<[u64]> {
    let last = log.last_index().min(leader.last_index());
    let both = log.iter_from(last.saturating_sub(COMPARED_ENTRIES));
    let differs = |(index, mine): (u64, EntryId)| {
        let theirs = leader.get(index)?;
        (!run.history.are_same(mine, theirs)).then_some(index)
    };
    both.filter_map(differs).collect()
}

impl RecordedLog for TraceEntries {
    fn count(&self) -> usize {
        (self.log.last_index() - self.log.base()) as usize
    }

    fn get(&self, offset: usize) -> Option<LogEntry> {
        let index = self.log.base() + 1 + offset as u64;
        let id = self.log.get(index)?;
        Some(LogEntry {
            change: None,
            term: self.history.entry(id).term.unwrap_or(0),
            label: entry_label(&self.history, id),
            committed: index <= self.commit,
            durable: true,
            is_copy: false,
            conditional: None,
        })
    }

    fn name(&self, index: u64) -> Option<Arg> {
        let entry = self.history.entry(self.log.get(index)?);
        (!entry.value.is_empty()).then(|| (&*entry.value).into())
    }
}

impl std::fmt::Debug for TraceEntries {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} entries", self.count())
    }
}

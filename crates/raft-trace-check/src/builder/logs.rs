//! Updates a server's log, in which some entries may be unknown.
//!
//! A trace can show that a log has an entry without showing which. Such an *unknown* entry has no content, and its term
//! is `None` unless it can be inferred. Each one has its own ID, which is shared by the logs that it is replicated to,
//! so a term that is learned later applies to all copies.

use super::Builder;
use crate::history::{Change, Entry, Role, ServerId};
use crate::log::EntryId;

/// The most unknown entries that are added at once. A larger gap predates the trace and is treated as a snapshot.
pub(super) const UNKNOWN_MAX: u64 = 1_000;

impl Builder {
    /// Replaces the entries after index `after`. Records a change only if the log differs or is reported for the first
    /// time.
    pub(super) fn replace_log(&mut self, server: ServerId, after: u64, entries: &[EntryId]) {
        self.pad_log(server, after, None);

        // Skip the entries that are already in place.
        let log = &self.state.server(server).log;
        let is_same = |&(&entry, index): &(&EntryId, u64)| log.get(index) == Some(entry);
        let matching = entries.iter().zip(after + 1..).take_while(is_same).count();
        let last_kept = after + matching as u64;
        let adds_entries = matching < entries.len();
        let removes_entries = last_kept < log.last_index();

        let is_first_report = !self.has_log[usize::from(server.0)];
        self.has_log[usize::from(server.0)] = true;
        if is_first_report || adds_entries || removes_entries {
            self.write_log(server, last_kept, &entries[matching..]);
        }
    }

    /// Resizes a log when only its length is known. `term_as_leader` is the term in which the server was leader before
    /// this event. If it still is, the new entries are from that term.
    pub(super) fn set_last_index(&mut self, server: ServerId, index: u64, term_as_leader: Option<u64>) {
        let current = self.state.server(server);
        let still_leads = current.role == Role::Leader && current.term == term_as_leader;
        // A log that is reported for the first time can have entries from any earlier term.
        let has_log = self.has_log[usize::from(server.0)];
        let term = if still_leads && has_log { term_as_leader } else { None };

        // Extend a shorter log, or truncate a longer one.
        self.pad_log(server, index, term);
        self.replace_log(server, index, &[]);
    }

    /// Pads the log up to `index` with entries whose content is unknown.
    pub(super) fn pad_log(&mut self, server: ServerId, index: u64, term: Option<u64>) {
        let last = self.state.server(server).log.last_index();
        if index > last.saturating_add(UNKNOWN_MAX) {
            self.apply_change(server, Change::Snapshot(index));
        } else if index > last {
            let unknown: Vec<EntryId> = (last..index).map(|_| self.unknown_entry(term)).collect();
            self.write_log(server, last, &unknown);
        }
    }

    /// Marks a follower's uncommitted entries as unknown: a leader may have replaced them without the trace showing it.
    pub(super) fn forget_uncommitted(&mut self, server: ServerId) {
        let current = self.state.server(server);
        let ends_with_known_term = self.term_at(server, current.log.last_index()).is_some();
        if current.role != Role::Leader && ends_with_known_term {
            self.forget_after(server, current.commit.unwrap_or(0));
        }
    }

    /// Marks the entries after an index as unknown, because they may have been replaced.
    pub(super) fn forget_after(&mut self, server: ServerId, index: u64) {
        let log = &self.state.server(server).log;
        let last_kept = index.max(log.base());
        let last = log.last_index();
        if last_kept < last {
            let unknown: Vec<EntryId> = (last_kept..last).map(|_| self.unknown_entry(None)).collect();
            self.write_log(server, last_kept, &unknown);
        }
    }

    /// Appends entries as a follower does, truncating the log only at the first conflict. Returns the index after which
    /// entries may have been overwritten, or `None` if the log only grew or did not change.
    pub(super) fn append(&mut self, server: ServerId, after: u64, entries: &[EntryId]) -> Option<u64> {
        self.pad_log(server, after, None);

        // Skip the entries that the server already has.
        let matching = entries
            .iter()
            .zip(after + 1..)
            .take_while(|&(&entry, index)| self.certainly_has(server, index, entry))
            .count();
        let last_kept = after + matching as u64;
        let mut new = entries[matching..].to_vec();
        if new.is_empty() {
            return None;
        }

        // Without a visible conflict, the entries beyond the new ones stay.
        let log = &self.state.server(server).log;
        let has_conflict = log
            .iter_from(last_kept + 1)
            .zip(&entries[matching..])
            .any(|((_, mine), &entry)| !self.history.are_same(mine, entry));
        if !has_conflict {
            let last_new = after + entries.len() as u64;
            new.extend(log.iter_from(last_new + 1).map(|(_, entry)| entry));
        }

        let overwrites = last_kept < log.last_index();
        self.write_log(server, last_kept, &new);
        overwrites.then_some(last_kept)
    }

    /// Whether the server is known to have `entry` at `index`. Committed and compacted entries cannot be
    /// replaced, so they count even if they cannot be compared.
    fn certainly_has(&self, server: ServerId, index: u64, entry: EntryId) -> bool {
        let current = self.state.server(server);
        let Some(mine) = current.log.get(index) else {
            // The index is either compacted or beyond the end of the log.
            return index <= current.log.base();
        };

        let has_term = |entry: EntryId| self.history.entry(entry).term.is_some();
        if has_term(mine) && has_term(entry) {
            return self.history.are_same(mine, entry);
        }

        // The terms cannot be compared, but copies of an unknown entry share its ID.
        let is_committed = current.commit.is_some_and(|commit| index <= commit);
        mine == entry || (has_term(mine) && is_committed)
    }

    /// Learns an entry's term from a message. Terms never decrease along a log, which can determine earlier entries
    /// too. Given the terms `2 ? ?`, learning that entry 3 is from term 2 gives `2 2 2`, but term 3 gives `2 ? 3`.
    pub(super) fn learn_term(&mut self, server: ServerId, index: u64, term: Option<u64>) {
        if term.is_none() {
            return;
        }
        let mut unknown = self.unknown_entries_ending_at(server, index);
        let before = index - unknown.len() as u64;

        // If the entry before them has the same term, all of them do. Otherwise only the last one's term is certain. At
        // the start of the log, the lowest possible term is 1.
        let term_before = if before == 0 {
            Some(1)
        } else {
            self.term_at(server, before)
        };
        if term_before != term {
            unknown.truncate(1);
        }
        for id in unknown {
            self.history.entries[id.0 as usize].term = term;
        }
    }

    /// The consecutive entries of unknown term that end at `last`, last first.
    fn unknown_entries_ending_at(&self, server: ServerId, last: u64) -> Vec<EntryId> {
        let log = &self.state.server(server).log;
        (1..=last)
            .rev()
            .map_while(|index| log.get(index))
            .take_while(|&entry| self.history.entry(entry).term.is_none())
            .collect()
    }

    pub(super) fn term_at(&self, server: ServerId, index: u64) -> Option<u64> {
        self.history.entry(self.state.server(server).log.get(index)?).term
    }

    /// Adds an entry with no content to the history, and returns its new ID.
    pub(super) fn unknown_entry(&mut self, term: Option<u64>) -> EntryId {
        self.new_entry(Entry {
            term,
            value: Box::default(),
        })
    }

    /// Keeps the log up to the index `last_kept`, and replaces the rest with `entries`.
    pub(super) fn write_log(&mut self, server: ServerId, last_kept: u64, entries: &[EntryId]) {
        let log = &self.state.server(server).log;
        let change = self.history.add_log_change(log, last_kept, entries);
        self.apply_change(server, change);
    }
}

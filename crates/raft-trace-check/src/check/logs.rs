//! Checks the five guarantees in the paper's figure 3, which are about leaders and logs.
//!
//! The checker builds one reference log, `committed`, from the entry that was first committed at each index. Every
//! later commit must agree with it, and every later leader must contain it. So that logs are not compared again after
//! each event, a server's `matches_up_to` records how far its log is known to equal the reference.
//!
//! A violation is reported as the [`Step`]s that contradict each other, such as "S1 committed entry 5" and "S2 leads
//! without entry 5". An `event` is an index in the history, and `id` is the server on which that event happened.

use super::{Before, Checker, step};
use crate::history::{Change, History, Role, ServerId};
use crate::log::EntryId;
use crate::violation::{Fact, Guarantee, Step};

impl Checker {
    /// Checks Election Safety and Leader Completeness for a new leader.
    pub(super) fn check_election(&mut self, event: u32, id: ServerId, history: &History) {
        let Some(term) = self.state.server(id).term else { return };
        let elected = |event, server| step(event, server, Fact::Elected { term });
        let (first, first_event) = *self.leaders.entry(term).or_insert((id, event));
        if first != id {
            let contradiction = vec![elected(first_event, first), elected(event, id)];
            self.report_violation(Guarantee::ElectionSafety, event, contradiction);
        }
        self.check_completeness(event, id, history);
    }

    /// Checks that a leader has all committed entries, if its log is known.
    pub(super) fn check_completeness(&mut self, event: u32, id: ServerId, history: &History) {
        if !self.servers[usize::from(id.0)].has_log {
            return;
        }

        // Advance through the committed entries that the leader has, in its log or its snapshot.
        let log = &self.state.server(id).log;
        let mut matches_up_to = self.servers[usize::from(id.0)].matches_up_to.max(self.committed_base);
        while let Some(committed) = self.committed_at(matches_up_to + 1) {
            let index = matches_up_to + 1;
            let is_in_log = log.get(index).is_some_and(|mine| history.are_same(mine, committed));
            let is_compacted = index <= log.base();
            if !is_in_log && !is_compacted {
                self.report_incomplete(event, id, index);
                break;
            }
            matches_up_to = index;
        }
        self.record_mut(id).matches_up_to = matches_up_to;
    }

    /// Reports a leader that lacks the entry at `index`, if that entry is known to be committed in an earlier term.
    fn report_incomplete(&mut self, event: u32, leader: ServerId, index: u64) {
        let Some(first_commit) = self.first_commit_of(index) else {
            return;
        };
        if let Fact::Committed {
            in_term: Some(commit_term),
            ..
        } = first_commit.fact
            && self.state.server(leader).term.is_some_and(|term| commit_term < term)
        {
            let lacks = step(event, leader, Fact::Lacks { index });
            self.report_violation(Guarantee::LeaderCompleteness, event, vec![first_commit, lacks]);
        }
    }

    /// The step in which the entry at `index` was first committed, or `None` if it is not in the reference log.
    ///
    /// If one event commits entries 4 to 6, only the step for entry 4 is stored. The other two are derived from it.
    fn first_commit_of(&self, index: u64) -> Option<Step> {
        let entry = self.committed_at(index)?;
        let next_range = self.first_committed.partition_point(|(start, _)| *start <= index);
        let &(_, mut commit) = self.first_committed[..next_range].last()?;
        if let Fact::Committed { in_term, .. } = commit.fact {
            commit.fact = Fact::Committed { index, entry, in_term };
        }
        Some(commit)
    }

    /// The reference log's entry at `index`. That log begins after `committed_base`.
    fn committed_at(&self, index: u64) -> Option<EntryId> {
        let slot = index.checked_sub(self.committed_base + 1)?;
        self.committed.get(usize::try_from(slot).ok()?).copied()
    }

    /// Checks Leader Append-Only and Log Matching.
    pub(super) fn check_log(
        &mut self,
        event: u32,
        id: ServerId,
        changes: &[Change],
        before: Before,
        history: &History,
    ) {
        // A stale leader that installs its successor's snapshot can discard the entries after it too (§7).
        let mut has_installed_snapshot = false;
        for change in changes {
            let log_change = match *change {
                Change::Log(slot) => history.log_change(slot).0,
                Change::Snapshot(index) => {
                    has_installed_snapshot = self.state.is_stale(id) && self.state.server(id).log.base() == index;
                    self.record_mut(id).has_log = true;
                    continue;
                }
                _ => continue,
            };

            // The entries after the index `keeps` are new, so they must be compared again.
            let record = self.record_mut(id);
            record.has_log = true;
            record.matches_up_to = record.matches_up_to.min(log_change.keeps);

            if let Some(first) = log_change.removes_from
                && !has_installed_snapshot
            {
                self.check_removal(event, id, first, before);
            }
            if let Some(contradiction) = self.find_mismatch(event, id, log_change.keeps + 1, history) {
                self.report_violation(Guarantee::LogMatching, event, contradiction);
            }
        }
    }

    /// Checks a removal of the entries from `first` on. A server that stays leader of the same term must keep them.
    fn check_removal(&mut self, event: u32, id: ServerId, first: u64, before: Before) {
        let current = self.state.server(id);
        if before.role == Role::Leader && current.role == Role::Leader && before.term == current.term {
            let last = before.last_index;
            let removed = step(event, id, Fact::Removed { first, last });
            self.report_violation(Guarantee::LeaderAppendOnly, event, vec![removed]);
        }
    }

    /// Finds two entries that violate Log Matching, by comparing the server's entries from `first` on with the other
    /// logs.
    ///
    /// Earlier entries were compared when they changed. So by induction, two entries with the same index and term only
    /// need to be equal and to follow entries of the same term.
    fn find_mismatch(&self, event: u32, id: ServerId, first: u64, history: &History) -> Option<Vec<Step>> {
        let term_of = |entry: EntryId| history.entry(entry).term;
        let log = &self.state.server(id).log;
        for (slot, other) in self.state.servers().iter().enumerate() {
            let other_id = ServerId(slot as u16);
            if other_id == id {
                continue;
            }
            for (index, mine) in log.iter_from(first.max(other.log.base() + 1)) {
                let Some(theirs) = other.log.get(index) else { break };
                // Log Matching only covers entries that are known to have the same term.
                if term_of(mine).is_none() || term_of(mine) != term_of(theirs) {
                    continue;
                }

                let my_previous = log.get(index - 1);
                let their_previous = other.log.get(index - 1);
                let previous_terms = my_previous.and_then(term_of).zip(their_previous.and_then(term_of));
                if previous_terms.is_some_and(|(a, b)| a != b) || !history.are_same(mine, theirs) {
                    let has = |server, entry, previous| step(event, server, Fact::Has { index, entry, previous });
                    return Some(vec![has(other_id, theirs, their_previous), has(id, mine, my_previous)]);
                }
            }
        }
        None
    }

    /// Checks State Machine Safety for the entries that the server has just committed, and Leader Completeness for the
    /// current leaders.
    pub(super) fn check_commit(&mut self, event: u32, id: ServerId, history: &History) {
        let server = self.state.server(id);
        if server.role == Role::Down {
            return;
        }

        let record = self.servers[usize::from(id.0)];
        let last = server.commit.unwrap_or(0).min(server.log.last_index());
        let in_term = server.term;
        // Skip the entries that are already checked or compacted.
        let first = record.applied.max(record.matches_up_to).max(server.log.base()) + 1;
        for index in first..=last {
            let Some(entry) = self.state.server(id).log.get(index) else {
                break;
            };
            let committed = step(event, id, Fact::Committed { index, entry, in_term });
            match self.committed_at(index) {
                Some(earlier) if history.are_same(earlier, entry) => self.extend_match(id, index),
                Some(_) => self.report_different_commit(index, committed),
                // A snapshot has replaced the entry, and the trace does not say what it was.
                None if index <= self.committed_base => (),
                // No server has committed this index before.
                None => {
                    self.add_committed(index, committed, entry);
                    self.extend_match(id, index);
                    self.check_leaders(event, index, entry, history);
                }
            }
        }
        let record = self.record_mut(id);
        record.applied = record.applied.max(last);
    }

    /// Reports that the step `second` commits an entry that differs from the reference log's entry at `index`.
    fn report_different_commit(&mut self, index: u64, second: Step) {
        if let Some(first) = self.first_commit_of(index) {
            self.report_violation(Guarantee::StateMachineSafety, second.event, vec![first, second]);
        }
    }

    /// Notes that the server's entry at `index` is the committed one, if all entries before it are known to match.
    fn extend_match(&mut self, id: ServerId, index: u64) {
        let base = self.committed_base.max(self.state.server(id).log.base());
        let record = self.record_mut(id);
        if record.matches_up_to.max(base) + 1 == index {
            record.matches_up_to = index;
        }
    }

    /// Appends an entry to the reference log. Entries that are committed in the same event share one step.
    fn add_committed(&mut self, index: u64, commit: Step, entry: EntryId) {
        if index > self.committed_base + self.committed.len() as u64 + 1 {
            // The entries in the gap were compacted before the trace showed their commit, so start over after them.
            self.committed.clear();
            self.first_committed.clear();
            self.committed_base = index - 1;
        }
        self.committed.push(entry);
        let last = self.first_committed.last().map(|(_, step)| (step.server, step.event));
        if last != Some((commit.server, commit.event)) {
            self.first_committed.push((index, commit));
        }
    }

    /// Checks that the current leaders have an entry that has just been committed for the first time.
    fn check_leaders(&mut self, event: u32, index: u64, entry: EntryId, history: &History) {
        for slot in 0..self.servers.len() {
            let server = &self.state.servers()[slot];
            let record = &self.servers[slot];
            // A line that was written in the middle of a state change may show an outdated role.
            let is_leader = server.role == Role::Leader && !record.is_half_changed;
            let can_see_entry = record.has_log && index > server.log.base();
            if !is_leader || !can_see_entry {
                continue;
            }
            let has_entry = server.log.get(index).is_some_and(|mine| history.are_same(mine, entry));
            if !has_entry {
                self.report_incomplete(event, ServerId(slot as u16), index);
            }
        }
    }
}

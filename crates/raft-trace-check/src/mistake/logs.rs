//! Finds a server that changes or describes its own log in a way that Raft does not allow.
//!
//! Each check looks at the scan's current event, and compares the server's state with its state `before` that event. It
//! returns `None` if there is no mistake, or if the trace lacks a fact that the check needs.

use playground_text::trace as words;

use super::{Before, Mistake, Reach, Scan};
use crate::bug::Cause;
use crate::cause::voters;
use crate::describe;
use crate::history::{Change, MessageKind, Role, ServerId};

/// The end of a range that covers all later entries, however long the log grows.
const END_OF_LOG: u64 = u64::MAX;

impl Scan<'_> {
    pub(super) fn detect_log_mistake(&self, before: &Before) -> Option<Mistake> {
        if before.is_running {
            self.detect_truncation_on_election(before)
                .or_else(|| self.detect_append_by_non_leader(before))
                .or_else(|| self.detect_double_append(before))
                .or_else(|| self.detect_wrong_last_term())
        } else {
            self.detect_commit_on_start()
        }
    }

    /// A candidate removes entries when it wins its election.
    fn detect_truncation_on_election(&self, before: &Before) -> Option<Mistake> {
        let current = self.server();
        let last = current.log.last_index();
        let is_elected = (before.role, current.role) == (Role::Candidate, Role::Leader)
            && self.received_message()?.kind == MessageKind::RequestVoteReply;
        if is_elected && last < before.last_index {
            let what = describe::removed(self.name(self.id), last + 1, before.last_index);
            let cause = Cause::new(words::blame_leader_truncates());
            return Some(self.new_mistake(what, cause, Reach::Entries(last + 1..=before.last_index)));
        }
        None
    }

    /// A server that is not the leader appends a client's command: it gains an entry from the current term that no
    /// other server has.
    fn detect_append_by_non_leader(&self, before: &Before) -> Option<Mistake> {
        let current = self.server();
        let last = current.log.last_index();

        let is_not_leading = before.role == current.role && matches!(current.role, Role::Follower | Role::Candidate);
        if !self.is_client_request() || !is_not_leading {
            return None;
        }
        let appends_in_current_term = last > before.last_index && self.term_at(current, last) == current.term;
        if !appends_in_current_term {
            return None;
        }

        let entry = current.log.get(last)?;
        let holders = self
            .state
            .servers()
            .iter()
            .filter(|server| self.has_entry(server, last, entry));
        let is_only_holder = holders.count() == 1;
        if is_only_holder {
            let what = words::appended_without_leading(self.name(self.id), last);
            let cause = Cause::new(words::blame_follower_appends());
            return Some(self.new_mistake(what, cause, Reach::Entries(last..=END_OF_LOG)));
        }
        None
    }

    /// A client's request appears in a trace as a note, without a message.
    fn is_client_request(&self) -> bool {
        self.received_message().is_none() && self.changes().iter().any(|change| matches!(change, Change::Noted(_)))
    }

    /// A follower adds a request's first entry to the end of its log, although it already has that entry.
    fn detect_double_append(&self, before: &Before) -> Option<Mistake> {
        let log = &self.server().log;
        let request = self.received_message()?;
        let first = request.index?.checked_add(1)?;
        let appended_at = before.last_index.checked_add(1)?;
        let old = log.get(first)?;
        let new = log.get(appended_at)?;
        // Two equal entries prove nothing if they have no value, or if the leader's log has the second one too.
        let is_copy =
            first < appended_at && self.history.are_same(old, new) && !self.history.entry(new).value.is_empty();
        let is_from_leader = self.has_entry(self.state.server(request.from?), appended_at, new);
        if request.kind == MessageKind::AppendEntries && is_copy && !is_from_leader {
            let what = words::appended_twice(self.name(self.id), first, appended_at);
            let cause = Cause::new(words::blame_appends_blindly());
            return Some(self.new_mistake(what, cause, Reach::Entries(appended_at..=END_OF_LOG)));
        }
        None
    }

    /// A candidate claims a higher term for its last entry than the entry has.
    fn detect_wrong_last_term(&self) -> Option<Mistake> {
        let current = self.server();
        let request = self.sent_message()?;
        let index = request.index?;
        let claimed = request.index_term?;
        // A matching index confirms that the program numbers its entries as the trace does.
        let is_about_log = self.records[usize::from(self.id.0)].has_log && index == current.log.last_index();
        // Some programs give an empty log term 1.
        let actual = if index == 0 { 1 } else { self.term_at(current, index)? };
        let reach = Reach::Leadership(request.term.or(current.term)?);
        if request.kind == MessageKind::RequestVote && is_about_log && claimed > actual {
            let what = words::misreported_last_term(self.name(self.id), claimed);
            return Some(self.new_mistake(what, Cause::new(words::blame_wrong_last_term()), reach));
        }
        None
    }

    /// A restarting server treats its whole log as committed, although a majority lacks the last entry.
    fn detect_commit_on_start(&self) -> Option<Mistake> {
        let current = self.server();
        let index = current.commit.filter(|&commit| commit == current.log.last_index())?;
        let entry = current.log.get(index)?;

        let voter_ids = voters(self.history, current);
        let is_up_without_entry = |id: &&ServerId| {
            let other = self.state.server(**id);
            self.records[usize::from(id.0)].has_log && other.role != Role::Down && !self.has_entry(other, index, entry)
        };
        let lacking = voter_ids.iter().filter(is_up_without_entry).count();
        let voter_count = voter_ids.len();

        let is_new = self.changes().contains(&Change::Commit(index));
        let has_fixed_members = self.history.members().len() <= 1;
        if is_new && lacking * 2 > voter_count && has_fixed_members {
            let what = words::committed_early(
                self.name(self.id),
                index,
                (voter_count - lacking) as u64,
                voter_count as u64,
            );
            let cause = Cause::new(words::blame_commit_on_start());
            return Some(self.new_mistake(what, cause, Reach::Entries(1..=index)));
        }
        None
    }
}

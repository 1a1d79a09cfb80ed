//! Finds a server that changes or describes its own log in a way that Raft does not allow.
//!
//! Each check looks at the scan's current event, and compares the server's state with its state `before` that event. It
//! returns `None` if there is no mistake, or if the trace lacks a fact that the check needs. A mistake consists of
//! what the server did, the likely bug ([`Cause`]), and the entries or the term that it can harm ([`Reach`]).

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
        if before.role != Role::Candidate || current.role != Role::Leader {
            return None;
        }
        let received = self.received_message()?;
        if received.kind != MessageKind::RequestVoteReply || last >= before.last_index {
            return None;
        }

        let first_removed = last + 1;
        let what = describe::removed(self.name(self.id), first_removed, before.last_index);
        let cause = Cause::new(words::blame_leader_truncates());
        Some(self.new_mistake(what, cause, Reach::Entries(first_removed..=before.last_index)))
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
        // If another server has the entry too, it may have come from the leader.
        if holders.count() != 1 {
            return None;
        }

        let what = words::appended_without_leading(self.name(self.id), last);
        let cause = Cause::new(words::blame_follower_appends());
        Some(self.new_mistake(what, cause, Reach::Entries(last..=END_OF_LOG)))
    }

    /// A client's request appears in a trace as a note, without a message.
    fn is_client_request(&self) -> bool {
        self.received_message().is_none() && self.changes().iter().any(|change| matches!(change, Change::Noted(_)))
    }

    /// A follower adds a request's first entry to the end of its log, although it already has that entry. For
    /// example, a repeated request for entry 2 turns the log `[a, b]` into `[a, b, b]`.
    fn detect_double_append(&self, before: &Before) -> Option<Mistake> {
        let log = &self.server().log;
        let request = self.received_message()?;
        if request.kind != MessageKind::AppendEntries {
            return None;
        }

        // Compare the entry at the index that the request names with the first one that the log has gained.
        let prev_log_index = request.index?;
        let belongs_at = prev_log_index.checked_add(1)?;
        let appended_at = before.last_index.checked_add(1)?;
        let existing = log.get(belongs_at)?;
        let appended = log.get(appended_at)?;
        if belongs_at >= appended_at || !self.history.are_same(existing, appended) {
            return None;
        }

        // Two equal entries prove nothing if they have no value, or if the leader's log has the second one too.
        let leader = self.state.server(request.from?);
        if self.history.entry(appended).value.is_empty() || self.has_entry(leader, appended_at, appended) {
            return None;
        }

        let what = words::appended_twice(self.name(self.id), belongs_at, appended_at);
        let cause = Cause::new(words::blame_appends_blindly());
        Some(self.new_mistake(what, cause, Reach::Entries(appended_at..=END_OF_LOG)))
    }

    /// A candidate claims a higher term for its last entry than the entry has.
    fn detect_wrong_last_term(&self) -> Option<Mistake> {
        let current = self.server();
        let request = self.sent_message()?;
        if request.kind != MessageKind::RequestVote {
            return None;
        }
        let claimed_index = request.index?;
        let claimed_term = request.index_term?;

        // A matching index confirms that the program numbers its entries as the trace does.
        if !self.is_log_traced(self.id) || claimed_index != current.log.last_index() {
            return None;
        }
        // Some programs give an empty log term 1.
        let actual_term = if claimed_index == 0 {
            1
        } else {
            self.term_at(current, claimed_index)?
        };
        if claimed_term <= actual_term {
            return None;
        }

        let election_term = request.term.or(current.term)?;
        let what = words::misreported_last_term(self.name(self.id), claimed_term);
        let cause = Cause::new(words::blame_wrong_last_term());
        Some(self.new_mistake(what, cause, Reach::Leadership(election_term)))
    }

    /// A restarting server treats its whole log as committed, although a majority lacks the last entry.
    fn detect_commit_on_start(&self) -> Option<Mistake> {
        let current = self.server();
        let index = current.commit?;
        let commits_whole_log = index == current.log.last_index() && self.changes().contains(&Change::Commit(index));
        // If the members change, the entry may have been committed by a majority of other voters.
        let has_fixed_members = self.history.members().len() <= 1;
        if !commits_whole_log || !has_fixed_members {
            return None;
        }
        let entry = current.log.get(index)?;

        // A voter that is down, or whose log is unknown, is assumed to have the entry.
        let lacks_entry = |id: ServerId| {
            let voter = self.state.server(id);
            self.is_log_traced(id) && voter.role != Role::Down && !self.has_entry(voter, index, entry)
        };
        let voter_ids = voters(self.history, current);
        let voter_count = voter_ids.len() as u64;
        let lacking = voter_ids.iter().filter(|&&id| lacks_entry(id)).count() as u64;
        let majority_lacks_entry = lacking * 2 > voter_count;
        if !majority_lacks_entry {
            return None;
        }

        let what = words::committed_early(self.name(self.id), index, voter_count - lacking, voter_count);
        let cause = Cause::new(words::blame_commit_on_start());
        Some(self.new_mistake(what, cause, Reach::Entries(1..=index)))
    }

    /// Whether the trace has shown this server's log yet.
    fn is_log_traced(&self, server: ServerId) -> bool {
        self.records[usize::from(server.0)].has_log
    }
}

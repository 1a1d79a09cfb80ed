//! The follower's side of log replication (§5.3): following the leader, checking that the logs are consistent, storing
//! entries and acknowledging them.
//!
//! `handle_append_entries` follows the five steps of figure 2. Two additions to the paper run through this file. Disk
//! writes are asynchronous, so an acknowledgement names the write that it must wait for. And a request carries the
//! number of the leader's latest heartbeat *round*, which the reply echoes so that the leader can tell how recent the
//! reply is.
//!
//! `self.rule(…)` is always true in correct Raft. The other branches are the bugs that switching a rule off introduces.
//!
//! With all rules on, a follower never truncates its log below its commit index. Such a request is corrupt or forged.
//!
//! No reply is sent until a new term is durable, so a follower whose writes outlast an election timeout cannot help a
//! new leader.

use core::mem::take;

use super::Node;
use crate::role::{Follower, Role};
use crate::{
    AppendEntries, Body, Command, Entries, EntriesRejection, Entry, IgnoreReason, Index, Instant, NodeId, Position,
    Reason, Round, Rule, Seq, Sink, Term,
};

impl<C: Command> Node<C> {
    /// Figure 2, "AppendEntries RPC, receiver implementation".
    pub(super) fn handle_append_entries(
        &mut self,
        now: Instant,
        from: NodeId,
        term: Term,
        mut request: AppendEntries<C>,
        effects: &mut impl Sink<C>,
    ) {
        // 1. "Reply false if term < currentTerm" (§5.1).
        if self.is_stale_leader(term) {
            return self.handle_stale_entries(now, from, term, &request, effects);
        }

        // A leader that has not yet found where the logs match *probes*: it repeats its request with every heartbeat.
        // This check must precede `follow_leader`, which resets the time since the leader was last heard.
        let is_repeated_probe = request.previous.index < self.log.last_index() && self.comes_after_a_pause(now);
        if !self.follow_leader(now, from, effects) {
            return;
        }
        if self.has_lost_members() {
            self.ask_for_initial_members(from, request.round, effects);
        }

        // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (§5.3).
        if let Some(by) = self.check_consistency(request.previous) {
            effects.because(Reason::EntriesRejected { from, by });
            let hint = self.conflict_hint(request.previous);
            return self.reject_entries(from, request.previous.index, hint, request.round, effects);
        }

        let commit = request.commit;
        let round = request.round;
        let expects_reply = request.expects_reply();
        // Steps 3 and 4 are in `store_entries`.
        let Some(matched) = self.store_entries(from, request.previous.index, &mut request.entries, effects) else {
            self.persist_changes(effects);
            return;
        };

        let acknowledged = if self.rule(Rule::AcknowledgeOnlyTheRequest) {
            matched
        } else {
            self.log.last_index()
        };
        // A message that only carries a new commit index gets a reply only if it fails the consistency check.
        if expects_reply {
            if is_repeated_probe {
                self.maybe_answer_before_write(from, round, effects);
            }
            self.acknowledge(from, acknowledged, round, effects);
        } else {
            self.persist_changes(effects);
        }

        // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)" (§5.3).
        self.learn_commit_index(from, commit, matched, effects);
    }

    /// Commits up to the leader's `commit` index, but not beyond `matched`: later entries may differ from the leader's.
    fn learn_commit_index(&mut self, from: NodeId, commit: Index, matched: Index, effects: &mut impl Sink<C>) {
        let bound = if self.rule(Rule::BoundCommitByMatch) {
            matched
        } else {
            self.log.last_index()
        };
        let index = commit.min(bound);
        if index > self.commit_index {
            effects.because(Reason::CommitLearned { from, index });
            self.commit_to(index, effects);
        }
    }

    /// Rejects the entries of a deposed leader, unless this server has been removed and needs them to learn of its
    /// removal.
    fn handle_stale_entries(
        &mut self,
        now: Instant,
        from: NodeId,
        term: Term,
        request: &AppendEntries<C>,
        effects: &mut impl Sink<C>,
    ) {
        if let Some(matched) = self.accept_own_removal(now, from, request, effects) {
            return self.acknowledge(from, matched, Round::NONE, effects);
        }
        let by = EntriesRejection::LowerTerm {
            mine: self.current_term(),
            theirs: term,
        };
        effects.because(Reason::EntriesRejected { from, by });
        if self.answers_stale_leaders() {
            // The reply carries no round. If the old leader is re-elected in this very term, the reply must not count
            // as an answer to one of that term's heartbeats.
            let hint = self.conflict_hint(request.previous);
            self.reject_entries(from, request.previous.index, hint, Round::NONE, effects);
        }
    }

    /// Tells the leader that the two logs match up to `matched`.
    ///
    /// Everything acknowledged must be durable (figure 2). If the request brought new entries, the reply waits for
    /// their write. If not, the reply is sent immediately and covers only what is durable. Otherwise a slow write, such
    /// as a snapshot, would silence a working follower until the leader steps down.
    pub(super) fn acknowledge(&mut self, to: NodeId, matched: Index, round: Round, effects: &mut impl Sink<C>) {
        let has_new_entries = self.pending_write.suffix.is_some() || self.pending_write.snapshot.is_some();
        let written = self.persist_changes(effects);
        let (match_index, after) = if self.acknowledges_early() {
            (matched, Seq::NONE)
        } else if has_new_entries {
            (matched, written)
        } else {
            (matched.min(self.durable_index()), self.durability.pending_hard_state())
        };
        let reply = || Body::AppendEntriesReply { match_index, round };
        self.send(to, reply, after, effects);
    }

    /// Whether no leader has been heard for at least half a heartbeat interval, as happens between repeated probes.
    fn comes_after_a_pause(&self, now: Instant) -> bool {
        let heard_us_ago = self.leader_heard_us_ago(now);
        heard_us_ago.is_none_or(|us| us >= self.settings.heartbeat_interval_us / 2)
    }

    /// Immediately acknowledges what is already durable if the leader has repeated entries that are still being written
    /// and added new ones. A probing leader does that with every heartbeat. If each answer waited for a slow disk,
    /// CheckQuorum would count this follower as silent.
    fn maybe_answer_before_write(&self, to: NodeId, round: Round, effects: &mut impl Sink<C>) {
        let match_index = self.durable_index();
        let new_entries = self.pending_write.suffix.as_ref();
        let is_still_writing = new_entries.is_some_and(|suffix| match_index < suffix.first_index.previous());
        // If the term is new, its write has not been issued yet, so the answer cannot wait for it.
        let knows_term = self.pending_write.hard_state.is_none();
        if self.settings.check_quorum && is_still_writing && knows_term && !self.acknowledges_early() {
            let reply = || Body::AppendEntriesReply { match_index, round };
            self.send(to, reply, self.durability.pending_hard_state(), effects);
        }
    }

    /// The last entry at or before `previous` where the logs may match. The leader continues from there.
    fn conflict_hint(&self, previous: Position) -> Position {
        let agreeing = self.log.last_with_term_at_most(previous.term, previous.index);
        self.log.position_at(agreeing).unwrap_or_default()
    }

    /// Whether a message comes from a deposed leader: "Reply false if term < currentTerm" (§5.1).
    pub(super) fn is_stale_leader(&self, term: Term) -> bool {
        term < self.current_term() && self.rule(Rule::RefuseLowerTerm)
    }

    /// Whether a deposed leader gets a reply, from which it learns of the later term (§5.1).
    pub(super) fn answers_stale_leaders(&self) -> bool {
        self.rule(Rule::AnswerStaleLeaders)
    }

    /// Follows the sender of an AppendEntries or InstallSnapshot from the current term, which must be the leader: "if
    /// AppendEntries RPC received from new leader: convert to follower" (§5.2). Restarts the election timer. Returns
    /// whether this server follows the sender.
    pub(super) fn follow_leader(&mut self, now: Instant, leader: NodeId, effects: &mut impl Sink<C>) -> bool {
        if self.leader() != Some(leader) && !self.accept_leader(now, leader, effects) {
            return false;
        }

        self.has_just_started = false;
        self.maybe_trim_reserve(now);
        let election_timer = Some(self.new_follower_timer(now));
        if let Role::Follower(follower) = &mut self.role {
            *follower = Follower {
                leader: Some(leader),
                election_timer,
                waits_to_campaign: false,
                heard: Some(now),
            };
        }
        true
    }

    /// Becomes a follower on first hearing from this term's leader. Returns `false` if the term already has a different
    /// leader.
    fn accept_leader(&mut self, now: Instant, leader: NodeId, effects: &mut impl Sink<C>) -> bool {
        // A term has at most one leader (Election Safety). With a rule off there can be two, and followers accept both.
        let is_second = self.leader().is_some() && self.settings.rules.keep_messages_sound();
        if is_second || matches!(self.role, Role::Leader(_)) {
            let by = IgnoreReason::SecondLeader;
            effects.because(Reason::Ignored { from: leader, by });
            return false;
        }
        effects.because(Reason::LeaderHeard {
            leader,
            term: self.current_term(),
            was_candidate: !matches!(self.role, Role::Follower(_)),
        });
        self.become_follower(now, Some(leader), effects);
        true
    }

    /// The AppendEntries consistency check (§5.3). Returns the problem with the entry that precedes the new ones, if
    /// there is one.
    pub(super) fn check_consistency(&self, previous: Position) -> Option<EntriesRejection> {
        // Compacted entries were committed, so they are the same on every server (Leader Completeness).
        if previous.index < self.log.base().index {
            return None;
        }
        match self.log.term_at(previous.index) {
            None => Some(EntriesRejection::PreviousMissing {
                last: self.log.last_index(),
                previous,
            }),
            Some(mine) if mine != previous.term && self.rule(Rule::CheckPreviousEntry) => {
                Some(EntriesRejection::PreviousDiffers { mine, previous })
            }
            Some(_) => None,
        }
    }

    /// Steps 3 and 4 of AppendEntries. Returns the index up to which the logs now match, or `None` if the request would
    /// remove committed entries; the log is then unchanged.
    pub(super) fn store_entries(
        &mut self,
        from: NodeId,
        previous: Index,
        entries: &mut Entries<C>,
        effects: &mut impl Sink<C>,
    ) -> Option<Index> {
        if !entries.is_empty() || self.truncates_always() {
            return self.merge_entries(from, previous, entries, effects);
        }
        let matched = previous;
        effects.because(Reason::EntriesAccepted {
            from,
            matched,
            appended: 0,
            truncated: 0,
        });
        Some(matched)
    }

    /// Removes conflicting entries and appends the new ones.
    fn merge_entries(
        &mut self,
        from: NodeId,
        previous: Index,
        entries: &mut Entries<C>,
        effects: &mut impl Sink<C>,
    ) -> Option<Index> {
        let matched = Index(previous.0 + entries.len() as u64);
        // Keep entries that the log already holds: a delayed message must not remove those that came after it.
        // `keep` is the last index that stays in the log.
        let known = self.count_known_entries(previous, entries);
        let keep = Index(previous.0 + known as u64);
        if known > 0 {
            *entries = take(entries).skip(known);
        }
        let appended = entries.len() as u64;

        // 3. "If an existing entry conflicts with a new one (same index but different terms), delete
        //    the existing entry and all that follow it" (§5.3).
        let truncated = if appended > 0 || self.truncates_always() {
            self.log.last_index().0.saturating_sub(keep.0)
        } else {
            0
        };
        let protected_until = if self.settings.rules.keep_messages_sound() {
            self.commit_index
        } else {
            // Even with a rule off, compacted entries cannot be replaced: they are gone.
            self.log.base().index
        };
        if keep < protected_until && appended > 0 {
            let commit_index = self.commit_index;
            let by = IgnoreReason::TruncatesCommitted { commit_index };
            effects.because(Reason::Ignored { from, by });
            return None;
        }

        // 4. "Append any new entries not already in the log."
        if truncated > 0 || appended > 0 {
            // After a truncation, a different configuration can have the same index, so the index alone is not enough.
            let configuration_before = (truncated > 0).then(|| self.configuration_entry().clone());
            let index_before = self.configuration_entry().index;
            self.replace_log_after(keep, take(entries));

            let has_new_configuration = || match &configuration_before {
                Some(before) => before != self.configuration_entry(),
                None => index_before != self.configuration_entry().index,
            };
            if effects.wants_reasons() && has_new_configuration() {
                self.report_configuration(effects);
            }
        }
        effects.because(Reason::EntriesAccepted {
            from,
            matched,
            appended,
            truncated,
        });
        Some(matched)
    }

    /// How many of the entries after `previous` the log already holds, or has compacted.
    fn count_known_entries(&self, previous: Index, entries: &[Entry<C>]) -> usize {
        // Most entries are new.
        if previous >= self.log.last_index() {
            return 0;
        }
        let base = self.log.base().index;
        if self.truncates_always() {
            let compacted = base.0.saturating_sub(previous.0);
            return entries.len().min(usize::try_from(compacted).unwrap_or(usize::MAX));
        }

        let indexes = (previous.next().0..).map(Index);
        let known = entries.iter().zip(indexes);
        let is_known = |index: Index, term| index < base || self.log.term_at(index) == Some(term);
        known.take_while(|(entry, index)| is_known(*index, entry.term)).count()
    }

    /// Whether matching entries are removed too. Raft removes entries only "if an existing entry conflicts" (§5.3), so
    /// this is true only with a rule off.
    fn truncates_always(&self) -> bool {
        !self.rule(Rule::TruncateOnlyOnConflict)
    }

    /// Rejects an AppendEntries. A rejection promises nothing, so it is sent immediately, but a new term must still be
    /// written.
    fn reject_entries(
        &mut self,
        from: NodeId,
        previous_index: Index,
        hint: Position,
        round: Round,
        effects: &mut impl Sink<C>,
    ) {
        self.persist_changes(effects);
        let reply = || Body::AppendEntriesRejected {
            previous_index,
            hint,
            round,
        };
        self.send(from, reply, Seq::NONE, effects);
    }
}

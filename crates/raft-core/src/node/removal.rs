//! How a removed server learns of its removal.
//!
//! A server campaigns until it knows that its removal is committed, because it might still be needed (dissertation,
//! §4.2.2). The dissertation never tells it, and only has the others ignore it (§4.2.3). This protocol is our own.
//!
//! Usually, the leader replicates to the server until it has the entry that removes it, and then sends the commit
//! index. But the leader gives up on a server that is silent or has a higher term. Such a server finds out later:
//!
//! 1. It times out and requests votes.
//! 2. Each server that knows of the removal ignores the request and its term, and answers with a *configuration
//!    report*, which names the committed members. If that server is the leader, it also resumes replicating.
//! 3. The removed server stops campaigning. The leader may be a server that it has never heard of, so it sends a
//!    *membership query* to the newly reported members, which answer as in step 2. It repeats the query to all members
//!    at each election timeout, until step 4 is complete.
//! 4. The leader sends the missing entries, or a snapshot. The removed server's term may be higher than the leader's
//!    by now, so it accepts committed entries from any term. That is safe because they stay committed (§5.4.3).
//!
//! Both messages reuse variants of [`Body`], so a host that encodes messages itself needs no extra cases:
//!
//! | message | sent as | why |
//! | --- | --- | --- |
//! | configuration report | InstallSnapshot with no data, in round zero | No other request names the members. |
//! | membership query | RequestPreVote, even if PreVote is off | It triggers step 2, but no election. |
//!
//! A membership query looks exactly like a pre-vote request, so its receiver and the page treat it as one.
//!
//! A report is kept only in memory, so a server that restarts before step 4 begins again at step 1. A learner never
//! takes step 1; see [`removed_learners`](super::removed_learners). Configuration reports have a second use in
//! [`initial_members`](super::initial_members).

use super::Node;
use crate::role::Role;
use crate::{
    AppendEntries, Body, Command, Configuration, IgnoreReason, Index, InstallSnapshot, Instant, NodeId, Position,
    Progress, ProgressState, Reason, Round, Seq, Sink, Term,
};

/// Another server's report of a committed configuration that does not contain this server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ReportedRemoval {
    /// A committed entry at which the configuration is in effect.
    last: Position,
    /// The term of the server that sent the report.
    term: Term,
    configuration: Configuration,
}

/// The remaining members' side.
impl<C: Command> Node<C> {
    /// Stops replicating to a removed server once it has the entry that removes it. A final message tells it that the
    /// entry is committed.
    ///
    /// The server only needs the entries that were committed when the leader first saw that it was removed. Later
    /// snapshots and membership changes must not move that target.
    pub(super) fn maybe_finish_removal(&mut self, id: NodeId, effects: &mut impl Sink<C>) {
        if self.is_member(id) {
            return;
        }
        self.tracking.leaving.insert_if_new(id, self.commit_index);
        let needed = self.tracking.leaving.get(id).copied();
        let peer = self.expect_leader().progress.get(id);
        // `needed` is always `Some`. For an untracked server, the left side is `None`, which compares as lower.
        if peer.map(|peer| peer.match_index) >= needed {
            self.send_commit_index(id, effects);
            self.tracking.leaving.retain(|other| other != id);
            self.expect_leader_mut().progress.retain(|other| other != id);
        }
    }

    /// Stops sending to `id` if it is a removed server that the leader still tracks, and returns whether it was. Called
    /// when `id` seems to have a higher term: it then refuses everything until it campaigns and gets a report.
    pub(super) fn maybe_give_up_on_removed_server(&mut self, id: NodeId, effects: &mut impl Sink<C>) -> bool {
        let is_tracked = self.leader_state().is_some_and(|leader| leader.progress.contains(id));
        if !is_tracked || self.is_member(id) {
            return false;
        }
        let by = IgnoreReason::UnknownServer;
        effects.because(Reason::Ignored { from: id, by });
        self.expect_leader_mut().progress.retain(|other| other != id);
        true
    }

    /// Stops sending to removed servers that have not answered for an election timeout. They learn of their removal
    /// when they campaign. A learner never campaigns, so it keeps getting heartbeats, without entries.
    pub(super) fn drop_silent_removed_servers(&mut self, now: Instant) {
        let timeout_us = self.settings.election_timeout_us_max;
        let is_silent = |peer: &Progress| now.since_us(peer.heard) > timeout_us;
        let has_sent_chunks = self.tracking.chunks.first().is_some();
        if !has_sent_chunks && !self.expect_leader().progress.values().any(is_silent) {
            return;
        }

        self.for_each_follower(|node, id| {
            if node.is_member(id) {
                return;
            }
            node.forget_unanswered_chunk(id);
            if node.expect_leader().progress.get(id).is_some_and(is_silent) {
                node.stop_replicating_to(now, id);
            }
        });
    }

    /// Treats an unanswered chunk as lost, so that it is sent again. A removed server may answer without a round, and
    /// then its answers do not show whether a chunk has arrived.
    fn forget_unanswered_chunk(&mut self, id: NodeId) {
        let Some(chunk) = self.tracking.chunks.get(id) else {
            return;
        };
        let peer = self.expect_leader().progress.get(id);
        let answered = peer.map_or(Round::NONE, |peer| peer.acked_round);
        if answered == Round::NONE || answered < chunk.round {
            self.tracking.chunks.retain(|other| other != id);
        }
    }

    /// Forgets a removed voter, or reduces a removed learner's messages to heartbeats.
    fn stop_replicating_to(&mut self, now: Instant, id: NodeId) {
        let was_learner = self.was_learner(now, id);
        let next_index = self.log.last_index().next();
        let progress = &mut self.expect_leader_mut().progress;
        if !was_learner {
            progress.retain(|other| other != id);
        } else if let Some(peer) = progress.get_mut(id) {
            peer.next_index = next_index;
            peer.state = ProgressState::Probe { waiting: true };
        }
    }

    /// Whether the candidate has been removed: no configuration that may still be in effect contains it, and its log,
    /// which ends with `last`, has no entry that this server lacks. It cannot win, so its request must change nothing
    /// here, not even the term.
    ///
    /// A server that has just started does not know what is committed. Until it hears from a leader, or its first
    /// election timeout passes, it treats its latest configuration as committed. Otherwise it would adopt the term of a
    /// removed server and depose the leader with it.
    pub(super) fn is_removed(&self, candidate: NodeId, last: Position) -> bool {
        let knows_members = !self.configuration().is_unknown();
        let is_member = if self.has_just_started {
            self.configuration().contains(candidate)
        } else {
            self.is_member(candidate)
        };
        knows_members && !is_member && last <= self.log.last_position()
    }

    /// Step 2: answers a removed server's vote request or membership query.
    pub(super) fn answer_removed_server(&mut self, now: Instant, id: NodeId, effects: &mut impl Sink<C>) {
        if id == self.id {
            return;
        }
        if let Some(report) = self.configuration_report()
            && !report.configuration.contains(id)
        {
            self.tracking.leaving.insert(id, report.last.index);
            self.send(id, || Body::InstallSnapshot(report), Seq::NONE, effects);
        }

        let last_index = self.log.last_index();
        if let Role::Leader(leader) = &mut self.role {
            leader.progress.insert(id, Progress::new(last_index, now));
            self.send_heartbeat(id, effects);
        }
    }

    /// A report of the committed configuration, if this server knows it.
    pub(super) fn configuration_report(&self) -> Option<InstallSnapshot> {
        let last = self.log.position_at(self.commit_index).unwrap_or(self.snapshot.last);
        if last.index == Index(0) || !self.knows_members_at(self.commit_index) {
            return None;
        }
        let configuration = self.configuration_at(self.commit_index).clone();
        Some(InstallSnapshot::configuration_report(last, configuration))
    }
}

/// The removed server's side.
impl<C: Command> Node<C> {
    /// Whether a report tells this server of a removal that it did not know about.
    pub(super) fn reveals_own_removal(&self, report: &InstallSnapshot) -> bool {
        // A server running an earlier release may send a report without knowing the configuration.
        if report.configuration.is_unknown() || report.configuration.contains(self.id) {
            return false;
        }
        // A later configuration may have added this server again.
        if report.last < self.configuration_position() {
            return false;
        }
        if let Some(known) = &self.reported_removal
            && report.last <= known.last
        {
            return false;
        }
        self.is_member(self.id) && !matches!(self.role, Role::Leader(_))
    }

    /// Step 3: stops campaigning and looks for the leader.
    pub(super) fn handle_removal_report(
        &mut self,
        now: Instant,
        from: NodeId,
        term: Term,
        report: &InstallSnapshot,
        effects: &mut impl Sink<C>,
    ) {
        let index = report.last.index;
        effects.because(Reason::RemovalReported { from, index });
        self.become_follower(now, None, effects);
        self.reported_removal = Some(ReportedRemoval {
            last: report.last,
            term,
            configuration: report.configuration.clone(),
        });

        // The members of this server's own configuration have just been asked for their votes.
        self.send_membership_queries(|id| !self.configuration().contains(id), effects);
    }

    /// Asks all members again if the removal is still known only from a report. The leader may not know that this
    /// server exists.
    pub(super) fn maybe_repeat_membership_queries(&self, effects: &mut impl Sink<C>) {
        if self.has_removal_report() && self.is_member(self.id) {
            self.send_membership_queries(|_| true, effects);
        }
    }

    fn send_membership_queries(&self, should_ask: impl Fn(NodeId) -> bool, effects: &mut impl Sink<C>) {
        let Some(removal) = &self.reported_removal else { return };
        let last = self.durable_position();
        // This server's own term may be higher than the report's, and must not depose anyone.
        let term = removal.term.max(last.term);
        let servers = Configuration::new(self.configuration().members().chain(removal.configuration.members()));
        for to in servers.members().filter(|&id| id != self.id && should_ask(id)) {
            self.send_in_term(term, to, || Body::membership_query(term, last), Seq::NONE, effects);
        }
    }

    /// Whether another server has reported this server's removal, and the log has no later configuration. An entry with
    /// a higher index but an earlier term does not count as later, because it can never be committed (Leader
    /// Completeness).
    pub(super) fn has_removal_report(&self) -> bool {
        let reported = self.reported_removal.as_ref();
        reported.is_some_and(|removal| removal.last >= self.configuration_position())
    }

    /// The position of the entry or snapshot that holds the current configuration.
    fn configuration_position(&self) -> Position {
        let index = self.configuration_entry().index;
        self.log.position_at(index).unwrap_or(self.snapshot.last)
    }

    /// Step 4: accepts the committed entries from a leader with a lower term, without following that leader. Returns
    /// the index up to which the logs then match.
    pub(super) fn accept_own_removal(
        &mut self,
        now: Instant,
        from: NodeId,
        request: &AppendEntries<C>,
        effects: &mut impl Sink<C>,
    ) -> Option<Index> {
        let AppendEntries {
            previous,
            entries,
            commit,
            ..
        } = request;
        if !self.accepts_removal() || self.check_consistency(*previous).is_some() {
            return None;
        }

        let committed_count = usize::try_from(commit.0.saturating_sub(previous.index.0)).unwrap_or(usize::MAX);
        let mut entries = entries.iter().take(committed_count).cloned().collect();
        let matched = self.store_entries(from, previous.index, &mut entries, effects)?;

        let known = matched.min(*commit);
        if known > self.commit_index {
            effects.because(Reason::CommitLearned { from, index: known });
            self.commit_to(known, effects);
        }
        self.reset_election_timer(now);
        Some(matched)
    }

    /// Whether this server accepts committed entries and snapshots from a leader of any term, because it has been
    /// removed. The leader decides how many it sends.
    pub(super) fn accepts_removal(&self) -> bool {
        self.reported_removal.is_some() && (self.has_removal_report() || !self.is_member(self.id))
    }
}

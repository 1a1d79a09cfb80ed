//! Linearizable reads (§8; dissertation, §6.4).
//!
//! A leader may have been deposed without knowing it. It therefore records its commit index, starts a new round of
//! heartbeats, and answers the read when a majority has answered that round: no other leader can have committed
//! anything before the round began.
//!
//! The followers that answered grant no votes for the minimum election timeout after receiving the heartbeat, so no
//! other leader can be elected during that time. This is the leader's lease, and it is measured from when the leader
//! *sent* the round.

use super::Node;
use crate::role::{Leader, PendingRead, Role};
use crate::{Command, Effect, Instant, NodeId, ReadId, ReadMode, Reason, Refusal, Round, Rule, Sink, Timer};

impl<C: Command> Node<C> {
    pub(super) fn read(&mut self, now: Instant, id: ReadId, mode: ReadMode, effects: &mut impl Sink<C>) {
        if mode == ReadMode::Local {
            let index = self.commit_index;
            return effects.push(Effect::ReadReady { id, index });
        }
        if mode == ReadMode::Lease && self.settings.lease_drift_ppm_max.is_none() {
            let why = Refusal::NoLeases;
            return effects.push(Effect::ReadRefused { id, why });
        }

        let leader = self.leader();
        let has_committed = self.has_committed_in_term() || !self.rule(Rule::OwnTermBeforeReads);
        let Role::Leader(leader_state) = &mut self.role else {
            let why = Refusal::NotLeader { leader };
            return effects.push(Effect::ReadRefused { id, why });
        };
        // The leader knows which entries are committed only once it has committed an entry from its own term (§8).
        if !has_committed {
            leader_state.early_reads.push(id);
            return effects.because(Reason::ReadWaitsForCommit { id });
        }

        if mode == ReadMode::Lease
            && let Some(lease) = leader_state.lease.filter(|lease| !lease.is_due(now))
        {
            let left_us = lease.deadline.since_us(now);
            effects.because(Reason::LeaseHolds { id, left_us });
            let index = self.commit_index;
            return effects.push(Effect::ReadReady { id, index });
        }
        self.start_read(now, id, effects);
    }

    /// Starts a heartbeat round for a read, which the leader answers once a majority has confirmed its leadership (§8).
    fn start_read(&mut self, now: Instant, id: ReadId, effects: &mut impl Sink<C>) {
        let index = self.commit_index;
        if !self.rule(Rule::ConfirmLeadershipForReads) {
            return effects.push(Effect::ReadReady { id, index });
        }
        let round = self.expect_leader().round.next();
        self.expect_leader_mut()
            .reads
            .push_back(PendingRead { id, round, index });
        effects.because(Reason::ReadIndexStarted { id, round });
        self.broadcast_heartbeat(now, effects);
    }

    /// Starts the reads that were waiting for the leader's first commit in its term.
    pub(super) fn start_waiting_reads(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        if !self.expect_leader().early_reads.is_empty() && self.has_committed_in_term() {
            for id in core::mem::take(&mut self.expect_leader_mut().early_reads) {
                self.start_read(now, id, effects);
            }
        }
    }

    /// Starts a new round and sends each follower a heartbeat. Entries and snapshots in flight are not sent again:
    /// there can be many reads, and the regular heartbeats repair lost messages.
    fn broadcast_heartbeat(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        self.start_round(now);
        let (mut replicator, followers) = self.replicator();
        for (to, peer) in followers.iter_mut() {
            replicator.send_heartbeat(to, peer, effects);
        }
        // A leader that is a majority by itself needs no replies.
        self.maybe_confirm_round(now, effects);
    }

    /// Starts a new round, whose number all messages carry from now on. The start time is needed only for leases.
    pub(super) fn start_round(&mut self, now: Instant) {
        let has_leases = self.settings.lease_us().is_some();
        let leader = self.expect_leader_mut();
        leader.round = leader.round.next();
        if has_leases {
            leader.open_rounds.push_back((leader.round, now));
        }
    }

    /// Answers the reads and renews the lease if a majority has answered a later round than before.
    pub(super) fn maybe_confirm_round(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        let leader = self.expect_leader();
        let acked = |id: NodeId| match leader.progress.get(id) {
            Some(peer) => peer.acked_round,
            None if id == self.id => leader.round,
            None => Round::NONE,
        };

        // Most replies confirm nothing. Checking that first is cheaper than computing the round that a majority has
        // answered. `oldest` is the earliest round that the lease or a read is waiting for.
        let for_lease = leader.open_rounds.front().map(|&(round, _)| round);
        let for_reads = leader.reads.front().map(|read| read.round);
        let Some(oldest) = for_lease.into_iter().chain(for_reads).min() else {
            return;
        };
        let has_answered_oldest = |id| acked(id) >= oldest;
        if !self.configuration().is_quorum(self.settings.rules, has_answered_oldest) {
            return;
        }

        let confirmed = self.configuration().quorum_value(self.settings.rules, acked);
        self.renew_lease(now, confirmed);
        let leader = self.expect_leader_mut();
        while let Some(&PendingRead { id, round, index }) = leader.reads.front()
            && round <= confirmed
        {
            leader.reads.pop_front();
            effects.because(Reason::ReadConfirmed { id, round });
            effects.push(Effect::ReadReady { id, index });
        }
    }

    /// Renews the lease from when the latest confirmed round was sent. The majority that answered it grants no votes
    /// for at least the minimum election timeout after that.
    fn renew_lease(&mut self, now: Instant, confirmed: Round) {
        let lease_us = self.settings.lease_us();
        let full_us = self.settings.leader_stickiness_us();
        let keeps_margin = self.rule(Rule::LeaseMargin);
        let leader = self.expect_leader_mut();

        let mut sent_at = None;
        while let Some(&(round, at)) = leader.open_rounds.front()
            && round <= confirmed
        {
            sent_at = Some(at);
            leader.open_rounds.pop_front();
        }
        if let Some(sent_at) = sent_at
            && let Some(lease_us) = lease_us
            && !leader.lease_is_over
        {
            leader.lease = Some(if keeps_margin {
                Timer::start(sent_at, lease_us)
            } else {
                Timer::start(now, full_us)
            });
        }
    }
}

impl Leader {
    /// Whether anything depends on the answers to a round.
    pub(super) fn awaits_answers(&self) -> bool {
        !self.reads.is_empty() || !self.open_rounds.is_empty()
    }

    /// Ends the lease for the rest of the term: after TimeoutNow, voters grant their votes to the successor even though
    /// they have just heard from this leader.
    pub(super) fn end_lease(&mut self) {
        self.lease = None;
        self.lease_is_over = true;
    }
}

/// Refuses all waiting reads after the leader has stepped down.
pub(super) fn refuse_pending_reads<C: Command>(
    former_state: Leader,
    leader: Option<NodeId>,
    effects: &mut impl Sink<C>,
) {
    let waiting = former_state.reads.into_iter().map(|read| read.id);
    for id in waiting.chain(former_state.early_reads) {
        let why = Refusal::NotLeader { leader };
        effects.push(Effect::ReadRefused { id, why });
    }
}

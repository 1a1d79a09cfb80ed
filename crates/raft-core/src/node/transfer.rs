//! Leadership transfer (dissertation, §3.10): the leader brings its successor up to date and tells it to start an
//! election.

use super::Node;
use super::election::Campaign;
use crate::role::{Role, Transfer};
use crate::{Body, Command, Effect, IgnoreReason, Instant, NodeId, Progress, Reason, Refusal, Seq, Sink, Timer};

impl<C: Command> Node<C> {
    /// Starts a transfer to another voter. The leader refuses proposals until the transfer succeeds or is abandoned.
    pub(super) fn transfer_leadership(&mut self, now: Instant, to: NodeId, effects: &mut impl Sink<C>) {
        if let Some(why) = self.refusal() {
            return effects.push(Effect::Refused { why });
        }
        if to == self.id || !self.configuration().voters().contains(&to) {
            let why = Refusal::NotAVoter;
            return effects.push(Effect::Refused { why });
        }

        // The leader abandons a transfer that takes longer than an election timeout.
        let timer = Timer::start(now, self.settings.election_timeout_us_max);
        self.expect_leader_mut().transfer = Some(Transfer {
            to,
            timer,
            timeout_now_sent: false,
        });
        effects.because(Reason::TransferBegan { to });
        self.replicate(to, effects);
        self.maybe_send_timeout_now(now, to, effects);
    }

    /// Sends TimeoutNow if `follower` is the successor and has all entries, and gives it an election timeout to win.
    pub(super) fn maybe_send_timeout_now(&mut self, now: Instant, follower: NodeId, effects: &mut impl Sink<C>) {
        let last_index = self.log.last_index();
        let election_timeout_us = self.settings.election_timeout_us_max;
        // TimeoutNow ends the lease for the rest of the term, so a leader that uses leases waits until a silent
        // successor responds.
        let peer = self.expect_leader().progress.get(follower);
        if self.settings.lease_us().is_some() && peer.is_some_and(|peer| peer.is_silent(now, &self.settings)) {
            return;
        }

        let leader = self.expect_leader_mut();
        let is_up_to_date = |peer: &Progress| peer.match_index == last_index;
        if let Some(transfer) = &mut leader.transfer
            && (transfer.to == follower && !transfer.timeout_now_sent)
            && leader.progress.get(follower).is_some_and(is_up_to_date)
        {
            transfer.timeout_now_sent = true;
            // Restart the timer, so that this leader accepts no proposal while the successor campaigns: the successor
            // would lack the new entry and lose the election.
            transfer.timer = Timer::start(now, election_timeout_us);
            leader.end_lease();
            effects.because(Reason::TimeoutNowSent { to: follower });
            self.send(follower, || Body::TimeoutNow, Seq::NONE, effects);
        }
    }

    /// Repeats TimeoutNow with each heartbeat, because the first one may have been lost or the successor may have been
    /// silent.
    pub(super) fn resend_timeout_now(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        match self.expect_leader().transfer {
            Some(Transfer {
                to,
                timeout_now_sent: true,
                ..
            }) => self.send(to, || Body::TimeoutNow, Seq::NONE, effects),
            Some(Transfer { to, .. }) => self.maybe_send_timeout_now(now, to, effects),
            None => {}
        }
    }

    /// Abandons a transfer whose successor was not elected in time. This leader accepts proposals again and finishes
    /// any membership change that was waiting.
    pub(super) fn abandon_transfer(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        if let Some(Transfer { to, .. }) = self.expect_leader_mut().transfer.take() {
            effects.because(Reason::TransferAbandoned { to });
            self.finish_change(now, effects);
        }
    }

    /// The successor's side: TimeoutNow has the same effect as an expired election timer (dissertation, §3.10), without
    /// a pre-vote or an election delay.
    pub(super) fn handle_timeout_now(&mut self, now: Instant, from: NodeId, effects: &mut impl Sink<C>) {
        let has_campaigned = matches!(self.role, Role::Candidate(_) | Role::Leader(_));
        let is_voter = self.configuration().voters().contains(&self.id);
        // Only the leader of this term may send TimeoutNow. A server that has just restarted may not know who that is.
        let follows_another = self.leader().is_some_and(|leader| leader != from);
        let refusal = if has_campaigned {
            Some(IgnoreReason::StaleMessage)
        } else if !is_voter {
            Some(IgnoreReason::NotAVoter)
        } else if follows_another && self.settings.rules.keep_messages_sound() {
            Some(IgnoreReason::SecondLeader)
        } else {
            None
        };
        if let Some(by) = refusal {
            self.persist_changes(effects);
            return effects.because(Reason::Ignored { from, by });
        }

        // Increment the term even during the election delay of a two-stage election: the current term is the leader's.
        let term = self.increment_term();
        effects.because(Reason::TimeoutNowReceived { from, term });
        self.become_candidate(now, Campaign::Transfer, effects);
    }
}

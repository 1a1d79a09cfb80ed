//! CheckQuorum: a leader that does not hear from a majority steps down (dissertation, §6.2).
//!
//! The leader records when each follower last replied, and to which *round*: heartbeats are numbered in rounds, and a
//! reply echoes the number. When the quorum timer expires, the leader restarts it from the time at which it last heard
//! from a majority, or steps down if that was an election timeout ago.
//!
//! A follower with a stalled disk still counts, because a leader cannot tell a stalled disk from a slow one. Stepping
//! down would force an election whenever all disks are slow.

use super::Node;
use crate::role::Role;
use crate::{Command, IgnoreReason, Instant, NodeId, Reason, Round, Sink, Timer};

/// How a follower's reply relates to the leader's heartbeat rounds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Response {
    /// The reply is from before the follower joined or lost its disk, and must be dropped.
    Stale,
    /// The reply is from a later round than any that this follower has answered before.
    FirstOfRound,
    /// Any other reply, including one that no leader is waiting for.
    Other,
}

impl<C: Command> Node<C> {
    /// Starts the timer that makes the leader step down one election timeout after it last heard from a majority.
    pub(super) fn start_quorum_timer(&self, heard: Instant) -> Option<Timer> {
        let timeout_us = self.settings.election_timeout_us_max;
        self.settings.check_quorum.then(|| Timer::start(heard, timeout_us))
    }

    /// "A leader in Raft steps down if an election timeout elapses without a successful round of heartbeats to a
    /// majority of its cluster" (dissertation, §6.2). Returns whether this server is still the leader.
    pub(super) fn check_quorum(&mut self, now: Instant, effects: &mut impl Sink<C>) -> bool {
        let leader = self.expect_leader();
        let heard = |id| match leader.progress.get(id) {
            Some(peer) => peer.heard,
            None if id == self.id => now,
            None => Instant(0),
        };
        let majority_heard = self.configuration().quorum_value(self.settings.rules, heard);
        let timer = self.start_quorum_timer(majority_heard);
        if timer.is_some_and(|timer| !timer.is_due(now)) {
            self.expect_leader_mut().quorum_timer = timer;
            return true;
        }

        let term = self.current_term();
        effects.because(Reason::QuorumLost { term });
        self.become_follower(now, None, effects);
        false
    }

    /// Records that a follower has answered a message from `round`, which shows that it still followed this leader when
    /// the round began.
    pub(super) fn record_response(
        &mut self,
        now: Instant,
        from: NodeId,
        round: Round,
        effects: &mut impl Sink<C>,
    ) -> Response {
        // A reply from before the follower joined may acknowledge entries that it no longer has.
        if self.tracking.joined.get(from).is_some_and(|&joined| round < joined) && self.is_member(from) {
            effects.because(Reason::Ignored {
                from,
                by: IgnoreReason::StaleMessage,
            });
            return Response::Stale;
        }
        let Role::Leader(leader) = &mut self.role else {
            return Response::Other;
        };
        let peer = match leader.progress.get_mut(from) {
            Some(peer) if round <= leader.round => peer,
            // The sender is not one of this leader's followers, or names a round that has not begun.
            _ => return Response::Other,
        };

        let is_first = round > peer.acked_round;
        peer.heard = now;
        peer.acked_round = peer.acked_round.max(round);
        if leader.awaits_answers() {
            self.maybe_confirm_round(now, effects);
        }
        if is_first {
            Response::FirstOfRound
        } else {
            Response::Other
        }
    }
}

//! Tells the host when the next timer expires, and dispatches the expired timers.
//!
//! Each role has its own timers. A follower has an election timer. A candidate also has a retry timer, at which it
//! repeats its unanswered vote requests. A leader has a heartbeat timer, a quorum timer if CheckQuorum is on, and a
//! transfer timer during a leadership transfer.

use super::Node;
use crate::role::{Candidate, Leader, PreCandidate, Role};
use crate::{Command, Effects, Instant, Sink};

impl<C: Command> Node<C> {
    /// Handles every expired timer, which may start an election, retry vote requests, send heartbeats, step down or
    /// abandon a leadership transfer.
    pub fn tick(&mut self, now: Instant, effects: &mut Effects<C>) {
        self.tick_into(now, effects);
    }

    /// Like [`tick`](Node::tick), for a host with its own [`Sink`].
    pub fn tick_into(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        if self.next_deadline().is_some_and(|deadline| deadline <= now) {
            self.handle_timers(now, effects);
        }
    }

    fn handle_timers(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        self.ensure_election_timer(now);
        match &self.role {
            Role::Follower(follower) => {
                if follower.election_timer.is_some_and(|timer| timer.is_due(now)) {
                    self.handle_election_timeout(now, effects);
                }
            }
            Role::PreCandidate(PreCandidate {
                election_timer,
                retry_timer,
                ..
            })
            | Role::Candidate(Candidate {
                election_timer,
                retry_timer,
                ..
            }) => {
                if election_timer.is_due(now) {
                    self.handle_election_timeout(now, effects);
                } else if retry_timer.is_due(now) {
                    self.retry_vote_requests(now, effects);
                }
            }
            Role::Leader(_) => self.handle_leader_timers(now, effects),
        }
        self.check_invariants();
    }

    fn handle_leader_timers(&mut self, now: Instant, effects: &mut impl Sink<C>) {
        let leader = self.expect_leader();
        let heartbeat_is_due = leader.heartbeat_timer.is_due(now);
        if leader.transfer.is_some_and(|transfer| transfer.timer.is_due(now)) {
            self.abandon_transfer(now, effects);
        }

        // A leader that has been removed steps down when its transfer ends.
        let Some(leader) = self.leader_state() else { return };
        let quorum_is_due = leader.quorum_timer.is_some_and(|timer| timer.is_due(now));
        let still_leads = !quorum_is_due || self.check_quorum(now, effects);
        if still_leads && heartbeat_is_due {
            self.send_heartbeats(now, effects);
        }
    }

    /// When the next timer expires, which is when the host must call [`tick`](Node::tick). An input may change the
    /// deadline. [`step`](Node::step) does not handle expired timers, so call `tick` at the deadline even if inputs are
    /// waiting.
    #[must_use]
    pub fn next_deadline(&self) -> Option<Instant> {
        Some(match &self.role {
            // A server that has just started has no timer yet, so it asks for a tick immediately.
            Role::Follower(follower) => follower.election_timer.map_or(Instant(0), |timer| timer.deadline),
            Role::PreCandidate(PreCandidate {
                election_timer,
                retry_timer,
                ..
            })
            | Role::Candidate(Candidate {
                election_timer,
                retry_timer,
                ..
            }) => election_timer.deadline.min(retry_timer.deadline),
            Role::Leader(leader) => leader.next_deadline(),
        })
    }
}

impl Leader {
    /// When the first of the leader's timers expires.
    fn next_deadline(&self) -> Instant {
        let mut deadline = self.heartbeat_timer.deadline;
        if let Some(timer) = self.quorum_timer {
            deadline = deadline.min(timer.deadline);
        }
        if let Some(transfer) = self.transfer {
            deadline = deadline.min(transfer.timer.deadline);
        }
        deadline
    }
}

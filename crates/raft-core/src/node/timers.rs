//! The election timer: how long a follower waits for a leader, and how long a candidate waits for votes.
//!
//! In the standard election, a follower waits for one random timeout. In the *two-stage election*, it first waits for a
//! fixed heartbeat timeout, then increments its term and waits for a random *election delay*. `waits_to_campaign` is
//! true during that delay.

use super::Node;
use crate::role::{Candidate, Follower, PreCandidate, Role};
use crate::{Command, ElectionStyle, Instant, Rule, Settings, Timer};

impl<C: Command> Node<C> {
    /// Restarts the election timer, for a host that wants to postpone an election. This is always safe. It does nothing
    /// on a leader, or during the election delay of the two-stage election.
    pub fn postpone_election(&mut self, now: Instant) {
        if matches!(self.role, Role::Follower(_) | Role::Leader(_)) {
            return self.reset_election_timer(now);
        }
        let timer = self.new_election_timer(now);
        if let Role::PreCandidate(PreCandidate { election_timer, .. })
        | Role::Candidate(Candidate { election_timer, .. }) = &mut self.role
        {
            *election_timer = timer;
        }
    }

    /// Starts a follower's timer: a random election timeout (§5.2), or the fixed heartbeat timeout of the two-stage
    /// election.
    pub(super) fn new_follower_timer(&mut self, now: Instant) -> Timer {
        match self.settings.election_style {
            ElectionStyle::Standard => self.new_election_timer(now),
            ElectionStyle::TwoStage { heartbeat_timeout_us } => Timer::start(now, heartbeat_timeout_us),
        }
    }

    /// Starts a timer with a new random election timeout, so that split votes are rare and do not repeat (§5.2).
    pub(super) fn new_election_timer(&mut self, now: Instant) -> Timer {
        let Settings {
            election_timeout_us_min: min,
            election_timeout_us_max: max,
            ..
        } = self.settings;
        let max = if self.rule(Rule::RandomizedTimeouts) { max } else { min };
        Timer::start(now, self.random.between(min, max))
    }

    /// Starts the election timer on the first call after startup, which is when the node first learns the time.
    pub(super) fn ensure_election_timer(&mut self, now: Instant) {
        if let Role::Follower(Follower {
            election_timer: None, ..
        }) = self.role
        {
            self.start_first_timer(now);
        }
    }

    fn start_first_timer(&mut self, now: Instant) {
        let election_timer = Some(self.new_follower_timer(now));
        // Before a crash the server may have answered a leader that now relies on its lease, so it grants no votes for
        // the minimum election timeout after a restart (dissertation, §6.4.1).
        let heard = self.settings.lease_drift_ppm_max.map(|_| now);
        self.role = Role::Follower(Follower {
            election_timer,
            heard,
            ..Follower::default()
        });
    }

    /// Restarts a follower's election timer, after it has heard from the leader or granted a vote (§5.2). The election
    /// delay of the two-stage election keeps running.
    pub(super) fn reset_election_timer(&mut self, now: Instant) {
        if let Role::Follower(Follower {
            waits_to_campaign: false,
            ..
        }) = self.role
        {
            let timer = self.new_follower_timer(now);
            if let Role::Follower(follower) = &mut self.role {
                follower.election_timer = Some(timer);
            }
        }
    }

    /// How many microseconds ago this server heard from a leader, if that was less than a minimum election timeout ago;
    /// zero on the leader itself.
    pub(super) fn leader_heard_us_ago(&self, now: Instant) -> Option<u64> {
        match &self.role {
            Role::Follower(Follower { heard: Some(heard), .. }) => {
                let heard_us_ago = now.since_us(*heard);
                (heard_us_ago < self.settings.leader_stickiness_us()).then_some(heard_us_ago)
            }
            Role::Leader(_) => Some(0),
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => None,
        }
    }
}

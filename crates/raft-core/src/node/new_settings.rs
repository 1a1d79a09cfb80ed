//! Settings that change while the server runs, and the timers that were started under the old ones.
//!
//! Only the timers that contradict the new settings are replaced, because restarting all timers would change every
//! history with such a change. A server that knows no leader keeps a timer that has become too short, since its early
//! election deposes no one. The quorum timer always restarts.

use super::Node;
use crate::role::{Candidate, PreCandidate, Role};
use crate::{Command, Instant, Settings, SettingsError, Timer};

impl<C: Command> Node<C> {
    /// Replaces the settings. All servers in a cluster should have the same settings.
    ///
    /// The new settings apply at once, so ask for the [`next_deadline`](Node::next_deadline) again. No timer runs
    /// longer than they allow, and no follower gives up on its leader sooner than they allow. A lease obtained under
    /// the old settings ends.
    ///
    /// # Errors
    ///
    /// Fails if [`Settings::check`] rejects the settings, in which case the node keeps its old ones.
    pub fn change_settings(&mut self, now: Instant, settings: Settings) -> Result<(), SettingsError> {
        settings.check()?;
        self.settings = settings;
        self.adjust_timers(now);
        let has_more_to_send = self.leader_state().is_some() && self.has_more_to_send();
        if let Role::Leader(leader) = &mut self.role {
            // This call has no effects, so the next tick sends what the old settings held back.
            if has_more_to_send {
                leader.heartbeat_timer.deadline = leader.heartbeat_timer.deadline.min(now);
            }
            // Followers answered these rounds under the old settings, so they may grant votes before a lease of the new
            // length ends.
            leader.open_rounds.clear();
            leader.lease = None;
        }
        self.check_invariants();
        Ok(())
    }

    /// Whether this leader has entries or a commit index that it could send to some follower now.
    fn has_more_to_send(&mut self) -> bool {
        let (replicator, followers) = self.replicator();
        followers.iter().any(|(id, peer)| replicator.has_news_for(id, peer))
    }

    /// Replaces each running timer that does not fit the settings.
    fn adjust_timers(&mut self, now: Instant) {
        let interval_us = self.settings.heartbeat_interval_us;
        let timeout_us_max = self.settings.election_timeout_us_max;
        // How long a follower must wait for its leader before it votes for anyone, itself included.
        let stickiness_us = self.settings.leader_stickiness_us();

        let new_quorum_timer = self.start_quorum_timer(now);
        let new_election_timer = self.preview(|node| node.new_election_timer(now));
        let new_follower_timer = self.preview(|node| node.new_follower_timer(now));

        match &mut self.role {
            Role::Follower(follower) => {
                let Some(timer) = &mut follower.election_timer else {
                    return;
                };
                let expires_too_soon = timer.deadline < timer.started.after_us(stickiness_us) && !timer.is_due(now);
                if follower.leader.is_some() && expires_too_soon {
                    *timer = new_follower_timer;
                } else if follower.waits_to_campaign {
                    replace_if_longer(timer, now, timeout_us_max, new_election_timer);
                } else {
                    replace_if_longer(timer, now, timeout_us_max.max(stickiness_us), new_follower_timer);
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
                replace_if_longer(election_timer, now, timeout_us_max, new_election_timer);
                limit_to_interval(retry_timer, now, interval_us);
            }
            Role::Leader(leader) => {
                leader.quorum_timer = new_quorum_timer;
                limit_to_interval(&mut leader.heartbeat_timer, now, interval_us);
                // A leadership transfer's timer starts over if the timeout's length has changed.
                if let Some(transfer) = &mut leader.transfer
                    && transfer.timer != Timer::start(transfer.timer.started, timeout_us_max)
                {
                    transfer.timer = Timer::start(now, timeout_us_max);
                }
            }
        }
    }

    /// Draws a random timer and then rewinds the generator, so that the timeouts drawn later stay the same.
    fn preview(&mut self, draw: impl FnOnce(&mut Self) -> Timer) -> Timer {
        let random = self.random.clone();
        let timer = draw(self);
        self.random = random;
        timer
    }
}

/// Replaces a timer that has more than `us_max` left to run.
fn replace_if_longer(timer: &mut Timer, now: Instant, us_max: u64, replacement: Timer) {
    if timer.deadline > now.max(timer.started).after_us(us_max) {
        *timer = replacement;
    }
}

/// Makes a repeating timer expire at most `interval_us` after its start, or now if that time has passed.
fn limit_to_interval(timer: &mut Timer, now: Instant, interval_us: u64) {
    let latest = now.max(timer.started.after_us(interval_us));
    timer.deadline = timer.deadline.min(latest);
}

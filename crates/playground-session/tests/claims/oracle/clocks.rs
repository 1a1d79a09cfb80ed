//! What the oracle knows about clocks and timers. Each server has its own clock, which can drift or be set. A reading
//! is what that clock shows, as opposed to the simulator's time.

use std::cmp::Ordering;

use raft_core::{NodeId, Role};

use super::Oracle;

impl Oracle {
    /// The age of the timer that a follower had before the last step, by its own clock.
    pub(crate) fn timer_age_us(&self, id: NodeId) -> Option<u64> {
        let Role::Follower(follower) = self.before.node(id)?.role() else {
            return None;
        };
        let reading = self.now.clock(id, self.now.world.now())?;
        Some(reading.since_us(follower.election_timer?.started))
    }

    /// Whether a server last heard from a leader this long ago by its own clock, at some time since the last step.
    pub(crate) fn last_heard_ms_ago(&self, id: NodeId, ms: u64) -> bool {
        let stepped_at = self.now.world.now();
        let shown_at = self.shown_at.max(stepped_at);
        // It can be unclear which of a leader's messages the server accepted last, so any of them may match.
        let mut readings = self.heard_readings.get(&id).into_iter().flatten();
        readings.any(|heard| {
            // The age is `None`, which sorts before every number, if the clock was set back to before the message.
            let age_ms = |at| Some(self.now.clock(id, at)?.0.checked_sub(heard.0)? / 1_000);
            let possible_ages = age_ms(stepped_at)..=age_ms(shown_at);
            possible_ages.contains(&Some(ms))
        })
    }

    /// Whether a reply from `from` has reached a leader within its last heartbeat interval.
    pub(crate) fn has_heard_lately(&self, id: NodeId, from: NodeId) -> bool {
        let interval_us = self.now.world.settings_of(id).heartbeat_interval_us;
        let arrival = self.replies.get(&(id, from));
        arrival.is_some_and(|&at| self.now.world.now().since_us(at) < interval_us)
    }

    /// Whether the last step has restarted a server's election timer.
    pub(crate) fn has_reset_timer(&self, id: NodeId) -> bool {
        let deadline = |cluster: &super::Cluster| cluster.node(id).and_then(raft_core::Node::next_deadline);
        deadline(&self.before) != deadline(&self.now)
    }

    /// Whether a server's timer was due before the last step because a command had set its clock forward.
    pub(crate) fn was_timer_forced(&self, id: NodeId) -> bool {
        let deadline = self.before.node(id).and_then(raft_core::Node::next_deadline);
        match (deadline, self.forced_deadlines.get(&id)) {
            (Some(deadline), Some(&forced_to)) => forced_to >= deadline,
            _ => false,
        }
    }

    /// How a server's clock compares with what it would show without the last step.
    pub(crate) fn clock_jump(&self, id: NodeId) -> Ordering {
        let at = self.now.world.now();
        self.now.clock(id, at).cmp(&self.before.clock(id, at))
    }
}

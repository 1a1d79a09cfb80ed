//! Lets a script decide which server times out, and when.
//!
//! The `TimeOut` command *forces* a server's timer to expire now. While a server's timeouts are *manual*, an election
//! timer that expires without that command is postponed. `pos` is a server's position in `World::servers`.
//!
//! The timer is restarted rather than lengthened, because pre-votes, quorum checks and leases depend on its length.
//! Manual timeouts are part of the configuration and end with an example's script, so that a reader who crashes the
//! leader afterwards sees an election.

use std::sync::Arc;

use raft_core::{Candidate, Instant, Node, NodeId, PreCandidate, Role};

use super::World;
use crate::{EventId, ManualTimeout, kv};

impl World {
    /// Replaces [`Config::manual_timeouts`](crate::Config::manual_timeouts). A script needs this when it cannot know
    /// in advance how long timeouts stay manual. The new list must not change the history so far, or a replay differs.
    pub fn set_manual_timeouts(&mut self, timeouts: Vec<ManualTimeout>) {
        Arc::make_mut(&mut self.config).manual_timeouts = timeouts;
    }

    /// Forces a running server's timer to expire, by moving its clock forward to the deadline.
    pub(super) fn time_out(&mut self, server: NodeId, cause: EventId) {
        let Some(pos) = self.position(server) else { return };
        let server = &mut self.servers[pos];
        if let Some(running) = &mut server.running
            && let Some(deadline) = deadline(&running.node)
        {
            running.forced_deadline = Some(deadline);
            server.clock.skip_to(self.now, deadline);
            self.update_timer(pos, cause);
        }
    }

    /// Whether a server's election timer has expired by itself while its timeouts are manual.
    pub(super) fn is_timeout_postponed(&self, pos: usize) -> bool {
        let server = &self.servers[pos];
        let Some(running) = &server.running else { return false };
        let applies = |manual: &ManualTimeout| manual.server == server.id() && self.now.0 <= manual.until_us;
        if !self.config.manual_timeouts.iter().any(applies) {
            return false;
        }

        let has_election_timer = match running.node.role() {
            Role::Follower(follower) => follower.election_timer.is_some() && !follower.waits_to_campaign,
            Role::PreCandidate(_) | Role::Candidate(_) => true,
            Role::Leader(_) => false,
        };
        let deadline = deadline(&running.node);
        let is_due = deadline.is_some_and(|deadline| deadline <= server.clock.shows_at(self.now));
        has_election_timer && is_due && deadline != running.forced_deadline
    }

    /// Restarts an expired election timer instead of starting an election.
    pub(super) fn postpone_timeout(&mut self, pos: usize) {
        let server = &mut self.servers[pos];
        let running = server.running.as_mut().expect("only a running server has a timer");
        let set_by = running.timer.expect("the timer has expired").set_by;
        running.node.postpone_election(server.clock.shows_at(self.now));
        self.update_timer(pos, set_by);
        // A cluster that may not hold elections need not make progress.
        self.restart_liveness();
    }
}

/// When a node times out. A candidate's next deadline may be just a retransmission, so its election timer counts.
fn deadline(node: &Node<kv::Command>) -> Option<Instant> {
    match node.role() {
        Role::PreCandidate(PreCandidate { election_timer, .. }) | Role::Candidate(Candidate { election_timer, .. }) => {
            Some(election_timer.deadline)
        }
        Role::Follower(_) | Role::Leader(_) => node.next_deadline(),
    }
}

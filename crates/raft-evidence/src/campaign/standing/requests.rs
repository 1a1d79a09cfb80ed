//! The requests that a cluster must handle while some of its servers stay faulty: membership changes, leadership
//! transfers and client calls. A membership change is skipped if the working servers would lose their majority.

use raft_core::Change;
use raft_sim::{Command, NodeId};

use super::has_majority;
use crate::campaign::{Campaign, MS, PhaseResult};
use crate::liveness::find_group;
use crate::swarm::flip_coin;

/// The relative frequency of each kind of request.
struct Weights {
    membership_change: u64,
    transfer: u64,
    client_call: u64,
}

impl Campaign {
    /// Makes random requests, with random pauses between them, for about one to four simulated seconds.
    pub(super) fn make_requests(&mut self) -> PhaseResult {
        let weights = Weights {
            membership_change: self.draw_weight(4),
            transfer: self.draw_weight(4),
            client_call: self.draw_weight(8),
        };
        // From 10 ms to 640 ms, on a logarithmic scale.
        let mean_pause_us = (10 * MS) << self.random.between(0, 6);
        let ends_at = self.world.now().after_us(self.random.between(1_000, 4_000) * MS);

        while self.world.now() < ends_at {
            let pause_us = self.random.between(1, 2 * mean_pause_us);
            self.advance_us(pause_us)?;

            let Some(command) = self.draw_weighted_request(&weights) else {
                continue;
            };
            let is_change = matches!(command, Command::ChangeMembers { .. });
            self.issue(command);

            // A change takes two round trips. Start some transfers during one, which chance alone rarely does.
            if is_change && weights.transfer > 0 && flip_coin(&mut self.random) {
                let soon_us = self.random.between(1, 60 * MS);
                self.advance_us(soon_us)?;
                let to = self.random_server();
                self.issue(Command::TransferLeadership { to });
            }
        }
        Ok(())
    }

    /// Draws a request. Returns `None` if all weights are zero, or if a membership change has to be skipped.
    fn draw_weighted_request(&mut self, weights: &Weights) -> Option<Command> {
        let total = weights.membership_change + weights.transfer + weights.client_call;
        let roll = self.random.between(1, total.max(1));
        if total == 0 {
            return None;
        }

        if roll <= weights.membership_change {
            let command = self.draw_membership_command();
            self.leaves_majority(&command).then_some(command)
        } else if roll <= weights.membership_change + weights.transfer {
            let to = self.random_server();
            Some(Command::TransferLeadership { to })
        } else {
            Some(self.random_call())
        }
    }

    /// Half of the time the weight is zero, so that a kind of request is left out entirely.
    fn draw_weight(&mut self, max: u64) -> u64 {
        if flip_coin(&mut self.random) {
            self.random.between(1, max)
        } else {
            0
        }
    }

    /// Whether the working servers, which run and reach each other, still have a majority after a membership change.
    fn leaves_majority(&self, command: &Command) -> bool {
        let Command::ChangeMembers { change } = command else {
            return true;
        };
        let current = self.configuration_in_force();
        let next = match change {
            Change::AddVoter(id) => current.with_voter(*id),
            Change::AddLearner(id) => current.with_learner(*id),
            Change::Remove(id) => current.without(*id),
            Change::Replace(next) => current.joint_with(next),
        };

        let mut working = find_group(&self.world, &current);
        let is_new = |id: &NodeId| self.world.server(*id).is_none();
        let adds_server = next.members().any(|id| is_new(&id));

        // Without PreVote and CheckQuorum, a cut-off server must receive nothing. A new server's links are not cut, so
        // adding one would break that condition.
        if adds_server && !self.tolerates_any_fault() && self.world.network().cuts().next().is_some() {
            return false;
        }

        // A server that the change creates has no faults, so it counts as working.
        working.extend(next.members().filter(is_new));
        has_majority(&next, &working)
    }
}

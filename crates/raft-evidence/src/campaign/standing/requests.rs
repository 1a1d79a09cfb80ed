//! The requests that a cluster must handle while some of its servers stay faulty: membership changes, leadership
//! transfers and client calls. A membership change is skipped if the working servers would lose their majority.

use raft_core::Change;
use raft_sim::{Command, NodeId};

use super::has_majority;
use crate::campaign::{Campaign, MS, PhaseResult};
use crate::liveness::find_group;
use crate::swarm::flip_coin;

impl Campaign {
    /// Makes the requests that a working cluster must be able to handle at any moment.
    pub(super) fn make_requests(&mut self) -> PhaseResult {
        // Each kind of request is drawn in proportion to its weight.
        let change_weight = self.draw_weight(4);
        let transfer_weight = self.draw_weight(4);
        let call_weight = self.draw_weight(8);
        let total = change_weight + transfer_weight + call_weight;
        // From 10 ms to 640 ms, on a logarithmic scale.
        let mean_pause_us = (10 * MS) << self.random.between(0, 6);
        let ends = self.world.now().after_us(self.random.between(1_000, 4_000) * MS);

        while self.world.now() < ends {
            let pause_us = self.random.between(1, 2 * mean_pause_us);
            self.advance_us(pause_us)?;

            let roll = self.random.between(1, total.max(1));
            let command = if total == 0 {
                None
            } else if roll <= change_weight {
                Some(self.draw_membership_command()).filter(|command| self.leaves_majority(command))
            } else if roll <= change_weight + transfer_weight {
                Some(Command::TransferLeadership {
                    to: self.random_server(),
                })
            } else {
                Some(self.random_call())
            };
            let Some(command) = command else { continue };
            let is_change = matches!(command, Command::ChangeMembers { .. });
            self.issue(command);

            // A change takes two round trips. Start some transfers during one, which chance alone rarely does.
            if is_change && transfer_weight > 0 && flip_coin(&mut self.random) {
                let soon_us = self.random.between(1, 60 * MS);
                self.advance_us(soon_us)?;
                let to = self.random_server();
                self.issue(Command::TransferLeadership { to });
            }
        }
        Ok(())
    }

    /// Half of the time the weight is zero, so that a kind of request is left out entirely.
    fn draw_weight(&mut self, max: u64) -> u64 {
        if flip_coin(&mut self.random) {
            self.random.between(1, max)
        } else {
            0
        }
    }

    /// Whether a membership change leaves a majority to servers that work together or do not exist yet.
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

        let mut group = find_group(&self.world, &current);
        let is_new = |id: &NodeId| self.world.server(*id).is_none();
        // Without PreVote and CheckQuorum, a cut-off server must receive nothing. A new server's links are not cut, so
        // adding one would break that condition.
        if next.members().any(|id| is_new(&id))
            && !self.tolerates_any_fault()
            && self.world.network().cuts().next().is_some()
        {
            return false;
        }
        group.extend(next.members().filter(is_new));
        has_majority(&next, &group)
    }
}

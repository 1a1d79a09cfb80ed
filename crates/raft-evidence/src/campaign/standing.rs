//! The second phase of a campaign: *standing* faults, which last until the phase ends, while a majority works.
//!
//! Everything is repaired. Then some servers are cut off in one or both directions, paused or crashed, and stay so.
//! Meanwhile the members change, removed servers keep running, and leadership is transferred. [`LivenessChecker`] knows
//! what Raft guarantees in this situation.

mod requests;

use std::collections::BTreeSet;

use raft_core::{Configuration, ElectionStyle, Random, Rules};
use raft_sim::{ClientId, Command, Config, NodeId, Server};

use super::{Campaign, MS, PhaseResult};
use crate::liveness::{LivenessChecker, find_group};
use crate::swarm::{LARGE_BATCH_BYTES, choose, flip_coin, pick_index};

/// Clients that neither the workload nor a fault uses. They write to the leader.
pub(super) const WRITERS: std::ops::RangeInclusive<u64> = 10..=Config::CLIENTS_MAX - 1;

#[derive(Clone, Copy)]
enum StandingFault {
    ReceivesNothing,
    SendsNothing,
    Paused,
    Crashed,
    RandomCuts,
    StalledDisk,
}

impl StandingFault {
    fn draw(random: &mut Random, tolerates_any_fault: bool) -> StandingFault {
        if !tolerates_any_fault {
            return choose(random, &[StandingFault::ReceivesNothing, StandingFault::StalledDisk]);
        }
        match random.between(0, 7) {
            0 | 1 => StandingFault::ReceivesNothing,
            2 => StandingFault::SendsNothing,
            3 => StandingFault::Paused,
            4 => StandingFault::Crashed,
            5 => StandingFault::RandomCuts,
            _ => StandingFault::StalledDisk,
        }
    }
}

impl Campaign {
    /// Runs the phase. The settings are the same afterwards.
    pub(super) fn run_with_standing_faults(&mut self) -> PhaseResult {
        self.repair();
        let settings = self.world.settings().clone();
        let mut phase_settings = settings.clone();
        if flip_coin(&mut self.random) {
            phase_settings.election_style = ElectionStyle::Standard;
            phase_settings.pre_vote = true;
            phase_settings.check_quorum = true;
        }
        // New voters must catch up with a log that busy clients extend. With one entry per message they would be too
        // slow.
        if self.swarm.config.workload.is_some() {
            phase_settings.batch_bytes_max = LARGE_BATCH_BYTES;
        }
        self.issue(Command::SetSettings(phase_settings.into()));

        self.liveness = Some(LivenessChecker::default());
        // The faults can happen before or after the next election.
        let before_us = self.random.between(0, 2_000 * MS);
        self.advance_us(before_us)?;
        self.add_faults();
        // A server that receives nothing has an up-to-date log until the next write.
        let quiet_us = self.random.between(0, 1_000 * MS);
        self.advance_us(quiet_us)?;
        self.make_requests()?;
        self.await_commit()?;

        self.stop_liveness();
        self.issue(Command::SetSettings(settings.into()));
        Ok(())
    }

    /// Makes some servers faulty. Without PreVote and CheckQuorum Raft guarantees little, so there is at most one
    /// faulty server, which receives nothing or has a stalled disk.
    fn add_faults(&mut self) {
        let tolerates_any_fault = self.tolerates_any_fault();
        let ids: Vec<NodeId> = self.world.servers().iter().map(Server::id).collect();

        let healthy = self.choose_healthy(&ids);
        for &server in ids.iter().filter(|id| !healthy.contains(id)) {
            let fault = StandingFault::draw(&mut self.random, tolerates_any_fault);
            self.add_fault(server, &ids, fault);
        }

        // A stalled disk matters only in elections, so force one.
        let is_stalled = |server: &Server| server.disk().is_stalled();
        if self.world.servers().iter().any(is_stalled)
            && let Some(server) = self.world.leader().filter(|leader| healthy.contains(leader))
        {
            self.issue(Command::Crash { server });
            self.issue(Command::Restart { server });
        }
    }

    /// Chooses the servers that stay healthy. Random servers leave the working group, as long as it keeps a majority.
    fn choose_healthy(&mut self, ids: &[NodeId]) -> BTreeSet<NodeId> {
        let tolerates_any_fault = self.tolerates_any_fault();
        let mut healthy = find_group(&self.world, &self.configuration_in_force());
        let tries = if tolerates_any_fault {
            self.random.between(0, ids.len() as u64)
        } else {
            1
        };
        for _ in 0..tries {
            let server = ids[pick_index(&mut self.random, ids.len())];
            let may_fail = tolerates_any_fault || self.world.leader() != Some(server);
            let others: BTreeSet<NodeId> = healthy.iter().copied().filter(|&id| id != server).collect();
            if has_majority(&self.configuration_in_force(), &others) && may_fail {
                healthy = others;
            }
        }
        healthy
    }

    fn add_fault(&mut self, server: NodeId, ids: &[NodeId], fault: StandingFault) {
        let others = ids.iter().copied().filter(|&other| other != server);
        match fault {
            StandingFault::ReceivesNothing => others.for_each(|from| self.issue(Command::Cut { from, to: server })),
            StandingFault::SendsNothing => others.for_each(|to| self.issue(Command::Cut { from: server, to })),
            StandingFault::Paused => self.issue(Command::Pause { server }),
            StandingFault::Crashed => self.issue(Command::Crash { server }),
            StandingFault::StalledDisk => self.stall_disk(server),
            StandingFault::RandomCuts => {
                for (from, to) in others.flat_map(|other| [(server, other), (other, server)]) {
                    if flip_coin(&mut self.random) {
                        self.issue(Command::Cut { from, to });
                    }
                }
            }
        }
    }

    /// Stalls the disk of a server, and lets its clock run so fast that it times out before the others.
    fn stall_disk(&mut self, server: NodeId) {
        self.issue(Command::StallDisk { server });
        let group: Vec<NodeId> = find_group(&self.world, &self.configuration_in_force())
            .into_iter()
            .collect();

        // Use the fastest clock with which the group still meets Raft's timing requirement.
        for ppm in [4_000_000, 2_000_000, 1_000_000, 500_000, 0] {
            self.issue(Command::SetDrift { server, ppm });
            if self.world.is_healthy_among(&group) {
                break;
            }
        }
    }

    /// Writes until something new is committed.
    fn await_commit(&mut self) -> PhaseResult {
        let committed = |campaign: &Campaign| campaign.properties().committed().last_index();
        let before = committed(self);
        // A new voter can have a long log to fetch first. The liveness checker sees whether it makes progress.
        let timeout_us = self
            .liveness
            .as_ref()
            .map_or(0, |liveness| liveness.commit_timeout_us(&self.world));
        let deadline = self.world.now().after_us(timeout_us);

        let mut writers = WRITERS.cycle();
        while committed(self) == before
            && self.world.now() < deadline
            && self.liveness.as_ref().is_some_and(LivenessChecker::expects_commits)
        {
            if let (Some(leader), Some(writer)) = (self.world.leader(), writers.next()) {
                let write = self.next_put(ClientId(writer)).to(leader);
                self.issue(write);
            }
            self.advance_us(100 * MS)?;
        }
        Ok(())
    }

    /// Whether PreVote and CheckQuorum are both on. Only then can a minority fail in any way without disturbing the
    /// majority.
    fn tolerates_any_fault(&self) -> bool {
        let raft = self.world.settings();
        raft.pre_vote && raft.check_quorum
    }

    /// The configuration of the leader, or else of the first server.
    pub(super) fn configuration_in_force(&self) -> Configuration {
        let leader = self.world.leader().and_then(|leader| self.world.server(leader));
        leader.unwrap_or(&self.world.servers()[0]).configuration()
    }
}

pub(super) fn has_majority(configuration: &Configuration, group: &BTreeSet<NodeId>) -> bool {
    configuration.is_quorum(Rules::ALL, |id| group.contains(&id))
}

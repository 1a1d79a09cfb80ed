//! The first phase of a campaign: random faults at random times.
//!
//! A campaign is one simulated run, and its swarm is the configuration and mix of faults drawn for that run. The swarm
//! chooses the kind of each fault, and this module draws its details. Many kinds can also undo an earlier fault, so
//! that the cluster does not end up completely broken.
//!
//! Adding or reordering a random draw changes the history of every seed, including the seeds in the tests.

use raft_sim::{Command, DiskConfig, Instant, Links, MessageId, NodeId, Server};

use super::{Campaign, MS, PhaseResult};
use crate::swarm::{Fault, flip_coin, one_in, pick_index};

/// At most half of a link's messages are lost, duplicated or reordered.
const RATE_PPM_MAX: u64 = 500_000;

impl Campaign {
    /// Plays the swarm's scripted opening, if it has one, and then injects faults until the phase ends.
    pub(crate) fn inject_faults(&mut self) -> PhaseResult {
        for (at, command) in self.swarm.opening.clone() {
            self.advance_us(at.since_us(self.world.now()))?;
            self.issue(command);
        }

        while self.world.now() < Instant(self.swarm.fault_phase_us) {
            let pause_us = self.random.between(1, 2 * self.swarm.pause_us);
            self.advance_us(pause_us)?;
            if let Some(fault) = self.swarm.draw_fault(&mut self.random) {
                self.inject(fault);
            }
        }

        // The later phases start from the original settings.
        if self.varies_settings() {
            self.issue(Command::SetSettings(self.swarm.config.raft.clone().into()));
        }
        Ok(())
    }

    fn inject(&mut self, fault: Fault) {
        let command = match fault {
            Fault::Crash => Some(self.crash_or_restart()),
            Fault::CrashLeader => self.world.leader().map(|server| Command::Crash { server }),
            Fault::QuickRestart => return self.quick_restart(),
            Fault::PowerCut => return self.cut_power(),
            Fault::Pause => Some(self.pause_or_resume()),
            Fault::Drift => Some(self.random_drift()),
            Fault::TimeOut => Some(Command::TimeOut {
                server: self.random_server(),
            }),
            Fault::Cut => Some(self.cut_or_heal()),
            Fault::Partition => Some(self.partition_or_heal()),
            Fault::Loss => Some(Command::SetLoss {
                on: self.random_links(),
                ppm: self.random_rate_ppm(),
            }),
            Fault::Duplication => Some(Command::SetDuplication {
                on: self.random_links(),
                ppm: self.random_rate_ppm(),
            }),
            Fault::Reordering => Some(Command::SetReordering {
                on: self.random_links(),
                ppm: self.random_rate_ppm(),
            }),
            Fault::Latency => Some(self.random_latency()),
            Fault::Message => self.disturb_message(),
            Fault::SlowDisk => Some(self.slow_disk()),
            Fault::StallDisk => Some(self.stall_or_unstall()),
            Fault::Snapshot => Some(Command::TakeSnapshot {
                server: self.random_server(),
            }),
            Fault::Members => Some(self.draw_membership_command()),
            Fault::Transfer => Some(Command::TransferLeadership {
                to: self.random_server(),
            }),
            Fault::Ask => Some(self.random_call()),
        };
        if let Some(command) = command {
            self.issue(command);
        }
    }

    pub(super) fn random_server(&mut self) -> NodeId {
        let position = pick_index(&mut self.random, self.world.servers().len());
        self.world.servers()[position].id()
    }

    /// A random server; the leader more often than others, because faults of the leader have more effect.
    pub(super) fn random_server_or_leader(&mut self) -> NodeId {
        match self.world.leader() {
            Some(leader) if one_in(&mut self.random, 4) => leader,
            _ => self.random_server(),
        }
    }

    /// The ends of a random link. They usually differ, but a collision is redrawn only once.
    fn two_servers(&mut self) -> (NodeId, NodeId) {
        let from = self.random_server_or_leader();
        let mut to = self.random_server();
        if from == to {
            to = self.random_server();
        }
        (from, to)
    }

    fn is_up(&self, server: NodeId) -> bool {
        self.world.server(server).is_some_and(|server| server.node().is_some())
    }

    fn crash_or_restart(&mut self) -> Command {
        let server = self.random_server_or_leader();
        if self.is_up(server) {
            Command::Crash { server }
        } else {
            Command::Restart { server }
        }
    }

    fn quick_restart(&mut self) {
        let server = self.random_server_or_leader();
        self.issue(Command::Crash { server });
        self.issue(Command::Restart { server });
    }

    /// With a probability of one half, a random server that matches, if there is one.
    fn maybe_pick_server(&mut self, matches: impl Fn(&Server) -> bool) -> Option<NodeId> {
        let servers = self.world.servers().iter().filter(|server| matches(server));
        let matching: Vec<NodeId> = servers.map(Server::id).collect();
        if matching.is_empty() || !flip_coin(&mut self.random) {
            return None;
        }
        Some(matching[pick_index(&mut self.random, matching.len())])
    }

    pub(super) fn cut_power(&mut self) {
        let ids: Vec<NodeId> = self.world.servers().iter().map(Server::id).collect();
        for &server in &ids {
            if self.is_up(server) {
                self.issue(Command::Crash { server });
            }
        }
        for server in ids {
            self.issue(Command::Restart { server });
        }
    }

    fn pause_or_resume(&mut self) -> Command {
        match self.maybe_pick_server(Server::is_paused) {
            Some(server) => Command::Resume { server },
            None => Command::Pause {
                server: self.random_server_or_leader(),
            },
        }
    }

    fn random_drift(&mut self) -> Command {
        let max = i64::try_from(self.swarm.drift_ppm_max).unwrap_or(0);
        // The extreme values are the most interesting ones.
        let ppm = match self.random.between(0, 3) {
            0 => max,
            1 => -max,
            _ => i64::try_from(self.random.between(0, 2 * self.swarm.drift_ppm_max)).unwrap_or(0) - max,
        };
        Command::SetDrift {
            server: self.random_server_or_leader(),
            ppm,
        }
    }

    fn cut_or_heal(&mut self) -> Command {
        let cuts: Vec<_> = self.world.network().cuts().collect();
        if !cuts.is_empty() && flip_coin(&mut self.random) {
            let (from, to) = cuts[pick_index(&mut self.random, cuts.len())];
            return Command::Heal { from, to };
        }
        let (from, to) = self.two_servers();
        Command::Cut { from, to }
    }

    fn partition_or_heal(&mut self) -> Command {
        if self.world.network().cuts().next().is_some() && flip_coin(&mut self.random) {
            return Command::HealAll;
        }
        let mut groups = vec![Vec::new(), Vec::new()];
        let ids: Vec<NodeId> = self.world.servers().iter().map(Server::id).collect();
        for id in ids {
            groups[pick_index(&mut self.random, 2)].push(id);
        }
        Command::Partition { groups }
    }

    fn random_links(&mut self) -> Links {
        if one_in(&mut self.random, 3) {
            return Links::All;
        }
        let (from, to) = self.two_servers();
        Links::One { from, to }
    }

    /// A rate for a network fault. Half of the time it is zero, which ends the fault.
    fn random_rate_ppm(&mut self) -> u64 {
        if flip_coin(&mut self.random) {
            0
        } else {
            self.random.between(1, RATE_PPM_MAX)
        }
    }

    fn random_latency(&mut self) -> Command {
        // From 0.1 ms to about 26 ms, on a logarithmic scale.
        let us_min = 100 << self.random.between(0, 8);
        let us_max = us_min + self.random.between(0, 20 * MS);
        let on = self.random_links();
        Command::SetLatency { on, us_min, us_max }
    }

    /// A fault of a random message in flight.
    fn disturb_message(&mut self) -> Option<Command> {
        let mut ids: Vec<MessageId> = self.world.in_flight().map(|in_flight| in_flight.id).collect();
        ids.sort_unstable();
        let message = *ids.get(pick_index(&mut self.random, ids.len()))?;
        Some(match self.random.between(0, 2) {
            0 => Command::Drop { message },
            1 => Command::Duplicate { message },
            _ => Command::Delay {
                message,
                by_us: self.random.between(1, 1_000 * MS),
            },
        })
    }

    fn slow_disk(&mut self) -> Command {
        let server = flip_coin(&mut self.random).then(|| self.random_server_or_leader());

        // From 0.1 ms to about 51 ms, on a logarithmic scale.
        let write_us_min = 100 << self.random.between(0, 9);
        let disk = DiskConfig {
            write_us_min,
            write_us_max: write_us_min + self.random.between(0, 50 * MS),
        };
        Command::SetDisk { server, disk }
    }

    fn stall_or_unstall(&mut self) -> Command {
        match self.maybe_pick_server(|server| server.disk().is_stalled()) {
            Some(server) => Command::UnstallDisk { server },
            None => Command::StallDisk {
                server: self.random_server_or_leader(),
            },
        }
    }
}

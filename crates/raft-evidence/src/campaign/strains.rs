//! The fourth phase of a campaign: one fault that needs several things to happen in the right order, in a cluster that
//! otherwise works. [`LivenessChecker`] and the world's own properties judge the result.

use raft_core::{Body, ElectionStyle};
use raft_sim::{ClientId, Command, DiskConfig, InFlight, MessageId, NodeId, Packet, Server, World};

use super::erasure::{ERASE_ATTEMPTS, is_redundant_follower};
use super::standing::WRITERS;
use super::{Campaign, MS, PhaseResult};
use crate::liveness::LivenessChecker;
use crate::swarm::{LARGE_BATCH_BYTES, choose, pick_index, scale_timing};

/// The size of the large write, which leaves no room for any other write.
const LARGE_BYTES: u64 = 200;

/// A fault that is staged step by step. Each campaign has one.
#[derive(Clone, Copy, PartialEq)]
enum StagedFault {
    ErasedFollower,
    LargeWrite,
    IsolatedLeader,
    SlowDisks,
}

const STAGED_FAULTS: &[StagedFault] = &[
    StagedFault::ErasedFollower,
    StagedFault::LargeWrite,
    StagedFault::IsolatedLeader,
    StagedFault::SlowDisks,
];

impl Campaign {
    /// Runs the phase. The settings are the same afterwards.
    pub(super) fn run_staged_fault(&mut self) -> PhaseResult {
        self.repair();
        let settings = self.world.settings().clone();
        let mut phase_settings = settings.clone();
        phase_settings.batch_bytes_max = LARGE_BATCH_BYTES;
        phase_settings.uncommitted_bytes_max = LARGE_BYTES + 1;
        // After the fault, only one log may be able to win, and two-stage elections can then take any number of terms.
        phase_settings.election_style = ElectionStyle::Standard;

        let fault = choose(&mut self.random, STAGED_FAULTS);
        if fault == StagedFault::SlowDisks {
            // A few writers must be enough to put a new entry into each heartbeat.
            phase_settings.check_quorum = true;
            phase_settings.heartbeat_interval_us = 75 * MS;
        }

        self.issue(Command::SetSettings(phase_settings.into()));
        self.liveness = Some(LivenessChecker::default());
        self.await_agreement()?;
        if self.varies_settings() {
            self.change_timeouts()?;
        }

        if let Some(leader) = self.world.leader() {
            match fault {
                StagedFault::ErasedFollower => self.erase_a_follower(leader)?,
                StagedFault::LargeWrite => self.write_large_among_small(leader)?,
                StagedFault::IsolatedLeader => self.isolate_the_leader(leader)?,
                StagedFault::SlowDisks => self.lose_entries_for_slow_disks(leader)?,
            }
        }

        self.stop_liveness();
        self.issue(Command::SetSettings(settings.into()));
        Ok(())
    }

    /// The timeouts get much longer and then shorter again, which the leader must survive.
    fn change_timeouts(&mut self) -> PhaseResult {
        let usual = self.world.settings().clone();
        let slow = scale_timing(&usual, self.random.between(2, 20));
        let slow_us = self.random.between(0, 2 * slow.heartbeat_interval_us);
        let settle_us = 2 * usual.election_timeout_us_max;
        self.advance_us(settle_us)?;
        self.issue(Command::SetSettings(slow.into()));
        self.advance_us(slow_us)?;
        self.issue(Command::SetSettings(usual.into()));
        self.advance_us(settle_us)?;
        self.await_agreement()
    }

    /// A follower restarts with an empty disk, and must catch up under the same leader.
    fn erase_a_follower(&mut self, leader: NodeId) -> PhaseResult {
        let members = self.configuration_in_force();
        let followers: Vec<NodeId> = members.members().filter(|&id| id != leader).collect();
        let Some(&server) = followers.get(pick_index(&mut self.random, followers.len())) else {
            return Ok(());
        };
        for _ in 0..ERASE_ATTEMPTS {
            if is_redundant_follower(&self.world, server) {
                self.issue(Command::EraseDisk { server });
                self.issue(Command::Restart { server });
                return self.await_agreement();
            }
            self.advance_us(10 * MS)?;
        }
        Ok(())
    }

    /// A large write must not be passed over while other clients write without a pause.
    fn write_large_among_small(&mut self, leader: NodeId) -> PhaseResult {
        let large_writer = ClientId(*WRITERS.end());
        let asks_at = self.world.now().after_us(100 * MS);
        let deadline = self.liveness_deadline();
        let mut has_asked = false;
        // Reaching the deadline is not a failure: a client that tries servers at random can take arbitrarily long to
        // find the leader among many removed servers.
        while (!has_asked || self.is_waiting(large_writer)) && self.world.now() < deadline {
            if !has_asked && self.world.now() >= asks_at {
                self.write_large_value(large_writer, leader);
                has_asked = true;
            }
            self.write_with_an_idle_client(leader, Some(large_writer));
            self.advance_us(10 * MS)?;
        }
        Ok(())
    }

    fn write_large_value(&mut self, writer: ClientId, leader: NodeId) {
        self.values_written += 1;
        let value = format!("{:0width$}", self.values_written, width = LARGE_BYTES as usize);
        self.issue(Command::put(writer, "a", value).to(leader));
    }

    /// The leader is cut off with a write that it cannot commit, until the others have had time to elect another one.
    fn isolate_the_leader(&mut self, leader: NodeId) -> PhaseResult {
        let others = self.world.servers().iter().map(Server::id).filter(|&id| id != leader);
        let groups = vec![vec![leader], others.collect()];
        self.issue(Command::Partition { groups });
        for _ in 0..4 {
            self.write_with_an_idle_client(leader, None);
            self.advance_us(200 * MS)?;
        }
        self.issue(Command::HealAll);
        self.await_agreement()
    }

    /// The followers' disks take longer than an election timeout, and each follower misses one message with entries.
    fn lose_entries_for_slow_disks(&mut self, leader: NodeId) -> PhaseResult {
        let write_us = self.world.settings().election_timeout_us_max + 100 * MS;
        let disk = DiskConfig {
            write_us_min: write_us,
            write_us_max: write_us,
        };
        self.issue(Command::SetDisk { server: None, disk });
        self.write_with_an_idle_client(leader, None);
        self.drop_next_entries()?;

        // Keep writing, a little more often than the leader sends heartbeats.
        for _ in 0..12 {
            self.write_with_an_idle_client(leader, None);
            self.advance_us(70 * MS)?;
        }
        Ok(())
    }

    /// Waits up to 30 ms for the leader to send entries, and drops those messages.
    fn drop_next_entries(&mut self) -> PhaseResult {
        for _ in 0..30 {
            self.advance_us(MS)?;
            let messages = entries_in_flight(&self.world);
            if !messages.is_empty() {
                for message in messages {
                    self.issue(Command::Drop { message });
                }
                break;
            }
        }
        Ok(())
    }

    fn write_with_an_idle_client(&mut self, leader: NodeId, except: Option<ClientId>) {
        let mut writers = WRITERS.map(ClientId).filter(|&writer| Some(writer) != except);
        if let Some(writer) = writers.find(|&writer| !self.is_waiting(writer)) {
            let write = self.next_put(writer).to(leader);
            self.issue(write);
        }
    }
}

/// The first message with entries that is on its way to each server.
fn entries_in_flight(world: &World) -> Vec<MessageId> {
    let mut messages = Vec::new();
    for server in world.servers() {
        let requests = world
            .in_flight()
            .filter(|in_flight| carries_entries_to(in_flight, server.id()));
        messages.extend(requests.map(|in_flight| in_flight.id).min());
    }
    messages
}

fn carries_entries_to(in_flight: &InFlight, server: NodeId) -> bool {
    let Packet::Raft(message) = &in_flight.packet else {
        return false;
    };
    let Body::AppendEntries(request) = &message.body else {
        return false;
    };
    message.to == server && !request.entries.is_empty()
}

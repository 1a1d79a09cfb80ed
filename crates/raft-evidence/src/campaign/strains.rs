//! Staged faults: the fourth phase of a campaign, which is one seeded run of a simulated cluster under random faults.
//!
//! Some liveness bugs show only if several things happen in the right order, which is rare by chance. This phase
//! repairs the cluster, picks one such sequence and plays it step by step.
//!
//! The functions here assert nothing themselves. [`LivenessChecker`] and the simulator's properties are checked as time
//! passes, so a failure comes back as an error from `advance_us`, or from `await_agreement`, which waits until there is
//! a leader and all members have caught up with it.

use raft_core::{Body, ElectionStyle, Settings};
use raft_sim::{ClientId, Command, DiskConfig, InFlight, MessageId, NodeId, Packet, Server, World};

use super::erasure::{ERASE_ATTEMPTS, is_redundant_follower};
use super::standing::WRITERS;
use super::{Campaign, MS, PhaseResult};
use crate::liveness::LivenessChecker;
use crate::swarm::{LARGE_BATCH_BYTES, choose, pick_index, scale_timing};

/// The size of the large write. The phase limits the leader's uncommitted commands to about this size, so the large
/// write leaves no room for any other.
const LARGE_BYTES: u64 = 200;

/// While the disks are slow, clients write a little more often than the leader sends heartbeats, so that each heartbeat
/// has a new entry. Both intervals are long, because there are few clients and each waits for its answer.
const SLOW_DISK_HEARTBEAT_US: u64 = 75 * MS;
const SLOW_DISK_WRITE_INTERVAL_US: u64 = 70 * MS;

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

impl StagedFault {
    /// Turns the campaign's settings into those under which this fault is staged.
    fn adjust_settings(self, mut settings: Settings) -> Settings {
        settings.batch_bytes_max = LARGE_BATCH_BYTES;
        settings.uncommitted_bytes_max = LARGE_BYTES + 1;
        // The fault may leave only one server whose log can win. Two-stage elections could then take any number of
        // terms, which would look like a liveness bug.
        settings.election_style = ElectionStyle::Standard;
        if self == StagedFault::SlowDisks {
            settings.check_quorum = true;
            settings.heartbeat_interval_us = SLOW_DISK_HEARTBEAT_US;
        }
        settings
    }
}

impl Campaign {
    /// Runs the phase. The settings are the same afterwards.
    pub(super) fn run_staged_fault(&mut self) -> PhaseResult {
        self.repair();
        let settings = self.world.settings().clone();
        let fault = choose(&mut self.random, STAGED_FAULTS);
        let phase_settings = fault.adjust_settings(settings.clone());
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

        // Raft does not tolerate a lost disk in general, so wait until no vote or entry depends on this one.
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

    /// A large write must not starve while other clients keep sending small ones, which get a head start.
    fn write_large_among_small(&mut self, leader: NodeId) -> PhaseResult {
        let large_writer = ClientId(*WRITERS.end());
        let asks_at = self.world.now().after_us(100 * MS);
        let deadline = self.liveness_deadline();
        let mut has_asked = false;
        // Reaching the deadline is not a failure: a client that tries servers at random can take arbitrarily long to
        // find the leader among many removed servers.
        while self.world.now() < deadline {
            let is_answered = has_asked && !self.is_waiting(large_writer);
            if is_answered {
                break;
            }
            if !has_asked && self.world.now() >= asks_at {
                self.write_large_value(large_writer, leader);
                has_asked = true;
            }
            self.write_with_an_idle_client(leader, Some(large_writer));
            self.advance_us(10 * MS)?;
        }
        Ok(())
    }

    /// Writes the next unique value, padded with zeros to `LARGE_BYTES`.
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
    /// Clients keep writing. The followers are slow but alive, so CheckQuorum must not depose the leader.
    fn lose_entries_for_slow_disks(&mut self, leader: NodeId) -> PhaseResult {
        let write_us = self.world.settings().election_timeout_us_max + 100 * MS;
        let disk = DiskConfig {
            write_us_min: write_us,
            write_us_max: write_us,
        };
        self.issue(Command::SetDisk { server: None, disk });
        self.write_with_an_idle_client(leader, None);
        self.drop_next_entries()?;

        for _ in 0..12 {
            self.write_with_an_idle_client(leader, None);
            self.advance_us(SLOW_DISK_WRITE_INTERVAL_US)?;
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

//! The third phase of a campaign: a server is away while the cluster changes, and returns.
//!
//! Everything is repaired. Then one server crashes or is cut off. Meanwhile clients write, the leader takes snapshots,
//! the members change and leadership is transferred. The absent server may be removed, and may then lose its disk and
//! be added again under its old name. When it returns, everything works, except that the network may duplicate
//! messages.
//!
//! Random faults alone rarely do all this in the right order, and even more rarely leave the cluster undisturbed
//! afterwards, so that it would have to recover by itself.
//!
//! The liveness checker judges the recovery. It is off while the server is away. While it is on, any call that lets
//! time pass returns its findings as an error, so this file needs no assertions.

use raft_core::{Change, Payload};
use raft_sim::{ClientId, Command, Config, Instant, Links, NodeId, Server};

use super::erasure::{ERASE_ATTEMPTS, may_lose_disk};
use super::standing::{WRITERS, has_majority};
use super::{Campaign, MS, PhaseResult};
use crate::liveness::LivenessChecker;
use crate::swarm::{LARGE_BATCH_BYTES, flip_coin, one_in, pick_index};

/// The client that writes.
const WRITER: ClientId = ClientId(*WRITERS.start());

/// A server has caught up if its commit index is at most this many entries behind the leader's.
const LAG_MAX: u64 = 5;

/// How often a wait checks its condition.
const POLL_INTERVAL_US: u64 = 10 * MS;

/// A chunk size that splits even a small snapshot into many messages.
const TINY_CHUNK_BYTES: usize = 8;

impl Campaign {
    /// Runs the phase. The settings are the same afterwards.
    pub(super) fn let_servers_return(&mut self) -> PhaseResult {
        self.repair();
        let settings = self.world.settings().clone();
        let mut phase_settings = settings.clone();
        // With small batches, busy clients could append entries faster than a lagging server receives them.
        if self.swarm.config.workload.is_some() {
            phase_settings.batch_bytes_max = LARGE_BATCH_BYTES;
        }
        // A snapshot in many chunks takes seconds, in which the leader compacts its log further.
        if flip_coin(&mut self.random) {
            phase_settings.snapshot_chunk_bytes = TINY_CHUNK_BYTES;
            phase_settings.compaction_keeps = 0;
        }
        self.issue(Command::SetSettings(phase_settings.into()));

        self.liveness = Some(LivenessChecker::default());
        self.await_agreement()?;
        for _ in 0..self.random.between(1, 3) {
            self.let_server_return()?;
        }
        self.stop_liveness();
        self.issue(Command::SetSettings(settings.into()));
        Ok(())
    }

    /// Takes one server away, changes the cluster, and checks that the server recovers when it returns.
    fn let_server_return(&mut self) -> PhaseResult {
        let candidates = self.dispensable_followers();
        if candidates.is_empty() {
            return Ok(());
        }
        let absent = candidates[pick_index(&mut self.random, candidates.len())];

        self.stop_liveness();
        self.crash_or_cut_off(absent);

        if one_in(&mut self.random, 8) {
            self.replace_at_once(absent)?;
        } else {
            self.change_while_away(absent)?;
        }

        self.bring_back(absent);
        self.liveness = Some(LivenessChecker::default());

        // A client keeps writing, so that the server has to catch up with a log that grows.
        let earliest_end = self.world.now().after_us(2_000 * MS);
        let deadline = self.liveness_deadline();
        self.write_until(|campaign| {
            let now = campaign.world.now();
            now >= deadline || (now >= earliest_end && campaign.has_caught_up(absent))
        })?;
        self.await_agreement()
    }

    /// The members, other than the leader, without which there is still a majority.
    fn dispensable_followers(&self) -> Vec<NodeId> {
        let members = self.configuration_in_force();
        let leader = self.world.leader();
        let others = |absent| members.members().filter(move |&id| id != absent).collect();
        let mut candidates: Vec<NodeId> = members.members().filter(|&id| Some(id) != leader).collect();
        candidates.retain(|&id| has_majority(&members, &others(id)));
        candidates
    }

    fn crash_or_cut_off(&mut self, absent: NodeId) {
        if flip_coin(&mut self.random) {
            self.issue(Command::Crash { server: absent });
        } else {
            let others = self.world.servers().iter().map(Server::id).filter(|&id| id != absent);
            let links = others.flat_map(|other| [(other, absent), (absent, other)]);
            for (from, to) in links.collect::<Vec<_>>() {
                self.issue(Command::Cut { from, to });
            }
        }
    }

    /// Reconnects and restarts a server, possibly on a network that duplicates half of all messages.
    fn bring_back(&mut self, absent: NodeId) {
        let ppm = if flip_coin(&mut self.random) {
            Config::PPM_MAX / 2
        } else {
            0
        };
        let on = Links::All;
        self.issue(Command::SetDuplication { on, ppm });
        if flip_coin(&mut self.random) {
            // Repeated answers arrive after later ones only if latencies differ by more than a round trip.
            self.issue(Command::SetLatency {
                on,
                us_min: MS,
                us_max: 25 * MS,
            });
        }
        self.issue(Command::HealAll);
        self.issue(Command::Restart { server: absent });
    }

    /// Whether a server has almost everything that the leader has committed. Also true if there is no leader, or if
    /// the server is not a member.
    fn has_caught_up(&self, id: NodeId) -> bool {
        let commit_index = |id| self.world.node_of(id).map(|node| node.commit_index().0);
        let Some(leader_commit) = self.world.leader().and_then(commit_index) else {
            return true;
        };
        !self.configuration_in_force().contains(id)
            || commit_index(id).is_some_and(|index| index + LAG_MAX >= leader_commit)
    }

    /// Removes a server and adds it again with an empty disk, so soon that the leader still remembers it.
    fn replace_at_once(&mut self, absent: NodeId) -> PhaseResult {
        self.change_and_wait(Change::Remove(absent))?;
        // Wait until erasing the disk is safe. If that takes too long, the server stays removed.
        for _ in 0..ERASE_ATTEMPTS {
            if may_lose_disk(&self.world, absent) {
                self.issue(Command::EraseDisk { server: absent });
                return self.change_and_wait(Change::AddVoter(absent));
            }
            self.advance_us(POLL_INTERVAL_US)?;
        }
        Ok(())
    }

    /// Makes random writes, snapshots, membership changes and transfers. Half of the time, `absent` is removed.
    fn change_while_away(&mut self, absent: NodeId) -> PhaseResult {
        let is_removed = flip_coin(&mut self.random);
        self.write_for_up_to(1_000 * MS)?;
        self.maybe_take_snapshot();
        if is_removed {
            self.change_and_wait(Change::Remove(absent))?;
        }

        for _ in 0..self.random.between(0, 3) {
            self.make_random_change(absent)?;
        }

        // A removed server may rejoin with an empty disk, provided that erasing it is safe.
        if is_removed && flip_coin(&mut self.random) && may_lose_disk(&self.world, absent) {
            self.issue(Command::EraseDisk { server: absent });
            self.change_and_wait(Change::AddVoter(absent))?;
        }
        Ok(())
    }

    /// Writes, takes a snapshot, adds a voter other than `absent`, or transfers leadership.
    fn make_random_change(&mut self, absent: NodeId) -> PhaseResult {
        match self.random.between(0, 3) {
            0 => self.write_for_up_to(500 * MS)?,
            1 => self.maybe_take_snapshot(),
            2 => {
                let id = NodeId(self.random.between(1, Config::SERVERS_MAX));
                if id != absent {
                    self.change_and_wait(Change::AddVoter(id))?;
                }
            }
            _ => {
                let to = self.random_server();
                self.issue(Command::TransferLeadership { to });
                self.advance_us(500 * MS)?;
            }
        }
        Ok(())
    }

    fn maybe_take_snapshot(&mut self) {
        if let Some(server) = self.world.leader()
            && flip_coin(&mut self.random)
        {
            self.issue(Command::TakeSnapshot { server });
        }
    }

    /// Changes the members, and waits until the change is committed.
    fn change_and_wait(&mut self, change: Change) -> PhaseResult {
        self.issue(Command::ChangeMembers { change });
        let deadline = self.liveness_deadline();
        while self.world.now() < deadline && self.is_change_pending() {
            self.advance_us(POLL_INTERVAL_US)?;
        }
        Ok(())
    }

    /// Whether the leader has a configuration that is not committed yet. Also true while there is no leader.
    fn is_change_pending(&self) -> bool {
        let leader = self.world.leader().and_then(|leader| self.world.node_of(leader));
        leader.is_none_or(|node| {
            let mut uncommitted = node.log().iter_from(node.commit_index().next());
            uncommitted.any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)))
        })
    }

    /// Waits until the simulator's property checks have seen a leader, and the servers agreeing with it.
    pub(super) fn await_agreement(&mut self) -> PhaseResult {
        while self.properties().awaits_liveness() {
            // Allow larger batches if a backlog of uncommitted entries has built up.
            self.end_overload();
            self.advance_undisturbed_us(POLL_INTERVAL_US)?;
        }
        Ok(())
    }

    fn write_for_up_to(&mut self, us_max: u64) -> PhaseResult {
        let earliest_end = self.world.now().after_us(self.random.between(0, us_max));
        self.write_until(|campaign| campaign.world.now() >= earliest_end)
    }

    /// Lets a client write, slowly enough for a follower that gets one entry in each round trip. After a quarter of the
    /// writes, the leader also takes a snapshot.
    fn write_until(&mut self, is_done: impl Fn(&Campaign) -> bool) -> PhaseResult {
        while !is_done(self) {
            if let Some(leader) = self.world.leader()
                && !self.is_waiting(WRITER)
            {
                let write = self.next_put(WRITER).to(leader);
                self.issue(write);
                if one_in(&mut self.random, 4) {
                    self.issue(Command::TakeSnapshot { server: leader });
                }
            }
            self.advance_us(100 * MS)?;
        }
        Ok(())
    }

    /// The time by which a healthy cluster must have a leader and agreement, counted from now.
    pub(super) fn liveness_deadline(&self) -> Instant {
        self.world.now().after_us(self.world.liveness_timeout_us())
    }
}

//! The last phase of a campaign (a simulated cluster under random faults): all faults are repaired, and the cluster
//! must work again.
//!
//! The simulator has its own *liveness check*: once no fault is left, the servers must elect a leader and agree before
//! a timeout. This phase waits for that check to pass, and then tests that a new client's write is answered.
//!
//! Phases 2 to 4 (see the parent module) also begin with `repair`, so that they do not inherit earlier faults.

use raft_sim::{ClientId, Command, Config, Links, NodeId, World};

use super::{Campaign, Finding, MS, PhaseResult};
use crate::swarm::LARGE_BATCH_BYTES;

/// A leader with more uncommitted entries than this is overloaded.
const BACKLOG_MAX: u64 = 100;

/// The client that must get an answer after the repair. No other client has this number.
const FRESH_CLIENT: ClientId = ClientId(Config::CLIENTS_MAX);

impl Campaign {
    /// Repairs the cluster, and fails unless it agrees and then answers a write.
    pub(crate) fn check_recovery(&mut self) -> PhaseResult {
        self.prepare_recovery();
        if !self.world.is_healthy() {
            return Err(Finding::NotHealthy);
        }
        self.await_agreement()?;
        self.end_overload();
        self.check_write_is_answered()
    }

    /// Sends a write from a new client, and runs until it is answered and the servers agree again.
    fn check_write_is_answered(&mut self) -> PhaseResult {
        let write = self.next_put(FRESH_CLIENT).to(self.world.leader().unwrap_or(NodeId(1)));
        self.issue(write);
        // Nothing is left to heal. Unlike a client's call, this command restarts the world's liveness check.
        self.issue(Command::HealAll);

        // The deadline is only for the answer. The liveness check has its own timeout.
        let deadline = self.world.now().after_us(self.world.liveness_timeout_us());
        while self.is_waiting(FRESH_CLIENT) || self.properties().awaits_liveness() {
            if self.world.now() >= deadline && self.is_waiting(FRESH_CLIENT) {
                return Err(Finding::NoAnswer);
            }
            self.advance_undisturbed_us(10 * MS)?;
        }
        Ok(())
    }

    /// Allows larger batches if many entries wait for their commit. With one entry in each round trip, clients can
    /// repeat their writes faster than any leader could commit them.
    pub(super) fn end_overload(&mut self) {
        let leader = self.world.leader().and_then(|leader| self.world.node_of(leader));
        let has_backlog = leader.is_some_and(|node| node.log().last_index().0 > node.commit_index().0 + BACKLOG_MAX);
        if has_backlog && self.world.settings().batch_bytes_max < LARGE_BATCH_BYTES {
            let mut settings = self.world.settings().clone();
            settings.batch_bytes_max = LARGE_BATCH_BYTES;
            self.issue(Command::SetSettings(settings.into()));
        }
    }

    /// Ends all network, disk and clock faults, and gets every server running.
    pub(super) fn repair(&mut self) {
        for repair in repair_commands(&self.world) {
            self.issue(repair);
            // Process the events that are due now. A replay does so between commands, and must see the same order.
            self.world.advance_to(self.world.now(), &mut ());
        }
    }

    /// Repairs the cluster, and then applies the restart and the commands that this campaign's settings ask for.
    fn prepare_recovery(&mut self) {
        self.repair();
        if self.swarm.restart_after_repair {
            self.cut_power();
        }
        for command in self.swarm.after_repair.clone() {
            self.issue(command);
        }
    }
}

/// The commands that repair everything. Removed servers keep running.
pub(crate) fn repair_commands(world: &World) -> Vec<Command> {
    let on = Links::All;
    let Config { network, disk, .. } = Config::default();
    let mut repairs = vec![
        Command::HealAll,
        Command::SetLoss { on, ppm: 0 },
        Command::SetDuplication { on, ppm: 0 },
        Command::SetReordering { on, ppm: 0 },
        Command::SetLatency {
            on,
            us_min: network.latency_us_min,
            us_max: network.latency_us_max,
        },
        Command::SetDisk { server: None, disk },
    ];
    for server in world.servers() {
        let id = server.id();
        if server.clock().drift_ppm() != 0 {
            repairs.push(Command::SetDrift { server: id, ppm: 0 });
        }
        if server.disk().is_stalled() {
            repairs.push(Command::UnstallDisk { server: id });
        }
        if server.is_paused() {
            repairs.push(Command::Resume { server: id });
        }
        if server.node().is_none() {
            repairs.push(Command::Restart { server: id });
        }
    }
    repairs
}

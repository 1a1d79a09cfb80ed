//! Steers random simulations toward the situations in which one of Raft's rules matters.
//!
//! Each function adjusts a *swarm*: one run's cluster, and the faults that can happen to it. The number beside a fault
//! is its relative weight. `Fault::Ask` is a client's request.

use raft_core::Random;

use crate::swarm::{Fault, Swarm};

pub(super) fn no_bias(_: &mut Swarm, _: &mut Random) {}

/// Replaces all of the swarm's faults. The situation that a rule guards against is rare if all faults happen.
pub(super) fn set_faults(swarm: &mut Swarm, faults: &[(Fault, u64)]) {
    swarm.faults = faults.to_vec();
}

/// Frequent elections, and servers that miss them.
pub(super) const ELECTIONS: &[(Fault, u64)] = &[
    (Fault::TimeOut, 4),
    (Fault::Crash, 4),
    (Fault::CrashLeader, 2),
    (Fault::QuickRestart, 2),
    (Fault::Cut, 2),
    (Fault::Partition, 2),
    (Fault::Ask, 6),
];

pub(super) fn frequent_elections(swarm: &mut Swarm, random: &mut Random) {
    set_faults(swarm, ELECTIONS);
    swarm.config.servers = random.between(3, 5);
    swarm.config.raft.lease_drift_ppm_max = None;
    swarm.config.raft.check_quorum = false;
    swarm.config.raft.pre_vote = false;
}

pub(super) fn one_entry_per_message(swarm: &mut Swarm) {
    // A batch always has room for one entry, however small the limit.
    swarm.config.raft.batch_bytes_max = 1;
    swarm.config.raft.in_flight_max = 1;
}

pub(super) fn many_reads(swarm: &mut Swarm) {
    swarm.set_weight(Fault::Ask, 12);
    swarm.reads_percent = 50;
    swarm.keys = 1;
    swarm.clients = 5;
}

pub(super) fn no_faults(swarm: &mut Swarm, _: &mut Random) {
    swarm.faults.clear();
    swarm.fault_phase_us = 0;
    swarm.config.servers = swarm.config.servers.max(3);
}

//! Draws the *swarm* of a campaign (one simulated run): a random cluster, and the faults that can happen to it.
//!
//! This is swarm testing (Groce and others, 2012): a swarm has only some kinds of faults, each with a random weight. So
//! rare combinations occur undisturbed by all other faults.
//!
//! A campaign injects these faults in its first phase. Its last phase begins with the *repair*, which ends all faults.
//! Everything is drawn from one seed, so changing the order of the draws changes every campaign.

use raft_core::{ElectionStyle, Random, ReadMode, Retention, Settings};
use raft_sim::{Command, Config, Instant, Workload};

const MS: u64 = 1_000;

/// Limits on batches and chunks that are too high to slow a campaign's cluster down.
pub(crate) const LARGE_BATCH_BYTES: u64 = 64 * 1024;
const LARGE_CHUNK_BYTES: usize = 64 * 1024;

/// A kind of fault or request in a campaign.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    /// A server crashes, or restarts.
    Crash,
    /// The leader crashes.
    CrashLeader,
    /// A server crashes and restarts immediately.
    QuickRestart,
    /// All servers crash at once, and restart.
    PowerCut,
    /// A server pauses, or resumes.
    Pause,
    /// A clock runs fast or slow.
    Drift,
    /// A clock jumps so that a timer expires. Leases assume bounded drift, so clusters with leases never have this.
    TimeOut,
    /// A link is cut in one direction, or restored.
    Cut,
    /// The network is partitioned, or repaired.
    Partition,
    /// Messages are lost.
    Loss,
    /// Messages are duplicated.
    Duplication,
    /// Messages arrive out of order.
    Reordering,
    /// Latencies change.
    Latency,
    /// A single message is lost, delayed or duplicated.
    Message,
    /// Disks get slower or faster.
    SlowDisk,
    /// A disk stalls, or continues.
    StallDisk,
    /// A server takes a snapshot.
    Snapshot,
    /// The members change.
    Members,
    /// Leadership is transferred.
    Transfer,
    /// A client makes a call, possibly to any server.
    Ask,
}

impl Fault {
    pub const ALL: &[Fault] = &[
        Fault::Crash,
        Fault::CrashLeader,
        Fault::QuickRestart,
        Fault::PowerCut,
        Fault::Pause,
        Fault::Drift,
        Fault::TimeOut,
        Fault::Cut,
        Fault::Partition,
        Fault::Loss,
        Fault::Duplication,
        Fault::Reordering,
        Fault::Latency,
        Fault::Message,
        Fault::SlowDisk,
        Fault::StallDisk,
        Fault::Snapshot,
        Fault::Members,
        Fault::Transfer,
        Fault::Ask,
    ];
}

/// A cluster, and the faults that can happen to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Swarm {
    pub config: Config,
    /// The faults, each with its weight.
    pub faults: Vec<(Fault, u64)>,
    /// The mean time between two faults, in microseconds.
    pub pause_us: u64,
    /// How long random faults are injected, in microseconds.
    pub fault_phase_us: u64,
    /// By how many millionths clocks can run fast or slow.
    pub drift_ppm_max: u64,
    /// How many clients make calls.
    pub clients: u64,
    /// How many keys they use.
    pub keys: u64,
    /// The percentage of reads among their calls.
    pub reads_percent: u64,
    /// Commands at the start, each with its time, before the random faults.
    pub opening: Vec<(Instant, Command)>,
    /// Whether all servers restart after the repair, so that there is no leader yet.
    pub restart_after_repair: bool,
    /// Commands after the repair. The cluster must still be able to work.
    pub after_repair: Vec<Command>,
}

impl Swarm {
    /// The usual length of the first phase, in microseconds.
    pub const FAULT_PHASE_US: u64 = 30_000_000;

    /// Draws a random swarm.
    pub fn draw(random: &mut Random) -> Swarm {
        // A cluster barely works with half of all fault kinds at once, so half of the swarms have fewer.
        let include_one_in = if flip_coin(random) { 2 } else { 5 };
        let mut faults = Vec::new();
        for &fault in Fault::ALL {
            let is_included = one_in(random, include_one_in);
            let weight = random.between(1, 8);
            if is_included {
                faults.push((fault, weight));
            }
        }

        let mut swarm = Swarm {
            config: draw_config(random),
            faults,
            // From 20 ms to 1.28 s, on a logarithmic scale.
            pause_us: (20 * MS) << random.between(0, 6),
            fault_phase_us: Swarm::FAULT_PHASE_US,
            drift_ppm_max: 0,
            clients: random.between(1, 5),
            keys: random.between(1, 4),
            reads_percent: random.between(0, 80),
            opening: Vec::new(),
            restart_after_repair: false,
            after_repair: Vec::new(),
        };

        // With leases, clocks may only drift as much as the leases allow for. Otherwise the bound is up to 30%.
        swarm.drift_ppm_max = match swarm.config.raft.lease_drift_ppm_max {
            Some(margin) => margin,
            None => random.between(0, 300_000),
        };
        // Make sure that clients make calls. Otherwise there would be no writes for a bug to lose.
        if swarm.config.workload.is_none() && swarm.weight(Fault::Ask) == 0 {
            swarm.set_weight(Fault::Ask, random.between(2, 12));
        }
        swarm.respect_leases();
        swarm
    }

    /// Removes faults that break the assumptions of leases.
    pub fn respect_leases(&mut self) {
        if let Some(margin) = self.config.raft.lease_drift_ppm_max {
            self.faults.retain(|(fault, _)| *fault != Fault::TimeOut);
            self.drift_ppm_max = self.drift_ppm_max.min(margin);
        }
    }

    /// The relative weight of a fault, or 0 if the fault never happens.
    pub fn weight(&self, fault: Fault) -> u64 {
        let found = self.faults.iter().find(|(other, _)| *other == fault);
        found.map_or(0, |&(_, weight)| weight)
    }

    /// Sets the weight of a fault.
    pub fn set_weight(&mut self, fault: Fault, weight: u64) {
        self.faults.retain(|(other, _)| *other != fault);
        self.faults.push((fault, weight));
    }

    /// Draws settings to which the running cluster can switch.
    pub(crate) fn draw_other_settings(&self, random: &mut Random) -> Settings {
        let mut other = Config::default().raft;
        randomize_settings(&mut other, random);
        let timing_factor = 1 << random.between(0, 2); // 1, 2 or 4

        // Keep the leases and the chunk size, because the faults and the clients were drawn to suit them.
        let current = &self.config.raft;
        Settings {
            lease_drift_ppm_max: current.lease_drift_ppm_max,
            // Leases require CheckQuorum.
            check_quorum: other.check_quorum || current.lease_drift_ppm_max.is_some(),
            snapshot_chunk_bytes: current.snapshot_chunk_bytes,
            ..scale_timing(&other, timing_factor)
        }
    }

    /// Draws a fault with a probability proportional to its weight, or `None` if the swarm has no faults.
    pub(crate) fn draw_fault(&self, random: &mut Random) -> Option<Fault> {
        let total: u64 = self.faults.iter().map(|(_, weight)| weight).sum();
        let mut roll = random.between(1, total.max(1));
        for &(fault, weight) in &self.faults {
            if roll <= weight {
                return Some(fault);
            }
            roll -= weight;
        }
        None
    }
}

/// These settings with a multiple of their heartbeat interval and election timeouts.
pub(crate) fn scale_timing(settings: &Settings, factor: u64) -> Settings {
    Settings {
        heartbeat_interval_us: factor * settings.heartbeat_interval_us,
        election_timeout_us_min: factor * settings.election_timeout_us_min,
        election_timeout_us_max: factor * settings.election_timeout_us_max,
        ..settings.clone()
    }
}

fn draw_config(random: &mut Random) -> Config {
    let mut config = Config {
        servers: random.between(1, Config::SERVERS_MAX),
        client_timeout_us: random.between(100, 1_000) * MS,
        snapshot_every: flip_coin(random).then(|| random.between(2, 50)),
        manual_retention: Retention::ForNextLeader,
        ..Config::default()
    };
    randomize_settings(&mut config.raft, random);

    let network = &mut config.network;
    network.latency_us_min = random.between(100, 15 * MS);
    network.latency_us_max = network.latency_us_min + random.between(0, 20 * MS);
    network.loss_ppm = draw_rate_ppm(random);
    network.duplication_ppm = draw_rate_ppm(random);
    network.reordering_ppm = draw_rate_ppm(random);
    config.disk.write_us_max = random.between(config.disk.write_us_min, 30 * MS);
    config.workload = flip_coin(random).then(|| draw_workload(&config, random));

    // With busy clients, a snapshot sent in small chunks would be outdated before it arrived. Small chunks are still
    // tested under load in `campaign::returns`.
    if config.workload.is_some() && config.snapshot_every.is_some() {
        config.raft.snapshot_chunk_bytes = LARGE_CHUNK_BYTES;
    }
    config
}

/// Replaces default Raft settings with random timeouts, extensions and limits.
fn randomize_settings(raft: &mut Settings, random: &mut Random) {
    raft.election_timeout_us_min = random.between(130, 250) * MS;
    raft.election_timeout_us_max = raft.election_timeout_us_min + random.between(100, 300) * MS;
    raft.heartbeat_interval_us = random.between(20, 75) * MS;

    // A quarter of the clusters have two-stage elections, a quarter have PreVote, and half have plain elections.
    match random.between(0, 3) {
        0 => raft.election_style = ElectionStyle::TWO_STAGE,
        1 => raft.pre_vote = true,
        _ => raft.pre_vote = false,
    }
    raft.check_quorum = flip_coin(random);
    if raft.check_quorum && flip_coin(random) {
        raft.lease_drift_ppm_max = Some(random.between(0, 200_000));
    }

    // Tiny limits exercise flow control and snapshots even with short logs. A batch holds one entry, a few, or all.
    raft.batch_bytes_max = choose(random, &[1, 20, LARGE_BATCH_BYTES]);
    raft.in_flight_max = choose(random, &[1, 2, 4, 16]);
    raft.uncommitted_bytes_max = choose(random, &[30, 64 * 1024 * 1024]);
    raft.compaction_keeps = choose(random, &[0, 1, 4, 16]);
    raft.snapshot_chunk_bytes = choose(random, &[32, 100, LARGE_CHUNK_BYTES]);
    raft.announce_commit = flip_coin(random);
}

fn draw_workload(config: &Config, random: &mut Random) -> Workload {
    let reads_percent = random.between(0, 60);
    let mut modes = vec![ReadMode::ReadIndex, ReadMode::Local];
    if config.raft.lease_drift_ppm_max.is_some() {
        modes.push(ReadMode::Lease);
    }
    Workload {
        clients: random.between(1, 5),
        interval_us: random.between(20, 400) * MS,
        keys: random.between(1, 4),
        reads_percent,
        compare_and_sets_percent: random.between(0, 40),
        read_mode: choose(random, &modes),
    }
}

/// The rate of a network fault: zero half of the time, and otherwise up to 20%.
fn draw_rate_ppm(random: &mut Random) -> u64 {
    if flip_coin(random) {
        random.between(1, 200_000)
    } else {
        0
    }
}

pub(crate) fn flip_coin(random: &mut Random) -> bool {
    random.between(0, 1) == 1
}

/// True with a probability of `1 / n`.
pub(crate) fn one_in(random: &mut Random, n: u64) -> bool {
    random.between(0, n - 1) == 0
}

pub(crate) fn choose<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[pick_index(random, choices.len())]
}

/// A random index into a list of this length, or 0 if the list is empty.
pub(crate) fn pick_index(random: &mut Random, len: usize) -> usize {
    let last = len.saturating_sub(1) as u64;
    usize::try_from(random.between(0, last)).expect("an index into a list")
}

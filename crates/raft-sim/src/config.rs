//! The configuration of a simulated cluster.

pub(crate) mod initial_disk;
pub(crate) mod zones;

use std::fmt;

use raft_core::{NodeId, ReadMode, Retention, Settings, SettingsError};

use crate::{InitialDisk, InitialDiskError, Zones, ZonesError};

/// A cluster with its network, disks and clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// How many servers the cluster starts with, from 1 to [`Config::SERVERS_MAX`]. They are numbered from 1, and all
    /// are voters unless their zone says otherwise.
    pub servers: u64,
    /// The settings of each Raft node.
    pub raft: Settings,
    /// The network between the servers.
    pub network: NetworkConfig,
    /// The settings of each server's disk.
    pub disk: DiskConfig,
    /// How long a client waits for an answer before it asks another server, in microseconds.
    pub client_timeout_us: u64,
    /// Clients that make calls automatically, if any.
    pub workload: Option<Workload>,
    /// A server takes a snapshot after applying this many entries. If `None`, it takes snapshots only on command.
    pub snapshot_every: Option<u64>,
    /// Whether a leader that steps down tells the clients with pending writes to retry. It also limits a client's pause
    /// before a retry to one election timeout.
    ///
    /// This is off in puzzles and in links from before [engine](crate::ENGINE) 8, whose histories depend on the longer
    /// waits.
    pub former_leaders_answer: bool,
    /// Which entries a server keeps when it takes a snapshot on command. Whoever asks for a snapshot usually wants to
    /// see it sent, so the default is fewer than for automatic snapshots. In puzzles and in links from before engine 9,
    /// both kinds keep the same number.
    pub manual_retention: Retention,
    /// Whether the host of a server that joins later knows the cluster's initial members. If not, that server takes no
    /// snapshot until it has learned the members from the leader.
    pub newcomers_know_initial_members: bool,
    /// What servers find on their disks when the cluster starts. All other servers start with an empty disk.
    pub initial_disks: Vec<InitialDisk>,
    /// The zones that the servers are in. The latencies between zones override those in `network`.
    pub zones: Zones,
    /// The servers that only time out when a command says so.
    pub manual_timeouts: Vec<ManualTimeout>,
}

/// Keeps a server from starting elections by itself. Whenever its election timer expires, the timer starts over, unless
/// a command has forced the timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ManualTimeout {
    /// The server whose timer starts over.
    pub server: NodeId,
    /// The last time at which this applies, in microseconds since the start.
    pub until_us: u64,
}

/// Network settings. Each message has its own latency, so messages can overtake each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NetworkConfig {
    /// The minimum one-way latency, in microseconds.
    pub latency_us_min: u64,
    /// The maximum one-way latency, in microseconds.
    pub latency_us_max: u64,
    /// The share of messages that are lost, in parts per million.
    pub loss_ppm: u64,
    /// The share of messages that are duplicated, in parts per million.
    pub duplication_ppm: u64,
    /// The share of messages, in parts per million, that are delayed by up to ten times the maximum latency and so
    /// arrive out of order.
    pub reordering_ppm: u64,
}

/// How long a disk's writes take.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DiskConfig {
    /// The minimum time for a write to become durable, in microseconds.
    pub write_us_min: u64,
    /// The maximum time for a write to become durable, in microseconds.
    pub write_us_max: u64,
}

/// Clients that make a call at regular intervals, unless they are still waiting for an answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Workload {
    /// How many clients there are, from 1 to [`Config::CLIENTS_MAX`]. They are numbered from 1.
    pub clients: u64,
    /// The time between a client's calls, in microseconds.
    pub interval_us: u64,
    /// How many keys the clients use, from 1 to 8.
    pub keys: u64,
    /// The percentage of calls that are reads.
    pub reads_percent: u64,
    /// The percentage of calls that are compare-and-sets.
    pub compare_and_sets_percent: u64,
    /// How fresh the reads must be.
    pub read_mode: ReadMode,
}

impl Workload {
    /// A workload with a single client that only writes.
    #[must_use]
    pub fn puts(interval_us: u64) -> Workload {
        Workload {
            clients: 1,
            interval_us,
            keys: 8,
            reads_percent: 0,
            compare_and_sets_percent: 0,
            read_mode: ReadMode::ReadIndex,
        }
    }
}

impl Config {
    /// The maximum number of servers: no more fit on the page's ring.
    pub const SERVERS_MAX: u64 = 9;

    /// The maximum number of clients.
    pub const CLIENTS_MAX: u64 = 16;

    /// The maximum rate of loss, duplication or reordering, in parts per million: every message.
    pub const PPM_MAX: u64 = 1_000_000;
}

impl Default for Config {
    /// Five servers, a one-way latency of 10–15 ms, and disk writes that take 2–4 ms.
    fn default() -> Config {
        Config {
            servers: 5,
            raft: Settings::default(),
            network: NetworkConfig {
                latency_us_min: 10_000,
                latency_us_max: 15_000,
                loss_ppm: 0,
                duplication_ppm: 0,
                reordering_ppm: 0,
            },
            disk: DiskConfig {
                write_us_min: 2_000,
                write_us_max: 4_000,
            },
            client_timeout_us: 500_000,
            workload: None,
            snapshot_every: None,
            former_leaders_answer: true,
            manual_retention: Retention::ForFollowers,
            newcomers_know_initial_members: true,
            initial_disks: Vec::new(),
            zones: Zones::default(),
            manual_timeouts: Vec::new(),
        }
    }
}

/// Why a configuration cannot be simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// The number of servers is not between 1 and [`Config::SERVERS_MAX`].
    Servers(u64),
    /// The Raft settings are invalid.
    Raft(SettingsError),
    /// The minimum latency exceeds the maximum.
    EmptyLatency,
    /// A loss, duplication or reordering rate exceeds a million parts per million.
    Ppm(u64),
    /// The minimum write time exceeds the maximum.
    EmptyWriteTime,
    /// The client timeout or the workload interval is zero, which would keep time from advancing.
    NoClientInterval,
    /// The number of clients is not between 1 and [`Config::CLIENTS_MAX`].
    Clients(u64),
    /// The number of keys is not between 1 and 8.
    Keys(u64),
    /// Reads and compare-and-sets add up to more than 100% of the calls.
    Percent(u64),
    /// The workload uses lease reads, but the servers do not have leases enabled.
    NoLeases,
    /// The snapshot interval is zero, so a server would never stop taking snapshots.
    EmptySnapshots,
    /// An initial disk is invalid, or Raft could not have written it.
    InitialDisk(InitialDiskError),
    /// The zones are invalid.
    Zones(ZonesError),
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Servers(n) => write!(f, "there must be 1 to {} servers, not {n}", Config::SERVERS_MAX),
            Self::Raft(error) => error.fmt(f),
            Self::EmptyLatency => f.write_str("the minimum latency exceeds the maximum"),
            Self::Ppm(ppm) => write!(f, "{ppm} out of {} messages is over 100%", Config::PPM_MAX),
            Self::EmptyWriteTime => f.write_str("the minimum write time exceeds the maximum"),
            Self::NoClientInterval => f.write_str("the interval between a client's requests is zero"),
            Self::Clients(n) => write!(f, "there must be 1 to {} clients, not {n}", Config::CLIENTS_MAX),
            Self::Keys(n) => write!(f, "there must be 1 to 8 keys, not {n}"),
            Self::Percent(n) => write!(f, "{n}% of requests is over 100%"),
            Self::NoLeases => f.write_str("lease reads require the servers to use leases"),
            Self::EmptySnapshots => f.write_str("the snapshot interval must be at least one entry"),
            Self::InitialDisk(error) => error.fmt(f),
            Self::Zones(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ConfigError {}

impl Config {
    /// Checks that the cluster can be simulated.
    ///
    /// # Errors
    ///
    /// Returns the first problem found.
    pub fn check(&self) -> Result<(), ConfigError> {
        if !(1..=Config::SERVERS_MAX).contains(&self.servers) {
            return Err(ConfigError::Servers(self.servers));
        }
        self.raft.check().map_err(ConfigError::Raft)?;
        if self.network.latency_us_min > self.network.latency_us_max {
            return Err(ConfigError::EmptyLatency);
        }
        let network = &self.network;
        for ppm in [network.loss_ppm, network.duplication_ppm, network.reordering_ppm] {
            if ppm > Config::PPM_MAX {
                return Err(ConfigError::Ppm(ppm));
            }
        }
        if self.disk.write_us_min > self.disk.write_us_max {
            return Err(ConfigError::EmptyWriteTime);
        }
        if self.client_timeout_us == 0 {
            return Err(ConfigError::NoClientInterval);
        }
        if self.snapshot_every == Some(0) {
            return Err(ConfigError::EmptySnapshots);
        }
        self.check_zones().map_err(ConfigError::Zones)?;
        initial_disk::complete(self).map_err(ConfigError::InitialDisk)?;
        self.workload
            .as_ref()
            .map_or(Ok(()), |workload| self.check_workload(workload))
    }

    fn check_workload(&self, workload: &Workload) -> Result<(), ConfigError> {
        let percent = workload.reads_percent.saturating_add(workload.compare_and_sets_percent);
        if workload.interval_us == 0 {
            return Err(ConfigError::NoClientInterval);
        }
        if !(1..=Config::CLIENTS_MAX).contains(&workload.clients) {
            return Err(ConfigError::Clients(workload.clients));
        }
        if !(1..=8).contains(&workload.keys) {
            return Err(ConfigError::Keys(workload.keys));
        }
        if percent > 100 {
            return Err(ConfigError::Percent(percent));
        }
        if workload.read_mode == ReadMode::Lease && self.raft.lease_drift_ppm_max.is_none() {
            return Err(ConfigError::NoLeases);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_configurations_are_rejected() {
        let check = |change: fn(&mut Config)| {
            let mut config = Config::default();
            change(&mut config);
            config.check()
        };
        assert_eq!(check(|_| ()), Ok(()));
        assert_eq!(check(|c| c.servers = 0), Err(ConfigError::Servers(0)));
        assert_eq!(check(|c| c.servers = 10), Err(ConfigError::Servers(10)));
        assert_eq!(
            check(|c| c.raft.in_flight_max = 0),
            Err(ConfigError::Raft(SettingsError::NothingInFlight))
        );
        assert_eq!(
            check(|c| c.network.latency_us_min = 20_000),
            Err(ConfigError::EmptyLatency)
        );
        assert_eq!(
            check(|c| c.network.duplication_ppm = 1_000_001),
            Err(ConfigError::Ppm(1_000_001))
        );
        assert_eq!(check(|c| c.disk.write_us_max = 0), Err(ConfigError::EmptyWriteTime));
        assert_eq!(check(|c| c.client_timeout_us = 0), Err(ConfigError::NoClientInterval));
        assert_eq!(check(|c| c.snapshot_every = Some(0)), Err(ConfigError::EmptySnapshots));
    }

    #[test]
    fn invalid_workloads_are_rejected() {
        let workload = |change: fn(&mut Workload)| {
            let mut workload = Workload::puts(1);
            change(&mut workload);
            let config = Config {
                workload: Some(workload),
                ..Config::default()
            };
            config.check()
        };
        assert_eq!(workload(|_| ()), Ok(()));
        assert_eq!(workload(|w| w.interval_us = 0), Err(ConfigError::NoClientInterval));
        assert_eq!(workload(|w| w.clients = 17), Err(ConfigError::Clients(17)));
        assert_eq!(workload(|w| w.keys = 9), Err(ConfigError::Keys(9)));
        assert_eq!(workload(|w| w.reads_percent = 101), Err(ConfigError::Percent(101)));
        assert_eq!(workload(|w| w.read_mode = ReadMode::Lease), Err(ConfigError::NoLeases));
    }
}

//! Builds the failure table, which shows what outages a cluster survives when its servers are spread over zones (data
//! centers). A zone is identified by its index in `Zones::list`.
//!
//! Each row is one outage. Whether writes still succeed is decided by the worst case, a run in which the leader is
//! among the servers that fail. How long a write takes is measured in further runs, one with the leader in each zone.

mod run;

use playground_model::cluster::ELECTION_TIMEOUTS_MS;
use playground_model::zones::{FailureRow, FailureTable, Outage, ShortTimeout, Writes, ZoneFault};
use raft_core::{ElectionStyle, NodeId, Rules, Settings};
use raft_sim::{Config, Moment, Recording, World, Zones};

use super::zones::has_other_members;
use run::{Run, Victims};

/// §5.6: a broadcast should take an order of magnitude less time than the election timeout.
const ROUND_TRIPS_PER_TIMEOUT: u64 = 10;

/// The cluster that the table describes. It has this world's zones, options and disks, with all rules on and no
/// other faults. Returns `None` if there are no zones.
pub fn table_config(world: &World) -> Option<Config> {
    let zones = &world.config().zones;
    if zones.is_empty() {
        return None;
    }
    let longest_us = zones.round_trips_us.iter().copied().max().unwrap_or(0);
    let mut config = Config {
        raft: Settings {
            rules: Rules::ALL,
            ..world.settings().clone()
        },
        disk: world.disk_config().clone(),
        ..Config::default()
    };
    // A client that timed out on a healthy leader would retry, and its write would be appended twice.
    config.client_timeout_us = config.client_timeout_us.max(2 * longest_us);
    config.set_zones(zones.clone());
    Some(config)
}

/// The table for a cluster. `last` is reused if its configuration matches, because a table takes up to a hundred
/// runs.
pub fn failure_table(world: &World, last: Option<&FailureTable>) -> Option<FailureTable> {
    let config = table_config(world)?;
    let last = last.filter(|last| last.config == config).cloned();
    Some(FailureTable {
        has_other_members: has_other_members(world),
        ..last.unwrap_or_else(|| simulate_table(config))
    })
}

fn simulate_table(config: Config) -> FailureTable {
    // The first row is the healthy cluster.
    let mut rows = vec![simulate_row(&config, None)];
    for outage in outages(&config.zones) {
        rows.push(simulate_row(&config, Some(outage)));
    }
    FailureTable {
        rows,
        short_timeout: short_timeout(&config),
        has_other_members: false,
        config,
    }
}

/// The run that decides a row's verdict, and the moment at which its outcome becomes visible.
pub fn recording_of(config: &Config, outage: Option<Outage>) -> (Recording, Moment) {
    let mut run = run_worst_case(config, outage);
    let (_, moment) = run.try_to_write();
    (run.into_recording(), moment)
}

/// The outages to simulate, in the order of the table's rows.
fn outages(zones: &Zones) -> Vec<Outage> {
    // With a single zone, only servers can fail.
    if let [only_zone] = &*zones.list {
        return (1..=only_zone.voters).map(Outage::Servers).collect();
    }

    let mut outages = vec![Outage::Servers(1)];
    for zone in 0..zones.list.len() {
        for fault in [ZoneFault::Down, ZoneFault::CutOff] {
            // Each fault gets two rows: one by itself, and one with a further server down.
            for server in [None, Some(worst_server_to_lose(zones, zone, fault).0)] {
                outages.push(Outage::Zone { zone, fault, server });
            }
        }
    }
    outages
}

/// Finds out whether writes succeed during an outage and, if so, how long they take.
fn simulate_row(config: &Config, outage: Option<Outage>) -> FailureRow {
    let zones = &config.zones;
    let voters = voters_left(zones, outage);
    let (writing_leader, _) = run_worst_case(config, outage).try_to_write();
    let has_majority = 2 * voters > voters_left(zones, None);
    let writes = match writing_leader {
        Some(leader) => match zones.zone_of(leader) {
            Some(zone) if is_cut_off(zones, zone, outage) => Writes::OnlyIn(zone),
            _ => Writes::Yes,
        },
        None if has_majority => Writes::NoStableLeader,
        None => Writes::No,
    };

    let zone_count = zones.list.len();
    let write_us = match writes {
        Writes::Yes | Writes::OnlyIn(_) => (0..zone_count)
            .map(|zone| measure_write_us(config, outage, zone))
            .collect(),
        Writes::No | Writes::NoStableLeader => vec![None; zone_count],
    };
    FailureRow {
        outage,
        voters,
        writes,
        write_us,
    }
}

/// The median write time with the leader in `zone`. Returns `None` if the zone has no voter, or if a leader there
/// cannot commit during the outage.
fn measure_write_us(config: &Config, outage: Option<Outage>, zone: usize) -> Option<u64> {
    let leader = config.zones.voters_of(zone).next()?;
    Run::until(outage, &with_steady_leader(config), leader, Victims::Followers).median_write_us(leader)
}

/// Whether an outage cuts a zone off from all others. Of two zones, cutting off either one isolates both.
fn is_cut_off(zones: &Zones, zone: usize, outage: Option<Outage>) -> bool {
    match outage {
        Some(Outage::Zone {
            zone: failed,
            fault: ZoneFault::CutOff,
            ..
        }) => failed == zone || zones.list.len() == 2,
        _ => false,
    }
}

/// The same cluster, with a timeout long enough for the chosen leader to win and remain leader. Timeouts do not affect
/// how long a write takes.
fn with_steady_leader(config: &Config) -> Config {
    let mut config = config.clone();
    let steady_us = ROUND_TRIPS_PER_TIMEOUT.saturating_mul(longest_delay_us(&config));
    let raft = &mut config.raft;
    raft.election_timeout_us_min = raft.election_timeout_us_min.max(steady_us);
    raft.election_timeout_us_max = raft.election_timeout_us_min.saturating_mul(2);
    raft.election_style = ElectionStyle::Standard;
    config.client_timeout_us = config.client_timeout_us.max(steady_us);
    config
}

/// Runs the cluster until the outage has struck. To make the outage hit the leader, the leader is chosen from the
/// failing zone if that has a voter. Otherwise it is the cluster's first voter.
fn run_worst_case(config: &Config, outage: Option<Outage>) -> Run {
    let failing = match outage {
        Some(Outage::Zone { zone, .. }) => Some(zone),
        _ => None,
    };
    let zones = failing.into_iter().chain(0..config.zones.list.len());
    let leader = zones.flat_map(|zone| config.zones.voters_of(zone)).next();
    Run::until(
        outage,
        config,
        leader.expect("some zone has a voter"),
        Victims::LeaderFirst,
    )
}

/// A fault splits the cluster into two sides: `zone` and all other zones. Returns the zones on the side that has the
/// best chance of a majority.
fn larger_side(zones: &Zones, zone: usize, fault: ZoneFault) -> Vec<usize> {
    let all: u64 = zones.list.iter().map(|zone| zone.voters).sum();
    let zone_keeps_majority = fault == ZoneFault::CutOff && 2 * zones.list[zone].voters > all;
    if zone_keeps_majority {
        vec![zone]
    } else {
        (0..zones.list.len()).filter(|&other| other != zone).collect()
    }
}

/// The server whose crash hurts most: a voter on the larger side. It comes from that side's largest zone, so that the
/// zone can still host a leader.
fn worst_server_to_lose(zones: &Zones, zone: usize, fault: ZoneFault) -> NodeId {
    let side = larger_side(zones, zone, fault).into_iter();
    let largest = side
        .max_by_key(|&zone| zones.list[zone].voters)
        .expect("there are two zones");
    let server = zones.voters_of(largest).last().or(zones.servers_of(largest).last());
    server.expect("no zone is empty")
}

/// The size of the largest group of voters that are up and can reach each other during an outage.
fn voters_left(zones: &Zones, outage: Option<Outage>) -> u64 {
    let all_zones = 0..zones.list.len();
    let total = all_zones.clone().flat_map(|zone| zones.voters_of(zone)).count() as u64;
    match outage {
        None => total,
        Some(Outage::Servers(crashed)) => total.saturating_sub(crashed),
        Some(Outage::Zone {
            zone,
            fault,
            server: crashed,
        }) => {
            let running_in = |zone: usize| zones.voters_of(zone).filter(|id| Some(id.0) != crashed).count() as u64;
            let elsewhere: u64 = all_zones.filter(|&other| other != zone).map(running_in).sum();
            match fault {
                ZoneFault::Down => elsewhere,
                ZoneFault::CutOff => elsewhere.max(running_in(zone)),
            }
        }
    }
}

/// Suggests a longer election timeout, if the cluster's is too short and one of the page's choices is long enough.
fn short_timeout(config: &Config) -> Option<ShortTimeout> {
    let slowest_us = longest_delay_us(config);
    let needed_us = ROUND_TRIPS_PER_TIMEOUT.saturating_mul(slowest_us);
    let better_ms = ELECTION_TIMEOUTS_MS.into_iter().find(|ms| ms * 1_000 >= needed_us)?;
    (config.raft.election_timeout_us_min < needed_us).then_some(ShortTimeout {
        slowest_us,
        better_us: better_ms * 1_000,
    })
}

/// The longest round trip or disk write that an election waits for. Elections never wait for learners.
fn longest_delay_us(Config { zones, disk, .. }: &Config) -> u64 {
    let mut longest_us = disk.write_us_max;
    for ((one, other), &round_trip_us) in zones.pairs().zip(&zones.round_trips_us) {
        if zones.list[one].voters > 0 && zones.list[other].voters > 0 {
            longest_us = longest_us.max(round_trip_us);
        }
    }
    longest_us
}

//! A cluster's options as the name-value pairs in an address. Errors are messages for the user.
//!
//! `write_options` describes a running cluster, and `read_options` builds a configuration from such a description, so
//! that the settings survive a reload. In both directions, an empty value means the default. Besides the options that
//! have a constant here, there is one for each `Switch` (on or off) and each `Dial` (a time or a percentage).

use std::ops::RangeInclusive;

use playground_model::cluster::{ClusterSettings, Switch};
use playground_model::network::{Dial, Setting};
use playground_model::zones::parse_zones;
use playground_text::{Text, cluster as words, problems, zones};
use playground_view::cluster::cluster_settings;
use playground_view::failure_table::table_config;
use playground_view::{links, switch_refusal};
use raft_core::{Rule, Rules};
use raft_sim::{Config, ConfigError, Timeline, World};

use super::config::{WRITES_PER_SECOND_MAX, set_election_timeout, workload};

/// In log entries.
const SNAPSHOT_EVERY_MAX: u64 = 1_000_000;
/// The allowed values of the shortest election timeout, which must be longer than the heartbeat interval.
const ELECTION_TIMEOUT_MS: RangeInclusive<u64> = 100..=10_000;

const NODES: &str = "nodes";
const WRITES: &str = "writes-per-second";
const SNAPSHOTS: &str = "snapshot-every";
const RULES_OFF: &str = "rules-off";
const ZONES: &str = "zones";
const ELECTION_TIMEOUT: &str = "election-timeout";

/// The names of all options. Later ones override earlier ones.
pub const OPTIONS: [&str; 17] = [
    NODES,
    WRITES,
    SNAPSHOTS,
    "two-stage",
    "pre-vote",
    "check-quorum",
    "lease-reads",
    "announce-commits",
    RULES_OFF,
    "latency-min",
    "latency-max",
    "loss",
    "duplication",
    "reordering",
    "disk-write",
    ZONES,
    ELECTION_TIMEOUT,
];

fn switch_name(switch: Switch) -> &'static str {
    match switch {
        Switch::TwoStage => "two-stage",
        Switch::PreVote => "pre-vote",
        Switch::CheckQuorum => "check-quorum",
        Switch::LeaseReads => "lease-reads",
        Switch::AnnounceCommit => "announce-commits",
    }
}

fn dial_name(dial: Dial) -> &'static str {
    match dial {
        Dial::LatencyMin => "latency-min",
        Dial::LatencyMax => "latency-max",
        Dial::Loss => "loss",
        Dial::Duplication => "duplication",
        Dial::Reordering => "reordering",
        Dial::Disk => "disk-write",
    }
}

/// The cluster's current options, in the order of [`OPTIONS`]. An option at its default has an empty value.
pub(crate) fn write_options(world: &World) -> Vec<(&'static str, String)> {
    let default = Config::default();
    let current = cluster_settings(world);

    // Zones already determine the number of servers.
    let servers = if current.zones.is_empty() {
        current.servers
    } else {
        default.servers
    };
    let mut options = vec![
        (NODES, unless_default(servers, default.servers)),
        (WRITES, unless_default(current.writes_per_second, 0)),
        (SNAPSHOTS, unless_default(current.snapshot_every, 0)),
    ];

    for &(switch, is_on, _) in &current.switches {
        let value = if is_on { "on" } else { "off" };
        let is_default = is_on == switch.is_on(&default.raft);
        let text = if is_default { String::new() } else { value.to_owned() };
        options.push((switch_name(switch), text));
    }
    let off: Vec<&str> = current.off.iter().map(|rule| rule.id()).collect();
    options.push((RULES_OFF, off.join(",")));
    for Setting { dial, value, .. } in links::settings(world) {
        let is_default = value == dial.of(&default.network, &default.disk);
        let text = if is_default { String::new() } else { dial.write(value) };
        options.push((dial_name(dial), text));
    }
    options.push((ZONES, current.zones.to_string()));

    options.push((ELECTION_TIMEOUT, write_election_timeout(world, &current, &default)));
    options
}

/// The option gives the shortest timeout, and implies that the longest is twice as long. A scenario can have other
/// timeouts, which are written as the default.
fn write_election_timeout(world: &World, current: &ClusterSettings, default: &Config) -> String {
    let default_ms = default.raft.election_timeout_us_min / 1_000;
    let ms = current.election_timeout_us / 1_000;
    let is_expressible =
        ELECTION_TIMEOUT_MS.contains(&ms) && 2 * ms * 1_000 == world.settings().election_timeout_us_max;
    let ms = if is_expressible { ms } else { default_ms };
    unless_default(ms, default_ms)
}

fn unless_default(value: u64, default: u64) -> String {
    if value == default {
        String::new()
    } else {
        value.to_string()
    }
}

/// The options of the failure table's cluster as a query string. `None` if options cannot express that cluster.
pub(crate) fn table_query(world: &World) -> Option<String> {
    let config = table_config(world)?;
    let mut options = write_options(Timeline::new(config.clone(), 0).world());
    options.retain(|(_, value)| !value.is_empty());
    // The options express the cluster only if reading them back gives the same settings.
    let (read, _) = read_options(options.iter().map(|(name, value)| (*name, &**value)));
    if read.raft != config.raft || read.disk != config.disk {
        return None;
    }
    let pairs: Vec<_> = options.iter().map(|(name, value)| format!("{name}={value}")).collect();
    Some(pairs.join("&"))
}

/// Builds a configuration from name-value pairs. An invalid option keeps its default and is reported.
pub fn read_options<'a>(options: impl IntoIterator<Item = (&'a str, &'a str)>) -> (Config, Vec<Text>) {
    let mut config = Config::default();
    let mut problems = Vec::new();
    for (name, value) in options {
        if value.trim().is_empty() {
            continue;
        }
        if let Err(problem) = set_option(&mut config, name, value) {
            problems.push(problem);
        }
    }

    // Valid options can still conflict. The Raft settings then return to their defaults, except for the rules.
    if let Err(error) = config.check() {
        problems.push(problems::bad_combination(match error {
            ConfigError::Raft(error) => switch_refusal(error),
            _ => words::impossible_setting(),
        }));
        config.raft = raft_core::Settings {
            rules: config.raft.rules,
            ..raft_core::Settings::default()
        };
    }
    (config, problems)
}

/// Applies one option. An unknown name is ignored.
fn set_option(config: &mut Config, name: &str, value: &str) -> Result<(), Text> {
    match name {
        NODES => config.servers = parse_nodes(value)?,
        ZONES => config.set_zones(parse_zones(value)?),
        ELECTION_TIMEOUT => set_election_timeout(config, parse_election_timeout(value)?),
        WRITES => config.workload = workload(parse_writes(value)?),
        SNAPSHOTS => config.snapshot_every = parse_snapshot_every(value)?,
        RULES_OFF => config.raft.rules = parse_rules_off(value)?,
        _ => {
            if let Some(dial) = Dial::ALL.into_iter().find(|&dial| dial_name(dial) == name) {
                set_dial(config, dial, value)?;
            } else if let Some(switch) = Switch::ALL.into_iter().find(|&switch| switch_name(switch) == name) {
                set_switch(config, switch, value)?;
            }
        }
    }
    Ok(())
}

fn set_dial(config: &mut Config, dial: Dial, value: &str) -> Result<(), Text> {
    match dial.read(value) {
        Some(number) => dial.change(number, &mut config.network, &mut config.disk),
        None if dial.is_time() => return Err(problems::bad_time(value, dial.name())),
        None => return Err(problems::bad_share(value, dial.name())),
    }
    Ok(())
}

fn set_switch(config: &mut Config, switch: Switch, value: &str) -> Result<(), Text> {
    let is_on = match value.trim() {
        "on" => true,
        "off" => false,
        _ => return Err(problems::bad_switch(value, switch.name())),
    };
    if is_on != switch.is_on(&config.raft) {
        config.raft = switch.toggled(&config.raft);
    }
    Ok(())
}

/// Reads the number of entries between snapshots. 0 turns snapshots off and gives `None`.
fn parse_snapshot_every(text: &str) -> Result<Option<u64>, Text> {
    match parse_whole(text) {
        Some(0) => Ok(None),
        Some(entries @ 1..=SNAPSHOT_EVERY_MAX) => Ok(Some(entries)),
        _ => Err(problems::bad_snapshots(text, SNAPSHOT_EVERY_MAX)),
    }
}

/// Reads a comma-separated list of rules to switch off, and returns the rules that stay on.
fn parse_rules_off(text: &str) -> Result<Rules, Text> {
    let mut rules = Rules::ALL;
    for id in text.split(',').map(str::trim) {
        let rule = Rule::from_id(id).ok_or_else(|| problems::bad_rule(id))?;
        rules = rules.without(rule);
    }
    Ok(rules)
}

pub fn parse_nodes(text: &str) -> Result<u64, Text> {
    let nodes = parse_whole(text).filter(|nodes| (1..=Config::SERVERS_MAX).contains(nodes));
    nodes.ok_or_else(|| problems::bad_nodes(text, Config::SERVERS_MAX))
}

/// Reads the number of automatic writes per second of cluster time.
pub fn parse_writes(text: &str) -> Result<u64, Text> {
    let writes = parse_whole(text).filter(|&writes| writes <= WRITES_PER_SECOND_MAX);
    writes.ok_or_else(|| problems::bad_writes(text, WRITES_PER_SECOND_MAX))
}

/// Reads the shortest election timeout, in milliseconds.
pub fn parse_election_timeout(text: &str) -> Result<u64, Text> {
    let ms = parse_whole(text.trim().trim_end_matches("ms")).filter(|ms| ELECTION_TIMEOUT_MS.contains(ms));
    ms.ok_or_else(|| zones::bad_election_timeout(text, *ELECTION_TIMEOUT_MS.start(), *ELECTION_TIMEOUT_MS.end()))
}

/// Reads a seed, which is a 64-bit decimal number.
pub fn parse_seed(text: &str) -> Result<u64, Text> {
    parse_whole(text).ok_or_else(|| problems::bad_seed(text))
}

fn parse_whole(text: &str) -> Option<u64> {
    // `u64::from_str` would accept a plus sign, which in a URL stands for a space.
    let text = text.trim();
    if text.starts_with('+') { None } else { text.parse().ok() }
}

#[cfg(test)]
mod tests;

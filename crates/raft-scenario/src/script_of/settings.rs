//! Writes a cluster's configuration as the lines of a script. The structs are destructured field by field, so that a
//! new field does not compile until it has been added here.
//!
//! To write only what has changed, both configurations are written out in full, and their common lines are dropped.

use raft_core::{ElectionStyle, ReadMode, Rule, Settings};
use raft_sim::{Config, DiskConfig, InitialDisk, InitialPut, NetworkConfig, Workload};

use super::quoting::quote_if_needed;
use crate::line::SourceLine;
use crate::quantities::{percent, time, times};
use crate::setting::{Setting, former_leaders_line};
use crate::timeouts;

/// The header lines for the settings that differ from the default.
pub(super) fn header_lines(config: &Config) -> Vec<String> {
    let changed = lines_not_in(cluster_lines(config), &cluster_lines(&Config::default()));
    let disks = config.initial_disks.iter().flat_map(disk_lines);
    changed.into_iter().map(comment_out_if_invalid).chain(disks).collect()
}

/// A configuration can have larger values than the parser accepts. Such a line becomes a comment.
fn comment_out_if_invalid(setting: String) -> String {
    let parses = Setting::parse(&mut SourceLine::new(1, &setting).without_hints().line()).is_ok();
    if parses {
        setting
    } else {
        format!("# Too large for a script: {setting}")
    }
}

/// A server's initial log, like "log of S1: 1 1:x=3 2", followed by its term and vote if they are needed.
fn disk_lines(disk: &InitialDisk) -> Vec<String> {
    let InitialDisk {
        server,
        log,
        term,
        vote,
        commands,
    } = disk;
    let entry = |(position, term)| match commands.get(position) {
        Some(Some(InitialPut { key, value })) => format!("{term}:{}={}", quote_if_needed(key), quote_if_needed(value)),
        _ => format!("{term}"),
    };
    let entries: Vec<String> = log.iter().enumerate().map(entry).collect();
    let entries = if log.is_empty() { "empty" } else { &entries.join(" ") };
    let mut lines = vec![format!("log of S{}: {entries}", server.0)];
    // By default, a server is in the term of its last entry.
    if log.last().copied().unwrap_or_default() != *term {
        lines.push(format!("term of S{}: {}", server.0, term.0));
    }
    lines.extend(vote.map(|vote| format!("vote of S{}: S{}", server.0, vote.0)));
    lines
}

/// The instruction that changes the settings of the nodes. It cannot switch a rule on.
pub(super) fn set_instruction(old: &Settings, new: &Settings) -> String {
    let mut changed = lines_not_in(node_lines(new), &node_lines(old));
    // "election: two-stage" keeps the heartbeat timeout of servers that already have one.
    if old.election_style != ElectionStyle::Standard && new.election_style == ElectionStyle::TWO_STAGE {
        for setting in changed.iter_mut().filter(|setting| setting.starts_with("election:")) {
            *setting = format!("heartbeat timeout: {}", time(new.leader_stickiness_us()));
        }
    }
    if changed.is_empty() {
        // Even without a change, the command overrides the settings of single servers. So restate the first setting.
        changed.push(node_lines(new).swap_remove(0));
    }
    format!("set {}", changed.join(" with "))
}

fn lines_not_in(mut settings: Vec<String>, others: &[String]) -> Vec<String> {
    settings.retain(|setting| !others.contains(setting));
    settings
}

fn cluster_lines(config: &Config) -> Vec<String> {
    let Config {
        servers,
        raft,
        network,
        disk,
        client_timeout_us,
        workload,
        snapshot_every,
        former_leaders_answer,
        manual_retention: _,
        newcomers_know_initial_members,
        initial_disks: _,
        zones,
        manual_timeouts,
    } = config;
    let NetworkConfig {
        latency_us_min,
        latency_us_max,
        loss_ppm,
        duplication_ppm,
        reordering_ppm,
    } = *network;
    let DiskConfig {
        write_us_min,
        write_us_max,
    } = *disk;
    let mut lines = vec![if zones.is_empty() {
        format!("servers: {servers}")
    } else {
        format!("zones: {zones}")
    }];
    lines.extend(node_lines(raft));
    lines.extend([
        format!("latency: {}", times(latency_us_min, latency_us_max)),
        format!("loss: {}", percent(loss_ppm)),
        format!("duplication: {}", percent(duplication_ppm)),
        format!("reordering: {}", percent(reordering_ppm)),
        format!("disk: {}", times(write_us_min, write_us_max)),
        format!("client timeout: {}", time(*client_timeout_us)),
    ]);
    lines.extend(workload.as_ref().map(workload_line));
    lines.extend(snapshot_every.map(|entries| format!("snapshot every: {entries} entries")));
    lines.push(former_leaders_line(*former_leaders_answer));
    lines.extend(timeouts::header_lines(manual_timeouts));
    if !newcomers_know_initial_members {
        lines.push(
            "# In the original, a new server takes no snapshot until the leader has named the members.".to_string(),
        );
    }
    lines
}

/// The Raft settings, including those with default values. These lines are valid in the header and after "set".
fn node_lines(settings: &Settings) -> Vec<String> {
    let Settings {
        election_timeout_us_min,
        election_timeout_us_max,
        heartbeat_interval_us,
        election_style,
        pre_vote,
        check_quorum,
        lease_drift_ppm_max,
        batch_bytes_max,
        in_flight_max,
        uncommitted_bytes_max,
        compaction_keeps,
        snapshot_chunk_bytes,
        announce_commit,
        rules,
    } = *settings;
    let options = [
        (pre_vote, "pre-vote"),
        (check_quorum, "check-quorum"),
        (announce_commit, "announce-commit"),
    ];
    let disabled_rules: Vec<&str> = Rule::ALL
        .iter()
        .filter(|rule| !rules.has(**rule))
        .map(|rule| rule.id())
        .collect();
    let mut lines = vec![
        format!("heartbeat: {}", time(heartbeat_interval_us)),
        format!(
            "election timeout: {}",
            times(election_timeout_us_min, election_timeout_us_max)
        ),
        election_line(election_style),
        options_line(&options),
        format!(
            "lease drift: {}",
            lease_drift_ppm_max.map_or_else(|| "none".to_string(), percent)
        ),
        format!("batch: {batch_bytes_max} bytes"),
        format!("in flight: {in_flight_max} messages"),
        format!("uncommitted: {uncommitted_bytes_max} bytes"),
        format!("compaction keeps: {compaction_keeps} entries"),
        format!("snapshot chunk: {snapshot_chunk_bytes} bytes"),
    ];
    if !disabled_rules.is_empty() {
        lines.push(format!("without: {}", disabled_rules.join(", ")));
    }
    lines
}

fn election_line(style: ElectionStyle) -> String {
    match style {
        ElectionStyle::Standard => "election: standard".to_string(),
        // `TWO_STAGE` has the default heartbeat timeout. A line that sets another timeout implies two stages.
        ElectionStyle::TWO_STAGE => "election: two-stage".to_string(),
        ElectionStyle::TwoStage { heartbeat_timeout_us } => {
            format!("heartbeat timeout: {}", time(heartbeat_timeout_us))
        }
    }
}

/// Lists the options that are on, given `(is_on, name)` for each option.
fn options_line(options: &[(bool, &str)]) -> String {
    let enabled: Vec<&str> = options
        .iter()
        .filter(|(is_on, _)| *is_on)
        .map(|(_, name)| *name)
        .collect();
    if enabled.is_empty() {
        "options: none".to_string()
    } else {
        format!("options: {}", enabled.join(", "))
    }
}

/// A line like "workload: 3 clients every 100 ms, 30% reads". Optional parts with default values are left out.
fn workload_line(workload: &Workload) -> String {
    let Workload {
        clients,
        interval_us,
        keys,
        reads_percent,
        compare_and_sets_percent,
        read_mode: mode,
    } = *workload;
    let plural = if clients == 1 { "" } else { "s" };
    let mut line = format!("workload: {clients} client{plural} every {}", time(interval_us));
    for (number, default, unit) in [
        (keys, Workload::puts(interval_us).keys, " keys"),
        (reads_percent, 0, "% reads"),
        (compare_and_sets_percent, 0, "% compare-and-sets"),
    ] {
        if number != default {
            line += &format!(", {number}{unit}");
        }
    }
    line + &read_mode_suffix(mode, ", ")
}

pub(super) fn read_mode_suffix(mode: ReadMode, separator: &str) -> String {
    match mode {
        ReadMode::ReadIndex => String::new(),
        ReadMode::Lease => format!("{separator}with lease"),
        ReadMode::Local => format!("{separator}locally"),
    }
}

//! Suggests header lines that make an invalid configuration valid.

use playground_text::{Text, hints};
use raft_core::{ElectionStyle, SettingsError, Term};
use raft_sim::{Config, ConfigError, InitialDisk, InitialDiskError, InitialDiskProblem as Problem, ZonesError};

use crate::quantities::time;
use crate::repair;

/// Suggests a header line that fixes the error. Errors whose message already states the valid values get no hint.
pub(super) fn hint_for_config_error(error: ConfigError, config: &Config) -> Option<Text> {
    Some(match error {
        ConfigError::Servers(given) => hints::more_servers(given.clamp(1, Config::SERVERS_MAX)),
        ConfigError::Zones(ZonesError::OtherServers) => hints::more_servers(config.zones.servers()),
        ConfigError::InitialDisk(error) if error.server.0 > config.servers => {
            hints::more_servers(config.initial_disks.iter().map(|disk| disk.server.0).max()?)
        }
        ConfigError::InitialDisk(error) => hint_for_disk_error(error, config)?,
        ConfigError::NoLeases => hints::enable_leases(),
        ConfigError::Raft(SettingsError::LeaseWithoutCheckQuorum) => hints::add_check_quorum(),
        ConfigError::Raft(
            SettingsError::NoHeartbeatInterval
            | SettingsError::HeartbeatTooSlow
            | SettingsError::HeartbeatTimeoutTooShort,
        ) => hints::set_heartbeat(&time(fitting_heartbeat_us(config)?)),
        _ => return None,
    })
}

/// Suggests how to fix a server's term or vote. A log that cannot exist is shortened by the parser instead.
fn hint_for_disk_error(error: InitialDiskError, config: &Config) -> Option<Text> {
    let server = error.server.0;
    let write_term = |term: Term| repair::write(&format!("term of S{server}: {}", term.0));
    let last_entry_term = config
        .initial_disk(error.server)?
        .log
        .last()
        .copied()
        .unwrap_or_default();
    let is_log_within_limit = last_entry_term <= InitialDisk::TERM_MAX;
    match error.problem {
        Problem::VoteInTermZero => Some(write_term(Term(1))),
        Problem::TermBehindLog { .. } if is_log_within_limit => Some(write_term(last_entry_term)),
        Problem::TermTooHigh { .. } if is_log_within_limit => Some(write_term(InitialDisk::TERM_MAX)),
        Problem::UnknownCandidate { candidate, .. } => Some(hints::more_servers(candidate.0)),
        Problem::VotesContradict { .. } => Some(hints::remove_vote(server)),
        _ => None,
    }
}

/// A heartbeat interval to suggest: half of the shortest timeout, as in the default settings. `None` if that is zero.
fn fitting_heartbeat_us(config: &Config) -> Option<u64> {
    let mut timeout_us = config.raft.election_timeout_us_min;
    if let ElectionStyle::TwoStage { heartbeat_timeout_us } = config.raft.election_style {
        timeout_us = timeout_us.min(heartbeat_timeout_us);
    }
    Some(timeout_us / 2).filter(|&us| us > 0)
}

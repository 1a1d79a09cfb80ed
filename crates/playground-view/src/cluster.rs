//! The cluster's settings, and whether each option can be changed.

use std::sync::Arc;

use playground_model::cluster::{ClusterSettings, Switch};
use playground_text::{Text, cluster};
use raft_core::{Rule, SettingsError};
use raft_sim::{Command, Config, Timeline, World};

use crate::degradation::degradation;
use crate::menu::member_changes;
use crate::queries::{disabled_rules, past_commands};

/// Explains why the settings are invalid.
pub fn refusal(error: SettingsError) -> Text {
    match error {
        SettingsError::PreVoteInTwoStages => cluster::pre_vote_in_two_stages(),
        SettingsError::LeaseWithoutCheckQuorum => cluster::lease_without_check_quorum(),
        // No switch can cause these errors.
        SettingsError::EmptyElectionTimeout
        | SettingsError::NoHeartbeatInterval
        | SettingsError::HeartbeatTooSlow
        | SettingsError::NothingInFlight
        | SettingsError::EmptyChunks
        | SettingsError::HeartbeatTimeoutTooShort
        | SettingsError::LeaseDrift => cluster::impossible_setting(),
    }
}

/// The command that switches an option, or the reason why the resulting settings are invalid.
pub fn toggle(switch: Switch, world: &World) -> Result<Command, SettingsError> {
    let settings = switch.toggled(world.settings());
    settings.check()?;
    Ok(Command::SetSettings(Arc::new(settings)))
}

/// Of the rules that are off, the one that a command switched off last, or else the first.
pub(crate) fn last_rule_off(timeline: &Timeline) -> Option<Rule> {
    let off: Vec<Rule> = disabled_rules(timeline.world().rules()).collect();
    let first = *off.first()?;
    let mut commands = past_commands(timeline).iter().rev();
    let switched = commands.find_map(|(_, command)| match command {
        Command::SetRule { rule, on: false } if off.contains(rule) => Some(*rule),
        _ => None,
    });
    Some(switched.unwrap_or(first))
}

/// Everything that the world alone tells, which leaves out `last_off`.
pub fn cluster_settings(world: &World) -> ClusterSettings {
    let config: &Config = world.config();
    let writes = config
        .workload
        .as_ref()
        .map(|workload| workload.clients * 1_000_000 / workload.interval_us);
    ClusterSettings {
        servers: config.servers,
        zones: config.zones.clone(),
        election_timeout_us: world.settings().election_timeout_us_min,
        writes_per_second: writes.unwrap_or(0),
        snapshot_every: config.snapshot_every.unwrap_or(0),
        switches: Switch::ALL.map(|switch| {
            let refused = toggle(switch, world).err().map(refusal);
            (switch, switch.is_on(world.settings()), refused)
        }),
        off: disabled_rules(world.rules()).collect(),
        last_off: None,
        shows_only_terms: super::queries::shows_only_terms(world),
        member_changes: Some(member_changes(world)),
        degradation: degradation(world),
    }
}

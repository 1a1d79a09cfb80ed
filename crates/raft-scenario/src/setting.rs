//! Settings: the configuration of a cluster as people write it, each with a name, a colon and a value.
//!
//! In the header, a setting changes the initial [`Config`] ([`Setting::apply_to`]). The nodes' settings can also change
//! during a run, with "set" ([`Setting::apply_to_nodes`]). Some settings can be given for single servers.

mod parse;

use raft_core::{ElectionStyle, Retention, Rule, Settings};

use raft_sim::{Config, DiskConfig, Workload, Zones};

pub(crate) use parse::{parse_disk_config, parse_rule};

/// A setting and its value. Times are in microseconds, and percentages in parts per million.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setting {
    /// "servers: 3".
    Servers(u64),
    /// "zones: east: 2 + west: 2 + cloud: 1 @ 2, 30, 30 ms".
    Zones(Zones),
    /// "election timeout: 150 to 300 ms".
    ElectionTimeout(u64, u64),
    /// "heartbeat: 75 ms".
    Heartbeat(u64),
    /// "election: standard" or "two-stage".
    Election(ElectionStyle),
    /// "heartbeat timeout: 150 ms". Only two-stage elections have one, so it switches to them and contradicts
    /// "election: standard".
    HeartbeatTimeout(u64),
    /// "options: pre-vote, check-quorum, announce-commit". Options that are not named are switched off.
    Options {
        pre_vote: bool,
        /// Whether a leader steps down if it does not hear from a majority.
        check_quorum: bool,
        /// Whether the leader announces commits immediately.
        announce_commit: bool,
    },
    /// "lease drift: 5%": leaders use leases, and clocks can drift by this much. "none" switches leases off.
    LeaseDrift(Option<u64>),
    /// "batch: 1000 bytes".
    Batch(u64),
    /// "in flight: 16 messages".
    InFlight(u64),
    /// "uncommitted: 1000 bytes".
    Uncommitted(u64),
    /// "compaction keeps: 16 entries".
    CompactionKeeps(u64),
    /// "snapshot chunk: 100 bytes".
    SnapshotChunk(u64),
    /// "without: one-vote-per-term". Switches these rules off.
    Without(Vec<Rule>),
    /// "latency: 10 to 15 ms".
    Latency(u64, u64),
    /// "loss: 5%".
    Loss(u64),
    /// "duplication: 5%".
    Duplication(u64),
    /// "reordering: 5%".
    Reordering(u64),
    /// "disk: 2 to 4 ms".
    Disk(DiskConfig),
    /// "client timeout: 500 ms".
    ClientTimeout(u64),
    /// "snapshot every: 10 entries".
    SnapshotEvery(u64),
    /// "manual snapshot reserve: none", "for followers" or "for the next leader". The *reserve* is the scripts' word
    /// for [`Config::manual_retention`]: the entries that a server keeps when it is told to take a snapshot.
    ManualSnapshotReserve(Retention),
    /// "former leaders: answer" or "stay silent".
    FormerLeadersAnswer(bool),
    /// "workload: 3 clients every 100 ms, 4 keys, 30% reads, 10% compare-and-sets, with lease".
    Workload(Workload),
}

impl Setting {
    /// Whether servers can have different values.
    fn can_differ_by_server(&self) -> bool {
        self.is_node_setting() && !matches!(self, Setting::Without(_)) || matches!(self, Setting::Disk(..))
    }

    pub(crate) fn contradicts(&self, other: &Setting) -> bool {
        use Setting::{Election, HeartbeatTimeout};
        matches!(
            (self, other),
            (Election(ElectionStyle::Standard), HeartbeatTimeout(_))
                | (HeartbeatTimeout(_), Election(ElectionStyle::Standard))
        )
    }

    /// Whether this is one of the nodes' settings, which can change during a run.
    pub(crate) fn is_node_setting(&self) -> bool {
        match self {
            Setting::ElectionTimeout(..)
            | Setting::Heartbeat(_)
            | Setting::Election(_)
            | Setting::HeartbeatTimeout(_)
            | Setting::Options { .. }
            | Setting::LeaseDrift(_)
            | Setting::Batch(_)
            | Setting::InFlight(_)
            | Setting::Uncommitted(_)
            | Setting::CompactionKeeps(_)
            | Setting::SnapshotChunk(_)
            | Setting::Without(_) => true,
            Setting::Servers(_)
            | Setting::Zones(_)
            | Setting::Latency(..)
            | Setting::Loss(_)
            | Setting::Duplication(_)
            | Setting::Reordering(_)
            | Setting::Disk(..)
            | Setting::ClientTimeout(_)
            | Setting::SnapshotEvery(_)
            | Setting::ManualSnapshotReserve(_)
            | Setting::FormerLeadersAnswer(_)
            | Setting::Workload(_) => false,
        }
    }

    /// Whether links can have different values.
    fn can_differ_by_link(&self) -> bool {
        matches!(
            self,
            Setting::Latency(..) | Setting::Loss(_) | Setting::Duplication(_) | Setting::Reordering(_)
        )
    }

    /// Applies the setting if it is a [node setting](Setting::is_node_setting).
    pub(crate) fn apply_to_nodes(&self, settings: &mut Settings) {
        match self {
            Setting::ElectionTimeout(min, max) => {
                (settings.election_timeout_us_min, settings.election_timeout_us_max) = (*min, *max);
            }
            Setting::Heartbeat(us) => settings.heartbeat_interval_us = *us,
            Setting::Election(style) => {
                // "election: two-stage" keeps a heartbeat timeout that has already been set.
                let stays_two_stage = matches!(
                    (style, settings.election_style),
                    (ElectionStyle::TwoStage { .. }, ElectionStyle::TwoStage { .. })
                );
                if !stays_two_stage {
                    settings.election_style = *style;
                }
            }
            Setting::HeartbeatTimeout(us) => {
                settings.election_style = ElectionStyle::TwoStage {
                    heartbeat_timeout_us: *us,
                };
            }
            Setting::Options {
                pre_vote,
                check_quorum,
                announce_commit,
            } => {
                settings.pre_vote = *pre_vote;
                settings.check_quorum = *check_quorum;
                settings.announce_commit = *announce_commit;
            }
            Setting::LeaseDrift(ppm) => settings.lease_drift_ppm_max = *ppm,
            Setting::Batch(bytes) => settings.batch_bytes_max = *bytes,
            Setting::InFlight(messages) => settings.in_flight_max = saturating_usize(*messages),
            Setting::Uncommitted(bytes) => settings.uncommitted_bytes_max = *bytes,
            Setting::CompactionKeeps(entries) => settings.compaction_keeps = *entries,
            Setting::SnapshotChunk(bytes) => settings.snapshot_chunk_bytes = saturating_usize(*bytes),
            Setting::Without(rules) => {
                let off = rules.iter();
                settings.rules = off.fold(settings.rules, |rules, &rule| rules.without(rule));
            }
            _ => {}
        }
    }

    pub(crate) fn apply_to(&self, config: &mut Config) {
        self.apply_to_nodes(&mut config.raft);
        let network = &mut config.network;
        match self {
            Setting::Servers(servers) => config.servers = *servers,
            Setting::Zones(zones) => config.set_zones(zones.clone()),
            Setting::Latency(min, max) => (network.latency_us_min, network.latency_us_max) = (*min, *max),
            Setting::Loss(ppm) => network.loss_ppm = *ppm,
            Setting::Duplication(ppm) => network.duplication_ppm = *ppm,
            Setting::Reordering(ppm) => network.reordering_ppm = *ppm,
            Setting::Disk(disk) => config.disk = disk.clone(),
            Setting::ClientTimeout(us) => config.client_timeout_us = *us,
            Setting::SnapshotEvery(entries) => config.snapshot_every = Some(*entries),
            Setting::ManualSnapshotReserve(retention) => config.manual_retention = *retention,
            Setting::FormerLeadersAnswer(answer) => config.former_leaders_answer = *answer,
            Setting::Workload(workload) => config.workload = Some(workload.clone()),
            _ => {}
        }
    }
}

fn saturating_usize(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

/// The line that sets [`Config::manual_retention`].
pub(crate) fn reserve_line(retention: Retention) -> String {
    format!("manual snapshot reserve: {}", reserve_name(retention))
}

fn reserve_name(retention: Retention) -> &'static str {
    match retention {
        Retention::Nothing => "none",
        Retention::ForFollowers => "for followers",
        Retention::ForNextLeader => "for the next leader",
    }
}

/// The line that sets [`Config::former_leaders_answer`].
pub(crate) fn former_leaders_line(answer: bool) -> String {
    format!("former leaders: {}", former_leaders_name(answer))
}

fn former_leaders_name(answer: bool) -> &'static str {
    if answer { "answer" } else { "stay silent" }
}

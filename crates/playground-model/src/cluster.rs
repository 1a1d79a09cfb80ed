//! The settings of the cluster as a whole, and their texts.

use playground_text::{Text, cluster, rules};
use raft_core::{ElectionStyle, Rule, Settings};
use raft_sim::{Command, Zones};

use crate::menu::MenuItem;

/// The choices for the number of writes per second.
pub const WRITES: [u64; 6] = [0, 1, 5, 10, 50, 100];
/// The choices for the number of entries between automatic snapshots; 0 means never.
pub const SNAPSHOTS: [u64; 5] = [0, 5, 10, 50, 100];
/// The choices for the shortest election timeout, in milliseconds.
pub const ELECTION_TIMEOUTS_MS: [u64; 6] = [150, 500, 1_000, 2_000, 5_000, 10_000];
/// The clock drift that leases allow for, in parts per million.
const LEASE_DRIFT_PPM_MAX: u64 = 100_000;

/// An option that can be switched on and off while the cluster runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Switch {
    /// A follower waits for a fixed heartbeat timeout and then for a random delay. When this is off, elections work as
    /// in the paper.
    TwoStage,
    PreVote,
    CheckQuorum,
    LeaseReads,
    /// The leader announces commits immediately instead of waiting for the next heartbeat.
    AnnounceCommit,
}

impl Switch {
    /// In the order of the settings panel.
    pub const ALL: [Switch; 5] = [
        Switch::TwoStage,
        Switch::PreVote,
        Switch::CheckQuorum,
        Switch::LeaseReads,
        Switch::AnnounceCommit,
    ];

    pub fn name(self) -> Text {
        match self {
            Switch::TwoStage => cluster::two_stage_election(),
            Switch::PreVote => cluster::pre_vote(),
            Switch::CheckQuorum => cluster::check_quorum(),
            Switch::LeaseReads => cluster::lease_reads(),
            Switch::AnnounceCommit => cluster::announce_commits(),
        }
    }

    pub fn description(self) -> Text {
        match self {
            Switch::TwoStage => cluster::two_stage_election_does(),
            Switch::PreVote => cluster::pre_vote_does(),
            Switch::CheckQuorum => cluster::check_quorum_does(),
            Switch::LeaseReads => cluster::lease_reads_do(),
            Switch::AnnounceCommit => cluster::announce_commits_does(),
        }
    }

    /// What can go wrong when the option is off.
    pub fn without(self) -> Option<Text> {
        match self {
            Switch::PreVote => Some(cluster::without_pre_vote()),
            Switch::CheckQuorum => Some(cluster::without_check_quorum()),
            Switch::TwoStage | Switch::LeaseReads | Switch::AnnounceCommit => None,
        }
    }

    pub fn is_on(self, settings: &Settings) -> bool {
        match self {
            Switch::TwoStage => settings.election_style != ElectionStyle::Standard,
            Switch::PreVote => settings.pre_vote,
            Switch::CheckQuorum => settings.check_quorum,
            Switch::LeaseReads => settings.lease_drift_ppm_max.is_some(),
            Switch::AnnounceCommit => settings.announce_commit,
        }
    }

    pub fn toggled(self, settings: &Settings) -> Settings {
        let on = !self.is_on(settings);
        let mut toggled = settings.clone();
        match self {
            Switch::TwoStage if on => toggled.election_style = ElectionStyle::TWO_STAGE,
            Switch::TwoStage => toggled.election_style = ElectionStyle::Standard,
            Switch::PreVote => toggled.pre_vote = on,
            Switch::CheckQuorum => toggled.check_quorum = on,
            Switch::LeaseReads => toggled.lease_drift_ppm_max = on.then_some(LEASE_DRIFT_PPM_MAX),
            Switch::AnnounceCommit => toggled.announce_commit = on,
        }
        toggled
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterSettings {
    /// The number of servers at the start.
    pub servers: u64,
    pub zones: Zones,
    /// The shortest election timeout.
    pub election_timeout_us: u64,
    /// The rate of the automatic workload.
    pub writes_per_second: u64,
    /// The number of entries between automatic snapshots; 0 means never.
    pub snapshot_every: u64,
    /// Each option, whether it is on, and the reason if it cannot be changed.
    pub switches: [(Switch, bool, Option<Text>); 5],
    /// The rules of Raft that are switched off.
    pub off: Vec<Rule>,
    /// The one among them that was switched off last.
    pub last_off: Option<Rule>,
    /// Whether entries show only their terms, because the servers started with given logs that name no commands.
    pub shows_only_terms: bool,
    /// `None` in a trace.
    pub member_changes: Option<MemberChanges>,
    pub degradation: Degradation,
}

/// The ways to grow or shrink the running cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberChanges {
    /// How many members there are now.
    pub members: u64,
    pub add: MenuItem,
    /// Each server, with the item that removes it.
    pub remove: Vec<(u64, MenuItem)>,
}

/// How the network and the disks are worse than normal. Cut links don't count, because the ring shows them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Degradation {
    /// For example, "20% packet loss".
    pub problems: Vec<Text>,
    /// The commands that end all of the problems.
    pub repairs: Vec<Command>,
}

impl Default for ClusterSettings {
    fn default() -> ClusterSettings {
        ClusterSettings {
            servers: 0,
            zones: Zones::default(),
            election_timeout_us: 0,
            writes_per_second: 0,
            snapshot_every: 0,
            switches: Switch::ALL.map(|switch| (switch, false, None)),
            off: Vec::new(),
            last_off: None,
            shows_only_terms: false,
            member_changes: None,
            degradation: Degradation::default(),
        }
    }
}

impl ClusterSettings {
    /// The warning to show while any rule is off.
    pub fn warning(&self) -> Option<Text> {
        let off = self.off.len() as u64;
        (off > 0).then(|| rules::not_raft(off))
    }
}

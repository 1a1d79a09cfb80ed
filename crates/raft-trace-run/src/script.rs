//! Scripts: everything that happens to a cluster from outside. With deterministic servers, a script determines the
//! trace.
//!
//! A script has conditions that last throughout, such as message loss, and timed *steps*, such as "crash the leader at
//! 2 s". The faults end at `end_us`. A recovery phase can follow, in which the cluster must make progress again.
//!
//! A step can also wait for a `Trigger`, such as the next election. The paper's figure 8 needs three such moments in a
//! row, which random timing almost never hits. Triggered steps also survive shrinking better.

use std::ops::RangeInclusive;

use raft_trace_text::search as texts;
use serde::{Deserialize, Serialize};

pub(crate) const CLUSTER_SIZES: RangeInclusive<usize> = 2..=9;
/// No time in a script is longer than this. Sums of such times cannot overflow.
const US_MAX: u64 = 1 << 40;

/// The JSON field with which a saved script remembers `--no-hints`.
pub(crate) const NO_HINTS_KEY: &str = "no_hints";

/// A saved script is this type as JSON.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) struct FaultScript {
    pub(crate) seed: u64,
    pub(crate) servers: usize,
    /// A typical election timeout, which scales all other times.
    pub(crate) timeout_us: u64,
    pub(crate) network: NetworkFaults,
    /// How long a disk write takes.
    pub(crate) disk_us: u64,
    /// Sorted by time.
    pub(crate) steps: Vec<ScriptStep>,
    /// When the faults end.
    pub(crate) end_us: u64,
    /// Whether all faults are healed at `end_us`, after which the cluster must recover.
    pub(crate) heals: bool,
    /// Whether the cluster must recover with a bare majority. The servers that are cut off have the newest logs.
    pub(crate) loses_minority: bool,
    /// Whether to expose unsafe commits. If an entry is committed before a majority has it, the servers that have it
    /// are cut off and no further steps follow, so that the others can overwrite it. Such a commit is rare, and random
    /// faults would hardly ever turn it into a lost entry.
    pub(crate) tests_commits: bool,
    /// Set only when the servers are a student's solution to a course's Raft lab.
    pub(crate) lab: Option<LabConditions>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct LabConditions {
    pub(crate) has_clients: bool,
    /// Whether a goroutine that holds no lock is sometimes held up, so that a message can arrive between two locks.
    pub(crate) stalls: bool,
    /// After how many entries the service takes a snapshot; 0 for never.
    pub(crate) snapshot_interval: u64,
}

impl LabConditions {
    /// The test network of MIT's course 6.5840 delays a message by up to 27 ms, and a solution may stop waiting for
    /// replies that take longer.
    pub(crate) const LATENCY_US_MAX: u64 = 25_000;
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct NetworkFaults {
    pub(crate) latency_us: u64,
    /// The maximum extra delay per message, which reorders messages.
    pub(crate) jitter_us: u64,
    pub(crate) loss_percent: u64,
    /// The share of messages that are duplicated.
    pub(crate) repeat_percent: u64,
    /// A late message takes up to three election timeouts.
    pub(crate) late_percent: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) struct ScriptStep {
    pub(crate) at_us: u64,
    pub(crate) target: StepTarget,
    pub(crate) action: StepAction,
}

/// A set of servers, one bit for each. Servers count from 0 here, so `0b101` is S1 and S3.
pub(crate) type Group = u64;

pub(crate) const NO_SERVERS: Group = 0;

/// The servers that a step affects. A target such as "the leader" still fits after shrinking has removed earlier steps,
/// whereas a fixed server may no longer have that role.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) enum StepTarget {
    Servers(Group),
    /// Every server that claims to lead, or these servers if none does.
    Leaders(Group),
    /// The next server that fires this trigger, at the moment it does.
    Next(Trigger),
}

/// The moments at which a fault does the most harm. A random time would hardly ever hit one.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) enum Trigger {
    Elected,
    /// A server grants its vote to another server.
    Voted,
    /// A follower's log changes.
    Appended,
    /// A leader's commit index rises.
    Committed,
}

#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) enum StepAction {
    Write,
    Read,
    Crash {
        down_us: u64,
    },
    Pause {
        us: u64,
    },
    /// Delays the messages that the targets send during the next election timeout.
    Delay {
        us: u64,
    },
    SlowDisk {
        write_us: u64,
    },
    /// Cuts the targets off from the other servers and restores all other links.
    Isolate,
    /// Like `Isolate`, but also sends the targets a write that they cannot replicate.
    IsolateWithWrite,
    /// Cuts the links from the targets to these servers, in that direction only.
    Cut(Group),
    Heal,
}

impl StepAction {
    /// The length of time that the action names, or 0 if it names none.
    fn duration_us(self) -> u64 {
        match self {
            StepAction::Crash { down_us } => down_us,
            StepAction::Pause { us } | StepAction::Delay { us } => us,
            StepAction::SlowDisk { write_us } => write_us,
            _ => 0,
        }
    }
}

impl FaultScript {
    /// Parses a saved script and checks that its numbers are in range.
    pub(crate) fn read(text: &str) -> Result<FaultScript, String> {
        let script: FaultScript = serde_json::from_str(text).map_err(|error| error.to_string())?;
        if !script.has_valid_times() || !CLUSTER_SIZES.contains(&script.servers) {
            return Err(texts::out_of_range().to_owned());
        }
        Ok(script)
    }

    fn has_valid_times(&self) -> bool {
        let network = self.network;
        let settings_us = [
            self.timeout_us,
            self.end_us,
            self.disk_us,
            network.latency_us,
            network.jitter_us,
        ];
        let steps_us = self
            .steps
            .iter()
            .flat_map(|step| [step.at_us, step.action.duration_us()]);
        self.timeout_us > 0 && network.latency_us > 0 && steps_us.chain(settings_us).all(|us| us <= US_MAX)
    }

    /// The script as JSON. It remembers `--no-hints`, so that a replay does not give hints by accident.
    pub(crate) fn write(&self, withholds_hints: bool) -> String {
        let mut saved = serde_json::json!(self);
        if withholds_hints {
            saved[NO_HINTS_KEY] = true.into();
        }
        saved.to_string() + "\n"
    }

    /// Whether clients send requests. Only a lab can run without them.
    pub(crate) fn has_clients(&self) -> bool {
        self.lab.is_none_or(|lab| lab.has_clients)
    }
}

/// The indexes of a group's servers, in a cluster of `cluster_size`.
pub(crate) fn members(group: Group, cluster_size: usize) -> impl Iterator<Item = usize> {
    (0..cluster_size).filter(move |&server| contains(group, server))
}

pub(crate) fn contains(group: Group, server: usize) -> bool {
    (group >> server) & 1 == 1
}

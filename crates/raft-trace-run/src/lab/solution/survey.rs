//! A survey is a trial of a student's Raft (the solution) before the search for bugs. It finds the solution's election
//! timeout, how many parts of the lab it implements, and which of its fields hold the Raft state.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::Part;
use crate::script::{FaultScript, LabConditions, NO_SERVERS, NetworkFaults, ScriptStep, StepAction, StepTarget};

/// The election timeout that is assumed if a solution fails before its first election. The search reports that failure.
pub(crate) const USUAL_TIMEOUT_US: u64 = 400_000;

pub(crate) struct Survey {
    /// The solution's election timeout.
    pub(crate) timeout_us: u64,
    /// The last part of the lab to test, from A (elections) to D (snapshots).
    pub(crate) part: Part,
    /// `None` while the survey is running.
    pub(crate) guess: Option<Guess>,
}

/// The names of the solution's fields that seem to hold each piece of Raft state. An empty name means that no field
/// fits. Mirrors `guess` in `go/mit/guess.go`.
#[derive(Clone, Default, Deserialize, Serialize)]
pub(crate) struct Guess {
    pub(crate) log: String,
    /// The field with the log index of the first element of `log`.
    pub(crate) offset: String,
    /// The field with the log's last index.
    last: String,
    pub(crate) commit: String,
    pub(crate) vote: String,
    /// Whether the log could be read only until the first snapshot.
    pub(crate) is_offset_unsure: bool,
    /// Whether the indexes in the solution's messages agree with the guessed log.
    has_indexes: bool,
    /// What is wrong with the fields that the user has named: `missing`, `type`, `ahead` or `behind`.
    #[serde(default)]
    pub(crate) rejected: BTreeMap<String, String>,
}

impl Guess {
    /// Whether the field's own name says that it is the commit index. The survey accepts any field that stays between
    /// a leader's commit index and the end of its log.
    pub(crate) fn has_usual_commit_name(&self) -> bool {
        let field = self.commit.rsplit('.').next().unwrap_or_default();
        let name = field.trim_end_matches("+1").replace('_', "").to_lowercase();
        let stem = name
            .trim_start_matches("last")
            .trim_end_matches("index")
            .trim_end_matches("idx");
        stem.strip_prefix("commit")
            .is_some_and(|ending| ["", "ed", "ted"].contains(&ending))
    }
}

impl Default for Survey {
    fn default() -> Survey {
        Survey {
            timeout_us: USUAL_TIMEOUT_US,
            part: Part::A,
            guess: None,
        }
    }
}

/// A steady stream of writes, during which the leader is replaced and falls behind by more than a snapshot.
pub(crate) fn script(timeout_us: u64, part: Part) -> FaultScript {
    // Times are in quarters of the election timeout. There is one write per quarter, so the isolated leader misses many
    // more entries than there are between two snapshots.
    const WRITES: Range<u64> = 16..72;
    const ISOLATION: Range<u64> = 30..64;
    const END: u64 = 80;
    const ENTRIES_PER_SNAPSHOT: u64 = 10;

    let has_log = part >= Part::B;
    let has_snapshots = part == Part::D;
    let step = |quarters: u64, action| ScriptStep {
        at_us: timeout_us * quarters / 4,
        // Whoever leads at that time, with no fallback if nobody does.
        target: StepTarget::Leaders(NO_SERVERS),
        action,
    };
    let mut steps = vec![
        step(ISOLATION.start, StepAction::Isolate),
        step(ISOLATION.end, StepAction::Heal),
    ];
    if has_log {
        steps.extend(WRITES.map(|quarters| step(quarters, StepAction::Write)));
    }
    steps.sort_by_key(|step| step.at_us);
    FaultScript {
        seed: 0,
        servers: 3,
        timeout_us,
        network: NetworkFaults {
            // Far below the election timeout, but never zero.
            latency_us: (timeout_us / 50 + 1).min(LabConditions::LATENCY_US_MAX),
            ..NetworkFaults::default()
        },
        disk_us: 0,
        steps,
        end_us: timeout_us * (END / 4),
        heals: true,
        loses_minority: false,
        tests_commits: false,
        lab: Some(LabConditions {
            has_clients: has_log,
            stalls: false,
            snapshot_interval: if has_snapshots { ENTRIES_PER_SNAPSHOT } else { 0 },
        }),
    }
}

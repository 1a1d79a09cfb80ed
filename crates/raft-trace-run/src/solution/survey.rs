//! A survey is a trial of a student's Raft (the solution) before the search for bugs. It finds the solution's election
//! timeout, how many parts of the lab it implements, and which of its fields hold the Raft state.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Part;
use crate::script::{FaultScript, LabConditions, NO_SERVERS, NetworkFaults, ScriptStep, StepAction, StepTarget};

/// The election timeout that is assumed if a solution fails before its first election. The search reports that failure.
pub(crate) const USUAL_TIMEOUT_US: u64 = 400_000;

pub(crate) struct Survey {
    pub(crate) timeout_us: u64,
    /// The last part of the lab to test, from A (elections) to D (snapshots).
    pub(crate) part: Part,
    /// `None` while the survey is running.
    pub(crate) guess: Option<Guess>,
}

/// The names of the solution's fields that seem to hold each piece of Raft state. An empty name means that no field
/// fits. Mirrors `guess` in `lab/mit/guess.go`.
#[derive(Clone, Default, Deserialize, Serialize)]
pub(crate) struct Guess {
    pub(crate) log: String,
    pub(crate) offset: String,
    last: String,
    pub(crate) commit: String,
    pub(crate) vote: String,
    pub(crate) is_offset_unsure: bool,
    has_indexes: bool,
    #[serde(default)]
    pub(crate) rejected: BTreeMap<String, String>,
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
    // Times are in quarters of the election timeout. The run lasts 80 quarters, with one write in each from 16 to 71.
    // The leader is cut off from 30 to 64, so it misses many more writes than the 10 between two snapshots.
    let step = |quarters: u64, action| ScriptStep {
        at_us: timeout_us * quarters / 4,
        target: StepTarget::Leaders(NO_SERVERS),
        action,
    };
    let mut steps = vec![step(30, StepAction::Isolate), step(64, StepAction::Heal)];
    if part > Part::A {
        steps.extend((16..72).map(|quarters| step(quarters, StepAction::Write)));
    }
    steps.sort_by_key(|step| step.at_us);
    FaultScript {
        seed: 0,
        servers: 3,
        timeout_us,
        network: NetworkFaults {
            latency_us: (timeout_us / 50 + 1).min(LabConditions::LATENCY_US_MAX),
            ..NetworkFaults::default()
        },
        disk_us: 0,
        steps,
        end_us: timeout_us * 20,
        heals: true,
        loses_minority: false,
        tests_commits: false,
        lab: Some(LabConditions {
            has_clients: part > Part::A,
            stalls: false,
            snapshot_interval: if part == Part::D { 10 } else { 0 },
        }),
    }
}

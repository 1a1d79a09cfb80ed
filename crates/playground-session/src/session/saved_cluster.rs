//! The form in which the user's clusters are stored. It must stay readable, so a new field needs `#[serde(default)]`.

use raft_core::{Instant, NodeId, Term};
use raft_sim::{Branch, Code, Moment, Recording, Timeline, TraceHash};
use serde::{Deserialize, Serialize};

use super::first_steps::FirstSteps;
use super::link_end::LINK_END;
use super::undo::UndoStack;

/// The cluster on screen, between those that undo and redo lead to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedClusters {
    pub(super) earlier: Vec<SavedCluster>,
    /// `None` if opening the example again brings it back.
    pub(super) on_screen: Option<SavedCluster>,
    pub(super) later: Vec<SavedCluster>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SavedCluster {
    current: SavedBranch,
    /// The step and the time.
    cursor: [u64; 2],
    branches: Vec<SavedBranch>,
    /// In the format of `Session::save_instruction`.
    pub(super) first_steps: String,
    pub(super) is_work: bool,
    pub(super) follows_attempt: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SavedBranch {
    number: u64,
    /// The recording and its end. The code has no hash, because finding that would take a replay.
    code: String,
    planned_stops: Vec<usize>,
    /// The leader at the end, and its term.
    leader: Option<[u64; 2]>,
}

impl SavedClusters {
    #[must_use]
    pub fn only_on_screen(self) -> SavedClusters {
        SavedClusters {
            on_screen: self.on_screen.map(|cluster| SavedCluster {
                follows_attempt: false,
                ..cluster
            }),
            ..SavedClusters::default()
        }
    }

    /// Makes the value smaller by the cluster that is furthest from the screen, or else by the oldest branch of the
    /// one on screen. Returns whether there was either.
    pub fn drop_furthest(&mut self) -> bool {
        if self.earlier.len() > self.later.len() {
            self.earlier.remove(0);
        } else if self.later.pop().is_none() {
            let Some(cluster) = self.on_screen.as_mut().filter(|cluster| !cluster.branches.is_empty()) else {
                return false;
            };
            cluster.branches.remove(0);
        }
        true
    }
}

impl SavedCluster {
    /// A timeline that has yet to be replayed knows neither its `cursor` nor its `end`.
    pub(super) fn new(
        timeline: &Timeline,
        [cursor, end]: [Moment; 2],
        branches: Vec<SavedBranch>,
        undo_stack: &UndoStack,
        first_steps: &FirstSteps,
    ) -> SavedCluster {
        SavedCluster {
            current: SavedBranch::new(timeline.branch_number(), timeline.recording(), end, None),
            cursor: [cursor.step, cursor.at.0],
            branches,
            first_steps: first_steps.write(),
            is_work: undo_stack.is_work,
            follows_attempt: undo_stack.follows_attempt,
        }
    }

    /// The timeline at its start, with its cursor and its end. `None` if the history is damaged.
    pub(super) fn timeline(&self) -> Option<(Timeline, [Moment; 2])> {
        let Branch {
            number, recording, end, ..
        } = self.current.read()?;
        let branches = self.branches.iter().filter_map(SavedBranch::read);
        let branches = branches
            .filter(|branch| branch.recording.is_same_cluster(&recording))
            .collect();
        let [step, us] = self.cursor;
        let cursor = Moment { step, at: Instant(us) }.min(end);
        Some((Timeline::with_branches(recording, number, branches), [cursor, end]))
    }
}

impl SavedBranch {
    /// A timeline's abandoned branches.
    pub(super) fn all_of(timeline: &Timeline) -> Vec<SavedBranch> {
        let save = |branch: &Branch| SavedBranch::new(branch.number, &branch.recording, branch.end, branch.leader);
        timeline.branches().iter().map(save).collect()
    }

    fn new(number: u64, recording: &Recording, end: Moment, leader: Option<(NodeId, Term)>) -> SavedBranch {
        SavedBranch {
            number,
            code: Code::new(recording.clone(), end, TraceHash::default()).encode(),
            planned_stops: recording.planned_stops.clone(),
            leader: leader.map(|(id, term)| [id.0, term.0]),
        }
    }

    fn read(&self) -> Option<Branch> {
        let Code {
            mut recording, moment, ..
        } = Code::decode(&self.code).ok()?.for_this_engine(LINK_END);
        recording.planned_stops.clone_from(&self.planned_stops);
        let leader = self.leader.map(|[id, term]| (NodeId(id), Term(term)));
        Some(Branch::new(self.number, recording, moment, leader))
    }
}

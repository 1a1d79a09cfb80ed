//! The branches of a timeline. A command in the past changes everything after it, so the old future is kept as a
//! *branch*, which the user can return to or compare with the current one.
//!
//! Only the current branch has a world and checkpoints. An abandoned branch keeps its recording, so switching to it
//! means going to the *fork*, the moment at which the two recordings diverge, and replaying from there.

use std::sync::Arc;

use raft_core::{NodeId, Term};

use super::Timeline;
use super::milestones::leader_after;
use crate::difference::Difference;
use crate::{Moment, Recording};

/// A future without commands is kept if it lasted at least this many microseconds. Otherwise a user who rewinds a
/// little before each command would fill the list with useless branches.
const BRANCH_US_MIN: u64 = 100_000;

/// A branch that was abandoned when a command in its past started a new one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The branch's number. Branches are numbered from 1 in the order in which they started.
    pub number: u64,
    /// The branch's whole history, from the start of the cluster.
    pub recording: Recording,
    /// The latest moment that had been reached.
    pub end: Moment,
    /// The leader at the end of the branch, and its term.
    pub leader: Option<(NodeId, Term)>,
}

/// What happens to the current branch when the timeline switches to another.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CurrentBranch {
    Keep,
    Discard,
}

impl Timeline {
    /// The abandoned branches, in the order in which they were left.
    #[must_use]
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The number of the current branch.
    #[must_use]
    pub fn branch_number(&self) -> u64 {
        self.branch_number
    }

    /// Switches to an abandoned branch, given its position in [`Timeline::branches`], and moves the cursor to its end.
    /// The current branch is abandoned in turn. Returns whether there is such a branch.
    pub fn switch_branch(&mut self, branch: usize) -> bool {
        if branch >= self.branches.len() {
            return false;
        }
        let branch = self.branches.remove(branch);
        self.switch_to(branch.number, branch.recording, branch.end, CurrentBranch::Keep);
        true
    }

    /// Drops an abandoned branch, given its position in [`Timeline::branches`]. The timeline drops none by itself.
    ///
    /// # Panics
    ///
    /// Panics if there is no such branch.
    pub fn drop_branch(&mut self, branch: usize) {
        self.branches.remove(branch);
    }

    /// Restores an earlier state of the history, given by its recording and its end, for example before a command. The
    /// cursor moves to that end. The current branch is kept, unless another one contains all of it.
    ///
    /// The recording must have come from this timeline.
    pub fn restore(&mut self, recording: Recording, end: Moment) {
        let is_redundant = self.branches.iter().any(|branch| self.is_prefix_of(branch));
        let current = if is_redundant {
            CurrentBranch::Discard
        } else {
            CurrentBranch::Keep
        };

        // If an abandoned branch has this recording, resume that branch. Otherwise start a new one.
        match self.branches.iter().position(|branch| branch.recording == recording) {
            Some(pos) => {
                let branch = self.branches.remove(pos);
                self.switch_to(branch.number, recording, branch.end.max(end), current);
            }
            None => {
                self.branches_begun += 1;
                self.switch_to(self.branches_begun, recording, end, current);
            }
        }
    }

    /// Whether `branch` contains the whole current history: it starts with the same commands, and neither ends nor has
    /// another command before the current branch ends.
    fn is_prefix_of(&self, branch: &Branch) -> bool {
        let Some(further_commands) = branch
            .recording
            .commands
            .strip_prefix(self.recording.commands.as_slice())
        else {
            return false;
        };
        let shared_until = further_commands.first().map_or(branch.end, |(moment, _)| *moment);
        self.end <= shared_until
    }

    /// Makes `recording` the current branch, with this number, and moves the cursor to `end`.
    fn switch_to(&mut self, number: u64, recording: Recording, end: Moment, current: CurrentBranch) {
        // Go to the fork. Recordings with the same commands share everything until the shorter history ends. A fork can
        // be just after `end`, because a command's time is rounded up.
        let fork = self.recording.diverges_at(&recording).unwrap_or(self.end);
        self.seek(fork.min(end));
        if current == CurrentBranch::Keep {
            self.keep_branch();
        }

        // The checkpoints up to the fork are valid for both branches. Drop the rest and replay the new recording.
        self.forget_future();
        self.recording = Arc::new(recording);
        self.branch_number = number;
        self.seek(end);
    }

    /// Compares an abandoned branch with the current one, at the cursor's time. Returns `None` if there is no such
    /// branch.
    #[must_use]
    pub fn difference(&self, branch: usize) -> Option<Difference> {
        let other = &self.branches.get(branch)?.recording;
        let fork = self.recording.diverges_at(other).unwrap_or(self.moment());
        // Both histories are replayed from the last checkpoint that they share.
        let shared_checkpoints = self
            .checkpoints
            .partition_point(|checkpoint| checkpoint.world.moment() <= fork);
        let start = &self.checkpoints[shared_checkpoints.saturating_sub(1)];
        let at = self.player.world.now();
        Some(Difference::between([self.recording(), other], start, at))
    }

    /// Whether the history after the cursor is kept as a branch when a command changes it.
    pub(super) fn is_future_worth_keeping(&self) -> bool {
        let has_commands = self.player.commands_done < self.recording.commands.len();
        has_commands || self.end.at.0 - self.player.world.now().0 >= BRANCH_US_MIN
    }

    /// Adds the current branch to the list.
    pub(super) fn keep_branch(&mut self) {
        self.branches.push(Branch {
            number: self.branch_number,
            recording: self.recording().clone(),
            end: self.end,
            leader: leader_after(&self.journal.milestones),
        });
    }
}

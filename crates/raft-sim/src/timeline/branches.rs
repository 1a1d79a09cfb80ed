//! The branches of a timeline. A command in the past changes everything after it, so the old future is kept as a
//! *branch*, which the user can return to or compare with the current one.
//!
//! The latest abandoned branches keep their checkpoints, so switching to one is as fast as a seek. An older branch
//! keeps only its recording, and must be replayed from the *fork*, the moment at which the two recordings diverge.

use std::sync::Arc;

use raft_core::{Instant, NodeId, Term};

use super::Timeline;
use super::milestones::leader_after;
use crate::difference::Difference;
use crate::{Moment, Recording};

/// A future without commands is kept if it lasted at least this many microseconds. Otherwise a user who rewinds a
/// little before each command would fill the list with useless branches.
const BRANCH_US_MIN: u64 = 100_000;

/// This many abandoned branches keep their checkpoints. Each can take as much memory as the current one.
const REPLAYED_BRANCHES_MAX: usize = 3;

/// A branch that was abandoned when a command in its past started a new one.
#[derive(Clone, Debug)]
pub struct Branch {
    /// The branch's number. Branches are numbered from 1 in the order in which they started.
    pub number: u64,
    /// The branch's whole history, from the start of the cluster.
    pub recording: Recording,
    /// The latest moment that had been reached.
    pub end: Moment,
    /// The leader at the end of the branch, and its term.
    pub leader: Option<(NodeId, Term)>,
    /// The branch as far as it has been simulated, which a comparison can take beyond its end.
    replayed: Option<Box<Timeline>>,
}

impl Branch {
    /// A branch that has yet to be replayed, for [`Timeline::with_branches`].
    #[must_use]
    pub fn new(number: u64, recording: Recording, end: Moment, leader: Option<(NodeId, Term)>) -> Branch {
        Branch {
            number,
            recording,
            end,
            leader,
            replayed: None,
        }
    }
}

/// What happens to the current branch when the timeline switches to another.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CurrentBranch {
    Keep,
    Discard,
}

impl Timeline {
    /// Like [`Timeline::replay`], for the branch with this number. The other `branches` must be of the same cluster.
    #[must_use]
    pub fn with_branches(recording: Recording, number: u64, branches: Vec<Branch>) -> Timeline {
        Timeline {
            branch_number: number,
            branches_begun: branches.iter().map(|branch| branch.number).fold(number, u64::max),
            branches,
            ..Timeline::replay(recording)
        }
    }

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
        self.switch_to(branch, CurrentBranch::Keep);
        true
    }

    /// Simulates a piece of an abandoned branch, so that switching to it or comparing with it has little left to do.
    /// Returns how far the branch has got, or `None` once that is the time `until`, or if there is no such branch.
    pub fn prepare_branch(&mut self, branch: usize, until: Instant) -> Option<Instant> {
        let kept = self.branches.get_mut(branch)?.replayed.take();
        self.free_branches(REPLAYED_BRANCHES_MAX);
        let Branch { recording, end, .. } = &self.branches[branch];
        let mut replayed = kept.unwrap_or_else(|| self.at_fork_with(recording, *end));
        let has_arrived = replayed.seek_in_pieces(Moment {
            step: u64::MAX,
            at: until,
        });
        let now = replayed.world().now();
        self.branches[branch].replayed = Some(replayed);
        (!has_arrived).then_some(now)
    }

    /// Simulates a piece of what [`Timeline::restore`] needs for the same arguments. Returns how far it has got and
    /// how far it has to go, or `None` once little is left to do.
    pub fn prepare_restore(&mut self, recording: &Recording, end: Moment) -> Option<[Instant; 2]> {
        if let Some(pos) = self.position_of(recording) {
            let until = self.branches[pos].end.max(end).at;
            return Some([self.prepare_branch(pos, until)?, until]);
        }
        let kept = self.take_restoring(recording);
        let mut replayed = kept.unwrap_or_else(|| self.at_fork_with(recording, end));
        let has_arrived = replayed.seek_in_pieces(end);
        let now = replayed.world().now();
        self.restoring = Some(replayed);
        (!has_arrived).then_some([now, end.at])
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
        let branch = if let Some(pos) = self.position_of(&recording) {
            let branch = self.branches.remove(pos);
            Branch {
                end: branch.end.max(end),
                ..branch
            }
        } else {
            self.branches_begun += 1;
            Branch {
                number: self.branches_begun,
                replayed: self.take_restoring(&recording),
                recording,
                end,
                leader: None,
            }
        };
        self.switch_to(branch, current);
    }

    fn position_of(&self, recording: &Recording) -> Option<usize> {
        self.branches.iter().position(|branch| branch.recording == *recording)
    }

    fn take_restoring(&mut self, recording: &Recording) -> Option<Box<Timeline>> {
        self.restoring
            .take()
            .filter(|replayed| replayed.recording() == recording)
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

    /// Makes a branch that is not in the list the current one, and moves the cursor to its end.
    fn switch_to(&mut self, mut branch: Branch, current: CurrentBranch) {
        let mut replayed = branch
            .replayed
            .take()
            .unwrap_or_else(|| self.at_fork_with(&branch.recording, branch.end));
        replayed.seek(branch.end);
        replayed.end_at_cursor();
        if current == CurrentBranch::Keep {
            self.keep_branch();
        }
        *self = Timeline {
            branches: std::mem::take(&mut self.branches),
            branch_number: branch.number,
            branches_begun: self.branches_begun,
            ..*replayed
        };
    }

    /// A timeline of another branch that has been simulated up to the fork, and so can use this one's checkpoints.
    fn at_fork_with(&self, recording: &Recording, end: Moment) -> Box<Timeline> {
        // Recordings with the same commands share everything until the shorter history ends. A fork can be just after
        // the branch's end, because a command's time is rounded up.
        let fork = self.recording.diverges_at(recording).unwrap_or(self.end);
        let mut copy = self.without_branches();
        copy.seek(fork.min(end));
        copy.end_at_cursor();
        copy.recording = Arc::new(recording.clone());
        Box::new(copy)
    }

    /// Frees the checkpoints of the abandoned branches, except those of the latest few.
    pub(super) fn free_branches(&mut self, kept: usize) {
        for branch in self.branches.iter_mut().rev().skip(kept) {
            branch.replayed = None;
        }
    }

    /// Compares an abandoned branch with the current one, at the cursor's time. Returns `None` if there is no such
    /// branch.
    #[must_use]
    pub fn difference(&self, branch: usize) -> Option<Difference> {
        let Branch {
            recording, replayed, ..
        } = self.branches.get(branch)?;
        let fork = self.recording.diverges_at(recording).unwrap_or(self.moment());
        let at = self.player.world.now();
        let shared = self.last_checkpoint(|moment| moment <= fork && moment.at <= at);
        let latest = match replayed {
            Some(replayed) => replayed.last_checkpoint(|moment| moment.at <= at),
            None => shared,
        };
        let recordings = [self.recording(), recording];
        Some(Difference::between(recordings, shared, [&self.player, latest], at))
    }

    /// Whether the history after the cursor is kept as a branch when a command changes it.
    #[must_use]
    pub fn is_future_worth_keeping(&self) -> bool {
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
            replayed: Some(Box::new(self.without_branches())),
        });
        self.free_branches(REPLAYED_BRANCHES_MAX);
    }
}

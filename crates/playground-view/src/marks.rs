//! The marks on the time slider.
//!
//! The slider covers `span_us` of cluster time. To fit at most N marks of a kind, they are kept `span_us / N` apart.

use playground_model::{Mark, MarkKind};
use raft_sim::{Milestone, MilestoneKind};

/// Beyond this many, commits cannot be told apart on the slider.
const COMMIT_MARKS_MAX: u64 = 400;

/// Beyond this many, marks of any other kind cannot be told apart in a server's row of the slider.
const MARKS_MAX: u64 = 150;

/// Marks for elections, crashes, restarts, violations and committed writes, thinned out so that they can be told apart.
pub(super) fn marks(milestones: &[Milestone], span_us: u64) -> Vec<Mark> {
    let mut marks: Vec<Mark> = Vec::new();
    let mut commits = CommitTracker::default();
    let mut next_commit_mark_us = 0;
    for milestone in milestones {
        let at_us = milestone.moment.at.0;
        let kind = match milestone.kind {
            MilestoneKind::Elected(_) => {
                commits.record_election();
                MarkKind::Elected
            }
            MilestoneKind::Crashed => MarkKind::Crashed,
            MilestoneKind::Started(_) => MarkKind::Restarted,
            MilestoneKind::Violated => MarkKind::Violated,
            MilestoneKind::Committed(index) => {
                let has_write = commits.record_commit(index.0);
                if !has_write || at_us < next_commit_mark_us {
                    continue;
                }
                next_commit_mark_us = at_us + span_us / COMMIT_MARKS_MAX;
                MarkKind::Committed
            }
            // A planned stop is no fault, and its lane shows it.
            MilestoneKind::Stopped
            | MilestoneKind::BeganPreVote(_)
            | MilestoneKind::BecameCandidate(_)
            | MilestoneKind::BecameFollower(_) => {
                continue;
            }
        };

        // Server ids start at 1, so 0 means that the mark belongs to no server.
        let server = milestone.server.unwrap_or_default().0;
        let mark = Mark { at_us, server, kind };
        if !repeats_nearby_mark(&mark, &marks, span_us) {
            marks.push(mark);
        }
    }
    marks
}

/// Tells commits of clients' writes from commits of no-ops. A milestone has only the commit index, not the entries.
#[derive(Default)]
struct CommitTracker {
    commit_index: u64,
    elections_since_commit: u64,
}

impl CommitTracker {
    fn record_election(&mut self) {
        self.elections_since_commit += 1;
    }

    /// Records a new commit index, and returns whether the commit seems to include a write.
    ///
    /// Every new leader appends one no-op, so any entries beyond one per election are taken for writes. After one
    /// election, for example, going from index 4 to 5 commits only the no-op, but going to 6 also commits a write.
    fn record_commit(&mut self, index: u64) -> bool {
        let has_write = index > self.commit_index + self.elections_since_commit;
        self.commit_index = index;
        self.elections_since_commit = 0;
        has_write
    }
}

/// Whether the server has a mark of the same kind just before. Violations are always shown, and commits have their own
/// spacing.
fn repeats_nearby_mark(mark: &Mark, earlier: &[Mark], span_us: u64) -> bool {
    if matches!(mark.kind, MarkKind::Violated | MarkKind::Committed) {
        return false;
    }
    earlier
        .iter()
        .rev()
        .take_while(|other| other.at_us + span_us / MARKS_MAX > mark.at_us)
        .any(|other| other.server == mark.server && other.kind == mark.kind)
}

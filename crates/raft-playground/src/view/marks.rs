//! The marks on the time slider.
//!
//! The slider covers `span_us` of cluster time. To fit at most N marks of a kind, they are kept `span_us / N` apart.

use raft_sim::{Milestone, MilestoneKind};

use crate::model::{Mark, MarkKind};

/// Beyond this many, commits cannot be told apart on the slider.
const COMMIT_MARKS_MAX: u64 = 400;

/// Beyond this many, marks of any other kind cannot be told apart in a lane.
const MARKS_MAX: u64 = 150;

/// Marks for elections, crashes, restarts, violations and committed writes, thinned out so that they can be told apart.
///
/// Every new leader appends a no-op entry. If a commit covers no more entries than there have been elections since the
/// previous commit, it is assumed to hold only no-ops and gets no mark.
pub(super) fn marks(milestones: &[Milestone], span_us: u64) -> Vec<Mark> {
    let mut marks: Vec<Mark> = Vec::new();
    let mut commit_index = 0;
    let mut elections_since_commit = 0;
    let mut next_commit_mark_us = 0;
    for milestone in milestones {
        let at_us = milestone.moment.at.0;
        let kind = match milestone.kind {
            MilestoneKind::Elected(_) => {
                elections_since_commit += 1;
                MarkKind::Elected
            }
            MilestoneKind::Crashed => MarkKind::Crashed,
            MilestoneKind::Started(_) => MarkKind::Restarted,
            MilestoneKind::Violated => MarkKind::Violated,
            MilestoneKind::Committed(index) => {
                let is_write = index.0 > commit_index + elections_since_commit;
                elections_since_commit = 0;
                commit_index = index.0;
                if !is_write || at_us < next_commit_mark_us {
                    continue;
                }
                next_commit_mark_us = at_us + span_us / COMMIT_MARKS_MAX;
                MarkKind::Committed
            }
            MilestoneKind::BeganPreVote(_) | MilestoneKind::BecameCandidate(_) | MilestoneKind::BecameFollower(_) => {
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

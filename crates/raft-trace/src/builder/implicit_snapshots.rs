//! Finds where a follower may have installed a snapshot, in a run that writes `after` and never `snapshot`.
//!
//! `after` keeps the earlier entries, but a snapshot from the leader replaces them. That matters only if they conflict
//! with committed ones. Then they become unknown, so that all else in the run is still judged.

use super::Builder;
use crate::history::{Role, ServerId};
use crate::statement::Stated;

#[derive(Debug)]
pub(super) struct UnsaidSnapshots {
    has_commits: bool,
    /// The highest index that each server has ever committed. Without commit indexes, its highest `after`.
    settled: Vec<u64>,
    /// Whether a leader has left out uncommitted entries: then `after` says where a log changes, not where it begins.
    writes_changes: bool,
}

impl UnsaidSnapshots {
    pub(super) fn new(servers: usize, has_commits: bool) -> UnsaidSnapshots {
        UnsaidSnapshots {
            has_commits,
            settled: vec![0; servers],
            writes_changes: false,
        }
    }
}

impl Builder {
    /// Before a line is carried out, forgets the entries that a snapshot may have replaced in it.
    pub(super) fn allow_for_snapshot(&mut self, server: ServerId, stated: &Stated, line: u32) {
        let Some(unsaid) = &mut self.unsaid else { return };
        let (place, now) = (usize::from(server.0), self.state.server(server));
        let (settled, log) = (unsaid.settled[place], stated.log.unwrap_or_default());
        let reached = stated.commit.or((!unsaid.has_commits).then_some(log.after));
        unsaid.settled[place] = settled.max(reached.unwrap_or(0));
        if stated.role.unwrap_or(now.role) == Role::Leader {
            unsaid.writes_changes |= unsaid.settled.iter().all(|&index| index < log.after);
            return;
        }
        // Logs that agree in an entry agree before it, so the last one that stays decides.
        let last = log.after.min(now.log.last_index());
        let only_appends = unsaid.writes_changes && log.len > 0;
        let Some(mine) = now.log.get(last).filter(|_| last > settled && !only_appends) else {
            return;
        };
        // If clocks disagree, a snapshot can come before the leader's commit, and there is nothing to compare with.
        let is_ahead =
            stated.commit == Some(log.after) && unsaid.settled.iter().filter(|&&index| index >= last).count() == 1;
        let servers = self.state.servers().iter().zip(&unsaid.settled);
        let mut committed = servers.filter_map(|(other, &settled)| other.log.get(last).filter(|_| last <= settled));
        if committed.any(|theirs| !self.history.are_same(mine, theirs)) {
            self.history.unsaid_snapshot_line.get_or_insert(line);
            self.forget_after(server, settled);
        } else if is_ahead {
            self.forget_after(server, settled);
        }
    }
}

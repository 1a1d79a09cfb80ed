//! Finds where a follower may have installed a snapshot, in a run that reports `after` but never `snapshot`.
//!
//! A line's `after` field says that the listed entries follow that index, so the reader keeps the earlier entries. But
//! the follower may instead have installed a leader's snapshot, which replaces the earlier entries.
//!
//! For example, a follower has an uncommitted entry 5 from term 1 and then reports `"after":5`, while the others have
//! committed an entry 5 from term 2. Keeping the old entry would blame a correct server, so the follower's uncommitted
//! entries are marked unknown instead.

use super::Builder;
use crate::history::{Role, ServerId};
use crate::statement::ReportedState;

#[derive(Debug)]
pub(super) struct ImplicitSnapshots {
    /// Whether the run reports commit indexes.
    has_commits: bool,
    /// For each server, the index up to which its log can no longer change: its highest commit index so far, or its
    /// highest `after` in a run without commit indexes.
    settled: Vec<u64>,
    /// Whether a leader has omitted uncommitted entries. If so, `after` marks where a log changes, not where it begins.
    reports_only_changes: bool,
}

impl ImplicitSnapshots {
    pub(super) fn new(servers: usize, has_commits: bool) -> ImplicitSnapshots {
        ImplicitSnapshots {
            has_commits,
            settled: vec![0; servers],
            reports_only_changes: false,
        }
    }
}

impl Builder {
    /// Before a line is applied, forgets the entries that a snapshot in it may have replaced.
    pub(super) fn allow_for_snapshot(&mut self, server: ServerId, reported: &ReportedState, line: u32) {
        let Some(snapshots) = &mut self.implicit_snapshots else {
            return;
        };
        let slot = usize::from(server.0);
        let current = self.state.server(server);
        let settled = snapshots.settled[slot];
        let log = reported.log.unwrap_or_default();

        let fallback = if snapshots.has_commits { 0 } else { log.after };
        snapshots.settled[slot] = settled.max(reported.commit.unwrap_or(fallback));
        if reported.role.unwrap_or(current.role) == Role::Leader {
            snapshots.reports_only_changes |= snapshots.settled.iter().all(|&index| index < log.after);
            return;
        }

        // Logs that match at an entry also match before it (§5.3), so only the last retained entry is compared.
        let last_kept = log.after.min(current.log.last_index());
        let only_appends = snapshots.reports_only_changes && log.len > 0;
        if last_kept <= settled || only_appends {
            return;
        }
        let Some(kept_entry) = current.log.get(last_kept) else {
            return;
        };

        // If clocks disagree, a snapshot can come before the leader's commit, and there is nothing to compare with.
        let is_first_to_settle = || snapshots.settled.iter().filter(|&&index| index >= last_kept).count() == 1;
        let precedes_commit = reported.commit == Some(log.after) && is_first_to_settle();

        // Compare with the servers whose entry at that index can no longer change.
        let servers = self.state.servers().iter().zip(&snapshots.settled);
        let mut committed = servers
            .filter(|&(_, &other_settled)| last_kept <= other_settled)
            .filter_map(|(other, _)| other.log.get(last_kept));
        if committed.any(|theirs| !self.history.are_same(kept_entry, theirs)) {
            self.history.implicit_snapshot_line.get_or_insert(line);
            self.forget_after(server, settled);
        } else if precedes_commit {
            self.forget_after(server, settled);
        }
    }
}

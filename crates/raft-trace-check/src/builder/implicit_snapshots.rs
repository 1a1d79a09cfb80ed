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

/// What the lines so far reveal about which entries a snapshot could still replace.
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

    /// Raises a server's settled index according to a line's `commit` and `after` fields.
    fn advance_settled(&mut self, server: ServerId, commit: Option<u64>, after: u64) {
        let index = match commit {
            Some(commit) => commit,
            None if self.has_commits => return,
            None => after,
        };
        let settled = &mut self.settled[usize::from(server.0)];
        *settled = index.max(*settled);
    }

    /// The number of servers whose entry at `index` can no longer change.
    fn servers_settled_at(&self, index: u64) -> usize {
        self.settled.iter().filter(|&&settled| settled >= index).count()
    }
}

impl Builder {
    /// Before a line is applied, forgets the entries that a snapshot in it may have replaced.
    pub(super) fn allow_for_snapshot(&mut self, server: ServerId, reported: &ReportedState, line: u32) {
        let Some(snapshots) = &mut self.implicit_snapshots else {
            return;
        };
        let current = self.state.server(server);
        // A line without a log counts as having `after` 0, so it forgets nothing.
        let listed = reported.log.unwrap_or_default();
        let settled_before = snapshots.settled[usize::from(server.0)];
        snapshots.advance_settled(server, reported.commit, listed.after);

        // A leader installs no snapshots, but its lines show what `after` means in this run: an entry that nobody has
        // committed cannot have been omitted because of compaction.
        if reported.role.unwrap_or(current.role) == Role::Leader {
            if snapshots.servers_settled_at(listed.after) == 0 {
                snapshots.reports_only_changes = true;
            }
            return;
        }

        // The line would keep the entries up to `last_kept`. That is safe if they are all settled, or if the line is an
        // ordinary append.
        let last_kept = listed.after.min(current.log.last_index());
        let only_appends = snapshots.reports_only_changes && listed.len > 0;
        if last_kept <= settled_before || only_appends {
            return;
        }
        let Some(kept_entry) = current.log.get(last_kept) else {
            return;
        };

        // The first sign of a snapshot is that another server has settled on a different entry. Logs that match at an
        // entry also match before it (§5.3), so only the last one is compared.
        let servers = self.state.servers().iter().zip(&snapshots.settled);
        let has_conflict = servers
            .filter(|&(_, &settled)| last_kept <= settled)
            .filter_map(|(other, _)| other.log.get(last_kept))
            .any(|settled_entry| !self.history.are_same(kept_entry, settled_entry));

        // The second sign is that this follower commits exactly the omitted entries before any other server does. If
        // clocks disagree, a snapshot can come before the leader's commit, and there is nothing to compare with.
        let is_first_to_commit = reported.commit == Some(listed.after) && snapshots.servers_settled_at(last_kept) == 1;

        if has_conflict {
            self.history.implicit_snapshot_line.get_or_insert(line);
        }
        if has_conflict || is_first_to_commit {
            self.forget_after(server, settled_before);
        }
    }
}

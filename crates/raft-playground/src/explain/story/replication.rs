//! Describes entries that are appended, replaced, committed or applied, and changes of configuration, for the story
//! (the page's list of events).
//!
//! A method that takes a `line` gets the generic description of a server's decision, and refines it with the other
//! events of the same simulation step.

use playground_text::{Text, reasons, story};
use raft_core::{Index, NodeId, Payload, Reason, Rule};
use raft_sim::EventKind;

use super::step::StepContext;
use crate::explain::rule_off::missing_joint_rule;
use crate::model::Section::Paper;
use crate::model::StoryKind::{Appended, Committed, Consequence, Notable};
use crate::model::{Story, label};

/// Consecutive log entries, including both ends.
#[derive(Clone, Copy)]
pub(super) struct EntryRange {
    pub(super) first: Index,
    pub(super) last: Index,
}

impl StepContext<'_> {
    /// The line about an entry that a leader has appended.
    pub(super) fn appended_line(&self, id: NodeId, index: Index, line: Story) -> Option<Story> {
        let what = story::appended(id.0, self.entries_name(id, index, index));
        let line = Story { what, ..line }.of_kind(Notable);
        Some(match self.payload(id, index, index)? {
            Payload::NoOp => line.because(reasons::new_leader()).see(Paper("8")).of_kind(Consequence),
            Payload::Configuration(_) if self.joint_before(id).is_some() => {
                line.because(reasons::leaves_joint(index.0)).see(Paper("6"))
            }
            Payload::Configuration(_) => line.because(reasons::members_change(index.0)).see(Paper("6")),
            // A repeated request is in the log twice, and `original` finds its first entry.
            Payload::Command(command) => match label::original(index, |index| self.world().entry(id, index)) {
                Some(first) => line
                    .because(self.why_repeated(command, first))
                    .without(self.if_disabled(Rule::DeduplicateRetries))
                    .see(Paper("8")),
                _ => line.because(reasons::client_wrote(index.0)).of_kind(Appended),
            },
        })
    }

    /// The line about entries that a follower has accepted, after deleting `truncated` entries of its own.
    pub(super) fn accepted_line(
        &self,
        id: NodeId,
        from: NodeId,
        entries: EntryRange,
        truncated: u64,
        line: &Story,
    ) -> Story {
        let (what, why) = self.describe_append(id, from, entries, truncated);
        let mut line = Story { what, why, ..*line };
        if let Some(ms) = self.timeout_after_last_heartbeat_ms(id, from) {
            line = line.and(reasons::entries_restart_timer(ms));
        }
        let is_no_op = matches!(self.payload(id, entries.first, entries.last), Some(Payload::NoOp));
        if truncated > 0 {
            line.of_kind(Notable)
        } else if is_no_op {
            line.of_kind(Consequence)
        } else {
            line
        }
    }

    /// What a follower did with accepted entries, and why.
    fn describe_append(
        &self,
        id: NodeId,
        from: NodeId,
        EntryRange { first, last }: EntryRange,
        truncated: u64,
    ) -> (Text, Option<Text>) {
        let server = id.0;
        let entries = self.entries_name(id, first, last);
        if truncated == 0 {
            return (story::appended(server, entries), self.why_entries_fit(id, from, first));
        }

        let what = match self.deleted_entry_names(id, first, truncated) {
            Some(old) => story::replaced_these(server, old, entries),
            None => story::replaced(server, truncated, entries),
        };
        let conflict = reasons::conflict(from.0);
        let why = if self.world().is_sound() {
            reasons::never_committed(conflict)
        } else {
            conflict
        };
        (what, Some(why))
    }

    /// Why entries that begin at `first` passed a follower's consistency check (§5.3).
    fn why_entries_fit(&self, id: NodeId, from: NodeId, first: Index) -> Option<Text> {
        let previous = first.previous();
        let term = self.world().term_at(id, previous)?;
        Some(if previous == Index(0) {
            reasons::from_first_entry(from.0)
        } else if self.world().is_sound() {
            reasons::previous_matches(from.0, previous.0, term.0)
        } else {
            reasons::has_previous(from.0, previous.0, term.0)
        })
    }

    /// The names of the entries that a server has just deleted, if there are only a few. A write that a client retried
    /// can occur several times but is named only once.
    fn deleted_entry_names(&self, server: NodeId, first: Index, count: u64) -> Option<Vec<Text>> {
        const NAMED_MAX: usize = 3;
        let mut names: Vec<Text> = Vec::new();
        // The deletion has not reached the disk yet, so the old entries can still be read there.
        for index in first.0..first.0 + count {
            let name = story::entry(label::entry_name(self.world().entry_on_disk(server, Index(index))?));
            if !names.contains(&name) {
                names.push(name);
            }
            if names.len() > NAMED_MAX {
                return None;
            }
        }
        (!names.is_empty()).then_some(names)
    }

    /// The line about a leader that has advanced its commit index to `index`.
    pub(super) fn committed_line(&self, id: NodeId, index: Index, line: Story) -> Option<Story> {
        let EntryRange { first, last } = self.applied_range(id)?;
        let is_no_op = matches!(self.payload(id, first, last), Some(Payload::NoOp));
        let what = story::committed(id.0, self.entries_name(id, first, last));
        let kind = if is_no_op { Consequence } else { Committed };
        Some(self.with_commit_reason(id, index, Story { what, kind, ..line }))
    }

    /// The line about a follower that has learned of a commit and applied the entries.
    pub(super) fn commit_learned_line(&self, id: NodeId, line: Story) -> Option<Story> {
        let EntryRange { first, last } = self.applied_range(id)?;
        // The leader's line is enough for no-ops and configurations.
        if let Some(Payload::NoOp | Payload::Configuration(_)) = self.payload(id, first, last) {
            return None;
        }
        let what = story::applied(id.0, self.entries_name(id, first, last));
        let line = Story { what, ..line }.of_kind(Consequence);
        let skips_duplicates = self.world().rules().has(Rule::DeduplicateRetries);
        Some(match label::original(last, |index| self.world().entry(id, index)) {
            Some(original) if first == last && skips_duplicates => line.and(reasons::without_effect(original.0)),
            _ => line,
        })
    }

    /// The first and the last entry that a server applied in this step.
    fn applied_range(&self, server: NodeId) -> Option<EntryRange> {
        let mut applied = self.events.iter().filter_map(|event| match event.kind {
            EventKind::Applied { index, .. } if event.server == Some(server) => Some(index),
            _ => None,
        });
        let first = applied.next()?;
        let last = applied.next_back().unwrap_or(first);
        Some(EntryRange { first, last })
    }

    /// The line about the configuration at `index`, which a server has begun to use.
    pub(super) fn configuration_line(&self, id: NodeId, index: Index, is_joint: bool, line: Story) -> Story {
        let has_installed = self
            .reasons(id)
            .any(|reason| matches!(reason, Reason::SnapshotInstalled { .. }));
        let waits_for_commit = !self.world().rules().has(Rule::ConfigurationWhenAppended);
        if (has_installed || waits_for_commit) && self.configuration_before(id) == self.world().configuration(id) {
            let what = story::kept_configuration(id.0);
            Story {
                what,
                why: None,
                ..line
            }
        } else if self.has_deleted_after(id, index) {
            line.because(reasons::configuration_deleted())
        } else if self.lacks_majority_for(id, index) {
            let what = story::change_is_stuck(id.0);
            let needs_majority = self.world().rules().has(Rule::Majority);
            let why = needs_majority.then(|| reasons::change_needs_majority(index.0));
            Story { what, why, ..line }
        } else if is_joint {
            line.without(missing_joint_rule(self.world().rules()))
        } else {
            line.without(self.if_disabled(Rule::ConfigurationWhenAppended))
        }
    }

    /// Whether a server deleted entries after `index` in this step.
    fn has_deleted_after(&self, server: NodeId, index: Index) -> bool {
        // The replaced entries begin right after `matched - appended`.
        self.reasons(server).any(|reason| match *reason {
            Reason::EntriesAccepted {
                matched,
                appended,
                truncated,
                ..
            } => truncated > 0 && index.0 + appended <= matched.0,
            _ => false,
        })
    }

    /// Whether a server's configuration is the leader's uncommitted entry, and the leader cannot reach a majority.
    fn lacks_majority_for(&self, server: NodeId, index: Index) -> bool {
        let world = self.world();
        let network = self.world().network();
        let Some(leader) = world.leader().and_then(|id| world.node_of(id)) else {
            return false;
        };
        let is_connected = |id| !network.is_cut(leader.id(), id) && !network.is_cut(id, leader.id());
        // A server that is being added starts after this step.
        let can_answer = |id| world.server(id).is_none_or(|server| server.node().is_some()) && is_connected(id);
        leader.commit_index() < index
            && world
                .configuration(server)
                .is_some_and(|known| *known == *leader.configuration())
            && !leader.configuration().is_quorum(leader.settings().rules, can_answer)
    }
}

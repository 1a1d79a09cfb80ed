//! Describes entries that are appended, replaced, committed or applied, and changes of configuration, for the story
//! (the page's list of events).
//!
//! A method that takes a `line` gets the generic description of a server's decision, and refines it with the other
//! events of the same simulation step. A line says `what` happened and `why`: `because` sets the reason, `and` extends
//! it, `see` cites a section of the Raft paper, and `without` blames a rule that the user has switched off.
//!
//! Some reasons rely on Raft's guarantees. They are given only while the world is *sound*: no safety rule has ever been
//! off, and no guarantee has been violated.

use playground_model::Section::Paper;
use playground_model::StoryKind::{Appended, Committed, Consequence, Notable};
use playground_model::rule_off::needs_real_majority;
use playground_model::{Story, label};
use playground_text::{Text, reasons, story};
use raft_core::{Body, Entry, Index, Message, NodeId, Payload, Reason, Rule};
use raft_sim::{EventKind, InFlight, MessageId, Packet, kv};

use super::step::StepContext;

/// Consecutive log entries, including both ends.
#[derive(Clone, Copy)]
pub(super) struct EntryRange {
    pub(super) first: Index,
    pub(super) last: Index,
}

/// What an AppendEntries says beyond the follower's decisions. The world forgets a message as it arrives.
#[derive(Debug)]
pub(super) struct Append {
    id: MessageId,
    leader_commit: Index,
    pub(super) is_heartbeat: bool,
}

impl Append {
    pub(super) fn of(flight: &InFlight) -> Option<Append> {
        let Packet::Raft(Message {
            body: Body::AppendEntries(request),
            ..
        }) = &flight.packet
        else {
            return None;
        };
        Some(Append {
            id: flight.id,
            leader_commit: request.commit,
            is_heartbeat: request.entries.is_empty(),
        })
    }
}

impl StepContext<'_> {
    pub(super) fn arrived_append(&self) -> Option<&Append> {
        let EventKind::Delivered { message, .. } = self.events.first()?.kind else {
            return None;
        };
        self.before.appends.iter().find(|append| append.id == message)
    }

    /// The line about an entry that a leader has appended.
    pub(super) fn appended_line(&self, id: NodeId, index: Index, line: Story) -> Option<Story> {
        let what = story::appended(id.0, self.entries_name(id, index, index));
        let line = Story { what, ..line }.of_kind(Notable);
        Some(match self.payload(id, index, index)? {
            Payload::NoOp => line.because(reasons::new_leader()).see(Paper("8")).of_kind(Consequence),
            // The configuration that follows a joint one completes the membership change.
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
                None => line.because(reasons::client_wrote(index.0)).of_kind(Appended),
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
        let why = match self.retried_writes(id) {
            _ if !self.world().is_sound() => conflict,
            retried if retried.is_empty() => reasons::never_committed(conflict),
            retried => reasons::committed_as_retry(conflict, retried),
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
    pub(super) fn deleted_entry_names(&self, server: NodeId, first: Index, count: u64) -> Option<Vec<Text>> {
        const NAMED_MAX: usize = 3;
        let mut names: Vec<Text> = Vec::new();
        // The deletion has not reached the disk yet, so the old entries can still be read there. That fails if an
        // earlier change to the log is on its way too.
        let writes = self.world().server(server)?.disk().writes();
        if writes
            .filter(|(_, write, _)| write.suffix.is_some() || write.snapshot.is_some())
            .count()
            > 1
        {
            return None;
        }
        for index in first.0..first.0 + count {
            let entry = self.world().entry_on_disk(server, Index(index))?;
            let name = story::entry(label::entry_name(entry));
            if !names.contains(&name) {
                names.push(name);
            } else if !matches!(entry.payload, Payload::Command(_)) {
                // Two no-ops are different entries, so one name would miscount them.
                return None;
            }
            if names.len() > NAMED_MAX {
                return None;
            }
        }
        (!names.is_empty()).then_some(names)
    }

    /// The first of the entries that a server deletes in this step, and their number.
    pub(super) fn deleted_range(&self, server: NodeId) -> Option<(Index, u64)> {
        let replaced = self.reasons(server).find_map(|reason| match *reason {
            Reason::EntriesAccepted {
                matched,
                appended,
                truncated: count @ 1..,
                ..
            } => Some((Index(matched.0 + 1 - appended), count)),
            _ => None,
        });
        replaced.or_else(|| self.discarded_entries(server))
    }

    /// Those of the [named](Self::deleted_entry_names) writes that a server deletes in this step, which another leader
    /// has got again and committed.
    pub(super) fn retried_writes(&self, server: NodeId) -> Vec<Text> {
        let world = self.world();
        let (Some((first, count)), Some(checker)) = (self.deleted_range(server), world.properties()) else {
            return Vec::new();
        };
        let deleted = || (first.0..first.0 + count).filter_map(|index| world.entry_on_disk(server, Index(index)));
        let is_retried = |write: &&Entry<kv::Command>| {
            let mut committed = checker.committed().iter_from(first);
            matches!(write.payload, Payload::Command(_))
                && committed.any(|(_, copy)| copy.payload == write.payload && copy.term != write.term)
        };
        let is_of = |name: &Text, entry: &Entry<kv::Command>| story::entry(label::entry_name(entry)) == *name;
        let mut names = self.deleted_entry_names(server, first, count).unwrap_or_default();
        names.retain(|name| deleted().filter(is_retried).any(|write| is_of(name, write)));
        names
    }

    pub(super) fn has_installed_snapshot(&self, server: NodeId) -> bool {
        self.reasons(server)
            .any(|reason| matches!(reason, Reason::SnapshotInstalled { .. }))
    }

    /// The first of the entries that a server has lost to a snapshot which does not stand for them, and their number.
    pub(super) fn discarded_entries(&self, server: NodeId) -> Option<(Index, u64)> {
        let mut own = self.events.iter().filter(|event| event.server == Some(server));
        own.find_map(|event| match event.kind {
            EventKind::Restored { discarded, .. } => discarded.map(|(first, last)| (first, last.0 + 1 - first.0)),
            _ => None,
        })
    }

    /// The line about a leader that has advanced its commit index to `index`.
    pub(super) fn committed_line(&self, id: NodeId, index: Index, line: Story) -> Option<Story> {
        // A leader can commit twice in one step. The second line then begins where the first one ended.
        let mut first = self.applied_range(id)?.first;
        for reason in self.reasons(id) {
            if let Reason::MajorityMatched { index: earlier, .. } = *reason
                && earlier < index
            {
                first = earlier.next();
            }
        }
        let is_no_op = matches!(self.payload(id, first, index), Some(Payload::NoOp));
        let what = story::committed(id.0, self.entries_name(id, first, index));
        let kind = if is_no_op { Consequence } else { Committed };
        Some(self.with_commit_reason(id, index, Story { what, kind, ..line }))
    }

    /// The line about a follower that has learned of a commit and applied the entries.
    pub(super) fn commit_learned_line(&self, id: NodeId, from: NodeId, line: Story) -> Option<Story> {
        let EntryRange { first, last } = self.applied_range(id)?;
        // The leader's line is enough for no-ops and configurations.
        if let Some(Payload::NoOp | Payload::Configuration(_)) = self.payload(id, first, last) {
            return None;
        }
        // "Applied x=1" would say that the write took effect.
        let entries = if self.has_written_value(id) {
            self.entries_name(id, first, last)
        } else {
            label::entries_name(None, first, last)
        };
        let what = story::applied(id.0, entries);
        let mut line = Story { what, ..line }.of_kind(Consequence);
        if let Some(&Append { leader_commit, .. }) = self.arrived_append()
            && line.missing_rule.is_none()
        {
            line = line.because(if leader_commit > last {
                reasons::commit_capped(from.0, leader_commit.0, last.0)
            } else {
                reasons::leader_committed(from.0, last.0)
            });
        }

        // If the only applied entry repeats an earlier write, say that it had no effect.
        if first == last
            && self.world().rules().has(Rule::DeduplicateRetries)
            && let Some(original) = label::original(last, |index| self.world().entry(id, index))
        {
            return Some(line.and(reasons::without_effect(original.0)));
        }
        Some(line)
    }

    /// Whether a write took effect on a server in this step.
    pub(super) fn has_written_value(&self, server: NodeId) -> bool {
        let mut events = self.events.iter().filter(|event| event.server == Some(server));
        events.any(|event| matches!(event.kind, EventKind::Applied { took_effect: true, .. }))
    }

    /// The first and the last entry that a server applied in this step.
    pub(super) fn applied_range(&self, server: NodeId) -> Option<EntryRange> {
        let mut applied = self.events.iter().filter_map(|event| match event.kind {
            EventKind::Applied { index, .. } if event.server == Some(server) => Some(index),
            _ => None,
        });
        let first = applied.next()?;
        let last = applied.next_back().unwrap_or(first);
        Some(EntryRange { first, last })
    }

    /// The line about the configuration at `index`, which a server has begun to use.
    pub(super) fn configuration_line(&self, id: NodeId, index: Index, line: Story) -> Story {
        // A server can report the configuration that it already had, if it takes the configuration from a snapshot or,
        // with a rule off, only from committed entries.
        let waits_for_commit = !self.world().rules().has(Rule::ConfigurationWhenAppended);
        let may_be_unchanged = self.has_installed_snapshot(id) || waits_for_commit;
        if may_be_unchanged && self.configuration_before(id) == self.world().configuration(id) {
            let what = story::kept_configuration(id.0);
            return Story {
                what,
                why: None,
                ..line
            };
        }

        // The server has reverted to this configuration, because a newer one was deleted from its log.
        if self.has_deleted_after(id, index) {
            return line.because(reasons::configuration_deleted());
        }

        // The change has begun but cannot be committed.
        if self.lacks_majority_for(id, index) {
            let what = story::change_is_stuck(id.0);
            let needs_majority = self
                .world()
                .configuration(id)
                .is_some_and(|members| needs_real_majority(members, self.world().rules()));
            let why = needs_majority.then(|| reasons::change_needs_majority(index.0));
            return Story { what, why, ..line };
        }

        // The generic reason says that a configuration applies as soon as it is in the log.
        if waits_for_commit {
            return Story { why: None, ..line };
        }
        line
    }

    /// Whether a server deleted entries after `index` in this step.
    fn has_deleted_after(&self, server: NodeId, index: Index) -> bool {
        // The server has appended `appended` entries, ending at index `matched`. So it kept its old entries up to
        // `matched - appended`, and `index` must be one of those.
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
        // A server that does not exist yet counts as running: it is being added, and starts after this step.
        let is_running = |id| world.server(id).is_none_or(|server| server.node().is_some());
        // A server that has stored the entry may have acknowledged it before it became unreachable.
        let term = leader.log().term_at(index).unwrap_or_default();
        let may_acknowledge = |id| (is_running(id) && is_connected(id)) || world.has_on_disk(id, index, term);
        leader.commit_index() < index
            && world
                .configuration(server)
                .is_some_and(|known| *known == *leader.configuration())
            && !leader
                .configuration()
                .is_quorum(leader.settings().rules, may_acknowledge)
    }
}

//! Changes to the persistent state, the writes that store them, and what happens once a write is durable.
//!
//! A change takes three steps. `set_hard_state` and `replace_log_after` make it in memory and note it in
//! `pending_write`. Their caller must then call `persist_changes`, which issues the noted changes to the host as a
//! numbered write. Later, the host reports that the write is durable, which leads to `handle_persisted`.

use super::{ConfigurationEntry, Node};
use crate::role::Role;
use crate::{Command, Entries, HardState, Index, Instant, NodeId, Payload, Rule, Seq, Sink, Suffix, Write};

impl<C: Command> Node<C> {
    pub(super) fn set_hard_state(&mut self, hard_state: HardState) {
        // A new term's leader sends a different snapshot, so discard the incoming one. A removed server keeps it,
        // because it accepts snapshots from any term.
        if hard_state.current_term != self.hard_state.current_term && !self.accepts_removal() {
            self.incoming_snapshot = None;
        }
        self.hard_state = hard_state;

        // With the rule off, a vote for another server is left out of the write.
        let is_own = |&id: &NodeId| id == self.id;
        let persists_vote = self.rule(Rule::PersistVote);
        self.pending_write.hard_state = Some(HardState {
            voted_for: hard_state.voted_for.filter(|id| persists_vote || is_own(id)),
            ..hard_state
        });
    }

    /// Replaces everything after `last` with these entries. If that removes a configuration, the previous one takes
    /// effect again (§6).
    pub(super) fn replace_log_after(&mut self, last: Index, entries: Entries<C>) {
        assert!(
            self.pending_write.suffix.is_none(),
            "a write can replace the end of the log only once"
        );

        let first_index = last.next();
        if last < self.log.last_index() {
            self.truncate_log_after(last);
        }
        if let [entry] = &*entries {
            self.log.append(entry.clone());
        } else {
            self.log.append_all(entries.iter().cloned());
        }

        for (entry, index) in entries.iter().zip(first_index.0..) {
            if let Payload::Configuration(configuration) = &entry.payload {
                self.configurations.push(ConfigurationEntry {
                    index: Index(index),
                    configuration: configuration.clone(),
                });
            }
        }
        self.pending_write.suffix = Some(Suffix { first_index, entries });
    }

    fn truncate_log_after(&mut self, last: Index) {
        self.log.truncate_after(last);
        let kept = self.configurations.partition_point(|entry| entry.index <= last);
        // The first configuration is the snapshot's, which always remains.
        self.configurations.truncate(kept.max(1));
    }

    /// Issues a write with all pending changes, if there are any. Returns the latest write issued: a promise made now
    /// depends on it and on all writes before it, even if nothing new had to be written.
    pub(super) fn persist_changes(&mut self, effects: &mut impl Sink<C>) -> Seq {
        if self.pending_write.hard_state.is_some() || self.pending_write.snapshot.is_some() {
            return self.issue_changes(effects);
        }

        // Most writes hold only entries.
        let Some(Suffix { first_index, .. }) = self.pending_write.suffix else {
            return self.durability.issued();
        };
        let seq = self.durability.issue(Some((first_index, self.log.last_index())));
        let suffix = self.pending_write.suffix.take();
        effects.persist(
            seq,
            Write {
                hard_state: None,
                snapshot: None,
                suffix,
            },
        );
        seq
    }

    /// Issues the pending changes and returns the write to wait for.
    fn issue_changes(&mut self, effects: &mut impl Sink<C>) -> Seq {
        // One write holds the term and the entries that came with it. If a crash could separate them, a server might
        // restart with entries from a term that it has not seen (figure 2: "updated on stable storage before
        // responding").
        if !self.rule(Rule::WriteTermWithEntries) && self.pending_write.suffix.is_some() {
            let late = self.pending_write.hard_state.take();
            // With the rule off, the term gets a second write, which the reply does not wait for.
            let awaited = self.issue_write(effects);
            if late.is_some() {
                self.pending_write.hard_state = late;
                self.issue_write(effects);
            }
            return awaited;
        }
        self.issue_write(effects)
    }

    /// Issues the pending changes as one write.
    fn issue_write(&mut self, effects: &mut impl Sink<C>) -> Seq {
        let first = self.pending_write.suffix.as_ref().map(|suffix| suffix.first_index);
        let entries = first.map(|first| (first, self.log.last_index()));
        let seq = self.durability.issue(entries);
        if self.pending_write.hard_state.is_some() {
            self.durability.record_hard_state();
        }
        effects.persist(seq, core::mem::take(&mut self.pending_write));
        seq
    }

    /// Handles a write that has become durable. A candidate may now count its own vote, and a leader its own copy of an
    /// entry.
    pub(super) fn handle_persisted(&mut self, now: Instant, seq: Seq, effects: &mut impl Sink<C>) {
        assert!(
            seq <= self.durability.issued(),
            "the host confirmed write {seq}, but the latest one issued is {}",
            self.durability.issued()
        );
        self.durability.persisted(seq);
        match self.role {
            Role::Follower(_) | Role::PreCandidate(_) => {}
            Role::Candidate(_) => self.count_own_vote(now, effects),
            Role::Leader(_) => self.maybe_commit(now, effects),
        }
    }

    /// Advances the commit index and passes the newly committed entries to the state machine, in order (§5.3).
    pub(super) fn commit_to(&mut self, index: Index, effects: &mut impl Sink<C>) {
        assert!(self.commit_index < index, "the commit index must rise");
        assert!(
            index <= self.log.last_index(),
            "the new commit index is beyond the end of the log"
        );

        let mut next = self.commit_index.next().max(self.log.first_index());
        for entries in self.log.slices(next, index) {
            for entry in entries {
                effects.apply(next, entry);
                next.0 += 1;
            }
        }
        self.commit_index = index;
        // An incoming snapshot is useless once all its entries are committed here.
        self.incoming_snapshot.take_if(|incoming| incoming.last.index <= index);
    }
}

//! Carries out the effects that a node returns: the only place where they change the world.
//!
//! Effects are reported as events, after which the properties that they could violate are checked. Throughout, `pos` is
//! the server's position in `World::servers`, and `cause` is the event for which its node was called.

use std::sync::Arc;

use raft_core::session::Outcome;
use raft_core::{Effect, Effects, Entry, Index, Message, MissingRules, Payload, Reason, Seq, Snapshot, Write};

use super::nodes::{Leadership, leadership};
use super::{InputCause, World};
use crate::event_queue::Scheduled;
use crate::server::HeldMessage;
use crate::{EventId, EventKind, Observer, Properties, RetryReason, kv};

impl World {
    /// Carries out the effects of one call, in order. `led_before` is the [`leadership`] of the node before the call.
    /// `missing` says which switched-off rule, if any, would have changed each effect.
    pub(super) fn interpret(
        &mut self,
        pos: usize,
        effects: &mut Effects<kv::Command>,
        missing: &MissingRules<kv::Command>,
        led_before: Option<Leadership>,
        cause: InputCause,
        observer: &mut dyn Observer,
    ) {
        let server = Some(self.servers[pos].id());
        let caused_by = Some(cause.event);
        for effect in effects.drain() {
            // `emit` attaches the rule to the next event.
            self.missing_rule = missing.of(&effect);
            match effect {
                Effect::Persist { seq, write } => self.persist(pos, seq, write, led_before, cause.event, observer),
                Effect::Send { message, after } => self.send_after(pos, message, after, cause.event, observer),
                Effect::Apply { index, entry } => self.apply(pos, index, &entry, cause.event, observer),
                Effect::Restore { snapshot } => self.restore(pos, &snapshot, cause, observer),
                Effect::Proposed { index, term } => {
                    self.emit(caused_by, server, EventKind::Proposed { index, term }, observer);
                    self.await_write(pos, index, term, cause.request);
                }
                Effect::Refused { why } => {
                    let refused = self.emit(caused_by, server, EventKind::Refused { why }, observer);
                    if let Some((client, serial)) = cause.request {
                        self.reply(pos, client, serial, Err(RetryReason::Refused(why)), refused, observer);
                    }
                }
                Effect::ReadReady { id, index } => {
                    let ready = self.emit(caused_by, server, EventKind::ReadReady { id, index }, observer);
                    self.answer_read(pos, id, Ok(()), ready, observer);
                }
                Effect::ReadRefused { id, why } => {
                    let refused = self.emit(caused_by, server, EventKind::ReadRefused { id, why }, observer);
                    self.answer_read(pos, id, Err(why), refused, observer);
                }
                Effect::Because(reason) => self.record_decision(pos, reason, cause.event, observer),
            }
        }
        self.reason = None;

        // If the leader has just stepped down, the clients that are waiting on its writes may need to retry.
        if led_before.is_some() {
            self.release_writers(pos, cause.event, observer);
        }
    }

    /// Emits a node's decision, which becomes the reason for the events that follow it.
    fn record_decision(&mut self, pos: usize, reason: Reason, cause: EventId, observer: &mut dyn Observer) {
        let id = self.servers[pos].id();
        // A decision is its own reason, so this is the ID that the event is about to get.
        self.reason = Some(EventId(self.events + 1));
        let decided = self.emit(Some(cause), Some(id), EventKind::Because(reason), observer);

        if let Reason::Elected { .. } | Reason::LeaderHeard { .. } = reason
            && let Some(running) = &mut self.servers[pos].running
        {
            running.has_known_leader = true;
        }
        if let Reason::Elected { votes, .. } = reason {
            self.servers[pos].record_victory(votes, self.settings.rules);
            self.check_properties(decided, observer, |properties, servers, found| {
                properties.leader_elected(&servers[pos], decided, found);
            });
        }
    }

    /// Starts a disk write.
    fn persist(
        &mut self,
        pos: usize,
        seq: Seq,
        write: Write<kv::Command>,
        led_before: Option<Leadership>,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let id = self.servers[pos].id();
        // The first and the last index that are written, if the write changes the log.
        let entries = write.suffix.as_ref().map(|suffix| {
            let last = suffix.first_index.0 + suffix.entries.len() as u64 - 1;
            (suffix.first_index, Index(last))
        });
        let issued_by = self.emit(Some(cause), Some(id), EventKind::WriteIssued { seq, entries }, observer);

        // Schedule the write's completion after a random time.
        let server = &mut self.servers[pos];
        let disk = &server.disk.config;
        let takes_us = self.random.between(disk.write_us_min, disk.write_us_max);
        let done_at = server.disk.issue(seq, write, self.now.after_us(takes_us));
        let done = Scheduled::WriteDone {
            server: id,
            incarnation: server.incarnation,
            seq,
            issued_by,
        };
        self.queue.schedule(done_at, done);

        if let Some((first, _)) = entries {
            self.check_log_write(pos, first, led_before, issued_by, observer);
        }
    }

    /// Checks Leader Append-Only and Log Matching after a server has written its log from index `first` on.
    fn check_log_write(
        &mut self,
        pos: usize,
        first: Index,
        led_before: Option<Leadership>,
        issued_by: EventId,
        observer: &mut dyn Observer,
    ) {
        self.check_properties(issued_by, observer, |_, servers, found| {
            // A leader that stepped down in this call may overwrite its entries.
            let leads_now = servers[pos].node().and_then(leadership);
            if let (Some(before), Some(after)) = (led_before, leads_now)
                && before.term == after.term
            {
                Properties::leader_wrote(&servers[pos], first, before.last_index, found);
            }
            Properties::log_changed(servers, pos, first, found);
        });
    }

    /// Sends a message as soon as the write `after` is durable.
    fn send_after(
        &mut self,
        pos: usize,
        message: Message<kv::Command>,
        after: Seq,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let server = &mut self.servers[pos];
        if server.disk.is_durable(after) {
            self.send(message, cause, observer);
        } else {
            let running = server.running.as_mut().expect("only a running node sends");
            running.held.push(HeldMessage {
                after,
                reason: self.reason,
                message: Arc::new(message),
            });
        }
    }

    /// Applies a committed entry to the state machine, and answers the client that is waiting for it.
    fn apply(
        &mut self,
        pos: usize,
        index: Index,
        entry: &Entry<kv::Command>,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let id = self.servers[pos].id();
        let rules = self.settings.rules;
        let running = self.servers[pos].running.as_mut().expect("only a running node applies");
        let outcome = match &entry.payload {
            Payload::Command(command) => Some(running.state.apply(rules, command)),
            Payload::NoOp | Payload::Configuration(_) => None,
        };

        // The first server to apply an entry updates the world's record of the committed state.
        if index > self.applied_max {
            self.applied_max = index;
            match &entry.payload {
                Payload::Configuration(configuration) => self.committed_configuration = configuration.clone(),
                Payload::Command(command) => {
                    let key = command.write.key();
                    if let Some(value) = running.state.get(key) {
                        self.latest_values.insert(key.clone(), value.clone());
                    }
                    if outcome == Some(Outcome::Done(kv::Answer::NotAsExpected)) {
                        self.failed_writes.add(index, entry.term);
                    }
                }
                Payload::NoOp => (),
            }
        }

        let term = entry.term;
        let took_effect = outcome == Some(Outcome::Done(kv::Answer::Written));
        let kind = EventKind::Applied {
            index,
            term,
            took_effect,
        };
        let applied = self.emit(Some(cause), Some(id), kind, observer);
        self.check_properties(applied, observer, |properties, servers, found| {
            properties.entry_applied(&servers[pos], index, entry, applied, found);
        });

        let answer = match outcome {
            Some(Outcome::Done(answer) | Outcome::Repeated(answer)) => Some(answer),
            // The client has made a later call since, so it already has the answer to this one.
            Some(Outcome::Stale) | None => None,
        };
        self.answer_write(pos, index, term, answer.as_ref(), applied, observer);
    }

    /// Restores the state machine from a snapshot.
    fn restore(&mut self, pos: usize, snapshot: &Snapshot, cause: InputCause, observer: &mut dyn Observer) {
        let id = self.servers[pos].id();
        let running = self.servers[pos]
            .running
            .as_mut()
            .expect("only a running node restores");
        running.state = kv::Store::restore(&snapshot.data);
        let last = snapshot.last;
        // A log that has the snapshot's last entry keeps the entries after it.
        let discarded = cause
            .outside_snapshot
            .filter(|&(first, _)| running.node.log().get(first).is_none());

        // A snapshot does not say whether the pending writes at its indexes were applied. Old recordings run without
        // `former_leaders_answer`: those writes are then forgotten, and their clients time out and retry.
        if !self.config.former_leaders_answer {
            running.writes.retain(|write| write.index > last.index);
        }

        self.applied_max = self.applied_max.max(last.index);
        let restored = self.emit(
            Some(cause.event),
            Some(id),
            EventKind::Restored { last, discarded },
            observer,
        );
        self.check_properties(restored, observer, |properties, servers, found| {
            properties.snapshot_installed(restored);
            // The snapshot may have replaced the whole log.
            Properties::log_changed(servers, pos, Index(1), found);
        });
    }
}

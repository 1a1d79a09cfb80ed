//! The invariants of a single server, which are checked after every call to its node.
//!
//! Some hold only with all rules on, and some only in an *honest* cluster, where no message has been forged. A
//! *promise* is a granted vote or an acknowledgement of entries, which must survive a crash once it has been sent.

use std::collections::BTreeMap;

use raft_core::{Body, Effect, Message, Refusal, Role, Seq};

use super::observed::State;
use super::world::World;

impl World {
    /// Sends a message. Everything that it promises must be on the disk by now.
    pub(super) fn send(&mut self, server: usize, message: Message<String>) {
        let disk = self.servers[server].disk();
        let durable_term = disk.hard_state.current_term;
        if self.has_all_rules && is_promise(&message) {
            assert!(
                durable_term >= message.term,
                "a promise was sent before its term was durable"
            );
        }
        if let Body::AppendEntriesReply { match_index, .. } = message.body
            && self.has_all_rules
            && self.is_honest
            && durable_term == message.term
        {
            assert!(
                match_index <= disk.log.last_index(),
                "an acknowledged entry is not on the disk"
            );
        }
        if self.has_all_rules && message.body == (Body::RequestVoteReply { granted: true }) {
            self.observed[server].vote(message.term, message.to);
        }
        self.network.push(message);
    }

    /// Checks what must hold after every call.
    pub(super) fn check(&mut self, server: usize, effects: &[Effect<String>]) {
        self.check_effects(server, effects);

        let node = self.servers[server].node().expect("a crashed server restarts at once");
        let observed = &mut self.observed[server];
        assert!(node.current_term() >= observed.term, "the term decreased");
        observed.term = node.current_term();
        assert_eq!(
            node.commit_index(),
            observed.state.applied,
            "exactly the committed entries must be applied"
        );

        if self.has_all_rules {
            self.check_log(server);
            self.check_leadership(server);
        }
    }

    /// The log must keep every applied entry, and everything up to the durable index must be on the disk.
    fn check_log(&self, server: usize) {
        let node = self.node(server);
        let disk = self.servers[server].disk();
        let base = node.log().base().index;
        let last = node.log().last_index();
        assert!(node.commit_index() <= last, "a committed entry is not in the log");
        for (index, entry) in self.observed[server].applied.range(base.next()..) {
            assert_eq!(node.log().get(*index), Some(entry), "a committed entry changed");
        }

        for (index, entry) in disk.log.iter_from(base.next()) {
            assert!(
                index > node.durable_index() || node.log().get(index) == Some(entry),
                "the durable index is above what is on the disk"
            );
        }
        assert!(
            node.durable_index() <= disk.log.last_index(),
            "the durable index is above what is on the disk"
        );
    }

    /// Records whether the server leads. A leader's term must be durable, and its own vote counts like any other.
    fn check_leadership(&mut self, server: usize) {
        let node = self.servers[server].node().expect("a crashed server restarts at once");
        let disk = self.servers[server].disk();
        let observed = &mut self.observed[server];

        let leads = matches!(node.role(), Role::Leader(_)).then_some(node.current_term());
        if let Some(term) = leads {
            assert!(disk.hard_state.current_term >= term, "the leader's term is not durable");
            // In a two-stage election, the leader may have voted for another candidate.
            if node.voted_for() == Some(node.id()) {
                observed.vote(term, node.id());
            }
        }
        observed.leads = leads;
    }

    /// Checks the effects of one call, and sends the messages that need not wait.
    fn check_effects(&mut self, server: usize, effects: &[Effect<String>]) {
        let id = self.node(server).id();
        for effect in effects {
            let observed = &mut self.observed[server];
            match effect {
                Effect::Persist { seq, write } => {
                    assert_eq!(*seq, observed.issued.next(), "writes are numbered in order");
                    assert!(!write.is_empty(), "an empty write");
                    observed.issued = *seq;
                }
                Effect::Send { message, after } => {
                    self.check_outgoing(server, message, *after);
                    if self.servers[server].is_durable(*after) {
                        self.send(server, message.clone());
                    }
                }
                Effect::Apply { index, entry } => {
                    observed.state.apply(*index, entry);
                    observed.states.insert(*index, observed.state);
                    observed.applied.insert(*index, entry.clone());
                }
                Effect::Restore { snapshot } => {
                    assert!(
                        snapshot.last.index > observed.state.applied,
                        "a snapshot that is older than the state machine"
                    );
                    observed.state = State::restore(snapshot);
                    observed.states = BTreeMap::from([(observed.state.applied, observed.state)]);
                    observed.applied.clear();
                }
                Effect::ReadReady { id, index } => {
                    assert!(
                        *index <= observed.state.applied,
                        "the state machine has not applied the entries that the read must see"
                    );
                    if let Some(committed_before) = self.pending_reads.remove(id)
                        && self.has_all_rules
                        && self.is_honest
                    {
                        assert!(
                            *index >= committed_before,
                            "a read missed an entry committed before it arrived"
                        );
                    }
                }
                Effect::ReadRefused { id, .. } => {
                    self.pending_reads.remove(id);
                }
                Effect::Proposed { index, term } => {
                    let node = self.servers[server].node().expect("the server has just answered");
                    assert_eq!(
                        node.log().term_at(*index),
                        Some(*term),
                        "a proposal is not at its reported index and term"
                    );
                }
                Effect::Refused { why } => {
                    let redirect_to_self = Refusal::NotLeader { leader: Some(id) };
                    assert_ne!(
                        *why, redirect_to_self,
                        "the leader refused a request because it is not the leader"
                    );
                }
                Effect::Because(_) => {}
            }
        }
    }

    /// Checks a message that the node wants sent once the write `after` is durable.
    fn check_outgoing(&self, server: usize, message: &Message<String>, after: Seq) {
        let id = self.node(server).id();
        let observed = &self.observed[server];
        assert!(
            after <= observed.issued,
            "a message waits for a write that has not been issued"
        );
        assert!(
            message.from == id && message.to != id,
            "a message with a wrong sender or receiver"
        );

        let is_durable = match message.body {
            // A reply may leave before pending writes are durable if it does not depend on them.
            Body::AppendEntriesReply { match_index, .. } => match_index <= self.node(server).durable_index(),
            _ => false,
        };
        let must_wait = self.has_all_rules && is_promise(message) && !is_durable;
        assert!(
            !must_wait || after == observed.issued,
            "a promise does not wait for every write that it depends on"
        );
        assert!(
            !self.has_all_rules || !self.is_honest || message.is_valid(),
            "a correct server sent an invalid message"
        );
    }
}

/// Whether other servers rely on this message. It may depend on any earlier write.
fn is_promise(message: &Message<String>) -> bool {
    matches!(
        message.body,
        Body::RequestVoteReply { granted: true } | Body::AppendEntriesReply { .. }
    )
}

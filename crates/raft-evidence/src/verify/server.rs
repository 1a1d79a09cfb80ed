//! A server of the model: the real node, its disk, its writes in progress, and the messages that wait for one of them.
//!
//! The clock of the host is at the end of time. All deadlines are there, too ([`Instant::after_us`] goes no further),
//! so a timer is either not armed or due. [`ModelServer::tick`] lets it expire whenever the checker chooses, and states
//! do not differ in when a timer was set.

use std::collections::VecDeque;

use raft_core::{Effect, Effects, Input, Instant, MissingRules, Node, NodeId, Seq, Settings, Stable, Write};

use super::fingerprint::Fingerprinted;
use super::network::Envelope;

const END_OF_TIME: Instant = Instant(u64::MAX);

/// A server. It is always up: a server that is down receives nothing, which is also a possible interleaving of one that
/// is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ModelServer {
    pub(super) node: Node<u64>,
    /// What survives a crash.
    pub(super) disk: Stable<u64>,
    /// The writes in progress, oldest first. They are numbered from the last durable one, so the first is number 1.
    pub(super) writes: VecDeque<Write<u64>>,
    /// Messages that must not leave before a write is durable, each with the number of that write.
    held: Vec<(Seq, Envelope)>,
}

/// The results of a call that affect more than the server itself.
pub(super) struct CallContext<'a> {
    /// Converts a message into the short form that states hold.
    pub(super) envelope: &'a dyn Fn(raft_core::Message<u64>) -> Envelope,
    /// The messages that the server sends now.
    pub(super) outgoing: Vec<Envelope>,
    /// Collects the switched-off rules that affected each call, to explain a counterexample.
    pub(super) missing_rules: Option<&'a mut Vec<MissingRules<u64>>>,
    /// Receives all effects except writes and messages, in order.
    pub(super) observe: &'a mut dyn FnMut(&Node<u64>, Effect<u64>),
}

impl ModelServer {
    /// Starts a server, for the first time or after a crash.
    pub(super) fn start(id: NodeId, settings: Settings, disk: Stable<u64>) -> ModelServer {
        let mut node = Node::new(id, settings, disk.clone(), 0);
        // The first call tells the node the time. Reporting that nothing has become durable has no other effect.
        let nothing = Input::Persisted { seq: Seq(0) };
        let mut effects = Effects::new();
        node.step(END_OF_TIME, nothing, &mut effects);
        assert!(effects.is_empty(), "nothing is due when a server starts");
        node.normalize();
        ModelServer {
            node,
            disk,
            writes: VecDeque::new(),
            held: Vec::new(),
        }
    }

    /// The server after a crash. The oldest `written` writes are on disk, although the node was never told; the others
    /// are lost, with the messages that waited for them.
    pub(super) fn crash(&self, written: usize) -> ModelServer {
        let mut disk = self.disk.clone();
        for write in self.writes.iter().take(written) {
            disk.write(write.clone());
        }
        ModelServer::start(self.node.id(), self.node.settings().clone(), disk)
    }

    /// Lets the next timer expire.
    pub(super) fn tick(&mut self, context: &mut CallContext<'_>) {
        self.call(context, None);
    }

    pub(super) fn step(&mut self, input: Input<u64>, context: &mut CallContext<'_>) {
        self.call(context, Some(input));
    }

    /// Makes the oldest write in progress durable.
    pub(super) fn persist(&mut self, context: &mut CallContext<'_>) {
        if let Some(write) = self.writes.pop_front() {
            self.disk.write(write);
            self.step(Input::Persisted { seq: Seq(1) }, context);
        }
    }

    /// Gives the node an input, or lets its timer expire if there is none, and carries out the effects.
    fn call(&mut self, context: &mut CallContext<'_>, input: Option<Input<u64>>) {
        let mut effects = Effects::new();
        if let Some(missing) = &mut context.missing_rules {
            missing.push(self.node.missing_rules(END_OF_TIME, input.as_ref()));
        }
        match input {
            Some(input) => self.node.step(END_OF_TIME, input, &mut effects),
            None => self.node.tick(END_OF_TIME, &mut effects),
        }

        for effect in effects.drain() {
            match effect {
                Effect::Persist { write, .. } => self.writes.push_back(write),
                Effect::Send { message, after } => self.held.push((after, (context.envelope)(message))),
                effect => (context.observe)(&self.node, effect),
            }
        }

        // Renumber the writes from the last durable one, so that states do not differ in how many writes came before. A
        // message that now waits for write 0 can leave.
        let shift = self.node.normalize();
        for (after, _) in &mut self.held {
            after.0 = after.0.saturating_sub(shift.0);
        }
        let outgoing = self.held.extract_if(.., |(after, _)| *after == Seq(0));
        context.outgoing.extend(outgoing.map(|(_, message)| message));

        // A message that is sent again needs to wait only for the earlier write.
        self.held.sort_unstable_by_key(|&(after, message)| (message, after));
        self.held.dedup_by_key(|(_, message)| *message);
    }
}

/// Shared between all states in which the server is unchanged.
pub(super) type SharedServer = Fingerprinted<ModelServer>;

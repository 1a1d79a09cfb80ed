//! A server as its host runs it: the node, its clock, its disk, its pending writes, and the messages that wait for a
//! write.
//!
//! It does what the crate's documentation asks of a host, one step at a time. The caller decides where messages go, and
//! when.

use std::collections::VecDeque;

use raft_core::{
    Configuration, Effect, Effects, HardState, Input, Instant, Message, MissingRules, Node, NodeId, Rule, Seq,
    Settings, Stable, Write,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Server {
    id: NodeId,
    settings: Settings,
    /// `None` while the server is down.
    node: Option<Node<String>>,
    /// The time on the server's own clock.
    now: Instant,
    /// What survives a crash.
    disk: Stable<String>,
    /// Pending writes, oldest first.
    writes: VecDeque<(Seq, Write<String>)>,
    /// The latest durable write since the last start, or `Seq(0)` if there is none.
    durable: Seq,
    /// Unsent messages, each with the write that must be durable first.
    held: Vec<(Seq, Message<String>)>,
    /// How often the server has started. Each start uses a different seed.
    starts: u64,
    /// The disabled rules that affected the latest call.
    pub(crate) missing_rules: MissingRules<String>,
}

/// The result of making writes durable.
pub(crate) struct Persisted {
    /// The latest durable write.
    pub(crate) seq: Seq,
    /// The messages that waited for these writes.
    pub(crate) released: Vec<Message<String>>,
    /// What the node did when it learned that the writes are durable.
    pub(crate) effects: Vec<Effect<String>>,
}

impl Server {
    /// Starts a server for the first time.
    pub(crate) fn new(id: NodeId, settings: Settings, configuration: Configuration) -> Server {
        Server::with_disk(id, settings, Stable::new(configuration))
    }

    /// Starts a server with this disk.
    pub(crate) fn with_disk(id: NodeId, settings: Settings, disk: Stable<String>) -> Server {
        let mut server = Server {
            id,
            settings,
            node: None,
            now: Instant(0),
            disk,
            writes: VecDeque::new(),
            durable: Seq(0),
            held: Vec::new(),
            starts: 0,
            missing_rules: MissingRules::NONE,
        };
        server.start();
        server
    }

    /// `None` while the server is down.
    pub(crate) fn node(&self) -> Option<&Node<String>> {
        self.node.as_ref()
    }

    pub(crate) fn disk(&self) -> &Stable<String> {
        &self.disk
    }

    pub(crate) fn now(&self) -> Instant {
        self.now
    }

    /// The number of pending writes.
    pub(crate) fn writes(&self) -> usize {
        self.writes.len()
    }

    /// Whether a message that waits for this write may be sent.
    pub(crate) fn is_durable(&self, seq: Seq) -> bool {
        seq <= self.durable
    }

    /// Starts the server if it is down, with its clock at zero.
    pub(crate) fn start(&mut self) {
        if self.node.is_none() {
            self.starts += 1;
            self.now = Instant(0);
            let seed = self.id.0.wrapping_mul(1_000).wrapping_add(self.starts);
            self.node = Some(Node::new(self.id, self.settings.clone(), self.disk.clone(), seed));
            let effects = self.tick_at(self.now);
            assert!(effects.is_empty(), "a server has no expired timer when it starts");
        }
    }

    /// Crashes the server. The oldest `written` pending writes still reach the disk, without a confirmation. All others
    /// are lost, and so are the messages that waited.
    pub(crate) fn crash(&mut self, written: usize) {
        for _ in 0..written {
            self.write_oldest();
        }
        self.node = None;
        self.writes.clear();
        self.held.clear();
        self.durable = Seq(0);
    }

    /// Moves the server's clock and ticks the node.
    pub(crate) fn tick_at(&mut self, now: Instant) -> Vec<Effect<String>> {
        self.now = self.now.max(now);
        let effects = self.call(None);
        let deadline = self.node().and_then(Node::next_deadline);
        assert!(
            // At the highest possible time all deadlines are equal.
            deadline.is_none_or(|deadline| deadline > self.now || deadline == Instant(u64::MAX)),
            "a host that waits for the next deadline would never stop calling"
        );
        effects
    }

    pub(crate) fn step(&mut self, input: Input<String>) -> Vec<Effect<String>> {
        self.call(Some(input))
    }

    /// Makes the oldest `count` pending writes durable, or as many as there are. Returns `None` if there are none.
    pub(crate) fn persist(&mut self, count: usize) -> Option<Persisted> {
        let seq = (0..count).map_while(|_| self.write_oldest()).last()?;
        let released = self.held.extract_if(.., |(after, _)| *after <= seq);
        let released = released.map(|(_, message)| message).collect();
        let effects = self.step(Input::Persisted { seq });
        Some(Persisted { seq, released, effects })
    }

    /// Moves the oldest pending write to the disk, without telling the node.
    fn write_oldest(&mut self) -> Option<Seq> {
        let (seq, write) = self.writes.pop_front()?;
        self.disk.write(write);
        self.durable = seq;
        Some(seq)
    }

    /// Passes `input` to the node, or ticks the node if `input` is `None`. Queues the resulting writes and the messages
    /// that wait for them. Does nothing while the server is down.
    fn call(&mut self, input: Option<Input<String>>) -> Vec<Effect<String>> {
        let mut effects = Effects::new();
        if let Some(node) = &mut self.node {
            self.missing_rules = node.missing_rules(self.now, input.as_ref());
            match input {
                Some(input) => node.step(self.now, input, &mut effects),
                None => node.tick(self.now, &mut effects),
            }
        }
        let effects: Vec<Effect<String>> = effects.drain().collect();
        for effect in &effects {
            match effect {
                Effect::Persist { seq, write } => self.writes.push_back((*seq, write.clone())),
                Effect::Send { message, after } if !self.is_durable(*after) => {
                    self.held.push((*after, message.clone()));
                }
                _ => {}
            }
        }
        self.check_writes_match_state();
        effects
    }

    /// The disk with all pending writes must equal the node's state.
    fn check_writes_match_state(&self) {
        if let Some(node) = &self.node {
            let mut written = self.disk.clone();
            for (_, write) in &self.writes {
                written.write(write.clone());
            }
            let hard_state = HardState {
                current_term: node.current_term(),
                voted_for: node.voted_for(),
            };
            assert_eq!(
                written.hard_state.current_term, hard_state.current_term,
                "a term was not written"
            );
            assert!(
                written.hard_state == hard_state || !self.settings.rules.has(Rule::PersistVote),
                "a vote was not written"
            );
            assert_eq!(&*written.snapshot, node.snapshot(), "a snapshot was not written");
            assert_eq!(&written.log, node.log(), "a change of the log was not written");
        }
    }
}

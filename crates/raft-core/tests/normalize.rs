//! A node that is normalized after each call behaves like one that never is.
//!
//! Normalizing resets a node's random number generator and renumbers its writes. The test runs at the highest possible
//! time, where all deadlines saturate and random timeouts make no difference. It translates the writes' numbers between
//! the two nodes.

use raft_core::{
    Configuration, Effect, Effects, ElectionStyle, Input, Instant, Message, Node, NodeId, Random, Seq, Settings, Stable,
};

/// The highest possible time, at which all deadlines are equal.
const TIME_MAX: Instant = Instant(u64::MAX);

const SERVERS: usize = 3;
const CALLS_PER_RUN: u64 = 400;

/// A call that a host makes to a node.
#[allow(clippy::large_enum_variant, reason = "calls are never stored")]
enum Call {
    Tick,
    Step(Input<u64>),
}

/// The same server twice: one node is normalized after each call.
struct Pair {
    normalized: Node<u64>,
    original: Node<u64>,
    /// The total subtracted from the numbers of writes on the normalized node.
    subtracted: u64,
}

impl Pair {
    fn new(id: u64, settings: &Settings) -> Pair {
        let stable = Stable::new(Configuration::new((1..=SERVERS as u64).map(NodeId)));
        let normalized = Node::new(NodeId(id), settings.clone(), stable, id);
        Pair {
            original: normalized.clone(),
            normalized,
            subtracted: 0,
        }
    }

    /// Makes a call to both nodes and checks that their effects agree. Returns the messages sent.
    fn call(&mut self, call: Call) -> Vec<Message<u64>> {
        let mut expected = Effects::new();
        let mut effects = Effects::new();
        match call {
            Call::Step(input) => {
                let renumbered = match &input {
                    Input::Persisted { seq } => Input::Persisted {
                        seq: self.renumber_write(*seq),
                    },
                    other => other.clone(),
                };
                self.original.step(TIME_MAX, input, &mut expected);
                self.normalized.step(TIME_MAX, renumbered, &mut effects);
            }
            Call::Tick => {
                self.original.tick(TIME_MAX, &mut expected);
                self.normalized.tick(TIME_MAX, &mut effects);
            }
        }

        let expected: Vec<Effect<u64>> = expected.drain().map(|effect| self.renumber_effect(effect)).collect();
        let effects: Vec<Effect<u64>> = effects.drain().collect();
        assert_eq!(effects, expected);

        self.normalize_and_compare();

        let messages = effects.into_iter().filter_map(|effect| match effect {
            Effect::Send { message, .. } => Some(message),
            _ => None,
        });
        messages.collect()
    }

    /// Normalizes the node again, and checks that it equals a copy of the original that is normalized only now.
    fn normalize_and_compare(&mut self) {
        self.subtracted += self.normalized.normalize().0;
        let mut original = self.original.clone();
        original.normalize();
        assert_eq!(self.normalized, original, "normalizing only once gives the same node");
    }

    /// The normalized node's number for one of the original node's writes.
    fn renumber_write(&self, seq: Seq) -> Seq {
        Seq(seq.0.saturating_sub(self.subtracted))
    }

    /// An effect of the original node, with the numbers of the normalized one.
    fn renumber_effect(&self, effect: Effect<u64>) -> Effect<u64> {
        match effect {
            Effect::Persist { seq, write } => {
                let seq = self.renumber_write(seq);
                Effect::Persist { seq, write }
            }
            Effect::Send { message, after } => {
                // If the awaited write is already durable, its number becomes 0, which means "send at once".
                let after = self.renumber_write(after);
                Effect::Send { message, after }
            }
            effect => effect,
        }
    }
}

#[test]
fn normalizing_changes_no_later_behaviour() {
    let mut calls_as_leader = 0;
    for seed in 0..200 {
        let election_style = match seed % 2 {
            0 => ElectionStyle::Standard,
            _ => ElectionStyle::TWO_STAGE,
        };
        let settings = Settings {
            election_style,
            ..Settings::default()
        };
        calls_as_leader += run_cluster(seed, &settings);
    }
    assert!(calls_as_leader > 1000, "too few leaders were tested: {calls_as_leader}");
}

/// Makes random calls to a cluster of pairs. Returns how many of the calls left their server as a leader.
fn run_cluster(seed: u64, settings: &Settings) -> usize {
    let mut random = Random::new(seed);
    let mut servers: Vec<Pair> = (1..=SERVERS as u64).map(|id| Pair::new(id, settings)).collect();
    // Messages are never removed, so each can arrive many times and at any server.
    let mut messages: Vec<Message<u64>> = Vec::new();
    let mut calls_as_leader = 0;

    for command in 0..CALLS_PER_RUN {
        let server = &mut servers[draw_below(&mut random, SERVERS)];
        // Ticks are rare, because at `TIME_MAX` every timer is due, and constant timeouts would prevent elections.
        let call = match draw_below(&mut random, 20) {
            0 => Call::Tick,
            1 => Call::Step(Input::Propose(command)),
            2..8 => Call::Step(Input::Persisted {
                seq: server.original.last_issued_write(),
            }),
            _ if messages.is_empty() => Call::Tick,
            _ => {
                let message = &messages[draw_below(&mut random, messages.len())];
                Call::Step(Input::Message(message.clone()))
            }
        };
        messages.extend(server.call(call));
        if server.normalized.leader_state().is_some() {
            calls_as_leader += 1;
        }
    }
    calls_as_leader
}

fn draw_below(random: &mut Random, limit: usize) -> usize {
    random.between(0, limit as u64 - 1) as usize
}

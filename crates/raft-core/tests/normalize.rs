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

/// The same server twice: one node is normalized after each call.
struct Pair {
    normalized: Node<u64>,
    original: Node<u64>,
    /// The total subtracted from the numbers of writes on the normalized node.
    subtracted: u64,
}

impl Pair {
    fn new(id: u64, settings: &Settings) -> Pair {
        let stable = Stable::new(Configuration::new((1..=3).map(NodeId)));
        let normalized = Node::new(NodeId(id), settings.clone(), stable, id);
        Pair {
            original: normalized.clone(),
            normalized,
            subtracted: 0,
        }
    }

    /// Passes an input to both nodes, or ticks them if there is none. Compares their effects and returns the messages.
    fn call(&mut self, input: Option<Input<u64>>) -> Vec<Message<u64>> {
        let mut expected = Effects::new();
        let mut effects = Effects::new();
        match input {
            Some(input) => {
                let renumbered = match &input {
                    Input::Persisted { seq } => Input::Persisted {
                        seq: self.renumber(*seq),
                    },
                    other => other.clone(),
                };
                self.original.step(TIME_MAX, input, &mut expected);
                self.normalized.step(TIME_MAX, renumbered, &mut effects);
            }
            None => {
                self.original.tick(TIME_MAX, &mut expected);
                self.normalized.tick(TIME_MAX, &mut effects);
            }
        }

        let expected: Vec<Effect<u64>> = expected.drain().map(|effect| self.renumbered(effect)).collect();
        let effects: Vec<Effect<u64>> = effects.drain().collect();
        assert_eq!(effects, expected);

        self.subtracted += self.normalized.normalize().0;
        let mut original = self.original.clone();
        original.normalize();
        assert_eq!(self.normalized, original, "normalizing only once gives the same node");

        let messages = effects.into_iter().filter_map(|effect| match effect {
            Effect::Send { message, .. } => Some(message),
            _ => None,
        });
        messages.collect()
    }

    /// The normalized node's number for one of the original node's writes.
    fn renumber(&self, seq: Seq) -> Seq {
        Seq(seq.0.saturating_sub(self.subtracted))
    }

    /// An effect of the original node, with the numbers of the normalized one.
    fn renumbered(&self, effect: Effect<u64>) -> Effect<u64> {
        match effect {
            Effect::Persist { seq, write } => {
                let seq = self.renumber(seq);
                Effect::Persist { seq, write }
            }
            Effect::Send { message, after } => {
                // A message that waits for a durable write waits for nothing.
                let after = self.renumber(after);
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
        let mut random = Random::new(seed);
        let mut draw = |below: usize| random.between(0, below as u64 - 1) as usize;
        let mut servers: Vec<Pair> = (1..=3).map(|id| Pair::new(id, &settings)).collect();
        let mut messages: Vec<Message<u64>> = Vec::new();

        for number in 0..400 {
            let server = draw(3);
            // `None` is a tick. Messages are never removed, so each can arrive many times and at any server.
            let input = match draw(20) {
                0 => None,
                1 => Some(Input::Propose(number)),
                2..8 => Some(Input::Persisted {
                    seq: servers[server].original.last_issued_write(),
                }),
                _ if messages.is_empty() => None,
                _ => Some(Input::Message(messages[draw(messages.len())].clone())),
            };
            messages.extend(servers[server].call(input));
            calls_as_leader += usize::from(servers[server].normalized.leader_state().is_some());
        }
    }
    assert!(calls_as_leader > 1000, "too few leaders were tested: {calls_as_leader}");
}

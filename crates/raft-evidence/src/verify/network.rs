//! The model checker's network: the set of all messages that have been sent.
//!
//! A message stays in the set when it arrives, so it can arrive at any time, any number of times, or never. That models
//! loss, delay, reordering and duplication. A message can be removed once it is *dead*, meaning that it can never
//! affect its receiver again. States that differ only in dead messages then become equal, which shortens the search.
//!
//! A state holds only small [`Envelope`]s, which are cheap to copy and hash. The messages themselves are stored once
//! for the whole search, in [`Messages`].

use std::collections::HashMap;
use std::sync::RwLock;

use raft_core::{Body, Leader, Message, Node, NodeId, Role, Stable, Term};

/// A short form of a message, with the fields that are needed most often. Equal messages have equal envelopes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Envelope {
    /// The number of the message in [`Messages`].
    number: u32,
    kind: Kind,
    to: u8,
    /// The highest term that the receiver can learn from the message.
    term: u16,
    acknowledged: Option<Acknowledged>,
}

/// What a successful AppendEntries reply tells the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Acknowledged {
    from: u8,
    match_index: u16,
    round: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Kind {
    Request,
    PreVoteReply,
    VoteReply,
    /// Any other reply. Only a leader has a use for it.
    LeaderReply,
}

impl Envelope {
    /// The receiver.
    pub fn to(self) -> NodeId {
        NodeId(self.to.into())
    }

    /// Whether the message can never have an effect on its receiver again, so that the search can drop it.
    ///
    /// Most replies are dead once the receiver has a later term on disk, because no crash can undo that term. A reply
    /// from the current term is dead if that term is on disk and the receiver's role has no use for it.
    pub(super) fn is_dead(self, node: &Node<u64>, disk: &Stable<u64>) -> bool {
        let term = Term(self.term.into());
        let durable_term = disk.hard_state.current_term;
        let is_old = term < durable_term;
        let is_current_and_durable = term == durable_term && node.current_term() == term;
        match (self.kind, node.role()) {
            // Even a request from an earlier term is answered.
            (Kind::Request, _) => false,
            // A pre-vote is about a future term, so it is useless once the receiver has reached that term.
            (Kind::PreVoteReply, _) => term <= durable_term,
            (Kind::VoteReply, Role::Candidate(_)) => is_old,
            (Kind::LeaderReply, Role::Leader(leader)) => {
                is_old || self.acknowledged.is_some_and(|ack| ack.is_superseded(leader))
            }
            // In a two-stage election, a follower increments its term first and campaigns in it after a delay.
            (Kind::VoteReply, Role::Follower(follower)) if follower.waits_to_campaign => is_old,
            // The receiver's role has no use for the reply.
            (Kind::VoteReply | Kind::LeaderReply, _) => is_old || is_current_and_durable,
        }
    }
}

impl Acknowledged {
    /// Whether the leader has already had a later acknowledgement, which has all the effects of this one.
    fn is_superseded(self, leader: &Leader) -> bool {
        let peer = leader.progress.get(NodeId(self.from.into()));
        peer.is_some_and(|peer| {
            u64::from(self.match_index) < peer.match_index.0 && u64::from(self.round) <= peer.acked_round.0
        })
    }
}

/// The messages that have been sent and can still have an effect.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct SentMessages {
    /// Sorted, so that equal sets compare and hash as equal.
    sent: Vec<Envelope>,
}

impl SentMessages {
    pub(super) fn contains(&self, envelope: Envelope) -> bool {
        self.sent.binary_search(&envelope).is_ok()
    }

    pub(super) fn send(&mut self, envelope: Envelope) {
        if let Err(position) = self.sent.binary_search(&envelope) {
            self.sent.insert(position, envelope);
        }
    }

    pub(super) fn retain(&mut self, keeps: impl Fn(Envelope) -> bool) {
        self.sent.retain(|&envelope| keeps(envelope));
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = Envelope> {
        self.sent.iter().copied()
    }
}

/// Interns messages: each distinct message is stored once for all states and threads.
#[derive(Debug, Default)]
pub(super) struct Messages {
    table: RwLock<Table>,
}

#[derive(Debug, Default)]
struct Table {
    /// Indexed by `Envelope::number`.
    list: Vec<Message<u64>>,
    envelopes: HashMap<Message<u64>, Envelope, ahash::RandomState>,
}

impl Messages {
    /// The message's envelope. Adds the message to the table if it is new.
    pub(super) fn envelope(&self, message: Message<u64>) -> Envelope {
        let known = self.table.read().expect(NO_PANIC).envelopes.get(&message).copied();
        if let Some(envelope) = known {
            return envelope;
        }

        // Look again under the write lock, because another thread may have added the message in the meantime.
        let mut table = self.table.write().expect(NO_PANIC);
        let Table { list, envelopes } = &mut *table;
        *envelopes.entry(message).or_insert_with_key(|message| {
            list.push(message.clone());
            new_envelope(list.len() - 1, message)
        })
    }

    pub(super) fn message(&self, envelope: Envelope) -> Message<u64> {
        self.table.read().expect(NO_PANIC).list[envelope.number as usize].clone()
    }
}

const NO_PANIC: &str = "nobody panics while holding the table of messages";

fn new_envelope(number: usize, message: &Message<u64>) -> Envelope {
    let (kind, term) = match message.body {
        Body::RequestPreVoteReply { next_term, .. } => (Kind::PreVoteReply, next_term.max(message.term)),
        Body::RequestVoteReply { .. } => (Kind::VoteReply, message.term),
        ref body if body.is_request() => (Kind::Request, message.term),
        _ => (Kind::LeaderReply, message.term),
    };
    Envelope {
        number: u32::try_from(number).expect("far fewer messages than four billion"),
        kind,
        to: u8::try_from(message.to.0).expect("a handful of servers"),
        term: u16::try_from(term.0).expect("a handful of terms"),
        acknowledged: match message.body {
            Body::AppendEntriesReply { match_index, round } => Some(Acknowledged {
                from: u8::try_from(message.from.0).expect("a handful of servers"),
                match_index: u16::try_from(match_index.0).expect("a handful of entries"),
                round: u16::try_from(round.0).expect("a handful of rounds"),
            }),
            _ => None,
        },
    }
}

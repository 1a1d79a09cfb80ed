//! The inputs of a node and its effects.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;
use core::iter::once_with;

use crate::{Configuration, Entry, Index, Message, NodeId, ReadId, Reason, Seq, Sink, Snapshot, Term, Write};

/// An event outside the node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input<C> {
    /// A message arrived. Messages may be lost, duplicated, delayed and reordered.
    Message(Message<C>),
    /// The write with this number and all writes before it are durable.
    Persisted {
        /// The number of the write.
        seq: Seq,
    },
    /// A client proposes a command. The node answers with [`Effect::Proposed`] or [`Effect::Refused`].
    Propose(C),
    /// A client wants to read the state machine. The node answers with [`Effect::ReadReady`] or
    /// [`Effect::ReadRefused`], now or later.
    Read {
        /// The host's ID of the read.
        id: ReadId,
        /// How fresh the result must be.
        mode: ReadMode,
    },
    /// Change the members of the cluster (§6). The node answers with [`Effect::Proposed`] or [`Effect::Refused`].
    ChangeMembers(Change),
    /// Transfer the leadership to another server (dissertation, §3.10). The node answers with [`Effect::Refused`], or
    /// tries for an election timeout.
    TransferLeadership {
        /// The successor.
        to: NodeId,
    },
    /// The host has written a snapshot of the state machine after `index`, so the node may compact its log up to there
    /// (§7). The node ignores it if it has a later snapshot, or does not
    /// [know the members](crate::Node::knows_members_at) at that index.
    Compact {
        /// The last entry in the snapshot. The state machine must have applied it.
        index: Index,
        /// The state machine in the host's encoding.
        data: Vec<u8>,
    },
}

/// How fresh the result of a read must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadMode {
    /// Linearizable: the leader first confirms with a majority that it is still the leader (§8; dissertation, §6.4).
    ReadIndex,
    /// Linearizable if no clock drifts more than the settings allow: the leader answers at once while it holds a lease
    /// (dissertation, §6.4.1), and otherwise as for `ReadIndex`.
    Lease,
    /// The state of this server, which may be stale. Any server can answer.
    Local,
}

/// A change of the members.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Change {
    /// Add a voter, or make a learner a voter.
    AddVoter(NodeId),
    /// Add a learner, or make a voter a learner.
    AddLearner(NodeId),
    /// Remove a server.
    Remove(NodeId),
    /// Replace all members by another configuration, by joint consensus (§6).
    Replace(Configuration),
}

/// For logs: "add server 4 as a voter".
impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::AddVoter(id) => write!(f, "add server {id} as a voter"),
            Change::AddLearner(id) => write!(f, "add server {id} as a learner"),
            Change::Remove(id) => write!(f, "remove server {id}"),
            Change::Replace(next) => write!(f, "replace the members with {next}"),
        }
    }
}

/// Something that the host must do, or may want to log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect<C> {
    /// Write this to stable storage, after all writes before it. Then pass in [`Input::Persisted`].
    Persist {
        /// The number of the write.
        seq: Seq,
        /// The changes to write.
        write: Write<C>,
    },
    /// Send this message when the write `after` is durable; at once if `after` is zero.
    Send {
        /// The message.
        message: Message<C>,
        /// The write that the message depends on.
        after: Seq,
    },
    /// Apply this committed entry to the state machine. Entries come in the order of the log, each once.
    Apply {
        /// The index of the entry.
        index: Index,
        /// The entry.
        entry: Entry<C>,
    },
    /// Replace the state machine by this snapshot. The next entry to apply comes after it. For proposals up to its
    /// index the host does not learn whether they were committed, so their clients must retry.
    Restore {
        /// The snapshot.
        snapshot: Arc<Snapshot>,
    },
    /// The leader has appended the proposal to its log. It is committed when an entry of this term is applied at this
    /// index, and lost if an entry of another term is. If a snapshot is restored beyond the index, it may be either.
    Proposed {
        /// The index of the entry.
        index: Index,
        /// The term of the entry.
        term: Term,
    },
    /// The node refuses the proposal, the change of members or the leadership transfer. Nothing has changed.
    Refused {
        /// Why.
        why: Refusal,
    },
    /// The host may read the state machine now. It has applied every entry that the read must see.
    ReadReady {
        /// The read.
        id: ReadId,
        /// The index up to which the read must see all entries.
        index: Index,
    },
    /// The node refuses the read, or can no longer answer it.
    ReadRefused {
        /// The read.
        id: ReadId,
        /// Why.
        why: Refusal,
    },
    /// The reason for the effects around this one. The host may log or ignore it.
    Because(Reason),
}

/// Why a node refuses a request. Its text can be shown to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Refusal {
    /// This server is not the leader.
    NotLeader {
        /// The leader to ask instead, if this server knows it.
        leader: Option<NodeId>,
    },
    /// The leader is transferring its leadership (dissertation, §3.10).
    Transferring {
        /// The successor to ask instead, in a moment.
        to: NodeId,
    },
    /// Too many bytes are waiting to be committed. Try again later.
    TooMuchUncommitted {
        /// How many bytes are waiting.
        bytes: u64,
    },
    /// The settings do not enable lease reads.
    NoLeases,
    /// The previous change of members is not finished yet (§6).
    ChangeUnderWay {
        /// The index of its entry.
        index: Index,
    },
    /// The leader has not committed an entry of its term yet (dissertation, §4.1 as corrected).
    NothingCommittedInTerm,
    /// The cluster already has these members.
    NoChange,
    /// The change would leave no voter.
    NoVoters,
    /// The successor is not another voter.
    NotAVoter,
}

/// For clients and logs: what is wrong and, if anything helps, what to do.
impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::NotLeader { leader: Some(leader) } => write!(f, "not the leader; ask server {leader}"),
            Refusal::NotLeader { leader: None } => {
                f.write_str("not the leader, and no leader is known; try again later")
            }
            Refusal::Transferring { to } => {
                write!(
                    f,
                    "the leader is transferring leadership to server {to}; ask that server in a moment"
                )
            }
            Refusal::TooMuchUncommitted { bytes } => {
                write!(f, "{bytes} bytes are already waiting to be committed; try again later")
            }
            Refusal::NoLeases => f.write_str("lease reads are not enabled; use another read mode"),
            Refusal::ChangeUnderWay { index } => {
                write!(
                    f,
                    "the previous membership change (entry {index}) is still in progress; try again later"
                )
            }
            Refusal::NothingCommittedInTerm => {
                f.write_str("the new leader has not committed an entry in its term yet; try again later")
            }
            Refusal::NoChange => f.write_str("the cluster already has these members"),
            Refusal::NoVoters => f.write_str("the change would leave the cluster without voters; keep at least one"),
            Refusal::NotAVoter => f.write_str("leadership can only be transferred to another voter"),
        }
    }
}

impl core::error::Error for Refusal {}

/// The effects of one call, in the order in which the host must carry them out.
///
/// A host keeps one of these, passes it to each call, and [drains](Effects::drain) it afterwards.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[must_use = "the host must carry out the effects"]
pub struct Effects<C> {
    list: Vec<Effect<C>>,
    has_reasons: bool,
}

impl<C> Default for Effects<C> {
    fn default() -> Self {
        Effects {
            list: Vec::new(),
            has_reasons: true,
        }
    }
}

impl<C> Effects<C> {
    /// An empty list.
    pub fn new() -> Effects<C> {
        Effects::default()
    }

    /// An empty list that leaves out [`Effect::Because`], for a host that does not log reasons.
    pub fn without_reasons() -> Effects<C> {
        Effects {
            has_reasons: false,
            ..Effects::default()
        }
    }

    /// Removes the effects, first to last.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect<C>> + '_ {
        self.list.drain(..)
    }

    /// Iterates over the effects, first to last.
    pub fn iter(&self) -> impl Iterator<Item = &Effect<C>> {
        self.list.iter()
    }

    /// Whether there are no effects.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

impl<C: Clone> Sink<C> for Effects<C> {
    fn push(&mut self, effect: Effect<C>) {
        self.list.push(effect);
    }

    fn send(&mut self, after: Seq, message: impl FnOnce() -> Message<C>) {
        self.list.extend(once_with(|| {
            let message = message();
            Effect::Send { message, after }
        }));
    }

    fn apply(&mut self, index: Index, entry: &Entry<C>) {
        self.list.extend(once_with(|| {
            let entry = entry.clone();
            Effect::Apply { index, entry }
        }));
    }

    fn because(&mut self, reason: Reason) {
        if self.has_reasons {
            self.list.extend(once_with(|| Effect::Because(reason)));
        }
    }

    fn wants_reasons(&self) -> bool {
        self.has_reasons
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::ToString;

    use super::*;

    #[test]
    fn refusals_and_changes_have_texts() {
        let leader = Some(NodeId(2));
        let refusal = Refusal::NotLeader { leader };
        assert_eq!(refusal.to_string(), "not the leader; ask server 2");

        let next = Configuration::new([1, 2, 4].map(NodeId)).with_learner(NodeId(5));
        let change = Change::Replace(next);
        assert_eq!(
            change.to_string(),
            "replace the members with voters 1, 2, 4; learners 5"
        );
    }

    #[test]
    fn reasons_are_optional() {
        let why = Refusal::NoChange;
        let mut effects = Effects::<u64>::new();
        effects.because(Reason::HeartbeatDue);
        effects.push(Effect::Refused { why });
        let mut without = Effects::<u64>::without_reasons();
        without.because(Reason::HeartbeatDue);
        without.push(Effect::Refused { why });
        assert!(effects.iter().skip(1).eq(without.iter()));
        assert_eq!(without.iter().count(), 1);
    }
}

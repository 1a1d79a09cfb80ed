//! The interface between a node and its *host*, the program that runs it and does all I/O. The host passes in each
//! [`Input`], and carries out the [`Effect`]s that result.
//!
//! Even a proposal is answered with an effect rather than a return value, because a single ordered output is easier to
//! record and replay.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use crate::{Configuration, Entry, Index, Message, NodeId, ReadId, Reason, Seq, Snapshot, Term, Write};

/// An event outside the node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input<C> {
    /// A message arrived. Messages may be lost, duplicated, delayed and reordered.
    Message(Message<C>),
    /// The write with this number and all writes before it are durable.
    Persisted {
        /// The write's sequence number.
        seq: Seq,
    },
    /// A client proposes a command. The node answers with [`Effect::Proposed`] or [`Effect::Refused`].
    Propose(C),
    /// A client wants to read the state machine. The node answers with [`Effect::ReadReady`] or
    /// [`Effect::ReadRefused`], now or later.
    Read {
        /// An ID that the host chooses for the read.
        id: ReadId,
        /// How fresh the result must be.
        mode: ReadMode,
    },
    /// Change the cluster's membership (§6). The node answers with [`Effect::Proposed`] or [`Effect::Refused`].
    ChangeMembers(Change),
    /// Transfer leadership to another server (dissertation, §3.10). The node either answers with [`Effect::Refused`] or
    /// attempts the transfer for up to one election timeout.
    TransferLeadership {
        /// The successor.
        to: NodeId,
    },
    /// The host has written a snapshot of the state machine as of `index`, so the node may compact its log up to that
    /// index (§7). The node ignores this input if it has a later snapshot, or does not [know the
    /// members](crate::Node::knows_members_at) at that index.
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
    /// Linearizable if no clock drifts more than the settings allow: the leader answers immediately while it holds a
    /// lease (dissertation, §6.4.1), and otherwise falls back to `ReadIndex`.
    Lease,
    /// Reads this server's own state, which may be stale. Any server can answer.
    Local,
}

/// A membership change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Change {
    /// Add a voter, or promote a learner to a voter.
    AddVoter(NodeId),
    /// Add a learner, or demote a voter to a learner.
    AddLearner(NodeId),
    /// Remove a server.
    Remove(NodeId),
    /// Replace the whole configuration, using joint consensus (§6).
    Replace(Configuration),
}

/// Formats the change for logs, as in "add server 4 as a voter".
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
        /// The write's sequence number.
        seq: Seq,
        /// The changes to write.
        write: Write<C>,
    },
    /// Send this message once the write `after` is durable, or immediately if `after` is zero.
    Send {
        /// The message to send.
        message: Message<C>,
        /// The write that the message depends on.
        after: Seq,
    },
    /// Apply this committed entry to the state machine. Each entry is delivered once, in log order.
    Apply {
        /// The entry's index.
        index: Index,
        /// The entry to apply.
        entry: Entry<C>,
    },
    /// Replace the state machine with this snapshot. The next entry to apply follows the snapshot. The host does not
    /// learn whether proposals up to the snapshot's index were committed, so their clients must retry.
    Restore {
        /// The snapshot to restore.
        snapshot: Arc<Snapshot>,
    },
    /// The leader has appended the proposal to its log. The proposal is committed if the entry applied at this index is
    /// from this term, and lost if that entry is from another term. If a snapshot is restored past the index, the
    /// outcome is unknown.
    Proposed {
        /// The new entry's index.
        index: Index,
        /// The new entry's term.
        term: Term,
    },
    /// The node refuses the proposal, the membership change or the leadership transfer. Nothing has changed.
    Refused {
        /// Why the request was refused.
        why: Refusal,
    },
    /// The host may read the state machine now. It has applied every entry that the read must see.
    ReadReady {
        /// The ID from [`Input::Read`].
        id: ReadId,
        /// The index up to which the read must see all entries.
        index: Index,
    },
    /// The node refuses the read, or can no longer answer it.
    ReadRefused {
        /// The ID from [`Input::Read`].
        id: ReadId,
        /// Why the read was refused.
        why: Refusal,
    },
    /// The reason for the neighboring effects. The host may log or ignore it.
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
        /// The successor, which the client should ask shortly.
        to: NodeId,
    },
    /// Too many bytes are waiting to be committed. Try again later.
    TooMuchUncommitted {
        /// How many bytes are waiting.
        bytes: u64,
    },
    /// The settings do not enable lease reads.
    NoLeases,
    /// The previous membership change has not finished yet (§6).
    ChangeUnderWay {
        /// The index of that change's entry.
        index: Index,
    },
    /// The leader has not committed an entry from its current term yet (dissertation, §4.1 as corrected).
    NothingCommittedInTerm,
    /// The cluster already has these members.
    NoChange,
    /// The change would leave no voter.
    NoVoters,
    /// The successor is not another voter.
    NotAVoter,
}

/// Tells a client or a log what is wrong and, where possible, what to do about it.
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
}

//! The messages between servers: the remote procedure calls of the paper and the dissertation. Request and reply are
//! messages of their own, because the network may lose, delay, duplicate and reorder either.

use alloc::vec::Vec;

use crate::{Configuration, Entries, Index, NodeId, Position, Round, Term};

/// A message from one server to another.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Message<C> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's `current_term` when it sent the message (§5.1).
    pub term: Term,
    /// The request or reply.
    pub body: Body<C>,
}

/// A request or a reply.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Body<C> {
    /// A server asks whether it would get a vote. The answer only decides whether the sender starts an election
    /// (PreVote: dissertation, §9.6).
    RequestPreVote {
        /// The term of that election.
        next_term: Term,
        /// The last entry in the sender's durable log.
        last: Position,
    },
    /// The reply to `RequestPreVote`.
    RequestPreVoteReply {
        /// The `next_term` of the request.
        next_term: Term,
        /// Whether the sender would grant its vote.
        granted: bool,
    },
    /// A candidate requests a vote (§5.2).
    RequestVote {
        /// The last entry in the candidate's durable log, which the voter compares with its own (§5.4.1).
        last: Position,
        /// Whether the leader started this election with TimeoutNow. Voters then do not ignore the request although
        /// they have just heard from the leader (dissertation, §3.10).
        transfer: bool,
    },
    /// The reply to `RequestVote`. A granted vote carries the term of the request. A denial carries the voter's own
    /// term, from which a candidate with a lower term learns of it (§5.1).
    RequestVoteReply {
        /// Whether the sender grants its vote in this term.
        granted: bool,
    },
    /// The leader replicates entries, or sends a heartbeat (§5.2, §5.3).
    AppendEntries(AppendEntries<C>),
    /// The follower has all entries up to `match_index`, durably.
    AppendEntriesReply {
        /// The index of the last entry that the request covered.
        match_index: Index,
        /// The round of the request.
        round: Round,
    },
    /// The follower lacks the entry `previous` or has a different one in its place, or it knows a higher term.
    AppendEntriesRejected {
        /// The `previous.index` of the request.
        previous_index: Index,
        /// The last entry, not beyond `previous`, where the logs may match: all later entries of the follower have
        /// higher terms than `previous`. The leader continues from here (end of §5.3).
        hint: Position,
        /// The round of the request; zero if the request had a lower term, because each term restarts the round
        /// numbers.
        round: Round,
    },
    /// The leader sends a chunk of its snapshot to a follower that needs compacted entries (§7).
    InstallSnapshot(InstallSnapshot),
    /// The follower has the first `next_offset` bytes of the snapshot. When it has the whole snapshot, it sends
    /// `AppendEntriesReply` instead.
    InstallSnapshotReply {
        /// The index of the last entry in the snapshot.
        last_index: Index,
        /// The offset of the next chunk.
        next_offset: u64,
        /// The round of the request; zero if the request had a lower term.
        round: Round,
    },
    /// The leader tells its successor to start an election at once (dissertation, §3.10).
    TimeoutNow,
}

/// The AppendEntries request (figure 2). Without entries it is a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct AppendEntries<C> {
    /// The entry before the new ones, which the follower must also have (§5.3).
    pub previous: Position,
    /// The entries to store; empty in a heartbeat. The first one has the index `previous.index + 1`.
    pub entries: Entries<C>,
    /// The leader's `commit_index`.
    pub commit: Index,
    /// The latest round of heartbeats, which the reply repeats; zero if no reply is needed.
    pub round: Round,
}

/// A chunk of a snapshot (§7, figure 13).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct InstallSnapshot {
    /// The last entry in the snapshot.
    pub last: Position,
    /// The configuration in force at that entry.
    pub configuration: Configuration,
    /// The position of the chunk in the snapshot, in bytes.
    pub offset: u64,
    /// The bytes of the chunk.
    #[cfg_attr(feature = "serde", serde(with = "crate::encoding::bytes"))]
    pub data: Vec<u8>,
    /// Whether this is the last chunk.
    pub done: bool,
    /// The latest round of heartbeats, which the reply repeats; zero if this only [reports a
    /// removal](InstallSnapshot::reports_removal).
    pub round: Round,
}

impl InstallSnapshot {
    /// Whether the sender need not be the leader and sends no snapshot, but only tells a removed server which
    /// configuration is committed (dissertation, §4.2.3).
    #[must_use]
    pub fn reports_removal(&self) -> bool {
        self.round == Round::NONE
    }
}

impl<C> Body<C> {
    /// Whether the reply carries no information but its term, because it rejects a request from an earlier term, or one
    /// that needed no reply.
    #[must_use]
    pub fn carries_only_term(&self) -> bool {
        matches!(
            self,
            Body::AppendEntriesRejected { round: Round::NONE, .. }
                | Body::InstallSnapshotReply { round: Round::NONE, .. }
        )
    }

    /// The same as [`carries_only_term`](Body::carries_only_term).
    #[deprecated(note = "use `carries_only_term`")]
    #[must_use]
    pub fn answers_nothing(&self) -> bool {
        self.carries_only_term()
    }

    /// Whether the sender wants to win an election.
    pub(crate) fn is_vote_request(&self) -> bool {
        matches!(self, Body::RequestPreVote { .. } | Body::RequestVote { .. })
    }

    /// Whether this is a request. A server answers a request of an earlier term, so that the sender learns of the later
    /// one, but ignores a reply of an earlier term (§5.1).
    #[must_use]
    pub fn is_request(&self) -> bool {
        match self {
            Body::RequestPreVote { .. }
            | Body::RequestVote { .. }
            | Body::AppendEntries(_)
            | Body::InstallSnapshot(_)
            | Body::TimeoutNow => true,
            Body::RequestPreVoteReply { .. }
            | Body::RequestVoteReply { .. }
            | Body::AppendEntriesReply { .. }
            | Body::AppendEntriesRejected { .. }
            | Body::InstallSnapshotReply { .. } => false,
        }
    }
}

impl<C> Message<C> {
    /// Whether a correct server could have sent this message. A node ignores messages for which this is false, because
    /// they are damaged or forged.
    #[must_use]
    #[cfg_attr(target_pointer_width = "64", inline(always))]
    pub fn is_valid(&self) -> bool {
        let is_term = |term: Term| Term(1) <= term && term <= Term::VALID_MAX;
        let fits = |position: &Position| position.is_valid() && position.term <= self.term;
        self.is_in_range()
            && match &self.body {
                Body::RequestPreVote { next_term, last } => *next_term > self.term && is_term(*next_term) && fits(last),
                Body::RequestPreVoteReply { next_term, .. } => is_term(*next_term),
                // A candidate's last entry is from an earlier term than the one it wants to lead.
                Body::RequestVote { last, .. } => fits(last) && last.term < self.term,
                Body::AppendEntries(request) => request.is_valid(self.term),
                Body::AppendEntriesRejected {
                    previous_index, hint, ..
                } => hint.index <= *previous_index && fits(hint),
                Body::InstallSnapshot(request) => request.last.index > Index(0) && fits(&request.last),
                Body::AppendEntriesReply { .. }
                | Body::InstallSnapshotReply { .. }
                | Body::RequestVoteReply { .. }
                | Body::TimeoutNow => true,
            }
    }

    /// The same as [`is_valid`](Message::is_valid).
    #[deprecated(note = "use `is_valid`")]
    #[must_use]
    pub fn is_believable(&self) -> bool {
        self.is_valid()
    }

    /// The same as [`is_in_range`](Message::is_in_range).
    #[deprecated(note = "use `is_in_range`")]
    #[must_use]
    pub fn leaves_room(&self) -> bool {
        self.is_in_range()
    }

    /// Whether terms and indexes are low enough to count on from. This must hold even if a rule is off.
    #[must_use]
    #[cfg_attr(target_pointer_width = "64", inline(always))]
    pub fn is_in_range(&self) -> bool {
        let is_index = |index: Index| index <= Index::VALID_MAX;
        let is_position = |position: &Position| is_index(position.index);
        // Only a pre-vote before the first election carries term zero.
        let first_term = match &self.body {
            Body::RequestPreVote { .. } | Body::RequestPreVoteReply { .. } => Term(0),
            _ => Term(1),
        };
        (first_term..=Term::VALID_MAX).contains(&self.term)
            && match &self.body {
                Body::RequestPreVote { last, .. } | Body::RequestVote { last, .. } => is_position(last),
                Body::AppendEntries(request) => is_position(&request.previous) && is_index(request.commit),
                Body::AppendEntriesReply { match_index, .. } => is_index(*match_index),
                Body::AppendEntriesRejected {
                    previous_index, hint, ..
                } => is_index(*previous_index) && is_position(hint),
                Body::InstallSnapshot(request) => is_position(&request.last),
                Body::RequestPreVoteReply { .. }
                | Body::RequestVoteReply { .. }
                | Body::InstallSnapshotReply { .. }
                | Body::TimeoutNow => true,
            }
    }
}

impl<C> AppendEntries<C> {
    /// Whether the follower must reply: it acknowledges entries and answers rounds. It replies to a message that only
    /// carries a new commit index only to reject it.
    #[must_use]
    pub fn expects_reply(&self) -> bool {
        !self.entries.is_empty() || self.round > Round::NONE
    }

    /// The same as [`expects_reply`](AppendEntries::expects_reply).
    #[deprecated(note = "use `expects_reply`")]
    #[must_use]
    pub fn asks(&self) -> bool {
        self.expects_reply()
    }

    /// The terms of the entries never decrease, and none is higher than the leader's.
    #[cfg_attr(target_pointer_width = "64", inline(always))]
    fn is_valid(&self, leader_term: Term) -> bool {
        let mut before = self.previous.term;
        for entry in &self.entries {
            if entry.term < before || entry.term == Term(0) {
                return false;
            }
            before = entry.term;
        }
        self.previous.is_valid() && before <= leader_term
    }
}

impl Position {
    /// Index zero and term zero belong together: both mean that there is no entry.
    fn is_valid(&self) -> bool {
        (self.index == Index(0)) == (self.term == Term(0))
    }
}

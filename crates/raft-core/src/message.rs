//! The messages between servers: the RPCs from the paper and the dissertation. Requests and replies are separate
//! messages, because the network may lose, delay, duplicate or reorder either one.
//!
//! The `round` field is not in the paper. The leader numbers its heartbeats in *rounds*; its requests carry the latest
//! round, and replies echo it. A reply thus proves that the follower still accepted this leader after that round began.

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
    /// (PreVote: dissertation, §9.6). A removed server also sends it as a membership query; see `node/removal.rs`.
    RequestPreVote {
        /// The term in which that election would be held.
        next_term: Term,
        /// The last entry in the sender's durable log.
        last: Position,
    },
    /// The reply to `RequestPreVote`.
    RequestPreVoteReply {
        /// The request's `next_term`.
        next_term: Term,
        /// Whether the sender would grant its vote.
        granted: bool,
    },
    /// A candidate requests a vote (§5.2).
    RequestVote {
        /// The last entry in the candidate's durable log, which the voter compares with its own (§5.4.1).
        last: Position,
        /// Whether the leader started this election with TimeoutNow. If so, voters consider the request even though
        /// they have just heard from the leader (dissertation, §3.10).
        transfer: bool,
    },
    /// The reply to `RequestVote`. A granted vote carries the request's term. A denial carries the voter's own term, so
    /// that a candidate with a lower term learns of it (§5.1).
    RequestVoteReply {
        /// Whether the sender grants its vote in this term.
        granted: bool,
    },
    /// The leader replicates entries, or sends a heartbeat (§5.2, §5.3).
    AppendEntries(AppendEntries<C>),
    /// The follower has durably stored all entries up to `match_index`.
    AppendEntriesReply {
        /// The index of the last entry that the request covered.
        match_index: Index,
        /// The request's round.
        round: Round,
    },
    /// The follower lacks the entry `previous`, has a different entry at that index, or has seen a higher term.
    AppendEntriesRejected {
        /// The request's `previous.index`.
        previous_index: Index,
        /// The last entry at or before `previous` where the logs may match. All of the follower's later entries have
        /// higher terms than `previous`. The leader continues from here (end of §5.3).
        hint: Position,
        /// The request's round, or zero if the request had a lower term, because round numbers restart in each term.
        round: Round,
    },
    /// The leader sends a chunk of its snapshot to a follower that needs compacted entries (§7).
    InstallSnapshot(InstallSnapshot),
    /// The follower has the first `next_offset` bytes of the snapshot. When it has the whole snapshot, it sends
    /// `AppendEntriesReply` instead.
    InstallSnapshotReply {
        /// The index of the last entry in the snapshot.
        last_index: Index,
        /// The offset of the next chunk that the follower needs.
        next_offset: u64,
        /// The request's round, or zero if the request had a lower term.
        round: Round,
    },
    /// The leader tells its successor to start an election immediately (dissertation, §3.10).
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
    /// The latest heartbeat round, which the reply echoes; zero if no reply is needed.
    pub round: Round,
}

/// A chunk of a snapshot (§7, figure 13).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct InstallSnapshot {
    /// The last entry in the snapshot.
    pub last: Position,
    /// The configuration in effect at that entry.
    pub configuration: Configuration,
    /// The chunk's offset in the snapshot, in bytes.
    pub offset: u64,
    /// The chunk's bytes.
    #[cfg_attr(feature = "serde", serde(with = "crate::bytes_encoding"))]
    pub data: Vec<u8>,
    /// Whether this is the last chunk.
    pub done: bool,
    /// The latest heartbeat round, which the reply echoes; zero in a
    /// [configuration report](InstallSnapshot::is_configuration_report).
    pub round: Round,
}

impl InstallSnapshot {
    /// A report that `configuration` is in effect at the committed entry `last`.
    pub(crate) fn configuration_report(last: Position, configuration: Configuration) -> InstallSnapshot {
        InstallSnapshot {
            last,
            configuration,
            offset: 0,
            data: Vec::new(),
            done: false,
            round: Round::NONE,
        }
    }

    /// Whether this is a configuration report, which carries no snapshot and only names the committed members. Any
    /// server can send one, usually to a removed server; see `node/removal.rs`.
    #[must_use]
    pub fn is_configuration_report(&self) -> bool {
        self.round == Round::NONE
    }
}

impl<C> Body<C> {
    /// A removed server's request for the committed members and its missing entries, to be sent in `term`.
    pub(crate) fn membership_query(term: Term, last: Position) -> Body<C> {
        Body::RequestPreVote {
            next_term: term.next(),
            last,
        }
    }

    /// Whether the reply carries no information except its term. That is the case if it rejects a request from an
    /// earlier term, or a request that needed no reply.
    #[must_use]
    pub fn carries_only_term(&self) -> bool {
        matches!(
            self,
            Body::AppendEntriesRejected { round: Round::NONE, .. }
                | Body::InstallSnapshotReply { round: Round::NONE, .. }
        )
    }

    /// Whether this is a request for a vote or a pre-vote.
    pub(crate) fn is_vote_request(&self) -> bool {
        matches!(self, Body::RequestPreVote { .. } | Body::RequestVote { .. })
    }

    /// Whether this is a request. A server answers a request from an earlier term, so that the sender learns of the
    /// later one, but ignores a reply from an earlier term (§5.1).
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
    pub fn is_valid(&self) -> bool {
        let is_term = |term: Term| Term(1) <= term && term <= Term::VALID_MAX;
        let is_possible_entry = |position: &Position| position.is_valid() && position.term <= self.term;
        if !self.is_in_range() {
            return false;
        }

        match &self.body {
            Body::RequestPreVote { next_term, last } => {
                *next_term > self.term && is_term(*next_term) && is_possible_entry(last)
            }
            Body::RequestPreVoteReply { next_term, .. } => is_term(*next_term),
            // A candidate's last entry is from an earlier term than the one it wants to lead.
            Body::RequestVote { last, .. } => is_possible_entry(last) && last.term < self.term,
            Body::AppendEntries(request) => request.is_valid(self.term),
            Body::AppendEntriesRejected {
                previous_index, hint, ..
            } => hint.index <= *previous_index && is_possible_entry(hint),
            Body::InstallSnapshot(request) => request.last.index > Index(0) && is_possible_entry(&request.last),
            Body::AppendEntriesReply { .. }
            | Body::InstallSnapshotReply { .. }
            | Body::RequestVoteReply { .. }
            | Body::TimeoutNow => true,
        }
    }

    /// Whether the terms and indexes are low enough to be incremented safely. This must hold even if a rule is off.
    #[must_use]
    pub fn is_in_range(&self) -> bool {
        let is_index = |index: Index| index <= Index::VALID_MAX;
        let is_position = |position: &Position| is_index(position.index);
        // Only a pre-vote before the first election carries term zero.
        let first_term = match &self.body {
            Body::RequestPreVote { .. } | Body::RequestPreVoteReply { .. } => Term(0),
            _ => Term(1),
        };
        if !(first_term..=Term::VALID_MAX).contains(&self.term) {
            return false;
        }

        match &self.body {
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
    /// Whether the follower must reply, which it does to acknowledge entries and to answer rounds. A message that only
    /// carries a new commit index gets a reply only if it is rejected.
    #[must_use]
    pub fn expects_reply(&self) -> bool {
        !self.entries.is_empty() || self.round > Round::NONE
    }

    /// Checks that the entries' terms never decrease and never exceed the leader's.
    fn is_valid(&self, leader_term: Term) -> bool {
        let mut previous_term = self.previous.term;
        for entry in &self.entries {
            if entry.term < previous_term || entry.term == Term(0) {
                return false;
            }
            previous_term = entry.term;
        }
        self.previous.is_valid() && previous_term <= leader_term
    }
}

impl Position {
    /// The index and the term must be zero together, because each means that there is no entry.
    fn is_valid(&self) -> bool {
        (self.index == Index(0)) == (self.term == Term(0))
    }
}

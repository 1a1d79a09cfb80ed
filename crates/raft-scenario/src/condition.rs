//! Conditions: statements about a cluster or its history. Steps wait for them, and expectations check them.
//!
//! This file defines the syntax tree, the submodules parse it, and `evaluate.rs` evaluates it. For example, "S1 is
//! down" is a `Condition::Server` with a selector for S1 and `ServerState::IsDown`.

mod ambiguity;
mod client;
mod cluster;
mod counter;
mod event;
mod negation;
mod parse;
mod server;
mod subject;

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Index, NodeId, Term};

use crate::message_filter::{MessageFate, MessageFilter};
use crate::server_selector::ServerSelector;
use crate::times::Times;
use raft_sim::Property;

/// A statement that is true, false or unknown at a given moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    Not(Box<Condition>),
    /// A condition about a role, with its verb negated. Unlike `Not`, this negates each server's answer, so "a follower
    /// does not have x=1" needs a follower.
    NegatedVerb(Box<Condition>),
    /// A state of a server. If several servers are named, it must be true for each of them.
    Server(ServerSelector, ServerState),
    /// At least one of these groups is true. A group is true if all its conditions are.
    Either(Vec<Vec<Condition>>),
    /// An event on a server.
    Happened(ServerSelector, EventFilter),
    /// An event on a server, a given number of times.
    HappenedTimes(ServerSelector, EventFilter, Times),
    /// A client's state, or an event at the client.
    Client(ClientId, ClientState),
    /// An event at a client, a given number of times.
    ClientTimes(ClientId, ClientState, Times),
    Member(ServerSelector, Membership),
    /// The cluster has exactly these members.
    Members(MemberList),
    /// A matching message is in flight and will not be lost.
    InFlight(MessageFilter),
    /// An event on any server, however long ago.
    Ever(EventFilter),
    NobodyLeads,
    /// At least two servers believe that they lead.
    TwoLead,
    /// All voters have voted in the same term, and no candidate has a majority of these votes.
    SplitVote,
    /// A client's write was once in a log but is no longer in any.
    WriteVanished,
    /// All of these properties have been violated.
    Violated(Vec<Property>),
    NothingViolated,
    /// This [coverage](raft_sim::PropertyKind::Sometimes) property has been seen.
    Seen(Property),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberList {
    /// All members, in order.
    pub ids: Vec<NodeId>,
    /// The learners among them, in order. `None` if the script names no learners, in which case roles are not compared.
    pub learners: Option<Vec<NodeId>>,
}

/// A server's status in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Membership {
    /// A voter or a learner.
    Member,
    Voter,
    /// A server that receives the log but does not vote.
    Learner,
    NonMember,
}

/// A state that a server can be in. "It" is the server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// The opposite of a state. Unlike [`Condition::Not`], it applies to each server of a group.
    Not(Box<ServerState>),
    /// It is the leader, of this term if one is named.
    Leads(Option<Term>),
    /// It is the server that "the leader" refers to: of all that lead, the one with the highest term.
    IsTheLeader,
    /// It is a candidate, in this term if one is named.
    IsCandidate(Option<Term>),
    /// It is a follower, of this leader if one is named.
    Follows(Option<ServerSelector>),
    /// It is a follower in this term, of this leader if one is named.
    FollowsInTerm(Option<ServerSelector>, Term),
    /// In a two-stage election, it has incremented its term and is waiting to become a candidate.
    Waits,
    IsDown,
    IsUp,
    IsPaused,
    DiskIsStalled,
    /// A disk write is in progress.
    IsWriting,
    /// Its clock drifts by this many parts per million: positive is fast, negative is slow.
    ClockRuns(i64),
    /// It is asking the others whether it could win an election (PreVote).
    AsksForPreVotes,
    /// It is a candidate that has this many votes, its own included.
    HasVotes(u64),
    /// It is a leader that has committed an entry of its own term, so it can change the members.
    HasCommittedInTerm,
    /// It is a leader that holds a lease by its own clock.
    HasLease,
    /// Its term is on its disk, and so is its vote if it has voted.
    HasTermAndVoteOnDisk,
    /// It has voted in its term, and that vote is on its disk.
    HasVoteOnDisk,
    /// It has a snapshot, up to this entry if one is named.
    HasSnapshot(Option<Index>),
    /// The same for the snapshot that a crash would leave.
    HasSnapshotOnDisk(Option<Index>),
    /// Its configuration is joint: a membership change is in progress.
    IsJoint,
    Believes(Belief),
    /// Its links to these servers are intact (`true`) or cut (`false`).
    Reaches(ServerSelector, bool),
    /// All its links are cut, or all links out of its zone if the condition is about the zone.
    IsIsolated,
    InTerm(Term),
    /// It is in a later term than this.
    PastTerm(Term),
    /// It voted for this server in its term; `None` if it has not voted.
    VotedFor(Option<ServerSelector>),
    /// Its log has this many entries.
    Entries(u64),
    Entry {
        index: Index,
        /// `None` matches any term.
        term: Option<Term>,
        /// Whether the entry must be durable.
        on_disk: bool,
    },
    /// Its log's entries are from exactly these terms, in this order.
    Log(Vec<Term>),
    /// Its log is the same as this server's.
    SameLog(ServerSelector),
    /// Its log has an entry that puts this value.
    Logged(Arc<str>, Arc<str>),
    /// Its log contains a client's write.
    LoggedAnyValue,
    /// Its state machine has a value for some key.
    AnyValue,
    /// Its commit index is this or higher.
    Committed(Index),
    /// Its commit index is exactly this.
    CommitIndex(Index),
    /// Its state machine has this value for the key; `None` matches any value.
    Value(Arc<str>, Option<Arc<str>>),
    /// It is a leader, and all followers have all its entries.
    AllMatched,
}

impl ServerState {
    fn negated(self) -> ServerState {
        ServerState::Not(Box::new(self))
    }

    /// The other servers that the state mentions, like the S2 of "follows S2".
    pub(crate) fn peers(&self) -> Option<&ServerSelector> {
        match self.positive() {
            Self::Follows(who)
            | Self::FollowsInTerm(who, _)
            | Self::VotedFor(who)
            | Self::Believes(Belief::Leader(who)) => who.as_ref(),
            Self::Reaches(who, _)
            | Self::SameLog(who)
            | Self::Believes(
                Belief::Member(who, _)
                | Belief::HasEntry(who, _)
                | Belief::NextIndex(who, _)
                | Belief::MatchIndex(who, _),
            ) => Some(who),
            _ => None,
        }
    }

    /// The peers, if the relation takes two servers. A server can vote for itself and have beliefs about itself.
    pub(crate) fn counterparts(&self) -> Option<&ServerSelector> {
        match self.positive() {
            Self::VotedFor(_) | Self::Believes(_) => None,
            _ => self.peers(),
        }
    }

    /// The same relation, with this server in place of its [counterparts](ServerState::counterparts).
    pub(crate) fn with_counterpart(&self, id: NodeId) -> ServerState {
        let who = ServerSelector::Server(id);
        match self {
            Self::Not(state) => state.with_counterpart(id).negated(),
            Self::Follows(_) => Self::Follows(Some(who)),
            Self::FollowsInTerm(_, term) => Self::FollowsInTerm(Some(who), *term),
            Self::Reaches(_, is_reachable) => Self::Reaches(who, *is_reachable),
            Self::SameLog(_) => Self::SameLog(who),
            _ => unreachable!("only a relation between two servers has counterparts"),
        }
    }

    /// The state without its negations.
    pub(crate) fn positive(&self) -> &ServerState {
        match self {
            ServerState::Not(state) => state.positive(),
            state => state,
        }
    }
}

/// What a server believes, whether it is true or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Belief {
    Members(MemberList),
    /// These servers are members of this kind.
    Member(ServerSelector, Membership),
    /// This server leads its term; `None` if no server does.
    Leader(Option<ServerSelector>),
    LeadsItself,
    /// The server leads, and its match index for these servers is at least this index.
    HasEntry(ServerSelector, Index),
    /// The server leads, and has exactly this next index for these servers.
    NextIndex(ServerSelector, Index),
    /// The server leads, and has exactly this match index for these servers.
    MatchIndex(ServerSelector, Index),
}

/// The events on a server that a condition counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventFilter {
    /// Events of this kind. The selector restricts the other server, for kinds that involve one.
    Event(ServerEvent, Option<ServerSelector>),
    /// Matching messages that the server sent, received or missed.
    Message(MessageFate, MessageFilter),
}

/// A kind of event on a server. "It" is the server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ServerEvent {
    /// It granted its vote to another server.
    Granted,
    /// It denied its vote to another server, for this reason if one is named.
    Denied(Option<DenialReason>),
    BecameCandidate,
    /// It was elected, in this term if one is named.
    Elected(Option<Term>),
    /// It was a candidate and became another server's follower.
    Conceded,
    MetHigherTerm,
    /// It rejected another server's entries because of their term.
    RejectedTerm,
    /// It rejected another server's entries because they do not match its log.
    RejectedEntries,
    /// It removed entries from its log: this many at once, if a number is named.
    Truncated(Option<u64>),
    /// As leader, it did not commit an entry because the entry is from an earlier term.
    HeldCommitBack,
    Applied(Index),
    /// It applied an entry with this write, even if that had no effect.
    CommittedWrite(Arc<str>, Arc<str>),
    /// It applied this write, and the write took effect.
    AppliedWrite(Arc<str>, Arc<str>),
    InstalledSnapshot,
    /// As leader, it stepped down because it had not heard from a majority.
    LostQuorum,
    /// It ignored another server's message.
    Ignored,
    /// It refused a request.
    Refused,
    /// It refused a membership change or leadership transfer. The string is the request as a script would write it.
    RefusedTo(String),
    /// It delayed a read until it had committed an entry from its term.
    DelayedRead,
    /// It answered a read using its lease, without asking a majority.
    ReadByLease,
    Crashed,
    /// It restarted after a crash, or started for the first time after it was added.
    Restarted,
    Paused,
    Resumed,
    WriteFailed,
    /// It took a snapshot of its own state.
    TookSnapshot,
    /// As leader, it stepped down: it had met a higher term, lost its quorum or been removed.
    SteppedDown,
    /// It began to transfer leadership to another server.
    BeganTransfer,
    /// It gave up transferring leadership to another server.
    AbandonedTransfer,
    /// It granted a pre-vote to another server.
    GrantedPreVote,
}

/// Why a server denied its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DenialReason {
    /// The candidate's log is behind.
    Log,
    /// The server has already voted in this term.
    Vote,
    /// The candidate's term is lower.
    Term,
    /// The server has recently heard from a leader.
    Leader,
}

/// A client's state, or something that happened to the client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientState {
    /// The client was told that it wrote or read this value.
    Told {
        key: Arc<str>,
        /// `None` if the key has no value.
        value: Option<Arc<str>>,
        /// Whether the answer was outdated; `None` if it does not matter.
        stale: Option<bool>,
    },
    /// It got an answer about any key. The flag is the same as `stale` in `Told`.
    ToldAnyValue(Option<bool>),
    /// Its compare-and-set failed.
    NotAsExpected,
    /// It is waiting for an answer.
    Waits,
    /// It believes that this server leads; `None` if it knows no leader.
    Believes(Option<ServerSelector>),
    /// A server refused the client's request. A field that is `None` matches any refusal.
    TurnedAway {
        /// The server that refused.
        by: Option<ServerSelector>,
        /// The leader that it named.
        to: Option<ServerSelector>,
    },
    /// It timed out and asked another server.
    AskedAgain,
}

//! Conditions: what a script can say about a cluster, or about its history. Steps wait for them, and expectations
//! consist of them.

mod parse;
mod server;

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Index, NodeId, Term};

use crate::message_filter::MessageFilter;
use crate::server_selector::ServerSelector;
use crate::times::Times;
use raft_sim::Property;

/// A condition. It is true or false at a given moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The condition is false.
    Not(Box<Condition>),
    /// A state of a server. If several servers are named, it must be true for each of them.
    Server(ServerSelector, ServerState),
    /// At least one of these groups is true. A group is true if all its conditions are.
    Either(Vec<Vec<Condition>>),
    /// An event on a server.
    Happened(ServerSelector, EventFilter),
    /// An event on a server, a given number of times.
    HappenedTimes(ServerSelector, EventFilter, Times),
    /// A state of a client, or an event.
    Client(ClientId, ClientState),
    /// An event at a client, a given number of times.
    ClientTimes(ClientId, ClientState, Times),
    /// The membership of a server.
    Member(ServerSelector, Membership),
    /// The cluster has exactly these members.
    Members(MemberList),
    /// A matching message is in flight and will not be lost.
    InFlight(MessageFilter),
    /// There is no leader.
    NobodyLeads,
    /// At least two servers believe that they lead.
    TwoLead,
    /// All voters have voted in the same term, and no candidate has a majority of these votes.
    SplitVote,
    /// An entry with a write was in a log, and is in none now.
    WriteVanished,
    /// These properties have been violated.
    Violated(Vec<Property>),
    /// No property has been violated.
    NothingViolated,
    /// This [coverage](raft_sim::PropertyKind::Sometimes) property has been seen.
    Seen(Property),
}

/// The members of a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberList {
    /// All members, in order.
    pub ids: Vec<NodeId>,
    /// The learners among them, in order, if the script names any; `None` if any member can be one.
    pub learners: Option<Vec<NodeId>>,
}

/// A server's status in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Membership {
    /// A voter or a learner.
    Member,
    /// A server that votes.
    Voter,
    /// A server that receives the log, but does not vote.
    Learner,
    /// Not a member.
    NonMember,
}

/// The state of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// It is the leader, of this term if one is named.
    Leads(Option<Term>),
    /// It is a candidate, in this term if one is named.
    IsCandidate(Option<Term>),
    /// It is a follower, of this leader if one is named.
    Follows(Option<ServerSelector>),
    /// Two-stage elections: it has raised its term, and waits before it becomes a candidate.
    Waits,
    /// It is down.
    IsDown,
    /// It is up.
    IsUp,
    /// It is paused.
    IsPaused,
    /// Its disk is stalled.
    DiskIsStalled,
    /// A disk write is in progress.
    IsWriting,
    /// Its clock drifts by this many parts per million: positive is fast, negative is slow.
    ClockRuns(i64),
    /// It asks the others whether it could win an election (PreVote).
    AsksForPreVotes,
    /// It is a candidate that has this many votes, its own included.
    HasVotes(u64),
    /// It is a leader that has committed an entry of its own term, so it can change the members.
    HasCommittedInTerm,
    /// It is a leader that holds a lease by its own clock.
    HasLease,
    /// Its term and its vote are on its disk.
    HasVoteOnDisk,
    /// It has a snapshot, up to this entry if one is named.
    HasSnapshot(Option<Index>),
    /// Its configuration is joint: a membership change is in progress.
    IsJoint,
    /// What it believes about others.
    Believes(Belief),
    /// The links from it to these servers are intact; false: they are cut.
    Reaches(ServerSelector, bool),
    /// All its links are cut.
    IsIsolated,
    /// It is in this term.
    InTerm(Term),
    /// It is in a later term than this.
    PastTerm(Term),
    /// It voted for this server in its term; `None` if it has not voted.
    VotedFor(Option<ServerSelector>),
    /// Its log has this many entries.
    Entries(u64),
    /// It has an entry at this index.
    Entry {
        /// The index.
        index: Index,
        /// The term, if it matters.
        term: Option<Term>,
        /// Whether the entry must be durable.
        on_disk: bool,
    },
    /// It has no entry at this index, or one of another term.
    Lacks {
        /// The index.
        index: Index,
        /// The term, if it matters.
        term: Option<Term>,
    },
    /// Its log has entries of exactly these terms.
    Log(Vec<Term>),
    /// Its log is the same as this server's.
    SameLog(ServerSelector),
    /// Its log has an entry that puts this value.
    Logged(Arc<str>, Arc<str>),
    /// Its log has an entry with a write.
    LoggedAnyValue,
    /// Its state machine has a value for some key.
    AnyValue,
    /// Its commit index is this or higher.
    Committed(Index),
    /// Its state machine has this value for the key; `None` if it has no value.
    Value(Arc<str>, Option<Arc<str>>),
    /// It is a leader, and all followers have all its entries.
    AllMatched,
}

/// What a server believes, whether it is true or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Belief {
    /// The members are these.
    Members(MemberList),
    /// These servers are members of this kind.
    Member(ServerSelector, Membership),
    /// This server leads its term; `None` if no server does.
    Leader(Option<ServerSelector>),
    /// It believes that it is the leader.
    LeadsItself,
    /// As a leader: these servers have its entries up to this one.
    HasEntry(ServerSelector, Index),
}

/// The events on a server that a condition counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventFilter {
    /// Events of this kind. The selector restricts the other server, for kinds that involve one.
    Event(ServerEvent, Option<ServerSelector>),
    /// Matching messages that the server sent, received or missed.
    Message(MessageFate, MessageFilter),
}

/// What happened to a message, from the point of view of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageFate {
    /// The server sent it.
    Sent,
    /// The server received it.
    Received,
    /// It was lost on its way to the server, or arrived while the server was down.
    Missed,
}

/// A kind of event on a server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ServerEvent {
    /// It granted its vote to another server.
    Granted,
    /// It denied its vote to another server, for this reason if one is named.
    Denied(Option<DenialReason>),
    /// It became a candidate.
    BecameCandidate,
    /// It was elected, in this term if one is named.
    Elected(Option<Term>),
    /// It was a candidate and became another server's follower.
    Conceded,
    /// It saw a higher term.
    MetHigherTerm,
    /// It rejected another server's entries because of their term.
    RejectedTerm,
    /// It rejected another server's entries because they do not match its log.
    RejectedEntries,
    /// It removed this many entries from its log.
    Truncated(u64),
    /// As leader, it did not commit an entry because the entry is from an earlier term.
    HeldCommitBack,
    /// It applied this entry.
    Applied(Index),
    /// It installed a snapshot.
    InstalledSnapshot,
    /// As leader, it stepped down because it had not heard from a majority.
    LostQuorum,
    /// It ignored another server's message.
    Ignored,
    /// It refused a request.
    Refused,
    /// It refused this membership change or leadership transfer, in the words of a script.
    RefusedTo(String),
    /// It delayed a read until it had committed an entry from its term.
    DelayedRead,
    /// It answered a read using its lease, without asking a majority.
    ReadByLease,
    /// It crashed.
    Crashed,
    /// It restarted after a crash, or started for the first time after it was added.
    Restarted,
    /// It was paused.
    Paused,
    /// It resumed.
    Resumed,
    /// One of its disk writes failed.
    WriteFailed,
    /// It took a snapshot of its own state.
    TookSnapshot,
    /// As leader, it stepped down without seeing a higher term: it had lost its quorum or was removed.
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
    /// The server hears from a leader.
    Leader,
}

/// A state of a client, or something that happened to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientState {
    /// It got an answer with this value: it wrote the value or read it; `None` if the key has no value.
    Told {
        /// The key.
        key: Arc<str>,
        /// The value.
        value: Option<Arc<str>>,
        /// Whether the answer was outdated; `None` if it does not matter.
        stale: Option<bool>,
    },
    /// It got an answer about any key; whether that was outdated, if it matters.
    ToldAnyValue(Option<bool>),
    /// Its compare-and-set failed.
    NotAsExpected,
    /// It is waiting for an answer.
    Waits,
    /// It believes that this server leads; `None` if it knows no leader.
    Believes(Option<ServerSelector>),
    /// A server refused its request, and named the leader if `to` is set.
    TurnedAway {
        /// The server that refused.
        by: Option<ServerSelector>,
        /// The leader that it named.
        to: Option<ServerSelector>,
    },
    /// It timed out, and asked another server.
    AskedAgain,
}

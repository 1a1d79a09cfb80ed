//! Conditions: what a script can say about a cluster, or about its history. Steps wait for them, and expectations
//! consist of them.

mod parse;
mod server;

use std::sync::Arc;

use raft_core::session::ClientId;
use raft_core::{Index, NodeId, Term};

use crate::message_filter::MessageFilter;
use crate::times::Times;
use crate::who::Who;
use raft_sim::Property;

/// A condition. It is true or false at a given moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The condition is false.
    Not(Box<Condition>),
    /// A state of a server. If several servers are named, it must be true for each of them.
    Server(Who, ServerState),
    /// At least one of these groups is true. A group is true if all its conditions are.
    Either(Vec<Vec<Condition>>),
    /// An event on a server.
    Happened(Who, ServerEvent),
    /// An event on a server, so many times.
    HappenedTimes(Who, ServerEvent, Times),
    /// A state of a client, or an event.
    Client(ClientId, ClientState),
    /// An event at a client, so many times.
    ClientTimes(ClientId, ClientState, Times),
    /// The membership of a server.
    Member(Who, Membership),
    /// The cluster has exactly these members.
    Members(Members),
    /// Such a message is in flight, and will not be lost.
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
pub struct Members {
    /// All members, in order.
    pub ids: Vec<NodeId>,
    /// The learners among them, in order, if the script names any; none: any member can be one.
    pub learners: Option<Vec<NodeId>>,
}

/// What a server is in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Membership {
    /// A voter or a learner.
    Member,
    /// A server that votes.
    Voter,
    /// A server that receives the log, but does not vote.
    Learner,
    /// Not a member.
    Stranger,
}

/// The state of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// It is the leader, of this term if one is named.
    Leads(Option<Term>),
    /// It is a candidate, in this term if one is named.
    Stands(Option<Term>),
    /// It is a follower, of this leader if one is named.
    Follows(Option<Who>),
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
    Writes,
    /// Its clock runs fast by so many millionths; negative: slow.
    ClockRuns(i64),
    /// It asks the others whether it could win an election (PreVote).
    AsksForPreVotes,
    /// It is a candidate that has so many votes, its own included.
    HasVotes(u64),
    /// It is a leader that has committed an entry of its own term, so it can change the members.
    HasCommittedInTerm,
    /// It is a leader that holds a lease by its own clock.
    HasLease,
    /// Its term and its vote are on its disk.
    HasVoteOnDisk,
    /// It has a snapshot, up to this entry if one is named.
    HasSnapshot(Option<Index>),
    /// Its configuration is joint: a change of the members is on the way.
    IsJoint,
    /// What it believes about others.
    Believes(Belief),
    /// The links from it to these servers are intact; false: they are cut.
    Reaches(Who, bool),
    /// All its links are cut.
    IsIsolated,
    /// It is in this term.
    InTerm(Term),
    /// It is in a later term than this.
    PastTerm(Term),
    /// It voted for this server in its term; none: it has not voted.
    VotedFor(Option<Who>),
    /// Its log has so many entries.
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
    /// Its log is the same as that of this server.
    SameLog(Who),
    /// Its log has an entry that puts this value.
    Logged(Arc<str>, Arc<str>),
    /// Its log has an entry with a write.
    LoggedAnyValue,
    /// Its state machine has a value for some key.
    AnyValue,
    /// Its commit index is this or higher.
    Committed(Index),
    /// Its state machine has this value for the key; none: no value.
    Value(Arc<str>, Option<Arc<str>>),
    /// It is a leader, and all followers have all its entries.
    AllMatched,
}

/// What a server believes, whether it is true or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Belief {
    /// The members are these.
    Members(Members),
    /// These servers are members of this kind.
    Member(Who, Membership),
    /// This server leads its term; none: no server does.
    Leader(Option<Who>),
    /// It leads itself.
    LeadsItself,
    /// As a leader: these servers have its entries up to this one.
    HasEntry(Who, Index),
}

/// An event on a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerEvent {
    /// It granted its vote to this server.
    Granted(Who),
    /// It denied its vote to this server, for this reason if one is named.
    Denied(Who, Option<DenialReason>),
    /// It became a candidate.
    Stood,
    /// It was elected, in this term if one is named.
    Elected(Option<Term>),
    /// It was a candidate, and became a follower of this leader.
    GaveWay(Who),
    /// It saw a higher term.
    MetHigherTerm,
    /// It rejected this server's entries because of their term.
    RefusedTerm(Who),
    /// It rejected this server's entries because they do not fit its log.
    RefusedLog(Who),
    /// It removed so many entries from its log.
    Cut(u64),
    /// It is the leader, and did not commit an entry because it is of an earlier term.
    HeldBack,
    /// It applied this entry.
    Applied(Index),
    /// It installed a snapshot.
    Installed,
    /// It was the leader, and stepped down because it had not heard from a majority.
    LostQuorum,
    /// It ignored a message from this server.
    Ignored(Who),
    /// It refused a request.
    Refused,
    /// It refused this change of the members or transfer of leadership, in the words of a script.
    RefusedTo(String),
    /// It delayed a read until it has committed an entry of its term.
    PutReadOff,
    /// It answered a read by its lease, without asking a majority.
    ReadByLease,
    /// It sent such a message.
    Sent(MessageFilter),
    /// It received such a message.
    Got(MessageFilter),
    /// A message to it was lost, or arrived while it was down.
    Missed(MessageFilter),
    /// It crashed.
    Crashed,
    /// It started again after a crash, or for the first time after it was added.
    Restarted,
    /// It was paused.
    Paused,
    /// It resumed.
    Resumed,
    /// A disk write of it failed.
    WriteFailed,
    /// It took a snapshot of its own state.
    TookSnapshot,
    /// It was the leader, and stepped down without a higher term: it had lost its quorum, or was removed.
    SteppedDown,
    /// It began to transfer its leadership to this server.
    BeganTransfer(Who),
    /// It gave up the transfer of its leadership to this server.
    AbandonedTransfer(Who),
    /// It would vote for this server (PreVote).
    GrantedPreVote(Who),
}

/// Why a server denied its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
    /// It got an answer with this value: it wrote the value or read it; none: the key has no value.
    Told {
        /// The key.
        key: Arc<str>,
        /// The value.
        value: Option<Arc<str>>,
        /// Whether the answer was outdated; none: it does not matter.
        stale: Option<bool>,
    },
    /// It got an answer about any key; whether that was outdated, if it matters.
    ToldAnyValue(Option<bool>),
    /// Its compare-and-set failed.
    NotAsExpected,
    /// It is waiting for an answer.
    Waits,
    /// It believes that this server leads; none: it knows no leader.
    Believes(Option<Who>),
    /// A server refused its request, and named the leader if `to` is set.
    TurnedAway {
        /// The server that refused.
        by: Option<Who>,
        /// The leader that it named.
        to: Option<Who>,
    },
    /// It timed out, and asked another server.
    AskedAgain,
}

//! The ways in which a run can deviate from its script. A [`Failure`](crate::Failure) adds the place and the evidence.

use raft_core::{Index, NodeId, Refusal, Rule, SettingsError};
use raft_sim::{ClientId, Property};

use crate::tool::Objection;
use crate::truth::Unknown;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// A step timed out. Its actions were carried out anyway.
    TimedOut,
    /// A step timed out: its condition had become true before the last `when` began to wait, but not again.
    TrueTooEarly,
    /// The time of a step had already passed.
    TimePassed,
    /// An instruction was skipped because it names a server that does not exist, or it changed the links of a server
    /// that was never added.
    NoServer(NodeId),
    /// An instruction was skipped because it names a zone that does not exist.
    NoZone,
    /// A request was skipped because its server is down or paused.
    NotActive(NodeId),
    /// A server was told to crash during a disk write but was not writing, so it was left alone.
    NotWriting(NodeId),
    /// A client was told to give up but was not waiting for an answer.
    NotWaiting(ClientId),
    /// A server refused a request.
    Refused {
        /// `None` if there was no leader.
        by: Option<NodeId>,
        /// The request as a script would write it.
        request: String,
        why: Refusal,
        /// The entry that completes the membership change in progress, if there is one.
        wait_for: Option<Index>,
    },
    /// An instruction was skipped because it matches no server.
    NoMatch,
    /// An instruction was skipped because it matches no message in flight.
    NoMessage,
    /// A setting was not changed because it conflicts with the others.
    Settings(SettingsError),
    /// An expectation is false.
    False,
    /// An expectation is neither true nor false, or a step timed out on such a condition.
    CannotTell(Unknown),
    /// The server that `leader:` names does not lead.
    NotElected(NodeId, Defeat),
    /// A request was skipped because it promotes, demotes or replaces a server that is not a member.
    NotAMember(NodeId),
    /// A single instruction was skipped because it names a zone that the cluster has not planned for its server.
    OtherZone,
    /// A partition was skipped because it has one group and does not say whether the other servers stay together.
    OneSided,
    /// A property was violated unexpectedly.
    Violated(Property),
    /// The script was stopped because it exceeded a limit, which the situation names.
    TooManySteps,
    /// This many of a question's choices are true at the next caption, instead of exactly one.
    TrueChoices(usize),
    /// The solution of a puzzle does not meet its goals.
    NotSolved,
    /// A move of the solution is not allowed.
    NotAllowed(Objection),
    /// The solution has this many moves, but the puzzle states a different number.
    OtherMoves(u64),
    /// The goals of a puzzle are met without any move.
    SolvesItself,
}

/// Why the server that `leader:` names does not lead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Defeat {
    NotAVoter,
    LogBehind,
    /// It could win if this rule were on.
    RuleOff(Rule),
    /// The links to the voters that it needs lose every message.
    Unreachable,
    /// It could have won, but its votes were late or lost.
    NoVotesInTime,
    /// It won, but did not stay the leader.
    SteppedDown,
}

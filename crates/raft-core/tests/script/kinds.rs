//! Names every kind of reason and refusal, so that a test can check that the transcripts show each at least once.
//!
//! A reason is a node's explanation of a decision. A refusal is its answer to a request that it cannot accept.

use raft_core::{EntriesRejection, IgnoreReason, Reason, Refusal, VoteDenial};

/// From a list of `pattern => name` pairs, defines the constant `$all` with every name, and the function `$kind_of`
/// that maps a value to its name. The `match` is exhaustive, so the compiler reports a missing kind.
macro_rules! kinds {
    ($all:ident, $kind_of:ident($what:ty), $($pattern:pat => $kind:literal,)*) => {
        pub(crate) const $all: &[&str] = &[$($kind),*];

        pub(crate) fn $kind_of(what: &$what) -> &'static str {
            match what {
                $($pattern => $kind,)*
            }
        }
    };
}

kinds! {
    REFUSALS, refusal_kind(Refusal),
    Refusal::NotLeader { leader: Some(_) } => "Refused, NotLeader but another",
    Refusal::NotLeader { leader: None } => "Refused, NotLeader and none is known",
    Refusal::Transferring { .. } => "Refused, Transferring",
    Refusal::TooMuchUncommitted { .. } => "Refused, TooMuchUncommitted",
    Refusal::NoLeases => "Refused, NoLeases",
    Refusal::ChangeUnderWay { .. } => "Refused, ChangeUnderWay",
    Refusal::NothingCommittedInTerm => "Refused, NothingCommittedInTerm",
    Refusal::NoChange => "Refused, NoChange",
    Refusal::NoVoters => "Refused, NoVoters",
    Refusal::NotAVoter => "Refused, NotAVoter",
}

kinds! {
    REASONS, reason_kind(Reason),
    Reason::ElectionTimedOut { .. } => "ElectionTimedOut",
    Reason::PreVoteBegan { .. } => "PreVoteBegan",
    Reason::PreVoteGranted { .. } => "PreVoteGranted",
    Reason::PreVoteDenied { by: VoteDenial::LowerTerm { .. }, .. } => "PreVoteDenied, LowerTerm",
    Reason::PreVoteDenied { by: VoteDenial::LogBehind { .. }, .. } => "PreVoteDenied, LogBehind",
    // A pre-vote for a later term is never denied because of a vote in this one.
    Reason::PreVoteDenied { by: VoteDenial::LeaderAlive { .. } | VoteDenial::AlreadyVoted { .. }, .. } =>
        "PreVoteDenied, LeaderAlive",
    Reason::PreVoteCounted { granted: true, .. } => "PreVoteCounted, granted",
    Reason::PreVoteCounted { granted: false, .. } => "PreVoteCounted, denied",
    Reason::HeartbeatTimedOut { .. } => "HeartbeatTimedOut",
    Reason::ElectionDelayEnded { own_vote: true, .. } => "ElectionDelayEnded with the own vote",
    Reason::ElectionDelayEnded { own_vote: false, .. } => "ElectionDelayEnded without the own vote",
    Reason::TimeoutNowReceived { .. } => "TimeoutNowReceived",
    Reason::VotesAskedAgain { .. } => "VotesAskedAgain",
    Reason::HigherTerm { .. } => "HigherTerm",
    Reason::VoteGranted { .. } => "VoteGranted",
    Reason::VoteDenied { by: VoteDenial::LowerTerm { .. }, .. } => "VoteDenied, LowerTerm",
    Reason::VoteDenied { by: VoteDenial::AlreadyVoted { .. }, .. } => "VoteDenied, AlreadyVoted",
    // While a leader is alive, servers ignore vote requests instead of denying them.
    Reason::VoteDenied { by: VoteDenial::LogBehind { .. } | VoteDenial::LeaderAlive { .. }, .. } =>
        "VoteDenied, LogBehind",
    Reason::VoteCounted { granted: true, .. } => "VoteCounted, granted",
    Reason::VoteCounted { granted: false, .. } => "VoteCounted, denied",
    Reason::Elected { .. } => "Elected",
    Reason::LeaderHeard { was_candidate: false, .. } => "LeaderHeard by a follower",
    Reason::LeaderHeard { was_candidate: true, .. } => "LeaderHeard by a candidate",
    Reason::HeartbeatDue => "HeartbeatDue",
    Reason::QuorumLost { .. } => "QuorumLost",
    Reason::Removed { .. } => "Removed",
    Reason::ConfigurationInForce { joint: false, .. } => "ConfigurationInForce",
    Reason::ConfigurationInForce { joint: true, .. } => "ConfigurationInForce, joint",
    Reason::RemovalReported { .. } => "RemovalReported",
    Reason::FollowerLostEntries { .. } => "FollowerLostEntries",
    Reason::ElectionPostponed => "ElectionPostponed",
    Reason::TransferBegan { .. } => "TransferBegan",
    Reason::TimeoutNowSent { .. } => "TimeoutNowSent",
    Reason::TransferAbandoned { .. } => "TransferAbandoned",
    Reason::SnapshotNeeded { .. } => "SnapshotNeeded",
    Reason::SnapshotChunkReceived { done: false, .. } => "SnapshotChunkReceived",
    Reason::SnapshotChunkReceived { done: true, .. } => "SnapshotChunkReceived, done",
    Reason::SnapshotInstalled { .. } => "SnapshotInstalled",
    Reason::Compacted { .. } => "Compacted",
    Reason::ReadWaitsForCommit { .. } => "ReadWaitsForCommit",
    Reason::ReadIndexStarted { .. } => "ReadIndexStarted",
    Reason::ReadConfirmed { .. } => "ReadConfirmed",
    Reason::LeaseHolds { .. } => "LeaseHolds",
    Reason::EntriesAccepted { .. } => "EntriesAccepted",
    Reason::EntriesRejected { by: EntriesRejection::LowerTerm { .. }, .. } => "EntriesRejected, LowerTerm",
    Reason::EntriesRejected { by: EntriesRejection::PreviousMissing { .. }, .. } => "EntriesRejected, PreviousMissing",
    Reason::EntriesRejected { by: EntriesRejection::PreviousDiffers { .. }, .. } => "EntriesRejected, PreviousDiffers",
    Reason::NextIndexDecreased { .. } => "NextIndexDecreased",
    Reason::FollowerMatched { .. } => "FollowerMatched",
    Reason::CommitHeld { .. } => "CommitHeld",
    Reason::MajorityMatched { .. } => "MajorityMatched",
    Reason::CommitLearned { .. } => "CommitLearned",
    Reason::Appended { .. } => "Appended",
    Reason::Ignored { by: IgnoreReason::NotForMe, .. } => "Ignored, NotForMe",
    Reason::Ignored { by: IgnoreReason::UnknownServer, .. } => "Ignored, UnknownServer",
    Reason::Ignored { by: IgnoreReason::InvalidMessage, .. } => "Ignored, InvalidMessage",
    Reason::Ignored { by: IgnoreReason::OldTerm { .. }, .. } => "Ignored, OldTerm",
    Reason::Ignored { by: IgnoreReason::LeaderAlive { .. }, .. } => "Ignored, LeaderAlive",
    Reason::Ignored { by: IgnoreReason::NotAVoter, .. } => "Ignored, NotAVoter",
    Reason::Ignored { by: IgnoreReason::ChunkOutOfOrder { .. }, .. } => "Ignored, ChunkOutOfOrder",
    Reason::Ignored { by: IgnoreReason::StaleMessage, .. } => "Ignored, StaleMessage",
    Reason::Ignored { by: IgnoreReason::SecondLeader, .. } => "Ignored, SecondLeader",
    Reason::Ignored { by: IgnoreReason::TruncatesCommitted { .. }, .. } => "Ignored, TruncatesCommitted",
}

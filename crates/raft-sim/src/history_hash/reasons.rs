//! How the reasons that nodes give for their decisions enter the trace hash, the fingerprint of a history.
//!
//! Each row hashes a variant as its number followed by the listed fields. Links contain the hash, so existing rows
//! never change.

use raft_core::{EntriesRejection, IgnoreReason, Reason, Refusal, VoteDenial};

use super::table::variants;

variants!(Reason {
    1 = ElectionTimedOut { term, waited_us },
    2 = VotesAskedAgain { servers },
    3 = HigherTerm { from, mine, theirs },
    4 = VoteGranted { to, term },
    5 = VoteDenied { to, by },
    6 = VoteCounted { from, granted, votes, needed },
    7 = Elected { term, votes, needed },
    8 = LeaderHeard { leader, term, was_candidate },
    9 = HeartbeatDue,
    10 = EntriesAccepted { from, matched, appended, truncated },
    11 = EntriesRejected { from, by },
    12 = NextIndexDecreased { to, next_index },
    13 = FollowerMatched { from, matched },
    14 = CommitHeld { index, entry_term, current_term },
    15 = MajorityMatched { index, servers, needed },
    16 = CommitLearned { from, index },
    17 = Appended { index, term },
    18 = Ignored { from, by },
    19 = PreVoteBegan { next_term, waited_us },
    20 = PreVoteGranted { to, next_term },
    21 = PreVoteDenied { to, by },
    22 = PreVoteCounted { from, granted, votes, needed },
    23 = HeartbeatTimedOut { term, waited_us, delay_us },
    24 = ElectionDelayEnded { term, own_vote },
    25 = TimeoutNowReceived { from, term },
    26 = QuorumLost { term },
    27 = Removed { index, term },
    28 = ConfigurationInForce { index, voters, learners, joint },
    29 = TransferBegan { to },
    30 = TimeoutNowSent { to },
    31 = TransferAbandoned { to },
    32 = SnapshotNeeded { to, last },
    33 = SnapshotChunkReceived { from, bytes, done },
    34 = SnapshotInstalled { kept, last },
    35 = Compacted { first_index, last },
    36 = ReadWaitsForCommit { id },
    37 = ReadIndexStarted { id, round },
    38 = ReadConfirmed { id, round },
    39 = LeaseHolds { id, left_us },
    40 = RemovalReported { from, index },
    41 = ElectionPostponed,
    42 = FollowerLostEntries { from, matched },
});

variants!(VoteDenial {
    1 = LowerTerm { mine, theirs },
    2 = AlreadyVoted { for_ },
    3 = LogBehind { mine, theirs },
    4 = LeaderAlive { heard_us_ago },
});

variants!(EntriesRejection {
    1 = LowerTerm { mine, theirs },
    2 = PreviousMissing { last, previous },
    3 = PreviousDiffers { mine, previous },
});

variants!(IgnoreReason {
    1 = NotForMe,
    2 = UnknownServer,
    3 = InvalidMessage,
    4 = OldTerm { theirs },
    5 = StaleMessage,
    6 = SecondLeader,
    7 = TruncatesCommitted { commit_index },
    8 = LeaderAlive { heard_us_ago },
    9 = NotAVoter,
    10 = ChunkOutOfOrder { next_offset },
});

// Number 10 is taken by `RetryReason::OutcomeUnknown` in `clients.rs`.
variants!(Refusal {
    1 = NotLeader { leader },
    2 = Transferring { to },
    3 = TooMuchUncommitted { bytes },
    4 = NoLeases,
    5 = ChangeUnderWay { index },
    6 = NothingCommittedInTerm,
    7 = NoChange,
    8 = NoVoters,
    9 = NotAVoter,
});

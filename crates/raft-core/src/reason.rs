//! Why a node did something. Each decision is plain data, which hosts can turn into text.

use crate::{Index, NodeId, Position, ReadId, Round, Term};

/// A node's decision and the facts behind it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The election timeout passed without a leader or an election result, so the server starts an election in a new
    /// term (§5.2).
    ElectionTimedOut {
        /// The new term.
        term: Term,
        /// How long the server had waited, in microseconds.
        waited_us: u64,
    },
    /// PreVote: the election timeout passed without a leader, and the server asks whether it could win an election
    /// (dissertation, §9.6).
    PreVoteBegan {
        /// The term in which that election would be held.
        next_term: Term,
        /// How long the server had waited, in microseconds.
        waited_us: u64,
    },
    /// PreVote: the server would vote for the sender.
    PreVoteGranted {
        /// The server that asked.
        to: NodeId,
        /// The term it asked about.
        next_term: Term,
    },
    /// PreVote: the server would not vote for the sender.
    PreVoteDenied {
        /// The server that asked.
        to: NodeId,
        /// Why the pre-vote was denied.
        by: VoteDenial,
    },
    /// PreVote: a reply arrived.
    PreVoteCounted {
        /// The voter.
        from: NodeId,
        /// Whether the voter would grant its vote.
        granted: bool,
        /// How many servers would grant their votes so far, this one included.
        votes: u64,
        /// How many votes make a majority. In a joint configuration, both numbers refer to the side that is further
        /// from a majority.
        needed: u64,
    },
    /// Two-stage election: no heartbeat arrived within the heartbeat timeout. The server incremented its term and is
    /// waiting out the election delay.
    HeartbeatTimedOut {
        /// The new term.
        term: Term,
        /// How long the server had waited for a heartbeat, in microseconds.
        waited_us: u64,
        /// The election delay, in microseconds.
        delay_us: u64,
    },
    /// Two-stage election: the election delay ended, and the server became a candidate.
    ElectionDelayEnded {
        /// The current term.
        term: Term,
        /// Whether the server votes for itself, which it does unless it has voted for another candidate in this term.
        own_vote: bool,
    },
    /// The leader sent TimeoutNow, and the server started an election immediately (dissertation, §3.10).
    TimeoutNowReceived {
        /// The leader.
        from: NodeId,
        /// The new term.
        term: Term,
    },
    /// A candidate repeated its request to the voters that have not answered (§5.1: "servers retry RPCs").
    VotesAskedAgain {
        /// How many voters were asked again.
        servers: u64,
    },
    /// The server learned of a higher term and adopted it (§5.1).
    HigherTerm {
        /// The sender of the message.
        from: NodeId,
        /// The server's old term.
        mine: Term,
        /// The higher term.
        theirs: Term,
    },
    /// The server granted its vote (§5.2, §5.4.1).
    VoteGranted {
        /// The candidate.
        to: NodeId,
        /// The term of the vote.
        term: Term,
    },
    /// The server denied its vote.
    VoteDenied {
        /// The candidate.
        to: NodeId,
        /// Why the vote was denied.
        by: VoteDenial,
    },
    /// A candidate counted a reply to its vote request, or its own vote.
    VoteCounted {
        /// The voter.
        from: NodeId,
        /// Whether the voter granted its vote.
        granted: bool,
        /// How many votes the candidate has now, its own included.
        votes: u64,
        /// How many votes make a majority. In a joint configuration, both numbers refer to the side that is further
        /// from a majority.
        needed: u64,
    },
    /// A majority voted for the candidate, and it became the leader (§5.2).
    Elected {
        /// The leader's term.
        term: Term,
        /// How many votes the leader received.
        votes: u64,
        /// How many votes make a majority. In a joint configuration, both numbers refer to the side that is further
        /// from a majority.
        needed: u64,
    },
    /// The server heard from the leader of its term for the first time and now follows it (§5.2).
    LeaderHeard {
        /// The leader.
        leader: NodeId,
        /// The current term.
        term: Term,
        /// Whether the server abandoned a campaign as a candidate or pre-candidate.
        was_candidate: bool,
    },
    /// The heartbeat interval has passed, and the leader sends heartbeats (§5.2).
    HeartbeatDue,
    /// The leader did not hear from a majority for an election timeout, and stepped down (dissertation, §6.2).
    QuorumLost {
        /// The leader's term.
        term: Term,
    },
    /// The leader committed a configuration in which it is not a voter, and stepped down (§6).
    Removed {
        /// The index of the configuration's entry.
        index: Index,
        /// The leader's term.
        term: Term,
    },
    /// A different configuration has taken effect (§6).
    ConfigurationInForce {
        /// The index of the configuration's entry. If a newer configuration was removed from the log, an earlier one
        /// takes effect again.
        index: Index,
        /// The number of voters.
        voters: u64,
        /// The number of learners.
        learners: u64,
        /// Whether this is a joint configuration, in which two sets of voters must agree.
        joint: bool,
    },
    /// Another server reported a committed configuration that excludes this server, which therefore stops starting
    /// elections.
    RemovalReported {
        /// The server that sent the report.
        from: NodeId,
        /// The index up to which that configuration is committed.
        index: Index,
    },
    /// The election timeout passed a second time while the server's term and vote were still not durable. The server
    /// could not record its own vote in a new term, so it waits for the disk.
    ElectionPostponed,
    /// The leader began a leadership transfer (dissertation, §3.10).
    TransferBegan {
        /// The successor.
        to: NodeId,
    },
    /// The successor has all entries, and the leader sent it TimeoutNow.
    TimeoutNowSent {
        /// The successor.
        to: NodeId,
    },
    /// The successor was not elected within an election timeout, and the leader abandoned the transfer.
    TransferAbandoned {
        /// The successor.
        to: NodeId,
    },
    /// The leader has compacted entries that a follower needs, so it starts sending a snapshot (§7).
    SnapshotNeeded {
        /// The follower.
        to: NodeId,
        /// The last entry in the snapshot.
        last: Position,
    },
    /// A chunk of a snapshot arrived (§7).
    SnapshotChunkReceived {
        /// The leader.
        from: NodeId,
        /// How many bytes have arrived so far.
        bytes: u64,
        /// Whether the snapshot is complete.
        done: bool,
    },
    /// The server installed a snapshot from the leader (§7).
    SnapshotInstalled {
        /// The last entry in the snapshot.
        last: Position,
        /// How many entries after the snapshot the server kept in its log.
        kept: u64,
    },
    /// The server compacted its log (§7).
    Compacted {
        /// The last entry in the snapshot.
        last: Position,
        /// The first entry that is still in the log.
        first_index: Index,
    },
    /// A read waits until the leader has committed an entry from its own term (§8).
    ReadWaitsForCommit {
        /// The read's ID.
        id: ReadId,
    },
    /// The leader started a round of heartbeats to confirm its leadership for a read (§8).
    ReadIndexStarted {
        /// The read's ID.
        id: ReadId,
        /// The round that a majority must answer.
        round: Round,
    },
    /// A majority answered the heartbeat round that a read was waiting for (§8).
    ReadConfirmed {
        /// The read's ID.
        id: ReadId,
        /// The round that was answered.
        round: Round,
    },
    /// The leader holds a lease, so a read needs no round of heartbeats (dissertation, §6.4.1).
    LeaseHolds {
        /// The read's ID.
        id: ReadId,
        /// How much longer the lease lasts, in microseconds.
        left_us: u64,
    },
    /// A follower accepted entries or a heartbeat from the leader (§5.3).
    EntriesAccepted {
        /// The leader.
        from: NodeId,
        /// The index up to which the logs match.
        matched: Index,
        /// How many entries the follower appended.
        appended: u64,
        /// How many conflicting entries the follower removed.
        truncated: u64,
    },
    /// A server rejected entries or a heartbeat.
    EntriesRejected {
        /// The sender.
        from: NodeId,
        /// Why the entries were rejected.
        by: EntriesRejection,
    },
    /// A follower rejected entries because its log differs, and the leader decreased its `next_index` (§5.3).
    NextIndexDecreased {
        /// The follower.
        to: NodeId,
        /// The new `next_index`.
        next_index: Index,
    },
    /// A follower acknowledged entries, and the leader increased its `match_index`.
    FollowerMatched {
        /// The follower.
        from: NodeId,
        /// The new `match_index`.
        matched: Index,
    },
    /// A majority has an entry from an earlier term, which is not enough to commit it (§5.4.2).
    CommitHeld {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        entry_term: Term,
        /// The leader's term.
        current_term: Term,
    },
    /// A majority has an entry from the leader's own term, which commits it and all entries before it (§5.3, §5.4.2).
    MajorityMatched {
        /// The entry's index.
        index: Index,
        /// The number of servers on which the entry is durable.
        servers: u64,
        /// How many servers make a majority. In a joint configuration, both numbers refer to the side that is further
        /// from a majority.
        needed: u64,
    },
    /// A follower learned from the leader that more entries are committed (§5.3).
    CommitLearned {
        /// The leader.
        from: NodeId,
        /// The follower's new commit index.
        index: Index,
    },
    /// The leader appended an entry to its log (§5.3; for a no-op, §8).
    Appended {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
    },
    /// The server ignored a message.
    Ignored {
        /// The sender.
        from: NodeId,
        /// Why the message was ignored.
        by: IgnoreReason,
    },
    /// A follower no longer has entries that it acknowledged, so it must have lost its disk. The leader resets its
    /// `match_index` and sends the log again.
    FollowerLostEntries {
        /// The follower.
        from: NodeId,
        /// The follower's `match_index` before the reset.
        matched: Index,
    },
}

/// Why a server denies its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteDenial {
    /// The candidate's term is lower than the voter's (§5.1).
    LowerTerm {
        /// The voter's term.
        mine: Term,
        /// The candidate's term.
        theirs: Term,
    },
    /// The server has voted for another candidate in this term (§5.2).
    AlreadyVoted {
        /// The other candidate.
        for_: NodeId,
    },
    /// The candidate's log is less up-to-date than the voter's (§5.4.1).
    LogBehind {
        /// The last entry in the voter's log.
        mine: Position,
        /// The last entry in the candidate's log.
        theirs: Position,
    },
    /// PreVote: the server has recently heard from a leader (dissertation, §9.6).
    LeaderAlive {
        /// How long ago, in microseconds; zero on the leader itself.
        heard_us_ago: u64,
    },
}

/// Why a server rejects entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EntriesRejection {
    /// The sender's term is lower than the server's, so the sender is no longer the leader (§5.1).
    LowerTerm {
        /// The server's term.
        mine: Term,
        /// The sender's term.
        theirs: Term,
    },
    /// The follower lacks the entry before the new ones (§5.3).
    PreviousMissing {
        /// The last index in the follower's log.
        last: Index,
        /// The entry before the new ones.
        previous: Position,
    },
    /// The follower's entry just before the new ones is from a different term (§5.3).
    PreviousDiffers {
        /// The term of the follower's entry.
        mine: Term,
        /// The entry before the new ones.
        previous: Position,
    },
}

/// Why a server ignores a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum IgnoreReason {
    /// The message is for another server.
    NotForMe,
    /// The sender is not a member of the cluster.
    UnknownServer,
    /// No correct server sends such a message, so it is damaged or forged.
    InvalidMessage,
    /// The message is from an earlier term (§5.1).
    OldTerm {
        /// The message's term.
        theirs: Term,
    },
    /// The sender requests votes, but this server has recently heard from a leader (dissertation, §4.2.3).
    LeaderAlive {
        /// How long ago, in microseconds; zero on the leader itself.
        heard_us_ago: u64,
    },
    /// The leader sent TimeoutNow, but this server is not a voter.
    NotAVoter,
    /// The snapshot chunk does not follow the previous one.
    ChunkOutOfOrder {
        /// The offset of the chunk that the server needs next.
        next_offset: u64,
    },
    /// The message answers a request that no longer matters, or tells a server to campaign when it already is.
    StaleMessage,
    /// The sender claims to be the leader of a term that already has one. One of them was elected wrongly, and neither
    /// may overwrite the other's entries.
    SecondLeader,
    /// The request would remove committed entries.
    TruncatesCommitted {
        /// The server's commit index.
        commit_index: Index,
    },
}

//! A server's role, with the state that is specific to it.
//!
//! A leader numbers its heartbeats in *rounds*, and replies echo the number. Once a majority has answered a round, the
//! leader knows that it still led when that round began. Reads and leases rely on this.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::{ByNode, Index, Instant, NodeId, Progress, ReadId, Round, Seq, Timer};

/// A server's role (§5.1, figure 4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u8)] // An explicit discriminant is faster to read than one packed into a field's niche.
pub enum Role {
    /// Answers requests and waits to hear from a leader.
    Follower(Follower),
    /// Asks the voters whether it could win an election (PreVote: dissertation, §9.6).
    PreCandidate(PreCandidate),
    /// Requests votes for the current term.
    Candidate(Candidate),
    /// Replicates its log to the followers and commits entries.
    Leader(Leader),
}

/// The state of a follower.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Follower {
    /// The leader of the current term, once the follower has heard from it.
    pub leader: Option<NodeId>,
    /// Expires when the follower has not heard from a leader for too long. `None` between startup and the first call,
    /// which tells the node the time.
    pub election_timer: Option<Timer>,
    /// Two-stage election: the follower has incremented its term, and `election_timer` holds the election delay.
    pub waits_to_campaign: bool,
    /// When the follower last heard from a leader. With lease reads enabled, this is initially the startup time,
    /// because the server may have heard from a leader just before it restarted.
    pub heard: Option<Instant>,
}

/// The state of a pre-candidate.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PreCandidate {
    /// When the server began to wait for a leader, as a follower.
    pub waits_since: Instant,
    /// Expires when the pre-vote has gone on too long without a result. The server then starts another one.
    pub election_timer: Timer,
    /// Expires when it is time to retry the voters that have not answered.
    pub retry_timer: Timer,
    /// Each voter's answer so far, including the server's own.
    pub votes: ByNode<bool>,
}

/// The state of a candidate.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Candidate {
    /// Expires when the election has gone on too long without a result. The candidate then starts another one in a new
    /// term (§5.2).
    pub election_timer: Timer,
    /// Expires when it is time to retry the voters that have not answered.
    pub retry_timer: Timer,
    /// Each voter's answer so far. The candidate's own vote appears once it is durable.
    pub votes: ByNode<bool>,
    /// How many replies granted a vote, including repeated replies from the same voter.
    pub grants: u64,
    /// The disk write that holds the candidate's term and its own vote. The candidate cannot become leader until this
    /// write is durable.
    pub vote_write: Seq,
    /// Whether the candidate votes for itself. In a two-stage election it may already have voted for another candidate.
    pub own_vote: bool,
    /// Whether the leader started this election with TimeoutNow.
    pub transfer: bool,
}

/// The state of a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader {
    /// Expires when the next heartbeats are due.
    pub heartbeat_timer: Timer,
    /// CheckQuorum: expires an election timeout after the leader last heard from a majority.
    pub quorum_timer: Option<Timer>,
    /// The progress of each follower.
    pub progress: ByNode<Progress>,
    /// The size of the commands that are not committed yet, in bytes.
    pub uncommitted_bytes: u64,
    /// The latest heartbeat round, starting at 1. Replies to messages that expect no reply carry zero.
    pub round: Round,
    /// Lease reads: the rounds that no majority has answered yet and when each began, oldest first.
    pub open_rounds: VecDeque<(Round, Instant)>,
    /// The lease: until it expires, no other leader can be elected.
    pub lease: Option<Timer>,
    /// Whether the leader has sent TimeoutNow. It gets no more leases in this term.
    pub lease_is_over: bool,
    /// Reads that are waiting for a majority to answer their round, oldest first.
    pub reads: VecDeque<PendingRead>,
    /// Reads that are waiting for the leader's first commit in its term, oldest first.
    pub early_reads: Vec<ReadId>,
    /// The leadership transfer in progress.
    pub transfer: Option<Transfer>,
}

/// A read that is waiting for a majority to confirm the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PendingRead {
    /// The ID that the host chose for the read.
    pub id: ReadId,
    /// The round that a majority must answer.
    pub round: Round,
    /// The commit index when the read arrived. The read must see all entries up to it.
    pub index: Index,
}

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// The successor.
    pub to: NodeId,
    /// Expires when the leader abandons the transfer.
    pub timer: Timer,
    /// Whether the leader has sent TimeoutNow to the successor.
    pub timeout_now_sent: bool,
}

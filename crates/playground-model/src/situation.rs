//! A summary of the cluster right now: who leads, who can reach a majority, and how far the user's writes have got.
//! The page's headline, its suggestions, the notes beside the servers and the "no majority" warning are all worded from
//! one [`Situation`], so they cannot contradict each other.
//!
//! This is an all-seeing observer's view, not any server's. For example, a leader counts as cut off as soon as its
//! links are cut, before it could notice.
//!
//! Servers are identified by their numbers, from 1. The *workload* is the background traffic from automatic clients, as
//! opposed to the requests that the user makes by hand.

use std::rc::Rc;

use super::AnswerView;
use super::zones::Quorum;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Situation {
    /// How many voters are connected. A cluster with zones always has this count, and any other only while no majority
    /// is left. It is `None` whenever counting could be misleading.
    pub quorum: Option<Quorum>,
    /// Why no majority is left, if none is.
    pub shortage: Option<Shortage>,
    /// The running servers that consider themselves leaders, highest term first.
    pub leaders: Vec<Leader>,
    /// Each server that is trying to become leader, and how its election is going.
    pub candidates: Vec<(u64, Campaign)>,
    /// The crashed and the stopped servers.
    pub down: Vec<u64>,
    /// Whether any of them has stopped as planned, so that they cannot all be said to have crashed.
    pub has_planned_stop: bool,
    /// The running voters whose disks are stalled.
    pub stalled: Vec<u64>,
    /// Whether any running server is past term 0.
    pub has_begun: bool,
    /// False if one of Raft's rules is switched off or a safety property has been violated. The page must then not
    /// promise what Raft guarantees.
    pub is_raft: bool,
    /// The writes that are under way and each client's last finished one, oldest first. The workload's don't count.
    pub writes: Vec<Write>,
    /// The user's latest request, unless that was a write.
    pub errand: Option<Errand>,
}

/// How a server's attempt to become leader is going.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Campaign {
    AsksForPreVotes,
    AsksForVotes,
    /// The server asks for votes because the leader is transferring leadership to it.
    TakesOver,
    /// The server has enough votes from the others, and waits for its own vote to reach its disk.
    SavesOwnVote,
    /// So many voters have refused that the rest cannot form a majority.
    Refused,
}

/// A request by the user other than a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Errand {
    Read {
        key: Rc<str>,
        is_answered: bool,
        /// Set from the answer until the user's next command.
        surprise: Option<Surprise>,
    },
    Snapshot {
        server: u64,
        index: u64,
        /// Whether the server is a voter whose log still has entries that the snapshot covers.
        keeps_entries: bool,
    },
    MemberChange,
    /// A client has given up on its request.
    GiveUp {
        client: u64,
        /// An [`AnswerView::Unknown`] or an [`AnswerView::Unread`].
        outcome: AnswerView,
    },
}

/// Why a read did not return the latest value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Surprise {
    /// A local read returned a value that had already been replaced.
    Stale,
    /// The client `reader` began its read before this write, such as `y=2`, was confirmed.
    Overlapped { reader: u64, write: Rc<str> },
}

/// What a leader is busy with besides writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duty {
    /// The leader's configuration has both the old and the new voters.
    JointConsensus,
    /// A configuration entry is waiting to be committed.
    MemberChange,
    /// Transferring leadership to another server.
    Transfer { to: u64 },
    /// Sending a snapshot to a follower.
    Snapshot { to: u64 },
}

/// Why the cluster has no majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortage {
    AllDown,
    TooFewRunning,
    /// Enough servers are running, but they cannot reach each other.
    Disconnected,
}

/// A server that considers itself the leader. A leader of a later term may already have replaced it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leader {
    pub server: u64,
    pub term: u64,
    pub standing: Standing,
    /// The number of voters that the leader can exchange messages with, including itself.
    pub reached: u64,
    /// The total number of voters. In joint consensus, this and `reached` count the weaker of the two groups.
    pub voters: u64,
    /// Whether the voters that the leader cannot reach are exactly the crashed servers, so crashes alone are to blame.
    pub misses_those_down: bool,
    /// Whether there are other servers, and all of them are members that it can exchange messages with.
    pub reaches_all: bool,
    /// Whether stalled disks leave it without a majority that could store a new entry.
    pub lacks_disks: bool,
    /// False during a leadership transfer.
    pub accepts_writes: bool,
    /// Whether messages from the leader of a later term can reach it.
    pub hears_newer_leader: bool,
    pub duty: Option<Duty>,
    /// Whether the leader was just elected: nothing has been done to the cluster or written to it since.
    pub is_new: bool,
}

/// Whether a leader can do its job, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// Healthy: the leader can exchange messages with a majority.
    Sound,
    /// The leader's process is paused.
    Paused,
    /// The leader's messages don't reach a majority.
    CutOff,
    /// The leader's messages reach a majority, but too few replies get back.
    Deaf,
    /// The leader reaches a majority, but also a member with a higher term, whose reply will make it step down.
    Outdated,
}

/// One of the user's writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// The position of its command in the recording.
    pub command: usize,
    /// The write as it is displayed, such as `x=1`.
    pub label: Rc<str>,
    /// The server whose answer the client is waiting for.
    pub asked: Option<u64>,
    pub fate: Fate,
    /// Whether the client is still waiting and has sent the write more than once.
    pub is_retry: bool,
    /// The server that appended the write as leader although its log already had it.
    pub doubled_on: Option<u64>,
}

/// How far a write has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It is on its way to this server.
    Sent { to: u64 },
    /// It was lost, refused or overwritten.
    InNoLog,
    /// A healthy leader has appended it and is replicating it.
    Copying { leader: u64 },
    /// The leader is the only member, so the entry only has to reach its disk.
    Saving { leader: u64 },
    /// It is in the log of a leader without a majority.
    Stuck { leader: u64, copies: u64 },
    /// It is in some logs, but no leader is working on it.
    Unconfirmed { copies: u64 },
    Committed {
        /// The index and the term of its entry, while that is near the end of the log.
        entry: Option<(u64, u64)>,
        is_everywhere: bool,
        /// Whether some server has replaced the entry by a snapshot.
        is_compacted: bool,
        /// The server that was asked first, if another one had to commit a retry.
        failed_at: Option<u64>,
    },
}

impl Situation {
    /// The newest leader, if it can commit.
    pub fn sound_leader(&self) -> Option<&Leader> {
        self.leaders.first().filter(|leader| leader.standing == Standing::Sound)
    }

    /// The write that this client's read has just missed because the two overlapped.
    pub fn write_missed_by(&self, client: u64) -> Option<&str> {
        match &self.errand {
            Some(Errand::Read {
                surprise: Some(Surprise::Overlapped { reader, write }),
                ..
            }) if *reader == client => Some(write),
            _ => None,
        }
    }

    pub fn cut_off_leader(&self) -> Option<&Leader> {
        self.leaders.iter().find(|leader| leader.standing == Standing::CutOff)
    }

    /// The write that matters most: the latest one that is not committed, or else the one that was committed last.
    pub fn main_write(&self) -> Option<&Write> {
        // The key is (is uncommitted, entry). `None` ranks below every entry, and the last write wins a tie.
        self.writes.iter().max_by_key(|write| match write.fate {
            Fate::Committed { entry, .. } => (false, entry),
            _ => (true, None),
        })
    }
}

impl Leader {
    /// Whether the leader gets no replies from a majority, because it is paused or too few voters can answer.
    pub fn is_stranded(&self) -> bool {
        !matches!(self.standing, Standing::Sound | Standing::Outdated)
    }
}

impl Write {
    pub fn is_committed(&self) -> bool {
        matches!(self.fate, Fate::Committed { .. })
    }
}

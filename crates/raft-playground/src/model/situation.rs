//! What is true of the cluster right now: who leads, who can reach a majority, and what has happened to the reader's
//! writes. The headline, the first steps, the servers' cards and the warning all describe this data, so they agree.

use std::rc::Rc;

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
    pub candidates: Vec<(u64, Campaign)>,
    pub down: Vec<u64>,
    /// The running voters whose disks are stalled.
    pub stalled: Vec<u64>,
    /// Whether any running server is past term 0.
    pub has_begun: bool,
    /// Whether all rules are on and all guarantees have held. If not, what is true of Raft may not be true here.
    pub is_raft: bool,
    /// The writes that are under way and each client's last finished one, oldest first. The workload's don't count.
    pub writes: Vec<Write>,
    /// The reader's latest request, unless that was a write.
    pub errand: Option<Errand>,
}

/// How a server's attempt to become leader is going.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Campaign {
    AsksForPreVotes,
    AsksForVotes,
    /// It asks for votes because the leader told it to.
    TakesOver,
    /// It has the other votes that it needs, but its own is not on disk.
    SavesOwnVote,
    /// So many voters have refused that the rest are no majority.
    Refused,
}

/// A request by the reader other than a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Errand {
    Read {
        key: Rc<str>,
        is_answered: bool,
    },
    Snapshot {
        server: u64,
        index: u64,
        /// Whether the server is a voter whose log still has entries that the snapshot covers.
        keeps_entries: bool,
    },
    MemberChange,
}

/// What a leader is busy with besides writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duty {
    JointConsensus,
    MemberChange,
    Transfer { to: u64 },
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leader {
    pub server: u64,
    pub term: u64,
    pub standing: Standing,
    /// The voters that it can exchange messages with, itself included, and all voters.
    pub reached: u64,
    pub voters: u64,
    /// Whether the servers that are down are exactly the voters that it cannot reach.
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
    /// Whether its election is the latest news: nothing has been done to the cluster or written to it since.
    pub is_new: bool,
    /// Whether its log has an uncommitted write that is not the workload's.
    pub has_pending_write: bool,
}

/// Whether a leader can do its job, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It reaches a majority.
    Sound,
    Paused,
    CutOff,
    /// A majority hears it, but it hears too few of them.
    Deaf,
    /// A server that it reaches has a newer term.
    Outdated,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// The position of its command in the recording.
    pub command: usize,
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
    /// It is in a sound leader's log.
    Copying { leader: u64 },
    /// It is in the log of a leader that is the only member.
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
    /// Whether it hears from no majority.
    pub fn is_stranded(&self) -> bool {
        !matches!(self.standing, Standing::Sound | Standing::Outdated)
    }
}

impl Write {
    pub fn is_committed(&self) -> bool {
        matches!(self.fate, Fate::Committed { .. })
    }
}

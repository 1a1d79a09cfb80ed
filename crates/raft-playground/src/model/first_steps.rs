//! The first steps: four things that a new user should try. Each leads through its parts.

use super::practice::Hint;

/// One of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FirstStep {
    /// Whether the user has done it, in any cluster of this session.
    pub is_done: bool,
    /// What comes next.
    pub stage: Stage,
}

impl FirstStep {
    /// The button that it needs next, if the reader may not find it. `leader` is the newest one.
    #[must_use]
    pub fn hint(&self, leader: Option<u64>) -> Option<Hint> {
        match self.stage {
            Stage::Heal | Stage::NoMajority(Change::Heal) => Some(Hint::Heal),
            _ if self.is_done => None,
            Stage::WriteToBoth(_) => Some(Hint::WriteToBoth),
            Stage::WriteTo(server) if leader == Some(server) => Some(Hint::Write),
            Stage::WriteTo(server) => Some(Hint::WriteTo(server)),
            _ => None,
        }
    }
}

/// What comes next in a step. Servers are given by their numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// The step begins.
    #[default]
    Begin,
    /// The user has asked for it while nobody led: it begins as soon as somebody leads.
    AwaitLeader,
    /// This leader has crashed, and nobody has replaced it.
    AwaitElection(u64),
    /// A leader is cut off, and the other side has none.
    AwaitSecondLeader(CutOff),
    /// To the leader of the majority, and to the one that is cut off.
    WriteToBoth([u64; 2]),
    /// To the other of the two.
    WriteTo(u64),
    /// Both have got a write.
    AwaitCommit,
    Heal,
    /// The network is healed, and the entry that this leader could not commit is in no log any more.
    Overwritten(u64),
    /// The client of that entry has asked again, and the new leader has committed it.
    WrittenAgain(u64),
    /// The cursor is in the past: now something else has to happen, for example this.
    ChangePast(Change),
    /// No running servers that can talk to each other are a majority, until this happens.
    NoMajority(Change),
}

/// What changes the cluster so that one sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// Of this server.
    Crash(u64),
    /// Of the whole network.
    Heal,
    /// Of all servers that are down.
    Restart,
}

/// The side of a leader that is cut off from the majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CutOff {
    pub leader: u64,
    /// How many servers are on its side, with itself.
    pub servers: u64,
    /// How many there are on both sides.
    pub all: u64,
    /// Whether the step has restarted crashed servers, so that the other side has a majority.
    pub has_restarted: bool,
}

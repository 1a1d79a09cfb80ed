//! The first steps: four things that a new user should try, each in several stages.

use super::practice::Hint;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FirstStep {
    /// Whether the user has done it, in any cluster of this session.
    pub is_done: bool,
    /// What comes next.
    pub stage: Stage,
}

impl FirstStep {
    /// The button that it needs next, if the reader may not find it. `leader` is the newest one.
    pub fn hint(&self, leader: Option<u64>) -> Option<Hint> {
        match self.stage {
            Stage::Heal | Stage::NoMajority(Intervention::Heal) => Some(Hint::Heal),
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
    /// The user requested the step while there was no leader. It begins as soon as there is one.
    AwaitLeader,
    /// This leader has crashed, and nobody has replaced it.
    AwaitElection(u64),
    /// A leader is cut off, and the other side has none.
    AwaitSecondLeader(CutOff),
    /// Write to the majority's leader, and to the leader that is cut off.
    WriteToBoth([u64; 2]),
    /// Write to the leader that has no write yet.
    WriteTo(u64),
    /// The first write is on its way, or both leaders have a write.
    AwaitCommit,
    Heal,
    /// The network is healed, and the entry that this leader could not commit is in no log any more.
    Overwritten(u64),
    /// The client of that entry has asked again, and the new leader has committed it.
    WrittenAgain(u64),
    /// The cursor is in the past, and the user should now change something, such as this.
    ChangePast(Intervention),
    /// No majority is running and connected until this change is made.
    NoMajority(Intervention),
}

/// A change to the cluster with a visible effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intervention {
    /// Crash this server.
    Crash(u64),
    /// Heal the whole network.
    Heal,
    /// Restart all crashed servers.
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

//! The first steps: four things that a new user should try, each in several stages.

use super::practice::Hint;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FirstStep {
    /// Whether the user has completed the step in any cluster during this session.
    pub is_done: bool,
    pub stage: Stage,
}

impl FirstStep {
    /// Points out the button that the step needs next, if the reader might not find it. `leader` is the newest leader.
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
    /// The step has not started yet.
    #[default]
    Begin,
    /// The user requested the step while there was no leader. It begins as soon as there is one.
    AwaitLeader,
    /// This leader has crashed and has not been replaced yet.
    AwaitElection(u64),
    /// A leader is cut off, and the other side has not elected its own leader yet.
    AwaitSecondLeader(CutOff),
    /// The user should write to the majority's leader and to the leader that is cut off.
    WriteToBoth([u64; 2]),
    /// The user should write to this leader, which has not received a write yet.
    WriteTo(u64),
    /// The first write is on its way, or both leaders have received a write.
    AwaitCommit,
    Heal,
    /// The network has healed, and the entry that this leader could not commit is no longer in any log.
    Overwritten(u64),
    /// The client has retried the overwritten write, and the new leader has committed it.
    WrittenAgain(u64),
    /// The cursor is in the past, and the user should now change something. The intervention is a suggestion.
    ChangePast(Intervention),
    /// There is no running, connected majority until this change is made.
    NoMajority(Intervention),
}

/// A change to the cluster with a visible effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intervention {
    Crash(u64),
    Heal,
    /// Restart all crashed servers.
    Restart,
}

/// A leader that is cut off from the majority, and its side of the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CutOff {
    pub leader: u64,
    /// The number of servers on the leader's side, including the leader.
    pub servers: u64,
    /// The total number of servers.
    pub all: u64,
    /// Whether the step has restarted crashed servers, so that the other side has a majority.
    pub has_restarted: bool,
}

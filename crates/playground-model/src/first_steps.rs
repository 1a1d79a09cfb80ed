//! The *first steps* are four tasks that the page suggests to a new user, such as crashing the leader. Each step goes
//! through several stages, which tell the user what to do or wait for next.

use std::rc::Rc;

use playground_text::Text;

use super::exercise::Hint;

/// How far the film of the reader's last step has got.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Told {
    UnderWay,
    Over {
        /// What the step has shown, in one sentence.
        conclusion: Text,
        /// The write that its client will send again when playback goes on.
        retry: Option<Rc<str>>,
    },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FirstStep {
    /// Whether the user has completed the step in this cluster.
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
    /// The step needs a leader, either to begin or to replace the one that has crashed.
    AwaitLeader,
    /// A leader is cut off, and the other side has not elected its own leader yet.
    AwaitSecondLeader,
    /// The user should write to the majority's leader and to the leader that is cut off.
    WriteToBoth([u64; 2]),
    /// The user should write to this leader, which has not received a write yet.
    WriteTo(u64),
    /// Both leaders have received a write.
    AwaitCommit,
    Heal,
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

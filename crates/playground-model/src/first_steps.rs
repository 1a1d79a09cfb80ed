//! The *first steps* are the lesson under Start here: six instructions, from crashing the leader to a client's retry,
//! and a summary.

use std::rc::Rc;

use playground_text::Text;

use super::exercise::Hint;

/// How many numbered instructions the lesson has.
pub const INSTRUCTIONS: u64 = 6;

/// How far the film of the reader's last step has got.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    /// What the step has shown, in one sentence. `None` while the film is under way.
    pub conclusion: Option<Text>,
    /// Explains something that the picture shows for the first time.
    pub note: Option<Text>,
}

/// What the lesson asks of the reader, or offers them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Prompt {
    /// The reader has not done anything yet.
    #[default]
    Invitation,
    Instruction {
        /// One more than the number of instructions that are done.
        number: u64,
        instruction: Instruction,
    },
    /// The lesson is finished, and the reader has gone back in time.
    Rewound,
    /// The lesson is finished, and the cluster cannot go on without this instruction.
    Stuck(Instruction),
    Finished {
        /// Whether the reader has just carried out the last instruction.
        sums_up: bool,
        can_rewind: bool,
    },
    /// The reader is experimenting, so the lesson asks for nothing.
    Suspended,
}

/// What to do next. Servers are given by their numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Instruction {
    CrashLeader(u64),
    Write,
    /// Restart the servers that are `down`, and put the leader in a minority.
    CutOff {
        leader: u64,
        down: Vec<u64>,
    },
    /// Write to the majority's leader and to the leader that is cut off.
    WriteToBoth([u64; 2]),
    /// Write to this leader; the other one has had its write.
    WriteTo(u64),
    Heal,
    /// Play on, so that the client sends this write again.
    Retry(Rc<str>),
    /// Too few servers are running for a majority.
    Restart(u64),
    /// The cluster is too small to cut its leader off.
    StartOver,
    Wait(Awaited),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    Leader,
    SecondLeader,
    /// The writes that are under way.
    Writes,
    /// The repair of the logs after a partition.
    Repair,
}

impl Instruction {
    /// Points out the button that does the same, if the reader might not find it. `leader` is the newest leader.
    pub fn hint(&self, leader: Option<u64>) -> Option<Hint> {
        match *self {
            Instruction::Heal => Some(Hint::Heal),
            Instruction::WriteToBoth(_) => Some(Hint::WriteToBoth),
            Instruction::WriteTo(server) if leader == Some(server) => Some(Hint::Write),
            Instruction::WriteTo(_) => Some(Hint::WriteToOldLeader),
            _ => None,
        }
    }
}

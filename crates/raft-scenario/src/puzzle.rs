//! Puzzles: scenarios whose first caption is a task, and whose script can continue with a solution.

use crate::LocalizedText;
use crate::failure::FailureKind;
use crate::judge::{Judge, Verdict};
use crate::task::Task;
use raft_sim::{Moment, Recording};

/// How many steps a cluster gets to reach a goal by itself. The limit keeps a busy cluster from blocking the page.
const WAIT_STEPS_MAX: u64 = 50_000;

/// The parts of a puzzle besides its [`Task`], which belongs to its first caption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Puzzle {
    /// The number of moves in the shortest known solution. `None` if the puzzle does not say.
    pub moves: Option<u64>,
    pub hint: LocalizedText,
    /// The last caption, which explains why the solution works.
    pub learned: LocalizedText,
    /// The intermediate goals that every solution should meet. Only the search for other solutions checks them.
    pub idea: Task,
    /// The line that says `solution:`; `None` if the puzzle comes without a solution.
    pub line: Option<usize>,
}

impl Puzzle {
    /// Checks a played script whose task began at `begin`. After its `end`, the cluster runs for `wait_us` longer.
    /// Returns when the goals are met, and what is wrong with the puzzle.
    pub(crate) fn check(
        &self,
        task: &Task,
        recording: &Recording,
        [begin, end]: [Moment; 2],
        wait_us: u64,
    ) -> (Option<Moment>, Option<FailureKind>) {
        let until = Moment {
            step: end.step + WAIT_STEPS_MAX,
            at: end.at.after_us(wait_us),
        };
        let mut judge = Judge::new(task, recording, begin);
        let solved = match self.line.map(|_| judge.verdict(recording, until)) {
            None => None,
            Some(Verdict::Solved { at, moves }) => Some((at, moves)),
            Some(Verdict::NotAllowed(objection)) => return (None, Some(FailureKind::NotAllowed(objection))),
            Some(_) => return (None, Some(FailureKind::NotSolved)),
        };
        let failure = match (judge.verdict(&judge.start().clone(), until), solved, self.moves) {
            (Verdict::Solved { .. }, ..) => Some(FailureKind::SolvesItself),
            (_, Some((_, moves)), Some(stated)) if moves != stated => Some(FailureKind::OtherMoves(moves)),
            _ => None,
        };
        (solved.map(|(at, _)| at), failure)
    }
}

//! Puzzles: scenarios whose first caption is a task, and whose script can continue with a solution.

use crate::LocalizedText;
use crate::failure_kind::FailureKind;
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
    /// Checks that the solution meets the goals in the stated number of moves, and that doing nothing does not.
    ///
    /// The task starts at `begin`. After the script's `end`, the cluster runs for `wait_us` longer. Returns the moment
    /// at which the solution meets the goals, and the puzzle's flaw if it has one.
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

        // The solution, if there is one, must meet the goals with allowed moves.
        let mut solved_at = None;
        let mut wrong_move_count = None;
        let has_solution = self.line.is_some();
        if has_solution {
            match judge.verdict(recording, until) {
                Verdict::Solved { at, moves } => {
                    solved_at = Some(at);
                    if self.moves.is_some_and(|stated| stated != moves) {
                        wrong_move_count = Some(FailureKind::OtherMoves(moves));
                    }
                }
                Verdict::NotAllowed(objection) => return (None, Some(FailureKind::NotAllowed(objection))),
                _ => return (None, Some(FailureKind::NotSolved)),
            }
        }

        // Left alone, the cluster must not meet the goals. This flaw takes precedence over a wrong move count.
        let without_moves = judge.start().clone();
        if matches!(judge.verdict(&without_moves, until), Verdict::Solved { .. }) {
            return (solved_at, Some(FailureKind::SolvesItself));
        }
        (solved_at, wrong_move_count)
    }
}

//! Where a puzzle is heading. The simulation is deterministic, so running ahead from the user's last move shows whether
//! the goals will be met. The page can then shorten a wait, or say that waiting is pointless.

use raft_scenario::Verdict;
use raft_sim::{Command, Moment, Recording};

use super::goals::Goals;

/// How far the forecast looks beyond the duration of the known solution, in cluster time.
const AHEAD_US: u64 = 10_000_000;
/// Limits the work for a busy cluster.
const STEPS_AHEAD_MAX: u64 = 20_000;

#[derive(Debug)]
pub(super) struct Forecast {
    /// The commands of the history that the forecast is about.
    commands: Vec<(Moment, Command)>,
    last_move: Moment,
    outcome: ForecastOutcome,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ForecastOutcome {
    SolvedAt(Moment),
    /// The goals are not met by waiting, and the puzzle allows no more moves.
    DeadEnd,
    Undecided,
}

impl Forecast {
    /// Simulates ahead from the last move. `solution_us` is how long the known solution takes. Returns `None` if the
    /// recording has no commands.
    pub(super) fn of(goals: &Goals, recording: &Recording, solution_us: u64) -> Option<Forecast> {
        let &(last_move, _) = recording.commands.last()?;
        let until = Moment {
            step: last_move.step + STEPS_AHEAD_MAX,
            at: last_move.at.after_us(solution_us + AHEAD_US),
        };
        let mut judge = goals.judge.clone();
        let outcome = match judge.verdict(recording, until) {
            Verdict::Solved { at, .. } => ForecastOutcome::SolvedAt(goals.shown_at(recording, at)),
            // A run that hit the step limit ended early, so it does not show that waiting is pointless.
            Verdict::Open { moves } if judge.has_no_moves_after(moves) && judge.steps() < until.step => {
                ForecastOutcome::DeadEnd
            }
            _ => ForecastOutcome::Undecided,
        };
        Some(Forecast {
            commands: recording.commands.clone(),
            last_move,
            outcome,
        })
    }

    pub(super) fn is_about(&self, recording: &Recording) -> bool {
        self.commands == recording.commands
    }

    /// The forecast only holds once the cursor has passed the last move.
    pub(super) fn holds_at(&self, now: Moment) -> bool {
        self.last_move < now
    }

    pub(super) fn is_dead_end(&self) -> bool {
        self.outcome == ForecastOutcome::DeadEnd
    }

    /// When the picture will show the puzzle solved without another move.
    pub(super) fn solved_at(&self) -> Option<Moment> {
        match self.outcome {
            ForecastOutcome::SolvedAt(moment) => Some(moment),
            _ => None,
        }
    }
}

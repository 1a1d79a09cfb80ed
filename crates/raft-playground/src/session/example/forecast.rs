//! Where a puzzle is heading. The simulation is deterministic, so running ahead from the user's last move shows whether
//! the goals will be met. The page can then skip a long wait, or say that waiting is pointless.

use raft_scenario::{Judge, Verdict};
use raft_sim::{Command, Moment, Recording};

/// How far the forecast looks beyond the duration of the known solution, in cluster time.
const AHEAD_US: u64 = 10_000_000;
/// Limits the work for a busy cluster.
const STEPS_AHEAD_MAX: u64 = 20_000;
/// A long wait is skipped in this much real time.
const SKIP_US: u64 = 1_500_000;
/// The end of the wait plays at the normal speed for this much real time, so that the user sees how the goal is met.
const ENDING_US: u64 = 3_000_000;
/// A shorter wait, in real time, is not worth skipping.
const LONG_WAIT_US: u64 = 8_000_000;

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
    pub(super) fn of(judge: &Judge, recording: &Recording, solution_us: u64) -> Option<Forecast> {
        let &(last_move, _) = recording.commands.last()?;
        let until = Moment {
            step: last_move.step + STEPS_AHEAD_MAX,
            at: last_move.at.after_us(solution_us + AHEAD_US),
        };
        let mut judge = judge.clone();
        let outcome = match judge.verdict(recording, until) {
            Verdict::Solved { at, .. } => ForecastOutcome::SolvedAt(at),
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

    /// Whether the puzzle will be solved without another move.
    pub(super) fn is_solved(&self) -> bool {
        matches!(self.outcome, ForecastOutcome::SolvedAt(_))
    }

    /// The speed that skips the wait for the goals, if that wait would be long at the usual speed.
    ///
    /// A slowdown is real time per cluster time, in thousandths. At a usual 10,000, a wait of 2 s takes 20 s to watch.
    /// Its last 0.3 s keep that speed (`ENDING_US`), and the other 1.7 s pass in 1.5 s (`SKIP_US`): a slowdown of 882.
    pub(super) fn skipping_slowdown_milli(&self, now: Moment, usual_milli: u64) -> Option<u64> {
        let ForecastOutcome::SolvedAt(solved) = self.outcome else {
            return None;
        };
        let cluster_us = |real_us: u64| real_us * 1_000 / usual_milli;
        let wait_us = solved.at.0.saturating_sub(self.last_move.at.0);
        let is_long = wait_us > cluster_us(LONG_WAIT_US) && now.at.0 + cluster_us(ENDING_US) < solved.at.0;
        is_long.then(|| (SKIP_US * 1_000 / (wait_us - cluster_us(ENDING_US))).max(1))
    }
}

//! Where a puzzle is heading. Nothing is random after the reader's last move, so running ahead shows whether the goals
//! will be met: the page can then skip a long wait, or say that waiting is pointless.

use raft_scenario::{Judge, Verdict};
use raft_sim::{Command, Moment, Recording};

use super::Session;
use super::goals::GoalAttempt;

/// How far the forecast looks beyond the duration of the known solution, in cluster time.
const AHEAD_US: u64 = 10_000_000;
/// Limits the work for a busy cluster.
const STEPS_AHEAD_MAX: u64 = 20_000;
/// A long wait is skipped in this much real time.
const SKIP_US: u64 = 1_500_000;
/// The end of the wait plays at the normal speed for this much real time, so that the reader sees how the goal is met.
const ENDING_US: u64 = 3_000_000;
/// A shorter wait, in real time, is not worth skipping.
const LONG_WAIT_US: u64 = 8_000_000;

#[derive(Debug)]
pub(super) struct Forecast {
    /// The commands of the history that it is about.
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
    /// `None` if the recording has no commands.
    fn of(judge: &Judge, recording: &Recording, solution_us: u64) -> Option<Forecast> {
        let &(last_move, _) = recording.commands.last()?;
        let until = Moment {
            step: last_move.step + STEPS_AHEAD_MAX,
            at: last_move.at.after_us(solution_us + AHEAD_US),
        };
        let mut judge = judge.clone();
        let outcome = match judge.verdict(recording, until) {
            Verdict::Solved { at, .. } => ForecastOutcome::SolvedAt(at),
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
}

impl Session {
    /// Runs ahead if the reader's moves have changed.
    pub(super) fn update_forecast(&mut self) {
        let recording = self.timeline.recording();
        let Some(attempt) = self.attempt() else { return };
        let is_current = |forecast: &Forecast| forecast.commands == recording.commands;
        if matches!(attempt.verdict, Verdict::Open { moves: 1.. }) && !attempt.forecast.as_ref().is_some_and(is_current)
        {
            let forecast = Forecast::of(&attempt.judge, recording, self.solution_us(attempt));
            if let Some(attempt) = self.goal_attempt_mut() {
                attempt.forecast = forecast;
            }
        }
    }

    /// The forecast, if the cursor is past the last move and the puzzle is still open.
    fn forecast(&self) -> Option<&Forecast> {
        let is_open = |attempt: &&GoalAttempt| matches!(attempt.verdict, Verdict::Open { moves: 1.. });
        let forecast = self.attempt().filter(is_open)?.forecast.as_ref();
        forecast.filter(|forecast| forecast.last_move < self.timeline.moment())
    }

    pub(super) fn is_at_dead_end(&self) -> bool {
        self.forecast().is_some_and(|it| it.outcome == ForecastOutcome::DeadEnd)
    }

    /// Whether the puzzle will be solved without another move.
    pub(super) fn will_be_solved(&self) -> bool {
        self.forecast()
            .is_some_and(|it| matches!(it.outcome, ForecastOutcome::SolvedAt(_)))
    }

    /// The speed while a long wait for the goals is skipped.
    pub(super) fn skipping_slowdown(&self) -> Option<u64> {
        let forecast = self.forecast()?;
        let ForecastOutcome::SolvedAt(solved) = forecast.outcome else {
            return None;
        };
        let cluster_us = |real_us: u64| real_us * 1_000 / self.current_slowdown();
        let wait_us = solved.at.0.saturating_sub(forecast.last_move.at.0);
        let is_long = wait_us > cluster_us(LONG_WAIT_US) && self.now_us() + cluster_us(ENDING_US) < solved.at.0;
        is_long.then(|| (SKIP_US * 1_000 / (wait_us - cluster_us(ENDING_US))).max(1))
    }
}

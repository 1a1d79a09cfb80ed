//! What the current caption asks the user to achieve.

use raft_sim::{Moment, Timeline};

use super::goals::{Goals, solved_before};
use super::puzzle::PuzzleAttempt;

#[derive(Debug)]
pub(super) enum Task {
    TourStep(Box<Goals>),
    Puzzle(Box<PuzzleAttempt>),
}

impl Task {
    /// Judges the goals at the cursor. Returns whether they have just been met.
    pub(super) fn update(&mut self, timeline: &Timeline) -> bool {
        let is_just_met = self.goals_mut().update(timeline);
        if let Task::Puzzle(attempt) = self {
            attempt.update_forecast(timeline.recording());
        }
        is_just_met
    }

    /// The first moment, up to time `us`, at which the picture will show the goals met. `None` if it does already.
    pub(super) fn met_before(&mut self, timeline: &Timeline, us: u64) -> Option<Moment> {
        if let Task::Puzzle(attempt) = self
            && let Some(solved) = attempt.solved_at(timeline)
        {
            return (solved.at.0 <= us).then_some(solved);
        }
        let goals = self.goals_mut();
        if goals.are_met() {
            return None;
        }
        solved_before(&mut goals.judge, timeline.recording(), us)
    }

    /// How much of each goal is met, in percent.
    pub(super) fn percents(&self, now: Moment) -> Vec<u8> {
        match self {
            Task::TourStep(goals) => goals.judge.percents(now),
            Task::Puzzle(attempt) => attempt.goals.judge.percents(now),
        }
    }

    fn goals_mut(&mut self) -> &mut Goals {
        match self {
            Task::TourStep(goals) => goals,
            Task::Puzzle(attempt) => &mut attempt.goals,
        }
    }
}

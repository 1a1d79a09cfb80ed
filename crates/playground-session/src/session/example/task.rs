//! What the current caption asks the user to achieve.

use raft_sim::Timeline;

use super::goals::Goals;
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

    /// Finds out whether the goals are met up to time `us`, unless a puzzle's forecast already says where to pause.
    pub(super) fn look_ahead(&mut self, timeline: &Timeline, us: u64) {
        if !matches!(self, Task::Puzzle(attempt) if attempt.solved_at(timeline).is_some()) {
            self.goals_mut().look_ahead(timeline.recording(), us);
        }
    }

    pub(super) fn goals(&self) -> &Goals {
        match self {
            Task::TourStep(goals) => goals,
            Task::Puzzle(attempt) => &attempt.goals,
        }
    }

    fn goals_mut(&mut self) -> &mut Goals {
        match self {
            Task::TourStep(goals) => goals,
            Task::Puzzle(attempt) => &mut attempt.goals,
        }
    }
}

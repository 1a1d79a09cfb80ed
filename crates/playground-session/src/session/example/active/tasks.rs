//! The user's *task* in an open example. Two kinds of example give the user *goals*, which are conditions on the
//! cluster:
//!
//! - A *tour* has goals at each stop. Meeting them leads to the next stop.
//! - A *puzzle* has one set of goals. The user's moves toward them are an *attempt*, and an attempt that is shared in a
//!   link is a *proof*.
//!
//! There is at most one task at a time. [`ActiveExample::check_goals`] judges it after every action and every frame.
//! The [`Workbench`] holds the cluster on screen, with its timeline and the cursor in that timeline.

use std::rc::Rc;

use playground_model::Selection;
use playground_model::example::ExampleKind;
use raft_sim::{Moment, Timeline};

use super::ActiveExample;
use crate::session::example::goals::Goals;
use crate::session::example::puzzle::PuzzleAttempt;
use crate::session::example::task::Task;
use crate::session::workbench::{Origin, Workbench};

impl ActiveExample {
    pub(crate) fn has_task(&self) -> bool {
        self.task.is_some()
    }

    pub(crate) fn attempt(&self) -> Option<&PuzzleAttempt> {
        let Some(Task::Puzzle(attempt)) = &self.task else {
            return None;
        };
        Some(attempt)
    }

    pub(crate) fn attempt_mut(&mut self) -> Option<&mut PuzzleAttempt> {
        let Some(Task::Puzzle(attempt)) = &mut self.task else {
            return None;
        };
        Some(attempt)
    }

    /// Whether a tour is waiting for the user.
    pub(crate) fn is_at_tour_step(&self) -> bool {
        self.kind == ExampleKind::Tour && !self.is_running
    }

    pub(crate) fn show_hint(&mut self) {
        if let Some(attempt) = self.attempt_mut() {
            attempt.shows_hint = true;
        }
    }

    /// Loads the attempt that `code` encodes, and shows the moment at which it solves the puzzle or else ends.
    pub(crate) fn open_proof(&mut self, code: Rc<str>, bench: &mut Workbench) {
        self.begin_attempt(bench);
        if let Some((recording, end)) = self.attempt_mut().and_then(|attempt| attempt.load_proof(code)) {
            let proof = Workbench::replay_to(recording.with_stops_of(&self.recording), end);
            bench.replace(proof, Origin::Attempt { is_retry: false });
        }
    }

    /// Finds out whether the goals are met up to time `us`, for [`ActiveExample::goals_met_at`].
    pub(crate) fn look_for_goals(&mut self, timeline: &Timeline, us: u64) {
        if let Some(task) = &mut self.task {
            task.look_ahead(timeline, us);
        }
    }

    /// Where the goals are met within the current frame.
    pub(crate) fn goals_met_at(&self) -> Option<Moment> {
        self.task.as_ref()?.goals().met_ahead
    }

    /// Judges the goals at the cursor. If they have just been met, playback pauses, and a tour goes on to its next
    /// step.
    pub(crate) fn check_goals(&mut self, bench: &mut Workbench) {
        if self.is_at_tour_step() {
            self.ensure_tour_goals(bench.timeline());
        }
        let Some(task) = &mut self.task else { return };
        let is_just_met = task.update(bench.timeline());
        if !is_just_met {
            return;
        }
        // Playback goes on until the picture shows the solution.
        if !matches!(task, Task::Puzzle(attempt) if attempt.solved_at(bench.timeline()).is_some()) {
            bench.playhead.pause();
        }
        match task {
            Task::TourStep(_) => {
                self.arrive_at_stop();
                // Set up the next step's goals, which may already be met.
                self.check_goals(bench);
            }
            // Close the details, which would cover the message that the puzzle is solved.
            Task::Puzzle(_) => bench.select(Selection::Nothing),
        }
        bench.scenes.invalidate_all();
    }

    /// Starts a new attempt at the puzzle's first stop. A hint that the user has already revealed stays visible.
    pub(super) fn begin_attempt(&mut self, bench: &mut Workbench) {
        let Some(mut attempt) = PuzzleAttempt::new(&self.example, &self.recording) else {
            return;
        };
        attempt.shows_hint = self.attempt().is_some_and(|attempt| attempt.shows_hint);
        let start = attempt.goals.judge.start().clone().with_stops_of(&self.recording);
        let is_retry = self.attempt().is_some() && attempt.is_about(bench.timeline().recording());
        bench.replace(
            Workbench::replay_to(start, attempt.goals.begin),
            Origin::Attempt { is_retry },
        );
        self.set_reached(1);
        self.task = Some(Task::Puzzle(Box::new(attempt)));
        self.is_unguided = false;
    }

    /// Makes the current tour step's goals the task, judged from the cursor on. If they already are the task, they only
    /// start over if the user has rewound to before their start or switched to another cluster.
    fn ensure_tour_goals(&mut self, timeline: &Timeline) {
        if let Some(Task::TourStep(goals)) = &mut self.task
            && goals.apply_to(timeline)
        {
            return;
        }
        // The last caption is a summary, so it sets no task.
        let is_last = self.next_stop_moment().is_none();
        let stop = if is_last { None } else { self.shown_stop() };
        let goals = stop.and_then(|stop| Goals::of(stop, timeline.recording(), timeline.moment()));
        self.task = goals.map(|goals| Task::TourStep(Box::new(goals)));
    }
}

//! An open example: playback runs to each of its captions and pauses there.
//!
//! There are three kinds of example:
//!
//! - In a plain example, the caption follows the cursor for as long as the timeline has the example's recording.
//! - In a tour, a stop sets goals. The next caption appears when the cluster meets them, in whatever history.
//! - In a puzzle, the first stop begins the user's attempt, and the later stops show the solution.
//!
//! The example stays open when the user changes its cluster, so that there is a way back. It does not own the cursor:
//! the session must call `follow_cursor` after each action, and `arrive_at_stop` when playback reaches `run_target`.
//!
//! This file moves from stop to stop. `tasks` handles the goals of tours and puzzles, `bookmark` the way back, and
//! `guide` what the page shows.

mod bookmark;
mod guide;
mod tasks;

use std::rc::Rc;

use playground_model::Selection;
use playground_model::example::{Example, ExampleKind, Outline, Stop};
use playground_model::sequence::Plot;
use raft_core::Instant;
use raft_sim::{Config, Moment, Recording, Timeline};

use super::task::Task;
use crate::session::config::{ClosedExample, current_config};
use crate::session::playhead::Playhead;
use crate::session::screening::Passage;
use crate::session::workbench::Workbench;
use bookmark::Bookmark;

/// No more cluster time than this is shown before the first stop.
const LEAD_IN_US_MAX: u64 = 10_000_000;

#[derive(Debug)]
pub(crate) struct ActiveExample {
    example: Rc<Example>,
    kind: ExampleKind,
    /// The example's own history. The timeline has diverged if its recording differs from this one.
    recording: Recording,
    /// The configuration that a new cluster would have if the example had not been opened.
    config_before: Config,
    /// The number of stops that have been reached. This is also the current stop's number, and the index of the next
    /// stop.
    reached: usize,
    /// Whether playback is on its way to the next stop, or has paused within the film of that way.
    is_running: bool,
    /// Where the way to the first stop begins.
    lead_in: Moment,
    /// Where the user last followed the example, unless that was at a caption.
    bookmark: Option<Bookmark>,
    /// The tour step or the puzzle attempt that the user is working on.
    task: Option<Task>,
    /// Whether the user has chosen to continue without the captions.
    is_unguided: bool,
    guess: Option<Guess>,
    answer: Option<Answer>,
}

/// The user's latest choice at a caption that asks a question.
#[derive(Clone, Copy, Debug)]
struct Guess {
    /// The caption's number, counted from 1.
    stop_number: usize,
    choice: usize,
}

/// The question in the list of examples that led the user here.
#[derive(Clone, Copy, Debug)]
struct Answer {
    /// The stop that the question opened, counted from 1.
    stop_number: usize,
    question: usize,
}

impl ActiveExample {
    /// Opens the example whose history is on the workbench. Runs to its first stop, or goes to a later one.
    pub(crate) fn open(
        example: Rc<Example>,
        stop: usize,
        config_before: Config,
        bench: &mut Workbench,
    ) -> ActiveExample {
        // A link may name a stop that the example does not have.
        let stop = stop.min(example.stops.len().saturating_sub(1));
        let kind = if example.puzzle().is_some() {
            ExampleKind::Puzzle
        } else if example.has_goals() {
            ExampleKind::Tour
        } else {
            ExampleKind::Plain
        };
        let mut open = ActiveExample {
            kind,
            lead_in: lead_in(&example, bench.timeline()),
            example,
            recording: bench.timeline().recording().clone(),
            config_before,
            reached: 0,
            is_running: false,
            bookmark: None,
            task: None,
            is_unguided: false,
            guess: None,
            answer: None,
        };

        if stop == 0 && open.kind != ExampleKind::Puzzle {
            open.rewind_to_lead_in(bench);
            open.run_to_next_stop(bench);
        } else {
            open.go_to_stop(stop, bench);
        }
        open
    }

    pub(super) fn closed(&self, timeline: &Timeline) -> ClosedExample {
        ClosedExample::new(
            self.config_before.clone(),
            &self.recording.config,
            current_config(timeline),
        )
    }

    pub(crate) fn recording(&self) -> &Recording {
        &self.recording
    }

    pub(crate) fn is_tour(&self) -> bool {
        self.kind == ExampleKind::Tour
    }

    pub(crate) fn is_puzzle(&self) -> bool {
        self.kind == ExampleKind::Puzzle
    }

    pub(crate) fn has_captions(&self) -> bool {
        self.example.has_captions()
    }

    pub(crate) fn plot(&self) -> Plot {
        self.example.plot()
    }

    /// Switches to the same example in another language.
    pub(crate) fn translate(&mut self, example: Rc<Example>) {
        if self.example.code == example.code {
            self.example = example;
        }
    }

    /// Whether the cluster counts as the example's rather than the user's own.
    pub(crate) fn owns_cluster(&self, timeline: &Timeline) -> bool {
        self.kind != ExampleKind::Tour && (self.has_task() || !self.has_left(timeline))
    }

    /// Whether the guide offers a way back instead of a caption. Changing the cluster is part of a tour or a puzzle.
    pub(crate) fn is_taken_over(&self, timeline: &Timeline) -> bool {
        !self.is_tour() && !self.owns_cluster(timeline)
    }

    /// Whether the captions no longer lead the user.
    fn has_left(&self, timeline: &Timeline) -> bool {
        self.is_unguided || self.attempt().is_some() || self.has_diverged(timeline)
    }

    fn has_diverged(&self, timeline: &Timeline) -> bool {
        // The user can crash a server at the very moment at which the script stops it.
        self.recording != *timeline.recording() || self.recording.planned_stops != timeline.recording().planned_stops
    }

    /// The last simulation step that the timeline shares with the example. `None` if both have the same commands.
    pub(crate) fn left_after(&self, timeline: &Timeline) -> Option<u64> {
        let own = &self.recording.commands;
        let actual = &timeline.recording().commands;
        let shared = own.iter().zip(actual).take_while(|(own, actual)| own == actual).count();
        let next = own.get(shared).into_iter().chain(actual.get(shared));
        next.map(|(moment, _)| moment.step).min()
    }

    /// Whether the example is a puzzle that comes without its solution.
    fn is_homework(&self) -> bool {
        self.example.puzzle().is_some_and(|puzzle| !puzzle.has_solution)
    }

    /// The stop whose caption is shown.
    fn shown_stop(&self) -> Option<&Stop> {
        self.example.stops.get(self.reached.checked_sub(1)?)
    }

    fn next_stop_moment(&self) -> Option<Moment> {
        self.example.stops.get(self.reached).map(Stop::moment)
    }

    /// The stop that a link names. The run up to the first stop belongs to that stop.
    fn linked_stop_number(&self) -> usize {
        self.reached.max(1)
    }
}

/// Going from stop to stop.
impl ActiveExample {
    pub(crate) fn has_next_stop(&self, timeline: &Timeline) -> bool {
        self.next_stop_moment().is_some() && !self.has_left(timeline)
    }

    fn is_between_stops(&self, timeline: &Timeline) -> bool {
        self.has_next_stop(timeline) && self.shown_stop().map(Stop::moment) != Some(timeline.moment())
    }

    pub(crate) fn has_previous_stop(&self, timeline: &Timeline) -> bool {
        self.reached >= 2 && !self.has_left(timeline)
    }

    /// Runs to the next stop. If playback is already on its way, goes there at once.
    pub(crate) fn run_to_next_stop(&mut self, bench: &mut Workbench) {
        if self.is_homework() {
            return;
        }
        if self.attempt().is_some() {
            // The solution begins where the puzzle does.
            self.show_stop(0, bench);
        }
        let Some(next) = self.next_stop_moment() else { return };
        let has_lines = !self.example.stops[self.reached].outline.narration.is_empty();
        let is_there = next <= bench.timeline().moment() && !has_lines;
        if (self.is_running && bench.playhead.is_playing()) || self.has_left(bench.timeline()) || is_there {
            return self.go_to_stop(self.reached, bench);
        }

        self.is_running = true;
        self.task = None;
        bench.playhead.play();
    }

    /// Plays the way to the stop on screen again, or starts the current run again.
    pub(crate) fn replay_to_stop(&mut self, bench: &mut Workbench) {
        if self.attempt().is_some() {
            return;
        }
        let is_under_way = self.is_running
            || self
                .shown_stop()
                .is_some_and(|stop| stop.moment() < bench.timeline().moment());
        let stop = if is_under_way && self.has_next_stop(bench.timeline()) {
            self.reached
        } else {
            self.reached.saturating_sub(1)
        };
        self.show_stop(stop.saturating_sub(1), bench);
        if stop == 0 {
            self.rewind_to_lead_in(bench);
        }
        self.run_to_next_stop(bench);
    }

    fn rewind_to_lead_in(&mut self, bench: &mut Workbench) {
        bench.playhead.jump_to(self.lead_in);
        self.set_reached(0);
    }

    pub(crate) fn go_to_previous_stop(&mut self, bench: &mut Workbench) {
        // The last stop that was reached is `reached - 1`.
        let is_past_it = self.is_running || (!self.is_tour() && self.is_between_stops(bench.timeline()));
        match self.reached.checked_sub(if is_past_it { 1 } else { 2 }) {
            Some(stop) => self.go_to_stop(stop, bench),
            None => bench.playhead.pause(),
        }
    }

    /// Goes to a stop at once, and back to the example's history if the user has left it. At a puzzle's first stop, a
    /// new attempt begins.
    pub(crate) fn go_to_stop(&mut self, stop: usize, bench: &mut Workbench) {
        if (stop == 0 && self.kind == ExampleKind::Puzzle) || self.is_homework() {
            self.begin_attempt(bench);
        } else {
            self.show_stop(stop, bench);
        }
    }

    /// Goes to a moment of the example's history. In a puzzle, a moment at or before the first stop begins an attempt.
    pub(crate) fn go_to_moment(&mut self, moment: Moment, bench: &mut Workbench) {
        if self.example.stops.first().is_some_and(|first| moment <= first.moment()) {
            self.go_to_stop(0, bench);
        } else {
            self.show_stop(self.stops_until(moment).len().saturating_sub(1), bench);
        }
        bench.playhead.jump_to(moment);
    }

    /// Called when the user presses Play. Playback then pauses at the next caption, except in a tour.
    pub(crate) fn play(&mut self, bench: &mut Workbench) {
        self.leave_task_to_user(bench);
        self.run_if_playing(bench);
    }

    fn run_if_playing(&mut self, bench: &Workbench) {
        if bench.playhead.is_playing() && !self.is_tour() && self.has_next_stop(bench.timeline()) {
            self.is_running = true;
        }
    }

    /// In a tour, drops the recorded commands that would do the user's task for them. The user's own commands stay.
    pub(crate) fn leave_task_to_user(&self, bench: &mut Workbench) {
        let commands = &bench.timeline().recording().commands;
        if self.is_at_tour_step() && self.recording.commands.starts_with(commands) {
            bench.playhead.forget_commands_to_come();
        }
    }

    /// Continues from here without the captions, unless the user is working on a task.
    pub(crate) fn leave(&mut self, bench: &mut Workbench) {
        if !self.has_task() {
            self.is_unguided = true;
            self.is_running = false;
            bench.playhead.play();
        }
    }

    /// Where playback will pause.
    pub(crate) fn run_target(&self) -> Option<Moment> {
        if self.is_running { self.next_stop_moment() } else { None }
    }

    /// What the script says about the way to a stop.
    pub(crate) fn outline(&self, stop: usize) -> Option<&Outline> {
        Some(&self.example.stops.get(stop)?.outline)
    }

    pub(crate) fn next_outline(&self, timeline: &Timeline) -> Option<&Outline> {
        if self.has_left(timeline) {
            None
        } else {
            self.outline(self.reached)
        }
    }

    /// The passage that the cursor is in, or that has led to the caption on screen.
    pub(crate) fn passage(&self, playhead: &Playhead) -> Option<Passage> {
        let timeline = playhead.timeline();
        let cursor = timeline.moment();
        if self.has_left(timeline) || (playhead.is_playing() && !self.is_running) {
            return None;
        }
        let stop = if !self.is_running && self.shown_stop().map(Stop::moment) == Some(cursor) {
            self.reached - 1
        } else if self.is_at_tour_step() {
            return None;
        } else {
            self.reached
        };
        let end = self.example.stops.get(stop)?.moment();
        let bounds = match stop.checked_sub(1) {
            Some(previous) => vec![self.example.stops[previous].moment(), end],
            None if cursor < self.lead_in => vec![Moment::default(), self.lead_in, end],
            None => vec![self.lead_in, end],
        };
        Some(Passage {
            bounds,
            stop: Some(stop),
        })
    }

    pub(crate) fn has_reached(&self, stop: usize) -> bool {
        stop < self.reached
    }

    /// Puts the example on the way to a stop, which may be the one that it has just reached.
    pub(crate) fn head_for(&mut self, stop: usize) {
        self.reached = stop;
        self.is_running = true;
    }

    /// Called when playback reaches the next stop, or the user completes a tour step.
    pub(crate) fn arrive_at_stop(&mut self) {
        self.set_reached(self.reached + 1);
    }

    /// Called after each action, which may have moved the cursor, paused playback or changed the history.
    /// `is_in_film` says whether the cursor is still where a film has put it.
    pub(crate) fn follow_cursor(&mut self, is_in_film: bool, bench: &mut Workbench) {
        let goes_on = bench.playhead.is_playing() || (is_in_film && !self.is_tour());
        let timeline = bench.timeline();
        // A run waits at its target until the last line has been read.
        let is_ending_run = goes_on && self.run_target() == Some(timeline.moment());
        if !self.has_left(timeline) && !self.is_at_tour_step() && !is_ending_run {
            let passed = self.stops_until(timeline.moment());
            // If several stops share a moment, the one that is shown stays.
            if passed.last().map(Stop::moment) != self.shown_stop().map(Stop::moment) {
                self.reached = passed.len();
            }
        }
        // A history that has diverged does not contain the next stop.
        if !goes_on || self.has_diverged(timeline) {
            self.is_running = false;
        }
        // The action may have come back to the example's history during playback.
        self.run_if_playing(bench);
        self.check_goals(bench);
    }

    /// Pauses at a stop of the example's own history. Unlike `go_to_stop`, this never begins an attempt.
    fn show_stop(&mut self, stop: usize, bench: &mut Workbench) {
        self.restore_history(bench);
        let Some(target) = self.example.stops.get(stop).map(Stop::moment) else {
            return;
        };
        self.set_reached(stop + 1);
        // Forget a guess made at this stop or a later one, so that its question can be asked again.
        self.guess.take_if(|guess| guess.stop_number > stop);
        self.is_unguided = false;
        bench.playhead.pause();
        bench.playhead.jump_to(target);
    }

    fn restore_history(&self, bench: &mut Workbench) {
        if self.has_diverged(bench.timeline()) {
            bench.return_to_recording(&self.recording);
            // The details of the reader's own experiment would cover the caption.
            bench.select(Selection::Nothing);
        }
    }

    /// Ends the run and the task, with `reached` stops passed.
    fn set_reached(&mut self, reached: usize) {
        self.reached = reached;
        self.bookmark = None;
        self.is_running = false;
        self.task = None;
    }

    fn stops_until(&self, moment: Moment) -> &[Stop] {
        let stops = &self.example.stops;
        &stops[..stops.iter().take_while(|stop| stop.moment() <= moment).count()]
    }
}

fn lead_in(example: &Example, timeline: &Timeline) -> Moment {
    let first_us = example.stops.first().map_or(0, |stop| stop.us);
    match first_us.checked_sub(LEAD_IN_US_MAX) {
        Some(us) if us > example.start_us => {
            let mut copy = timeline.clone();
            copy.seek_to(Instant(us));
            copy.moment()
        }
        _ => example.start(),
    }
}

#[cfg(test)]
mod tests;

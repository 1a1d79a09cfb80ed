//! Advances playback by one animation frame: decides how fast simulated time runs, and where it must pause.
//!
//! Speed is given as a *slowdown*: real time per simulated time, in thousandths. A `slowdown_milli` of 25,000 is 25
//! times slower than real time. The `bench` holds the cluster on screen, and its `playhead` moves through its history.

use super::example::ActiveExample;
use super::workbench::OnViolation;
use super::{Action, Session};

impl Session {
    /// Advances a playing session by `elapsed_us` of real time, the time since the last frame.
    ///
    /// The result depends only on the total time, not on the number of frames.
    pub fn tick(&mut self, elapsed_us: u64) {
        if !self.is_playing() {
            return;
        }

        // A seek may have left the story, the list of events, out of date.
        self.bench.playhead.complete_story();

        // Convert the real time to simulated time, and play that far unless something pauses playback on the way.
        let slowdown_milli = self.temporary_slowdown_milli().unwrap_or(self.slowdown_milli());
        let to_us = self.now_us() + self.bench.playhead.playback.advance_us(elapsed_us, slowdown_milli);
        let steps_before = self.world().steps();
        let span_us_before = self.bench.playhead.span_us();
        let has_paused = self.pause_at_stop_before(to_us);
        if !has_paused {
            self.bench.play_to(to_us, self.on_violation());
        }

        // The cluster may now meet an example's goals, or have the leader that a click in the checklist for new users
        // has been waiting for.
        self.in_example(ActiveExample::check_goals);
        if let Some(step) = self.bench.first_steps.take_deferred(self.bench.playhead.timeline()) {
            self.update(Action::TakeFirstStep(step));
        }

        // The cached scene is outdated if the simulation has taken a step or the time slider's span has changed.
        let has_changed = self.world().steps() != steps_before || self.bench.playhead.span_us() != span_us_before;
        self.bench.scenes.end_frame(elapsed_us, has_changed);
    }

    pub(super) fn play(&mut self) {
        self.bench.playhead.play();
        self.in_example(ActiveExample::play);
    }

    /// The speed on the slider: the example's suggestion, or else the user's choice.
    pub(super) fn slowdown_milli(&self) -> u64 {
        let suggested = self.example.open().and_then(ActiveExample::suggested_slowdown_milli);
        suggested.unwrap_or(self.chosen_slowdown_milli())
    }

    pub(super) fn set_slowdown(&mut self, milli: u64) {
        self.in_example(|open, _| open.use_chosen_speed());
        self.bench.set_slowdown(milli);
    }

    /// The speed that overrides the slider for a while, if any. In order of priority, playback may be:
    ///
    /// 1. running to an example's next caption,
    /// 2. running to the answer to a "What happens next?" question,
    /// 3. fast-forwarding through a long wait in a puzzle, or
    /// 4. pacing elections and writes for a first-time visitor.
    fn temporary_slowdown_milli(&self) -> Option<u64> {
        let now = self.timeline().moment();
        let usual_milli = self.slowdown_milli();
        let to_next_caption = self.example.open().and_then(ActiveExample::run_slowdown_milli);
        to_next_caption
            .or_else(|| self.questions.slowdown_milli(now, usual_milli))
            .or_else(|| self.example.attempt()?.skipping_slowdown_milli(now, usual_milli))
            .or_else(|| self.bench.paced_slowdown_milli())
    }

    /// Whether a violated guarantee pauses playback. It does not while an example runs to its next caption or the
    /// embedding page waits for a goal, because those explain the violation themselves.
    pub(super) fn on_violation(&self) -> OnViolation {
        let is_running = self.example.open().and_then(ActiveExample::run_target).is_some();
        if is_running || self.stop_condition.is_waiting() {
            OnViolation::Continue
        } else {
            OnViolation::Stop
        }
    }

    /// Plays to the first caption, met goal or question up to the time `us`, and pauses there. Returns false, without
    /// moving the cursor, if there is none.
    fn pause_at_stop_before(&mut self, us: u64) -> bool {
        // Find the earliest of the moments at which some part of the session wants to pause. A goal can come from the
        // page that embeds the playground, or from the open example.
        let timeline = self.bench.timeline();
        let caption = self.example.open().and_then(ActiveExample::run_target);
        let page_goal = self.stop_condition.met_before(timeline.recording(), us);
        let example_goal = self
            .example
            .open_mut()
            .and_then(|open| open.goals_met_before(timeline.recording(), us));
        let question = self.questions.next_stop(timeline.moment());
        let stops = [caption, page_goal, example_goal, question];
        let Some(stop) = stops.into_iter().flatten().filter(|stop| stop.at.0 <= us).min() else {
            return false;
        };

        // Pause there, and tell the parts that were waiting. Several can wait for the same moment.
        self.bench.playhead.play_to_moment(stop);
        self.bench.playhead.pause();
        if caption == Some(stop) {
            self.in_example(|open, _| open.arrive_at_stop());
        }
        if page_goal == Some(stop) {
            self.stop_condition.reach();
        }
        self.bench.scenes.invalidate_all();
        true
    }
}

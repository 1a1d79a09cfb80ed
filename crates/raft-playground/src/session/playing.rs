//! Routes frames: decides how fast time runs, and asks each part of the session where it must stop.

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

        self.bench.playhead.complete_story();
        let slowdown_milli = self.temporary_slowdown_milli().unwrap_or(self.slowdown_milli());
        let to_us = self.now_us() + self.bench.playhead.playback.advance_us(elapsed_us, slowdown_milli);
        let before = (self.world().steps(), self.bench.playhead.span_us());
        let has_paused = self.pause_at_stop_before(to_us);
        if !has_paused {
            self.bench.play_to(to_us, self.on_violation());
        }

        self.in_example(ActiveExample::check_goals);
        if let Some(step) = self.bench.first_steps.take_deferred(self.bench.playhead.timeline()) {
            self.update(Action::TakeFirstStep(step));
        }
        let has_changed = before != (self.world().steps(), self.bench.playhead.span_us());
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

    /// The speed that overrides the slider for a while, if any part of the session asks for one.
    fn temporary_slowdown_milli(&self) -> Option<u64> {
        let now = self.timeline().moment();
        let usual_milli = self.slowdown_milli();
        let to_next_stop = self.example.open().and_then(ActiveExample::run_slowdown_milli);
        to_next_stop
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
        let timeline = self.bench.timeline();
        let caption = self.example.open().and_then(ActiveExample::run_target);
        let awaited = self.stop_condition.met_before(timeline.recording(), us);
        let solved = self
            .example
            .open_mut()
            .and_then(|open| open.goals_met_before(timeline.recording(), us));
        let question = self.questions.next_stop(timeline.moment());
        let stops = [caption, awaited, solved, question];
        let Some(stop) = stops.into_iter().flatten().filter(|stop| stop.at.0 <= us).min() else {
            return false;
        };

        self.bench.playhead.play_to_moment(stop);
        self.bench.playhead.pause();
        if caption == Some(stop) {
            self.in_example(|open, _| open.arrive_at_stop());
        }
        if awaited == Some(stop) {
            self.stop_condition.reach();
        }
        self.bench.scenes.invalidate_all();
        true
    }
}

//! Advances playback by one animation frame: briefs the director, and decides where playback must pause.

use playground_text::Text;
use playground_view::headline;
use raft_sim::{Instant, Moment};

use super::example::{ActiveExample, PuzzleAttempt};
use super::workbench::OnViolation;
use super::{Action, Session};
use crate::director::Brief;

impl Session {
    /// Advances a playing session by `elapsed_us` of real time, the time since the last frame.
    pub fn tick(&mut self, elapsed_us: u64) {
        if !self.is_playing() {
            return;
        }

        // A seek may have left the story, the list of events, out of date.
        self.bench.playhead.complete_story();

        let subtitle_before = self.subtitle();
        let steps_before = self.world().steps();
        let span_us_before = self.bench.playhead.span_us();
        let is_resting = self.bench.playhead.playback.director.rest(elapsed_us);
        if !is_resting {
            self.play_frame(elapsed_us);
        }

        // The cluster may now meet an example's goals, or have the leader that a click in the checklist for new users
        // has been waiting for.
        self.in_example(ActiveExample::check_goals);
        if let Some(step) = self.bench.first_steps.take_deferred(self.bench.playhead.timeline()) {
            self.update(Action::TakeFirstStep(step));
        }

        self.update_subtitle(elapsed_us);
        let has_changed = self.world().steps() != steps_before
            || self.bench.playhead.span_us() != span_us_before
            || self.subtitle() != subtitle_before;
        self.bench.scenes.end_frame(elapsed_us, has_changed);
    }

    /// Converts the real time to simulated time, and plays that far unless something pauses playback on the way.
    fn play_frame(&mut self, elapsed_us: u64) {
        let to_us = self.bench.playhead.frame_end_us(elapsed_us, self.brief());
        // No speed is slow enough to show a crash that is over at once, so playback rests there.
        if let Some(restart) = self.bench.playhead.next_instant_restart(to_us)
            && self.on_violation() == OnViolation::Continue
            && self.bench.playhead.playback.director.begin_rest()
        {
            if !self.pause_at_stop_before(restart) {
                self.bench.playhead.play_to_moment(restart);
            }
        } else if !self.pause_at_stop_before(Moment {
            step: u64::MAX,
            at: Instant(to_us),
        }) {
            self.bench.play_to(to_us, self.on_violation());
        }
    }

    pub(super) fn play(&mut self) {
        self.bench.playhead.play();
        self.in_example(ActiveExample::play);
    }

    /// Tells the director what the reader sees, and where playback is heading.
    fn brief(&self) -> Brief {
        let now = self.timeline().moment();
        let attempt = self.example.attempt();
        let stops = [
            self.run_target(),
            self.stop_condition.expected(),
            self.questions.next_stop(now),
            attempt.and_then(|attempt| attempt.solved_at(now)),
        ];
        Brief {
            layers: self.watched_layers,
            stop_us: stops
                .into_iter()
                .flatten()
                .filter(|&stop| stop > now)
                .map(|stop| stop.at.0)
                .min(),
            thinking_speed: attempt.map(PuzzleAttempt::thinking_speed),
        }
    }

    /// The caption to which an example is running.
    fn run_target(&self) -> Option<Moment> {
        self.example.open().and_then(ActiveExample::run_target)
    }

    pub(super) fn skip_to_stop(&mut self) {
        if let Some(target) = self.run_target() {
            self.pause_at_stop_before(target);
        }
    }

    /// Between an example's captions, a line stays until the next one. Elsewhere, it gives way to the headline.
    pub(super) fn subtitle(&self) -> Option<Text> {
        let subtitle = &self.bench.playhead.playback.subtitle;
        let is_guided = || {
            self.example
                .open()
                .is_some_and(|open| open.has_next_stop(self.timeline()))
        };
        let text = subtitle.text()?;
        ((self.is_playing() && !subtitle.is_stale()) || is_guided()).then(|| text.clone())
    }

    fn update_subtitle(&mut self, elapsed_us: u64) {
        self.bench.playhead.update_subtitle(elapsed_us, self.watched_layers);
        // If a step begins with a wait, say how things stand.
        let playback = &self.bench.playhead.playback;
        let has_time = || !playback.director.is_news_near() && !playback.director.is_stop_near();
        if playback.subtitle.text().is_none() && self.run_target().is_some() && has_time() {
            let text = headline(&self.scene(), self.watched_layers).main;
            self.bench.playhead.playback.subtitle.show(text);
        }
    }

    /// Whether a violated guarantee pauses playback. It does not while an example runs to its next caption or the
    /// embedding page waits for a goal, because those explain the violation themselves.
    pub(super) fn on_violation(&self) -> OnViolation {
        let is_running = self.run_target().is_some();
        if is_running || self.stop_condition.is_waiting() {
            OnViolation::Continue
        } else {
            OnViolation::Stop
        }
    }

    /// Plays to the first caption, met goal or question up to `limit`, and pauses there. Returns false, without
    /// moving the cursor, if there is none.
    fn pause_at_stop_before(&mut self, limit: Moment) -> bool {
        let us = limit.at.0;
        // Find the earliest of the moments at which some part of the session wants to pause. A goal can come from the
        // page that embeds the playground, or from the open example.
        let timeline = self.bench.timeline();
        let caption = self.run_target();
        let page_goal = self.stop_condition.met_before(timeline.recording(), us);
        let example_goal = self
            .example
            .open_mut()
            .and_then(|open| open.goals_met_before(timeline.recording(), us));
        let question = self.questions.next_stop(timeline.moment());
        let stops = [caption, page_goal, example_goal, question];
        let Some(stop) = stops
            .into_iter()
            .flatten()
            .filter(|stop| stop.at.0 <= us && stop.step <= limit.step)
            .min()
        else {
            return false;
        };

        // Pause there, and tell the parts that were waiting. Several can wait for the same moment.
        self.bench.playhead.play_to_moment(stop);
        self.bench.playhead.pause();
        if caption == Some(stop) {
            self.in_example(|open, _| open.arrive_at_stop());
            self.bench.playhead.cut();
        }
        if page_goal == Some(stop) {
            self.stop_condition.reach();
        }
        self.bench.scenes.invalidate_all();
        true
    }
}

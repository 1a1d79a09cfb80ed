//! Seeking: moves the cursor, and keeps the story complete there.

use raft_core::Instant;
use raft_sim::{Event, EventId, Moment};

use super::Session;
use super::announcements::LastAction;
use crate::explain::story::{Narrator, STORY_US};

/// How far one seek may go beyond the end of the history; more would take too long.
const SEEK_AHEAD_US_MAX: u64 = 60_000_000;
/// The minimum length of the time slider, in cluster time.
const SPAN_US_MIN: u64 = 1_000_000;
/// Another branch can stretch the slider to at most this multiple of the current branch's length.
const BRANCH_ROOM_MAX: u64 = 20;

impl Session {
    pub(super) fn step_forward(&mut self) {
        self.narration.last_action = Some(LastAction::Stepped);
        self.playback.pause();
        self.step_and_check();
    }

    pub(super) fn step_back(&mut self) {
        self.narration.last_action = Some(LastAction::Stepped);
        self.playback.pause();
        let Moment { step, at } = self.timeline.moment();
        if let Some(step) = step.checked_sub(1) {
            self.go_to(Moment { step, at });
        }
    }

    pub(super) fn seek_to(&mut self, us: u64) {
        let (at, end) = (Instant(us), self.timeline.end());
        if at < end.at {
            self.timeline.seek_to(at);
            self.playback.drop_remainder();
            self.narration.last_announced = self.world().events();
            self.narration.is_outdated = true;
        } else {
            self.go_to(end);
            self.advance_to(us.min(self.span_us().max(end.at.0 + SEEK_AHEAD_US_MAX)));
            self.finish_jump();
        }
    }

    /// Completes the story after a seek. Dragging the timeline does not wait for this, because it takes longer than the
    /// seek.
    pub(super) fn complete_story(&mut self) {
        if std::mem::take(&mut self.narration.is_outdated) {
            // The last lines may not have been announced yet.
            let announced = self.narration.last_announced;
            self.go_to(self.timeline.moment());
            self.narration.last_announced = announced;
        }
    }

    pub(super) fn go_to_event(&mut self, event: u64) {
        if let Some(moment) = self.moment_of(event) {
            self.playback.pause();
            self.go_to(moment);
        }
    }

    fn moment_of(&self, event: u64) -> Option<Moment> {
        if let [line] = self.narration.narrator.lines_between(event.checked_sub(1)?, event) {
            let Event { step, at, .. } = line.event;
            return Some(Moment { step, at });
        }
        let Event { step, at, .. } = self.timeline.event(EventId(event))?;
        Some(Moment { step, at })
    }

    /// Goes to a moment before the end of the history.
    pub(super) fn go_to(&mut self, moment: Moment) {
        if !self.narration.narrator.covers_time(moment.at) {
            self.restart_story_before(moment);
            self.advance_to_step(moment.step);
        }
        self.timeline.seek(moment);
        self.finish_jump();
    }

    /// Completes the story after the cursor has jumped, and skips the announcements in between.
    pub(super) fn finish_jump(&mut self) {
        self.playback.drop_remainder();
        let moment = self.timeline.moment();
        if !self.narration.narrator.covers_cursor(&self.timeline) {
            self.restart_story_before(moment);
            self.advance_to_step(moment.step);
            self.timeline.seek(moment);
        }
        self.narration.narrator.update(&self.timeline);
        // In a quiet period the latest lines are older: replay more to find them, which is fast there.
        if !self.narration.narrator.covers_time(moment.at) {
            self.timeline.seek_to(Instant(moment.at.0.saturating_sub(STORY_US)));
            self.narration.narrator = Narrator::new(&self.timeline);
            self.advance_to_step(moment.step);
            self.timeline.seek(moment);
            self.narration.narrator.update(&self.timeline);
        }
        self.narration.last_announced = self.world().events();
    }

    /// Clears the story, and moves the cursor back to where it must start to be complete at `moment`.
    fn restart_story_before(&mut self, moment: Moment) {
        self.timeline.seek_before(moment);
        self.narration.narrator = Narrator::new(&self.timeline);
    }

    /// Advances to a time, step by step for the story.
    pub(super) fn advance_to(&mut self, us: u64) {
        let at = Instant(us);
        while self.timeline.next_step_at().is_some_and(|next| next <= at) {
            self.step();
        }
        self.timeline.advance_to(at);
        self.narration.narrator.update(&self.timeline);
    }

    pub(super) fn advance_to_step(&mut self, step: u64) {
        while self.world().steps() < step {
            self.step();
        }
    }

    pub(super) fn step(&mut self) {
        self.timeline.step_forward();
        self.narration.narrator.update(&self.timeline);
    }

    /// The length of the time slider: a round number beyond the end of the history, so that it rarely changes. It keeps room
    /// for the branch that was left last, so that the lanes stay as they are when the user changes the past.
    pub(super) fn span_us(&self) -> u64 {
        let left_us = self.timeline.branches().last().map_or(0, |branch| branch.end.at.0);
        let end_us = self
            .end_us()
            .max(left_us.min(self.end_us().saturating_mul(BRANCH_ROOM_MAX)));
        let mut decade = SPAN_US_MIN;
        loop {
            let spans = [decade, 2 * decade, 5 * decade];
            if let Some(span) = spans.into_iter().find(|&span| span > end_us) {
                return span;
            }
            decade *= 10;
        }
    }
}

//! Keeps the history within what a link can hold, so that whatever is on screen can be shared, reloaded and graded.
//!
//! This applies to the full page and to puzzles. Any other element keeps running.

use raft_core::Instant;
use raft_sim::{Command, Moment};

use super::Session;
use super::example::ActiveExample;

/// The most steps and the latest time that a link can open. Replaying an hour takes seconds, but an hour of a very busy
/// cluster could take a day.
pub(super) const LINK_END: Moment = Moment {
    step: 2_000_000,
    at: Instant(3_600_000_000),
};

impl Session {
    pub fn set_full_page(&mut self, is_full_page: bool) {
        self.is_full_page = is_full_page;
    }

    fn must_fit_link(&self) -> bool {
        self.is_full_page || self.example.open().is_some_and(ActiveExample::is_puzzle)
    }

    /// Whether the history cannot go on from the cursor.
    pub(super) fn is_at_link_end(&self) -> bool {
        let cursor = self.timeline().moment();
        let is_at_limit = cursor.step >= LINK_END.step || cursor.at >= LINK_END.at;
        (is_at_limit && self.must_fit_link()) || self.place.full_at == Some(cursor)
    }

    /// The time that a seek need not go beyond, because the rest would be dropped.
    pub(super) fn within_link(&self, us: u64) -> u64 {
        if !self.must_fit_link() {
            us
        } else if self.timeline().end().step >= LINK_END.step {
            us.min(self.end_us())
        } else {
            us.min(LINK_END.at.0)
        }
    }

    /// Call this after the cursor has moved. Playback pauses at the end, and whatever lies beyond is dropped.
    pub(super) fn stop_at_link_end(&mut self) {
        if !self.is_at_link_end() {
            return;
        }
        let cursor = self.timeline().moment();
        if cursor.step > LINK_END.step || cursor.at > LINK_END.at {
            self.bench.cut_off_at(LINK_END);
            self.follow_history();
        }
        self.bench.playhead.pause();
        self.bench.scenes.invalidate_all();
    }

    /// Whether these commands can be recorded at the cursor. If not, the history ends there.
    pub(super) fn check_room_for(&mut self, commands: &[Command]) -> bool {
        if !self.must_fit_link() {
            return true;
        }
        let cursor = self.timeline().moment();
        let has_steps = cursor.step + commands.len() as u64 <= LINK_END.step;
        let has_room = has_steps && self.bench.playhead.has_room_for(commands);
        if !has_room {
            self.place.full_at = Some(cursor);
        }
        has_room
    }
}

//! A second cursor, for inspecting part of the history without moving the timeline's own cursor.

use raft_core::Instant;

use super::Timeline;
use crate::Replayer;
use crate::{Event, World};

/// A second cursor into a [`Timeline`].
#[derive(Clone, Debug)]
pub struct Cursor(Replayer);

impl Cursor {
    /// The world at this cursor.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.0.world
    }
}

impl Timeline {
    /// Creates a second cursor at the last checkpoint before `at`, or at the start if there is none.
    #[must_use]
    pub fn cursor_before(&self, at: Instant) -> Cursor {
        Cursor(self.last_checkpoint(|moment| moment.at < at).clone())
    }

    /// Moves a second cursor forward to a time, but not beyond the end of the timeline. Calls `observe` with each event
    /// and the world right after that event's step.
    ///
    /// The cursor must come from this timeline, and the history before it must not have changed since.
    pub fn advance_cursor(&self, cursor: &mut Cursor, until: Instant, mut observe: impl FnMut(&World, &Event)) {
        let Cursor(player) = cursor;
        let mut events = Vec::new();
        while player.world.steps() < self.end.step
            && player.next_step_at(&self.recording).is_some_and(|next| next <= until)
            && player.step(&self.recording, &mut events)
        {
            for event in events.drain(..) {
                observe(&player.world, &event);
            }
        }
    }
}

//! Undo and redo. Each first goes through the changes to the cluster on screen, and then to the neighboring cluster.
//!
//! Undo rewinds to the moment of the change, because no command un-crashes a server. It also pauses if playback was
//! paused there.

use playground_text::{Text, undo as words};

use super::Session;
use super::announcer::LastAction;

impl Session {
    /// What undo would revert.
    pub(super) fn undo_name(&self) -> Option<Text> {
        let change = self.bench.undo_stack.undo_name(self.timeline().recording());
        change.or_else(|| self.previous_cluster().map(|_| self.cluster_change_name()))
    }

    /// What redo would bring back.
    pub(super) fn redo_name(&self) -> Option<Text> {
        let change = self.bench.undo_stack.redo_name();
        change.or_else(|| self.bench.clusters.next().map(|_| self.cluster_change_name()))
    }

    /// Undoes the user's last change, and goes to where it was made.
    pub(super) fn undo(&mut self) {
        let Some(name) = self.undo_name() else { return };
        self.bench.playhead.announcer.set_last_action(LastAction::Undone(name));
        if let Some(state) = self.bench.undo_stack.undo(self.bench.playhead.timeline()) {
            self.bench.restore(state);
            // The cursor alone does not say which of an example's lines the user was reading.
            if self
                .example
                .open()
                .is_some_and(|open| open.is_at_bookmark(self.timeline()))
            {
                let is_playing = self.is_playing();
                self.return_to_example();
                if is_playing {
                    self.resume();
                }
            }
        } else if let Some(index) = self.previous_cluster() {
            self.bench.go_to_cluster(index);
        }
    }

    /// Returns to what was on screen before the last undo.
    pub(super) fn redo(&mut self) {
        let Some(name) = self.redo_name() else { return };
        self.bench.playhead.announcer.set_last_action(LastAction::Redone(name));
        if let Some(state) = self.bench.undo_stack.redo() {
            self.bench.restore(state);
        } else if let Some(index) = self.bench.clusters.next() {
            self.bench.go_to_cluster(index);
        }
    }

    /// One undo too many must not leave a puzzle.
    pub(super) fn previous_cluster(&self) -> Option<usize> {
        if self.shows_attempt() && !self.bench.undo_stack.follows_attempt {
            return None;
        }
        self.bench.clusters.previous()
    }

    fn cluster_change_name(&self) -> Text {
        if self.shows_attempt() {
            words::start_again()
        } else {
            words::new_cluster()
        }
    }

    fn shows_attempt(&self) -> bool {
        let attempt = self.example.attempt();
        attempt.is_some_and(|attempt| attempt.is_about(self.timeline().recording()))
    }
}

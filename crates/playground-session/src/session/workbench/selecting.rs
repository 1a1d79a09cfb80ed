//! Handles selection. The details panel shows whatever is selected, and `Selection::Nothing` closes it.
//!
//! Some selections also affect playback or the *cursor*, which is the point in the history that is being shown:
//!
//! - Selecting a message pauses playback.
//! - *Following* a write, which means stepping through its stages in the panel, pauses playback. Closing the panel
//!   resumes it.
//! - Selecting an arrow in the sequence diagram moves the cursor to that message. Closing the panel moves it back.

use std::mem;

use playground_model::Selection;
use playground_view::explain::event::select_vote;
use raft_core::NodeId;
use raft_sim::World;

use super::{AHEAD_US_MAX, OnViolation, Workbench};

impl Workbench {
    /// Changes the selection. Unlike [`Workbench::open_details`], this never resumes playback or moves the cursor.
    pub(crate) fn select(&mut self, selection: Selection) {
        self.selected.select(selection, self.playhead.world());
        if self.selected.current() == Selection::Nothing {
            // A pause for a followed write becomes an ordinary pause.
            self.playhead.playback.forget_write();
        } else {
            // The branch list would cover the details.
            self.time_view.close_branch_list();
        }
        // Without a pause, the message would be delivered before the user has read its details.
        if matches!(selection, Selection::Message(_)) {
            self.playhead.pause();
        }
    }

    /// Changes the selection at the user's request. If that closes the panel, restores playback and the cursor.
    pub(crate) fn open_details(&mut self, selection: Selection) {
        self.change_details(|bench| bench.select(selection));
    }

    /// Returns to the previous selection, for the panel's Back button.
    pub(crate) fn go_back(&mut self) {
        self.change_details(|bench| bench.selected.go_back(bench.playhead.world()));
    }

    /// Pauses until the user closes the details of the write that they are about to make.
    pub(crate) fn follow_next_write(&mut self) {
        self.playhead.playback.pause_for_write();
        self.select(Selection::LatestWrite);
    }

    /// Selects whatever explains how `voter` answered `candidate`, if the history has it.
    pub(crate) fn select_vote(&mut self, candidate: NodeId, voter: NodeId) {
        if let Some(selection) = select_vote(self.timeline(), candidate, voter) {
            self.select(selection);
        }
    }

    /// Selects the next message in flight, or the previous one if `backward` is set.
    ///
    /// When going forward with nothing in flight, first runs the simulation until a message is sent, provided that
    /// this happens within `AHEAD_US_MAX`. If a violated guarantee stops that run, no message is selected.
    pub(crate) fn select_next_message(&mut self, backward: bool, on_violation: OnViolation) {
        self.playhead.pause();
        let until = self.world().now().after_us(AHEAD_US_MAX);
        let has_message = |world: &World| world.in_flight().next().is_some();
        if !backward
            && !has_message(self.world())
            && let Some(sent) = self.timeline().find_ahead(until, |world, _| has_message(world))
        {
            self.play_to_step(sent.step, on_violation);
            if self.playhead.is_at_violation() {
                return;
            }
        }
        if let Some(id) = self.selected.next_message(backward, self.timeline()) {
            self.browse_to(Selection::Message(id));
        }
    }

    /// Selects an arrow in the sequence diagram. With `has_details`, also moves the cursor to the arrow's message.
    pub(crate) fn select_arrow(&mut self, event: u64, has_details: bool) {
        self.sequence_panel.select(event);
        if !has_details {
            return;
        }
        if let Some(message) = self.sequence_panel.go_to_message(event, &mut self.playhead) {
            self.browse_to(Selection::Message(message.0));
            self.playhead.pause();
        }
    }

    /// Changes the selection, but adds no step for the Back button if the old selection is of the same kind. After the
    /// user has browsed ten messages, Back thus returns to what was selected before the first one.
    fn browse_to(&mut self, selection: Selection) {
        if mem::discriminant(&selection) == mem::discriminant(&self.selected.current()) {
            self.selected.show(selection);
        } else {
            self.select(selection);
        }
    }

    /// Applies `change` to the selection. If that closes the panel, resumes playback if a followed write had paused it,
    /// and moves the cursor back if a selected arrow had moved it.
    fn change_details(&mut self, change: impl FnOnce(&mut Workbench)) {
        let was_paused_for_write = self.selected.follows_write() && self.playhead.playback.is_paused_for_write();
        change(self);
        if was_paused_for_write && self.selected.current() == Selection::Nothing {
            self.playhead.play();
        }
        if self.selected.current() == Selection::Nothing
            && let Some(cursor_before_arrow) = self.sequence_panel.deselect()
        {
            self.playhead.jump_to(cursor_before_arrow);
        }
    }
}

//! Changes what the details panel shows, and with it playback and the cursor.
//!
//! - Selecting a message pauses playback.
//! - Following a write pauses playback, and closing the write's details resumes it.
//! - Opening an arrow of the sequence diagram moves the cursor to its message, and closing the details moves it back.

use std::mem;

use raft_core::NodeId;
use raft_sim::World;

use super::{AHEAD_US_MAX, OnViolation, Workbench};
use crate::explain::event::select_vote;
use crate::model::Selection;

impl Workbench {
    pub(crate) fn select(&mut self, selection: Selection) {
        self.selected.select(selection, self.playhead.world());
        if self.selected.current() == Selection::Nothing {
            self.playhead.playback.forget_write();
        } else {
            // The branch list would cover the details.
            self.time_view.close_branch_list();
        }
        // A message would arrive before the user has read it.
        if matches!(selection, Selection::Message(_)) {
            self.playhead.pause();
        }
    }

    /// Selects at the user's request, which can resume playback after a followed write.
    pub(crate) fn open_details(&mut self, selection: Selection) {
        self.change_details(|bench| bench.select(selection));
        self.leave_arrow_if_closed();
    }

    pub(crate) fn go_back(&mut self) {
        self.change_details(|bench| bench.selected.go_back(bench.playhead.world()));
        self.leave_arrow_if_closed();
    }

    /// Pauses until the user closes the details of the write that they are about to make.
    pub(crate) fn follow_next_write(&mut self) {
        self.playhead.playback.pause_for_write();
        self.select(Selection::LatestWrite);
    }

    pub(crate) fn select_vote(&mut self, candidate: NodeId, voter: NodeId) {
        if let Some(selection) = select_vote(self.timeline(), candidate, voter) {
            self.select(selection);
        }
    }

    /// Selects the next message in flight. If there is none but one will be sent soon, first advances to it.
    pub(crate) fn select_next_message(&mut self, back: bool, on_violation: OnViolation) {
        self.playhead.pause();
        let until = self.world().now().after_us(AHEAD_US_MAX);
        let has_message = |world: &World| world.in_flight().next().is_some();
        if !back
            && !has_message(self.world())
            && let Some(sent) = self.timeline().find_ahead(until, |world, _| has_message(world))
        {
            self.play_to_step(sent.step, on_violation);
            if self.playhead.is_at_violation() {
                return;
            }
        }
        if let Some(id) = self.selected.next_message(back, self.timeline()) {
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

    /// Once the details are closed, returns the cursor to where it was before an arrow was selected.
    fn leave_arrow_if_closed(&mut self) {
        if self.selected.current() == Selection::Nothing
            && let Some(origin) = self.sequence_panel.deselect()
        {
            self.playhead.jump_to(origin);
        }
    }

    /// Selects a message or an event. Going from one to another of the same kind is not remembered for the Back button.
    fn browse_to(&mut self, selection: Selection) {
        if mem::discriminant(&selection) == mem::discriminant(&self.selected.current()) {
            self.selected.show(selection);
        } else {
            self.select(selection);
        }
    }

    /// Resumes playback if `change` closes the details of the write that paused it.
    fn change_details(&mut self, change: impl FnOnce(&mut Workbench)) {
        let may_resume = self.selected.follows_write() && self.playhead.playback.is_paused_for_write();
        change(self);
        if may_resume && self.selected.current() == Selection::Nothing {
            self.playhead.play();
        }
    }
}

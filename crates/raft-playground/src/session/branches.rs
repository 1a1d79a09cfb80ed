//! Switching between branches of the history, and comparing two.

use std::rc::Rc;

use raft_sim::Timeline;

use super::Session;
use crate::explain::story::Narrator;
use crate::model::branches::Comparison;
use crate::model::{Selection, TimePanel};
use crate::view::DiagramView;

/// What is open above the timeline.
#[derive(Debug)]
pub(super) struct TimeView {
    pub(super) panel: TimePanel,
    pub(super) diagram: DiagramView,
    /// The branch to compare with the current one, by its index in the list.
    pub(super) compared: Option<usize>,
    pub(super) comparison: Option<Rc<Comparison>>,
}

impl TimeView {
    pub(super) fn new() -> TimeView {
        TimeView {
            panel: TimePanel::Nothing,
            diagram: DiagramView::new(),
            compared: None,
            comparison: None,
        }
    }

    pub(super) fn toggle(&mut self, panel: TimePanel) {
        self.panel = if panel == self.panel { TimePanel::Nothing } else { panel };
    }
}

impl Session {
    /// Goes to the end of a branch. The current branch becomes the last one of the list.
    pub(super) fn switch_to_branch(&mut self, index: usize) {
        if self.switch_history(|timeline| timeline.switch_branch(index)) {
            self.select(Selection::Nothing);
        }
    }

    /// Runs `switch`, which may change the timeline's history, and completes the story at the new end. Returns whether
    /// the history changed.
    pub(super) fn switch_history(&mut self, switch: impl FnOnce(&mut Timeline) -> bool) -> bool {
        let left = self.timeline.recording().clone();
        if !switch(&mut self.timeline) {
            return false;
        }
        self.history_changed();
        let end = self.timeline.end();
        // The story remains valid up to where the branches diverge.
        if let Some(divergence) = self.timeline.recording().diverges_at(&left) {
            self.timeline.seek(divergence);
            self.narration.narrator.forget_future(&self.timeline);
            self.forget_future_events();
            if self.narration.narrator.covers_cursor(&self.timeline) {
                self.advance_to_step(end.step);
            }
        }
        self.timeline.seek(end);
        self.finish_jump();
        true
    }

    /// Shows another timeline and restarts the story at its cursor. Returns the old timeline.
    pub(super) fn replace_timeline(&mut self, timeline: Timeline) -> Timeline {
        self.narration.narrator = Narrator::new(&timeline);
        self.history_changed();
        std::mem::replace(&mut self.timeline, timeline)
    }

    /// Drops everything that refers to branches, events or messages by number: the numbers may now mean something else.
    pub(super) fn history_changed(&mut self) {
        self.time_view.compared = None;
        self.time_view.diagram.invalidate();
        self.builder.mark_history_changed();
    }

    /// Updates the comparison, but not while the session plays: it replays both branches.
    pub(super) fn update_comparison(&mut self) {
        let index = self
            .time_view
            .compared
            .filter(|_| self.time_view.panel == TimePanel::Branches);
        let now = self.now_us();
        let is_current =
            |it: &Rc<Comparison>| Some(it.index) == index && (self.playback.is_playing() || it.at_us == now);
        if !self.time_view.comparison.as_ref().is_some_and(is_current) {
            let comparison = index.and_then(|index| Comparison::of(&self.timeline, index));
            self.time_view.comparison = comparison.map(Rc::new);
        }
    }
}

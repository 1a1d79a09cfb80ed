//! The panel above the timeline: the list of branches with a comparison of two.

use std::rc::Rc;

use playground_model::TimePanel;
use playground_model::branches::{Branches, Comparison};
use playground_view::branches::branches_of;
use playground_view::branches::compare_with_branch;

use super::playhead::Playhead;

#[derive(Debug)]
pub(crate) struct TimeView {
    panel: TimePanel,
    /// The index of the branch to compare with the current one.
    compared: Option<usize>,
    comparison: Option<Rc<Comparison>>,
}

impl TimeView {
    pub(crate) fn new(panel: TimePanel) -> TimeView {
        TimeView {
            panel,
            compared: None,
            comparison: None,
        }
    }

    pub(crate) fn panel(&self) -> TimePanel {
        self.panel
    }

    /// The index of the branch whose comparison is shown.
    pub(crate) fn compared(&self) -> Option<usize> {
        self.compared.filter(|_| self.panel == TimePanel::Branches)
    }

    pub(crate) fn toggle(&mut self, panel: TimePanel) {
        self.panel = if panel == self.panel { TimePanel::Nothing } else { panel };
    }

    pub(crate) fn close_branch_list(&mut self) {
        if self.panel == TimePanel::Branches {
            self.panel = TimePanel::Nothing;
        }
    }

    pub(crate) fn compare(&mut self, branch: Option<usize>, playhead: &mut Playhead) {
        if branch.is_some() {
            playhead.pause();
        }
        self.compared = branch;
    }

    /// Drops everything that refers to branches by number, because the numbers may now mean something else.
    pub(crate) fn history_changed(&mut self) {
        self.compared = None;
    }

    /// The list of branches, if it is open. A comparison replays both branches, so it is not updated during playback.
    pub(crate) fn branch_list(&mut self, playhead: &Playhead) -> Option<Branches> {
        let is_open = self.panel == TimePanel::Branches;
        let index = self.compared();
        let is_current = |comparison: &Rc<Comparison>| {
            Some(comparison.index) == index && (playhead.is_playing() || comparison.at_us == playhead.now_us())
        };
        if !self.comparison.as_ref().is_some_and(is_current) {
            self.comparison = index
                .and_then(|index| compare_with_branch(playhead.timeline(), index))
                .map(Rc::new);
        }
        is_open.then(|| branches_of(playhead.timeline(), self.comparison.clone()))
    }
}

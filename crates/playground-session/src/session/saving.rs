//! Saves the user's clusters with their branches, and brings them back after a reload.
//!
//! Loading replays nothing, and leaves the screen as it is. It only makes the clusters known, so the way back to the
//! one that was on screen is that of the browser's Back: [`Session::return_to`] or [`Session::leave_example_for`].
//! Undo then leads through the clusters, but not through their single actions.

use raft_sim::Recording;

use super::clusters::Cluster;
use super::saved_cluster::{SavedBranch, SavedCluster};
use super::workbench::Workbench;
use super::{Action, SavedClusters, Session};

impl Session {
    /// This is cheap to repeat, because only the history on screen is encoded anew.
    pub fn save_clusters(&self) -> SavedClusters {
        let Workbench {
            undo_stack,
            first_steps,
            clusters,
            ..
        } = &self.bench;
        let timeline = self.timeline();
        let is_plain_example = self.is_in_examples_cluster() && !self.has_own_moves();
        let on_screen = (!is_plain_example).then(|| {
            let moments = [timeline.moment(), timeline.end()];
            SavedCluster::new(timeline, moments, self.saved_branches(), undo_stack, first_steps)
        });
        let [earlier, later] = clusters.saved();
        SavedClusters {
            earlier,
            on_screen,
            later,
        }
    }

    /// Adds saved clusters to those that undo and redo lead to. A damaged one is left out.
    pub fn load_clusters(&mut self, saved: &SavedClusters) {
        self.bench.clusters.load(
            saved.earlier.iter().filter_map(load).collect(),
            saved.on_screen.as_ref().and_then(load),
            saved.later.iter().filter_map(load).collect(),
        );
        // If the saved place is one of an example's own steps, the URL may have opened it already.
        self.bench.clusters.shows_stand_in = saved.on_screen.is_some() || self.example.open().is_none();
        self.bench.scenes.invalidate_all();
    }

    /// Whether the cluster on screen is more than what its example begins with, or follows an attempt that was.
    pub(crate) fn has_own_moves(&self) -> bool {
        let undo_stack = &self.bench.undo_stack;
        undo_stack.has_changes() || undo_stack.is_inherited || undo_stack.follows_attempt
    }

    /// Treats the moves that came with a link as the user's own, from before a reload.
    pub fn adopt_attempt(&mut self) {
        let Some(attempt) = self.example.attempt_mut() else {
            return;
        };
        attempt.adopt_linked_moves();
        // A proof has neither the attempt's branches, nor what came after its solution.
        let shown = &self.bench.playhead.timeline().recording().commands;
        let goes_on = |saved: &Recording| attempt.is_about(saved) && saved.commands.starts_with(shown);
        if let Some(index) = self.bench.clusters.resume(goes_on) {
            self.bench.go_to_cluster(index);
            self.update(Action::Pause);
        } else if self.proof().is_some() {
            self.bench.inherit();
        }
        self.bench.scenes.invalidate_all();
    }

    fn saved_branches(&self) -> Vec<SavedBranch> {
        let mut saved = self.saved_branches.borrow_mut();
        saved.take_if(|(history, _)| *history != self.history());
        let (_, branches) = saved.get_or_insert_with(|| (self.history(), SavedBranch::all_of(self.timeline())));
        branches.clone()
    }
}

fn load(saved: &SavedCluster) -> Option<Cluster> {
    let (timeline, [cursor, end]) = saved.timeline()?;
    let mut session = Session::with_bench(Workbench::of(timeline));
    session.restore_instruction(&saved.first_steps, Default::default());
    let undo_stack = &mut session.bench.undo_stack;
    undo_stack.is_work = saved.is_work;
    undo_stack.had_changes = saved.is_work;
    undo_stack.follows_attempt = saved.follows_attempt;
    Some(session.bench.into_cluster().at(cursor, end))
}

//! Puts another cluster on the workbench. The methods differ in what carries over from the old cluster, and in whether
//! undo can bring it back.

use std::mem;

use playground_model::Selection;
use raft_sim::{Config, Moment, Recording, Timeline};

use super::Workbench;
use crate::session::first_steps::FirstSteps;
use crate::session::time_view::TimeView;
use crate::session::undo::UndoStack;

/// A cluster that is about to be replaced, with what the user has done in it.
#[derive(Debug)]
pub struct ReplacedCluster {
    timeline: Timeline,
    first_steps: FirstSteps,
    undo_stack: UndoStack,
}

impl Workbench {
    /// Starts a new cluster. Playback, the marked server, an open failure table and the way back to the first steps
    /// carry over.
    pub(crate) fn restart(&mut self, config: Config, seed: u64) {
        let old = self.start_over(config, seed);
        self.playhead.playback = old.playhead.playback.clone();
        self.playhead.cut();
        if let Some(server) = old.selected.marked() {
            self.selected.mark(server, self.playhead.world());
        }
        if old.selected.current() == Selection::Failures {
            self.select(Selection::Failures);
        }
        self.first_steps.departure = old.first_steps.departure.clone();
        self.undo_stack
            .replace_cluster(old.playhead.into_timeline(), old.first_steps);
    }

    /// Shows another workbench's cluster. Playback carries over, and undo brings this cluster back.
    pub(crate) fn take_cluster_of(&mut self, other: Workbench) {
        let first_steps = mem::take(&mut self.first_steps);
        self.undo_stack.replace_cluster(self.timeline().clone(), first_steps);
        self.return_to_cluster(other.playhead.into_timeline());
    }

    /// Shows an example's timeline, paused. The speed carries over.
    pub(crate) fn open(&mut self, timeline: Timeline) {
        let recording = timeline.recording();
        let old = self.start_over(recording.config.clone(), recording.seed);
        self.replace_timeline(timeline);
        self.playhead.playback.copy_speed(&old.playhead.playback);
        self.undo_stack
            .replace_used_cluster(old.playhead.into_timeline(), old.first_steps);
    }

    /// Plays a recording up to a step and pauses there.
    pub(crate) fn show_run(&mut self, recording: Recording, step: u64) {
        self.select(Selection::Nothing);
        self.playhead.pause();
        self.replace_timeline(Timeline::replay(recording));
        self.playhead.advance_to_step(step);
        self.playhead.finish_jump();
    }

    /// Pauses at a moment of a recording and clears the undo stack, so that one undo too many cannot leave a puzzle.
    pub(crate) fn show_without_undo(&mut self, recording: Recording, moment: Moment) {
        self.replace_timeline(Timeline::replay(recording));
        self.undo_stack = UndoStack::default();
        self.playhead.pause();
        self.select(Selection::Nothing);
        self.playhead.skip_to(moment);
    }

    /// Shows an earlier cluster again, at its own cursor.
    pub(crate) fn return_to_cluster(&mut self, timeline: Timeline) {
        self.replace_timeline(timeline);
        self.select(Selection::Nothing);
        self.selected.forget_missing_server(self.playhead.world());
        self.playhead.finish_jump();
    }

    /// Copies the cluster and takes the undo stack. Pass the result to the next workbench's `keep_for_undo`.
    pub(crate) fn set_aside(&mut self) -> ReplacedCluster {
        ReplacedCluster {
            timeline: self.timeline().clone(),
            first_steps: self.first_steps.clone(),
            undo_stack: mem::take(&mut self.undo_stack),
        }
    }

    /// Takes over the undo stack from `set_aside`, so that undo can return to the replaced cluster.
    pub(crate) fn keep_for_undo(&mut self, replaced: ReplacedCluster) {
        self.undo_stack = replaced.undo_stack;
        self.undo_stack
            .replace_used_cluster(replaced.timeline, replaced.first_steps);
        self.scenes.invalidate_all();
    }

    /// Starts a new cluster, and keeps only the open panel and the undo stack. Returns the rest of the old workbench.
    fn start_over(&mut self, config: Config, seed: u64) -> Workbench {
        let mut old = mem::replace(self, Workbench::new(config, seed));
        self.time_view = TimeView::new(old.time_view.panel());
        self.undo_stack = mem::take(&mut old.undo_stack);
        old
    }
}

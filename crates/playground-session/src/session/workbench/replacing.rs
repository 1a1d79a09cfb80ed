//! Puts another cluster on the workbench. The methods differ in what carries over from the old cluster. Undo brings
//! that cluster back, at least if it has any of the user's work.

use std::mem;

use playground_model::Selection;
use raft_sim::{Config, Moment, Recording, Timeline};

use super::Workbench;
use crate::session::clusters::Cluster;
use crate::session::opening;
use crate::session::time_view::TimeView;

impl Workbench {
    /// Whether there is anything to come back to. The cluster that a link replaces on loading is unused.
    pub(crate) fn is_used(&self) -> bool {
        let timeline = self.timeline();
        timeline.end().step > 0
            || self.undo_stack.has_work()
            || self.selected.current() == Selection::Failures
            || opening::is_untouched(timeline.recording())
    }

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
        self.clusters.push(old.into_cluster());
    }

    /// Shows another workbench's cluster. Playback carries over.
    pub(crate) fn take_cluster_of(&mut self, other: Workbench) {
        let old = self.swap_cluster(other.into_cluster());
        self.clusters.push(old);
    }

    /// Shows an example's timeline, paused. The speed carries over.
    pub(crate) fn open(&mut self, timeline: Timeline) {
        let recording = timeline.recording();
        let old = self.start_over(recording.config.clone(), recording.seed);
        self.replace_timeline(timeline);
        self.playhead.playback.copy_speed(&old.playhead.playback);
        if old.is_used() {
            self.clusters.push(old.into_cluster());
        }
    }

    /// Takes the place of another workbench, after this one has replayed a link. The speed carries over.
    pub(crate) fn succeed(&mut self, mut old: Workbench) {
        self.playhead.playback.copy_speed(&old.playhead.playback);
        self.clusters = mem::take(&mut old.clusters);
        let recording = self.playhead.timeline().recording();
        if recording.commands.len() > opening::given_commands(recording) {
            self.undo_stack.inherit();
        }
        let is_same_history = old.timeline().recording() == recording && !old.undo_stack.has_changes();
        // A reload begins with the opening, before it restores the user's cluster.
        let is_opening = opening::is_untouched(old.timeline().recording()) && !old.undo_stack.has_work();
        if old.is_used() && !is_same_history && !is_opening {
            self.clusters.push(old.into_cluster());
        }
    }

    /// Plays a recording of this new cluster up to a step, and pauses there.
    pub(crate) fn show_run(&mut self, recording: Recording, step: u64) {
        self.select(Selection::Nothing);
        self.playhead.pause();
        self.replace_timeline(Timeline::replay(recording));
        self.playhead.advance_to_step(step);
        self.playhead.finish_jump();
    }

    /// Replays a history that has come from a code again if it shares planned stops with this script.
    pub(crate) fn show_stops_of(&mut self, script: &Recording) {
        let recording = self.timeline().recording().clone().with_stops_of(script);
        if !recording.planned_stops.is_empty() {
            let moment = self.timeline().moment();
            self.replace_timeline(Timeline::replay(recording));
            self.playhead.skip_to(moment);
        }
    }

    /// Pauses at a moment of a puzzle's recording. Neither a branch nor redo leads from there to the solution.
    /// `replaces_attempt` says whether the cluster on screen is the user's own attempt at the same puzzle.
    pub(crate) fn show_attempt(&mut self, recording: Recording, moment: Moment, replaces_attempt: bool) {
        let has_work = self.undo_stack.has_work();
        let follows_attempt = replaces_attempt && (has_work || self.undo_stack.follows_attempt);
        let old = self.begin_cluster(recording);
        self.undo_stack.follows_attempt = follows_attempt;
        self.clusters.go_past_later();
        if has_work {
            self.clusters.push(old);
        }
        self.playhead.pause();
        self.select(Selection::Nothing);
        self.playhead.skip_to(moment);
    }

    /// Shows one of the other clusters again, given its position among them.
    pub(crate) fn go_to_cluster(&mut self, index: usize) {
        let mut clusters = mem::take(&mut self.clusters);
        clusters.go_to(index, |cluster| self.swap_cluster(cluster));
        self.clusters = clusters;
    }

    /// Shows a timeline at its own cursor, and returns the old one.
    pub(crate) fn show_timeline(&mut self, timeline: Timeline) -> Timeline {
        let old = self.replace_timeline(timeline);
        self.select(Selection::Nothing);
        self.selected.forget_missing_server(self.playhead.world());
        self.playhead.finish_jump();
        old
    }

    pub(crate) fn into_cluster(self) -> Cluster {
        Cluster::new(self.playhead.into_timeline(), self.undo_stack, self.first_steps)
    }

    /// Shows the start of a recording, and returns the old cluster. Everything else stays as it is.
    pub(super) fn begin_cluster(&mut self, recording: Recording) -> Cluster {
        let timeline = self.replace_timeline(Timeline::replay(recording));
        Cluster::new(timeline, mem::take(&mut self.undo_stack), self.first_steps.clone())
    }

    /// Shows a cluster, and returns the old one.
    fn swap_cluster(&mut self, cluster: Cluster) -> Cluster {
        let (timeline, undo_stack, first_steps) = cluster.into_parts();
        Cluster::new(
            self.show_timeline(timeline),
            mem::replace(&mut self.undo_stack, undo_stack),
            mem::replace(&mut self.first_steps, first_steps),
        )
    }

    /// Starts a new cluster, and keeps only the open panel and the other clusters. Returns the rest of the old
    /// workbench.
    fn start_over(&mut self, config: Config, seed: u64) -> Workbench {
        let mut old = mem::replace(self, Workbench::new(config, seed));
        self.time_view = TimeView::new(old.time_view.panel());
        self.clusters = mem::take(&mut old.clusters);
        old
    }
}

//! Puts another cluster on the workbench.
//!
//! [`Workbench::replace`] shows a cluster that has not been there before. Its [`Origin`] decides what carries over, and
//! whether undo leads back to the old one. [`Workbench::go_to_cluster`] returns to one that has been kept.

use std::mem;

use playground_model::Selection;
use raft_sim::{Recording, Timeline};

use super::Workbench;
use crate::session::clusters::{Cluster, SavedHome};
use crate::session::sharing::code_of;
use crate::session::time_view::TimeView;

/// Where a cluster comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// Another seed or configuration.
    New,
    /// The place where the user has left the first steps.
    FirstSteps,
    /// A row of the failure table.
    Outage,
    Example,
    /// A link's code.
    Link,
    /// The start of a puzzle, or someone's moves in it. `is_retry` says whether the user starts their attempt again.
    Attempt {
        is_retry: bool,
    },
}

impl Workbench {
    /// Shows the cluster of a new workbench. The speed, the open panel and the other clusters always carry over.
    pub(crate) fn replace(&mut self, new: Workbench, origin: Origin) {
        let is_kept = self.is_worth_keeping(new.timeline().recording(), origin);
        let mut old = mem::replace(self, new);
        self.clusters = mem::take(&mut old.clusters);
        let was_stand_in = mem::take(&mut self.clusters.shows_stand_in);
        self.time_view = TimeView::new(old.time_view.panel());
        self.playhead.playback.copy_speed(&old.playhead.playback);
        self.is_scripted = old.is_scripted;
        if let Some(server) = old.selected.marked()
            && !matches!(origin, Origin::Example | Origin::Link)
        {
            self.selected.mark(server, self.playhead.world());
        }

        match origin {
            Origin::New => {
                self.playhead.playback = old.playhead.playback.clone();
                self.playhead.cut();
                if old.selected.current() == Selection::Failures {
                    self.select(Selection::Failures);
                }
                self.first_steps.departure.clone_from(&old.first_steps.departure);
            }
            Origin::Outage => self.first_steps.departure.clone_from(&old.first_steps.departure),
            // The commands may be the user's own, from before a reload.
            Origin::Link if !self.timeline().recording().commands.is_empty() => {
                self.inherit();
                // The same history takes the place of the old one.
                self.undo_stack.is_work |= old.undo_stack.is_work && !is_kept;
            }
            Origin::Attempt { is_retry } => {
                self.undo_stack.follows_attempt = is_retry && (is_kept || old.undo_stack.follows_attempt);
                // Neither a branch nor redo may lead to the solution.
                self.clusters.go_past_later();
            }
            Origin::FirstSteps | Origin::Example | Origin::Link => {}
        }
        if is_kept {
            self.clusters.push(old.into_cluster());
        } else if !was_stand_in {
            self.clusters.forget_later();
        }
    }

    /// Like [`Workbench::replace`], for a cluster that is only temporary. The user's own cluster becomes the home,
    /// unless there is one already.
    pub(crate) fn set_aside_for(&mut self, new: Workbench, origin: Origin) {
        let home = (self.clusters.home().is_none() && self.is_used()).then(|| SavedHome {
            code: code_of(self.timeline()),
            shows_failures: self.selected.current() == Selection::Failures,
            first_steps: self.first_steps.write(),
        });
        self.replace(new, origin);
        if let Some((index, home)) = self.clusters.previous().zip(home) {
            self.clusters.set_home(index, home);
        }
    }

    /// Whether undo is to lead back to this cluster, once the history `next` has taken its place.
    fn is_worth_keeping(&self, next: &Recording, origin: Origin) -> bool {
        match origin {
            _ if self.clusters.shows_stand_in => false,
            // These are actions like any other, so undo reverts them.
            Origin::New | Origin::FirstSteps | Origin::Outage => true,
            Origin::Example => self.is_used(),
            _ if self.undo_stack.has_changes() => true,
            _ if self.timeline().recording() == next => false,
            // Nobody wants back the cluster that a page or a puzzle begins with.
            Origin::Link => self.undo_stack.is_inherited || self.is_chosen(),
            Origin::Attempt { .. } => self.undo_stack.is_inherited,
        }
    }

    /// Whether there is anything to come back to. The cluster that an example replaces on loading is unused.
    fn is_used(&self) -> bool {
        let timeline = self.timeline();
        let has_begun = timeline.end().step > 0 || !timeline.recording().commands.is_empty();
        (has_begun || self.undo_stack.has_changes() || self.is_chosen()) && !self.clusters.shows_stand_in
    }

    /// Whether the user has opened this cluster or its failure table.
    fn is_chosen(&self) -> bool {
        self.clusters.previous().is_some() || self.selected.current() == Selection::Failures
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

    /// Shows one of the other clusters again, given its position among them.
    pub(crate) fn go_to_cluster(&mut self, index: usize) {
        let mut clusters = mem::take(&mut self.clusters);
        clusters.go_to(index, |cluster| {
            let (timeline, undo_stack, first_steps) = cluster.into_parts();
            Cluster::new(
                self.show_timeline(timeline),
                mem::replace(&mut self.undo_stack, undo_stack),
                mem::replace(&mut self.first_steps, first_steps),
            )
        });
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
}

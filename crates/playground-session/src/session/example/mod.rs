//! Examples, tours and puzzles.
//!
//! `active` runs an example from caption to caption. A caption can set a `task` with `goals`. In a tour, meeting
//! them leads to the next caption, and in a `puzzle` it ends the attempt. A puzzle also has `limits` on the user's
//! moves, and a `forecast` of where they lead.

mod active;
mod forecast;
mod goals;
mod limits;
mod puzzle;
mod task;
mod tie;

use raft_sim::{Config, Timeline};

use super::config::{ClosedExample, current_config};
pub(crate) use active::ActiveExample;
pub(crate) use goals::solved_before;
pub(crate) use puzzle::PuzzleAttempt;
pub use puzzle::{Solution, check_solution};

#[derive(Debug, Default)]
#[allow(clippy::large_enum_variant, reason = "a session has only one")]
pub(crate) enum ExampleState {
    #[default]
    None,
    Open(ActiveExample),
    /// The example's cluster keeps running, but the next cluster does not inherit its settings.
    Closed(ClosedExample),
}

impl ExampleState {
    /// The example that is open, if any.
    pub(crate) fn open(&self) -> Option<&ActiveExample> {
        let ExampleState::Open(open) = self else { return None };
        Some(open)
    }

    pub(crate) fn open_mut(&mut self) -> Option<&mut ActiveExample> {
        let ExampleState::Open(open) = self else { return None };
        Some(open)
    }

    /// The user's attempt at the open puzzle; `None` while its solution is shown.
    pub(crate) fn attempt(&self) -> Option<&PuzzleAttempt> {
        self.open()?.attempt()
    }

    pub(crate) fn attempt_mut(&mut self) -> Option<&mut PuzzleAttempt> {
        self.open_mut()?.attempt_mut()
    }

    /// Closes the example. Its cluster keeps running.
    pub(crate) fn close(&mut self, timeline: &Timeline) {
        if let Some(open) = self.open() {
            *self = ExampleState::Closed(open.closed(timeline));
        }
    }

    /// Call this when the cluster is replaced. Only an open example carries over.
    pub(crate) fn forget_closed(&mut self) {
        if let ExampleState::Closed(_) = self {
            *self = ExampleState::None;
        }
    }

    /// The configuration for a cluster that replaces the one in `timeline`.
    pub(crate) fn next_config(&self, timeline: &Timeline) -> Config {
        match self {
            ExampleState::Closed(closed) => closed.next_config(current_config(timeline)),
            _ => current_config(timeline),
        }
    }

    /// Like [`ExampleState::next_config`], but as if an open example had been closed.
    pub(crate) fn own_config(&self, timeline: &Timeline) -> Config {
        match self {
            ExampleState::Open(open) => open.closed(timeline).next_config(current_config(timeline)),
            _ => self.next_config(timeline),
        }
    }

    /// The cluster that a reset would start, if a closed example makes it differ from the one in `timeline`.
    pub(crate) fn next_cluster(&self, timeline: &Timeline) -> Option<Timeline> {
        let is_closed = matches!(self, ExampleState::Closed(_));
        is_closed.then(|| Timeline::new(self.next_config(timeline), timeline.recording().seed))
    }
}

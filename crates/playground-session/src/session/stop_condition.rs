//! The goal at which the embedding page wants playback to stop.

use raft_scenario::Judge;
use raft_sim::{Moment, Recording};

use super::example::solved_before;

#[derive(Debug)]
pub(crate) enum StopCondition {
    Nothing,
    /// With the moment at which the goal will be met, if that is soon.
    Goal(Box<Judge>, Option<Moment>),
    /// The wait has ended, but the page has not been notified yet.
    Over(Wait),
}

/// How the wait for a goal has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Playback has paused at the goal.
    Reached,
    /// The cluster was changed, so the goal may never be met, or may now mean something else.
    Interrupted,
}

impl StopCondition {
    pub(crate) fn is_waiting(&self) -> bool {
        matches!(self, StopCondition::Goal(..))
    }

    pub(crate) fn expected(&self) -> Option<Moment> {
        let StopCondition::Goal(_, expected) = *self else {
            return None;
        };
        expected
    }

    /// Finds out whether the goal is met up to time `us`, unless its moment is known already.
    pub(crate) fn look_ahead(&mut self, recording: &Recording, us: u64) {
        if let StopCondition::Goal(judge, expected @ None) = self {
            *expected = solved_before(judge, recording, us);
        }
    }

    pub(crate) fn reach(&mut self) {
        *self = StopCondition::Over(Wait::Reached);
    }

    pub(crate) fn interrupt(&mut self) {
        if self.is_waiting() {
            *self = StopCondition::Over(Wait::Interrupted);
        }
    }

    pub(crate) fn take_wait(&mut self) -> Option<Wait> {
        let StopCondition::Over(wait) = *self else { return None };
        *self = StopCondition::Nothing;
        Some(wait)
    }
}

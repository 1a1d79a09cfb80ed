//! A timeline's record of events. It keeps only the recent events in full. *Milestones*, such as elections, commits and
//! crashes, are kept for the whole branch of the history.

use super::milestones::Milestone;
use crate::{Event, Observer};

/// The latest events, and the milestones of the whole branch.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    /// All events from some step before the cursor up to the cursor, oldest first.
    pub(super) events: Vec<Event>,
    /// The milestones reached so far on this branch, oldest first.
    pub(super) milestones: Vec<Milestone>,
    /// The ID of the last event that has been checked for a milestone. Seeking replays events, and this keeps their
    /// milestones from being added twice. IDs count from 1, so an event count is also the latest event's ID.
    searched: u64,
}

impl Journal {
    /// Creates a journal that ignores milestones among the first `events` events.
    pub(super) fn starting_after(events: u64) -> Journal {
        Journal {
            searched: events,
            ..Journal::default()
        }
    }

    pub(super) fn forget_events_until(&mut self, step: u64) {
        let old = self.events.partition_point(|event| event.step <= step);
        self.events.drain(..old);
    }

    /// Forgets the milestones after a step. `events` is the branch's event count at that step.
    pub(super) fn forget_after(&mut self, step: u64, events: u64) {
        self.milestones.retain(|milestone| milestone.moment.step <= step);
        self.searched = events;
    }
}

impl Observer for Journal {
    fn observe(&mut self, event: Event) {
        if event.id.0 > self.searched {
            self.searched = event.id.0;
            self.milestones.extend(Milestone::of(&event));
        }
        self.events.push(event);
    }

    fn wants_missing_rules(&self) -> bool {
        true
    }
}

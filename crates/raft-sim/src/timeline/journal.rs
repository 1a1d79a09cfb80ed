//! A timeline's record of events. It keeps only the recent events in full. *Milestones*, such as elections, commits and
//! crashes, are kept for the whole branch of the history.

use super::milestones::Milestone;
use crate::{Event, EventKind, Observer, World};

/// This many events at the end of a step are always kept, so that recent writes can be followed through a restart.
const LAST_EVENTS_KEPT: usize = 16;

/// The latest events, and the milestones of the whole branch.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    /// The events from some step before the cursor up to the cursor, oldest first. Only
    /// [`Journal::forget_reapplied_entries`] leaves gaps.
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

    /// A copy to play ahead on.
    pub(super) fn fork(&self) -> Journal {
        Journal {
            events: copy_with_room(&self.events),
            milestones: copy_with_room(&self.milestones),
            searched: self.searched,
        }
    }

    pub(super) fn forget_events_until(&mut self, step: u64) {
        let old = self.events.partition_point(|event| event.step <= step);
        self.events.drain(..old);
    }

    /// Drops the events of the world's last step in which a server has applied an entry for a second time.
    ///
    /// A restarted server applies its whole log again. With frequent restarts, those events would far outnumber all
    /// others, and the journal would grow with the log.
    pub(super) fn forget_reapplied_entries(&mut self, world: &World) {
        let end = self.events.len().saturating_sub(LAST_EVENTS_KEPT);
        let earlier = self.events[..end].iter().rev();
        let start = end - earlier.take_while(|event| event.step == world.steps()).count();
        self.events
            .extract_if(start..end, |event| is_reapplied(event, world))
            .for_each(drop);
    }

    /// Forgets the milestones after a step. `events` is the branch's event count at that step.
    pub(super) fn forget_after(&mut self, step: u64, events: u64) {
        let kept = self
            .milestones
            .partition_point(|milestone| milestone.moment.step <= step);
        self.milestones.truncate(kept);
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

/// A clone has no spare capacity, so its first new item would move it to an allocation of twice the size.
fn copy_with_room<T: Clone>(items: &[T]) -> Vec<T> {
    let mut copy = Vec::with_capacity(items.len() + items.len() / 2);
    copy.extend_from_slice(items);
    copy
}

fn is_reapplied(event: &Event, world: &World) -> bool {
    let EventKind::Applied { index, .. } = event.kind else {
        return false;
    };
    let server = event.server.and_then(|id| world.server(id));
    server.is_some_and(|server| index <= server.applied_before_crashes)
}

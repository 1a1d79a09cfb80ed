//! Why something happened: the events that led to an event, and the node's decisions.
//!
//! Each event names the event that caused it, so the causes form a chain that leads back in time. The timeline's
//! journal holds only recent events. Older ones are recovered by replaying from a checkpoint.

use std::borrow::Cow;

use raft_core::{NodeId, Reason};

use super::Timeline;
use super::milestones::{Milestone, MilestoneKind};
use crate::Replayer;
use crate::{Event, EventId, EventKind};

impl Timeline {
    /// Looks up an event that has already happened on the current branch.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<Event> {
        self.causes(id, 1).pop()
    }

    /// Returns an event followed by its chain of causes, up to `max` events in all.
    #[must_use]
    pub fn causes(&self, id: EventId, max: usize) -> Vec<Event> {
        self.chain(id, max, |event, _| event.cause)
    }

    /// Like [`Timeline::causes`], but skips repetitions, as a person explaining the event would:
    ///
    /// - A timer that keeps restarting itself is traced to the [milestone](Milestone) that first started it. For a
    ///   leader's heartbeat timer, that is the leader's election. For a candidate's election timer, it is the first of
    ///   its consecutive candidacies.
    /// - An election timeout after a message from the leader is traced to that leader's election, not to the message's
    ///   own cause.
    #[must_use]
    pub fn abridged_causes(&self, id: EventId, max: usize) -> Vec<Event> {
        self.chain(id, max, |event, effect| self.abridged_cause(event, effect))
    }

    /// The next event in an abridged chain. `effect` is the event that `event` led to.
    fn abridged_cause(&self, event: &Event, effect: Option<&Event>) -> Option<EventId> {
        let Some(timer) = effect.filter(|effect| effect.kind == EventKind::TimerFired) else {
            return event.cause;
        };
        let milestone = match event.kind {
            EventKind::Delivered { from, .. } => self.election_of(from, event.id),
            EventKind::TimerFired if event.server == timer.server => self.role_since(timer),
            _ => None,
        };
        // A later milestone is not a cause.
        milestone.filter(|milestone| *milestone < event.id).or(event.cause)
    }

    /// The event in which `leader` was elected, if it is still the leader just before the event `before`.
    fn election_of(&self, leader: NodeId, before: EventId) -> Option<EventId> {
        let last = self.role_changes_before(Some(leader), before).next()?;
        matches!(last.kind, MilestoneKind::Elected(_)).then_some(last.event)
    }

    /// The milestone at which the event's server took on the role that it had before the event. Consecutive candidacies
    /// count as one role.
    fn role_since(&self, event: &Event) -> Option<EventId> {
        let mut changes = self.role_changes_before(event.server, event.id);
        let last = changes.next()?;
        if !last.kind.is_candidacy() {
            return Some(last.event);
        }
        let first = changes.take_while(|change| change.kind.is_candidacy()).last();
        Some(first.unwrap_or(last).event)
    }

    /// A server's role changes before an event, latest first.
    fn role_changes_before(&self, server: Option<NodeId>, event: EventId) -> impl Iterator<Item = &Milestone> {
        let before = self
            .journal
            .milestones
            .partition_point(|milestone| milestone.event < event);
        let latest_first = self.journal.milestones[..before].iter().rev();
        latest_first.filter(move |milestone| milestone.server == server && milestone.kind.changes_role())
    }

    /// Follows a chain of events backward. `previous` receives an event and the one that it led to, and returns the
    /// next event in the chain.
    fn chain(
        &self,
        id: EventId,
        max: usize,
        previous: impl Fn(&Event, Option<&Event>) -> Option<EventId>,
    ) -> Vec<Event> {
        let mut chain: Vec<Event> = Vec::new();
        let mut id = Some(id);
        // Consecutive events that were replayed because they are no longer in the journal.
        let mut replayed: Vec<Event> = Vec::new();
        while let Some(wanted) = id
            && chain.len() < max
        {
            let known = find(&self.journal.events, wanted).or_else(|| find(&replayed, wanted));
            let event = match known {
                Some(event) => event.clone(),
                None => {
                    replayed = self.replay_events_until(wanted);
                    let Some(event) = find(&replayed, wanted) else { break };
                    event.clone()
                }
            };
            id = previous(&event, chain.last());
            chain.push(event);
        }
        chain
    }

    /// The decision that an event names as its [reason](Event::reason).
    #[must_use]
    pub fn reason(&self, id: EventId) -> Option<Reason> {
        // The chain is the event followed by its reason, if it has one.
        match self.chain(id, 2, |event, _| event.reason).pop()?.kind {
            EventKind::Because(reason) => Some(reason),
            _ => None,
        }
    }

    /// The decisions that a server makes from this event to the end of its step.
    #[must_use]
    pub fn decisions(&self, id: EventId) -> Vec<Reason> {
        let events = self.events_around(id);
        let Some(event) = find(&events, id) else {
            return Vec::new();
        };

        let start = events.partition_point(|other| other.id < id);
        let mut decisions = Vec::new();
        for later in events[start..].iter().take_while(|later| later.step == event.step) {
            if later.server == event.server
                && let EventKind::Because(reason) = later.kind
            {
                decisions.push(reason);
            }
        }
        decisions
    }

    /// The events from some step before an event to the end of its step. They are replayed if the journal lacks that
    /// event.
    fn events_around(&self, id: EventId) -> Cow<'_, [Event]> {
        match find(&self.journal.events, id) {
            Some(_) => Cow::Borrowed(&self.journal.events),
            None => Cow::Owned(self.replay_events_until(id)),
        }
    }

    /// Replays the history from the last checkpoint before an event to the end of its step.
    fn replay_events_until(&self, id: EventId) -> Vec<Event> {
        let mut events = Vec::new();
        let before = self
            .checkpoints
            .partition_point(|checkpoint| checkpoint.world.events() < id.0);
        let mut player = match before.checked_sub(1) {
            Some(pos) => Replayer::clone(&self.checkpoints[pos]),
            // The event belongs to the cluster's startup, which precedes the first checkpoint.
            None => Replayer::with_observer(&self.recording, &mut events),
        };
        let is_before = |player: &Replayer| player.world.steps() < self.end.step && player.world.events() < id.0;
        // Each step appends its events to `events`.
        while is_before(&player) && player.step(&self.recording, &mut events) {}
        events
    }
}

fn find(events: &[Event], id: EventId) -> Option<&Event> {
    let pos = events.binary_search_by_key(&id, |event| event.id).ok()?;
    Some(&events[pos])
}

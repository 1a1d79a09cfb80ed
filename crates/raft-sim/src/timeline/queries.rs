//! Queries about the past, answered by replaying or reading the recording.

use std::sync::Arc;

use raft_core::{Configuration, Instant, NodeId, Rules, Seq, Settings, Write};

use super::Timeline;
use crate::{ClientId, Command, Event, InFlight, MessageId, World, kv};

impl Timeline {
    /// Replays the events between two times. The replay starts at a checkpoint, so `observe` can also receive events
    /// from before `from`.
    pub fn replay_between(&self, from: Instant, until: Instant, mut observe: impl FnMut(&Event)) {
        self.advance_cursor(&mut self.cursor_before(from), until, |_, event| observe(event));
    }

    /// The time of the last checkpoint up to a step. Finding the step's own time would take a replay.
    #[must_use]
    pub fn rough_time_of(&self, step: u64) -> Instant {
        self.last_checkpoint(|moment| moment.step <= step).world.now()
    }

    /// Looks up a message that was sent in `event`.
    #[must_use]
    pub fn message_sent(&self, event: &Event, message: MessageId) -> Option<InFlight> {
        right_after(self, event, |world| {
            world.in_flight().find(|in_flight| in_flight.id == message).cloned()
        })
    }

    /// Looks up a disk write that was issued in `event`.
    #[must_use]
    pub fn write_issued(&self, event: &Event, seq: Seq) -> Option<Write<kv::Command>> {
        right_after(self, event, |world| {
            let mut writes = world.server(event.server?)?.disk().writes();
            writes.find_map(|(number, write, _)| (number == seq).then(|| write.clone()))
        })
    }

    /// A server's configuration and the rules in effect, right after an event.
    #[must_use]
    pub fn configuration_after(&self, event: &Event, server: NodeId) -> Option<(Configuration, Rules)> {
        right_after(self, event, |world| {
            Some((world.server(server)?.configuration(), world.rules()))
        })
    }

    /// Whether the event's server is asking for pre-votes, right after the event.
    #[must_use]
    pub fn is_pre_candidate_after(&self, event: &Event) -> Option<bool> {
        right_after(self, event, |world| {
            Some(matches!(
                world.node_of(event.server?)?.role(),
                raft_core::Role::PreCandidate(_)
            ))
        })
    }

    /// Whether a client belongs to the user rather than to the automatic workload.
    #[must_use]
    pub fn is_own(&self, client: ClientId) -> bool {
        let workload = self.recording().config.workload.as_ref();
        workload.is_none_or(|workload| client.0 > workload.clients)
    }

    /// The settings that were in effect before the command that set `settings`. The command is identified by its `Arc`
    /// pointer, because several commands can set equal values.
    #[must_use]
    pub fn settings_before(&self, settings: &Arc<Settings>) -> &Settings {
        let recording = self.recording();
        let mut before = &recording.config.raft;
        for (_, command) in &recording.commands {
            match command {
                Command::SetSettings(recorded) if Arc::ptr_eq(recorded, settings) => break,
                Command::SetSettings(recorded) if recorded.check().is_ok() => before = recorded,
                _ => {}
            }
        }
        before
    }
}

/// Replays the history to just after an event and runs `query` on the world.
fn right_after<T>(timeline: &Timeline, event: &Event, query: impl Fn(&World) -> Option<T>) -> Option<T> {
    let mut result = None;
    timeline.advance_cursor(&mut timeline.cursor_before(event.at), event.at, |world, replayed| {
        if replayed.id == event.id {
            result = query(world);
        }
    });
    result
}

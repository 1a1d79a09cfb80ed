//! Follows one write through eight stages, from the client's request to the answer.
//!
//! The stages are derived from the events between the request and the cursor, which are replayed if the write is old.
//! The outcome is derived from the logs.

mod lookup;
mod outcome;
mod progress;
mod request_history;
mod stages;

use std::rc::Rc;

use raft_sim::{ClientId, EventKind, Operation, Serial, Timeline, World};

pub use self::lookup::followed;
use playground_model::Selection;
use playground_model::details::{WriteDetails, WriteOutcome, WriteStage};

use self::lookup::replay_old_events;
use self::stages::write_details;
use crate::queries::workload_clients;

/// The details of the selected write, or else of the latest write before the cursor. The user's clients take
/// precedence.
///
/// `is_stuck` says that looking ahead found no progress for the write; it is ignored if the write has finished.
/// `last` holds the details that were last shown in the same history.
pub(crate) fn followed_write_details(
    timeline: &Timeline,
    selection: Selection,
    is_stuck: bool,
    last: Option<&WriteDetails>,
) -> WriteDetails {
    let Some(write) = followed(timeline, selection) else {
        return not_found(selection);
    };

    let world = timeline.world();
    let details = if write.is_recorded(timeline) {
        write_details(world, timeline.events(), &write)
    } else if let Some(last) = last
        && last.selection == write.selection()
        && is_complete(last, world)
    {
        // Reuse the details of a completed write, to avoid a replay for every scene.
        last.clone()
    } else {
        write_details(world, &replay_old_events(timeline, &write), &write)
    };
    WriteDetails {
        is_stuck: is_stuck && details.can_progress,
        ..details
    }
}

/// Empty details, whose outcome says why there is no write to show.
fn not_found(selection: Selection) -> WriteDetails {
    let outcome = match selection {
        Selection::Write { .. } => WriteOutcome::NotRecorded,
        _ => WriteOutcome::NothingWritten,
    };
    WriteDetails {
        selection,
        request: None,
        index: None,
        stages: Rc::default(),
        outcome,
        can_progress: false,
        is_stuck: false,
    }
}

/// Whether every stage was completed before the cursor.
fn is_complete(details: &WriteDetails, world: &World) -> bool {
    let latest_event = world.events();
    let is_past = |stage: &WriteStage| stage.done.is_some_and(|(event, _)| event <= latest_event);
    !details.can_progress && details.stages.iter().all(is_past)
}

/// The write that the details follow. Its client and serial number identify it across retries.
pub struct FollowedWrite {
    client: ClientId,
    serial: Serial,
    operation: Operation,
}

impl FollowedWrite {
    fn new(client: ClientId, serial: Serial, operation: Operation) -> FollowedWrite {
        FollowedWrite {
            client,
            serial,
            operation,
        }
    }

    fn is_request(&self, client: ClientId, serial: Serial) -> bool {
        (client, serial) == (self.client, self.serial)
    }

    /// Whether the timeline still remembers the start of the request.
    fn is_recorded(&self, timeline: &Timeline) -> bool {
        timeline.events().iter().any(|event| match event.kind {
            EventKind::Called { client, serial, .. } => self.is_request(client, serial),
            _ => false,
        })
    }

    /// A selection that keeps pointing to this write even after later writes.
    pub fn selection(&self) -> Selection {
        Selection::Write {
            client: self.client.0,
            serial: self.serial.0,
        }
    }

    /// Whether the write came from one of the user's clients rather than from the workload.
    pub fn is_own(&self, timeline: &Timeline) -> bool {
        // The workload's clients have the lowest IDs.
        self.client.0 > workload_clients(timeline.world())
    }
}

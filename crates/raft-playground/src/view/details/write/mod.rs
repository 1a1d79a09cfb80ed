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

pub(crate) use self::lookup::followed;
use self::lookup::replay_old_events;
use self::stages::write_details;
use crate::model::Selection;
use crate::model::details::{WriteDetails, WriteOutcome, WriteStage};
use crate::view::queries::workload_clients;

impl WriteDetails {
    /// The details of the selected write, or else of the latest write before the cursor. The user's clients take
    /// precedence.
    ///
    /// `last` holds the details that were last shown in the same history. It avoids replaying an old write for every
    /// scene.
    pub(crate) fn of(
        timeline: &Timeline,
        selection: Selection,
        is_stuck: bool,
        last: Option<&WriteDetails>,
    ) -> WriteDetails {
        let world = timeline.world();
        let details = match followed(timeline, selection) {
            Some(write) if write.is_recorded(timeline) => write_details(world, timeline.events(), &write),
            Some(write) => match last.filter(|last| last.selection == write.selection() && last.is_complete(world)) {
                Some(last) => last.clone(),
                None => write_details(world, &replay_old_events(timeline, &write), &write),
            },
            None => WriteDetails {
                selection,
                request: None,
                index: None,
                stages: Rc::default(),
                outcome: match selection {
                    Selection::Write { .. } => WriteOutcome::NotRecorded,
                    _ => WriteOutcome::NothingWritten,
                },
                can_progress: false,
                is_stuck: false,
            },
        };
        WriteDetails {
            is_stuck: is_stuck && details.can_progress,
            ..details
        }
    }

    /// Whether every stage was completed before the cursor.
    fn is_complete(&self, world: &World) -> bool {
        let is_past = |stage: &WriteStage| stage.done.is_some_and(|(event, _)| event <= world.events());
        !self.can_progress && self.stages.iter().all(is_past)
    }
}

/// A client's write request.
pub(crate) struct FollowedWrite {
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
        let mut events = timeline.events().iter();
        events.any(
            |event| matches!(event.kind, EventKind::Called { client, serial, .. } if self.is_request(client, serial)),
        )
    }

    /// A selection that keeps pointing to this write even after later writes.
    pub(crate) fn selection(&self) -> Selection {
        Selection::Write {
            client: self.client.0,
            serial: self.serial.0,
        }
    }

    /// Whether the write came from one of the user's clients rather than from the workload.
    pub(crate) fn is_own(&self, timeline: &Timeline) -> bool {
        self.client.0 > workload_clients(timeline.world())
    }
}

//! What the recorded events show about one request: where it was sent, and where leaders appended it.

use raft_core::{Index, NodeId, Refusal, Term};
use raft_sim::{Event, EventId, EventKind};

use super::Write;
use super::stages::first_applied;

/// The position of an entry, and the leader that appended it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct AppendedEntry {
    pub(super) leader: NodeId,
    pub(super) index: Index,
    pub(super) term: Term,
}

#[derive(Debug, Default)]
pub(super) struct RequestHistory {
    pub(super) asked: Vec<(Mark, NodeId)>,
    pub(super) rejected_by: Vec<(NodeId, Option<NodeId>)>,
    pub(super) arrived: Vec<EventId>,
    /// Where leaders appended it, oldest first.
    pub(super) places: Vec<(Mark, AppendedEntry)>,
    pub(super) returned: Option<Mark>,
}

/// An event and its time.
pub(super) type Mark = (u64, u64);

pub(super) fn mark(event: &Event) -> Mark {
    (event.id.0, event.at.0)
}

/// The position of the write. A repeated request can have several entries: then the one that was applied first counts,
/// or else the latest.
pub(super) fn place(request: &RequestHistory, events: &[Event]) -> Option<(Mark, AppendedEntry)> {
    let applied = |(_, place): &&(Mark, AppendedEntry)| first_applied(events, place).is_some();
    request.places.iter().find(applied).or(request.places.last()).copied()
}

pub(super) fn request_history(events: &[Event], write: &Write) -> RequestHistory {
    let Write { client, serial, .. } = *write;
    let mut request = RequestHistory::default();
    for event in events {
        match &event.kind {
            EventKind::Asked {
                client: who,
                serial: which,
                to,
                ..
            } if (*who, *which) == (client, serial) => request.asked.push((mark(event), *to)),
            EventKind::RequestDelivered {
                client: who,
                serial: which,
                ..
            } if (*who, *which) == (client, serial) => request.arrived.push(event.id),
            EventKind::TurnedAway {
                client: who,
                serial: which,
                from,
                why,
            } if (*who, *which) == (client, serial) => {
                let leader = match why {
                    Refusal::NotLeader { leader } => *leader,
                    _ => None,
                };
                request.rejected_by.push((*from, leader));
            }
            EventKind::Proposed { index, term }
                if event.cause.is_some_and(|cause| request.arrived.contains(&cause)) =>
            {
                let place = AppendedEntry {
                    leader: event.server.unwrap_or_default(),
                    index: *index,
                    term: *term,
                };
                request.places.push((mark(event), place));
            }
            EventKind::Returned {
                client: who,
                serial: which,
                ..
            } if (*who, *which) == (client, serial) => request.returned = Some(mark(event)),
            _ => {}
        }
    }
    request
}

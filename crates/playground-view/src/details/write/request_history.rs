//! What the recorded events show about one request: where it was sent, and where leaders appended it.
//!
//! A client repeats a request until it has an answer, so one write can reach several servers and be appended more than
//! once. All attempts have the same client ID and serial number.

use raft_core::{Index, NodeId, Term};
use raft_sim::{Event, EventId, EventKind, RetryReason};

use super::FollowedWrite;

/// The position of an entry, and the leader that appended it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct AppendedEntry {
    pub(super) leader: NodeId,
    pub(super) index: Index,
    pub(super) term: Term,
}

#[derive(Debug, Default)]
pub(super) struct RequestHistory {
    /// Each time that the client sent the request, and the server that it chose.
    pub(super) asked: Vec<(EventAndTime, NodeId)>,
    /// The servers that told the client to retry, each with its reason.
    pub(super) turned_away_by: Vec<(NodeId, RetryReason)>,
    /// The events in which the request reached a server.
    pub(super) arrived: Vec<EventId>,
    /// Where leaders appended the request, oldest first.
    pub(super) appended_entries: Vec<(EventAndTime, AppendedEntry)>,
    /// When the client received its answer.
    pub(super) returned: Option<EventAndTime>,
    /// Whether the client has given up.
    pub(super) is_abandoned: bool,
}

/// An event's id and its time in microseconds.
pub(super) type EventAndTime = (u64, u64);

pub(super) fn event_and_time(event: &Event) -> EventAndTime {
    (event.id.0, event.at.0)
}

/// Collects the events about `write`, the request whose details are shown. `events` must be oldest first.
pub(super) fn request_history(events: &[Event], write: &FollowedWrite) -> RequestHistory {
    let mut request = RequestHistory::default();
    for event in events {
        match &event.kind {
            EventKind::Asked { client, serial, to, .. } if write.is_request(*client, *serial) => {
                request.asked.push((event_and_time(event), *to));
            }
            EventKind::RequestDelivered { client, serial, .. } if write.is_request(*client, *serial) => {
                request.arrived.push(event.id);
            }
            EventKind::TurnedAway {
                client,
                serial,
                from,
                why,
            } if write.is_request(*client, *serial) => request.turned_away_by.push((*from, *why)),
            // A proposal does not name its client. It belongs to this request if the request's arrival caused it.
            EventKind::Proposed { index, term }
                if event.cause.is_some_and(|cause| request.arrived.contains(&cause)) =>
            {
                let entry = AppendedEntry {
                    leader: event.server.unwrap_or_default(),
                    index: *index,
                    term: *term,
                };
                request.appended_entries.push((event_and_time(event), entry));
            }
            EventKind::Returned { client, serial, .. } if write.is_request(*client, *serial) => {
                request.returned = Some(event_and_time(event));
            }
            EventKind::GaveUp { client, serial } if write.is_request(*client, *serial) => request.is_abandoned = true,
            _ => {}
        }
    }
    request
}

/// The entry that determines the write's outcome. A retried request can have several entries, in which case the
/// earliest one that has been applied counts. If none has been applied, the latest one does.
pub(super) fn deciding_entry(request: &RequestHistory, events: &[Event]) -> Option<(EventAndTime, AppendedEntry)> {
    for &(appended_at, entry) in &request.appended_entries {
        if first_applied(events, &entry).is_some() {
            return Some((appended_at, entry));
        }
    }
    request.appended_entries.last().copied()
}

/// The event in which any server first applied the entry.
pub(super) fn first_applied<'a>(events: &'a [Event], entry: &AppendedEntry) -> Option<&'a Event> {
    events.iter().find(|event| match event.kind {
        EventKind::Applied { index, term, .. } => (index, term) == (entry.index, entry.term),
        _ => false,
    })
}

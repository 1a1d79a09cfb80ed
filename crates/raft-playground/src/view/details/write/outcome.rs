//! The outcome of a write, derived from the logs.

use raft_sim::{Event, EventKind, World};

use super::request_history::{AppendedEntry, RequestHistory};
use super::stages::first_applied;
use crate::model::details::WriteOutcome;

pub(super) fn outcome(
    world: &World,
    request: &RequestHistory,
    place: Option<AppendedEntry>,
    events: &[Event],
) -> WriteOutcome {
    let is_committed = request.returned.is_some()
        || place
            .as_ref()
            .is_some_and(|place| first_applied(events, place).is_some());
    if is_committed && !world.rules().keep_messages_sound() {
        return WriteOutcome::Unprotected;
    }
    if request.returned.is_some() {
        return WriteOutcome::Safe;
    }
    let Some(place) = place else {
        return WriteOutcome::NotAppended;
    };
    if first_applied(events, &place).is_some() {
        return WriteOutcome::SafeUnanswered;
    }
    let other = events.iter().rev().find_map(|event| match event.kind {
        EventKind::Applied { index, term } if index == place.index && term != place.term => Some(term),
        _ => None,
    });
    if let Some(term) = other {
        return WriteOutcome::Overwritten(term.0);
    }
    let has_it = |server: &&raft_sim::Server| {
        let log = server.node().map_or(&server.disk().stable().log, raft_core::Node::log);
        log.term_at(place.index) == Some(place.term)
    };
    match world.servers().iter().filter(has_it).count() as u64 {
        0 => WriteOutcome::Gone,
        servers => WriteOutcome::Uncommitted(servers),
    }
}

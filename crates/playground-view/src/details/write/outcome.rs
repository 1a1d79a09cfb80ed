//! The outcome of a write, derived from the logs.

use playground_model::details::WriteOutcome;
use raft_sim::{Event, EventKind, World};

use super::request_history::{AppendedEntry, RequestHistory, first_applied};

/// `position` is the entry that decides the outcome, or `None` if no leader has appended the request.
pub(super) fn outcome(
    world: &World,
    request: &RequestHistory,
    position: Option<AppendedEntry>,
    events: &[Event],
) -> WriteOutcome {
    let is_applied = position.is_some_and(|position| first_applied(events, &position).is_some());
    // With certain rules of Raft switched off, even a committed write can be lost.
    if (is_applied || request.returned.is_some()) && !world.rules().keep_messages_sound() {
        return WriteOutcome::Unprotected;
    }
    if request.returned.is_some() {
        return WriteOutcome::Safe;
    }
    if request.is_abandoned {
        return WriteOutcome::Abandoned {
            is_committed: is_applied,
        };
    }
    let Some(position) = position else {
        return WriteOutcome::NotAppended;
    };
    if is_applied {
        return WriteOutcome::SafeUnanswered;
    }

    // The entry is lost for good once another entry has been applied at its index.
    let replacing_term = events.iter().rev().find_map(|event| match event.kind {
        EventKind::Applied { index, term, .. } if index == position.index && term != position.term => Some(term),
        _ => None,
    });
    if let Some(term) = replacing_term {
        return WriteOutcome::Overwritten(term.0);
    }
    // After a retry, the logs can have the write at different indexes.
    let has_entry = |server: &&raft_sim::Server| {
        request
            .appended_entries
            .iter()
            .any(|(_, entry)| server.log().term_at(entry.index) == Some(entry.term))
    };
    match world.servers().iter().filter(has_entry).count() as u64 {
        0 => WriteOutcome::Gone,
        servers => WriteOutcome::Uncommitted(servers),
    }
}

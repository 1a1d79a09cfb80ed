//! Searches the recorded events for what happened to an entry: who appended it, who committed it, and how a server lost
//! it. The entry is identified by its index, `at`, and its term.

use playground_text::{Text, logs};
use raft_core::{Index, NodeId, Reason, Term};
use raft_sim::{Event, EventKind, MilestoneKind, Server, Timeline};

use super::{Replica, committed_term, replica};
use crate::model::details::EventLine;

/// The event in which a leader appended the entry.
pub(super) fn append_line(timeline: &Timeline, at: Index, entry_term: Term) -> Option<EventLine> {
    let mut events = timeline.events().iter();
    let event = events.find(|event| match event.kind {
        EventKind::Because(Reason::Appended { index, term }) => index == at && term == entry_term,
        _ => false,
    })?;
    Some(EventLine {
        event: event.id.0,
        at_us: event.at.0,
        what: logs::appended_by(event.server.unwrap_or_default().0).into(),
    })
}

/// The event in which a leader first committed the entry.
pub(super) fn commit_line(timeline: &Timeline, at: Index, term: Term) -> Option<EventLine> {
    if committed_term(timeline.world(), at).is_some_and(|committed| committed != term) {
        return None;
    }
    let until = timeline.world().events();
    let reached = timeline.milestones().iter();
    let mut reached = reached.take_while(|milestone| milestone.event.0 <= until);
    let found = reached.find(|milestone| matches!(milestone.kind, MilestoneKind::Committed(index) if index >= at))?;
    Some(EventLine {
        event: found.event.0,
        at_us: found.moment.at.0,
        what: logs::committed_by(found.server.unwrap_or_default().0).into(),
    })
}

/// Why a server does not have the entry, as far as the recorded events show.
pub(super) fn why_missing(timeline: &Timeline, server: &Server, at: Index, term: Term) -> Text {
    let id = server.id();
    let events = timeline.events();
    let appended =
        |event: &Event| matches!(event.kind, EventKind::Proposed { index, term: of } if (index, of) == (at, term));
    // Search from the event that appended the entry, or from the start if that event is no longer recorded.
    let since = events.iter().position(appended).unwrap_or(0);
    let of_server = events[since..].iter().filter(|event| event.server == Some(id));
    let mut removed = of_server
        .clone()
        .filter_map(|event| describe_removal(timeline, event, id, at, term));

    let is_lost = |event: &Event| matches!(event.kind, EventKind::Crashed { kept, had, .. } if kept < at && at <= had);
    match removed.next() {
        Some(removed) => removed,
        None if of_server.clone().any(is_lost) => logs::lost_in_crash(id.0),
        None => match replica(timeline.world(), server, at, term) {
            Replica::Compacted | Replica::Volatile => logs::now_in_snapshot(id.0),
            Replica::Other(other) if other > term => logs::replaced_before(other.0, id.0),
            _ => logs::not_there(id.0),
        },
    }
}

/// Describes how the leader of a later term made server `id` delete the entry, if that happened in this event.
fn describe_removal(timeline: &Timeline, event: &Event, id: NodeId, at: Index, term: Term) -> Option<Text> {
    let EventKind::Because(Reason::EntriesAccepted {
        from,
        matched,
        appended,
        truncated,
    }) = event.kind
    else {
        return None;
    };
    // After `last_kept`, the server deleted `truncated` entries and then appended new ones up to `matched`.
    let last_kept = matched.0 - appended;
    let in_term = leader_term(timeline, from, event).filter(|&elected_term| elected_term > term)?;
    if at.0 <= last_kept || at.0 > last_kept + truncated {
        None
    } else if at <= matched {
        Some(logs::overwritten(from.0, in_term.0, id.0))
    } else {
        Some(logs::removed(from.0, in_term.0, id.0))
    }
}

/// The term in which `leader` was last elected before an event.
fn leader_term(timeline: &Timeline, leader: NodeId, event: &Event) -> Option<Term> {
    let before = timeline
        .milestones()
        .iter()
        .rev()
        .filter(|milestone| milestone.event < event.id);
    let mut of_server = before.filter(|milestone| milestone.server == Some(leader));
    of_server.find_map(|milestone| match milestone.kind {
        MilestoneKind::Elected(term) => Some(term),
        _ => None,
    })
}

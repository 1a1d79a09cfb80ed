//! Searches the recorded events for what happened to an entry: who appended it, who committed it, and how a server lost
//! it. The entry is identified by its index, `at`, and its term.
//!
//! A timeline forgets old events, but keeps its *milestones*, which include all elections and commits.

use playground_model::details::EventLine;
use playground_text::{Text, logs};
use raft_core::{Index, NodeId, Reason, Term};
use raft_sim::{Event, EventKind, MilestoneKind, Server, Timeline};

use super::{Replica, committed_term, replica};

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
    let other_entry_was_committed = committed_term(timeline.world(), at).is_some_and(|committed| committed != term);
    if other_entry_was_committed {
        return None;
    }

    // Find the first commit that covers the index. Milestones after the cursor have not happened yet.
    let last_event = timeline.world().events();
    let commit = timeline
        .milestones()
        .iter()
        .take_while(|milestone| milestone.event.0 <= last_event)
        .find(|milestone| matches!(milestone.kind, MilestoneKind::Committed(index) if index >= at))?;
    Some(EventLine {
        event: commit.event.0,
        at_us: commit.moment.at.0,
        what: logs::committed_by(commit.server.unwrap_or_default().0).into(),
    })
}

/// Why a server does not have the entry, as far as the recorded events show.
pub(super) fn why_missing(timeline: &Timeline, server: &Server, at: Index, term: Term) -> Text {
    let id = server.id();
    let events = timeline.events();

    // Search from the event that proposed the entry, or from the start if there is no record of that.
    let proposal = events.iter().position(|event| is_proposal_of(event, at, term));
    let since_proposal = &events[proposal.unwrap_or(0)..];
    let server_events = || since_proposal.iter().filter(|event| event.server == Some(id));
    if let Some(removal) = server_events().find_map(|event| describe_removal(timeline, event, id, at, term)) {
        return removal;
    }
    if let Some(crash) = server_events().find(|event| is_crash_that_loses(event, at)) {
        return match crash.kind {
            EventKind::Crashed { is_planned: true, .. } => logs::lost_in_stop(id.0),
            _ => logs::lost_in_crash(id.0),
        };
    }

    // No event explains the loss, so go by what the server has at that index now.
    match replica(timeline.world(), server, at, term) {
        // The entry is not in the log, so a volatile copy can only be in a snapshot that is not durable yet.
        Replica::Compacted | Replica::Volatile => logs::now_in_snapshot(id.0),
        Replica::Other(other_term) if other_term > term => logs::replaced_before(other_term.0, id.0),
        _ => logs::not_there(id.0),
    }
}

fn is_proposal_of(event: &Event, at: Index, entry_term: Term) -> bool {
    matches!(event.kind, EventKind::Proposed { index, term } if index == at && term == entry_term)
}

/// Whether a server crashed while the entry at this index was in its memory but not yet on its disk.
fn is_crash_that_loses(event: &Event, at: Index) -> bool {
    matches!(event.kind, EventKind::Crashed { kept, had, .. } if kept < at && at <= had)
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
    let sender_term = leader_term(timeline, from, event)?;
    let was_deleted = last_kept < at.0 && at.0 <= last_kept + truncated;
    if sender_term <= term || !was_deleted {
        return None;
    }

    let was_replaced = at <= matched;
    if was_replaced {
        Some(logs::overwritten(from.0, sender_term.0, id.0))
    } else {
        Some(logs::removed(from.0, sender_term.0, id.0))
    }
}

/// The term in which `leader` was last elected before an event.
fn leader_term(timeline: &Timeline, leader: NodeId, event: &Event) -> Option<Term> {
    for milestone in timeline.milestones().iter().rev() {
        if milestone.event < event.id
            && milestone.server == Some(leader)
            && let MilestoneKind::Elected(term) = milestone.kind
        {
            return Some(term);
        }
    }
    None
}

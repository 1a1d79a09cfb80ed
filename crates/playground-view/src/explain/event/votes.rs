//! Finds the event or message to show when the user selects one of a candidate's votes, counted or still missing.

use playground_model::Selection;
use raft_core::{Body, NodeId, Reason};
use raft_sim::{Event, EventKind, Timeline};

use crate::explain::flight::between_servers;

/// Selects the event in which the candidate counted the vote. Failing that, selects the message that the candidate is
/// waiting for, or the event in which that message was lost.
pub fn select_vote(timeline: &Timeline, candidate: NodeId, voter: NodeId) -> Option<Selection> {
    let has_answer = timeline.world().has_answer(candidate, voter)?;
    // A candidate's own vote needs no message, so the start of its campaign explains the vote.
    if voter == candidate {
        return select_latest_decision(timeline, candidate, begins_campaign);
    }
    if has_answer {
        return select_latest_decision(timeline, candidate, |reason| counts_vote_of(reason, voter));
    }

    let pair = [candidate, voter];
    if let Some(id) = latest_vote_message(timeline, pair) {
        return Some(Selection::Message(id));
    }

    // Nothing is in flight. Take the latest loss between the two servers or message to the voter, whichever is later.
    select_latest_event(timeline, |event| match event.kind {
        EventKind::Lost { from, .. } | EventKind::Undeliverable { from, .. } => {
            pair.contains(&from) && event.server.is_some_and(|to| pair.contains(&to))
        }
        EventKind::Sent { to, .. } => to == voter && event.server == Some(candidate),
        _ => false,
    })
}

fn select_latest_event(timeline: &Timeline, is_wanted: impl Fn(&Event) -> bool) -> Option<Selection> {
    let event = timeline.events().iter().rfind(|event| is_wanted(event))?;
    Some(Selection::Event(event.id.0))
}

fn select_latest_decision(
    timeline: &Timeline,
    server: NodeId,
    is_wanted: impl Fn(&Reason) -> bool,
) -> Option<Selection> {
    select_latest_event(timeline, |event| {
        matches!(&event.kind, EventKind::Because(reason) if is_wanted(reason)) && event.server == Some(server)
    })
}

/// The id of the latest vote request or reply that is in flight between two servers, in either direction.
fn latest_vote_message(timeline: &Timeline, pair: [NodeId; 2]) -> Option<u64> {
    timeline
        .world()
        .in_flight()
        .filter_map(between_servers)
        .filter(|(_, message)| {
            is_about_votes(&message.body) && pair.contains(&message.from) && pair.contains(&message.to)
        })
        .map(|(packet, _)| packet.id.0)
        .max()
}

fn begins_campaign(reason: &Reason) -> bool {
    matches!(
        reason,
        Reason::ElectionTimedOut { .. }
            | Reason::ElectionDelayEnded { .. }
            | Reason::TimeoutNowReceived { .. }
            | Reason::PreVoteBegan { .. }
    )
}

fn counts_vote_of(reason: &Reason, voter: NodeId) -> bool {
    matches!(reason, Reason::VoteCounted { from, .. } | Reason::PreVoteCounted { from, .. } if *from == voter)
}

fn is_about_votes<C>(body: &Body<C>) -> bool {
    matches!(
        body,
        Body::RequestVote { .. }
            | Body::RequestVoteReply { .. }
            | Body::RequestPreVote { .. }
            | Body::RequestPreVoteReply { .. }
    )
}

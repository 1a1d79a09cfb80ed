//! Finds the event or message that explains a vote's state.

use raft_core::aliases::TimeoutNowReceived;
use raft_core::{Body, NodeId, Reason};
use raft_sim::{Event, EventKind, Timeline};

use crate::explain::flight::between_servers;
use crate::model::Selection;

/// Selects the event in which the candidate counted the vote. Failing that, selects the message that the candidate is
/// waiting for, or the event in which that message was lost.
pub(crate) fn select_vote(timeline: &Timeline, candidate: NodeId, voter: NodeId) -> Option<Selection> {
    let has_answer = timeline.world().has_answer(candidate, voter)?;
    let latest = |is_wanted: &dyn Fn(&Event) -> bool| {
        let found = timeline.events().iter().rev().find(|event| is_wanted(event))?;
        Some(Selection::Event(found.id.0))
    };
    let latest_decision = |is_wanted: fn(&Reason, NodeId) -> bool| {
        latest(&|event| {
            let is_match = matches!(&event.kind, EventKind::Because(reason) if is_wanted(reason, voter));
            is_match && event.server == Some(candidate)
        })
    };
    if voter == candidate {
        return latest_decision(|reason, _| {
            matches!(
                reason,
                Reason::ElectionTimedOut { .. }
                    | Reason::ElectionDelayEnded { .. }
                    | TimeoutNowReceived { .. }
                    | Reason::PreVoteBegan { .. }
            )
        });
    }
    if has_answer {
        return latest_decision(|reason, voter| match reason {
            Reason::VoteCounted { from, .. } | Reason::PreVoteCounted { from, .. } => *from == voter,
            _ => false,
        });
    }
    let ends = [candidate, voter];
    let in_flight = timeline.world().in_flight().filter_map(between_servers);
    let in_flight = in_flight.filter(|(_, message)| {
        let is_about_votes = matches!(
            message.body,
            Body::RequestVote { .. }
                | Body::RequestVoteReply { .. }
                | Body::RequestPreVote { .. }
                | Body::RequestPreVoteReply { .. }
        );
        is_about_votes && ends.contains(&message.from) && ends.contains(&message.to)
    });
    let in_flight = in_flight.map(|(in_flight, _)| in_flight.id.0).max();
    in_flight.map(Selection::Message).or_else(|| {
        latest(&|event| match event.kind {
            EventKind::Lost { from, .. } | EventKind::Undeliverable { from, .. } => {
                ends.contains(&from) && event.server.is_some_and(|to| ends.contains(&to))
            }
            EventKind::Sent { to, .. } => to == voter && event.server == Some(candidate),
            _ => false,
        })
    })
}

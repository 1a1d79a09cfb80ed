//! Describes routine events, such as deliveries and disk writes. The story (the page's list of notable events) has no
//! line for them, but they still appear among an event's causes.

use playground_text::{Text, events, messages, story};
use raft_core::{NodeId, Reason, Write};
use raft_sim::{Event, EventKind, MessageId, Timeline};

use crate::explain::decision::{Decision, requested_again};
use crate::explain::flight::{between_servers, short_text};

/// Describes an event as precisely as possible, using its cause and the state of the cluster right after it.
pub(super) fn event_text(timeline: &Timeline, event: &Event, cause: Option<&Event>) -> Text {
    // A message's content is only known at the event in which it was sent.
    let sent = |message: MessageId| {
        let departure =
            cause.filter(|cause| matches!(cause.kind, EventKind::Sent { .. } | EventKind::Duplicated { .. }));
        message_sent(timeline, departure?, message)
    };
    let server = event.server.unwrap_or_default().0;
    let in_detail = match &event.kind {
        EventKind::Sent { message, .. } => message_sent(timeline, event, *message),
        EventKind::Delivered { message, .. } => sent(*message).map(events::message_arrived),
        EventKind::Lost { message, .. } => sent(*message).map(events::message_lost),
        EventKind::Undeliverable { message, .. } => sent(*message).map(events::message_undeliverable),
        EventKind::TimerFired => timeline
            .decisions(event.id)
            .iter()
            .find_map(|reason| timer_text(server, reason)),
        EventKind::WriteDurable { seq } => {
            let issued = cause.filter(|cause| matches!(cause.kind, EventKind::WriteIssued { .. }));
            issued.and_then(|issued| durable(server, &timeline.write_issued(issued, *seq)?))
        }
        EventKind::Because(Reason::VotesAskedAgain { servers }) => {
            let is_pre_vote = timeline.is_pre_candidate_after(event);
            is_pre_vote.map(|is_pre_vote| requested_again(server, *servers, is_pre_vote))
        }
        _ => None,
    };
    in_detail.unwrap_or_else(|| generic_text(event))
}

/// Says which timer ran out, judging by a decision that followed.
fn timer_text(server: u64, reason: &Reason) -> Option<Text> {
    match reason {
        Reason::HeartbeatDue => Some(events::heartbeat_timer_ran_out(server)),
        Reason::ElectionTimedOut { .. }
        | Reason::PreVoteBegan { .. }
        | Reason::HeartbeatTimedOut { .. }
        | Reason::ElectionDelayEnded { .. } => Some(events::election_timer_ran_out(server)),
        Reason::VotesAskedAgain { .. } => Some(events::retry_timer_ran_out(server)),
        _ => None,
    }
}

/// Describes a message that was sent in the given event.
fn message_sent(timeline: &Timeline, event: &Event, message: MessageId) -> Option<Text> {
    let in_flight = timeline.message_sent(event, message)?;
    let (_, message) = between_servers(&in_flight)?;
    Some(short_text(message))
}

/// Describes what a disk write has made durable: its entries, or else its snapshot, or else its term and vote.
pub fn durable<C>(server: u64, write: &Write<C>) -> Option<Text> {
    let suffix = write.suffix.as_ref().filter(|suffix| !suffix.entries.is_empty());
    if let Some(suffix) = suffix {
        let first = suffix.first_index.0;
        let count = suffix.entries.len() as u64;
        return Some(match count {
            1 => events::entry_durable(server, first),
            _ => events::entries_durable(server, first, first + count - 1),
        });
    }
    if let Some(saved) = &write.snapshot {
        return Some(events::snapshot_durable(server, saved.snapshot.last.index.0));
    }
    let hard_state = write.hard_state?;
    let term = hard_state.current_term.0;
    Some(match hard_state.voted_for {
        Some(vote) => events::vote_durable(server, term, vote.0),
        None => events::term_durable(server, term),
    })
}

/// Describes an event using only the event's own data.
pub fn generic_text(event: &Event) -> Text {
    let server = event.server.unwrap_or_default().0;
    match &event.kind {
        EventKind::Commanded(_) => events::command(),
        EventKind::Called { client, .. } => events::client_called(client.0),
        EventKind::Asked { client, to, .. } => events::client_asked(client.0, to.0),
        EventKind::RequestDelivered { client, .. } => events::request_arrived(server, client.0),
        EventKind::RequestLost { client, .. } => events::request_lost(client.0),
        EventKind::Answered { client, .. } => events::answered(server, client.0),
        EventKind::AnswerLost { client, .. } => events::answer_lost(server, client.0),
        EventKind::Returned { client, from, .. } => events::answer_arrived(client.0, from.0),
        EventKind::TurnedAway { client, from, .. } => events::client_rejected(client.0, from.0),
        EventKind::ClientTimedOut {
            client, turned_away_by, ..
        } => match turned_away_by {
            Some(_) => events::client_ended_pause(client.0),
            None => events::client_timed_out(client.0),
        },
        EventKind::GaveUp { client, .. } => events::client_gave_up(client.0),
        EventKind::Paused => story::paused(server),
        EventKind::Resumed => story::resumed(server),
        EventKind::Duplicated { .. } => events::duplicated(),
        EventKind::Started { term } => events::started(server, term.0),
        EventKind::Crashed { is_planned: true, .. } => story::stopped(server),
        EventKind::Crashed { .. } => story::crashed(server),
        EventKind::TimerFired => events::timer_ran_out(server),
        EventKind::Sent { to, .. } => events::sent(server, to.0),
        EventKind::Delivered { from, .. } => events::arrived(server, from.0),
        EventKind::Lost { from, .. } => events::lost(from.0, server),
        EventKind::Undeliverable { from, .. } => events::undeliverable(from.0, server),
        EventKind::WriteIssued { seq, .. } => events::write_began(server, seq.0),
        EventKind::WriteDurable { seq } => events::write_durable(server, seq.0),
        EventKind::WriteFailed { .. } => story::write_failed(server),
        EventKind::Applied { index, .. } => story::applied(server, messages::entry(index.0).into()),
        EventKind::Proposed { index, .. } => events::proposed(server, index.0),
        EventKind::Refused { .. } if event.server.is_none() => story::no_leader(),
        EventKind::Refused { .. } => story::rejected_request(server),
        EventKind::Restored { last, .. } => events::restored(server, last.index.0),
        EventKind::ReadReady { .. } => events::read_ready(server),
        EventKind::ReadRefused { .. } => events::read_refused(server),
        EventKind::Because(reason) => Decision::of(NodeId(server), reason).what,
        EventKind::Violated(_) => events::violated(),
    }
}

//! Turns a trace's messages into what the ring draws.
//!
//! A `Flight` is a message with the events that sent it and ended its trip. The trace counts servers and messages from
//! 0, and the page counts them from 1.

use playground_text::{Text, trace as words};
use raft_trace_check::describe::short;
use raft_trace_check::{Change, Flight, History, MessageId, MessageKind as Kind, State};

use super::PreparedRun;
use super::activity::{entry_state, entry_view};
use crate::model::{Cargo, MessageKind, MessageView};

/// The ring shows at most this many messages, the latest ones, because more could not be told apart.
const IN_FLIGHT_MAX: usize = 100;

pub(super) fn in_flight(run: &PreparedRun, state: &State) -> Vec<MessageView> {
    let mut messages: Vec<MessageView> = state
        .in_flight(&run.history)
        .filter_map(|(id, flight)| {
            Some(MessageView {
                cargo: first_entry(run, state, flight).unwrap_or_default(),
                ..message_view(run, id, flight)?
            })
        })
        .collect();
    messages.drain(..messages.len().saturating_sub(IN_FLIGHT_MAX));
    messages
}

/// Returns `None` if the trace does not report the sender, the receiver or the delay.
pub(super) fn message_view(run: &PreparedRun, id: MessageId, flight: &Flight) -> Option<MessageView> {
    let (from, to) = (flight.message.from?, flight.message.to?);
    let at_us = |event: u32| Some(run.history.events().get(event as usize)?.at_us);
    let sent_us = at_us(flight.sent?)?;
    let arrives_us = at_us(flight.ended)?;
    (from != to && sent_us < arrives_us).then(|| MessageView {
        id: u64::from(id.0) + 1,
        from: u64::from(from.0) + 1,
        to: u64::from(to.0) + 1,
        term: flight.message.term.unwrap_or(0),
        kind: message_kind(flight),
        cargo: Cargo::Nothing,
        sent_us,
        arrives_us,
        lost: is_lost(run, id, flight),
        text: message_text(run, flight),
    })
}

/// A message's first entry, if the sender's log still has it.
fn first_entry(run: &PreparedRun, state: &State, flight: &Flight) -> Option<Cargo> {
    let message = &flight.message;
    let sender = state.server(message.from?);
    let has_entries = message.kind == Kind::AppendEntries && message.entries > 0;
    if !has_entries || sender.term != message.term {
        return None;
    }
    let index = message.index?.checked_add(1)?;
    let entry = sender.log.get(index)?;
    let state = entry_state(index, message.commit.or(sender.commit));
    Some(Cargo::Entry(index, entry_view(run, entry, state)))
}

/// Whether the trace reports the message as lost.
pub(super) fn is_lost(run: &PreparedRun, id: MessageId, flight: &Flight) -> bool {
    !flight.arrived && run.history.changes(flight.ended as usize).contains(&Change::Lost(id))
}

pub(super) fn message_kind(flight: &Flight) -> MessageKind {
    // A reply counts as positive unless the trace says otherwise.
    let accepts = flight.message.accepts != Some(false);
    match flight.message.kind {
        Kind::PreVote => MessageKind::PreVoteRequest,
        Kind::PreVoteReply if accepts => MessageKind::PreVoteGranted,
        Kind::PreVoteReply => MessageKind::PreVoteDenied,
        Kind::RequestVote => MessageKind::VoteRequest,
        Kind::RequestVoteReply if accepts => MessageKind::VoteGranted,
        Kind::RequestVoteReply => MessageKind::VoteDenied,
        Kind::AppendEntries if flight.message.entries > 0 => MessageKind::Entries(flight.message.entries.into()),
        Kind::AppendEntries | Kind::Other => MessageKind::Heartbeat,
        Kind::AppendEntriesReply if accepts => MessageKind::Accepted,
        Kind::AppendEntriesReply => MessageKind::Rejected,
        Kind::InstallSnapshot => MessageKind::Snapshot,
        Kind::InstallSnapshotReply => MessageKind::SnapshotReceived,
        Kind::TimeoutNow => MessageKind::TimeoutNow,
    }
}

pub(super) fn message_text(run: &PreparedRun, flight: &Flight) -> Text {
    let message = &flight.message;
    let name = |server: Option<raft_trace_check::ServerId>| server.map_or("?", |id| &*run.names[usize::from(id.0)]);
    let (from, to) = (name(message.from), name(message.to));
    // The variant's name is the message's name in the paper.
    let kind = format!("{:?}", message.kind);
    let text = match message.term {
        Some(term) => words::message_in_term(&kind, from, to, term),
        None => words::message(&kind, from, to),
    };
    match flight.sent.and_then(|sent| run.history.source(sent)) {
        Some(source) => words::sent_from(text, &short(source)),
        None => text,
    }
}

/// The source location of an event, or of the message that caused it.
pub(super) fn source(history: &History, event: u32) -> Option<Text> {
    let of_message = |change: &Change| match *change {
        Change::Received(id) => history.source(history.messages()[id.0 as usize].sent?),
        _ => None,
    };
    let received = history.changes(event as usize).iter().find_map(of_message);
    let own = history.source(event).map(|source| words::in_code(&short(source)));
    own.or_else(|| received.map(|source| words::after_message(&short(source))))
}

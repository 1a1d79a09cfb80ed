//! Converts the messages in a *trace*, the event log of another Raft program, for the page's ring of servers.
//!
//! A `Flight` is a message with the numbers of the events that sent it and ended its trip. Programs log different
//! things, so most of a message's fields are optional. The trace counts servers and messages from 0, and the page
//! counts them from 1.

use playground_model::{Cargo, MessageKind, MessageView};
use playground_text::{Text, trace as words};
use raft_trace_check::describe::short;
use raft_trace_check::{Change, Flight, History, MessageId, MessageKind as Kind, ServerId, State};

use super::PreparedRun;
use super::activity::{entry_state, entry_view};

/// The ring shows at most this many messages, the latest ones, because more could not be told apart.
const IN_FLIGHT_MAX: usize = 100;

/// The messages to draw at the moment of `state`. A message with entries shows the first one as its `cargo`.
pub(super) fn in_flight(run: &PreparedRun, state: &State) -> Vec<MessageView> {
    let mut messages = Vec::new();
    for (id, flight) in state.in_flight(&run.history) {
        let cargo = first_entry(run, state, flight).unwrap_or(Cargo::Nothing);
        if let Some(view) = message_view(run, id, flight) {
            messages.push(MessageView { cargo, ..view });
        }
    }
    let excess = messages.len().saturating_sub(IN_FLIGHT_MAX);
    messages.drain(..excess);
    messages
}

/// Converts one message, without its entries.
///
/// Returns `None` if the trace does not report the sender, the receiver or the delay.
pub(super) fn message_view(run: &PreparedRun, id: MessageId, flight: &Flight) -> Option<MessageView> {
    let (from, to) = (flight.message.from?, flight.message.to?);
    let at_us = |event: u32| Some(run.history.events().get(event as usize)?.at_us);
    let sent_us = at_us(flight.sent?)?;
    let arrives_us = at_us(flight.ended)?;
    // A message can be animated only if it covers some distance and takes some time.
    if from == to || arrives_us <= sent_us {
        return None;
    }
    Some(MessageView {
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

/// Looks up a message's first entry in the sender's log, because the message itself has only a count of entries.
/// Returns `None` if the sender has changed terms since, as the entry may then have been replaced.
fn first_entry(run: &PreparedRun, state: &State, flight: &Flight) -> Option<Cargo> {
    let message = &flight.message;
    let sender = state.server(message.from?);
    let has_entries = message.kind == Kind::AppendEntries && message.entries > 0;
    if !has_entries || sender.term != message.term {
        return None;
    }

    let previous_index = message.index?;
    let index = previous_index.checked_add(1)?;
    let entry = sender.log.get(index)?;
    let commit_index = message.commit.or(sender.commit);
    let view = entry_view(run, entry, entry_state(index, commit_index));
    Some(Cargo::Entry(index, view))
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

/// Describes a message in words, including its term and the line of code that sent it, if the trace has them.
pub(super) fn message_text(run: &PreparedRun, flight: &Flight) -> Text {
    let message = &flight.message;
    let name = |server: Option<ServerId>| server.map_or("?", |id| &*run.names[usize::from(id.0)]);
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

/// Says where in the traced program's code an event happened. If that is unknown, says where a message that the event
/// received was sent.
pub(super) fn source(history: &History, event: u32) -> Option<Text> {
    let changes = history.changes(event as usize);
    if let Some(location) = history.source(event) {
        return Some(words::in_code(&short(location)));
    }
    for change in changes {
        if let Change::Received(id) = *change
            && let Some(send_event) = history.messages()[id.0 as usize].sent
            && let Some(location) = history.source(send_event)
        {
            return Some(words::after_message(&short(location)));
        }
    }
    None
}

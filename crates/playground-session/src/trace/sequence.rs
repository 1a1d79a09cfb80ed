//! Builds the sequence diagram of a trace, an event log from any Raft implementation.
//!
//! A trace can be very long, so each diagram is built from a *window* of its most recent events. A small window is
//! tried first, and a large one only if the small one does not fill the diagram.
//!
//! The window is replayed into a [`Recorder`], which collects the messages, each server's *standing* (its role and
//! term), and the *badges*, boxes on a server's lifeline that say "crashes", for example. The recorder leaves out
//! *routine* messages, such as repeated heartbeats, unless it is told that they matter.
//!
//! Two lists have been prepared for the whole run: `run.overview.notes` has the notable events, such as elections and
//! commits, in order, and `run.broken` has the violated guarantees, each with the `steps` that led to it.

use std::ops::Range;

use playground_model::sequence::{Badge, Content, Fate, Sequence, Standing};
use playground_model::{Actor, Layer, Layers, MessageKind, Role};
use playground_text::{sequence as words, trace};
use playground_view::sequence::{ITEMS_MAX, MILESTONES_MAX, Recorder};
use raft_trace_check::{Change, Flight, MessageId, MessageKind as Kind, Server, ServerId, State};

use super::messages::message_kind;
use super::overview::NoteKind;
use super::{PreparedRun, event_id, shown_role};

/// The most events that are read for one diagram.
const EVENTS_MAX: usize = 10_000;
/// The diagram ends at most this many events after the last notable one, such as an election or a commit.
const QUIET_EVENTS_MAX: usize = EVENTS_MAX / 2;
/// In a busy trace, this many are enough to fill the diagram.
const SMALL_WINDOW_EVENTS: usize = 1_000;
/// The replay starts this many events before the window, so that the recorder can recognize repeated messages.
const WARM_UP_EVENTS: usize = 100;

/// The diagram after the trace's first `position` events. It leaves out everything before `from_us` and highlights the
/// `selected` event.
pub(super) fn sequence(run: &PreparedRun, from_us: u64, position: usize, selected: Option<u64>) -> Sequence {
    let mut sequence = read_window(run, from_us, position, SMALL_WINDOW_EVENTS);
    if sequence.has_earlier && sequence.items.len() < ITEMS_MAX {
        sequence = read_window(run, from_us, position, EVENTS_MAX);
    }
    Sequence { selected, ..sequence }
}

/// The diagram of a window of at most `events_max` events that ends no later than `position`.
fn read_window(run: &PreparedRun, from_us: u64, position: usize, events_max: usize) -> Sequence {
    let history = &run.history;
    let Range { start: first, end } = choose_window(run, position, events_max);

    // The events that led to a violation. The diagram shows them even if they are routine.
    let causes: Vec<u64> = run
        .broken
        .iter()
        .flat_map(|broken| broken.steps.iter().map(|cause| cause.event))
        .collect();
    let mut state = history.state(first.saturating_sub(WARM_UP_EVENTS));
    let mut recorder = Recorder::for_trace(state.servers().iter().map(|server| Some(standing_of(server))).collect());
    while state.position() < end {
        let has_advanced = state.advance(history);
        if !has_advanced {
            break;
        }
        record_event(run, &state, &causes, &mut recorder);
    }

    let first_us = history.events().get(first).map_or(0, |event| event.at_us);
    let sequence = recorder.sequence(first_us.max(from_us), None, end as u64, ITEMS_MAX);
    Sequence {
        has_earlier: sequence.has_earlier || (first > 0 && first_us > from_us),
        causes,
        ..sequence
    }
}

/// The events to read. They go back at most `events_max` events, and at most [`MILESTONES_MAX`] notable ones.
fn choose_window(run: &PreparedRun, position: usize, events_max: usize) -> Range<usize> {
    let notes = &run.overview.notes;
    let past_notes = &notes[..notes.partition_point(|note| (note.event as usize) < position)];

    // After a long quiet time, the diagram stays with the last thing that happened.
    let end = match past_notes.last() {
        Some(latest) => position.min(latest.event as usize + QUIET_EVENTS_MAX),
        None => position,
    };
    let oldest = past_notes.iter().nth_back(MILESTONES_MAX - 1);
    let start = oldest.map_or(0, |note| note.event as usize);
    start.max(end.saturating_sub(events_max))..end
}

/// Records the last event applied to `state`: what arrived, then what changed, and then what was sent.
fn record_event(run: &PreparedRun, state: &State, causes: &[u64], recorder: &mut Recorder) {
    let history = &run.history;
    let event_index = state.position() - 1;
    let event = &history.events()[event_index];
    let id = event_id(event_index as u32);
    let changes = history.changes(event_index);
    let server = server_number(event.server);
    let is_cause = causes.contains(&id);

    recorder.begin_event(state.position() as u64, id, event.at_us);
    record_message_ends(run, changes, recorder);

    // If the event had an effect, show the message that triggered it, even a routine one.
    let is_notable = |change: &Change| matches!(change, Change::Commit(_) | Change::Log(_) | Change::Vote(Some(_)));
    if is_cause || changes.iter().any(is_notable) {
        recorder.arrival_matters(server);
    }
    record_server(run, state, recorder);

    // Every cause of a violation must be visible, so give it a badge unless it already has one.
    let mut steps = run.broken.iter().flat_map(|broken| broken.steps.iter());
    if let Some(cause) = steps.find(|cause| cause.event == id)
        && !recorder.has_new_badge()
    {
        recorder.change(server, None, Badge::Fact(cause.what.clone(), Layers::NONE));
    }

    record_sent_messages(run, changes, is_cause, recorder);

    // Mark each guarantee that this very event violated.
    for (broken, &failing) in run.broken.iter().zip(&run.failing_events) {
        if failing as usize == event_index {
            recorder.change(server, None, Badge::Violation(words::violated(broken.name.clone())));
        }
    }
}

/// Records the messages that an event received or lost.
fn record_message_ends(run: &PreparedRun, changes: &[Change], recorder: &mut Recorder) {
    let flight = |message: MessageId| &run.history.messages()[message.0 as usize];
    for change in changes {
        match *change {
            // A message has an arrow only if the trace also reports its sending.
            Change::Received(message) if flight(message).sent.is_some() => {
                recorder.end(message.0.into(), Fate::Arrived);
            }
            Change::Lost(message) => recorder.end(message.0.into(), Fate::Lost),
            _ => {}
        }
    }
}

/// Records the messages that an event sent to other servers. If the event led to a violation, even routine ones stay.
fn record_sent_messages(run: &PreparedRun, changes: &[Change], is_cause: bool, recorder: &mut Recorder) {
    for change in changes {
        let Change::Sent(id) = *change else { continue };
        let flight = &run.history.messages()[id.0 as usize];
        if let Some(from) = flight.message.from
            && let Some(to) = flight.message.to
            && from != to
        {
            let ends = (Actor::Server(server_number(from)), Actor::Server(server_number(to)));
            recorder.send(id.0.into(), ends, message_content(flight));
            if is_cause {
                recorder.keep(id.0.into());
            }
        }
    }
}

/// Records what the last event did to its server: its role and term, and its badges.
fn record_server(run: &PreparedRun, state: &State, recorder: &mut Recorder) {
    let history = &run.history;
    let notes = &run.overview.notes;
    let event_index = state.position() - 1;
    let id = history.events()[event_index].server;
    let server = server_number(id);
    let standing = standing_of(state.server(id));
    let first_note = notes.partition_point(|note| (note.event as usize) < event_index);

    // A crash or restart is drawn above any other change of role or term. The remaining badges go below that change,
    // so they are collected here and recorded last.
    let mut badges = Vec::new();
    for note in notes[first_note..]
        .iter()
        .take_while(|note| note.event as usize == event_index)
    {
        match note.what {
            NoteKind::Stopped => recorder.change(server, Some(standing), Badge::Fault(words::crashes())),
            NoteKind::Restarted(_) => {
                let follower = Standing {
                    role: Role::Follower,
                    ..standing
                };
                recorder.change(server, Some(follower), Badge::Fact(words::restarts(), Layers::NONE));
            }
            NoteKind::Committed(index) => {
                badges.push(Badge::Fact(words::commits(words::up_to(index)), Layer::Commits.into()));
            }
            NoteKind::Removed(first, last) => badges.push(Badge::Fault(words::overwrites(last - first + 1))),
            NoteKind::Snapshot(index) => badges.push(Badge::Fact(words::compacts(index), Layer::Logs.into())),
            NoteKind::Noted(slot) => badges.push(Badge::Note(trace::name(history.note(slot)))),
            _ => {}
        }
    }

    recorder.set_standing(server, standing, None);
    for change in history.changes(event_index) {
        // A vote normally appears as a reply. In a trace that has no messages, it needs a badge.
        if let Change::Vote(Some(candidate)) = *change
            && candidate != id
            && history.messages().is_empty()
        {
            badges.push(Badge::Fact(
                words::voted_for(server_number(candidate)),
                Layer::Votes.into(),
            ));
        }
    }
    for badge in badges {
        recorder.change(server, None, badge);
    }
}

/// What a message's arrow says.
fn message_content(flight: &Flight) -> Content {
    let message = &flight.message;
    let kind = message_kind(flight);
    // In AppendEntries, `index` is prevLogIndex, so the entries begin right after it.
    let subject = match (kind, message.index) {
        (MessageKind::Entries(1), Some(previous)) => Some(words::entry(previous.saturating_add(1))),
        (MessageKind::Entries(count), Some(previous)) => Some(playground_text::messages::entries(
            previous.saturating_add(1),
            previous.saturating_add(count),
        )),
        (MessageKind::Accepted, Some(index @ 1..)) => Some(words::has(words::entry(index))),
        (MessageKind::Snapshot, Some(index)) => Some(words::up_to(index)),
        _ => None,
    };
    Content {
        kind,
        subject,
        term: message.term,
        index: message.index,
        index_term: message.index_term,
        last_index: None,
        commit: message.commit,
        bare_name: bare_name(flight),
        is_retry: false,
        asks_to_retry: false,
        is_no_op: false,
    }
}

/// The name to show if the trace says too little about a message to describe it.
fn bare_name(Flight { message, .. }: &Flight) -> Option<&'static str> {
    match (message.kind, message.accepts) {
        (Kind::PreVoteReply, None) => Some("PreVoteReply"),
        (Kind::RequestVoteReply, None) => Some("RequestVoteReply"),
        (Kind::AppendEntriesReply, None) => Some("AppendEntriesReply"),
        // A trace need not list the entries, so this need not be a heartbeat.
        (Kind::AppendEntries, _) if message.entries == 0 => Some("AppendEntries"),
        (Kind::Other, _) => Some("…"),
        _ => None,
    }
}

fn standing_of(server: &Server) -> Standing {
    Standing {
        role: shown_role(server.role),
        term: server.term.unwrap_or(0),
    }
}

/// A trace counts its servers from 0, and the page from 1.
fn server_number(server: ServerId) -> u64 {
    u64::from(server.0) + 1
}

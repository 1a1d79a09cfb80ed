//! The clients, each with its pending request and its last answer.
//!
//! Pending requests are read from the world. Answers and refusals are read from the timeline's events, and
//! [`LatestAnswers`] remembers them from one scene to the next, so that only new events have to be searched.

use std::collections::BTreeMap;

use playground_model::{AnswerView, ClientView, Flaw, PendingCall, label};
use raft_core::Payload;
use raft_sim::{ClientId, Event, EventKind, Fact, Operation, Properties, RetryReason, Serial, Timeline, World, kv};

use crate::queries::workload_clients;

/// Builds the clients' views from scratch, for a caller that keeps no [`LatestAnswers`].
pub(super) fn clients(timeline: &Timeline) -> Vec<ClientView> {
    let mut answers = LatestAnswers::default();
    answers.update(timeline);
    clients_with_answers(timeline, &answers)
}

/// Builds the clients' views. `answers` must have been updated for this timeline.
pub(super) fn clients_with_answers(timeline: &Timeline, answers: &LatestAnswers) -> Vec<ClientView> {
    let world = timeline.world();
    // The automatic workload's clients have the lowest IDs. All others are the user's own.
    let last_workload_id = workload_clients(world);
    let mut views = Vec::with_capacity(world.clients().len());
    for client in world.clients() {
        let id = client.id();
        let last_ended = Serial(client.serial().0 - u64::from(client.call().is_some()));
        let abandoned = client.abandoned(last_ended).map(AnswerView::of_abandoned);
        let last_answer = if abandoned.is_some() { None } else { answers.of(id) };
        views.push(ClientView {
            id: id.0,
            is_own: id.0 > last_workload_id,
            answer: abandoned.or_else(|| last_answer.map(|last| last.answer.clone())),
            flaw: last_answer.and_then(|last| flaw(world, last)),
            refused_by: client.call().and_then(|call| answers.refused_by(id, call.serial)),
            call: client.call().map(|call| PendingCall {
                label: label::operation(&call.operation),
                is_write: matches!(call.operation, Operation::Write(_)),
                asked: call.asked.0,
                tries: call.tries,
            }),
            queued: client.queued() as u64,
        });
    }
    views
}

/// What is wrong with an answer, if anything. A violated guarantee takes precedence over staleness.
fn flaw(world: &World, last: &LastAnswer) -> Option<Flaw> {
    let violations = || world.properties().into_iter().flat_map(Properties::violations);
    let is_this_answer =
        |fact: &Fact| matches!(fact, Fact::Returned { .. }) && fact.call() == Some((last.client, last.serial));
    if violations().flat_map(|violation| &violation.facts).any(is_this_answer) {
        Some(Flaw::Wrong)
    } else if violations().next().is_some() && is_lost_write(world, last) {
        Some(Flaw::Lost)
    } else {
        last.is_stale.then_some(Flaw::Stale)
    }
}

#[derive(Debug)]
struct LastAnswer {
    client: ClientId,
    serial: Serial,
    answer: AnswerView,
    /// Whether a local read returned a value that had already been replaced.
    is_stale: bool,
}

/// The state of one attempt to get a call answered.
#[derive(Clone, Copy, Debug)]
enum Attempt {
    Sent,
    Refused { server: u64 },
}

/// The last answer that each client received, updated incrementally.
#[derive(Debug, Default)]
pub(super) struct LatestAnswers {
    latest: Vec<LastAnswer>,
    /// The latest attempt at each call that has been made since its client's last answer.
    attempts: BTreeMap<(ClientId, Serial), Attempt>,
    /// The last event that has been processed.
    seen: Option<Event>,
}

impl LatestAnswers {
    fn of(&self, client: ClientId) -> Option<&LastAnswer> {
        self.latest.iter().find(|last| last.client == client)
    }

    /// The server that refused a call's latest attempt, if one did.
    fn refused_by(&self, client: ClientId, serial: Serial) -> Option<u64> {
        match *self.attempts.get(&(client, serial))? {
            Attempt::Sent => None,
            Attempt::Refused { server } => Some(server),
        }
    }

    /// The index of the first unprocessed event; `None` if the last processed event is no longer among `events`.
    fn resume_index(&self, events: &[Event]) -> Option<usize> {
        let seen = self.seen.as_ref()?;
        let index = events.binary_search_by_key(&seen.id, |event| event.id).ok()?;
        // On another branch of the history, the same ID can belong to a different event.
        (events[index] == *seen).then_some(index + 1)
    }

    /// Processes the events since the last call or, after a jump in time, all events before the cursor.
    pub(super) fn update(&mut self, timeline: &Timeline) {
        if timeline.world().clients().is_empty() {
            return;
        }
        let events = timeline.events();
        if let Some(first_new) = self.resume_index(events) {
            self.add_events(timeline, &events[first_new..]);
        } else {
            self.latest.clear();
            self.attempts.clear();
            self.add_events(timeline, events);
        }
        self.seen = events.last().cloned();
    }

    fn add_events(&mut self, timeline: &Timeline, events: &[Event]) {
        // Search backward, because only each client's latest answer and attempt count. Once a client's answer has been
        // found, its earlier events are skipped.
        let client_count = timeline.world().clients().len();
        let mut new_answers: Vec<LastAnswer> = Vec::new();
        let mut new_attempts = BTreeMap::new();
        for event in events.iter().rev() {
            if new_answers.len() == client_count {
                break;
            }
            match event.kind {
                EventKind::Returned {
                    client,
                    serial,
                    ref answer,
                    stale,
                    ..
                } if has_no_answer(&new_answers, client) => new_answers.push(LastAnswer {
                    client,
                    serial,
                    answer: answer_to(timeline, client, serial, answer),
                    is_stale: stale,
                }),
                EventKind::TurnedAway {
                    client,
                    serial,
                    from,
                    why: RetryReason::Refused(_),
                } if has_no_answer(&new_answers, client) => {
                    new_attempts
                        .entry((client, serial))
                        .or_insert(Attempt::Refused { server: from.0 });
                }
                // A retry hides the refusal that came before it.
                EventKind::Asked { client, serial, .. } if has_no_answer(&new_answers, client) => {
                    new_attempts.entry((client, serial)).or_insert(Attempt::Sent);
                }
                _ => {}
            }
        }

        // A new answer replaces everything that was known about its client.
        self.attempts
            .retain(|&(client, _), _| has_no_answer(&new_answers, client));
        self.attempts.append(&mut new_attempts);
        self.latest.retain(|last| has_no_answer(&new_answers, last.client));
        self.latest.append(&mut new_answers);
    }
}

fn has_no_answer(answers: &[LastAnswer], client: ClientId) -> bool {
    answers.iter().all(|last| last.client != client)
}

/// The answer to a request, including the request's label.
pub(super) fn answer_to(timeline: &Timeline, client: ClientId, serial: Serial, answer: &kv::Answer) -> AnswerView {
    match operation(timeline, client, serial) {
        Some(operation) => AnswerView::of(operation, answer),
        // The request is older than the recorded events.
        None => AnswerView::Written("…".into()),
    }
}

/// The operation of a client's request, if it is still recorded.
pub(super) fn operation(timeline: &Timeline, client: ClientId, serial: Serial) -> Option<&Operation> {
    // The client itself remembers its pending request, the last one that was answered, and those that it gave up on.
    if let Some(caller) = timeline.world().clients().iter().find(|other| other.id() == client) {
        if let Some(call) = caller.call()
            && call.serial == serial
        {
            return Some(&call.operation);
        }
        if let Some((answered, operation)) = caller.returned()
            && *answered == serial
        {
            return Some(operation);
        }
        if let Some(operation) = caller.abandoned(serial) {
            return Some(operation);
        }
    }

    timeline.events().iter().rev().find_map(|event| match &event.kind {
        EventKind::Called {
            client: caller,
            serial: called,
            operation,
        } if *caller == client && *called == serial => Some(operation),
        _ => None,
    })
}

/// Whether the most up-to-date log lacks an acknowledged write. A state machine proves nothing, because it keeps a
/// write whose entry is overwritten, but it is the only witness for a compacted log.
fn is_lost_write(world: &World, last: &LastAnswer) -> bool {
    let Some(server) = world.servers().iter().max_by_key(|server| server.log().last_position()) else {
        return false;
    };
    let log = server.log();
    let is_the_write = |client, serial| client == last.client && serial == last.serial;
    let is_in_log = log.iter_from(log.first_index()).any(|(_, entry)| match &entry.payload {
        Payload::Command(command) => is_the_write(command.client, command.serial),
        Payload::NoOp | Payload::Configuration(_) => false,
    });
    let has_applied = |state: &kv::Store| {
        state
            .sessions()
            .iter()
            .any(|(client, serial, _)| is_the_write(client, serial))
    };
    let may_be_in_snapshot = log.base().index.0 > 0 && server.state().is_none_or(has_applied);
    matches!(last.answer, AnswerView::Written(_)) && !is_in_log && !may_be_in_snapshot
}

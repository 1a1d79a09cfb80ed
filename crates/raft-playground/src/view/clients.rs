//! The clients, each with its pending request and its last answer.
//!
//! Pending requests are read from the world. Answers and refusals are read from the timeline's events, and
//! [`LatestAnswers`] remembers them from one scene to the next, so that only new events have to be searched.

use std::collections::BTreeMap;

use raft_sim::{ClientId, Event, EventKind, Fact, Operation, Properties, RetryReason, Serial, Timeline, World, kv};

use crate::model::{AnswerView, ClientView, Flaw, PendingCall, label};
use crate::view::queries::workload_clients;

pub(super) fn clients(timeline: &Timeline) -> Vec<ClientView> {
    let mut answers = LatestAnswers::default();
    answers.update(timeline);
    clients_with_answers(timeline, &answers)
}

pub(super) fn clients_with_answers(timeline: &Timeline, answers: &LatestAnswers) -> Vec<ClientView> {
    let world = timeline.world();
    let workload = workload_clients(world);
    let client = |client: &raft_sim::Client| ClientView {
        id: client.id().0,
        is_own: client.id().0 > workload,
        answer: answers.of(client.id()).map(|last| last.answer.clone()),
        flaw: answers.of(client.id()).and_then(|last| flaw(world, last)),
        refused_by: client
            .call()
            .and_then(|call| answers.refusals.get(&(client.id(), call.serial)).copied().flatten()),
        call: client.call().map(|call| PendingCall {
            label: label::operation(&call.operation),
            asked: call.asked.0,
            tries: call.tries,
        }),
        queued: client.queued() as u64,
    };
    world.clients().iter().map(client).collect()
}

/// What is wrong with an answer, if anything. A violated guarantee that names the call takes precedence over staleness.
fn flaw(world: &World, last: &LastAnswer) -> Option<Flaw> {
    let violations = world.properties().into_iter().flat_map(Properties::violations);
    let facts = violations.flat_map(|violation| &violation.facts);
    let mut about_answer = facts.filter(|fact| fact.call() == Some((last.client, last.serial)));
    let violation = about_answer.find_map(|fact| match fact {
        Fact::Returned { .. } => Some(Flaw::Wrong),
        Fact::Told { .. } => Some(Flaw::Lost),
        _ => None,
    });
    violation.or(last.is_stale.then_some(Flaw::Stale))
}

#[derive(Debug)]
struct LastAnswer {
    client: ClientId,
    serial: Serial,
    answer: AnswerView,
    is_stale: bool,
}

/// The last answer that each client received, updated incrementally.
#[derive(Debug, Default)]
pub(super) struct LatestAnswers {
    latest: Vec<LastAnswer>,
    /// The server that refused each call's latest attempt, if one did.
    refusals: BTreeMap<(ClientId, Serial), Option<u64>>,
    /// The last event that has been processed.
    seen: Option<Event>,
}

impl LatestAnswers {
    fn of(&self, client: ClientId) -> Option<&LastAnswer> {
        self.latest.iter().find(|last| last.client == client)
    }

    /// The index of the first unprocessed event; `None` if the last processed event is no longer among `events`.
    fn resume_index(&self, events: &[Event]) -> Option<usize> {
        let seen = self.seen.as_ref()?;
        let index = events.binary_search_by_key(&seen.id, |event| event.id).ok()?;
        (events[index] == *seen).then_some(index + 1)
    }

    /// Processes the events since the last call or, after a jump in time, all events before the cursor.
    pub(super) fn update(&mut self, timeline: &Timeline) {
        if timeline.world().clients().is_empty() {
            return;
        }
        let events = timeline.events();
        let resume_index = self.resume_index(events);
        if resume_index.is_none() {
            self.latest.clear();
            self.refusals.clear();
        }
        self.add_events(timeline, &events[resume_index.unwrap_or(0)..]);
        self.seen = events.last().cloned();
    }

    fn add_events(&mut self, timeline: &Timeline, events: &[Event]) {
        // Search backward, because only each client's latest answer counts.
        let clients = timeline.world().clients().len();
        let mut newer: Vec<LastAnswer> = Vec::new();
        let mut refusals = BTreeMap::new();
        for event in events.iter().rev() {
            if newer.len() == clients {
                break;
            }
            match event.kind {
                EventKind::Returned {
                    client,
                    serial,
                    ref answer,
                    stale,
                    ..
                } if has_no_answer(&newer, client) => newer.push(LastAnswer {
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
                } if has_no_answer(&newer, client) => {
                    refusals.entry((client, serial)).or_insert(Some(from.0));
                }
                // `None` records that the latest attempt has not been refused, which hides any earlier refusal.
                EventKind::Asked { client, serial, .. } if has_no_answer(&newer, client) => {
                    refusals.entry((client, serial)).or_insert(None);
                }
                _ => {}
            }
        }

        // A new answer replaces everything that was known about its client.
        self.refusals.retain(|&(client, _), _| has_no_answer(&newer, client));
        self.refusals.append(&mut refusals);
        self.latest.retain(|last| has_no_answer(&newer, last.client));
        self.latest.append(&mut newer);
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
    // The client itself remembers its pending request and the last one that was answered.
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

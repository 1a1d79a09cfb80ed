//! Records the requests of the user's clients, and the answers to them. Automatic clients get no arrows.

use playground_model::sequence::{Badge, Fate};
use playground_model::{Actor, Layers};
use playground_text::sequence as words;
use raft_core::session::{ClientId, Serial};
use raft_sim::{Event, EventKind, MessageId, Operation, Timeline, World};

use super::{AnswerInFlight, Listener};
use crate::sequence::messages;

impl Listener {
    /// Records what an event means for the clients. Call this for every event: an answer can arrive without an event of
    /// its own, and is then noticed at the next one.
    pub(super) fn observe_clients(&mut self, timeline: &Timeline, world: &World, event: &Event) {
        // Record a loss first. A lost answer is no longer in flight, so it would otherwise count as having arrived.
        if let EventKind::AnswerLost { message, .. } = event.kind {
            self.recorder.end(message.0, Fate::Lost);
        }
        self.record_arrived_answers(world, event.at.0);

        match event.kind {
            EventKind::Asked {
                client,
                serial,
                message,
                to,
            } if timeline.is_own(client) => {
                let is_retry = self.last_requests.insert(client, serial) == Some(serial);
                if let Some(operation) = pending_operation(world, client, serial) {
                    let link = (Actor::Client(client.0), Actor::Server(to.0));
                    let content = messages::request(operation, is_retry);
                    self.recorder.send(message.0, link, content);
                }
            }
            EventKind::Answered {
                message,
                client,
                serial,
                ref result,
            } if timeline.is_own(client) => {
                let server = event.server.unwrap_or_default().0;
                self.recorder.arrival_matters(server);
                let link = (Actor::Server(server), Actor::Client(client.0));
                let content = messages::answer(pending_operation(world, client, serial), result);
                self.recorder.send(message.0, link, content);
                self.await_answer(world, message);
            }
            EventKind::Duplicated { message, of } if self.answers.iter().any(|answer| answer.id == of) => {
                self.await_answer(world, message);
            }
            // A client that was turned away has only paused before its next attempt.
            EventKind::ClientTimedOut {
                client,
                turned_away_by: None,
                ..
            } if self.recorder.has_plot() && timeline.is_own(client) => {
                let badge = Badge::Routine(words::times_out(), Layers::TIMEOUTS);
                self.recorder.change_client(client.0, badge);
            }
            EventKind::GaveUp { client, serial } if timeline.is_own(client) => {
                let operation = world.client(client).and_then(|client| client.abandoned(serial));
                let text = match operation {
                    Some(Operation::Write(_)) => words::with_comma(words::gives_up(), words::outcome_unknown()),
                    _ => words::gives_up(),
                };
                self.recorder.change_client(client.0, Badge::Fact(text, Layers::NONE));
            }
            EventKind::RequestLost { message, .. } => {
                let fate = self.fate_at_down_server(event).unwrap_or(Fate::Lost);
                self.recorder.end(message.0, fate);
            }
            _ => {}
        }
    }

    fn await_answer(&mut self, world: &World, id: MessageId) {
        if let Some(flying) = world.in_flight().find(|flying| flying.id == id) {
            let arrives_us = flying.arrives_at.0;
            self.answers.push(AnswerInFlight { id, arrives_us });
        }
    }

    /// An answer has arrived once it is due and no longer in flight.
    fn record_arrived_answers(&mut self, world: &World, now_us: u64) {
        let has_arrived = |answer: &mut AnswerInFlight| {
            answer.arrives_us <= now_us && world.in_flight().all(|flying| flying.id != answer.id)
        };
        for answer in self.answers.extract_if(.., has_arrived) {
            self.recorder.end(answer.id.0, Fate::Arrived);
        }
    }
}

/// What a client has asked for in a request, if it is still waiting for the answer.
fn pending_operation(world: &World, client: ClientId, serial: Serial) -> Option<&Operation> {
    let mut calls = world.calls();
    let (.., operation) = calls.find(|&(caller, call_serial, _)| caller == client && call_serial == serial)?;
    Some(operation)
}

//! The details of a client: the server that it takes for the leader, and its latest requests and answers.

use playground_model::details::{ClientDetails, EventLine};
use playground_model::{AnswerView, label};
use playground_text::story;
use raft_sim::{ClientId, Event, EventKind, Timeline};

use crate::clients::{answer_to, clients, operation};
use crate::explain::event::generic_text;

const LINES_MAX: usize = 40;

pub(super) fn client_details(timeline: &Timeline, id: u64) -> Option<ClientDetails> {
    let mut world_clients = timeline.world().clients().iter();
    let known_leader = world_clients.find(|client| client.id().0 == id)?.known_leader();
    let client = clients(timeline).into_iter().find(|client| client.id == id)?;
    let lines = timeline
        .events()
        .iter()
        .rev()
        .filter_map(|event| line(timeline, id, event));
    Some(ClientDetails {
        client,
        known_leader: known_leader.map(|server| server.0),
        history: lines.take(LINES_MAX).collect(),
    })
}

/// The line for an event in which a client received an answer.
pub(crate) fn answer(timeline: &Timeline, event: &Event) -> Option<EventLine> {
    match event.kind {
        EventKind::Returned { client, .. } => line(timeline, client.0, event),
        _ => None,
    }
}

/// An event's line in a client's history; `None` if the event is not about that client.
fn line(timeline: &Timeline, id: u64, event: &Event) -> Option<EventLine> {
    let (client, what) = match &event.kind {
        EventKind::Asked { client, serial, to, .. } => {
            let operation = operation(timeline, *client, *serial)?;
            (client, label::request_text(client.0, to.0, operation))
        }
        EventKind::Returned {
            client,
            serial,
            from,
            answer,
            stale,
        } => {
            let answer = answer_to(timeline, *client, *serial, answer).text();
            let what = if *stale {
                story::client_read_outdated(client.0, answer)
            } else {
                story::client_received(client.0, from.0, answer)
            };
            (client, what)
        }
        EventKind::GaveUp { client, serial } => {
            let outcome = AnswerView::of_abandoned(operation(timeline, *client, *serial)?);
            (client, story::client_gave_up(client.0, outcome.text()))
        }
        EventKind::TurnedAway { client, .. } | EventKind::ClientTimedOut { client, .. } => {
            (client, generic_text(event))
        }
        _ => return None,
    };
    (*client == ClientId(id)).then(|| EventLine {
        event: event.id.0,
        at_us: event.at.0,
        what: what.into(),
    })
}

//! Collects what the page says, with what each text is about.

use playground_text::{Text, picture as words};
use raft_core::{Index, Position, Term};
use raft_playground::model::details::Details;
use raft_playground::model::lag::Lag;
use raft_playground::model::{AnswerView, Cargo, Scene};
use raft_playground::picture::{Clock, Picture};
use raft_playground::view::{Layers, headline};
use raft_sim::{Command, Event, EventKind};

use super::claim::Subject;

/// The reasons for a server's role that a reader could take for statements about the present.
const LASTING_REASONS: &[&str] = &[
    "leader_heard",
    "in_earlier_term",
    "started",
    "crashed",
    "won",
    "majority_would_vote",
];

/// The headline's main sentence and its detail.
pub(super) fn sentences(scene: &Scene, layers: Layers) -> Vec<Text> {
    let headline = headline(scene, layers);
    [headline.main].into_iter().chain(headline.detail).collect()
}

pub(super) fn without_clients() -> Layers {
    Layers::parse("-clients").expect("a layer")
}

/// The headline, the titles, the tallies, the clients' boxes, the footer and the answers in flight.
pub(super) fn overview(scene: &Scene, picture: &Picture, now_us: u64) -> Vec<(Text, Subject)> {
    let general = cluster_texts(scene, picture)
        .into_iter()
        .map(|text| (text, Subject::default()));
    general
        .chain(server_texts(scene, picture, now_us))
        .chain(client_texts(scene))
        .collect()
}

fn cluster_texts(scene: &Scene, picture: &Picture) -> Vec<Text> {
    let mut texts = [Layers::DEFAULT, without_clients()]
        .map(|layers| sentences(scene, layers))
        .concat();
    texts.dedup();
    texts.extend(picture.voters_line(scene));

    let lacking = scene.situation.quorum.filter(|quorum| !quorum.is_met());
    texts.extend(lacking.map(|quorum| words::connected(quorum.connected, quorum.needed)));
    texts.extend(lacking.map(|quorum| quorum.warning()[0].clone()));
    texts.extend(scene.requests.iter().filter_map(|reply| match &reply.cargo {
        Cargo::Answer(AnswerView::Written(write)) if scene.situation.is_raft => Some(words::written(write)),
        _ => None,
    }));
    texts
}

fn server_texts(scene: &Scene, picture: &Picture, now_us: u64) -> Vec<(Text, Subject)> {
    let mut said = Vec::new();
    for server in scene.servers.iter() {
        let longest = picture
            .tally_wordings(scene, server, Clock::at(now_us))
            .into_iter()
            .next();
        said.extend(longest.map(|text| (text, Subject::server(server.id))));
        said.push((server.title(), Subject::server(server.id)));
        said.push((Lag::of(scene, server.id).text(), Subject::server(server.id)));
    }
    said
}

fn client_texts(scene: &Scene) -> Vec<(Text, Subject)> {
    let mut said = Vec::new();
    for client in &scene.activity.clients {
        let status = match (client.refused_by, client.shown_answer()) {
            (Some(server), _) => words::refused_by(server),
            (_, Some(AnswerView::Value { key, value })) => match value {
                Some(value) => words::value(key, value),
                None => words::no_value(key),
            },
            _ => continue,
        };
        let subject = Subject {
            client: client.id,
            ..Subject::default()
        };
        said.push((status, subject));
    }
    said
}

/// The texts in the details of the selected server, entry, message or event. `step` holds the last step's events.
///
/// A reason can only be checked right after its decision, so older ones are left out, except for `LASTING_REASONS`.
pub(super) fn inspector(scene: &Scene, step: &[Event]) -> Vec<(Text, Subject)> {
    match scene.details.as_deref() {
        Some(Details::Server(details)) => {
            let change = details.diagram.last.iter().filter(|change| {
                step.iter().any(|event| event.id.0 == change.event) || LASTING_REASONS.contains(&change.why.name())
            });
            let fields = details.sections.iter().flat_map(|section| &section.fields);
            let texts = fields
                .flat_map(|field| &field.values)
                .chain(change.map(|change| &change.why))
                .chain(&details.diagram.membership);
            texts.map(|text| (text.clone(), Subject::server(details.id))).collect()
        }
        Some(Details::Entry(details)) => {
            let entry = Position {
                index: Index(details.index),
                term: Term(details.term),
            };
            let about = |server| Subject {
                entry,
                ..Subject::server(server)
            };
            let mut said = Vec::new();
            for (server, text) in details.replicas.iter() {
                said.push((text.clone(), about(*server)));
            }
            said.push((details.verdict.clone(), about(details.server)));
            said
        }
        Some(Details::Event(details)) => {
            let event = step.iter().find(|event| event.id.0 == details.event);
            Vec::from_iter(details.why.clone().zip(event.map(subject_of)))
        }
        Some(Details::Message(details)) => {
            let is_fresh = step
                .iter()
                .any(|event| event.id.0 == details.sent && event.reason.is_some_and(|reason| reason >= step[0].id));
            match &details.why {
                Some((why, _)) if is_fresh => vec![(why.clone(), Subject::server(details.message.from))],
                _ => Vec::new(),
            }
        }
        _ => Vec::new(),
    }
}

/// The server and the client that an event is about. Either is 0 if there is none.
pub(super) fn subject_of(event: &Event) -> Subject {
    let client = match event.kind {
        EventKind::Called { client, .. }
        | EventKind::Commanded(Command::Ask { client, .. })
        | EventKind::RequestLost { client, .. }
        | EventKind::Answered { client, .. }
        | EventKind::AnswerLost { client, .. }
        | EventKind::TurnedAway { client, .. }
        | EventKind::ClientTimedOut { client, .. } => client.0,
        _ => 0,
    };
    Subject {
        client,
        ..Subject::server(event.server.unwrap_or_default().0)
    }
}

//! Collects the texts that the page shows, so that the tests can check each one against the real cluster.
//!
//! A text often says "it" for the server, client or entry next to which it appears, so each text is paired with that
//! `Subject`. `overview` covers the picture of the cluster, and `inspector` the panel with the selection's details.

use playground_session::model::details::{Details, EntryDetails, Field, FieldName, MessageDetails, ServerDetails};
use playground_session::model::lag::Lag;
use playground_session::model::{AnswerView, Cargo, Layers, Scene};
use playground_session::picture::{Clock, Picture};
use playground_session::view::headline;
use playground_text::{Text, picture as words, server, story};
use raft_core::{Index, Position, Term};
use raft_sim::{Command, Event, EventKind};

use super::claim::{Claim, Subject};

/// The names of the texts that explain a server's last role change and read like statements about the present. They
/// must stay true for as long as they are shown.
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
    // The headline can be worded differently when clients are hidden, so check both versions.
    let mut texts = sentences(scene, Layers::DEFAULT);
    texts.extend(sentences(scene, without_clients()));
    texts.dedup();
    texts.extend(picture.voters_line(scene));

    if let Some(quorum) = scene.situation.quorum
        && !quorum.is_met()
    {
        texts.push(words::connected(quorum.connected, quorum.needed));
        let [long_warning, _] = quorum.warning();
        texts.push(long_warning);
    }

    // An answer that says "written" only has to be true while Raft's guarantees hold.
    if scene.situation.is_raft {
        texts.extend(scene.requests.iter().filter_map(|reply| match &reply.cargo {
            Cargo::Answer(AnswerView::Written(write)) => Some(words::written(write)),
            _ => None,
        }));
    }
    texts
}

fn server_texts(scene: &Scene, picture: &Picture, now_us: u64) -> Vec<(Text, Subject)> {
    let mut texts = Vec::new();
    for server in scene.servers.iter() {
        // The label of a tally, such as a vote count, comes in several lengths. The first is the longest.
        let longest = picture
            .tally_wordings(scene, server, Clock::at(now_us))
            .into_iter()
            .next();
        texts.extend(longest.map(|text| (text, Subject::server(server.id))));
        texts.push((server.title(), Subject::server(server.id)));
        texts.push((Lag::of(scene, server.id).text(), Subject::server(server.id)));
    }
    texts
}

/// The status of each client that was refused or has read a key.
fn client_texts(scene: &Scene) -> Vec<(Text, Subject)> {
    let mut texts = Vec::new();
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
        texts.push((status, subject));
    }
    texts
}

/// The texts in the details of the selected server, entry, message or event. `step` holds the last step's events.
///
/// A reason can only be checked right after its decision, so older ones are left out, except for `LASTING_REASONS`.
pub(super) fn inspector(scene: &Scene, step: &[Event]) -> Vec<(Text, Subject)> {
    match scene.details.as_deref() {
        Some(Details::Server(details)) => server_panel_texts(details, step),
        Some(Details::Entry(details)) => entry_panel_texts(details),
        Some(Details::Message(details)) => message_panel_texts(details, step),
        Some(Details::Event(details)) => {
            let event = step.iter().find(|event| event.id.0 == details.event);
            match (&details.why, event) {
                (Some(why), Some(event)) => vec![(why.clone(), subject_of(event))],
                _ => Vec::new(),
            }
        }
        _ => Vec::new(),
    }
}

/// The rows in the details of the selected server, including a leader's row for each follower.
pub(super) fn rows(scene: &Scene) -> Vec<Claim> {
    let Some(Details::Server(details)) = scene.details.as_deref() else {
        return Vec::new();
    };
    let fields = details.sections.iter().flat_map(|section| &section.fields);
    let mut rows: Vec<Claim> = fields.map(|field| Claim::of_row(field, details.id)).collect();
    for peer in &details.peers {
        let field = Field {
            name: FieldName::Words(story::server(peer.server)),
            values: vec![
                server::number(peer.next_index),
                server::number(peer.match_index),
                peer.state.clone(),
            ],
        };
        rows.push(Claim::of_row(&field, details.id));
    }
    rows
}

/// The values of a server's fields, the reason for its last role change, and the note on its membership.
fn server_panel_texts(details: &ServerDetails, step: &[Event]) -> Vec<(Text, Subject)> {
    let fields = details.sections.iter().flat_map(|section| &section.fields);
    let mut texts: Vec<&Text> = fields.flat_map(|field| &field.values).collect();
    if let Some(change) = &details.diagram.last {
        let is_from_this_step = step.iter().any(|event| event.id.0 == change.event);
        if is_from_this_step || LASTING_REASONS.contains(&change.why.name()) {
            texts.push(&change.why);
        }
    }
    texts.extend(&details.diagram.membership);

    let subject = Subject::server(details.id);
    texts.into_iter().map(|text| (text.clone(), subject)).collect()
}

/// What each server has at the entry's index, and whether the entry is committed.
fn entry_panel_texts(details: &EntryDetails) -> Vec<(Text, Subject)> {
    let entry = Position {
        index: Index(details.index),
        term: Term(details.term),
    };
    let entry_on = |server| Subject {
        entry,
        ..Subject::server(server)
    };
    let mut texts = Vec::new();
    for (server, text) in details.replicas.iter() {
        texts.push((text.clone(), entry_on(*server)));
    }
    texts.push((details.verdict.clone(), entry_on(details.server)));
    texts
}

/// Why a message was sent, if it was both decided on and sent in this step. The decision can be older, because a
/// message may have to wait for a disk write.
fn message_panel_texts(details: &MessageDetails, step: &[Event]) -> Vec<(Text, Subject)> {
    if let Some(sent) = step.iter().find(|event| event.id.0 == details.sent)
        && sent.reason.is_some_and(|decision| decision >= step[0].id)
        && let Some((why, _)) = &details.why
    {
        return vec![(why.clone(), Subject::server(details.message.from))];
    }
    Vec::new()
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

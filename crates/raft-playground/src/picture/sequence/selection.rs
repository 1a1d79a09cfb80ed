//! Chooses what a sequence diagram draws of all that has been recorded.
//!
//! The author's options and the layers decide who gets a lifeline. An item is drawn if it is on those lifelines and is
//! not hidden. The diagram's footer names the lifelines and the kinds of messages that are left out.

use playground_text::{Text, sequence as words};

use super::Subject;
use super::abridging::abridged;
use super::hiding::{Hidden, shows_badge};
use super::note_items::note_items;
use crate::model::sequence::{Badge, Band, BandKind, Change, Item, Message, Sequence};
use crate::model::{Actor, Layers, MessageKind};

/// Nobody would read a longer list of the kinds of messages that are left out.
const NAMED_KINDS_MAX: usize = 3;

pub(super) struct Selection {
    /// From left to right.
    pub(super) lifelines: Vec<Actor>,
    /// In order, with the author's notes.
    pub(super) items: Vec<Item>,
    /// The names of what is not drawn, for the footer.
    pub(super) left_out: Vec<Text>,
}

impl Selection {
    pub(super) fn of(subject: &Subject) -> Selection {
        let sequence = subject.sequence;
        let everybody = all_actors(subject);
        let lifelines = choose_lifelines(subject, &everybody);

        let mut hidden = Hidden::default();
        let mut items = Vec::new();
        for item in sequence.items.iter().cloned().chain(note_items(subject)) {
            items.extend(match item {
                Item::Sent(messages) => shown_messages(messages, subject, &lifelines, &mut hidden),
                Item::Change(change) => shown_change(change, subject, &lifelines),
                Item::Band(band) => shown_band(band, subject, &lifelines, &mut hidden),
            });
        }
        items.sort_by_key(Item::at);
        if subject.example.is_some() {
            let steps: Vec<u64> = subject.stops().iter().map(|(_, stop)| stop.step).collect();
            keep_first_violation(&mut items);
            items = abridged(&items, &steps);
        }

        let mut left_out = left_out_servers(sequence, &everybody, &lifelines);
        left_out.extend(left_out_clients(sequence, &lifelines));
        left_out.extend(sequence.has_workload.then(words::automatic_clients));
        left_out.extend(left_out_messages(sequence, &items, &hidden));
        Selection {
            lifelines,
            items,
            left_out,
        }
    }
}

/// The lifelines that the caption or the example lists, or else everybody who is not hidden.
fn choose_lifelines(subject: &Subject, everybody: &[Actor]) -> Vec<Actor> {
    let of_caption = subject.look.and_then(|look| look.lifelines.as_ref());
    let of_example = subject.example.map(|example| &example.sequence.lifelines);
    let omissions = subject.omissions();
    let is_hidden = |actor: &Actor| actor.server().is_some_and(|server| omissions.hides_row(server));
    let mut lifelines = match of_caption.or(of_example) {
        Some(listed) if !listed.is_empty() => listed.clone(),
        _ => everybody.iter().copied().filter(|actor| !is_hidden(actor)).collect(),
    };

    // Without its requests, a client's lifeline would be empty.
    let layers = subject.layers;
    lifelines.retain(|&actor| layers.shows_actor(actor) && (actor.server().is_some() || layers.has(Layers::REQUESTS)));
    lifelines
}

/// What is drawn of a message or a broadcast. An arrow needs a lifeline at both ends.
fn shown_messages(
    mut messages: Vec<Message>,
    subject: &Subject,
    lifelines: &[Actor],
    hidden: &mut Hidden,
) -> Option<Item> {
    let has_ends = |message: &Message| lifelines.contains(&message.from) && lifelines.contains(&message.to);
    let first = &messages[0];
    if first.from == Actor::Operator && !has_ends(first) {
        return request_as_band(first);
    }
    if first.to == Actor::Operator && !has_ends(first) {
        return lifelines.contains(&first.from).then(|| refusal_as_badge(first));
    }

    let item_nth = first.sent.nth;
    messages.retain(has_ends);
    // A routine broadcast may have mattered only to a server that has no lifeline.
    let matters = |message: &Message| !message.is_routine || message.matters_since.is_some();
    if !messages.iter().any(matters) {
        return None;
    }
    messages.retain(|message| !hidden.try_hide(message, item_nth, subject));
    (!messages.is_empty()).then_some(Item::Sent(messages))
}

/// A new role or term stays even if its badge is hidden, because it changes the look of the lifeline.
fn shown_change(mut change: Change, subject: &Subject, lifelines: &[Actor]) -> Option<Item> {
    if !lifelines.contains(&change.actor) {
        return None;
    }
    if !shows_badge(subject, &change) {
        change.badge = None;
    }
    (change.badge.is_some() || change.standing.is_some()).then_some(Item::Change(change))
}

/// A band about links keeps only those between the lifelines.
fn shown_band(mut band: Band, subject: &Subject, lifelines: &[Actor], hidden: &mut Hidden) -> Option<Item> {
    if let BandKind::Cut(links) | BandKind::Healed(links) = &mut band.kind {
        if !subject.layers.has(Layers::LINKS) {
            hidden.layers.push(Layers::LINKS);
            return None;
        }
        *links = links_between(links, lifelines);
        if links.is_empty() {
            return None;
        }
    }
    Some(Item::Band(band))
}

/// Names the kinds of messages that are not drawn, because they are hidden or routine.
fn left_out_messages(sequence: &Sequence, shown: &[Item], hidden: &Hidden) -> Vec<Text> {
    let mut names = hidden.names(shown);

    // Each stamp counts the rounds of routine messages before it.
    let start = sequence.items.first().map(Item::at).unwrap_or_default();
    let end = sequence.last_round();
    let is_heartbeat = |message: &Message| message.content.kind == MessageKind::Heartbeat;
    let heartbeats = shown.iter().filter(|item| item.messages().iter().any(is_heartbeat));
    let shown_heartbeats = heartbeats.count() as u64;
    if end.heartbeats > start.heartbeats + shown_heartbeats && !hidden.layers.contains(&Layers::HEARTBEATS) {
        names.push(if shown_heartbeats > 0 {
            words::other(words::heartbeats())
        } else {
            words::routine_heartbeats()
        });
    }
    let hides_retries = shown.iter().filter_map(Item::fold).any(|fold| fold.has_retries);
    if end.repeats > start.repeats || hides_retries {
        names.push(words::repeats());
    }

    if names.len() > NAMED_KINDS_MAX {
        return vec![words::other_messages()];
    }
    names
}

/// The links whose two ends have lifelines.
pub(super) fn links_between(links: &[(u64, u64)], lifelines: &[Actor]) -> Vec<(u64, u64)> {
    let is_shown = |server| lifelines.contains(&Actor::Server(server));
    links
        .iter()
        .copied()
        .filter(|&(from, to)| is_shown(from) && is_shown(to))
        .collect()
}

/// Removes all violations but the first. In an example, the later ones are only its consequences.
fn keep_first_violation(items: &mut Vec<Item>) {
    let mut has_seen_violation = false;
    items.retain(|item| {
        let is_later_violation = has_seen_violation && item.is_violation();
        has_seen_violation |= item.is_violation();
        !is_later_violation
    });
}

/// Names the servers that exist but have no lifelines.
fn left_out_servers(sequence: &Sequence, everybody: &[Actor], lifelines: &[Actor]) -> Vec<Text> {
    // An example also lists the servers that it adds later. Without the final states, assume that all servers exist.
    let last_existing_server = sequence
        .after
        .as_ref()
        .map_or(u64::MAX, |states| states.servers.len() as u64);
    everybody
        .iter()
        .copied()
        .filter(|actor| actor.server().is_some_and(|server| server <= last_existing_server))
        .filter(|actor| !lifelines.contains(actor))
        .filter_map(Actor::name)
        .collect()
}

/// One name for all the clients that act but have no lifelines, if there are any.
fn left_out_clients(sequence: &Sequence, lifelines: &[Actor]) -> Option<Text> {
    let is_client = |actor: &Actor| matches!(actor, Actor::Client(_));
    let ends = sequence.messages().flat_map(|message| [message.from, message.to]);
    if ends.filter(is_client).all(|client| lifelines.contains(&client)) {
        None
    } else if lifelines.iter().any(is_client) {
        Some(words::other(words::clients()))
    } else {
        Some(words::clients())
    }
}

/// Shows a server's refusal of the operator's request as a badge, for when its arrow lacks a lifeline.
fn refusal_as_badge(refusal: &Message) -> Item {
    Item::Change(Change {
        at: refusal.sent,
        actor: refusal.from,
        standing: None,
        badge: refusal.content.subject.clone().map(Badge::Fault),
    })
}

/// Shows the operator's request as a band across the diagram, for when its arrow lacks a lifeline.
fn request_as_band(request: &Message) -> Option<Item> {
    Some(Item::Band(Band {
        at: request.sent,
        kind: BandKind::Other(words::operator(request.content.subject.clone()?)),
    }))
}

/// The clients that take part, the operator if there is one, and all servers.
fn all_actors(subject: &Subject) -> Vec<Actor> {
    let cast = subject.example.map(|example| &example.cast);
    let clients_min = if subject.sequence.has_workload {
        0
    } else {
        subject.clients_min
    };
    let mut actors: Vec<Actor> = (1..=clients_min).map(Actor::Client).collect();
    let servers = subject.sequence.servers.len().max(cast.map_or(0, |cast| cast.servers));
    actors.extend((1..=servers as u64).map(Actor::Server));
    if let Some(options) = subject.example.map(|example| &example.sequence) {
        actors.extend(options.has_operator.then_some(Actor::Operator));
        actors.extend(options.notes.iter().map(|note| note.actor));
    }

    for item in &subject.sequence.items {
        match item {
            Item::Sent(messages) => actors.extend(messages.iter().flat_map(|message| [message.from, message.to])),
            Item::Change(change) => actors.push(change.actor),
            Item::Band(_) => {}
        }
    }

    // The servers go to the right of everybody else.
    actors.sort_by_key(|&actor| (actor.server().is_some(), actor));
    actors.dedup();
    actors
}

//! Filters the recorded history down to what a sequence diagram draws.
//!
//! The history is a list of *items*, of three kinds:
//!
//! - A message or a broadcast, drawn as arrows between lifelines.
//! - A change on one lifeline. It can have a *badge*, a label on the lifeline, and a new role and term (*standing*).
//! - A *band* across the whole diagram, as for a partition.
//!
//! First, the author's options and the enabled layers decide who gets a lifeline. Then each item is kept if it is on
//! those lifelines and is not hidden. Finally, whatever was left out is listed for the diagram's footer.

use std::collections::BTreeSet;

use playground_model::sequence::{Badge, Band, BandKind, Change, Item, Message, Sequence};
use playground_model::{Actor, Layer, MessageKind};
use playground_text::{Text, sequence as words};

use super::Subject;
use super::abridging::abridged;
use super::hiding::{Hidden, keep_drawn, shows_badge};
use super::note_items::note_items;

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
        let mut actors = all_actors(subject);
        gather_zones(&mut actors, &sequence.zones);
        let lifelines = choose_lifelines(subject, &actors);

        let mut hidden = BTreeSet::new();
        let mut items = Vec::new();
        for item in sequence.items.iter().cloned().chain(note_items(subject)) {
            items.extend(match item {
                Item::Sent(messages) => filter_messages(messages, subject, &lifelines, &mut hidden),
                Item::Change(change) => filter_change(change, subject, &lifelines),
                Item::Band(band) => filter_band(band, subject, &lifelines, &mut hidden),
            });
        }
        items.sort_by_key(Item::at);

        // In an example, a long run of items between two captions is shortened to its beginning and its end.
        if subject.example.is_some() {
            let caption_steps: Vec<u64> = subject.stops().iter().map(|(_, stop)| stop.step).collect();
            keep_first_violation(&mut items);
            items = abridged(&items, &caption_steps);
        }

        let mut left_out = left_out_servers(sequence, &actors, &lifelines);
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

/// Puts the servers of each zone side by side, however late they have joined it.
fn gather_zones(actors: &mut [Actor], zones: &[(String, Vec<u64>)]) {
    let zone_of = |actor: &Actor| {
        let is_member = |(_, servers): &(String, Vec<u64>)| actor.server().is_some_and(|id| servers.contains(&id));
        zones.iter().position(is_member).unwrap_or(zones.len())
    };
    for run in actors.chunk_by_mut(|one, next| one.server().is_some() && next.server().is_some()) {
        run.sort_by_key(zone_of);
    }
}

/// The lifelines that the caption or the example lists, or else everybody who is not hidden.
fn choose_lifelines(subject: &Subject, actors: &[Actor]) -> Vec<Actor> {
    let listed_by_caption = subject.look.and_then(|look| look.lifelines.as_ref());
    let listed_by_example = subject.example.map(|example| &example.sequence.lifelines);
    let omissions = subject.omissions();
    let is_hidden = |actor: &Actor| actor.server().is_some_and(|server| omissions.hides_row(server));
    let mut lifelines = match listed_by_caption.or(listed_by_example) {
        // The reader's actions can involve anybody.
        _ if subject.sequence.left_after.is_some() => actors.to_vec(),
        Some(listed) if !listed.is_empty() => listed.clone(),
        _ => actors.iter().copied().filter(|actor| !is_hidden(actor)).collect(),
    };

    // Without its requests, a client's lifeline would be empty.
    let layers = subject.layers;
    lifelines.retain(|&actor| layers.shows_actor(actor) && (actor.server().is_some() || layers.has(Layer::Requests)));
    lifelines
}

/// Filters a message or a broadcast, and records in `hidden` what the layers and options hide. Returns `None` if
/// nothing is left to draw.
///
/// An arrow needs a lifeline at both ends. Without them, the operator's requests and their refusals are drawn in
/// another form, and other messages are dropped.
fn filter_messages(
    mut messages: Vec<Message>,
    subject: &Subject,
    lifelines: &[Actor],
    hidden: &mut BTreeSet<Hidden>,
) -> Option<Item> {
    let has_both_lifelines = |message: &Message| lifelines.contains(&message.from) && lifelines.contains(&message.to);
    let first = &messages[0];
    if first.from == Actor::Operator && !has_both_lifelines(first) {
        return request_as_band(first);
    }
    if first.to == Actor::Operator && !has_both_lifelines(first) {
        return lifelines.contains(&first.from).then(|| refusal_as_badge(first));
    }

    keep_drawn(&mut messages, subject, lifelines, hidden);
    (!messages.is_empty()).then_some(Item::Sent(messages))
}

/// Drops a change that has no lifeline, and removes its badge if that is hidden. A new role or term stays even without
/// a badge, because it changes the look of the lifeline.
fn filter_change(mut change: Change, subject: &Subject, lifelines: &[Actor]) -> Option<Item> {
    if !lifelines.contains(&change.actor) {
        return None;
    }
    if !shows_badge(subject, &change) {
        change.badge = None;
    }
    (change.badge.is_some() || change.standing.is_some()).then_some(Item::Change(change))
}

/// Reduces a band about cut or healed links to the links between the lifelines, and drops it if none remain or links
/// are hidden. Other bands stay as they are.
fn filter_band(mut band: Band, subject: &Subject, lifelines: &[Actor], hidden: &mut BTreeSet<Hidden>) -> Option<Item> {
    if let BandKind::Cut(links) | BandKind::Healed(links) = &mut band.kind {
        if !subject.layers.has(Layer::Links) {
            hidden.insert(Hidden::Layer(Layer::Links));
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
fn left_out_messages(sequence: &Sequence, shown: &[Item], hidden: &BTreeSet<Hidden>) -> Vec<Text> {
    let mut names: Vec<Text> = hidden.iter().map(|kind| kind.name(shown)).collect();

    // Each timestamp has running totals of the rounds of heartbeats and of repeats. Comparing the totals at the
    // diagram's start and end tells how many rounds happened in between.
    let start = sequence.items.first().map(Item::at).unwrap_or_default();
    let end = sequence.last_round();
    let is_heartbeat = |message: &Message| message.content.kind == MessageKind::Heartbeat;
    let heartbeats = shown.iter().filter(|item| item.messages().iter().any(is_heartbeat));
    let shown_heartbeats = heartbeats.count() as u64;
    let omits_heartbeats = end.heartbeats > start.heartbeats + shown_heartbeats;
    if omits_heartbeats && !hidden.contains(&Hidden::Layer(Layer::Heartbeats)) {
        names.push(if shown_heartbeats > 0 {
            words::other(words::heartbeats())
        } else {
            words::routine_heartbeats()
        });
    }

    // A fold is one line that replaces many items.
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
fn left_out_servers(sequence: &Sequence, actors: &[Actor], lifelines: &[Actor]) -> Vec<Text> {
    // An example also lists the servers that it adds later. Without the final states, assume that all servers exist.
    let last_existing_server = sequence
        .after
        .as_ref()
        .map_or(u64::MAX, |states| states.servers.len() as u64);
    actors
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
    // An example's cast includes the servers that it adds later.
    let cast = subject.example.map(|example| &example.cast);
    // Some clients get a lifeline before they act, so that a growing diagram keeps its columns. Automatic clients
    // get no lifelines, so nothing is reserved while they are at work.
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

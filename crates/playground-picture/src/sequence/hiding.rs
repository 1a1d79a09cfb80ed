//! Decides which of a sequence diagram's messages and badges an author's `layers:` and `hide:` options remove. A
//! *layer* is a category such as heartbeats, and a *badge* is a box that describes a change on one server.
//!
//! A message is hidden if its layer is off, if its link is hidden, or if it is a no-op or a client's retry and those
//! are hidden. Two exceptions keep the remaining diagram understandable:
//!
//! - A message that visibly changes its receiver stays, such as the heartbeat that makes an old leader step down.
//! - A message that fails the log consistency check stays, and so does its rejection, unless their link is hidden.
//!
//! A diagram is a list of [`Item`]s, such as a broadcast or a badge. An item counts as an effect of a message if it
//! happens in the step in which the message arrives. [`Subject`] holds the items and the author's options.

use std::collections::BTreeSet;

use playground_model::sequence::{Badge, Change, Fate, Item, Message};
use playground_model::{Actor, Layers, MessageKind};
use playground_text::{Text, sequence as words};

use super::Subject;

/// The kinds of messages that have been hidden so far, which the diagram's footer lists.
#[derive(Default)]
pub(super) struct Hidden {
    pub(super) layers: Vec<Layer>,
    has_no_ops: bool,
    has_retries: bool,
    /// The hidden links that had messages, each with the lower server first.
    links: BTreeSet<(u64, u64)>,
}

impl Hidden {
    /// Returns whether to hide a message, and records the reason if so. `item_nth` is the serial number of the item
    /// that contains the message, by which replies refer to it.
    pub(super) fn try_hide(&mut self, message: &Message, item_nth: u64, subject: &Subject) -> bool {
        let content = &message.content;
        let omissions = subject.omissions();
        let layer = if answers_hidden_heartbeat(message, subject) {
            Layer::Heartbeats
        } else {
            content.kind.layer()
        };
        let hidden_link = link_of(message).filter(|&(from, to)| omissions.hides_link(from, to));
        let is_no_op = omissions.no_ops && content.is_no_op;
        let is_retry = omissions.retries && (content.is_retry || content.asks_to_retry);
        let is_wanted = subject.layers.has(layer) && hidden_link.is_none() && !is_no_op && !is_retry;
        if is_wanted || changes_receiver(message, subject) {
            return false;
        }
        if hidden_link.is_none() && is_part_of_repair(message, item_nth, subject) {
            return false;
        }

        // If several options hide the message, its link takes precedence, and then its layer.
        if let Some((from, to)) = hidden_link {
            self.links.insert((from.min(to), from.max(to)));
        } else if !subject.layers.has(layer) {
            self.layers.push(layer);
        } else {
            self.has_no_ops |= is_no_op;
            self.has_retries |= is_retry;
        }
        true
    }

    /// Names what has been removed, for the footer: "heartbeats", or "other heartbeats" if some are still `shown`.
    pub(super) fn names(&self, shown: &[Item]) -> Vec<Text> {
        let kinds = [
            (Layer::Elections, words::elections()),
            (Layer::Entries, words::entries()),
            (Layer::Replies, words::replies()),
            (Layer::Requests, words::requests()),
            (Layer::Heartbeats, words::heartbeats()),
            (Layer::Links, words::cut_links()),
        ];

        let mut names = Vec::new();
        for (layer, text) in kinds.into_iter().filter(|(layer, _)| self.layers.contains(layer)) {
            names.push(footer_name(shown, text, &|message| {
                message.content.kind.layer() == layer
            }));
        }
        if self.has_no_ops {
            names.push(footer_name(shown, words::no_ops(), &|message| message.content.is_no_op));
        }
        if self.has_retries {
            names.push(footer_name(shown, words::retries(), &|message| {
                message.content.is_retry
            }));
        }
        for &(one, other) in &self.links {
            let is_on_link = |message: &Message| {
                let link = link_of(message);
                link == Some((one, other)) || link == Some((other, one))
            };
            names.push(footer_name(shown, words::messages_between(one, other), &is_on_link));
        }
        names
    }
}

/// Prefixes the name of a kind of message with "other" if some messages of that kind are still `shown`.
fn footer_name(shown: &[Item], name: Text, is_of_kind: &dyn Fn(&Message) -> bool) -> Text {
    if shown.iter().flat_map(Item::messages).any(is_of_kind) {
        words::other(name)
    } else {
        name
    }
}

/// A message's sender and receiver, if both are servers.
fn link_of(message: &Message) -> Option<(u64, u64)> {
    message.from.server().zip(message.to.server())
}

/// Whether a message acknowledges a hidden heartbeat and has no effect, such as a commit. It would seem to come out of
/// nowhere, so it is hidden with the heartbeats.
fn answers_hidden_heartbeat(message: &Message, subject: &Subject) -> bool {
    if message.content.kind != MessageKind::Accepted || subject.layers.has(Layer::Heartbeats) {
        return false;
    }
    let Some(request) = request_of(message, subject) else {
        return false;
    };
    let is_effect = |item: &Item| message.end.is_some_and(|(arrival, _)| arrival.step == item.at().step);
    request.content.kind == MessageKind::Heartbeat && !subject.sequence.items.iter().any(is_effect)
}

/// Finds the request that a reply answers. If the request was broadcast, returns the broadcast's first message.
fn request_of<'a>(reply: &Message, subject: &Subject<'a>) -> Option<&'a Message> {
    subject
        .sequence
        .messages()
        .find(|request| Some(request.sent.nth) == reply.request)
}

/// Whether a new role, a new term, a deletion or a client's answer would have no visible cause without this message.
fn changes_receiver(message: &Message, subject: &Subject) -> bool {
    let Some((arrival, Fate::Arrived)) = message.end else {
        return false;
    };
    let mut effects = subject
        .sequence
        .items
        .iter()
        .filter(|item| item.at().step == arrival.step);
    match message.content.kind {
        // A client's request is acted on unless the server at once tells the client to retry.
        MessageKind::Request => !effects
            .flat_map(Item::messages)
            .any(|reply| reply.content.asks_to_retry),
        MessageKind::Heartbeat | MessageKind::Rejected | MessageKind::Entries(_) | MessageKind::Snapshot => {
            effects.any(|item| is_visible_change_of(message.to, item, subject))
        }
        _ => false,
    }
}

/// Whether an item is a badge that shows this actor's new role, new term or fault.
fn is_visible_change_of(actor: Actor, item: &Item, subject: &Subject) -> bool {
    let Item::Change(change) = item else { return false };
    let is_notable = change.standing.is_some() || matches!(change.badge, Some(Badge::Fault(_)));
    change.actor == actor && is_notable && shows_badge(subject, change)
}

/// Whether a message is rejected because of its receiver's log, or is that rejection.
fn is_part_of_repair(message: &Message, item_nth: u64, subject: &Subject) -> bool {
    if !subject.layers.has(Layer::Entries) {
        return false;
    }
    // A rejection in the request's own term is about the log. One in a different term is about a stale leader.
    let is_in_same_term = |other: &Message| other.content.term == message.content.term;
    if message.content.kind == MessageKind::Rejected {
        return request_of(message, subject).is_none_or(is_in_same_term);
    }

    // Look for this message's rejection. One that visibly changes the sender stays, so its request must stay too.
    subject
        .sequence
        .messages()
        .filter(|reply| reply.from == message.to && reply.request == Some(item_nth))
        .filter(|reply| reply.content.kind == MessageKind::Rejected && !reply.is_routine)
        .any(|rejection| is_in_same_term(rejection) || changes_receiver(rejection, subject))
}

/// Whether a change has a badge that the author's options leave visible.
pub(super) fn shows_badge(subject: &Subject, change: &Change) -> bool {
    let layers = subject.layers;
    let Some(badge) = &change.badge else { return false };
    match badge {
        Badge::Term => layers.has(Layer::Terms) && change.standing.is_some_and(|standing| standing.term > 0),
        Badge::Role(_) => change
            .standing
            .is_some_and(|standing| layers.shows_title(standing.role)),
        Badge::Fact(_, layer) | Badge::Routine(_, layer) => layers.has(*layer),
        Badge::NoOpCommit(_) => layers.has(Layer::Commits) && !subject.omissions().no_ops,
        Badge::Log(_) => layers.has(Layer::Logs) && !layers.has(Layer::States),
        Badge::Pauses | Badge::Resumes => true,
        Badge::Fault(_) | Badge::Violation(_) | Badge::Note(_) | Badge::Conditional(_) => true,
    }
}

//! Decides which messages and badges a sequence diagram draws.
//!
//! A message is drawn if it connects two lifelines, its broadcast is news, and the author's `layers:` and `hide:` lines
//! allow it. An AppendEntries or a snapshot that corrects a server is drawn even if its kind is hidden, together with
//! its rejection. Otherwise a new role, a new term or a repaired log would seem to have no cause.

use std::collections::BTreeSet;

use playground_model::sequence::{Badge, Change, Fate, Item, Message};
use playground_model::{Actor, Layer, MessageKind, Role};
use playground_text::{Text, sequence as words};

use super::Subject;

/// Something that an author can hide. The variants are in the footer's order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hidden {
    Layer(Layer),
    NoOps,
    Retries,
    /// The lower server comes first.
    Link(u64, u64),
}

/// Reduces a broadcast to the messages that are drawn, and adds to `hidden` what the author's options remove.
pub(super) fn keep_drawn(
    messages: &mut Vec<Message>,
    subject: &Subject,
    lifelines: &[Actor],
    hidden: &mut BTreeSet<Hidden>,
) {
    messages.retain(|message| lifelines.contains(&message.from) && lifelines.contains(&message.to));
    let is_after_end = messages.iter().all(|message| arrives_after_end(message, subject));
    if is_after_end || !messages.iter().any(|message| is_news(message, subject)) {
        messages.clear();
    }
    messages.retain(|message| {
        let reason = reason_to_hide(message, subject);
        hidden.extend(reason);
        reason.is_none()
    });
}

/// A message that a script has delayed is part of the story, so it stays.
fn arrives_after_end(message: &Message, Subject { sequence, .. }: &Subject) -> bool {
    let is_in_flight = message.end.is_none_or(|(end, _)| end.step > sequence.step);
    sequence.ends_at_cursor && is_in_flight && link_of(message).is_some() && !message.is_delayed
}

/// The recorder knows what is routine. It is no news either that a server says the same thing twice at once, or that a
/// reply from before the diagram arrives without effect.
fn is_news(message: &Message, subject: &Subject) -> bool {
    let is_original = |other: &Message| {
        (other.sent.step, other.to) == (message.sent.step, message.to)
            && other.sent < message.sent
            && other.content == message.content
    };
    let is_twin = message.is_routine && subject.sequence.messages().any(is_original);
    let is_leftover = subject.was_sent_earlier(message)
        && message.content.kind.is_reply()
        && link_of(message).is_some()
        && !message.is_delayed;
    if is_twin || is_leftover {
        effects(message, subject).next().is_some()
    } else {
        message.is_news_at(subject.sequence.step) && !crosses_change_of_leader(message, subject)
    }
}

/// Whether this is a heartbeat, or the rejection of one, whose sender has stepped down for another reason before the
/// exchange was over. Such an exchange changes nothing, so it is drawn only if a script has singled it out.
fn crosses_change_of_leader(message: &Message, subject: &Subject) -> bool {
    let messages = || subject.sequence.messages();
    let is_rejection = |other: &&Message| other.content.kind == MessageKind::Rejected;
    let heartbeat = match message.content.kind {
        MessageKind::Heartbeat => Some(message),
        MessageKind::Rejected => messages().find(|other| message.request == Some(other.sent.nth)),
        _ => None,
    };
    let Some(heartbeat) = heartbeat.filter(|request| request.content.kind == MessageKind::Heartbeat) else {
        return false;
    };
    let mut rejections = messages().filter(is_rejection);
    let Some(rejection) = rejections.find(|reply| reply.request == Some(heartbeat.sent.nth)) else {
        return false;
    };
    let stepped_down_at = subject.sequence.items.iter().find_map(|item| match item {
        Item::Change(change) if change.actor == heartbeat.from && change.at > heartbeat.sent => change
            .standing
            .map(|standing| (standing.role == Role::Follower).then_some(change.at.step)),
        _ => None,
    });
    let Some(step) = stepped_down_at.flatten() else {
        return false;
    };

    let end_step = |message: &Message| message.end.map(|(end, _)| end.step);
    let is_cause = |reply: &Message| reply.to == heartbeat.from && end_step(reply) == Some(step);
    let is_singled_out = |message: &Message| {
        let steps = [Some(message.sent.step), end_step(message)];
        message.is_delayed || subject.stops().iter().any(|(_, stop)| steps.contains(&Some(stop.step)))
    };
    end_step(rejection).is_none_or(|end| end > step)
        && rejection.content.term > heartbeat.content.term
        && !messages().filter(is_rejection).any(is_cause)
        && !is_singled_out(heartbeat)
        && !is_singled_out(rejection)
}

fn reason_to_hide(message: &Message, subject: &Subject) -> Option<Hidden> {
    let omissions = subject.omissions();
    if let Some((one, other)) = link_of(message)
        && omissions.hides_link(one, other)
    {
        return Some(Hidden::Link(one, other));
    }

    let content = &message.content;
    let request = || {
        subject
            .sequence
            .messages()
            .find(|other| message.request == Some(other.sent.nth))
    };
    let reply = || {
        subject
            .sequence
            .messages()
            .find(|other| other.request == Some(message.sent.nth))
    };
    let is_heartbeat = |request: &Message| request.content.kind == MessageKind::Heartbeat;
    let is_in_vain =
        || !matches!(message.end, Some((_, Fate::Arrived))) || reply().is_some_and(|reply| reply.content.asks_to_retry);
    let reason = if !subject.layers.has(content.kind.layer()) {
        Hidden::Layer(content.kind.layer())
    } else if !subject.layers.has(Layer::Heartbeats) && request().is_some_and(is_heartbeat) {
        Hidden::Layer(Layer::Heartbeats)
    } else if omissions.no_ops && content.is_no_op {
        Hidden::NoOps
    } else if omissions.retries && (content.asks_to_retry || (content.is_retry && is_in_vain())) {
        Hidden::Retries
    } else {
        return None;
    };
    let is_needed = corrects(message, subject) || reply().is_some_and(|reply| corrects(reply, subject));
    (!is_needed).then_some(reason)
}

/// Whether a message rejects visible entries, or visibly changes its receiver's role or term or deletes its entries.
fn corrects(message: &Message, subject: &Subject) -> bool {
    use MessageKind as M;
    match message.content.kind {
        M::Rejected if !message.is_routine && subject.layers.has(Layer::Entries) => true,
        M::Heartbeat | M::Entries(_) | M::Snapshot | M::Rejected => effects(message, subject)
            .any(|change| change.standing.is_some() || matches!(change.badge, Some(Badge::Fault(_)))),
        _ => false,
    }
}

/// The badges that are drawn on the receiver's lifeline when a message arrives.
fn effects<'a>(message: &'a Message, subject: &'a Subject) -> impl Iterator<Item = &'a Change> {
    let step = message.end.map(|(end, _)| end.step);
    subject.sequence.items.iter().filter_map(move |item| match item {
        Item::Change(change) if change.actor == message.to && Some(change.at.step) == step => {
            shows_badge(subject, change).then_some(change)
        }
        _ => None,
    })
}

/// A message's ends in ascending order, if both are servers.
fn link_of(message: &Message) -> Option<(u64, u64)> {
    let (from, to) = message.from.server().zip(message.to.server())?;
    Some((from.min(to), from.max(to)))
}

impl Hidden {
    /// The name in the footer: "heartbeats", or "other heartbeats" if some are still `shown`.
    pub(super) fn name(self, shown: &[Item]) -> Text {
        let name = match self {
            Hidden::Layer(Layer::Elections) => words::elections(),
            Hidden::Layer(Layer::Entries) => words::entries(),
            Hidden::Layer(Layer::Replies) => words::replies(),
            Hidden::Layer(Layer::Heartbeats) => words::heartbeats(),
            Hidden::Layer(Layer::Links) => words::cut_links(),
            Hidden::Layer(_) => words::requests(),
            Hidden::NoOps => words::no_ops(),
            Hidden::Retries => words::retries(),
            Hidden::Link(one, other) => words::messages_between(one, other),
        };
        let is_partly_shown = shown.iter().flat_map(Item::messages).any(|message| match self {
            Hidden::Layer(layer) => message.content.kind.layer() == layer,
            Hidden::NoOps => message.content.is_no_op,
            Hidden::Retries => message.content.is_retry,
            Hidden::Link(one, other) => link_of(message) == Some((one, other)),
        });
        if is_partly_shown { words::other(name) } else { name }
    }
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

//! Finds the request and the reply that keep repeating in a cluster that makes no progress.
//!
//! A trace does not say which request a reply answers, so a request is paired with the first reply that its receiver
//! sends back after the request has arrived. Similar pairs are then counted together.
//!
//! A `Flight` is a message with the indexes of two events: `sent`, and `ended` for its arrival or loss.

use std::collections::BTreeMap;

use raft_trace_check::describe::grouped;
use raft_trace_check::{Flight, History, Message, MessageKind, ServerId};
use raft_trace_text::stalls as texts;

use super::REPEATS_MIN;
use crate::finding::timed;
use crate::script::{Group, contains};

/// The last of several identical requests, and its reply.
pub(crate) struct Exchange {
    pub(crate) request: Flight,
    pub(crate) reply: Option<Flight>,
    /// How often the exchange has occurred.
    count: usize,
}

/// Exchanges with the same key count as repeats of each other.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    from: Option<ServerId>,
    to: Option<ServerId>,
    /// The request's `MessageKind`, as a number that can be ordered.
    kind: u8,
    /// The log index that the request names, such as prevLogIndex.
    index: Option<u64>,
    is_answered: bool,
    /// `None` if there is no reply, or the trace does not say whether it accepts.
    accepts: Option<bool>,
    /// Distinguishes accepted entries from a heartbeat. The number of entries is not part of the key, because a
    /// request that keeps being rejected grows with the leader's log.
    delivers_entries: bool,
}

impl Key {
    fn new(request: &Message, reply: Option<Flight>) -> Key {
        let accepts = reply.and_then(|reply| reply.message.accepts);
        Key {
            from: request.from,
            to: request.to,
            kind: request.kind as u8,
            index: request.index,
            is_answered: reply.is_some(),
            accepts,
            delivers_entries: accepts == Some(true) && request.entries > 0,
        }
    }
}

impl Exchange {
    /// Finds the repeating exchange that best explains why there has been no progress since `from_us`.
    ///
    /// `suspect` is the server that seems to be stuck, if any. The `absent` servers are cut off on purpose, so their
    /// messages are ignored.
    pub(crate) fn find(history: &History, from_us: u64, suspect: Option<ServerId>, absent: Group) -> Option<Exchange> {
        let first_event = history.position_at(from_us) as u32;
        let has_present_sender = |flight: &Flight| flight.message.from.is_none_or(|id| !contains(absent, id.0.into()));
        let recent = history
            .messages()
            .iter()
            .filter(|flight| flight.sent.is_some_and(|sent| sent >= first_event) && has_present_sender(flight));
        let exchanges = count_exchanges(recent);

        // An exchange that has stopped is not what holds the cluster up, so its latest request must have arrived in
        // the last quarter of the period.
        let end_us = history.events().last()?.at_us;
        let last_quarter_us = end_us - end_us.saturating_sub(from_us) / 4;
        let goes_on = |exchange: &Exchange| history.events()[exchange.request.ended as usize].at_us >= last_quarter_us;
        let repeated = exchanges
            .into_values()
            .filter(|exchange| exchange.count >= REPEATS_MIN && goes_on(exchange));

        // Prefer an exchange that involves the suspect, then a refused one, then the most frequent one.
        repeated.max_by_key(|exchange| {
            let has_suspect = [exchange.request.message.from, exchange.request.message.to].contains(&suspect);
            (has_suspect, exchange.is_refused(), exchange.count)
        })
    }

    pub(crate) fn is_refused(&self) -> bool {
        self.reply.is_some_and(|reply| reply.message.accepts == Some(false))
    }

    /// A heading and one line for each message. `reply_fields` can supply the fields that a trace does not have.
    pub(crate) fn describe(&self, history: &History, reply_fields: impl Fn(&Flight) -> Option<String>) -> String {
        let mut lines = vec![message_line(
            history,
            &self.request,
            &request_content(&self.request.message),
        )];
        if let Some(reply) = &self.reply {
            let content = reply_content(&reply.message, reply_fields(reply));
            lines.push(message_line(history, reply, &content));
        }

        let count = grouped(self.count as u64);
        let heading = match self.reply {
            Some(_) => texts::repeated_exchange(&count),
            None => texts::unanswered_request(&count),
        };
        format!("{heading}\n{}", timed(&lines))
    }
}

/// Pairs each delivered request with its reply. Returns the latest exchange for each key, with its count.
fn count_exchanges<'a>(messages: impl Iterator<Item = &'a Flight> + Clone) -> BTreeMap<Key, Exchange> {
    // The replies by their request's sender and receiver, in the order in which they were sent.
    let mut replies: BTreeMap<_, Vec<&Flight>> = BTreeMap::new();
    for reply in messages.clone().filter(|flight| is_reply(flight.message.kind)) {
        let link = (reply.message.to, reply.message.from);
        replies.entry(link).or_default().push(reply);
    }

    let mut exchanges: BTreeMap<Key, Exchange> = BTreeMap::new();
    for &request in messages.filter(|flight| flight.arrived && is_request(flight.message.kind)) {
        let link = (request.message.from, request.message.to);
        let reply = replies.get(&link).and_then(|replies| reply_to(&request, replies));
        let key = Key::new(&request.message, reply);
        let count = exchanges.get(&key).map_or(0, |exchange| exchange.count) + 1;
        exchanges.insert(key, Exchange { request, reply, count });
    }
    exchanges
}

/// The first reply that was sent after the request had arrived, if it is of the right kind.
fn reply_to(request: &Flight, replies: &[&Flight]) -> Option<Flight> {
    // `replies` is sorted by the event in which each was sent.
    let first_later = replies.partition_point(|reply| reply.sent < Some(request.ended));
    let reply = **replies.get(first_later)?;
    (reply_kind(request.message.kind) == Some(reply.message.kind)).then_some(reply)
}

fn reply_kind(request: MessageKind) -> Option<MessageKind> {
    match request {
        MessageKind::PreVote => Some(MessageKind::PreVoteReply),
        MessageKind::RequestVote => Some(MessageKind::RequestVoteReply),
        MessageKind::AppendEntries => Some(MessageKind::AppendEntriesReply),
        MessageKind::InstallSnapshot => Some(MessageKind::InstallSnapshotReply),
        _ => None,
    }
}

fn is_request(kind: MessageKind) -> bool {
    reply_kind(kind).is_some()
}

fn is_reply(kind: MessageKind) -> bool {
    !is_request(kind) && !matches!(kind, MessageKind::TimeoutNow | MessageKind::Other)
}

/// A message's time, and a line with its sender, its receiver and `content`.
fn message_line(history: &History, flight: &Flight, content: &str) -> (u64, String) {
    let from = flight.message.from.map_or("?", |id| history.name(id));
    let to = flight.message.to.map_or("?", |id| history.name(id));
    let event = flight.sent.unwrap_or(flight.ended);
    let at_us = history.events()[event as usize].at_us;
    (at_us, format!("{from} → {to}  {content}"))
}

/// Formats a request's known fields with the names that the paper uses.
fn request_content(message: &Message) -> String {
    let [index_name, term_name] = match message.kind {
        MessageKind::AppendEntries => ["prevLogIndex", "prevLogTerm"],
        MessageKind::InstallSnapshot => ["lastIncludedIndex", "lastIncludedTerm"],
        _ => ["lastLogIndex", "lastLogTerm"],
    };
    let entries = (message.kind == MessageKind::AppendEntries).then_some(message.entries.into());
    let fields = known_fields(&[
        ("term", message.term),
        (index_name, message.index),
        (term_name, message.index_term),
        ("entries", entries),
        ("leaderCommit", message.commit),
    ]);
    format!("{:?} {fields}", message.kind)
}

/// Says whether a reply accepts, followed by `fields` if given, or else by the fields in the trace.
fn reply_content(message: &Message, fields: Option<String>) -> String {
    let verdict = match message.accepts {
        Some(true) => texts::accepts(),
        Some(false) => texts::refuses(),
        None => texts::replies(),
    };
    let fields = fields.unwrap_or_else(|| known_fields(&[("term", message.term), ("index", message.index)]));
    format!("{verdict} {fields}")
}

/// Formats the fields that have a value, as in `term=2 index=5`.
fn known_fields(fields: &[(&str, Option<u64>)]) -> String {
    let mut known = Vec::new();
    for (name, value) in fields {
        if let Some(value) = value {
            known.push(format!("{name}={value}"));
        }
    }
    known.join(" ")
}

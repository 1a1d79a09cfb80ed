//! Selects messages by kind, term, entry, sender and receiver.
//!
//! A filter is a kind and optional clauses, all of which must match. A role like "the leader" is resolved whenever a
//! message is tested, unless [`MessageFilter::resolve_roles`] has fixed the servers.

mod kind;

use std::sync::Arc;

use playground_text::{grammar, mistakes};
use raft_core::session::ClientId;
use raft_core::{Body, Index, NodeId, Payload, Term};

use crate::error::{ParseError, ParseErrorKind};
use crate::failure_kind::FailureKind;
use crate::line::Line;
use crate::server_selector::ServerSelector;
use raft_sim::{InFlight, MessageId, Operation, Packet, World, kv};

/// What happened to a message, from the point of view of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageFate {
    Sent,
    Received,
    /// It was lost on its way to the server, or arrived while the server was down.
    Missed,
}

pub use kind::MessageKind;

/// The sender or the receiver of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Endpoint {
    /// One of these servers.
    Server(ServerSelector),
    Client(ClientId),
}

impl Endpoint {
    /// Whether this selects a message's actual sender or receiver.
    fn includes(&self, actual: &Endpoint, selects: impl Fn(&ServerSelector, NodeId) -> bool) -> bool {
        match (self, actual) {
            (Endpoint::Server(who), Endpoint::Server(ServerSelector::Server(id))) => selects(who, *id),
            (end, actual) => end == actual,
        }
    }

    fn parse(line: &mut Line<'_>) -> Result<Endpoint, ParseError> {
        match line.optional(Line::client) {
            Some(client) => Ok(Endpoint::Client(client)),
            None => ServerSelector::parse(line).map(Endpoint::Server),
        }
    }
}

/// Selects messages: "vote of term 2 from S3 to S1", "entries with 2 to S3", "request with x=1".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageFilter {
    kind: MessageKind,
    number: Option<MessageId>,
    of_term: Option<Term>,
    with_entry: Option<Index>,
    with_write: Option<(Arc<str>, Arc<str>)>,
    from: Option<Endpoint>,
    to: Option<Endpoint>,
}

impl MessageFilter {
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<MessageFilter, ParseError> {
        let kind = MessageKind::parse(line)?;
        let filter = MessageFilter {
            kind,
            number: None,
            of_term: None,
            with_entry: None,
            with_write: None,
            from: None,
            to: None,
        };
        filter.with_clauses(line)
    }

    pub(crate) fn kind(&self) -> MessageKind {
        self.kind
    }

    /// Parses further clauses. They can come in any order, but each only once.
    pub(crate) fn with_clauses(mut self, line: &mut Line<'_>) -> Result<MessageFilter, ParseError> {
        loop {
            let start = *line;
            if !self.parse_clause(line)? {
                return Ok(self);
            }
            if !self.is_possible() {
                return Err(start.error(ParseErrorKind::Invalid(mistakes::impossible_message())));
            }
        }
    }

    /// Parses a clause that the filter does not have yet. Returns `false` if none follows.
    fn parse_clause(&mut self, line: &mut Line<'_>) -> Result<bool, ParseError> {
        if self.of_term.is_none() && line.accept("of term") {
            self.of_term = Some(line.term()?);
        } else if self.with_entry.is_none() && self.with_write.is_none() && line.accept("with") {
            match line.optional(Line::key_value) {
                Some(write) => self.with_write = Some(write),
                None => {
                    // "with entry 2" or just "with 2".
                    line.accept("entry");
                    self.with_entry = Some(line.index()?);
                }
            }
        } else if self.number.is_none() && line.accept("number") {
            self.number = Some(MessageId(line.integer(grammar::number())?));
        } else if self.from.is_none() && line.accept("from") {
            self.from = Some(Endpoint::parse(line)?);
        } else if self.to.is_none() && line.accept("to") {
            self.to = Some(Endpoint::parse(line)?);
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// Whether any message could match.
    fn is_possible(&self) -> bool {
        use MessageKind::{Answer, AppendEntries, Entries, Message, Request};
        if self.kind == Message {
            return true;
        }

        // Requests come from clients, answers go to clients, and every other end is a server.
        let is_client = |end: &Endpoint| matches!(end, Endpoint::Client(_));
        let sender_fits = self
            .from
            .as_ref()
            .is_none_or(|from| is_client(from) == (self.kind == Request));
        let receiver_fits = self.to.as_ref().is_none_or(|to| is_client(to) == (self.kind == Answer));

        let has_term = !matches!(self.kind, Request | Answer);
        let has_entries = matches!(self.kind, AppendEntries | Entries);
        let has_writes = has_entries || self.kind == Request;
        sender_fits
            && receiver_fits
            && (self.of_term.is_none() || has_term)
            && (self.with_entry.is_none() || has_entries)
            && (self.with_write.is_none() || has_writes)
    }

    /// Whether a server can send, receive or miss such a message, as `fate` says.
    /// Only clients send requests and get answers.
    pub(crate) fn can_involve_server(&self, fate: MessageFate) -> bool {
        match fate {
            MessageFate::Sent => self.kind != MessageKind::Request,
            MessageFate::Received | MessageFate::Missed => self.kind != MessageKind::Answer,
        }
    }

    /// Returns the endpoint of a condition's subject, then the opposite endpoint. That is `(from, to)` in "S1 sent …",
    /// and `(to, from)` if S1 received or missed the message.
    pub(crate) fn own_and_other_end(&self, fate: MessageFate) -> (Option<&Endpoint>, Option<&Endpoint>) {
        match fate {
            MessageFate::Sent => (self.from.as_ref(), self.to.as_ref()),
            MessageFate::Received | MessageFate::Missed => (self.to.as_ref(), self.from.as_ref()),
        }
    }

    /// The selectors of the sender and the receiver, where the filter names servers.
    pub(crate) fn servers(&self) -> [Option<&ServerSelector>; 2] {
        [MessageFate::Received, MessageFate::Sent].map(|fate| self.peers(fate))
    }

    /// The servers opposite a condition's subject: S2 in "S1 sent heartbeat to S2".
    pub(crate) fn peers(&self, fate: MessageFate) -> Option<&ServerSelector> {
        match self.own_and_other_end(fate) {
            (_, Some(Endpoint::Server(who))) => Some(who),
            _ => None,
        }
    }

    /// Restricts the filter to messages that these servers send.
    pub(crate) fn sent_by(self, who: ServerSelector) -> MessageFilter {
        MessageFilter {
            from: Some(Endpoint::Server(who)),
            ..self
        }
    }

    pub(crate) fn received_by(self, who: ServerSelector) -> MessageFilter {
        MessageFilter {
            to: Some(Endpoint::Server(who)),
            ..self
        }
    }

    /// Replaces roles by the numbers of the servers that have them now.
    pub(crate) fn resolve_roles(mut self, world: &World) -> Result<MessageFilter, FailureKind> {
        for end in [&mut self.from, &mut self.to] {
            if let Some(Endpoint::Server(who)) = end {
                let ids = who.ids(world);
                if ids.is_empty() {
                    return Err(FailureKind::NoMatch);
                }
                *who = ServerSelector::List(ids);
            }
        }
        Ok(self)
    }

    /// Whether an instruction applies to this message. A message that the network will lose anyway must be named by its
    /// number.
    pub(crate) fn selects(&self, in_flight: &InFlight, world: &World) -> bool {
        (!in_flight.lost || self.number.is_some()) && self.matches(in_flight, world)
    }

    pub fn matches(&self, in_flight: &InFlight, world: &World) -> bool {
        self.matches_with(in_flight, |who, id| who.ids(world).contains(&id))
    }

    /// Like [`MessageFilter::matches`], but `selects` decides whether a selector includes a server.
    pub(crate) fn matches_with(&self, in_flight: &InFlight, selects: impl Fn(&ServerSelector, NodeId) -> bool) -> bool {
        let packet = &in_flight.packet;
        let (from, to) = sender_and_receiver(packet);
        let has_term = |term: Term| matches!(packet, Packet::Raft(message) if message.term == term);
        self.kind.fits(packet)
            && self.number.is_none_or(|number| number == in_flight.id)
            && self.of_term.is_none_or(has_term)
            && self.with_entry.is_none_or(|index| has_entry(packet, index))
            && self.with_write.as_ref().is_none_or(|write| has_write(packet, write))
            && self.from.as_ref().is_none_or(|end| end.includes(&from, &selects))
            && self.to.as_ref().is_none_or(|end| end.includes(&to, &selects))
    }
}

/// Describes a message as a script would: "vote from S3 to S1".
pub(crate) fn describe_message(packet: &Packet) -> String {
    let name = |end| match end {
        Endpoint::Server(who) => who.to_string(),
        Endpoint::Client(client) => format!("c{}", client.0),
    };
    let (from, to) = sender_and_receiver(packet);
    format!("{} from {} to {}", kind_name(packet), name(from), name(to))
}

/// A script's most specific word for a message.
pub(crate) fn kind_name(packet: &Packet) -> &'static str {
    // The more specific kinds come later.
    let kind = MessageKind::ALL.iter().rfind(|(kind, _)| kind.fits(packet));
    kind.map_or("message", |(_, word)| word)
}

/// Whether a message carries the entry with this index.
fn has_entry(packet: &Packet, index: Index) -> bool {
    let Packet::Raft(message) = packet else { return false };
    let Body::AppendEntries(request) = &message.body else {
        return false;
    };
    let first = request.previous.index.next().0;
    (first..first + request.entries.len() as u64).contains(&index.0)
}

/// Whether a message carries a client's write of this value, in an entry or as a request.
fn has_write(packet: &Packet, (key, value): &(Arc<str>, Arc<str>)) -> bool {
    let is_wanted = |write: &kv::Write| (write.key(), write.value()) == (key, value);
    match packet {
        Packet::Raft(message) => {
            let Body::AppendEntries(request) = &message.body else {
                return false;
            };
            let mut payloads = request.entries.iter().map(|entry| &entry.payload);
            payloads.any(|payload| matches!(payload, Payload::Command(command) if is_wanted(&command.write)))
        }
        Packet::Request(request) => matches!(&request.operation, Operation::Write(write) if is_wanted(write)),
        Packet::Reply(_) => false,
    }
}

fn sender_and_receiver(packet: &Packet) -> (Endpoint, Endpoint) {
    let server = |id| Endpoint::Server(ServerSelector::Server(id));
    match packet {
        Packet::Raft(message) => (server(message.from), server(message.to)),
        Packet::Request(request) => (Endpoint::Client(request.client), server(request.to)),
        Packet::Reply(reply) => (server(reply.from), Endpoint::Client(reply.client)),
    }
}

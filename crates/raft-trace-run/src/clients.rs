//! Records clients' requests and the replies, and checks that they are linearizable.
//!
//! The cluster stores one register. A write stores its own request ID there, so the value of a read says which write it
//! has seen. The replies are linearizable if each request can be given one instant between its start and its reply at
//! which it takes effect. The simulator's checker decides that.

use std::sync::Arc;

use raft_core::ReadMode;
use raft_sim::kv::{Answer, Write};
use raft_sim::linearizability::{Linearizability, NotLinearizable};
use raft_sim::{ClientId, Operation, Serial};
use raft_trace_check::Role;
use raft_trace_text::clients as texts;

use crate::protocol::role_name;
use crate::server::{Reply, name};

/// The checker numbers each client's requests. Here every client makes only one.
const ONLY_REQUEST: Serial = Serial(1);

/// Each request has its own client, which never retries. IDs start at 1.
#[derive(Default)]
pub(crate) struct Clients {
    requests: Vec<ClientRequest>,
    /// The requests and their replies, in the order in which they happened.
    order: Vec<ClientEvent>,
}

/// `index` is a position in `Clients::requests`, which is one less than the request's ID.
#[derive(Clone, Copy)]
enum ClientEvent {
    Requested { index: usize },
    Answered { index: usize },
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum RequestKind {
    Read,
    Write,
}

impl RequestKind {
    pub(crate) fn text(self) -> &'static str {
        match self {
            RequestKind::Read => texts::read(),
            RequestKind::Write => texts::write(),
        }
    }
}

struct ClientRequest {
    kind: RequestKind,
    server: usize,
    at_us: u64,
    /// The first reply. Later ones are ignored.
    reply: Option<ClientReply>,
}

impl ClientRequest {
    fn is_write(&self) -> bool {
        self.kind == RequestKind::Write
    }

    /// Whether this is a write that the server acknowledged before it could have replicated it.
    fn is_immediate_write(&self) -> bool {
        self.is_write() && self.reply.is_some_and(|reply| reply.origin.is_immediate)
    }

    /// `None` for a write, an unanswered read or a read of the empty register.
    fn value_read(&self) -> Option<u64> {
        self.reply?.value
    }
}

#[derive(Clone, Copy)]
struct ClientReply {
    at_us: u64,
    value: Option<u64>,
    origin: ReplyOrigin,
}

/// The server that replied to a request.
#[derive(Clone, Copy)]
pub(crate) struct ReplyOrigin {
    pub(crate) server: usize,
    pub(crate) role: Option<Role>,
    /// Whether the server replied in its answer to the request, without hearing from any other server.
    pub(crate) is_immediate: bool,
}

/// A reply that no order of the requests explains.
pub(crate) struct Contradiction {
    pub(crate) at_us: u64,
    pub(crate) server: usize,
    pub(crate) headline: String,
    /// The contradicting requests and their replies, in order, each as a time in microseconds and a sentence.
    pub(crate) facts: Vec<(u64, String)>,
    pub(crate) origin: Option<ReplyOrigin>,
    /// Whether one of these requests is a write that got an immediate reply.
    pub(crate) has_immediate_write: bool,
}

impl Clients {
    /// Records a request and returns its ID.
    pub(crate) fn request(&mut self, at_us: u64, server: usize, kind: RequestKind) -> u64 {
        let index = self.requests.len();
        self.order.push(ClientEvent::Requested { index });
        self.requests.push(ClientRequest {
            kind,
            server,
            at_us,
            reply: None,
        });
        id_of(index)
    }

    /// Records a reply. Returns a note for the trace, or `None` if the request was already answered. An error
    /// means that the reply is malformed.
    pub(crate) fn reply(
        &mut self,
        at_us: u64,
        Reply { id, value }: Reply,
        origin: ReplyOrigin,
    ) -> Result<Option<String>, String> {
        let index = index_of(id);
        let Some(request) = self.requests.get_mut(index) else {
            return Err(texts::unknown_request(id));
        };
        if request.reply.is_some() {
            return Ok(None);
        }
        // Nobody writes 0, and an empty register must be reported as no value.
        if !request.is_write() && value == Some(0) {
            return Err(texts::read_zero(id));
        }

        let value = if request.is_write() { None } else { value };
        request.reply = Some(ClientReply { at_us, value, origin });
        self.order.push(ClientEvent::Answered { index });
        Ok(Some(self.describe_outcome(index)))
    }

    /// The number of requests that have been answered.
    pub(crate) fn replies(&self) -> u64 {
        (self.order.len() - self.requests.len()) as u64
    }

    /// Whether a write that was made at this time or later has a reply.
    pub(crate) fn has_written_since(&self, at_us: u64) -> bool {
        self.requests
            .iter()
            .any(|request| request.is_write() && request.at_us >= at_us && request.reply.is_some())
    }

    /// The ID of the first request after this time, which may not have been made yet.
    pub(crate) fn first_after(&self, at_us: u64) -> u64 {
        id_of(self.requests.partition_point(|request| request.at_us <= at_us))
    }

    /// The first reply that is not linearizable.
    pub(crate) fn contradiction(&self) -> Option<Contradiction> {
        let mut checker = Linearizability::default();
        // The checker models a key-value store, in which the register is a single key.
        let key = Arc::<str>::from("x");
        for &event in &self.order {
            match event {
                ClientEvent::Requested { index } if self.is_observed(index) => {
                    checker.called(
                        ClientId(id_of(index)),
                        ONLY_REQUEST,
                        &self.checker_operation(index, key.clone()),
                    );
                }
                // A request that nobody has observed cannot matter, and too many would exceed the checker's bounds.
                ClientEvent::Requested { .. } => (),
                ClientEvent::Answered { index } => {
                    if let Err(wrong) =
                        checker.returned(ClientId(id_of(index)), ONLY_REQUEST, &self.checker_answer(index))
                    {
                        return Some(self.explain(index, wrong));
                    }
                }
            }
        }
        None
    }

    /// Whether a request has a reply, or is a write whose value some read has returned.
    fn is_observed(&self, index: usize) -> bool {
        let request = &self.requests[index];
        let has_read_it = |other: &ClientRequest| other.value_read() == Some(id_of(index));
        request.reply.is_some() || (request.is_write() && self.requests.iter().any(has_read_it))
    }

    fn checker_operation(&self, index: usize, key: Arc<str>) -> Operation {
        match self.requests[index].kind {
            RequestKind::Write => Operation::Write(Write::Put {
                key,
                value: checker_value(id_of(index)),
            }),
            RequestKind::Read => Operation::Read {
                key,
                mode: ReadMode::ReadIndex,
            },
        }
    }

    fn checker_answer(&self, index: usize) -> Answer {
        let request = &self.requests[index];
        match request.kind {
            RequestKind::Write => Answer::Written,
            RequestKind::Read => Answer::Value(request.value_read().map(checker_value)),
        }
    }

    /// Describes the request at `index`, and the request that it contradicts if the checker names one.
    fn explain(&self, index: usize, wrong: NotLinearizable) -> Contradiction {
        let other = wrong.against.call().map(|call| index_of(call.client.0));
        let mut facts = Vec::new();
        let mut has_immediate_write = false;
        for involved in other.into_iter().chain([index]) {
            self.push_facts(involved, &mut facts);
            has_immediate_write |= self.requests[involved].is_immediate_write();
        }
        facts.sort_by_key(|&(at_us, _)| at_us);

        let reason = match other {
            Some(other) => texts::although(self.describe_outcome(other)),
            None => texts::unexplained().to_owned(),
        };
        let request = &self.requests[index];
        Contradiction {
            at_us: request.reply.map_or(request.at_us, |reply| reply.at_us),
            server: request.server,
            headline: texts::contradiction(self.describe_outcome(index), &reason),
            facts,
            origin: request.reply.map(|reply| reply.origin),
            has_immediate_write,
        }
    }

    /// Adds one fact for the request's arrival, and one for its reply if it has one.
    fn push_facts(&self, index: usize, facts: &mut Vec<(u64, String)>) {
        let request = &self.requests[index];
        let received = texts::received(name(request.server), request.kind.text(), id_of(index));
        facts.push((request.at_us, received));

        if let Some(ClientReply { at_us, origin, .. }) = request.reply {
            let role = match origin.role {
                Some(role) => texts::as_role(role_name(role)),
                None => String::new(),
            };
            let replied = texts::replied(name(origin.server), &role, self.describe_outcome(index));
            facts.push((at_us, replied));
        }
    }

    fn describe_outcome(&self, index: usize) -> String {
        let request = &self.requests[index];
        let id = id_of(index);
        match (request.kind, request.value_read()) {
            (RequestKind::Write, _) => texts::write_succeeded(id),
            (RequestKind::Read, Some(value)) => texts::read_returned(id, value),
            (RequestKind::Read, None) => texts::read_returned_nothing(id),
        }
    }
}

fn id_of(index: usize) -> u64 {
    index as u64 + 1
}

/// The inverse of [`id_of`]. The invalid ID 0 wraps around to an index that no request has.
fn index_of(id: u64) -> usize {
    (id as usize).wrapping_sub(1)
}

/// The checker's values are strings.
fn checker_value(value: u64) -> Arc<str> {
    value.to_string().into()
}

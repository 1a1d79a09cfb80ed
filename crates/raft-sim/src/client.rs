//! Clients. Each makes one call at a time and retries it on other servers until it gets an answer or gives up.
//!
//! This module decides what a client does with a reply or a timeout. The world delivers requests and replies, which can
//! be lost like any other message. A retried request keeps its serial number, so that the state machine applies a write
//! only once (§8).

use std::collections::VecDeque;
use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{Index, NodeId, ReadMode, Refusal};

use crate::ids::EventId;
use crate::kv;

/// What a client asks the cluster to do.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// Change the map. A write goes through the log.
    Write(kv::Write),
    /// Read the value of a key.
    Read {
        /// The key to read.
        key: Arc<str>,
        /// How fresh the value must be.
        mode: ReadMode,
    },
}

impl Operation {
    /// The key that the operation reads or writes.
    #[must_use]
    pub fn key(&self) -> &Arc<str> {
        match self {
            Operation::Write(write) => write.key(),
            Operation::Read { key, .. } => key,
        }
    }

    /// Whether the answer must be linearizable. Only a local read may be stale.
    #[must_use]
    pub fn is_linearizable(&self) -> bool {
        !matches!(
            self,
            Operation::Read {
                mode: ReadMode::Local,
                ..
            }
        )
    }
}

/// A client's request to a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The sender.
    pub client: ClientId,
    /// The call's serial number, which stays the same across retries.
    pub serial: Serial,
    /// The receiver.
    pub to: NodeId,
    /// What the server is asked to do.
    pub operation: Operation,
}

/// A server's reply to a request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub client: ClientId,
    /// The serial number of the call being answered.
    pub serial: Serial,
    /// The answer, or why the client has to retry.
    pub result: Result<kv::Answer, RetryReason>,
    /// The last index that the server had applied.
    pub applied: Index,
}

/// Why a server tells a client to retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RetryReason {
    /// The request had no effect.
    Refused(Refusal),
    /// The server appended the write but stepped down before it was committed. The next leader may still commit it.
    OutcomeUnknown {
        /// The new leader, if the server knows it.
        leader: Option<NodeId>,
    },
}

impl RetryReason {
    /// The leader that the server redirects the client to, if any.
    #[must_use]
    pub fn leader(self) -> Option<NodeId> {
        match self {
            RetryReason::Refused(Refusal::NotLeader { leader }) | RetryReason::OutcomeUnknown { leader } => leader,
            RetryReason::Refused(_) => None,
        }
    }
}

/// A simulated client, which makes one call at a time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    id: ClientId,
    /// The serial number of the client's latest call.
    serial: Serial,
    known_leader: Option<NodeId>,
    call: Option<Call>,
    /// The last call that has returned.
    returned: Option<(Serial, Operation)>,
    /// The calls that the client has given up on, oldest first.
    abandoned: Vec<(Serial, Operation)>,
    queue: VecDeque<QueuedCall>,
}

/// A call that starts as soon as the client's earlier calls have returned.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct QueuedCall {
    /// The server to ask first, if the caller named one.
    pub(crate) to: Option<NodeId>,
    pub(crate) operation: Operation,
    /// The command that requested the call, or `None` if the workload did.
    pub(crate) cause: Option<EventId>,
}

/// A call that has just left the queue.
pub(crate) struct StartedCall {
    pub(crate) cause: Option<EventId>,
}

/// The call that a client is waiting on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    /// The call's serial number.
    pub serial: Serial,
    /// What the client asks for.
    pub operation: Operation,
    /// How many times the client has sent the request. A timeout from an earlier attempt is ignored.
    pub tries: u64,
    /// The server that the client asked most recently.
    pub asked: NodeId,
    /// The server that told the client to retry after its latest attempt, if one has.
    pub(crate) turned_away_by: Option<NodeId>,
    /// For a local read, the freshest possible answer when the call started.
    pub(crate) latest: Option<LatestValue>,
}

/// A key's value at the highest index that any server has applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct LatestValue {
    pub(crate) index: Index,
    pub(crate) value: Option<Arc<str>>,
}

impl Call {
    /// Whether this is a local read whose answer was already outdated when the call started. `applied` is the last
    /// index that the answering server had applied.
    pub(crate) fn is_stale(&self, answer: &kv::Answer, applied: Index) -> bool {
        let Some(latest) = &self.latest else { return false };
        applied < latest.index && *answer != kv::Answer::Value(latest.value.clone())
    }
}

impl Client {
    pub(crate) fn new(id: ClientId) -> Client {
        Client {
            id,
            serial: Serial(0),
            known_leader: None,
            call: None,
            returned: None,
            abandoned: Vec::new(),
            queue: VecDeque::new(),
        }
    }

    /// The client's ID.
    #[must_use]
    pub fn id(&self) -> ClientId {
        self.id
    }

    /// The call that the client is waiting on.
    #[must_use]
    pub fn call(&self) -> Option<&Call> {
        self.call.as_ref()
    }

    /// The serial number and operation of the client's last completed call.
    #[must_use]
    pub fn returned(&self) -> Option<&(Serial, Operation)> {
        self.returned.as_ref()
    }

    /// The serial number of the latest call that the client has started.
    #[must_use]
    pub fn serial(&self) -> Serial {
        self.serial
    }

    /// The operation of the call with this serial number, if the client has given up on it.
    #[must_use]
    pub fn abandoned(&self, serial: Serial) -> Option<&Operation> {
        let pos = self.abandoned.binary_search_by_key(&serial, |(serial, _)| *serial);
        Some(&self.abandoned[pos.ok()?].1)
    }

    /// How many calls are queued behind the current one.
    #[must_use]
    pub fn queued(&self) -> usize {
        self.queue.len()
    }

    /// The server that the client believes to be the leader.
    #[must_use]
    pub fn known_leader(&self) -> Option<NodeId> {
        self.known_leader
    }
}

/// What a client does after a reply.
pub(crate) enum ReplyAction {
    /// The call has returned.
    Return(kv::Answer, Call),
    /// The server named the leader, so the client retries there immediately.
    AskLeader(RetryReason),
    /// The client waits a little before it asks another server.
    Wait(RetryReason),
    /// The reply belongs to an earlier call or attempt.
    Ignore,
}

impl Client {
    pub(crate) fn enqueue(&mut self, call: QueuedCall) {
        self.queue.push_back(call);
    }

    /// Starts the next call in the queue, unless the client is still waiting for an answer. The request goes to the
    /// server that the caller named, or else to the known leader, or else to `fallback`.
    ///
    /// Returns `None` if no call started.
    pub(crate) fn start_call(&mut self, fallback: NodeId) -> Option<StartedCall> {
        if self.call.is_some() {
            return None;
        }
        let next = self.queue.pop_front()?;
        self.serial = Serial(self.serial.0 + 1);
        self.call = Some(Call {
            serial: self.serial,
            operation: next.operation,
            tries: 0,
            asked: next.to.or(self.known_leader).unwrap_or(fallback),
            turned_away_by: None,
            latest: None,
        });
        Some(StartedCall { cause: next.cause })
    }

    /// Ends the current call without an answer, and returns its serial number. The client no longer trusts the server
    /// that has kept it waiting.
    pub(crate) fn give_up(&mut self) -> Option<Serial> {
        let call = self.call.take()?;
        self.known_leader = self.known_leader.filter(|&leader| leader != call.asked);
        self.abandoned.push((call.serial, call.operation));
        Some(call.serial)
    }

    /// Records the key's latest value at the start of a local read, so that a stale answer can be detected later.
    pub(crate) fn remember_latest(&mut self, latest: LatestValue) {
        if let Some(call) = &mut self.call {
            call.latest = Some(latest);
        }
    }

    /// Starts another attempt at the current call and returns its request, or `None` if there is no call.
    pub(crate) fn next_request(&mut self) -> Option<Request> {
        let call = self.call.as_mut()?;
        call.tries += 1;
        call.turned_away_by = None;
        Some(Request {
            client: self.id,
            serial: call.serial,
            to: call.asked,
            operation: call.operation.clone(),
        })
    }

    /// Decides what to do with a reply. An answer ends the current call, and a request to retry keeps it open.
    pub(crate) fn handle_reply(&mut self, reply: Reply) -> ReplyAction {
        // Take the call out if the reply belongs to it. `handle_retry` puts it back.
        let Some(call) = self.call.take_if(|call| call.serial == reply.serial) else {
            return ReplyAction::Ignore;
        };
        match reply.result {
            Ok(answer) => {
                // Any server can answer a local read, but every other answer comes from a leader.
                if call.operation.is_linearizable() {
                    self.known_leader = Some(reply.from);
                }
                self.returned = Some((call.serial, call.operation.clone()));
                ReplyAction::Return(answer, call)
            }
            Err(why) => self.handle_retry(call, reply.from, why),
        }
    }

    /// Keeps a call open after the server `from` has told the client to retry, and decides where to send it next.
    fn handle_retry(&mut self, call: Call, from: NodeId, why: RetryReason) -> ReplyAction {
        let call = self.call.insert(call);
        if call.asked != from {
            return ReplyAction::Ignore;
        }
        call.turned_away_by = Some(from);

        let redirect = why.leader().filter(|leader| *leader != from);
        self.known_leader = match why {
            RetryReason::Refused(Refusal::NotLeader { .. }) | RetryReason::OutcomeUnknown { .. } => redirect,
            RetryReason::Refused(Refusal::Transferring { to }) => Some(to),
            RetryReason::Refused(_) => self.known_leader,
        };
        let Some(leader) = redirect else {
            return ReplyAction::Wait(why);
        };
        call.asked = leader;
        ReplyAction::AskLeader(why)
    }

    /// Handles a timeout of the current attempt. The client retries with the server that it believes to be the leader,
    /// or with `fallback` if that server is the one that did not answer.
    pub(crate) fn handle_timeout(&mut self, fallback: NodeId) {
        let Some(call) = &mut self.call else { return };
        self.known_leader = self.known_leader.filter(|&leader| leader != call.asked);
        call.asked = self.known_leader.unwrap_or(fallback);
    }
}

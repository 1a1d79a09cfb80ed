//! Events: everything that happens in the simulation, each with its time and its cause.

use raft_core::session::{ClientId, Serial};
use raft_core::{Index, Instant, NodeId, Position, ReadId, Reason, Refusal, Rule, Seq, Term};

use crate::client::{Operation, RetryReason};
use crate::command::Command;
use crate::ids::{EventId, MessageId};
use crate::kv;
use crate::violation::Violation;

/// Something that happened in the simulation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Event {
    /// The event's sequence number.
    pub id: EventId,
    /// The time of the event.
    pub at: Instant,
    /// The step count just after the event. Seek to this step to see the event's result.
    pub step: u64,
    /// The event that caused this one, or `None` if it came from outside or from the start of the cluster.
    pub cause: Option<EventId>,
    /// The [`EventKind::Because`] event for the decision that this event carries out. A `Because` event refers to
    /// itself. This field is not part of the trace hash.
    pub reason: Option<EventId>,
    /// The switched-off rule that would have prevented or changed this decision, if the observer
    /// [asks](Observer::wants_missing_rules). It is not part of the trace hash.
    pub missing_rule: Option<Rule>,
    /// The server on which the event happened.
    pub server: Option<NodeId>,
    /// What happened.
    pub kind: EventKind,
}

/// The kinds of events, with their details.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "most fields are explained by their names")]
pub enum EventKind {
    /// A command changed the cluster.
    Commanded(Command),
    /// A client started a call.
    Called {
        client: ClientId,
        serial: Serial,
        operation: Operation,
    },
    /// A client sent a request.
    Asked {
        client: ClientId,
        serial: Serial,
        message: MessageId,
        /// The server that the client asks.
        to: NodeId,
    },
    /// A client's request arrived at the server.
    RequestDelivered {
        message: MessageId,
        client: ClientId,
        serial: Serial,
    },
    /// A client's request was lost, or the server was down.
    RequestLost {
        message: MessageId,
        client: ClientId,
        serial: Serial,
    },
    /// The server sent a reply to a client.
    Answered {
        message: MessageId,
        client: ClientId,
        serial: Serial,
        /// The answer, or why the client has to retry.
        result: Result<kv::Answer, RetryReason>,
    },
    /// The server's reply to a client was lost, or came after the client had given up.
    AnswerLost {
        message: MessageId,
        client: ClientId,
        serial: Serial,
    },
    /// A client received the answer, and the call returned.
    Returned {
        client: ClientId,
        serial: Serial,
        /// The server that answered.
        from: NodeId,
        answer: kv::Answer,
        /// Whether the answer is outdated: a local read returned a value that had been replaced before the call
        /// started.
        stale: bool,
    },
    /// A server told a client to retry.
    TurnedAway {
        client: ClientId,
        serial: Serial,
        from: NodeId,
        why: RetryReason,
    },
    /// A client has waited long enough, for a reply or after a refusal, and is retrying with another server.
    ClientTimedOut {
        client: ClientId,
        serial: Serial,
        /// The server that told the client to retry; `None` if the attempt got no reply.
        turned_away_by: Option<NodeId>,
    },
    /// A client gave up on its call, and will never learn the outcome.
    GaveUp { client: ClientId, serial: Serial },
    /// The server was paused.
    Paused,
    /// The server resumed.
    Resumed,
    /// The network duplicated a message.
    Duplicated {
        message: MessageId,
        /// The original message.
        of: MessageId,
    },
    /// The server started.
    Started {
        /// The term on the server's disk.
        term: Term,
    },
    /// The server crashed.
    Crashed {
        /// The last entry in memory that was also durable.
        kept: Index,
        /// The part of `kept` that the node knew to be durable, or that a torn write saved. The hashes in links cover
        /// this index.
        reported_durable: Index,
        /// The last entry in memory.
        had: Index,
        /// The last entry on disk. Any entries after `kept` are old ones that reappear because their replacements were
        /// not durable.
        on_disk: Index,
        /// The term in memory, if the disk has an older one.
        lost_term: Option<Term>,
        /// The vote in that term, if it is not on disk.
        lost_vote: Option<NodeId>,
        /// Whether a script calls this a planned stop. It is not part of the trace hash.
        is_planned: bool,
    },
    /// One of the server's timers expired.
    TimerFired,
    /// The server sent a message.
    Sent { message: MessageId, to: NodeId },
    /// A message arrived at the server.
    Delivered { message: MessageId, from: NodeId },
    /// A message to the server was lost. The cause is the command that dropped it, or else the event in which it was
    /// sent.
    Lost { message: MessageId, from: NodeId },
    /// A message arrived while the server was down.
    Undeliverable { message: MessageId, from: NodeId },
    /// The server started a disk write.
    WriteIssued {
        /// The write's sequence number, counted from the server's last start.
        seq: Seq,
        /// The first and last index of the write's entries, if it has any.
        entries: Option<(Index, Index)>,
    },
    /// A disk write became durable.
    WriteDurable {
        /// The write's sequence number, counted from the server's last start.
        seq: Seq,
    },
    /// A disk write failed. The server stops.
    WriteFailed {
        /// The write's sequence number, counted from the server's last start.
        seq: Seq,
    },
    /// The server applied an entry to its state machine.
    Applied {
        index: Index,
        term: Term,
        /// Whether the entry wrote a value. A no-op, a skipped retry and a failed compare-and-set write none.
        took_effect: bool,
    },
    /// The leader appended a client's command to its log.
    Proposed { index: Index, term: Term },
    /// The server refused a request. If the event has no server, the cluster had no leader.
    Refused { why: Refusal },
    /// The server restored its state machine from a snapshot.
    Restored {
        /// The last entry in the snapshot.
        last: Position,
        /// The first and the last of the entries that the log has lost although the snapshot does not stand for them.
        /// Without the property checker, this leaves out those before the snapshot's last index.
        discarded: Option<(Index, Index)>,
    },
    /// The server may answer a read from its state machine.
    ReadReady {
        id: ReadId,
        /// The index up to which the state machine must have applied the log.
        index: Index,
    },
    /// The server refused a read.
    ReadRefused { id: ReadId, why: Refusal },
    /// Why the node made a decision.
    Because(Reason),
    /// A property was violated.
    Violated(Violation),
}

/// Receives events as they happen.
pub trait Observer {
    /// Receives an event right after it has happened.
    fn observe(&mut self, event: Event);

    /// Whether events should include their [`Event::missing_rule`]. Computing it takes time while a rule is off.
    fn wants_missing_rules(&self) -> bool {
        false
    }
}

/// Ignores all events.
impl Observer for () {
    fn observe(&mut self, _: Event) {}
}

/// Keeps all events.
impl Observer for Vec<Event> {
    fn observe(&mut self, event: Event) {
        self.push(event);
    }

    fn wants_missing_rules(&self) -> bool {
        true
    }
}

//! Property violations, each described by two facts that contradict each other.

use raft_core::session::{ClientId, Serial};
use raft_core::{Index, Instant, NodeId, Term};

use crate::ids::EventId;
use crate::linearizability::{Against, CallId};
use crate::property::Property;

/// The first violation of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    /// The violated property.
    pub property: Property,
    /// The event after which the property no longer held.
    pub event: EventId,
    /// When the property was violated.
    pub at: Instant,
    /// Two facts that contradict each other.
    pub facts: [Fact; 2],
}

impl Violation {
    /// The server on which the violation was detected.
    #[must_use]
    pub fn server(&self) -> Option<NodeId> {
        self.facts.iter().rev().find_map(Fact::server)
    }
}

/// One half of a contradiction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fact {
    /// The server was elected leader of the term.
    Leads {
        /// The elected server.
        server: NodeId,
        /// The term in which the server was elected.
        term: Term,
    },
    /// A leader overwrote entries in its own log.
    Rewrote {
        /// The leader.
        server: NodeId,
        /// The leader's term.
        term: Term,
        /// The first index that the leader wrote.
        index: Index,
        /// The last index in the leader's log before the write.
        last_index: Index,
    },
    /// The server's log has this entry.
    Has {
        /// The server that has the entry.
        server: NodeId,
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
        /// The term of the preceding entry.
        previous_term: Term,
    },
    /// The entry was committed.
    Committed {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
        /// The term of the server that applied the entry first, or the entry's own term if it was committed before the
        /// start.
        in_term: Term,
    },
    /// The leader lacks a committed entry: it has a different entry at that index, or none.
    Lacks {
        /// The leader.
        server: NodeId,
        /// The leader's term.
        leads_term: Term,
        /// The index of the missing entry.
        index: Index,
    },
    /// The server applied this entry to its state machine.
    Applied {
        /// The server that applied the entry.
        server: NodeId,
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
    },
    /// The client's write was acknowledged.
    Told {
        /// The client that made the write.
        client: ClientId,
        /// The call's serial number.
        serial: Serial,
        /// The write's index in the log.
        index: Index,
    },
    /// The client's call returned this answer.
    Returned {
        /// The client that made the call.
        client: ClientId,
        /// The call's serial number.
        serial: Serial,
        /// The server that answered.
        from: NodeId,
    },
    /// An earlier answer to this client contradicts the other fact.
    ToldBefore {
        /// The client that received the earlier answer.
        client: ClientId,
        /// The call's serial number.
        serial: Serial,
    },
    /// This client's compare-and-set replaced the same value.
    Rival {
        /// The client that made the compare-and-set.
        client: ClientId,
        /// The call's serial number.
        serial: Serial,
    },
    /// This client saw the value that the supposedly failed compare-and-set would have written.
    Saw {
        /// The client that saw the value.
        client: ClientId,
        /// The call's serial number.
        serial: Serial,
    },
    /// No write explains the answer.
    NeverSo,
    /// The cluster has been healthy since this time.
    Works {
        /// When the last fault ended.
        since: Instant,
    },
    /// There is no leader that all members follow.
    NobodyLeads,
    /// The server has not applied all entries that the leader's log had.
    Behind {
        /// The lagging server.
        server: NodeId,
        /// The last index that the server has applied.
        applied: Index,
        /// The last index of the leader's log when all members had begun to follow.
        of: Index,
    },
}

impl Fact {
    /// The server that this fact concerns, if any.
    #[must_use]
    pub fn server(&self) -> Option<NodeId> {
        match *self {
            Fact::Leads { server, .. }
            | Fact::Rewrote { server, .. }
            | Fact::Has { server, .. }
            | Fact::Lacks { server, .. }
            | Fact::Applied { server, .. }
            | Fact::Behind { server, .. } => Some(server),
            Fact::Committed { .. }
            | Fact::Told { .. }
            | Fact::Returned { .. }
            | Fact::ToldBefore { .. }
            | Fact::Rival { .. }
            | Fact::Saw { .. }
            | Fact::NeverSo
            | Fact::Works { .. }
            | Fact::NobodyLeads => None,
        }
    }

    /// The client call that this fact concerns, if any.
    #[must_use]
    pub fn call(&self) -> Option<(ClientId, Serial)> {
        match *self {
            Fact::Told { client, serial, .. }
            | Fact::Returned { client, serial, .. }
            | Fact::ToldBefore { client, serial }
            | Fact::Rival { client, serial }
            | Fact::Saw { client, serial } => Some((client, serial)),
            _ => None,
        }
    }
}

impl From<Against> for Fact {
    fn from(against: Against) -> Fact {
        match against {
            Against::Told(CallId { client, serial }) => Fact::ToldBefore { client, serial },
            Against::Rival(CallId { client, serial }) => Fact::Rival { client, serial },
            Against::Seen(CallId { client, serial }) => Fact::Saw { client, serial },
            Against::Start => Fact::NeverSo,
        }
    }
}

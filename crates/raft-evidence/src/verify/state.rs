//! One state in the model checker's search: the servers, the network and a summary of the path that led there.

use std::sync::Arc;

use raft_core::{Entry, Index, NodeId, ReadId, Term};

use super::fingerprint::Fingerprinted;
use super::network::SentMessages;
use super::server::SharedServer;

/// Everything that the future depends on, and what the properties need to know about the past.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClusterState {
    /// Sorted by ID.
    pub(super) servers: Vec<SharedServer>,
    pub(super) network: Arc<SentMessages>,
    pub(super) used: BoundUsage,
    pub(super) history: Fingerprinted<ObservedPast>,
}

/// How many of each limited action have happened so far. The run's `Bound` sets the limits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct BoundUsage {
    pub(super) timeouts: u8,
    pub(super) heartbeats: u8,
    pub(super) crashes: u8,
    pub(super) compactions: u8,
    pub(super) requests: u8,
    /// The highest ID among the servers that have acted, or 0 if none has.
    pub(super) last_actor: u64,
}

/// What an observer outside the cluster remembers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ObservedPast {
    /// All leaders with their terms, sorted.
    pub(super) leaders: Vec<(Term, NodeId)>,
    /// The committed entries, from index 1 on.
    pub(super) committed: Vec<Committed>,
    /// Whether two servers have applied different entries at the same index.
    pub(super) has_diverged: bool,
    /// Whether a leader has changed or removed entries of its own log.
    pub(super) leader_rewrote_log: bool,
    /// The reads that have been requested, each with the commit index at that time.
    pub(super) reads: Vec<(ReadId, Index)>,
    /// Whether a read has been answered.
    pub(super) read: bool,
    /// Whether a read missed an entry that was committed when it was requested.
    pub(super) has_stale_read: bool,
}

/// A committed entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Committed {
    pub(super) entry: Entry<u64>,
    /// The term of the first server that applied it.
    pub(super) in_term: Term,
}

impl ClusterState {
    pub(super) fn server(&self, id: NodeId) -> &SharedServer {
        &self.servers[server_slot(id)]
    }
}

/// The position of a server in the list.
pub(super) fn server_slot(id: NodeId) -> usize {
    usize::try_from(id.0 - 1).expect("servers are counted from 1")
}

//! What the tests remember about a server, from watching its effects.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use raft_core::{Entry, Index, NodeId, Seq, Snapshot, Term};

use crate::server::Server;

/// What one server has done, as observed from outside.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ObservedServer {
    /// The highest term since the last start.
    pub(super) term: Term,
    /// The server's term if it is the leader.
    pub(super) leads: Option<Term>,
    /// The current state machine.
    pub(super) state: State,
    /// The state machine after each entry, since the last start or restored snapshot.
    pub(super) states: BTreeMap<Index, State>,
    /// The entries applied since the last start.
    pub(super) applied: BTreeMap<Index, Entry<String>>,
    /// The latest write issued since the last start.
    pub(super) issued: Seq,
    /// The candidate that received the server's vote in each term, including before the last start.
    pub(super) votes: BTreeMap<Term, NodeId>,
}

impl ObservedServer {
    /// The observed state of a server that has just started, from its disk.
    pub(super) fn of(server: &Server) -> ObservedServer {
        let state = State::restore(&server.disk().snapshot);
        ObservedServer {
            state,
            states: BTreeMap::from([(state.applied, state)]),
            ..ObservedServer::default()
        }
    }

    /// Records a vote, and asserts that "each server will vote for at most one candidate in a given term" (§5.2).
    pub(super) fn vote(&mut self, term: Term, candidate: NodeId) {
        let first = *self.votes.entry(term).or_insert(candidate);
        assert_eq!(first, candidate, "a second vote in term {term}");
    }
}

/// The state machine: a hash of all entries applied. A snapshot contains the hash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct State {
    pub(super) applied: Index,
    digest: u64,
}

impl State {
    pub(super) fn apply(&mut self, index: Index, entry: &Entry<String>) {
        assert_eq!(index, self.applied.next(), "entries are applied in order, each once");
        let mut hasher = DefaultHasher::new();
        (self.digest, entry).hash(&mut hasher);
        *self = State {
            applied: index,
            digest: hasher.finish(),
        };
    }

    pub(super) fn data(self) -> Vec<u8> {
        self.digest.to_le_bytes().to_vec()
    }

    /// Restores the state from a snapshot. A forged snapshot whose data has the wrong length gets the hash zero.
    pub(super) fn restore(snapshot: &Snapshot) -> State {
        let digest = <[u8; 8]>::try_from(&snapshot.data[..]).unwrap_or_default();
        State {
            applied: snapshot.last.index,
            digest: u64::from_le_bytes(digest),
        }
    }
}

//! Checks a history's properties from outside the nodes, as the history unfolds.
//!
//! Each check runs after the events that could violate its property, and inspects the servers directly. The checker
//! stores only what servers may forget: the leaders, the committed entries, and the answers to clients.
//!
//! The world calls one method for each such event, for example `leader_elected`. The method adds a [`Contradiction`] to
//! `found` for each property that it finds violated. *Coverage* properties are never violated: they only record that
//! something, such as an election, has been seen at least once.

mod commits;
mod liveness;

use raft_core::session::{ClientId, Serial};
use raft_core::{Entry, Index, Log, NodeId, Payload, Term};

use crate::client::{Call, Operation};
use crate::linearizability::{CallId, Linearizability, NotLinearizable};
use crate::{Config, EventId, Fact, Property, PropertyKind, Server, Violation, kv};
use commits::Commits;
use liveness::LivenessWatch;

/// Checks the properties as a history unfolds and records any violations.
#[derive(Clone, Debug, Default)]
pub struct Properties {
    /// The first leader of each term, sorted by term.
    leaders: Vec<(Term, NodeId)>,
    commits: Commits,
    linearizability: Linearizability,
    /// Set while the cluster is healthy but has not agreed yet.
    progress: Option<LivenessWatch>,
    violations: [Option<Box<Violation>>; Property::COUNT],
    /// The first event in which each coverage property was seen.
    seen: [Option<EventId>; Property::COUNT],
}

/// A violated property, and the two facts that contradict each other.
pub(crate) type Contradiction = (Property, [Fact; 2]);

impl Properties {
    pub(crate) fn new(config: &Config) -> Properties {
        Properties {
            commits: Commits::new(config),
            linearizability: Linearizability::new(config),
            ..Properties::default()
        }
    }

    /// The first violation of a property.
    #[must_use]
    pub fn violation(&self, property: Property) -> Option<&Violation> {
        self.violations[property as usize].as_deref()
    }

    /// The first violation of each violated property, in the order of [`Property::ALL`].
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        self.violations.iter().flatten().map(Box::as_ref)
    }

    /// The event in which a [coverage](PropertyKind::Sometimes) property was first seen.
    #[must_use]
    pub fn seen(&self, property: Property) -> Option<EventId> {
        self.seen[property as usize]
    }

    /// Every entry that any server has applied so far, in order.
    #[must_use]
    pub fn committed(&self) -> &Log<kv::Command> {
        self.commits.log()
    }

    /// Records a violation. Returns whether it is the first violation of its property.
    pub(crate) fn record_violation(&mut self, violation: Violation) -> bool {
        let slot = &mut self.violations[violation.property as usize];
        let is_first = slot.is_none();
        slot.get_or_insert_with(|| Box::new(violation));
        is_first
    }

    fn record_seen(&mut self, property: Property, event: EventId) {
        debug_assert_eq!(
            property.kind(),
            PropertyKind::Sometimes,
            "only coverage properties are seen"
        );
        self.seen[property as usize].get_or_insert(event);
    }

    /// Checks Election Safety, Leader Completeness and Durability.
    pub(crate) fn leader_elected(&mut self, server: &Server, event: EventId, found: &mut Vec<Contradiction>) {
        let Some(node) = server.node() else { return };
        let server = server.id();
        let term = node.current_term();
        self.record_seen(Property::LeaderElected, event);
        let is_predecessor = |&(earlier, other): &(Term, NodeId)| earlier < term && other != server;
        if self.leaders.iter().any(is_predecessor) {
            self.record_seen(Property::LeaderReplaced, event);
        }

        let first_leader = self.record_leader(term, server);
        if first_leader != server {
            let facts = [
                Fact::Leads {
                    server: first_leader,
                    term,
                },
                Fact::Leads { server, term },
            ];
            found.push((Property::ElectionSafety, facts));
        }

        self.commits.leader_elected(server, term, node.log(), found);
    }

    /// Checks Durability for the leaders that have been elected already. `server` has confirmed the write at `index`.
    pub(crate) fn write_acknowledged(
        &mut self,
        server: &Server,
        index: Index,
        client: ClientId,
        serial: Serial,
        found: &mut Vec<Contradiction>,
    ) {
        let Some(node) = server.node() else { return };
        self.commits
            .write_acknowledged(node.current_term(), index, client, serial, found);
    }

    pub(crate) fn call_started(&mut self, client: ClientId, serial: Serial, operation: &Operation) {
        self.linearizability.called(client, serial, operation);
    }

    pub(crate) fn call_abandoned(&mut self, client: ClientId, serial: Serial) {
        self.linearizability.abandoned(client, serial);
    }

    /// Checks Linearizability.
    pub(crate) fn call_returned(
        &mut self,
        event: EventId,
        client: ClientId,
        call: &Call,
        from: NodeId,
        answer: &kv::Answer,
        found: &mut Vec<Contradiction>,
    ) {
        if call.tries > 1 {
            self.record_seen(Property::RetryAnswered, event);
        }
        if let Err(NotLinearizable { call, against }) = self.linearizability.returned(client, call.serial, answer) {
            let CallId { client, serial } = call;
            let returned = Fact::Returned { client, serial, from };
            found.push((Property::Linearizability, [against.into(), returned]));
        }
    }

    /// How many answers could not be checked, because there were too many possible explanations. If there are any, a
    /// violation of Linearizability may have gone unnoticed.
    #[must_use]
    pub fn unjudged(&self) -> u64 {
        self.linearizability.unjudged()
    }

    pub(crate) fn snapshot_installed(&mut self, event: EventId) {
        self.record_seen(Property::SnapshotInstalled, event);
    }

    /// Records `server` as the leader of `term`, unless the term already has one. Returns the term's first leader.
    fn record_leader(&mut self, term: Term, server: NodeId) -> NodeId {
        match self.leaders.binary_search_by_key(&term, |&(term, _)| term) {
            Ok(position) => self.leaders[position].1,
            Err(position) => {
                self.leaders.insert(position, (term, server));
                server
            }
        }
    }

    /// Checks Leader Append-Only. The leader has written entries from `first` on; before that, its log ended at
    /// `last_index`.
    pub(crate) fn leader_wrote(server: &Server, first: Index, last_index: Index, found: &mut Vec<Contradiction>) {
        let Some(node) = server.node() else { return };
        if first <= last_index {
            let server = server.id();
            let term = node.current_term();
            let facts = [
                Fact::Leads { server, term },
                Fact::Rewrote {
                    server,
                    term,
                    index: first,
                    last_index,
                },
            ];
            found.push((Property::LeaderAppendOnly, facts));
        }
    }

    /// Checks Log Matching after a server's log has changed from `first` on.
    ///
    /// Entries before `first` were compared when they changed. So each new entry only needs to equal the other logs'
    /// entries with the same index and term, and to follow an entry from the same term as they do.
    pub(crate) fn log_changed(servers: &[Server], changed: usize, first: Index, found: &mut Vec<Contradiction>) {
        for (position, other) in servers.iter().enumerate() {
            if position != changed
                && let Some(facts) = log_mismatch(&servers[changed], other, first)
            {
                found.push((Property::LogMatching, facts));
                return;
            }
        }
    }

    /// Checks State Machine Safety, and Leader Completeness for the leaders that have been elected already.
    pub(crate) fn entry_applied(
        &mut self,
        server: &Server,
        index: Index,
        entry: &Entry<kv::Command>,
        event: EventId,
        found: &mut Vec<Contradiction>,
    ) {
        let Some(node) = server.node() else { return };
        if index > self.committed().last_index() {
            match &entry.payload {
                Payload::Command(_) => self.record_seen(Property::WriteCommitted, event),
                Payload::Configuration(_) => self.record_seen(Property::MembersChanged, event),
                Payload::NoOp => (),
            }
        }
        self.commits.entry_applied(node, index, entry, found);
    }
}

/// Finds an entry from `first` on that has the same term in both logs, but a different payload or preceding term.
fn log_mismatch(changed: &Server, other: &Server, first: Index) -> Option<[Fact; 2]> {
    let mine = changed.log();
    let theirs = other.log();
    let first = first.max(mine.first_index()).max(theirs.first_index());
    let mut previous_terms = [mine, theirs].map(|log| log.term_at(first.previous()).unwrap_or_default());
    for ((index, entry), (_, their_entry)) in mine.iter_from(first).zip(theirs.iter_from(first)) {
        let [my_previous, their_previous] = previous_terms;
        if entry.term == their_entry.term && (my_previous != their_previous || entry != their_entry) {
            let fact = |server: &Server, previous_term| Fact::Has {
                server: server.id(),
                index,
                term: entry.term,
                previous_term,
            };
            return Some([fact(changed, my_previous), fact(other, their_previous)]);
        }
        previous_terms = [entry.term, their_entry.term];
    }
    None
}

#[cfg(test)]
mod tests;

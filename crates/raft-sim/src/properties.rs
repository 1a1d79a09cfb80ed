//! Checks a history's properties from outside the nodes, as the history unfolds.
//!
//! Each check runs after the events that could violate its property, and inspects the servers directly. The checker
//! stores only what servers may forget: the leaders, the committed entries, and the answers to clients.
//!
//! The world calls one method for each such event, for example `leader_elected`. The method adds a [`Contradiction`] to
//! `found` for each property that it finds violated. *Coverage* properties are never violated: they only record that
//! something, such as an election, has been seen at least once.

mod liveness;

use std::ops::Range;

use raft_core::session::{ClientId, Serial};
use raft_core::{Entry, Index, Log, NodeId, Payload, Position, Term};

use crate::client::{Call, Operation};
use crate::linearizability::{CallId, Linearizability, NotLinearizable};
use crate::{Config, EventId, Fact, Property, PropertyKind, Server, Violation, kv};
use liveness::LivenessWatch;

/// Checks the properties as a history unfolds and records any violations.
#[derive(Clone, Debug, Default)]
pub struct Properties {
    /// The first leader of each term, sorted by term.
    leaders: Vec<(Term, NodeId)>,
    /// Every entry that any server has applied.
    committed: Log<kv::Command>,
    /// The last entry of the initial disks that every leader must have, even before any server has applied it.
    committed_at_start: Position,
    /// Which server first applied each entry, in log order.
    first_applied: Vec<FirstApplied>,
    /// The acknowledged write with the highest index.
    acknowledged: Option<AcknowledgedWrite>,
    /// The indexes of all acknowledged writes in `committed`. Ranges keep checkpoints small.
    acknowledged_indexes: Vec<Range<u64>>,
    linearizability: Linearizability,
    /// Set while the cluster is healthy but has not agreed yet.
    progress: Option<LivenessWatch>,
    violations: [Option<Box<Violation>>; Property::COUNT],
    /// The first event in which each coverage property was seen.
    seen: [Option<EventId>; Property::COUNT],
}

/// A range of entries that one server applied before any other did. The range ends where the next one starts.
#[derive(Clone, Copy, Debug)]
struct FirstApplied {
    start: Index,
    server: NodeId,
    /// The server's term at the time, which counts as the term in which the entries were committed.
    term: Term,
}

/// A write that a server has confirmed to its client.
#[derive(Clone, Copy, Debug)]
struct AcknowledgedWrite {
    index: Index,
    client: ClientId,
    serial: Serial,
}

impl AcknowledgedWrite {
    fn is_in(self, entry: &Entry<kv::Command>) -> bool {
        let Payload::Command(command) = &entry.payload else {
            return false;
        };
        command.client == self.client && command.serial == self.serial
    }

    /// A client's retry can have put the same write at another index.
    fn is_in_log(self, log: &Log<kv::Command>) -> bool {
        log.get(self.index).is_some_and(|entry| self.is_in(entry))
            || log.iter_from(log.first_index()).any(|(_, entry)| self.is_in(entry))
    }

    fn fact(self) -> Fact {
        let AcknowledgedWrite { index, client, serial } = self;
        Fact::Told { client, serial, index }
    }
}

/// A violated property, and the two facts that contradict each other.
pub(crate) type Contradiction = (Property, [Fact; 2]);

impl Properties {
    pub(crate) fn new(config: &Config) -> Properties {
        Properties {
            committed_at_start: config.last_committed_at_start(),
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
        &self.committed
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

        // Entries that the leader has compacted were committed, so they need no comparison.
        for (index, entry) in self.committed.iter_from(node.log().first_index()) {
            if node.log().get(index) != Some(entry) {
                found.extend(self.leader_incomplete(server, term, index, entry));
                found.extend(self.write_lost(server, term, node.log(), index));
                break;
            }
        }
        found.extend(self.initial_entry_lost(server, term, node.log()));
    }

    /// Leader Completeness is also violated if a leader lacks an entry that was committed before the start.
    fn initial_entry_lost(&self, server: NodeId, leads_term: Term, log: &Log<kv::Command>) -> Option<Contradiction> {
        let Position { index, term } = self.committed_at_start;
        let facts = [
            Fact::Committed {
                index,
                term,
                in_term: term,
            },
            Fact::Lacks {
                server,
                leads_term,
                index,
            },
        ];
        let is_lost = index >= log.first_index() && log.term_at(index) != Some(term);
        is_lost.then_some((Property::LeaderCompleteness, facts))
    }

    /// Durability is violated if the leader of a later term lacks an acknowledged write. `index` is the first
    /// committed entry that the leader lacks. If Log Matching is broken, it can still have any of the later ones.
    fn write_lost(
        &self,
        server: NodeId,
        leads_term: Term,
        log: &Log<kv::Command>,
        index: Index,
    ) -> Option<Contradiction> {
        let write = self.acknowledged_writes().find(|write| {
            write.index >= index
                && self
                    .first_applied_at(write.index)
                    .is_some_and(|first| first.term < leads_term)
                && !write.is_in_log(log)
        })?;
        let facts = [
            write.fact(),
            Fact::Lacks {
                server,
                leads_term,
                index,
            },
        ];
        Some((Property::Durability, facts))
    }

    /// The acknowledged writes, latest first.
    fn acknowledged_writes(&self) -> impl Iterator<Item = AcknowledgedWrite> {
        let indexes = self.acknowledged_indexes.iter().cloned().flatten().rev().map(Index);
        let committed = indexes.filter_map(|index| match &self.committed.get(index)?.payload {
            Payload::Command(command) => Some(AcknowledgedWrite {
                index,
                client: command.client,
                serial: command.serial,
            }),
            _ => None,
        });
        self.acknowledged.into_iter().chain(committed)
    }

    pub(crate) fn write_acknowledged(&mut self, index: Index, client: ClientId, serial: Serial) {
        let write = AcknowledgedWrite { index, client, serial };
        if self.acknowledged.is_none_or(|last| last.index < index) {
            self.acknowledged = Some(write);
        }
        if self.committed.get(index).is_some_and(|entry| write.is_in(entry)) {
            match self.acknowledged_indexes.last_mut() {
                Some(range) if range.end == index.0 => range.end += 1,
                _ => self.acknowledged_indexes.push(index.0..index.next().0),
            }
        }
    }

    pub(crate) fn call_started(&mut self, client: ClientId, serial: Serial, operation: &Operation) {
        self.linearizability.called(client, serial, operation);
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

    /// Leader Completeness is violated if a leader lacks an entry that was committed in an earlier term.
    fn leader_incomplete(
        &self,
        server: NodeId,
        leads_term: Term,
        index: Index,
        entry: &Entry<kv::Command>,
    ) -> Option<Contradiction> {
        let in_term = self.first_applied_at(index)?.term;
        let term = entry.term;
        let facts = [
            Fact::Committed { index, term, in_term },
            Fact::Lacks {
                server,
                leads_term,
                index,
            },
        ];
        (in_term < leads_term).then_some((Property::LeaderCompleteness, facts))
    }

    /// Which server first applied the entry at `index`, and in which term.
    fn first_applied_at(&self, index: Index) -> Option<&FirstApplied> {
        let started = self.first_applied.partition_point(|range| range.start <= index);
        self.first_applied[..started].last()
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

    /// Checks State Machine Safety, and also Leader Completeness for servers that are already leaders.
    /// `servers[position]` has applied the entry.
    pub(crate) fn entry_applied(
        &mut self,
        servers: &[Server],
        position: usize,
        index: Index,
        entry: &Entry<kv::Command>,
        event: EventId,
        found: &mut Vec<Contradiction>,
    ) {
        let Some(node) = servers[position].node() else { return };
        let server = servers[position].id();
        let term = node.current_term();

        // If an entry has been applied at this index before, this one must be the same.
        if let Some(first_entry) = self.committed.get(index) {
            if first_entry != entry {
                self.report_conflicting_entry(server, index, first_entry, entry, found);
            }
            return;
        }

        // Otherwise, the entry is newly committed.
        match &entry.payload {
            Payload::Command(_) => self.record_seen(Property::WriteCommitted, event),
            Payload::Configuration(_) => self.record_seen(Property::MembersChanged, event),
            Payload::NoOp => (),
        }
        self.record_committed(server, term, index, entry);

        // Leaders of later terms must already have it.
        for leader in servers.iter().filter_map(Server::node) {
            let leads = leader.leader() == Some(leader.id());
            if leads && leader.log().get(index) != Some(entry) {
                found.extend(self.leader_incomplete(leader.id(), leader.current_term(), index, entry));
            }
        }
    }

    /// Adds an entry that `server`, which is in `term`, is the first to apply.
    fn record_committed(&mut self, server: NodeId, term: Term, index: Index, entry: &Entry<kv::Command>) {
        let appended = self.committed.append(entry.clone());
        assert_eq!(appended, index, "servers apply their logs in order");
        let range = self.first_applied_at(index);
        if range.is_none_or(|range| range.server != server || range.term != term) {
            self.first_applied.push(FirstApplied {
                start: index,
                server,
                term,
            });
        }
    }

    /// Reports that `server` has applied a second, different entry at `index`. This violates State Machine Safety, and
    /// also Durability if only one of the two is the last acknowledged write.
    fn report_conflicting_entry(
        &self,
        server: NodeId,
        index: Index,
        first_entry: &Entry<kv::Command>,
        second_entry: &Entry<kv::Command>,
        found: &mut Vec<Contradiction>,
    ) {
        let first_server = self.first_applied_at(index).map_or(server, |range| range.server);
        let applied = |server, term| Fact::Applied { server, index, term };
        let first = applied(first_server, first_entry.term);
        let second = applied(server, second_entry.term);
        found.push((Property::StateMachineSafety, [first, second]));
        if let Some(write) = self.acknowledged
            && write.index == index
            && !(write.is_in(first_entry) && write.is_in(second_entry))
        {
            let rival = if write.is_in(second_entry) { first } else { second };
            found.push((Property::Durability, [write.fact(), rival]));
        }
    }
}

/// Finds an entry from `first` on that has the same term in both logs, but a different payload or preceding term.
fn log_mismatch(changed: &Server, other: &Server, first: Index) -> Option<[Fact; 2]> {
    let mine = changed.log();
    let theirs = other.log();
    for (index, entry) in mine.iter_from(first.max(theirs.first_index())) {
        // The comparison ends without a mismatch where the other log ends.
        let their_entry = theirs.get(index)?;
        let previous_term = |log: &Log<_>| log.term_at(index.previous()).unwrap_or_default();
        if entry.term == their_entry.term && (previous_term(mine) != previous_term(theirs) || entry != their_entry) {
            let fact = |server: &Server| Fact::Has {
                server: server.id(),
                index,
                term: entry.term,
                previous_term: previous_term(server.log()),
            };
            return Some([fact(changed), fact(other)]);
        }
    }
    None
}

#[cfg(test)]
mod tests;

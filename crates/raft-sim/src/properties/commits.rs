//! Checks the properties that are about committed entries: State Machine Safety, Leader Completeness and Durability.
//!
//! An entry counts as committed once a server is the first to apply its index, or once a leader applies it. It is
//! committed in that server's term, and a *later leader* is the leader of a higher term. While a rule is off, such a
//! leader can be elected before or after the commit, so both events compare with what has happened so far.

use std::ops::Range;
use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{Entry, Index, Log, Node, NodeId, Payload, Position, Term};

use super::Contradiction;
use crate::{Config, Fact, Property, kv};

/// How many of the latest leaders' logs are kept. Every checkpoint has a copy of the list.
const LEADERS_MAX: usize = 16;
/// How many rivals of each kind are kept. The first is enough to expose any leader that is later than both entries.
const RIVALS_MAX: usize = 64;

/// What has been committed and confirmed, and what the leaders had when they were elected.
#[derive(Clone, Debug, Default)]
pub(super) struct Commits {
    /// The first entry that was applied at each index.
    log: Log<kv::Command>,
    /// The last entry of the initial disks that every leader must have, even before any server has applied it.
    committed_at_start: Position,
    /// Which server first applied each entry, in log order.
    first_applied: Vec<FirstApplied>,
    /// The indexes of all acknowledged writes in `log`. Ranges keep checkpoints small.
    acknowledged_indexes: Vec<Range<u64>>,
    /// *Rivals*: entries that a leader committed although `log` has another one at their index.
    rival_entries: Vec<Rival>,
    /// Acknowledged writes at an index at which `log` has another entry.
    rival_writes: Vec<AcknowledgedWrite>,
    leaders: Vec<Arc<Leader>>,
}

/// A range of entries that one server applied before any other did. The range ends where the next one starts.
#[derive(Clone, Copy, Debug)]
struct FirstApplied {
    start: Index,
    server: NodeId,
    /// The server's term at the time, which counts as the term in which the entries were committed.
    term: Term,
}

#[derive(Clone, Debug)]
struct Rival {
    index: Index,
    entry: Entry<kv::Command>,
    in_term: Term,
}

/// A write that a server has confirmed to its client.
#[derive(Clone, Copy, Debug)]
struct AcknowledgedWrite {
    index: Index,
    client: ClientId,
    serial: Serial,
    /// The term in which the write was committed.
    in_term: Term,
}

impl AcknowledgedWrite {
    fn is_in(self, entry: &Entry<kv::Command>) -> bool {
        let Payload::Command(command) = &entry.payload else {
            return false;
        };
        command.client == self.client && command.serial == self.serial
    }

    /// A client's retry can have put the same write at another index. A snapshot is trusted to contain it.
    fn is_in_log(self, log: &Log<kv::Command>) -> bool {
        self.index < log.first_index()
            || log.get(self.index).is_some_and(|entry| self.is_in(entry))
            || log.iter_from(log.first_index()).any(|(_, entry)| self.is_in(entry))
    }

    fn fact(self) -> Fact {
        let AcknowledgedWrite {
            index, client, serial, ..
        } = self;
        Fact::Told { client, serial, index }
    }
}

/// A leader, with the log that it was elected with. It can never gain an entry of an earlier term.
#[derive(Debug)]
struct Leader {
    server: NodeId,
    term: Term,
    log: Log<kv::Command>,
}

impl Leader {
    fn lacks(&self, index: Index) -> Fact {
        Fact::Lacks {
            server: self.server,
            leads_term: self.term,
            index,
        }
    }

    /// Leader Completeness is violated if the leader lacks an entry that was committed in an earlier term.
    fn check_entry(&self, index: Index, entry: &Entry<kv::Command>, in_term: Term) -> Option<Contradiction> {
        let is_lost = in_term < self.term && index >= self.log.first_index() && self.log.get(index) != Some(entry);
        let committed = Fact::Committed {
            index,
            term: entry.term,
            in_term,
        };
        is_lost.then(|| (Property::LeaderCompleteness, [committed, self.lacks(index)]))
    }

    /// It is also violated if the leader lacks an entry that was committed before the start.
    fn check_initial_entry(&self, Position { index, term }: Position) -> Option<Contradiction> {
        let is_lost = index >= self.log.first_index() && self.log.term_at(index) != Some(term);
        let committed = Fact::Committed {
            index,
            term,
            in_term: term,
        };
        is_lost.then(|| (Property::LeaderCompleteness, [committed, self.lacks(index)]))
    }

    /// Durability is violated if the leader lacks an acknowledged write of an earlier term.
    fn check_write(&self, write: AcknowledgedWrite) -> Option<Contradiction> {
        let is_lost = write.in_term < self.term && !write.is_in_log(&self.log);
        is_lost.then(|| (Property::Durability, [write.fact(), self.lacks(write.index)]))
    }
}

impl Commits {
    pub(super) fn new(config: &Config) -> Commits {
        Commits {
            committed_at_start: config.last_committed_at_start(),
            ..Commits::default()
        }
    }

    pub(super) fn log(&self) -> &Log<kv::Command> {
        &self.log
    }

    pub(super) fn leader_elected(
        &mut self,
        server: NodeId,
        term: Term,
        log: &Log<kv::Command>,
        found: &mut Vec<Contradiction>,
    ) {
        let leader = Leader {
            server,
            term,
            log: log.clone(),
        };
        let entries = self
            .log
            .iter_from(self.log.agrees_until(log).next().max(log.first_index()));
        let mut missing = entries
            .filter(|&(index, entry)| log.get(index) != Some(entry))
            .peekable();
        // Only a leader that lacks an entry can lack the write in it.
        if missing.peek().is_some() {
            found.extend(
                missing.find_map(|(index, entry)| leader.check_entry(index, entry, self.first_applied_at(index)?.term)),
            );
            found.extend(self.acknowledged_writes().find_map(|write| leader.check_write(write)));
        }
        found.extend(leader.check_initial_entry(self.committed_at_start));

        let mut rivals = self.rival_entries.iter();
        found.extend(rivals.find_map(|rival| leader.check_entry(rival.index, &rival.entry, rival.in_term)));
        found.extend(self.rival_writes.iter().find_map(|&write| leader.check_write(write)));
        drop(missing);

        if self.leaders.len() == LEADERS_MAX {
            self.leaders.remove(0);
        }
        self.leaders.push(Arc::new(leader));
    }

    pub(super) fn entry_applied(
        &mut self,
        node: &Node<kv::Command>,
        index: Index,
        entry: &Entry<kv::Command>,
        found: &mut Vec<Contradiction>,
    ) {
        let (server, in_term) = (node.id(), node.current_term());
        match self.log.get(index) {
            None => self.append(server, in_term, index, entry),
            Some(first) if first == entry => return,
            Some(first) => {
                let first_server = self.first_applied_at(index).map_or(server, |range| range.server);
                let applied = |server, term| Fact::Applied { server, index, term };
                let facts = [applied(first_server, first.term), applied(server, entry.term)];
                found.push((Property::StateMachineSafety, facts));
                // A follower that applies the wrong entry has not committed it.
                if node.leader_state().is_none() {
                    return;
                }
                if self.rival_entries.len() < RIVALS_MAX {
                    self.rival_entries.push(Rival {
                        index,
                        entry: entry.clone(),
                        in_term,
                    });
                }
            }
        }
        found.extend(
            self.leaders
                .iter()
                .find_map(|leader| leader.check_entry(index, entry, in_term)),
        );
    }

    /// A server that is in `term` has confirmed a write, which it has just applied at `index`.
    pub(super) fn write_acknowledged(
        &mut self,
        term: Term,
        index: Index,
        client: ClientId,
        serial: Serial,
        found: &mut Vec<Contradiction>,
    ) {
        let mut write = AcknowledgedWrite {
            index,
            client,
            serial,
            in_term: term,
        };
        if self.log.get(index).is_some_and(|entry| write.is_in(entry)) {
            write.in_term = self.first_applied_at(index).map_or(term, |first| first.term);
            match self.acknowledged_indexes.last_mut() {
                Some(range) if range.end == index.0 => range.end += 1,
                _ => self.acknowledged_indexes.push(index.0..index.next().0),
            }
        } else if self.rival_writes.len() < RIVALS_MAX {
            self.rival_writes.push(write);
        }
        found.extend(self.leaders.iter().find_map(|leader| leader.check_write(write)));
    }

    /// Adds an entry that `server`, which is in `term`, is the first to apply.
    fn append(&mut self, server: NodeId, term: Term, index: Index, entry: &Entry<kv::Command>) {
        let appended = self.log.append(entry.clone());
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

    /// The acknowledged writes in `log`, latest first.
    fn acknowledged_writes(&self) -> impl Iterator<Item = AcknowledgedWrite> {
        let indexes = self.acknowledged_indexes.iter().cloned().flatten().rev().map(Index);
        indexes.filter_map(|index| match &self.log.get(index)?.payload {
            Payload::Command(command) => Some(AcknowledgedWrite {
                index,
                client: command.client,
                serial: command.serial,
                in_term: self.first_applied_at(index)?.term,
            }),
            _ => None,
        })
    }

    /// Which server first applied the entry at `index`, and in which term.
    fn first_applied_at(&self, index: Index) -> Option<&FirstApplied> {
        let started = self.first_applied.partition_point(|range| range.start <= index);
        self.first_applied[..started].last()
    }
}

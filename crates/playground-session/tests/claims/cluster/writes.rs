//! Facts about the clients' writes. A write is identified by its label on the page, such as `x=1`, so no two writes in
//! a history may have the same label.

use raft_core::session::Outcome;
use raft_core::{Index, Log, NodeId, Payload, Position};
use raft_sim::{Call, Client, ClientId, Operation, Packet, kv};

use super::Cluster;

impl Cluster {
    /// Where a server's log has a write. A write that was retried can be there more than once.
    pub(crate) fn entries_of_write(&self, id: NodeId, write: &str) -> Vec<Position> {
        self.log(id).map(|log| positions(log, write)).unwrap_or_default()
    }

    pub(crate) fn has_logged(&self, id: NodeId, write: &str) -> bool {
        !self.entries_of_write(id, write).is_empty()
    }

    pub(crate) fn copy_count(&self, write: &str) -> u64 {
        self.count(|id| self.has_logged(id, write))
    }

    /// Where a write was first committed.
    pub(crate) fn commit_of(&self, write: &str) -> Option<Position> {
        positions(self.committed(), write).first().copied()
    }

    pub(crate) fn calls(&self) -> impl Iterator<Item = &Call> {
        self.world.clients().iter().filter_map(Client::call)
    }

    /// The request that a client is waiting on.
    pub(crate) fn operation(&self, client: ClientId) -> Option<&Operation> {
        Some(&self.world.client(client)?.call()?.operation)
    }

    /// The answer that a client's write gets when the committed log is applied from the start.
    pub(crate) fn answer_to(&self, client: ClientId, write: &kv::Write) -> Option<kv::Answer> {
        let serial = self.world.client(client)?.call()?.serial;
        let mut store = kv::Store::default();
        for (_, entry) in self.committed().iter_from(Index(1)) {
            let Payload::Command(command) = &entry.payload else {
                continue;
            };
            if command.client == client && command.serial == serial {
                let (_, answer) = write.on(store.get(write.key()));
                return Some(answer);
            }
            let _ = store.apply(self.world.rules(), command);
        }
        None
    }

    /// Whether a write's condition is false when the committed log is applied from the start.
    pub(crate) fn has_failed(&self, write: &str) -> bool {
        let mut store = kv::Store::default();
        self.committed().iter_from(Index(1)).any(|(_, entry)| {
            let Payload::Command(command) = &entry.payload else {
                return false;
            };
            let outcome = store.apply(self.world.rules(), command);
            is_labeled(&command.write, write) && outcome == Outcome::Done(kv::Answer::NotAsExpected)
        })
    }

    /// Whether a request with this write is in flight to the server `to`.
    pub(crate) fn is_sent(&self, write: &str, to: NodeId) -> bool {
        self.world.in_flight().any(|flight| match &flight.packet {
            Packet::Request(request) => request.to == to && is_write_of(&request.operation, write),
            _ => false,
        })
    }

    /// Whether neither the client nor any server knows the write to be committed.
    pub(crate) fn is_pending(&self, write: &str) -> bool {
        let is_known = self
            .commit_of(write)
            .is_some_and(|entry| self.any(|id| entry.index <= self.commit_index(id)));
        !is_known && self.calls().any(|call| is_write_of(&call.operation, write))
    }
}

pub(crate) fn is_write_of(operation: &Operation, label: &str) -> bool {
    matches!(operation, Operation::Write(write) if is_labeled(write, label))
}

fn positions(log: &Log<kv::Command>, label: &str) -> Vec<Position> {
    let entries = log
        .iter_from(log.first_index())
        .filter(|(_, entry)| matches!(&entry.payload, Payload::Command(command) if is_labeled(&command.write, label)));
    entries
        .map(|(index, entry)| Position {
            index,
            term: entry.term,
        })
        .collect()
}

fn is_labeled(write: &kv::Write, label: &str) -> bool {
    let Some((key, change)) = label.split_once('=') else {
        return false;
    };
    // A compare-and-set is labeled as in `x=1→2`.
    key == &**write.key() && change.rsplit('→').next() == Some(write.value())
}

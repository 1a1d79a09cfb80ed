//! Counts the requests that one server receives, and notes what it lacked when the counting began.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Body, Entry, Index, Message, ProgressState, Role, Term};
use raft_sim::{Packet, Server, World, kv};

/// What one server has received.
#[derive(Clone, Debug, Default)]
pub(super) struct Account {
    /// The entries that the server lacked when the counting began.
    pub(super) lacked: Volume,
    /// How many messages to or from the server were on their way at first. Each answer may
    /// cause another message.
    pub(super) unanswered: u64,
    /// The conflicts for which the server rejected an AppendEntries, as (its own entry's term, the leader's).
    pub(super) conflicts: BTreeSet<(Term, Term)>,
    /// The number of AppendEntries requests.
    pub(super) appends: u64,
    /// The entries in those requests.
    pub(super) entries: Volume,
    pub(super) vote_requests: u64,
    /// The chunks of each snapshot since the server last joined, by the term of the leader and the last index.
    pub(super) snapshots: BTreeMap<(Term, Index), Chunks>,
}

/// A number of entries and their size.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Volume {
    pub(super) entries: u64,
    pub(super) bytes: u64,
    /// The size of the largest entry.
    pub(super) largest: u64,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Chunks {
    pub(super) sent: u64,
    pub(super) needed: u64,
}

impl Account {
    pub(super) fn new(node: &raft_core::Node<kv::Command>, world: &World) -> Account {
        // An entry counts as lacking if any leader, even a deposed one, does not know that the server has it.
        let mut known_up_to = node.commit_index();
        for leader in world.running_nodes().filter_map(raft_core::Node::leader_state) {
            if let Some(peer) = leader.progress.get(node.id()) {
                known_up_to = known_up_to.min(peer.match_index);
            }
        }

        let unanswered = world.in_flight().filter(|in_flight| match &in_flight.packet {
            Packet::Raft(message) => message.from == node.id() || message.to == node.id(),
            Packet::Request(_) | Packet::Reply(_) => false,
        });
        Account {
            lacked: Volume::after(known_up_to, world),
            unanswered: unanswered.count() as u64,
            ..Account::default()
        }
    }

    pub(super) fn add(&mut self, message: &Message<kv::Command>, world: &World) {
        match &message.body {
            Body::RequestPreVote { .. } | Body::RequestVote { .. } => self.vote_requests += 1,
            Body::AppendEntries(request) => {
                self.appends += 1;
                self.entries.add(&request.entries);
            }
            // Not a chunk, but the answer to a removed server.
            Body::InstallSnapshot(chunk) if chunk.reports_removal() => (),
            Body::InstallSnapshot(chunk) => {
                let key = (message.term, chunk.last.index);
                let chunks = self.snapshots.entry(key).or_insert_with(|| {
                    let bytes = snapshot_bytes(world, message).unwrap_or(0);
                    let chunk_bytes = world.settings().snapshot_chunk_bytes as u64;
                    let needed = bytes.div_ceil(chunk_bytes).max(1);
                    Chunks { sent: 0, needed }
                });
                chunks.sent += 1;
            }
            _ => (),
        }
    }

    pub(super) fn most_snapshots_from_one_leader(&self) -> u64 {
        let terms = self.snapshots.keys().map(|&(term, _)| term);
        let count = |leader_term| self.snapshots.keys().filter(|&&(term, _)| term == leader_term).count() as u64;
        terms.map(count).max().unwrap_or(0)
    }
}

/// The size of the snapshot of which a leader has just sent a chunk.
fn snapshot_bytes(world: &World, chunk: &Message<kv::Command>) -> Option<u64> {
    let Role::Leader(leader) = world.node_of(chunk.from)?.role() else {
        return None;
    };
    match &leader.progress.get(chunk.to)?.state {
        ProgressState::Snapshot { snapshot, .. } => Some(snapshot.data.len() as u64),
        ProgressState::Probe { .. } | ProgressState::Replicate { .. } => None,
    }
}

impl Volume {
    pub(super) fn add<'a>(&mut self, entries: impl IntoIterator<Item = &'a Entry<kv::Command>>) {
        for entry in entries {
            self.entries += 1;
            self.bytes += entry.size_bytes();
            self.largest = self.largest.max(entry.size_bytes());
        }
    }

    /// All entries after an index, committed or not.
    fn after(index: Index, world: &World) -> Volume {
        let committed = world.properties().expect("the world checks its properties").committed();
        let logs = world.servers().iter().map(Server::log);
        let longest = logs.max_by_key(|log| log.last_index()).expect("there is a server");
        let uncommitted = longest.iter_from(committed.last_index().max(index).next());
        let entries = committed.iter_from(index.next()).chain(uncommitted);
        let mut volume = Volume::default();
        volume.add(entries.map(|(_, entry)| entry));
        volume
    }
}

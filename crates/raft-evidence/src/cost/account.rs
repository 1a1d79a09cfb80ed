//! Counts the traffic to one server, for the check that Raft does not waste the network.
//!
//! An [`Account`] holds both sides of that check: the requests that were sent to the server, and the facts that justify
//! traffic, such as the entries that it lacked. The parent module turns those facts into limits.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Body, Entry, Index, Message, ProgressState, Role, Term};
use raft_sim::{Packet, Server, World, kv};

/// The traffic to one server since the counting began.
#[derive(Clone, Debug, Default)]
pub(super) struct Account {
    /// The entries that the server lacked when the counting began.
    pub(super) lacked: Volume,
    /// How many messages to or from the server were in flight when the counting began. Each may cause another request.
    pub(super) unanswered: u64,
    /// The conflicts for which the server rejected an AppendEntries, as (its own entry's term, the leader's).
    pub(super) conflicts: BTreeSet<(Term, Term)>,
    /// The number of AppendEntries requests.
    pub(super) appends: u64,
    /// The entries in those requests.
    pub(super) entries: Volume,
    pub(super) vote_requests: u64,
    /// The snapshots sent since the server last joined the cluster, by the leader's term and the snapshot's last index.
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

/// The transfer of one snapshot.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Chunks {
    /// How many chunks were sent, including retransmissions.
    pub(super) sent: u64,
    /// How many chunks the snapshot consists of.
    pub(super) needed: u64,
}

impl Account {
    /// Starts counting for a server, and records how far behind it is.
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

    /// Counts a message that has just been sent to the server. Replies and TimeoutNow are not counted.
    pub(super) fn add(&mut self, message: &Message<kv::Command>, world: &World) {
        match &message.body {
            Body::RequestPreVote { .. } | Body::RequestVote { .. } => self.vote_requests += 1,
            Body::AppendEntries(request) => {
                self.appends += 1;
                self.entries.add(&request.entries);
            }
            // This message carries no snapshot. It only tells a removed server who the members are.
            Body::InstallSnapshot(chunk) if chunk.is_configuration_report() => (),
            Body::InstallSnapshot(chunk) => {
                let key = (message.term, chunk.last.index);
                let chunks = self.snapshots.entry(key).or_insert_with(|| Chunks {
                    sent: 0,
                    needed: chunks_needed(world, message),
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

/// The number of chunks in the snapshot that `chunk` belongs to. An empty or unknown snapshot counts as one chunk.
fn chunks_needed(world: &World, chunk: &Message<kv::Command>) -> u64 {
    let bytes = snapshot_bytes(world, chunk).unwrap_or(0);
    let chunk_bytes = world.settings().snapshot_chunk_bytes as u64;
    bytes.div_ceil(chunk_bytes).max(1)
}

/// The size of the snapshot that `chunk` belongs to, or `None` if its sender is no longer transferring one.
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

    /// Measures the cluster's entries after `index`: the committed ones, followed by the rest of the longest log.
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

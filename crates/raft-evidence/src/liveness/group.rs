//! Finds the *group*, which is the servers that work and all reach each other, and tells whether it has a leader.

use std::collections::BTreeSet;

use raft_core::{Configuration, Payload, Rules, Term};
use raft_sim::{NodeId, Packet, Server, World};

/// The largest set of servers that run and reach each other in both directions; if possible one with a majority of this
/// configuration. Clusters are small enough to try every set.
pub(crate) fn find_group(world: &World, configuration: &Configuration) -> BTreeSet<NodeId> {
    let works = |server: &&Server| server.is_active() && !server.disk().is_stalled();
    let working: Vec<NodeId> = world.servers().iter().filter(works).map(Server::id).collect();
    let reached: Vec<u32> = working.iter().map(|&from| reached_by(world, from, &working)).collect();

    // Ties go to the group with the leader, because that leader may have to stay.
    let leader = world.leader();
    let rank = |set: &Subset<'_>| {
        let has_majority = configuration.is_quorum(Rules::ALL, |id| set.contains(id));
        let has_leader = leader.is_some_and(|leader| set.contains(leader));
        (has_majority, set.bits.count_ones(), has_leader)
    };
    let best = (0..1 << working.len())
        .map(|bits| Subset {
            servers: &working,
            bits,
        })
        .filter(|set| set.is_fully_connected(&reached))
        .max_by_key(rank);
    best.into_iter().flat_map(Subset::ids).collect()
}

/// Some of `servers`: bit `n` says whether `servers[n]` is included.
#[derive(Clone, Copy)]
struct Subset<'a> {
    servers: &'a [NodeId],
    bits: u32,
}

impl Subset<'_> {
    fn positions(self) -> impl Iterator<Item = usize> {
        (0..self.servers.len()).filter(move |position| self.bits & (1 << position) != 0)
    }

    fn ids(self) -> impl Iterator<Item = NodeId> {
        self.positions().map(move |position| self.servers[position])
    }

    fn contains(self, id: NodeId) -> bool {
        self.ids().any(|included| included == id)
    }

    /// Whether every included server reaches all the others. `reached` has each server's [`reached_by`].
    fn is_fully_connected(self, reached: &[u32]) -> bool {
        self.positions()
            .all(|position| self.bits & reached[position] == self.bits)
    }
}

/// The bits of the servers to which `from` is connected in both directions, itself included.
fn reached_by(world: &World, from: NodeId, servers: &[NodeId]) -> u32 {
    let network = world.network();
    let mut bits = 0;
    for (position, &to) in servers.iter().enumerate() {
        if !network.is_cut(from, to) && !network.is_cut(to, from) {
            bits |= 1 << position;
        }
    }
    bits
}

/// The leader and its term, if it is in the group.
pub(super) fn leader_of(world: &World, group: &BTreeSet<NodeId>) -> Option<(NodeId, Term)> {
    let leader = world.leader().filter(|leader| group.contains(leader))?;
    Some((leader, world.node_of(leader)?.current_term()))
}

/// Whether the whole group follows one of its servers, and no old message can depose it.
pub(crate) fn is_led(world: &World, group: &BTreeSet<NodeId>) -> bool {
    let Some((leader, term)) = leader_of(world, group) else {
        return false;
    };

    for node in world.running_nodes() {
        if node.current_term() > term {
            return false;
        }
        let follows = node.leader() == Some(leader) && node.current_term() == term;
        if group.contains(&node.id()) && !follows && can_campaign(node) {
            return false;
        }
    }

    !world
        .in_flight()
        .any(|in_flight| matches!(&in_flight.packet, Packet::Raft(message) if message.term > term))
}

/// Whether a server can become a candidate: it is a voter, or does not know yet that it is not.
fn can_campaign(node: &raft_core::Node<raft_sim::kv::Command>) -> bool {
    let mut uncommitted = node.log().iter_from(node.commit_index().next());
    node.configuration().is_voter(node.id())
        || uncommitted.any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)))
}

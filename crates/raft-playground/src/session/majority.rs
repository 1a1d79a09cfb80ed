//! Which servers can reach each other, and whether they form a majority.

use raft_core::{Node, NodeId};
use raft_sim::{Server, World, kv};

use crate::view::queries::running_nodes;

/// Whether a majority of servers is running and connected, not counting `without`.
pub(crate) fn has_majority_without(world: &World, without: NodeId) -> bool {
    running_nodes(world).any(|node| {
        let mut side = side_of(world, node.id());
        side.retain(|&server| !is_down(world, server) && server != without);
        !is_minority(node, &side)
    })
}

pub(crate) fn leader_in_minority(world: &World) -> Option<&Node<kv::Command>> {
    let mut leaders = running_nodes(world).filter(|node| node.leader_state().is_some());
    leaders.find(|leader| is_minority(leader, &side_of(world, leader.id())))
}

/// False for a server that does not exist.
pub(crate) fn is_down(world: &World, server: NodeId) -> bool {
    world.server(server).is_some_and(|server| server.node().is_none())
}

pub(crate) fn down_servers(world: &World) -> impl Iterator<Item = NodeId> {
    world
        .servers()
        .iter()
        .filter(|server| server.node().is_none())
        .map(Server::id)
}

pub(crate) fn has_cuts(world: &World) -> bool {
    world.network().cuts().next().is_some()
}

/// The servers on the same side of a partition as `server`. A link that works in one direction is enough.
fn side_of(world: &World, server: NodeId) -> Vec<NodeId> {
    let network = world.network();
    connected(world, server, |a, b| !network.is_cut(a, b) || !network.is_cut(b, a))
}

/// The servers that are linked to `server`, directly or through others, in order of ID.
pub(crate) fn connected(world: &World, server: NodeId, is_linked: impl Fn(NodeId, NodeId) -> bool) -> Vec<NodeId> {
    let ids = || world.servers().iter().map(Server::id);
    let mut found = vec![server];
    let mut next = 0;
    while let Some(&from) = found.get(next) {
        let new: Vec<NodeId> = ids()
            .filter(|&to| !found.contains(&to) && is_linked(from, to))
            .collect();
        found.extend(new);
        next += 1;
    }
    ids().filter(|id| found.contains(id)).collect()
}

/// Judged by the configuration that `node` knows.
fn is_minority(node: &Node<kv::Command>, servers: &[NodeId]) -> bool {
    let configuration = node.configuration();
    let voters = servers.iter().filter(|&&server| configuration.is_voter(server)).count();
    voters < configuration.majority()
}

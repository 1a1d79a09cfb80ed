//! Decides what Raft guarantees to the *group*: the servers that work and all reach each other.
//!
//! The group needs a majority in every configuration that can be in force. Beyond that, the guarantee depends on how
//! much the servers outside the group can disturb it.

use std::collections::BTreeSet;

use raft_core::{Role, Rules};
use raft_sim::{NodeId, Server, World};

use super::membership::Membership;

/// What Raft guarantees to the group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Guarantee {
    #[default]
    Nothing,
    /// Entries are committed, but the leader may change.
    Commits,
    /// Entries are committed, and a leader that the whole group follows is not deposed.
    LeaderStays,
}

/// The strongest guarantee that holds for `group` under the world's current faults and settings.
pub(super) fn guarantee_for(group: &BTreeSet<NodeId>, membership: &Membership, world: &World) -> Guarantee {
    let is_in_group = |id: NodeId| group.contains(&id);
    if group.is_empty() || !world.is_healthy_among(&group.iter().copied().collect::<Vec<_>>()) {
        return Guarantee::Nothing;
    }
    if !membership
        .configurations(world)
        .all(|configuration| configuration.is_quorum(Rules::ALL, is_in_group))
    {
        return Guarantee::Nothing;
    }

    let settings = world.settings();
    let mut outside = world
        .servers()
        .iter()
        .filter(|server| server.node().is_some() && !is_in_group(server.id()));
    // A server whose disk has stalled still answers heartbeats. So a leader outside the group can hear from a
    // majority, and stay, although it cannot commit.
    let is_stalled = |server: &Server| server.disk().is_stalled();
    if outside.clone().any(is_stalled) && outside.clone().any(leads) {
        return Guarantee::Nothing;
    }

    // The rest depends on whether there are no running servers outside the group, exactly one, or more.
    match (outside.next(), outside.next()) {
        (None, _) => Guarantee::LeaderStays,
        _ if settings.pre_vote && settings.check_quorum => Guarantee::LeaderStays,
        (Some(server), None) if receives_nothing(world, server) && !leads(server) => Guarantee::Commits,
        (Some(server), None) if server.disk().is_stalled() && is_connected(world, server) => Guarantee::Commits,
        _ => Guarantee::Nothing,
    }
}

fn receives_nothing(world: &World, server: &Server) -> bool {
    let others = world.servers().iter().filter(|other| other.id() != server.id());
    let mut running = others.filter(|other| other.node().is_some());
    running.all(|other| world.network().is_cut(other.id(), server.id()))
}

/// Whether no link of a server is cut.
fn is_connected(world: &World, server: &Server) -> bool {
    let mut cuts = world.network().cuts();
    !cuts.any(|(from, to)| from == server.id() || to == server.id())
}

fn leads(server: &Server) -> bool {
    server.node().is_some_and(|node| matches!(node.role(), Role::Leader(_)))
}

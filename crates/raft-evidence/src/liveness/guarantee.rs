//! Decides what Raft guarantees to the *group*: the servers that work and all reach each other.
//!
//! The group needs a majority in every configuration that can be in force. Beyond that, the guarantee depends on how
//! much it can be disturbed by *outsiders*: servers that are running, but are not in the group.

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
    let has_quorum = membership
        .configurations(world)
        .all(|configuration| configuration.is_quorum(Rules::ALL, is_in_group));
    if !has_quorum {
        return Guarantee::Nothing;
    }

    let mut outsiders = world
        .servers()
        .iter()
        .filter(|server| is_running(server) && !is_in_group(server.id()));
    // A server whose disk has stalled still answers heartbeats. So a leader outside the group can hear from a
    // majority, and stay, although it cannot commit.
    if outsiders.clone().any(has_stalled_disk) && outsiders.clone().any(leads) {
        return Guarantee::Nothing;
    }

    let Some(outsider) = outsiders.next() else {
        return Guarantee::LeaderStays;
    };

    // PreVote keeps outsiders from raising the term, and CheckQuorum makes a leader without a majority step down.
    let settings = world.settings();
    if settings.pre_vote && settings.check_quorum {
        return Guarantee::LeaderStays;
    }

    // Otherwise, outsiders can depose the leader again and again. Commits are only guaranteed with a single outsider.
    let is_only_outsider = outsiders.next().is_none();
    if is_only_outsider && allows_commits(world, outsider) {
        Guarantee::Commits
    } else {
        Guarantee::Nothing
    }
}

/// Whether an outsider has one of the two faults under which plain Raft must still commit.
fn allows_commits(world: &World, outsider: &Server) -> bool {
    // A server that receives nothing cannot win an election. If it already leads, though, it never steps down.
    if receives_nothing(world, outsider) && !leads(outsider) {
        return true;
    }
    // A server with a stalled disk but working links still hears the leader's heartbeats.
    has_stalled_disk(outsider) && is_connected(world, outsider)
}

fn is_running(server: &Server) -> bool {
    server.node().is_some()
}

fn has_stalled_disk(server: &Server) -> bool {
    server.disk().is_stalled()
}

/// Whether every link from a running server to this one is cut.
fn receives_nothing(world: &World, server: &Server) -> bool {
    let others = world.servers().iter().filter(|other| other.id() != server.id());
    let mut running = others.filter(|other| is_running(other));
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

//! Decides when a server's disk can be erased without breaking Raft.
//!
//! Raft assumes that votes and acknowledged entries are never lost. Erasing a disk at the wrong moment would therefore
//! cause a violation that is no bug. There are two safe cases: a follower that nothing depends on
//! ([`is_redundant_follower`]), and a server that has been removed from the cluster ([`may_lose_disk`]).

use raft_core::Payload;
use raft_sim::{NodeId, Packet, Server, World};

use crate::liveness::is_led;

/// How often to look for a moment at which a disk can be erased safely, before giving up.
pub(super) const ERASE_ATTEMPTS: u32 = 30;

/// Whether a member can lose its disk without harm: no election is under way in which it could vote again, and all
/// other members have its entries on their disks.
pub(crate) fn is_redundant_follower(world: &World, id: NodeId) -> bool {
    let Some(follower) = world.node_of(id) else {
        return false;
    };
    if follower.leader_state().is_some() || was_only_voter(world, id) {
        return false;
    }

    // No election is under way if all servers work and follow the same leader.
    let everybody = world.servers().iter().map(Server::id).collect();
    if !world.is_healthy() || !is_led(world, &everybody) {
        return false;
    }

    let has_its_entries = |other: &NodeId| {
        let other = world.node_of(*other);
        other.is_some_and(|other| other.durable_index() >= follower.log().last_index())
    };
    world.members().iter().all(has_its_entries)
}

/// Whether a removed server may lose its disk and be added again under its old name.
///
/// An erased server forgets its votes and entries, which is safe under two conditions:
///
/// - No candidate would count a second vote from it. Every other server must have committed the removal, or know that
///   it has been removed itself.
/// - None of its messages is still in flight, because one could acknowledge entries that are now lost.
pub(crate) fn may_lose_disk(world: &World, removed: NodeId) -> bool {
    if was_only_voter(world, removed) {
        return false;
    }
    let committed = world.properties().expect("campaigns check the properties").committed();

    // The last committed configuration is the removal or a later change.
    let changes = committed.iter_from(committed.first_index());
    let changes = changes.filter(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)));
    let Some((last_change_index, _)) = changes.last() else {
        return false;
    };

    if has_message_in_flight(world, removed) {
        return false;
    }

    // Every other server must be running, and must have stopped counting `removed` as a member for good.
    let mut others = world.servers().iter().filter(|server| server.id() != removed);
    others.all(|server| {
        let Some(node) = server.node() else { return false };
        let has_removal = node.commit_index() >= last_change_index && node.durable_index() >= last_change_index;
        let is_removed_too = !node.configuration().contains(node.id());
        (has_removal || is_removed_too) && !server.configuration().contains(removed)
    })
}

fn has_message_in_flight(world: &World, sender: NodeId) -> bool {
    let mut arriving = world.in_flight().filter(|in_flight| !in_flight.lost);
    arriving.any(|in_flight| matches!(&in_flight.packet, Packet::Raft(message) if message.from == sender))
}

/// Whether a server has ever been the only voter. With an empty disk, it could elect itself under that old
/// configuration.
fn was_only_voter(world: &World, id: NodeId) -> bool {
    let committed = world.properties().expect("campaigns check the properties").committed();
    let mut entries = committed.iter_from(committed.first_index());
    if world.config().initial_members().voters() == [id] {
        return true;
    }
    entries.any(|(_, entry)| matches!(&entry.payload, Payload::Configuration(members) if members.voters() == [id]))
}

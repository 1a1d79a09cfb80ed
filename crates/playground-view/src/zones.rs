//! Describes each zone for the scene: its servers, and whether it is down or cut off. A zone is a group of servers
//! that are close together, and is identified by its index in the configuration.

use playground_model::zones::ZoneView;
use raft_core::NodeId;
use raft_sim::{Server, World};

pub fn zones(world: &World) -> Vec<ZoneView> {
    (0..world.config().zones.list.len())
        .map(|zone| zone_view(world, zone))
        .collect()
}

fn zone_view(world: &World, zone: usize) -> ZoneView {
    let zones = &world.config().zones;
    let initial_servers = || zones.servers_of(zone);
    // Servers that were added later come after the initial ones.
    let newcomers = world.servers_in_zone(zone).skip(initial_servers().count());
    ZoneView {
        name: zones.list[zone].name.clone(),
        first: initial_servers().next().map_or(0, |id| id.0),
        last: initial_servers().last().map_or(0, |id| id.0),
        newcomers: newcomers.map(|id| id.0).collect(),
        is_down: world.servers_in_zone(zone).all(|id| world.node_of(id).is_none()),
        is_cut_off: is_cut_off(world, zone),
    }
}

/// Whether every link that leaves the zone is cut in both directions. A cluster's only zone is never cut off.
fn is_cut_off(world: &World, zone: usize) -> bool {
    let network = world.network();
    let links = outer_links(world, zone);
    let is_cut_both_ways = |(inside, outside)| network.is_cut(inside, outside) && network.is_cut(outside, inside);
    !links.is_empty() && links.into_iter().all(is_cut_both_ways)
}

/// Whether any server's configuration differs from the one that the cluster started with.
pub(super) fn has_other_members(world: &World) -> bool {
    let members = world.config().initial_members();
    world.servers().iter().any(|server| server.configuration() != members)
}

/// The links that leave a zone, each with the zone's server first.
pub fn outer_links(world: &World, zone: usize) -> Vec<(NodeId, NodeId)> {
    let inside: Vec<_> = world.servers_in_zone(zone).collect();
    let outside = world.servers().iter().map(Server::id).filter(|id| !inside.contains(id));
    outside
        .flat_map(|to| inside.iter().map(move |&from| (from, to)))
        .collect()
}

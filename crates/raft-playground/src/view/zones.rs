//! The state of each zone.

use raft_core::NodeId;
use raft_sim::{Server, World};

use crate::model::zones::ZoneView;

pub(crate) fn zones(world: &World) -> Vec<ZoneView> {
    let zones = &world.config().zones;
    let view = |zone: usize| {
        let servers = || zones.servers_of(zone);
        let outer_links = outer_links(world, zone);
        let is_cut =
            |(inside, outside)| world.network().is_cut(inside, outside) && world.network().is_cut(outside, inside);
        ZoneView {
            name: zones.list[zone].name.clone(),
            first: servers().next().map_or(0, |id| id.0),
            last: servers().last().map_or(0, |id| id.0),
            newcomers: world
                .servers_in_zone(zone)
                .skip(servers().count())
                .map(|id| id.0)
                .collect(),
            is_down: world.servers_in_zone(zone).all(|id| world.node_of(id).is_none()),
            is_cut_off: !outer_links.is_empty() && outer_links.into_iter().all(is_cut),
        }
    };
    (0..zones.list.len()).map(view).collect()
}

/// Whether any server's configuration differs from the one that the cluster started with.
pub(super) fn has_other_members(world: &World) -> bool {
    let members = world.config().initial_members();
    world.servers().iter().any(|server| server.configuration() != members)
}

/// The links that leave a zone, each with the zone's server first.
pub(crate) fn outer_links(world: &World, zone: usize) -> Vec<(NodeId, NodeId)> {
    let inside: Vec<_> = world.servers_in_zone(zone).collect();
    let outside = world.servers().iter().map(Server::id).filter(|id| !inside.contains(id));
    outside
        .flat_map(|to| inside.iter().map(move |&from| (from, to)))
        .collect()
}

//! The details of a link between two servers.

use playground_model::details::LinkDetails;
use raft_core::NodeId;
use raft_sim::World;

use crate::links::link;
use crate::links::settings_of;

pub(super) fn link_details(world: &World, a: u64, b: u64) -> Option<LinkDetails> {
    let exists = |id: u64| world.server(NodeId(id)).is_some();
    (a < b && exists(a) && exists(b)).then(|| LinkDetails {
        link: link(world, NodeId(a), NodeId(b)),
        settings: settings_of(world, NodeId(a), NodeId(b)),
    })
}

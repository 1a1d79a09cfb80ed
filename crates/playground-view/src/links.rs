//! The links between servers, and the values of the sliders (`Dial`s) for the network and the disks.

use playground_model::LinkView;
use playground_model::network::{Dial, Setting};
use raft_core::NodeId;
use raft_sim::{Config, DiskConfig, World};

pub(super) fn links(world: &World) -> Vec<LinkView> {
    let ids = world.servers().iter().map(raft_sim::Server::id);
    let pairs = ids
        .clone()
        .flat_map(|a| ids.clone().filter(move |&b| a < b).map(move |b| (a, b)));
    pairs.map(|(a, b)| link(world, a, b)).collect()
}

pub(super) fn link(world: &World, a: NodeId, b: NodeId) -> LinkView {
    let network = world.network();

    // A link has settings of its own if it matches neither the network-wide settings, nor those settings with the
    // latency between the two servers' zones.
    let mut usual = network.all().clone();
    if *network.link(a, b) != usual
        && let Some(us) = world.config().zones.latency_us(a, b)
    {
        usual.latency_us_min = us;
        usual.latency_us_max = us;
    }
    let has_own_settings = |from, to| *network.link(from, to) != usual;
    LinkView {
        a: a.0,
        b: b.0,
        cut_a_to_b: network.is_cut(a, b),
        cut_b_to_a: network.is_cut(b, a),
        has_own_settings: has_own_settings(a, b) || has_own_settings(b, a),
        is_dead: [a, b]
            .into_iter()
            .any(|id| world.server(id).is_none_or(|server| server.node().is_none())),
    }
}

/// The settings shared by all links and disks. If the disks differ, the slowest one is used.
pub fn settings(world: &World) -> Vec<Setting> {
    let network = world.network().all();
    let disk = slowest_disk(world);
    let setting = |dial: Dial| Setting {
        dial,
        value: dial.of(network, &disk),
        back: None,
    };
    Dial::ALL.into_iter().map(setting).collect()
}

pub fn slowest_disk(world: &World) -> DiskConfig {
    let disks = world.servers().iter().map(|server| server.disk().config());
    let slowest = disks.max_by_key(|disk| disk.write_us_max).cloned();
    slowest.unwrap_or_else(|| Config::default().disk)
}

/// The settings of the link from `a` to `b`, each with the opposite direction's value if that differs.
pub(crate) fn settings_of(world: &World, a: NodeId, b: NodeId) -> Vec<Setting> {
    let forward = world.network().link(a, b);
    let backward = world.network().link(b, a);
    let disk = slowest_disk(world);
    let setting = |dial: Dial| {
        let value = dial.of(forward, &disk);
        let back = dial.of(backward, &disk);
        Setting {
            dial,
            value,
            back: (back != value).then_some(back),
        }
    };
    Dial::LINK.into_iter().map(setting).collect()
}

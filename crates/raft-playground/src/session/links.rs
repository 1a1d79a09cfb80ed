//! Translates actions on links into commands of the simulator.

use raft_core::NodeId;
use raft_sim::{Command, Links, NetworkConfig, World};

use crate::model::network::{Dial, cut};
use crate::view::links::slowest_disk;

/// Partitions the servers along a line. Links that are already cut on either side of it stay cut. Returns nothing if
/// all links across the line are cut already.
pub(crate) fn partition_along_line(world: &World, sides: &[bool]) -> Vec<Command> {
    let network = world.network();
    let ids = || world.servers().iter().map(raft_sim::Server::id);
    let side = |NodeId(id): NodeId| sides.get(usize::try_from(id).ok()?.checked_sub(1)?);
    let is_across = |a, b| side(a) != side(b);
    let reaches = |from, to| !is_across(from, to) && !network.is_cut(from, to);
    let cuts_anything = ids().any(|a| ids().any(|b| is_across(a, b) && !network.is_cut(a, b)));
    if !cuts_anything {
        return Vec::new();
    }
    // A server belongs to a group if it is connected to any member, in at least one direction.
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for id in ids() {
        if !groups.iter().any(|group| group.contains(&id)) {
            groups.push(connected(world, id, &|a, b| reaches(a, b) || reaches(b, a)));
        }
    }
    let is_together = |(a, b): &(NodeId, NodeId)| groups.iter().any(|group| group.contains(a) && group.contains(b));
    let cuts: Vec<_> = network
        .cuts()
        .filter(is_together)
        .map(|(from, to)| cut(from, to))
        .collect();
    std::iter::once(Command::Partition { groups }).chain(cuts).collect()
}

/// The servers that are linked with a server, also through others, by ascending number.
pub(super) fn connected(world: &World, server: NodeId, is_linked: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<NodeId> {
    let ids = || world.servers().iter().map(raft_sim::Server::id);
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

/// Cuts the link between two servers in both directions; if it is cut in either direction, heals it.
pub(crate) fn toggle(world: &World, a: NodeId, b: NodeId) -> Vec<Command> {
    let network = world.network();
    let cuts = [(a, b), (b, a)].map(|(from, to)| (from, to, network.is_cut(from, to)));
    if cuts.iter().any(|(.., is_cut)| *is_cut) {
        let cuts = cuts.into_iter().filter(|(.., is_cut)| *is_cut);
        cuts.map(|(from, to, _)| Command::Heal { from, to }).collect()
    } else {
        vec![cut(a, b), cut(b, a)]
    }
}

impl Dial {
    /// The commands that move the slider to a position, for one link in both directions or for all links and disks.
    pub(crate) fn set(self, world: &World, on: Option<(u64, u64)>, stop: usize) -> Vec<Command> {
        let value = self.value(stop);
        let network = world.network();
        let command = |on: Links, link: &NetworkConfig| {
            let (mut link, mut disk) = (link.clone(), slowest_disk(world));
            self.change(value, &mut link, &mut disk);
            match self {
                Dial::LatencyMin | Dial::LatencyMax => Command::SetLatency {
                    on,
                    us_min: link.latency_us_min,
                    us_max: link.latency_us_max,
                },
                Dial::Loss => Command::SetLoss { on, ppm: value },
                Dial::Duplication => Command::SetDuplication { on, ppm: value },
                Dial::Reordering => Command::SetReordering { on, ppm: value },
                Dial::Disk => Command::SetDisk { server: None, disk },
            }
        };
        match on {
            None => vec![command(Links::All, network.all())],
            Some((a, b)) => {
                let directions = [(NodeId(a), NodeId(b)), (NodeId(b), NodeId(a))];
                let command = |(from, to)| command(Links::One { from, to }, network.link(from, to));
                directions.into_iter().map(command).collect()
            }
        }
    }
}

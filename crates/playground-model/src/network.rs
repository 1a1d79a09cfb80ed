//! Preset partitions, and the sliders for latency, faults and disks.
//!
//! Both turn into ordinary simulator commands, so they are included in recordings.

mod dials;

use playground_text::{Text, cluster};
use raft_core::NodeId;
use raft_sim::Command;

use crate::label;

pub use dials::{Dial, Setting};

/// A partition from the menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Preset {
    LeaderAlone,
    /// The leader is in the largest possible minority.
    LeaderInMinority,
    Halves,
    ThreeGroups,
    /// Two sides connected by a single server, so that reachability is not transitive.
    Bridge,
    EachAlone,
    /// The leader receives nothing, but its own messages arrive.
    LeaderDeaf,
}

/// A preset, applied to a cluster of a certain size.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The preset's name, which includes the leader, as in "Leader S1 alone".
    pub name: Text,
    /// For example, `S1 | S2 S3`.
    pub groups: Text,
    pub commands: Vec<Command>,
}

impl Preset {
    /// In the order of the menu.
    pub const ALL: [Preset; 7] = [
        Preset::LeaderAlone,
        Preset::LeaderInMinority,
        Preset::Halves,
        Preset::ThreeGroups,
        Preset::Bridge,
        Preset::EachAlone,
        Preset::LeaderDeaf,
    ];

    /// Applies the preset to a cluster; `None` if there are too few servers. Without a leader, S1 is used instead.
    pub fn plan(self, servers: u64, leader: Option<u64>) -> Option<Plan> {
        if servers < self.servers_min() {
            return None;
        }
        let groups = self.groups(servers, leader.unwrap_or(1));
        let separator = match self {
            Preset::Bridge => " – ",
            Preset::LeaderDeaf => " → ",
            _ => " | ",
        };
        Some(Plan {
            name: self.name(leader),
            groups: label::groups(&groups, separator),
            commands: self.commands(groups),
        })
    }

    /// A bridge and a deaf leader are not partitions, so their links are cut one by one.
    fn commands(self, groups: Vec<Vec<NodeId>>) -> Vec<Command> {
        match (self, &*groups) {
            (Preset::Bridge, [near, _bridge, far]) => {
                let links = near.iter().flat_map(|&a| far.iter().map(move |&b| (a, b)));
                replace_cuts_with(links.flat_map(|(a, b)| [cut(a, b), cut(b, a)]))
            }
            (Preset::LeaderDeaf, [leader, others]) => {
                replace_cuts_with(others.iter().map(|&from| cut(from, leader[0])))
            }
            _ => vec![Command::Partition { groups }],
        }
    }

    fn servers_min(self) -> u64 {
        match self {
            Preset::LeaderAlone | Preset::LeaderDeaf => 2,
            Preset::Halves | Preset::Bridge | Preset::EachAlone => 3,
            Preset::LeaderInMinority | Preset::ThreeGroups => 5,
        }
    }

    fn name(self, leader: Option<u64>) -> Text {
        match self {
            Preset::LeaderAlone => leader.map_or(cluster::server_alone(1), cluster::leader_alone),
            Preset::LeaderInMinority => leader.map_or(cluster::server_in_minority(1), cluster::leader_in_minority),
            Preset::LeaderDeaf => leader.map_or(cluster::server_deaf(1), cluster::leader_deaf),
            Preset::Halves => cluster::halves(),
            Preset::ThreeGroups => cluster::three_groups(),
            Preset::Bridge => cluster::bridge(),
            Preset::EachAlone => cluster::each_alone(),
        }
    }

    /// The groups, each sorted by ID.
    fn groups(self, servers: u64, leader: u64) -> Vec<Vec<NodeId>> {
        let ids: Vec<NodeId> = (1..=servers).map(NodeId).collect();
        // Start at the leader and go around the ring.
        let mut ring = ids.clone();
        ring.rotate_left(((leader - 1) % servers) as usize);
        // The size of the largest minority: 2 of 5 servers, and also 2 of 6.
        let minority = (ids.len() - 1) / 2;

        let groups = match self {
            Preset::LeaderAlone | Preset::LeaderDeaf => vec![&ring[..1], &ring[1..]],
            Preset::LeaderInMinority => vec![&ring[..minority], &ring[minority..]],
            Preset::Bridge => vec![&ring[..minority], &ring[minority..=minority], &ring[minority + 1..]],
            Preset::Halves => ids.chunks(ids.len().div_ceil(2)).collect(),
            Preset::ThreeGroups => ids.chunks(ids.len().div_ceil(3)).collect(),
            Preset::EachAlone => ids.chunks(1).collect(),
        };
        let sorted = |group: &[NodeId]| ids.iter().copied().filter(|id| group.contains(id)).collect();
        groups.into_iter().map(sorted).collect()
    }
}

pub fn cut(from: NodeId, to: NodeId) -> Command {
    Command::Cut { from, to }
}

/// Heals all links first, so that no earlier cuts remain.
fn replace_cuts_with(cuts: impl Iterator<Item = Command>) -> Vec<Command> {
    std::iter::once(Command::HealAll).chain(cuts).collect()
}

/// Partitions the servers by which side of a line they are on. `sides` has one flag per server, starting with S1.
/// Returns `None` if one side is empty.
pub fn partition_of_sides(sides: &[bool]) -> Option<Command> {
    let servers_on = |side: bool| -> Vec<NodeId> {
        let here = (1..).zip(sides).filter(|&(_, &other)| other == side);
        here.map(|(id, _)| NodeId(id)).collect()
    };
    // The first server's side comes first.
    let first = sides.first().copied().unwrap_or(true);
    let groups = vec![servers_on(first), servers_on(!first)];
    groups
        .iter()
        .all(|group| !group.is_empty())
        .then_some(Command::Partition { groups })
}

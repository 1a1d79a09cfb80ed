//! Tracks which servers, disks and links are out of order while a history's events are read, oldest first. This tells
//! whether a leader could have answered a request at each point, without replaying the simulation.

use std::collections::HashSet;

use raft_core::{NodeId, ReadMode};
use raft_sim::{Command, Config, Event, EventKind, Links, Operation};

/// The faults in the cluster that commands have caused.
#[derive(Default)]
pub(super) struct Faults {
    down: HashSet<NodeId>,
    paused: HashSet<NodeId>,
    stalled_disks: HashSet<NodeId>,
    cut: HashSet<Link>,
    /// Whether the whole network's loss rate is 100%.
    loses_all: bool,
    /// The links whose own loss rate is 100%. Unlike cut links, they stay dead when the network is healed.
    dead_links: HashSet<Link>,
}

/// A link in one direction: the sender and the receiver.
type Link = (NodeId, NodeId);

impl Faults {
    /// Records the fault that an event begins or ends. `members` is needed to turn a partition into cut links.
    pub(super) fn update(&mut self, event: &Event, members: &[NodeId]) {
        // The events that use `server` below always have one.
        let server = event.server.unwrap_or_default();
        match &event.kind {
            EventKind::Crashed { .. } => {
                self.down.insert(server);
                self.paused.remove(&server);
            }
            EventKind::Started { .. } => _ = self.down.remove(&server),
            EventKind::Paused => _ = self.paused.insert(server),
            EventKind::Resumed => _ = self.paused.remove(&server),
            EventKind::Commanded(command) => self.apply_command(command, members),
            _ => {}
        }
    }

    fn apply_command(&mut self, command: &Command, members: &[NodeId]) {
        match command {
            Command::StallDisk { server } => _ = self.stalled_disks.insert(*server),
            Command::UnstallDisk { server } => _ = self.stalled_disks.remove(server),
            Command::Cut { from, to } => _ = self.cut.insert((*from, *to)),
            Command::Heal { from, to } => _ = self.cut.remove(&(*from, *to)),
            Command::HealAll => self.cut.clear(),
            Command::Partition { groups } => self.cut = links_cut_by_partition(groups, members),
            // A loss rate for the whole network overrides the links' own rates.
            Command::SetLoss { on: Links::All, ppm } => {
                self.loses_all = *ppm >= Config::PPM_MAX;
                self.dead_links.clear();
            }
            Command::SetLoss {
                on: Links::One { from, to },
                ppm,
            } => {
                if *ppm >= Config::PPM_MAX {
                    self.dead_links.insert((*from, *to));
                } else {
                    self.dead_links.remove(&(*from, *to));
                }
            }
            _ => {}
        }
    }

    /// Whether `server`, as the leader, can answer a request. A local read needs only the server itself, any other read
    /// needs a majority, and a write needs a majority that can store it. No majority is needed if `operation` is
    /// `None`.
    ///
    /// `is_quorum` tells whether the servers that satisfy a predicate form a majority.
    pub(super) fn can_answer(
        &self,
        server: NodeId,
        operation: Option<&Operation>,
        is_quorum: impl Fn(&dyn Fn(NodeId) -> bool) -> bool,
    ) -> bool {
        if !self.is_running(server) || self.loses_all {
            return false;
        }

        let responds = |voter| self.is_running(voter) && self.are_connected(server, voter);
        match operation {
            None => true,
            Some(Operation::Read { mode, .. }) => *mode == ReadMode::Local || is_quorum(&responds),
            Some(Operation::Write(_)) => is_quorum(&|voter| responds(voter) && !self.stalled_disks.contains(&voter)),
        }
    }

    pub(super) fn is_running(&self, server: NodeId) -> bool {
        !self.down.contains(&server) && !self.paused.contains(&server)
    }

    /// Whether the links in both directions work. A server is always connected to itself.
    pub(super) fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        let works = |link: Link| !self.cut.contains(&link) && !self.dead_links.contains(&link);
        one == other || (works((one, other)) && works((other, one)))
    }
}

/// The links between members that share no group. A member that is in no group loses all its links.
fn links_cut_by_partition(groups: &[Vec<NodeId>], members: &[NodeId]) -> HashSet<Link> {
    let mut cut = HashSet::new();
    for &from in members {
        for &to in members {
            let share_group = groups.iter().any(|group| group.contains(&from) && group.contains(&to));
            if from != to && !share_group {
                cut.insert((from, to));
            }
        }
    }
    cut
}

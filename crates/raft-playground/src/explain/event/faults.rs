//! Tracks which servers, disks and links are out of order while a history's events are read, oldest first. This tells
//! whether a leader could have answered a request at each point, without replaying the simulation.

use std::collections::HashSet;

use raft_core::{NodeId, ReadMode};
use raft_sim::{Command, Config, Event, EventKind, Links, Operation};

/// The faults in the cluster that commands have caused.
#[derive(Default)]
pub(super) struct Faults {
    server_faults: HashSet<(NodeId, ServerFault)>,
    /// Links that are cut, by sender and receiver.
    cut: HashSet<(NodeId, NodeId)>,
    /// Whether all messages are lost.
    loses_all: bool,
    /// Links that lose all messages.
    dead_links: HashSet<(NodeId, NodeId)>,
}

/// Why a server does not respond or cannot write.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum ServerFault {
    Down,
    Paused,
    DiskStalled,
}

impl Faults {
    /// Records the fault that an event begins or ends. `members` is needed to turn a partition into cut links.
    pub(super) fn update(&mut self, event: &Event, members: &[NodeId]) {
        let server = event.server.unwrap_or_default();
        match &event.kind {
            EventKind::Crashed { .. } => {
                self.server_faults.insert((server, ServerFault::Down));
                self.server_faults.remove(&(server, ServerFault::Paused));
            }
            EventKind::Started { .. } => _ = self.server_faults.remove(&(server, ServerFault::Down)),
            EventKind::Paused => _ = self.server_faults.insert((server, ServerFault::Paused)),
            EventKind::Resumed => _ = self.server_faults.remove(&(server, ServerFault::Paused)),
            EventKind::Commanded(command) => self.apply_command(command, members),
            _ => {}
        }
    }

    fn apply_command(&mut self, command: &Command, members: &[NodeId]) {
        match command {
            Command::StallDisk { server } => _ = self.server_faults.insert((*server, ServerFault::DiskStalled)),
            Command::UnstallDisk { server } => _ = self.server_faults.remove(&(*server, ServerFault::DiskStalled)),
            Command::Cut { from, to } => _ = self.cut.insert((*from, *to)),
            Command::Heal { from, to } => _ = self.cut.remove(&(*from, *to)),
            Command::HealAll => self.cut.clear(),
            Command::Partition { groups } => {
                let is_together = |a, b| groups.iter().any(|group| group.contains(&a) && group.contains(&b));
                let links = members.iter().flat_map(|&a| members.iter().map(move |&b| (a, b)));
                self.cut = links.filter(|&(a, b)| a != b && !is_together(a, b)).collect();
            }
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
        let has_fault = |id, why| self.server_faults.contains(&(id, why));
        let is_running = |id| !has_fault(id, ServerFault::Down) && !has_fault(id, ServerFault::Paused);
        let is_write = matches!(operation, Some(Operation::Write(_)));
        let is_link_up = |from, to| !self.cut.contains(&(from, to)) && !self.dead_links.contains(&(from, to));
        let is_connected = |id| id == server || (is_link_up(server, id) && is_link_up(id, server));
        let answers = |id| is_running(id) && is_connected(id) && !(is_write && has_fault(id, ServerFault::DiskStalled));

        let can_answer_alone = match operation {
            None => true,
            Some(Operation::Read { mode, .. }) => *mode == ReadMode::Local,
            Some(Operation::Write(_)) => false,
        };
        is_running(server) && !self.loses_all && (can_answer_alone || is_quorum(&answers))
    }
}

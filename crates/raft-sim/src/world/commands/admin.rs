//! An administrator's requests: membership changes and leadership transfers. They reach a node directly, without
//! crossing the network.

use raft_core::{Change, Configuration, Input, NodeId, Refusal};

use crate::world::nodes::leadership;
use crate::{Config, EventId, EventKind, Observer, Server, World, kv};

impl World {
    /// Requests a membership change. Any new servers that it names are created, along with those with lower IDs, so
    /// that there are no gaps. They start with an empty disk and wait for a leader. `receiver` is the server to ask, or
    /// `None` for the leader.
    pub(super) fn change_members(
        &mut self,
        receiver: Option<NodeId>,
        change: &Change,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        let named: Vec<NodeId> = match change {
            Change::AddVoter(id) | Change::AddLearner(id) | Change::Remove(id) => vec![*id],
            Change::Replace(configuration) => configuration.members().collect(),
        };
        if named.iter().any(|id| !(1..=Config::SERVERS_MAX).contains(&id.0)) {
            return;
        }

        // Only a leader can accept the change, so no servers are created for a request to anyone else.
        let asks_leader = match receiver {
            None => self.leader().is_some(),
            Some(id) => self.node_of(id).and_then(leadership).is_some(),
        };
        if asks_leader && !matches!(change, Change::Remove(_)) {
            let highest_id = named.iter().map(|id| id.0).max().unwrap_or(0);
            for id in self.servers.len() as u64 + 1..=highest_id {
                self.add_server(NodeId(id), cause, observer);
            }
        }

        let input = Input::ChangeMembers(change.clone());
        match receiver {
            None => self.call_leader(input, cause, observer),
            Some(id) => self.call_server(id, input, cause, observer),
        }
    }

    /// Creates and starts a server with an empty disk. The current partition applies to it too.
    fn add_server(&mut self, id: NodeId, cause: EventId, observer: &mut dyn Observer) {
        let disk = self.disk_config.clone();
        self.servers.push(Server::new(id, Configuration::default(), disk));
        for other in self.servers.iter().map(Server::id) {
            if self.network.are_partitioned(id, other) {
                self.network.cut(id, other);
                self.network.cut(other, id);
            }
        }
        self.start_server(self.servers.len() - 1, Some(cause), observer);
    }

    /// Passes an administrator's request to the leader.
    pub(super) fn call_leader(&mut self, input: Input<kv::Command>, cause: EventId, observer: &mut dyn Observer) {
        let active = |pos: &usize| self.servers[*pos].is_active();
        match self.leader().and_then(|leader| self.position(leader)).filter(active) {
            Some(pos) => self.call_node(pos, Some(input), cause, observer),
            None => {
                let why = Refusal::NotLeader { leader: None };
                self.emit(Some(cause), None, EventKind::Refused { why }, observer);
            }
        }
    }

    /// Passes an administrator's request to this server.
    pub(super) fn call_server(
        &mut self,
        id: NodeId,
        input: Input<kv::Command>,
        cause: EventId,
        observer: &mut dyn Observer,
    ) {
        if let Some(pos) = self.position(id).filter(|&pos| self.servers[pos].is_active()) {
            self.call_node(pos, Some(input), cause, observer);
        }
    }
}

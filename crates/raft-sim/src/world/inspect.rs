//! Getters for the world's settings, servers, clients and messages in flight.

use raft_core::{Instant, Message, Node, NodeId, Rules, Settings};

use super::World;
use super::nodes::leadership;
use crate::{Client, ClientId, Config, InFlight, Moment, Network, Properties, Server, TraceHash, kv};

/// The history so far.
impl World {
    /// The servers of the zone at this position, including those that have been added to it so far.
    pub fn servers_in_zone(&self, zone: usize) -> impl Iterator<Item = NodeId> {
        let ids = self.servers.iter().map(Server::id);
        ids.filter(move |&id| self.config.zones.zone_of(id) == Some(zone))
    }

    /// The current time.
    #[must_use]
    pub fn now(&self) -> Instant {
        self.now
    }

    /// How many steps have been executed.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// The current moment.
    #[must_use]
    pub fn moment(&self) -> Moment {
        Moment {
            step: self.steps,
            at: self.now,
        }
    }

    /// How many events have happened.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.events
    }

    /// The number of messages sent so far, which is also the ID of the latest one.
    #[must_use]
    pub fn messages(&self) -> u64 {
        self.messages
    }

    /// A hash of all events so far.
    #[must_use]
    pub fn trace_hash(&self) -> TraceHash {
        self.trace_hash
    }

    /// The checked properties; `None` if the world was created [without them](World::without_properties).
    #[must_use]
    pub fn properties(&self) -> Option<&Properties> {
        self.properties.as_ref()
    }
}

/// Settings.
impl World {
    /// The configuration that the cluster started with.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The disk settings for servers that have none of their own.
    #[must_use]
    pub fn disk_config(&self) -> &crate::DiskConfig {
        &self.disk_config
    }

    /// The current settings of all servers that have none of their own.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The current settings of one server.
    #[must_use]
    pub fn settings_of(&self, server: NodeId) -> Settings {
        match self.position(server) {
            Some(pos) => self.settings_at(pos),
            None => (*self.settings).clone(),
        }
    }

    /// The settings of the server at `pos` in `servers`. Even a server with its own settings uses the common rules.
    pub(super) fn settings_at(&self, pos: usize) -> Settings {
        let own = self.servers[pos].settings.as_ref();
        Settings {
            rules: self.settings.rules,
            ..own.map_or(&*self.settings, |own| own).clone()
        }
    }

    /// The rules that are switched on now.
    #[must_use]
    pub fn rules(&self) -> Rules {
        self.settings.rules
    }
}

/// Servers, clients and the network.
impl World {
    /// All servers, sorted by ID.
    #[must_use]
    pub fn servers(&self) -> &[Server] {
        &self.servers
    }

    /// The server with this ID, if there is one.
    #[must_use]
    pub fn server(&self, id: NodeId) -> Option<&Server> {
        self.position(id).map(|pos| &self.servers[pos])
    }

    /// A server's Raft node; `None` if the server is down or does not exist.
    #[must_use]
    pub fn node_of(&self, id: NodeId) -> Option<&Node<kv::Command>> {
        self.server(id)?.node()
    }

    /// The Raft nodes of all running servers, in order of ID.
    pub fn running_nodes(&self) -> impl Iterator<Item = &Node<kv::Command>> {
        self.servers.iter().filter_map(Server::node)
    }

    /// The client with this ID, if it has made a call.
    #[must_use]
    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.iter().find(|client| client.id() == id)
    }

    /// The current leader. If several servers believe that they are the leader, returns the one with the highest term;
    /// the others have been deposed and do not know it yet.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        let nodes = self.running_nodes();
        let leaders = nodes.filter_map(|node| leadership(node).map(|leader| (leader.term, node.id())));
        leaders.max().map(|(_, id)| id)
    }

    /// The messages that a server will send as soon as a write is durable, oldest first.
    pub fn held(&self, id: NodeId) -> impl Iterator<Item = &Message<kv::Command>> {
        let running = self.server(id).and_then(|server| server.running.as_ref());
        let held = running.map_or(&[][..], |running| &running.held);
        held.iter().map(|held| &*held.message)
    }

    /// All clients that have made a call, sorted by ID.
    #[must_use]
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// The network between the servers.
    #[must_use]
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The messages in flight, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.queue.in_flight()
    }
}

//! Queries about the simulated cluster that are shared by several parts of the view and the session.

use playground_model::Role;
use playground_model::members::KnownMembers;
use raft_core::{Configuration, Index, Node, NodeId, Rule, Rules};
use raft_sim::{Client, ClientId, Command, Moment, Operation, Serial, Server, Timeline, World, kv};

use crate::explain::flight;

/// The running leader with the highest term.
pub fn leader_node(world: &World) -> Option<&Node<kv::Command>> {
    world.server(world.leader()?)?.node()
}

/// The leader whose log the others must match. There is none if a later leader has written an entry, even if that one
/// has crashed since: its entries may be committed.
pub(crate) fn authority(world: &World) -> Option<&Node<kv::Command>> {
    let mut last_terms = world.servers().iter().map(|server| server.log().last_position().term);
    leader_node(world).filter(|leader| last_terms.all(|term| term <= leader.current_term()))
}

/// Whether enough of the `members` have the entry of its own term that a leader has at `index`.
pub(crate) fn is_on_quorum(world: &World, leader: NodeId, members: &Configuration, index: Index) -> bool {
    let term = world.node_of(leader).map(Node::current_term);
    members.is_quorum(world.rules(), |id| {
        let log = world.server(id).map(Server::log);
        log.is_some_and(|log| index < log.first_index() || log.term_at(index) == term)
    })
}

/// The number of clients in the automatic workload. The user's clients have higher numbers.
pub fn workload_clients(world: &World) -> u64 {
    world.config().workload.as_ref().map_or(0, |workload| workload.clients)
}

/// Whether the servers' initial logs were given as terms without commands, as in most of the paper's figures.
pub(super) fn shows_only_terms(world: &World) -> bool {
    let config = world.config();
    config.initial_disks.iter().any(|disk| !disk.log.is_empty()) && !config.has_initial_commands()
}

pub fn disabled_rules(rules: Rules) -> impl Iterator<Item = Rule> {
    Rule::ALL.iter().copied().filter(move |&rule| !rules.has(rule))
}

pub(super) fn other_servers(world: &World, id: NodeId) -> impl Iterator<Item = NodeId> {
    world.servers().iter().map(Server::id).filter(move |&other| other != id)
}

/// Whether all of a server's links are cut in both directions. A single server is never isolated.
pub(super) fn is_isolated(world: &World, id: NodeId) -> bool {
    let is_cut = |other| world.network().is_cut(id, other) && world.network().is_cut(other, id);
    world.servers().len() > 1 && other_servers(world, id).all(is_cut)
}

/// The nodes of the servers that are up, including paused ones.
pub fn running_nodes(world: &World) -> impl Iterator<Item = &Node<kv::Command>> + Clone {
    world.servers().iter().filter_map(Server::node)
}

/// The configuration from which to follow the membership changes in a server's log: the initial one if the log is
/// complete, or the snapshot's if the log has been compacted.
pub(crate) fn known_members(world: &World, server: &Server) -> KnownMembers {
    let snapshot = server.node().map_or(&*server.disk().stable().snapshot, Node::snapshot);
    match server.log().base().index {
        index @ Index(0) => KnownMembers {
            index,
            configuration: world.config().initial_members(),
        },
        _ => KnownMembers {
            index: snapshot.last.index,
            configuration: snapshot.configuration.clone(),
        },
    }
}

/// Whether a server is down after a planned stop.
pub(crate) fn is_stopped(world: &World, server: NodeId) -> bool {
    world
        .server(server)
        .is_some_and(|server| flight::role(server) == Role::Stopped)
}

/// Whether a server exists and has crashed or stopped.
pub fn is_down(world: &World, server: NodeId) -> bool {
    world.server(server).is_some_and(|server| server.node().is_none())
}

pub fn down_servers(world: &World) -> impl Iterator<Item = NodeId> {
    world
        .servers()
        .iter()
        .filter(|server| server.node().is_none())
        .map(Server::id)
}

pub fn has_cuts(world: &World) -> bool {
    world.network().cuts().next().is_some()
}

/// The recorded commands that have run before the cursor.
pub fn past_commands(timeline: &Timeline) -> &[(Moment, Command)] {
    let commands = &timeline.recording().commands;
    &commands[..commands.partition_point(|(moment, _)| moment.step < timeline.world().steps())]
}

/// The clients that belong to the user rather than to the automatic workload.
pub(crate) fn own_clients(timeline: &Timeline) -> impl Iterator<Item = &Client> {
    let clients = timeline.world().clients().iter();
    clients.filter(|client| timeline.is_own(client.id()))
}

/// A write that a command has asked one of the user's clients to make.
pub(crate) struct RecordedWrite<'a> {
    /// The command's position in the recording.
    pub(crate) position: usize,
    pub(crate) moment: Moment,
    pub(crate) client: ClientId,
    pub(crate) serial: Serial,
    /// The server to ask first, if the command names one.
    pub(crate) to: Option<NodeId>,
    pub(crate) write: &'a kv::Write,
}

/// The writes that one of the [`own_clients`] has started before the cursor, newest first.
pub(crate) fn started_writes<'a>(
    timeline: &'a Timeline,
    client: &'a Client,
) -> impl Iterator<Item = RecordedWrite<'a>> {
    let commands = past_commands(timeline).iter().enumerate().rev();
    let requests = commands.filter_map(|(position, (moment, command))| match command {
        Command::Ask {
            client: asked,
            to,
            operation,
        } if *asked == client.id() => Some((position, *moment, *to, operation)),
        _ => None,
    });

    // Commands carry no serial numbers, but a client numbers its reads and writes in the order in which it got them.
    let serials = (1..=client.serial().0).rev().map(Serial);
    let started = serials.zip(requests.skip(client.queued()));
    started.filter_map(|(serial, (position, moment, to, operation))| match operation {
        Operation::Write(write) => Some(RecordedWrite {
            position,
            moment,
            client: client.id(),
            serial,
            to,
            write,
        }),
        Operation::Read { .. } => None,
    })
}

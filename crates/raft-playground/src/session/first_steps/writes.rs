//! Follows the user's own writes, as opposed to the workload's and the opening's.

use raft_core::{Index, Node, NodeId, Payload, Term};
use raft_sim::{ClientId, Command, Moment, Serial, Server, Timeline, World, kv};

use crate::model::first_steps::Stage;
use crate::session::majority::{leader_in_minority, leader_of_majority};
use crate::session::opening;
use crate::session::requests::{commands_before_cursor, written};
use crate::view::queries::workload_clients;

/// A write in the log of a leader without a majority, at the moment when the network heals.
#[derive(Clone, Copy, Debug)]
pub(super) struct UncommittedWrite {
    healed_at: Moment,
    leader: NodeId,
    index: Index,
    term: Term,
    client: ClientId,
    serial: Serial,
}

impl UncommittedWrite {
    /// The last such write at the cursor.
    pub(super) fn find(timeline: &Timeline) -> Option<UncommittedWrite> {
        let leader = leader_in_minority(timeline.world())?;
        let (index, command) = uncommitted_writes(timeline.world(), leader).last()?;
        Some(UncommittedWrite {
            healed_at: timeline.moment(),
            leader: leader.id(),
            index,
            term: leader.current_term(),
            client: command.client,
            serial: command.serial,
        })
    }

    /// What has happened to the write since the network healed. `None` unless it is known to be overwritten.
    pub(super) fn fate(self, timeline: &Timeline) -> Option<Stage> {
        let world = timeline.world();
        let running = |server: NodeId| world.server(server).filter(|server| server.node().is_some());
        let (old_log, new) = (running(self.leader)?.log(), running(world.leader()?)?);
        let is_overwritten = self.index >= old_log.first_index() && old_log.term_at(self.index) != Some(self.term);
        if timeline.moment() < self.healed_at || !is_overwritten {
            return None;
        }
        let mut sessions = new.state().into_iter().flat_map(|state| state.sessions().iter());
        if sessions.any(|(client, serial, _)| client == self.client && serial >= self.serial) {
            Some(Stage::WrittenAgain(self.leader.0))
        } else {
            Some(Stage::Overwritten(self.leader.0))
        }
    }
}

/// Whether a server has applied one of the user's writes.
pub(super) fn has_written(timeline: &Timeline) -> bool {
    user_commands(timeline).filter_map(written).any(|(key, value)| {
        let mut states = timeline.world().servers().iter().filter_map(Server::state);
        states.any(|state| state.get(key).is_some_and(|stored| **stored == *value))
    })
}

/// Whether the user is waiting for a write. A write to a deposed leader does not count, because it belongs to the step
/// that cut that leader off.
pub(super) fn is_write_pending(timeline: &Timeline) -> bool {
    let world = timeline.world();
    let is_pending = |server| has_pending_request(world, server);
    user_commands(timeline).next().is_some()
        && match leader_of_majority(world) {
            Some(leader) => is_pending(leader.id()),
            None => world.servers().iter().map(Server::id).any(is_pending),
        }
}

/// Whether one of the user's clients is waiting for this server's answer.
pub(super) fn has_pending_request(world: &World, server: NodeId) -> bool {
    let workload = workload_clients(world);
    let mut own = world.clients().iter().filter(|client| client.id().0 > workload);
    own.any(|client| client.call().is_some_and(|call| call.asked == server))
}

/// The user's writes in a leader's current term.
pub(super) fn user_writes<'a>(
    world: &World,
    leader: &'a Node<kv::Command>,
) -> impl Iterator<Item = (Index, &'a kv::Command)> + use<'a> {
    let term = leader.current_term();
    let entries = leader.log().iter_from(leader.log().first_index());
    let workload = workload_clients(world);
    entries.filter_map(move |(index, entry)| match &entry.payload {
        Payload::Command(command) if entry.term == term && command.client.0 > workload => Some((index, command)),
        _ => None,
    })
}

pub(super) fn uncommitted_writes<'a>(
    world: &World,
    leader: &'a Node<kv::Command>,
) -> impl Iterator<Item = (Index, &'a kv::Command)> + use<'a> {
    let committed = leader.commit_index();
    user_writes(world, leader).filter(move |&(index, _)| index > committed)
}

fn user_commands(timeline: &Timeline) -> impl Iterator<Item = &Command> {
    commands_before_cursor(timeline).skip(opening::given_commands(timeline.recording()))
}

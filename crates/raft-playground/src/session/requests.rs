//! The writes and reads of the user's clients: which client sends them, and with which key and value.
//!
//! All of this is derived from the commands before the cursor, so undo and seeking need no special handling.

use raft_core::{NodeId, ReadMode};
use raft_sim::{ClientId, Command, Config, Operation, Server, Timeline, kv};

use crate::view::queries::workload_clients;

/// The write button uses these keys in turn.
const KEYS: [&str; 3] = ["x", "y", "z"];
const USER_CLIENTS_MAX: u64 = 3;
/// The first key that the automatic workload writes.
const WORKLOAD_KEY: &str = "a";

/// Builds the requests that the user can make at a timeline's cursor. They go to the leader if there is one;
/// [`Command::to`] chooses another server.
pub(crate) struct Requests<'a> {
    timeline: &'a Timeline,
}

impl<'a> Requests<'a> {
    pub(crate) fn new(timeline: &'a Timeline) -> Requests<'a> {
        Requests { timeline }
    }

    pub(crate) fn write(&self, key: &str, value: &str) -> Command {
        self.to_leader(Command::put(self.client(), key, value))
    }

    pub(crate) fn write_next(&self) -> Command {
        let (key, value) = self.next_write();
        self.write(&key, &value)
    }

    pub(crate) fn read_next(&self) -> Command {
        let has_leases = self.timeline.world().settings().lease_drift_ppm_max.is_some();
        let mode = if has_leases {
            ReadMode::Lease
        } else {
            ReadMode::ReadIndex
        };
        self.to_leader(Command::read(self.client(), self.next_read(), mode))
    }

    /// Reads the most recently written key that has a value on this server.
    pub(crate) fn read_from(&self, server: NodeId, mode: ReadMode) -> Command {
        let state = self.timeline.world().server(server).and_then(Server::state);
        let has_value = |key: &&str| state.is_some_and(|state| state.get(key).is_some());
        let any_key = || state?.iter().next().map(|(key, _)| &**key);
        let key = self.written_keys().filter(has_value).last().or_else(any_key);
        Command::read(self.client(), key.map_or_else(|| self.next_read(), str::to_owned), mode).to(server)
    }

    /// The key and the value that the write button writes next.
    pub(crate) fn next_write(&self) -> (String, String) {
        let writes = self.written_keys().count();
        (KEYS[writes % KEYS.len()].to_owned(), (writes + 1).to_string())
    }

    /// The key that the read button reads next: the one that the user wrote last, or else one that the workload writes.
    pub(crate) fn next_read(&self) -> String {
        let has_workload = self.timeline.world().config().workload.is_some();
        let fallback = if has_workload { WORKLOAD_KEY } else { KEYS[0] };
        self.written_keys().last().unwrap_or(fallback).to_owned()
    }

    /// The first of the user's clients that is not waiting for an answer, so that the user can write to both sides of a
    /// partition. If all are waiting, the request joins the shortest queue.
    fn client(&self) -> ClientId {
        let world = self.timeline.world();
        let workload = workload_clients(world);
        let first = (workload + 1).min(Config::CLIENTS_MAX);
        let last = (workload + USER_CLIENTS_MAX).min(Config::CLIENTS_MAX);
        let waiting = |id: &u64| {
            let client = world.clients().iter().find(|client| client.id().0 == *id);
            client.map_or(0, |client| client.queued() + usize::from(client.call().is_some()))
        };
        ClientId((first..=last).min_by_key(waiting).unwrap_or(first))
    }

    fn to_leader(&self, request: Command) -> Command {
        match self.timeline.world().leader() {
            Some(leader) => request.to(leader),
            None => request,
        }
    }

    fn written_keys(&self) -> impl Iterator<Item = &'a str> {
        commands_before_cursor(self.timeline)
            .filter_map(written)
            .map(|(key, _)| key)
    }
}

/// The key and the value, if the command writes one.
pub(crate) fn written(command: &Command) -> Option<(&str, &str)> {
    match command {
        Command::Ask {
            operation: Operation::Write(kv::Write::Put { key, value } | kv::Write::CompareAndSet { key, value, .. }),
            ..
        } => Some((key, value)),
        _ => None,
    }
}

pub(crate) fn commands_before_cursor(timeline: &Timeline) -> impl Iterator<Item = &Command> {
    let steps = timeline.world().steps();
    let commands = timeline.recording().commands.iter();
    commands
        .take_while(move |(moment, _)| moment.step < steps)
        .map(|(_, command)| command)
}

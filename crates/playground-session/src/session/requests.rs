//! The writes and reads of the user's clients: which client sends them, and with which key and value.
//!
//! All of this is derived from the commands before the cursor, so undo and seeking need no special handling.

use playground_view::queries::{past_commands, workload_clients};
use raft_core::{NodeId, ReadMode};
use raft_sim::{ClientId, Command, Config, Operation, Server, Timeline, kv};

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
        self.to_leader(Command::put(self.least_busy_client(), key, value))
    }

    /// The write button's request.
    pub(crate) fn write_next(&self) -> Command {
        let (key, value) = self.next_write();
        self.write(&key, &value)
    }

    /// The read button's request.
    pub(crate) fn read_next(&self) -> Command {
        self.read(&self.next_read(), None, false)
    }

    /// A read that is not local uses the leader's lease if leases are enabled, and ReadIndex otherwise.
    pub(crate) fn read(&self, key: &str, server: Option<NodeId>, is_local: bool) -> Command {
        let has_leases = self.timeline.world().settings().lease_drift_ppm_max.is_some();
        let mode = if is_local {
            ReadMode::Local
        } else if has_leases {
            ReadMode::Lease
        } else {
            ReadMode::ReadIndex
        };
        let read = Command::read(self.least_busy_client(), key, mode);
        match server {
            Some(server) => read.to(server),
            None => self.to_leader(read),
        }
    }

    /// Reads from a given server, if possible a key for which that server has a value.
    pub(crate) fn read_from(&self, server: NodeId, mode: ReadMode) -> Command {
        let key = self.key_stored_on(server).unwrap_or_else(|| self.next_read());
        Command::read(self.least_busy_client(), key, mode).to(server)
    }

    /// Of the keys in a server's state machine, the one that the user wrote last, or else the first.
    fn key_stored_on(&self, server: NodeId) -> Option<String> {
        let state = self.timeline.world().server(server).and_then(Server::state)?;
        if let Some(key) = self.written_keys().rfind(|key| state.get(key).is_some()) {
            return Some(key.to_owned());
        }
        let (first_key, _) = state.iter().next()?;
        Some(first_key.to_string())
    }

    /// The key and the value that the write button writes next: x=1, y=2, z=3, x=4, and so on.
    pub(crate) fn next_write(&self) -> (String, String) {
        let writes = self.written_keys().count();
        (KEYS[writes % KEYS.len()].to_owned(), (writes + 1).to_string())
    }

    /// The key that the read button reads next: the one that the user wrote last, or else one that the workload writes.
    pub(crate) fn next_read(&self) -> String {
        let has_workload = self.timeline.world().config().workload.is_some();
        let fallback = if has_workload { WORKLOAD_KEY } else { KEYS[0] };
        self.written_keys().next_back().unwrap_or(fallback).to_owned()
    }

    /// The first of the user's clients that is not waiting for an answer, so that the user can write to both sides of a
    /// partition. If all are waiting, the request joins the shortest queue.
    fn least_busy_client(&self) -> ClientId {
        // The user's clients are numbered after the automatic workload's.
        let workload = workload_clients(self.timeline.world());
        let first = (workload + 1).min(Config::CLIENTS_MAX);
        let last = (workload + USER_CLIENTS_MAX).min(Config::CLIENTS_MAX);
        let least_busy = (first..=last).min_by_key(|&id| self.unanswered_requests(ClientId(id)));
        ClientId(least_busy.unwrap_or(first))
    }

    /// Counts the request that a client has sent and those queued behind it.
    fn unanswered_requests(&self, id: ClientId) -> usize {
        match self.timeline.world().client(id) {
            Some(client) => client.queued() + usize::from(client.call().is_some()),
            // A client does not exist until its first request.
            None => 0,
        }
    }

    fn to_leader(&self, request: Command) -> Command {
        match self.timeline.world().leader() {
            Some(leader) => request.to(leader),
            None => request,
        }
    }

    /// The key of each write before the cursor, oldest first.
    fn written_keys(&self) -> impl DoubleEndedIterator<Item = &'a str> {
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

pub(crate) fn commands_before_cursor(timeline: &Timeline) -> impl DoubleEndedIterator<Item = &Command> {
    past_commands(timeline).iter().map(|(_, command)| command)
}

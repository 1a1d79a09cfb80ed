//! Actions that change the cluster: each becomes a command of the simulator, recorded at the cursor.

use raft_core::{NodeId, ReadMode};
use raft_sim::{ClientId, Command, Config, Operation, Server, kv};

use super::Session;
use crate::model::Selection;
use crate::model::network::Preset;
use crate::view::queries::{disabled_rules, workload_clients};

/// The write button uses these keys in turn.
const KEYS: [&str; 3] = ["x", "y", "z"];
/// How many clients send the requests of the user.
const USER_CLIENTS_MAX: u64 = 3;
/// The first key that the automatic workload writes.
const WORKLOAD_KEY: &str = "a";

impl Session {
    /// A click on a server.
    pub(super) fn toggle(&mut self, server: u64) {
        let id = NodeId(server);
        let command = match self.is_up(id) {
            true => Command::Crash { server: id },
            false => Command::Restart { server: id },
        };
        match self.only_move_instead_of(&command, server) {
            Some(action) => self.dispatch(action),
            None => self.command(command),
        }
    }

    pub(super) fn write_next(&mut self) {
        let (key, value) = self.next_write();
        self.write(self.world().leader(), &key, &value);
    }

    pub(super) fn write_next_to(&mut self, server: u64) {
        let (key, value) = self.next_write();
        self.write(Some(NodeId(server)), &key, &value);
    }

    /// If the details panel is following a write, it switches to this one.
    pub(super) fn write(&mut self, to: Option<NodeId>, key: &str, value: &str) {
        if to.is_some_and(|server| !self.exists(server.0)) {
            return;
        }
        if matches!(self.selected.current, Selection::Write { .. }) {
            self.selected.current = Selection::LatestWrite;
        }
        let write = Command::put(self.user_client(), key, value);
        self.record(match to {
            Some(server) => write.to(server),
            None => write,
        });
    }

    pub(super) fn read_next(&mut self) {
        let has_leases = self.world().settings().lease_drift_ppm_max.is_some();
        let mode = if has_leases {
            ReadMode::Lease
        } else {
            ReadMode::ReadIndex
        };
        let read = Command::read(self.user_client(), self.next_read(), mode);
        self.record(match self.world().leader() {
            Some(leader) => read.to(leader),
            None => read,
        });
    }

    pub(super) fn read_from(&mut self, server: u64, mode: ReadMode) {
        let read = Command::read(self.user_client(), self.next_read_from(NodeId(server)), mode);
        self.command(read.to(NodeId(server)));
    }

    /// The key to read from a server: the most recently written key that has a value there.
    fn next_read_from(&self, server: NodeId) -> String {
        let state = self.world().server(server).and_then(Server::state);
        let has_value = |key: &&str| state.is_some_and(|state| state.get(key).is_some());
        let written: Vec<&str> = self.commands_before_cursor().filter_map(written_key).collect();
        let first = || state?.iter().next().map(|(key, _)| &**key);
        let key = written.into_iter().rev().find(has_value).or_else(first);
        key.map_or_else(|| self.next_read(), str::to_owned)
    }

    pub(super) fn partition(&mut self, preset: Preset) {
        let (servers, leader) = (self.world().servers().len(), self.world().leader());
        let leader = leader.map(|leader| leader.0);
        let plan = preset.plan(servers as u64, leader);
        self.commands(plan.map(|plan| plan.commands).unwrap_or_default());
    }

    pub(super) fn switch_all_rules_on(&mut self) {
        let off = disabled_rules(self.world().rules());
        self.commands(off.map(|rule| Command::SetRule { rule, on: true }).collect());
    }

    pub(super) fn commands(&mut self, commands: Vec<Command>) {
        // All of them, or none.
        if self.permits(&commands) {
            commands.into_iter().for_each(|command| self.command(command));
        }
    }

    /// Records a command unless it is impossible, for example because it names a server or a message that does not
    /// exist.
    pub(super) fn command(&mut self, command: Command) {
        let is_possible = match &command {
            Command::Crash { server } | Command::Pause { server } | Command::TimeOut { server } => self.is_up(*server),
            Command::Restart { server } => self.exists(server.0) && !self.is_up(*server),
            Command::HealAll => self.world().network().cuts().next().is_some(),
            Command::SetRule { rule, on } => self.world().rules().has(*rule) != *on,
            Command::Drop { message } | Command::Delay { message, .. } | Command::Duplicate { message } => {
                self.world().in_flight().any(|in_flight| in_flight.id == *message)
            }
            other => other.server().is_none_or(|server| self.exists(server.0)),
        };
        if is_possible {
            let is_timeout = matches!(command, Command::TimeOut { .. });
            // The timer is due right now. Fire it if the session is paused, so that the user sees the result, or if a
            // question about the result may follow.
            let shows_result = is_timeout && (!self.playback.is_playing() || self.questions.are_on());
            if self.record(command) && shows_result && self.timeline.next_step_at() == Some(self.world().now()) {
                self.step_and_check();
            }
        }
    }

    /// Records a command at the cursor, and returns whether the open puzzle allows it. In the past, this begins a new
    /// branch.
    fn record(&mut self, command: Command) -> bool {
        if !self.permits(std::slice::from_ref(&command)) {
            return false;
        }
        self.interrupt_opening();
        self.history_changed();
        self.narration.narrator.forget_future(&self.timeline);
        self.forget_future_events();
        self.before_command(&command);
        self.record_change(command);
        self.narration.narrator.update(&self.timeline);
        true
    }

    /// The user's client for the next request: the first one that does not wait for an answer. This lets the user write
    /// to both sides of a partition. If all wait, the request waits, too.
    pub(super) fn user_client(&self) -> ClientId {
        let workload = workload_clients(self.world());
        let first = (workload + 1).min(Config::CLIENTS_MAX);
        let last = (workload + USER_CLIENTS_MAX).min(Config::CLIENTS_MAX);
        let waiting = |id: &u64| {
            let client = self.world().clients().iter().find(|client| client.id().0 == *id);
            client.map_or(0, |client| client.queued() + usize::from(client.call().is_some()))
        };
        ClientId((first..=last).min_by_key(waiting).unwrap_or(first))
    }

    /// The key and the value that the write button writes next, derived from the writes before the cursor.
    pub(super) fn next_write(&self) -> (String, String) {
        let writes = self.commands_before_cursor().filter_map(written_key).count();
        (KEYS[writes % KEYS.len()].to_owned(), (writes + 1).to_string())
    }

    /// The key that the read button reads next: the one that the user wrote last, or else one that the workload writes.
    pub(super) fn next_read(&self) -> String {
        let has_workload = self.world().config().workload.is_some();
        let last = self.commands_before_cursor().filter_map(written_key).last();
        last.unwrap_or(if has_workload { WORKLOAD_KEY } else { KEYS[0] })
            .to_owned()
    }

    pub(super) fn last_command(&self) -> Option<&Command> {
        self.commands_before_cursor().last()
    }

    pub(super) fn commands_before_cursor(&self) -> impl Iterator<Item = &Command> {
        let steps = self.world().steps();
        let commands = self.timeline.recording().commands.iter();
        commands
            .take_while(move |(moment, _)| moment.step < steps)
            .map(|(_, command)| command)
    }

    pub(super) fn exists(&self, server: u64) -> bool {
        self.world().server(NodeId(server)).is_some()
    }

    fn is_up(&self, server: NodeId) -> bool {
        let server = self.world().server(server);
        server.is_some_and(|server| server.node().is_some())
    }
}

fn written_key(command: &Command) -> Option<&str> {
    match command {
        Command::Ask {
            operation: Operation::Write(kv::Write::Put { key, .. } | kv::Write::CompareAndSet { key, .. }),
            ..
        } => Some(key),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use raft_core::NodeId;
    use raft_sim::Command;

    use crate::model::Role;
    use crate::session::{Action, Session};

    #[test]
    fn a_forced_timeout_starts_an_election_at_once() {
        let mut session = Session::new(7);
        for server in [1, 3] {
            let server = NodeId(server);
            session.update(Action::Do(Command::TimeOut { server }));
            let role = session.scene().servers[server.0 as usize - 1].role;
            assert_eq!(role, Role::Candidate, "S{}", server.0);
        }
    }
}

//! Checks that every snapshot, and the configuration that each server uses, agree with the log (§6, §7).
//!
//! A snapshot must name the configuration of the committed log at its last entry. A server must use the last
//! configuration in its log, or else that of its snapshot. Only a server that has joined later may know no members, and
//! only until it has a snapshot or a configuration entry.

use raft_core::{Configuration, Entry, Index, Payload, Reason};
use raft_sim::{Event, EventKind, NodeId, Server, World, kv};

/// A server whose members contradict the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WrongMembers {
    InSnapshot,
    InForce,
}

impl WrongMembers {
    /// The problem as a clause of a sentence.
    pub fn describe(self) -> &'static str {
        match self {
            WrongMembers::InSnapshot => "a snapshot did not name the members at its index",
            WrongMembers::InForce => "a server did not use the latest configuration in its log",
        }
    }
}

/// Observes a world, and checks the servers whose members may have changed.
#[derive(Clone, Debug, Default)]
pub struct MembersChecker {
    /// The servers to check next.
    changed: Vec<NodeId>,
    /// The committed configuration entries, oldest first.
    committed: Vec<(Index, Configuration)>,
    /// The last committed entry that `search_committed` has read.
    searched_up_to: Index,
}

impl MembersChecker {
    /// Records an event.
    pub fn record(&mut self, event: &Event) {
        let may_change_members = matches!(
            event.kind,
            EventKind::Started { .. }
                | EventKind::Because(
                    Reason::Compacted { .. }
                        | Reason::SnapshotInstalled { .. }
                        | Reason::ConfigurationInForce { .. }
                        | Reason::Elected { .. }
                        | Reason::LeaderHeard { .. }
                        | Reason::EntriesAccepted { truncated: 1.., .. }
                )
        );
        if may_change_members {
            self.changed.extend(event.server);
        }
    }

    /// Checks the world after a step or a command.
    ///
    /// # Errors
    ///
    /// What contradicts the log.
    pub fn check(&mut self, world: &World) -> Result<(), WrongMembers> {
        while let Some(id) = self.changed.pop() {
            self.search_committed(world);
            if let Some(server) = world.server(id) {
                self.check_server(server, world)?;
            }
        }
        Ok(())
    }

    fn check_server(&self, server: &Server, world: &World) -> Result<(), WrongMembers> {
        let Some(node) = server.node() else { return Ok(()) };
        for snapshot in [node.snapshot(), &server.disk().stable().snapshot] {
            let index = snapshot.last.index;
            // A server that was added later may start with an empty snapshot that names no members.
            let is_newcomer = index == Index(0) && server.id().0 > world.config().servers;
            let is_right = match self.committed.iter().rfind(|(at, _)| *at <= index) {
                Some((_, configuration)) => snapshot.configuration == *configuration,
                None if is_newcomer && snapshot.configuration == Configuration::default() => true,
                None => snapshot.configuration == world.config().initial_members(),
            };
            if !is_right {
                return Err(WrongMembers::InSnapshot);
            }
        }

        let entries = node.log().iter_from(node.snapshot().last.index.next());
        let latest = entries.filter_map(|(_, entry)| configuration_in(entry)).last();
        if node.configuration() != latest.unwrap_or(&node.snapshot().configuration) {
            return Err(WrongMembers::InForce);
        }
        Ok(())
    }

    fn search_committed(&mut self, world: &World) {
        let committed = world.properties().expect("the world checks its properties").committed();
        for (index, entry) in committed.iter_from(self.searched_up_to.next()) {
            if let Some(configuration) = configuration_in(entry) {
                self.committed.push((index, configuration.clone()));
            }
            self.searched_up_to = index;
        }
    }
}

fn configuration_in(entry: &Entry<kv::Command>) -> Option<&Configuration> {
    match &entry.payload {
        Payload::Configuration(configuration) => Some(configuration),
        Payload::NoOp | Payload::Command(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use raft_core::{Change, Rule, Rules};
    use raft_sim::{Command, Config, Instant};

    use super::*;

    /// Runs a cluster of three that adds a server, and in which every server compacts after each entry.
    fn check(rules: Rules, prepare: impl Fn(&mut MembersChecker)) -> Result<(), WrongMembers> {
        let mut config = Config {
            servers: 3,
            snapshot_every: Some(1),
            ..Config::default()
        };
        config.raft.rules = rules;
        let mut world = World::new(config, 1);
        let mut checker = MembersChecker::default();
        prepare(&mut checker);

        // Run for two seconds, and request the change once, after the first second.
        let mut change = Some(Change::AddVoter(NodeId(4)));
        while world.now() < Instant(2_000_000) {
            let mut events = Vec::new();
            match change.take_if(|_| world.now() > Instant(1_000_000)) {
                Some(change) => world.command(&Command::ChangeMembers { change }, &mut events),
                None => assert!(world.step(&mut events)),
            }
            events.iter().for_each(|event| checker.record(event));
            checker.check(&world)?;
        }
        assert_eq!(checker.committed.len(), 1, "the change was committed");
        Ok(())
    }

    #[test]
    fn a_growing_cluster_agrees_with_its_log() {
        assert_eq!(check(Rules::ALL, |_| ()), Ok(()));
    }

    #[test]
    fn a_configuration_that_is_used_too_late_is_reported() {
        let rules = Rules::ALL.without(Rule::ConfigurationWhenAppended);
        assert_eq!(check(rules, |_| ()), Err(WrongMembers::InForce));
    }

    #[test]
    fn a_snapshot_with_other_members_is_reported() {
        let other = |checker: &mut MembersChecker| checker.committed.push((Index(1), Configuration::new([NodeId(1)])));
        assert_eq!(check(Rules::ALL, other), Err(WrongMembers::InSnapshot));
    }
}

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
    /// The server's snapshot, in memory or on disk, has the wrong configuration.
    InSnapshot,
    /// The server uses a configuration other than its latest one.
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
    /// The last committed entry that `collect_committed_configurations` has read.
    collected_up_to: Index,
}

impl MembersChecker {
    /// Queues the event's server for the next [`check`](Self::check), if the event may have changed its members.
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
            self.collect_committed_configurations(world);
            if let Some(server) = world.server(id) {
                self.check_server(server, world)?;
            }
        }
        Ok(())
    }

    fn check_server(&self, server: &Server, world: &World) -> Result<(), WrongMembers> {
        let Some(node) = server.node() else { return Ok(()) };

        // The snapshot on disk can be older than the one in memory, so check both.
        for snapshot in [node.snapshot(), &server.disk().stable().snapshot] {
            if !self.is_valid_in_snapshot(&snapshot.configuration, snapshot.last.index, server.id(), world) {
                return Err(WrongMembers::InSnapshot);
            }
        }

        // A configuration takes effect as soon as it is appended, whether or not it is committed.
        let entries = node.log().iter_from(node.snapshot().last.index.next());
        let latest = entries.filter_map(|(_, entry)| configuration_in(entry)).last();
        if node.configuration() != latest.unwrap_or(&node.snapshot().configuration) {
            return Err(WrongMembers::InForce);
        }
        Ok(())
    }

    /// Whether a server's snapshot up to `last_index` may have this configuration.
    fn is_valid_in_snapshot(
        &self,
        configuration: &Configuration,
        last_index: Index,
        server: NodeId,
        world: &World,
    ) -> bool {
        if let Some((_, committed)) = self.committed.iter().rfind(|(index, _)| *index <= last_index) {
            return configuration == committed;
        }

        // The snapshot covers no configuration entry, so it must name the initial members. Only a server that was added
        // later may start with an empty snapshot that names nobody.
        let was_added_later = server.0 > world.config().servers;
        if was_added_later && last_index == Index(0) && *configuration == Configuration::default() {
            return true;
        }
        *configuration == world.config().initial_members()
    }

    /// Adds the configuration entries that have been committed since the last call to `self.committed`.
    fn collect_committed_configurations(&mut self, world: &World) {
        let committed = world.properties().expect("the world checks its properties").committed();
        for (index, entry) in committed.iter_from(self.collected_up_to.next()) {
            if let Some(configuration) = configuration_in(entry) {
                self.committed.push((index, configuration.clone()));
            }
            self.collected_up_to = index;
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
    fn check(rules: Rules, mut checker: MembersChecker) -> Result<(), WrongMembers> {
        let mut config = Config {
            servers: 3,
            snapshot_every: Some(1),
            ..Config::default()
        };
        config.raft.rules = rules;
        let mut world = World::new(config, 1);

        // Run for two seconds, and request the change once, after the first second.
        let mut change = Some(Change::AddVoter(NodeId(4)));
        while world.now() < Instant(2_000_000) {
            let mut events = Vec::new();
            if world.now() > Instant(1_000_000)
                && let Some(change) = change.take()
            {
                world.command(&Command::ChangeMembers { change }, &mut events);
            } else {
                assert!(world.step(&mut events));
            }
            events.iter().for_each(|event| checker.record(event));
            checker.check(&world)?;
        }
        assert_eq!(checker.committed.len(), 1, "the change was committed");
        Ok(())
    }

    #[test]
    fn a_growing_cluster_agrees_with_its_log() {
        assert_eq!(check(Rules::ALL, MembersChecker::default()), Ok(()));
    }

    #[test]
    fn a_configuration_that_is_used_too_late_is_reported() {
        let rules = Rules::ALL.without(Rule::ConfigurationWhenAppended);
        assert_eq!(check(rules, MembersChecker::default()), Err(WrongMembers::InForce));
    }

    #[test]
    fn a_snapshot_with_other_members_is_reported() {
        // Make the checker believe that entry 1 left S1 as the only member, which the real snapshots contradict.
        let misled = MembersChecker {
            committed: vec![(Index(1), Configuration::new([NodeId(1)]))],
            ..MembersChecker::default()
        };
        assert_eq!(check(Rules::ALL, misled), Err(WrongMembers::InSnapshot));
    }
}

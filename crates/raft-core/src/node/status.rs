//! The getters through which a host, a test or a user interface inspects a node.

use super::{ConfigurationEntry, Node};
use crate::role::{Candidate, Leader, Role};
use crate::{Configuration, Index, Log, NodeId, Position, Rule, Seq, Settings, Snapshot, Term};

impl<C> Node<C> {
    /// This server's ID.
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The current settings.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The current configuration, which is the latest one in the log, whether or not it is committed (§6).
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        &self.configuration_entry().configuration
    }

    /// The current configuration and the index of its entry, or the snapshot's index if the log holds no configuration.
    pub(super) fn configuration_entry(&self) -> &ConfigurationEntry {
        match self.configurations.last() {
            Some(latest) if self.settings.rules.has(Rule::ConfigurationWhenAppended) => latest,
            _ => self.committed_configuration_entry(),
        }
    }

    /// The latest committed configuration, which is used only while `Rule::ConfigurationWhenAppended` is off.
    fn committed_configuration_entry(&self) -> &ConfigurationEntry {
        let committed = self
            .configurations
            .iter()
            .rfind(|entry| entry.index <= self.commit_index);
        committed.unwrap_or(&self.configurations[0])
    }

    /// The configuration in effect at `index`. For an index before the snapshot, this is the snapshot's configuration.
    pub(super) fn configuration_at(&self, index: Index) -> &Configuration {
        let in_force = self.configurations.partition_point(|entry| entry.index <= index);
        &self.configurations[in_force.saturating_sub(1)].configuration
    }

    /// The latest term this server has seen (figure 2).
    #[must_use]
    pub fn current_term(&self) -> Term {
        self.hard_state.current_term
    }

    /// The candidate that received this server's vote in the current term (figure 2).
    #[must_use]
    pub fn voted_for(&self) -> Option<NodeId> {
        self.hard_state.voted_for
    }

    /// The log, including entries that are not durable yet (figure 2).
    #[must_use]
    pub fn log(&self) -> &Log<C> {
        &self.log
    }

    /// The latest snapshot, durable or not (§7).
    #[must_use]
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// The number of bytes received of a snapshot that the leader is still sending, or zero if there is none.
    #[must_use]
    pub fn snapshot_bytes_received(&self) -> u64 {
        let incoming = self.incoming_snapshot.as_ref();
        incoming.map_or(0, |incoming| incoming.data.len() as u64)
    }

    /// The index of the highest entry known to be committed (figure 2). The node has already passed it to the state
    /// machine.
    #[must_use]
    pub fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// The highest index whose latest write, and every write before it, is durable.
    #[must_use]
    pub fn durable_index(&self) -> Index {
        self.durability.durable_index()
    }

    /// The latest write issued since the node started; zero if none.
    #[must_use]
    pub fn last_issued_write(&self) -> Seq {
        self.durability.issued()
    }

    /// The current role, with the state that only this role has.
    #[must_use]
    pub fn role(&self) -> &Role {
        &self.role
    }

    /// The leader of the current term, if this server knows it; its own ID if it is the leader.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Follower(follower) => follower.leader,
            Role::PreCandidate(_) | Role::Candidate(_) => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    /// The candidate's state, if this server is a candidate.
    #[must_use]
    pub fn candidate_state(&self) -> Option<&Candidate> {
        match &self.role {
            Role::Candidate(candidate) => Some(candidate),
            Role::Follower(_) | Role::PreCandidate(_) | Role::Leader(_) => None,
        }
    }

    /// The leader's state, if this server is the leader.
    #[must_use]
    pub fn leader_state(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => None,
        }
    }

    pub(super) fn expect_leader(&self) -> &Leader {
        self.leader_state().expect("only the leader does this")
    }

    pub(super) fn expect_leader_mut(&mut self) -> &mut Leader {
        match &mut self.role {
            Role::Leader(leader) => leader,
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => panic!("only the leader does this"),
        }
    }

    /// Whether the leader has committed an entry from its own term. Only then does it know which entries are committed
    /// (§8).
    pub(super) fn has_committed_in_term(&self) -> bool {
        self.log.term_at(self.commit_index) == Some(self.current_term())
    }

    /// The last durable entry, which the server names when it requests votes. Its term and index are zero while a
    /// snapshot that replaces the whole log is still being written.
    pub(super) fn durable_position(&self) -> Position {
        self.log.position_at(self.durable_index()).unwrap_or_default()
    }
}

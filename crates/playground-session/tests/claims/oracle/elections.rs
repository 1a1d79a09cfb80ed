//! Queries about votes, elections and members, answered from the oracle's independent replay of the history.

use raft_core::{Configuration, NodeId, Payload, Reason, Term};
use raft_sim::{Event, EventKind};

use super::{Election, Oracle, Vote};

impl Oracle {
    pub(crate) fn has_won(&self, server: NodeId, term: Term) -> bool {
        self.elections.contains_key(&(server, term))
    }

    pub(crate) fn has_led(&self, server: NodeId) -> bool {
        self.elections.keys().any(|&(winner, _)| winner == server)
    }

    /// The election that a server won in its current term, or an election with no votes if it won none.
    pub(crate) fn election(&self, server: NodeId) -> Election {
        self.elections
            .get(&(server, self.now.term(server)))
            .copied()
            .unwrap_or_default()
    }

    pub(crate) fn has_voted(&self, voter: NodeId, candidate: NodeId, term: Term) -> bool {
        self.votes.contains(&Vote { voter, candidate, term })
    }

    /// Whether the candidate or pre-candidate `server` had `voter`'s vote before the last step, or gained it in that
    /// step.
    pub(crate) fn had_vote(&self, server: NodeId, voter: NodeId) -> bool {
        let is_counted = |event: &Event| match event.kind {
            EventKind::Because(
                Reason::VoteCounted { from, granted, .. } | Reason::PreVoteCounted { from, granted, .. },
            ) => granted && from == voter,
            EventKind::Because(Reason::PreVoteBegan { .. }) => voter == server,
            _ => false,
        };
        self.before.vote(server, voter) == Some(true)
            || self
                .step
                .iter()
                .any(|event| event.server == Some(server) && is_counted(event))
    }

    /// The latest committed configuration, or the initial one if no change has been committed.
    pub(crate) fn committed_members(&self) -> Configuration {
        let log = self.now.committed();
        let changes = log
            .iter_from(log.first_index())
            .filter_map(|(_, entry)| match &entry.payload {
                Payload::Configuration(members) => Some(Configuration::clone(members)),
                _ => None,
            });
        changes.last().unwrap_or_else(|| self.first_members.clone())
    }
}

//! Explains elections and commits by the majority behind them: how many servers voted, or which ones store an entry.
//!
//! The counts use the configuration that the server had when it decided, which the same simulation step may since have
//! replaced. Each `with_*` method adds such an explanation to a line of the story, the page's list of events.

use playground_model::Section::{Dissertation, Paper};
use playground_model::Story;
use playground_model::rule_off::{needs_real_majority, rule_is_off};
use playground_text::{Text, reasons, story};
use raft_core::{Configuration, Index, Node, NodeId, Reason, Rule};
use raft_sim::{EventKind, kv};

use super::step::StepContext;
use crate::majorities::quorum_size;

/// A candidate's count of its votes.
#[derive(Debug)]
pub(super) struct Ballot {
    candidate: NodeId,
    granted: u64,
    denied: u64,
    /// The number of voters whose vote is still outstanding.
    missing: u64,
    /// Whether the candidate's own vote has yet to reach its disk.
    awaits_own_vote: bool,
}

impl Ballot {
    pub(super) fn of(node: &Node<kv::Command>) -> Option<Ballot> {
        let candidacy = node.candidate_state()?;
        let members = node.configuration();
        let vote_of = |voter| match candidacy.votes.get(voter) {
            // In a two-stage election, a server can campaign without voting for itself. That counts as a denial.
            None if voter == node.id() && !candidacy.own_vote => Some(false),
            vote => vote.copied(),
        };
        let count = |vote| {
            members
                .members()
                .filter(|&id| members.is_voter(id) && vote_of(id) == vote)
                .count() as u64
        };
        Some(Ballot {
            candidate: node.id(),
            granted: count(Some(true)),
            denied: count(Some(false)),
            missing: count(None),
            awaits_own_vote: members.is_voter(node.id()) && vote_of(node.id()).is_none(),
        })
    }
}

impl StepContext<'_> {
    /// Why the candidacy that has just timed out failed; `None` if the server was no candidate.
    pub(super) fn why_not_elected(&self, server: NodeId) -> Option<Text> {
        let ballot = self.before.ballots.iter().find(|ballot| ballot.candidate == server)?;
        Some(if ballot.awaits_own_vote {
            reasons::own_vote_unsaved()
        } else {
            let count = reasons::ballot(ballot.granted, ballot.denied, ballot.missing);
            let members = self.world().configuration(server)?;
            let has_real_majority = !members.is_joint() && ballot.granted >= members.majority() as u64;
            match self.if_disabled(Rule::OnlyVotersCount) {
                Some(rule) if has_real_majority => reasons::both(count, rule_is_off(rule)),
                _ => count,
            }
        })
    }

    pub(super) fn with_victory_reason(&self, server: NodeId, votes: u64, line: Story) -> Story {
        let rules = self.world().rules();
        match self.world().configuration(server) {
            Some(members) if members.is_joint() => line.because(reasons::both_majorities_voted()).see(Paper("6")),
            // With these rules off, the votes that the candidate counted may not be a real majority.
            Some(members) if rules.has(Rule::MatchVoteTerm) && rules.has(Rule::OnlyVotersCount) => {
                line.because(reasons::majority_voted(votes, members.voters().len() as u64))
            }
            _ => line,
        }
    }

    pub(super) fn with_pre_vote_reason(&self, server: NodeId, votes: u64, line: Story) -> Story {
        let why = self.world().configuration(server).map(|members| {
            if members.is_joint() {
                reasons::both_majorities_would_vote()
            } else {
                reasons::majority_would_vote(votes, members.voters().len() as u64)
            }
        });
        Story { why, ..line }.see(Dissertation("9.6"))
    }

    /// Adds to a commit's line which servers the leader counted. With a rule off, it may have counted a copy that is
    /// not on disk, and then the line says that instead.
    pub(super) fn with_commit_reason(&self, leader: NodeId, index: Index, line: Story) -> Story {
        let world = self.world();
        let Some(members) = self.configuration_at(leader, line.event) else {
            return line;
        };
        let mut counted = world.stored_on(leader, index);
        counted.retain(|&id| members.is_voter(id));

        let term = world.term_at(leader, index).unwrap_or_default();
        let lacking = names_where(&counted, |id| !world.has_on_disk(id, index, term));
        if !lacking.is_empty() {
            return self.with_missing_copies(index, lacking, line);
        }

        if members.is_joint() {
            return self.with_joint_majorities(index, members, &counted, line);
        }
        // If learners count too, a majority of the voters is not what the leader waited for.
        if !members.learners().is_empty() && !world.rules().has(Rule::OnlyVotersCount) {
            let stored_on = world.stored_on(leader, index);
            let copies = members.members().filter(|id| stored_on.contains(id)).count() as u64;
            let needed = quorum_size(members, world.rules()).filter(|&needed| needed <= copies);
            let why = needed.map(|needed| reasons::replicas(copies, needed));
            return Story { why, ..line };
        }
        // A leader that the commit has removed no longer knows whom it counted.
        let Some(Majority { names, voters }) = Majority::among(members.voters(), &counted) else {
            return line;
        };
        let count = names.len() as u64;
        line.because(reasons::stored_on_majority(index.0, names, count, voters))
    }

    /// Names the servers that were counted without having the entry on disk, and the disabled rule that allowed it.
    fn with_missing_copies(&self, index: Index, lacking: Vec<Text>, line: Story) -> Story {
        let misleading = [
            Rule::PersistBeforeAcknowledge,
            Rule::AcknowledgeOnlyTheRequest,
            Rule::HintIsNotMatch,
        ];
        let culprit = misleading.into_iter().find_map(|rule| self.if_disabled(rule));
        let line = Story { why: None, ..line }.without(culprit);
        line.and(reasons::counts_missing_copy(index.0, lacking))
    }

    fn with_joint_majorities(&self, index: Index, members: &Configuration, counted: &[NodeId], line: Story) -> Story {
        if let Some(old) = Majority::among(members.outgoing(), counted)
            && let Some(new) = Majority::among(members.voters(), counted)
        {
            let why = reasons::stored_on_both_majorities(index.0, old.names, old.voters, new.names, new.voters);
            line.because(why).see(Paper("6"))
        } else if needs_real_majority(members, self.world().rules()) {
            line.because(reasons::needs_both_majorities()).see(Paper("6"))
        } else {
            line.see(Paper("6"))
        }
    }

    pub(super) fn is_sole_voter(&self, server: NodeId) -> bool {
        self.counted_by(server) == [server]
    }

    /// The servers that count toward a majority in a server's own configuration.
    fn counted_by(&self, server: NodeId) -> Vec<NodeId> {
        let Some(members) = self.world().configuration(server) else {
            return Vec::new();
        };
        let includes_learners = !self.world().rules().has(Rule::OnlyVotersCount);
        members
            .members()
            .filter(|&id| includes_learners || members.is_voter(id))
            .collect()
    }

    /// A server's configuration before the step, if that was a joint one.
    pub(super) fn joint_before(&self, server: NodeId) -> Option<&Configuration> {
        self.configuration_before(server).filter(|members| members.is_joint())
    }

    pub(super) fn configuration_before(&self, server: NodeId) -> Option<&Configuration> {
        let mut configurations = self.before.configurations.iter();
        configurations.find(|(id, _)| *id == server).map(|(_, members)| members)
    }

    /// A server's configuration at an event, if known. A leader leaves joint consensus in the step that commits it.
    fn configuration_at(&self, server: NodeId, event: u64) -> Option<&Configuration> {
        let change = self.events.iter().find(|other| {
            other.server == Some(server)
                && matches!(other.kind, EventKind::Because(Reason::ConfigurationInForce { .. }))
        });
        let is_current = match change {
            Some(change) => change.id.0 < event,
            // Without this rule, the commit itself can bring another configuration into force.
            None => self.world().rules().has(Rule::ConfigurationWhenAppended),
        };
        if is_current {
            self.world().configuration(server)
        } else {
            self.joint_before(server)
        }
    }
}

/// The servers that form a majority in one group of voters, and that group's size.
struct Majority {
    names: Vec<Text>,
    voters: u64,
}

impl Majority {
    /// `None` unless more than half of `voters` are in `counted`.
    fn among(voters: &[NodeId], counted: &[NodeId]) -> Option<Majority> {
        let names = names_where(counted, |id| voters.contains(&id));
        (2 * names.len() > voters.len()).then_some(Majority {
            names,
            voters: voters.len() as u64,
        })
    }
}

fn names_where(servers: &[NodeId], includes: impl Fn(NodeId) -> bool) -> Vec<Text> {
    servers
        .iter()
        .filter(|&&id| includes(id))
        .map(|id| story::server(id.0))
        .collect()
}

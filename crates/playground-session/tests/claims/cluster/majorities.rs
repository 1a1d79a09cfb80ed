//! Facts about majorities and who can reach whom. Servers can disagree about the members, so each count uses the
//! configuration of the server `id`.
//!
//! The user can switch off individual Raft rules (`Rule`), which changes who counts and how many must agree. A *quorum*
//! is enough servers under the current rules: normally a majority of each group of voters.

use raft_core::{Configuration, Index, Node, NodeId, Payload, Rule};
use raft_sim::Server;

use super::Cluster;

/// The tally in one group of voters.
#[derive(PartialEq)]
pub(crate) struct Count {
    pub(crate) agreeing: u64,
    pub(crate) needed: u64,
}

impl Cluster {
    pub(crate) fn members(&self, id: NodeId) -> Configuration {
        self.world.server(id).map(Server::configuration).unwrap_or_default()
    }

    pub(crate) fn is_joint(&self, id: NodeId) -> bool {
        self.members(id).is_joint()
    }

    /// The groups that must agree under the current rules: the old voters, if any, and the new ones.
    pub(crate) fn voter_groups(&self, id: NodeId) -> Vec<Vec<NodeId>> {
        let members = self.members(id);
        let mut groups = vec![members.voters().to_vec()];
        if !self.has_rule(Rule::OnlyVotersCount) {
            groups[0].extend(members.learners());
        }
        if members.is_joint() && self.has_rule(Rule::OverlappingMajorities) {
            groups.insert(0, members.outgoing().to_vec());
        }
        groups
    }

    pub(crate) fn is_voter(&self, id: NodeId) -> bool {
        self.members(id).is_voter(id)
    }

    pub(crate) fn is_sole_voter(&self, id: NodeId) -> bool {
        self.voter_groups(id).iter().all(|group| *group == [id])
    }

    pub(crate) fn has_rule(&self, rule: Rule) -> bool {
        self.world.rules().has(rule)
    }

    /// For each group, how many agree and how many must.
    pub(crate) fn tally(&self, id: NodeId, agrees: impl Fn(NodeId) -> bool) -> Vec<Count> {
        let count = |group: Vec<NodeId>| Count {
            agreeing: group.iter().filter(|&&voter| agrees(voter)).count() as u64,
            needed: self.quorum_size(group.len() as u64),
        };
        self.voter_groups(id).into_iter().map(count).collect()
    }

    /// How many voters of a group must agree. Without the majority rule, half of them are enough.
    fn quorum_size(&self, voters: u64) -> u64 {
        let half = voters / 2;
        if self.has_rule(Rule::Majority) {
            half + 1
        } else {
            half.max(1)
        }
    }

    /// The votes that a server has counted.
    pub(crate) fn vote_tally(&self, id: NodeId) -> Vec<Count> {
        self.tally(id, |voter| self.vote(id, voter) == Some(true))
    }

    /// How far a leader knows a server's disk to match its log.
    pub(crate) fn match_index(&self, leader: NodeId, id: NodeId) -> Option<Index> {
        if id == leader {
            return self.node(id).map(Node::durable_index);
        }
        Some(self.leadership(leader)?.progress.get(id)?.match_index)
    }

    /// What a leader knows about the copies of its oldest uncommitted entry.
    pub(crate) fn copy_tally(&self, id: NodeId) -> Vec<Count> {
        let matched = |voter| self.match_index(id, voter);
        self.tally(id, |voter| {
            matched(voter).is_some_and(|index| index > self.commit_index(id))
        })
    }

    pub(crate) fn is_quorum(&self, id: NodeId, agrees: impl Fn(NodeId) -> bool) -> bool {
        self.tally(id, agrees)
            .iter()
            .all(|count| count.agreeing >= count.needed)
    }

    /// Whether more than half of each group of voters in a server's log agree, whichever rules are off.
    pub(crate) fn is_majority(&self, id: NodeId, agrees: impl Fn(NodeId) -> bool) -> bool {
        let mut indexes = (1..=self.last_position(id).index.0).rev();
        let latest = indexes.find_map(|index| match self.payload(id, Index(index))? {
            Payload::Configuration(members) => Some(Configuration::clone(members)),
            _ => None,
        });
        Cluster::is_majority_of(&latest.unwrap_or_else(|| self.members(id)), agrees)
    }

    pub(crate) fn is_majority_of(members: &Configuration, agrees: impl Fn(NodeId) -> bool) -> bool {
        let is_majority = |group: &[NodeId]| 2 * group.iter().filter(|&&voter| agrees(voter)).count() > group.len();
        is_majority(members.voters()) && (!members.is_joint() || is_majority(members.outgoing()))
    }

    pub(crate) fn count_voters_where(&self, id: NodeId, has: impl Fn(NodeId) -> bool) -> u64 {
        let members = self.members(id);
        self.count(|voter| members.is_voter(voter) && has(voter))
    }

    pub(crate) fn voter_count(&self, id: NodeId) -> u64 {
        self.count_voters_where(id, |_| true)
    }

    /// Whether `to` is running and the link from `from` is not cut. A running server always hears itself.
    pub(crate) fn hears(&self, to: NodeId, from: NodeId) -> bool {
        self.is_running(to) && (from == to || !self.world.network().is_cut(from, to))
    }

    pub(crate) fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        self.hears(one, other) && self.hears(other, one)
    }

    /// How many of its voters a server can exchange messages with.
    pub(crate) fn reached_voters(&self, id: NodeId) -> u64 {
        self.count_voters_where(id, |voter| self.are_connected(id, voter))
    }

    /// Whether a server's messages reach a majority, even if no reply gets back.
    pub(crate) fn is_heard(&self, id: NodeId) -> bool {
        self.is_quorum(id, |voter| self.hears(voter, id))
    }

    /// Whether a server leads and can exchange messages with a quorum. Its term and the disks are not considered.
    pub(crate) fn can_commit(&self, id: NodeId) -> bool {
        self.leads(id) && self.is_quorum(id, |voter| self.are_connected(id, voter))
    }

    /// Whether a server leads but cannot exchange messages with a majority.
    pub(crate) fn is_stranded(&self, id: NodeId) -> bool {
        self.leads(id) && !self.can_commit(id)
    }

    /// Whether `voter` could help `id` to a majority. A voter with a newer log and other members would not.
    pub(crate) fn supports(&self, voter: NodeId, id: NodeId) -> bool {
        self.are_connected(id, voter)
            && (self.last_position(voter) <= self.last_position(id) || self.members(voter) == self.members(id))
    }

    /// Whether any server that leads or may campaign could gather a majority.
    pub(crate) fn has_majority(&self) -> bool {
        let may_lead = |id| self.node(id).is_some_and(Node::may_campaign) || self.leads(id);
        let has_support = |id| self.is_quorum(id, |voter| self.supports(voter, id));
        self.any(|id| may_lead(id) && has_support(id))
    }

    /// The server whose configuration stands for the whole cluster. That is the leader, if no log has an entry from a
    /// later term, or else the first server with the most up-to-date log.
    pub(crate) fn reference_server(&self) -> NodeId {
        let has_newest_log = |id| self.all(|other| self.last_position(other) <= self.last_position(id));
        let newest = self.servers_where(has_newest_log)[0];
        self.world
            .leader()
            .filter(|&leader| self.term(leader) >= self.last_position(newest).term)
            .unwrap_or(newest)
    }

    pub(crate) fn is_stalled(&self, id: NodeId) -> bool {
        self.world.server(id).is_some_and(|server| server.disk().is_stalled())
    }

    /// Whether a majority of the voters is neither down nor paused, regardless of the links.
    pub(crate) fn are_enough_running(&self) -> bool {
        self.is_quorum(self.reference_server(), |voter| self.is_running(voter))
    }
}

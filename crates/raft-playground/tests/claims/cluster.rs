//! Facts about the simulated cluster at one moment. A planted fault may ask about a server that does not exist.

use raft_core::{
    Configuration, HardState, Index, Instant, Leader, Log, Node, NodeId, Payload, Position, Role, Rule, Term,
};
use raft_sim::{Call, Client, ClientId, Operation, Packet, Server, World, kv};

pub(super) struct Cluster {
    pub(super) world: World,
}

impl Cluster {
    pub(super) fn of(world: &World) -> Cluster {
        Cluster { world: world.clone() }
    }
}

/// Roles.
impl Cluster {
    pub(super) fn those(&self, has: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
        self.world
            .servers()
            .iter()
            .map(Server::id)
            .filter(|&id| has(id))
            .collect()
    }

    pub(super) fn count(&self, has: impl Fn(NodeId) -> bool) -> u64 {
        self.those(has).len() as u64
    }

    pub(super) fn any(&self, has: impl Fn(NodeId) -> bool) -> bool {
        self.count(has) > 0
    }

    pub(super) fn all(&self, has: impl Fn(NodeId) -> bool) -> bool {
        !self.any(|id| !has(id))
    }

    pub(super) fn node(&self, id: NodeId) -> Option<&Node<kv::Command>> {
        self.world.node_of(id)
    }

    pub(super) fn is_down(&self, id: NodeId) -> bool {
        self.node(id).is_none()
    }

    pub(super) fn runs(&self, id: NodeId) -> bool {
        !self.is_down(id) && !self.world.is_paused(id)
    }

    pub(super) fn term(&self, id: NodeId) -> Term {
        self.node(id).map_or(Term(0), Node::current_term)
    }

    /// The term and the vote on a server's disk.
    pub(super) fn saved(&self, id: NodeId) -> HardState {
        self.world
            .server(id)
            .map(|server| server.disk().stable().hard_state)
            .unwrap_or_default()
    }

    /// What a server's clock shows at a time.
    pub(super) fn clock(&self, id: NodeId, at: Instant) -> Option<Instant> {
        Some(self.world.server(id)?.clock().shows_at(at))
    }

    pub(super) fn leadership(&self, id: NodeId) -> Option<&Leader> {
        self.node(id)?.leader_state()
    }

    pub(super) fn leads(&self, id: NodeId) -> bool {
        self.leadership(id).is_some()
    }

    /// Server 0 if there is no leader.
    pub(super) fn leader(&self) -> NodeId {
        self.world.leader().unwrap_or_default()
    }

    pub(super) fn known_leader(&self, id: NodeId) -> Option<NodeId> {
        self.node(id)?.leader()
    }

    pub(super) fn successor(&self, id: NodeId) -> Option<NodeId> {
        Some(self.leadership(id)?.transfer?.to)
    }

    pub(super) fn is_outdated(&self, id: NodeId) -> bool {
        self.leads(id) && self.any(|other| self.term(other) > self.term(id))
    }

    pub(super) fn is_candidate(&self, id: NodeId) -> bool {
        matches!(self.node(id).map(Node::role), Some(Role::Candidate(_)))
    }

    pub(super) fn is_pre_candidate(&self, id: NodeId) -> bool {
        matches!(self.node(id).map(Node::role), Some(Role::PreCandidate(_)))
    }

    pub(super) fn campaigns(&self, id: NodeId) -> bool {
        self.is_candidate(id) || self.is_pre_candidate(id)
    }

    pub(super) fn takes_over(&self, id: NodeId) -> bool {
        self.node(id)
            .and_then(Node::candidate_state)
            .is_some_and(|role| role.transfer)
    }

    /// What a candidate or pre-candidate knows of a vote.
    pub(super) fn vote(&self, id: NodeId, voter: NodeId) -> Option<bool> {
        match self.node(id)?.role() {
            Role::Candidate(role) if voter == id && !role.own_vote => Some(false),
            Role::Candidate(role) => role.votes.get(voter).copied(),
            Role::PreCandidate(role) => role.votes.get(voter).copied(),
            Role::Follower(_) | Role::Leader(_) => None,
        }
    }

    pub(super) fn votes(&self, id: NodeId, vote: Option<bool>) -> u64 {
        self.voters_who(id, |voter| self.vote(id, voter) == vote)
    }

    pub(super) fn can_win(&self, id: NodeId) -> bool {
        self.is_quorum(id, |voter| self.vote(id, voter) != Some(false))
    }

    pub(super) fn hopefuls(&self) -> Vec<NodeId> {
        self.those(|id| self.runs(id) && self.is_candidate(id) && self.can_win(id))
    }
}

/// Majorities, each by the configuration of the server `id`.
impl Cluster {
    pub(super) fn members(&self, id: NodeId) -> Configuration {
        self.world.server(id).map(Server::configuration).unwrap_or_default()
    }

    pub(super) fn is_joint(&self, id: NodeId) -> bool {
        self.members(id).is_joint()
    }

    /// The groups that must agree under the current rules: the old voters, if any, and the new ones.
    pub(super) fn groups(&self, id: NodeId) -> Vec<Vec<NodeId>> {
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

    pub(super) fn is_voter(&self, id: NodeId) -> bool {
        self.members(id).is_voter(id)
    }

    pub(super) fn is_sole_voter(&self, id: NodeId) -> bool {
        self.groups(id).iter().all(|group| *group == [id])
    }

    pub(super) fn has_rule(&self, rule: Rule) -> bool {
        self.world.rules().has(rule)
    }

    /// For each group, how many agree and how many must.
    pub(super) fn tally(&self, id: NodeId, agrees: impl Fn(NodeId) -> bool) -> Vec<(u64, u64)> {
        let count = |group: Vec<NodeId>| {
            let needed = group.len() as u64 / 2 + u64::from(self.has_rule(Rule::Majority));
            (
                group.into_iter().filter(|&voter| agrees(voter)).count() as u64,
                needed.max(1),
            )
        };
        self.groups(id).into_iter().map(count).collect()
    }

    pub(super) fn vote_tally(&self, id: NodeId) -> Vec<(u64, u64)> {
        if self.is_candidate(id) && !self.has_rule(Rule::DistinctVotes) {
            return vec![(self.votes(id, Some(true)), self.members(id).majority() as u64)];
        }
        self.tally(id, |voter| self.vote(id, voter) == Some(true))
    }

    /// How far a leader knows a server's disk to match its log.
    pub(super) fn match_index(&self, leader: NodeId, id: NodeId) -> Option<Index> {
        if id == leader {
            return self.node(id).map(Node::durable_index);
        }
        Some(self.leadership(leader)?.progress.get(id)?.match_index)
    }

    /// What a leader knows about the copies of its oldest uncommitted entry.
    pub(super) fn copy_tally(&self, id: NodeId) -> Vec<(u64, u64)> {
        let matched = |voter| self.match_index(id, voter);
        self.tally(id, |voter| matched(voter) > Some(self.commit_index(id)))
    }

    pub(super) fn is_quorum(&self, id: NodeId, agrees: impl Fn(NodeId) -> bool) -> bool {
        self.tally(id, agrees).iter().all(|(count, needed)| count >= needed)
    }

    pub(super) fn voters_who(&self, id: NodeId, has: impl Fn(NodeId) -> bool) -> u64 {
        let members = self.members(id);
        self.count(|voter| members.is_voter(voter) && has(voter))
    }

    pub(super) fn voters(&self, id: NodeId) -> u64 {
        self.voters_who(id, |_| true)
    }

    pub(super) fn hears(&self, to: NodeId, from: NodeId) -> bool {
        self.runs(to) && (from == to || !self.world.network().is_cut(from, to))
    }

    pub(super) fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        self.hears(one, other) && self.hears(other, one)
    }

    /// The voters that a server can exchange messages with, and all its voters.
    pub(super) fn reach(&self, id: NodeId) -> (u64, u64) {
        (
            self.voters_who(id, |voter| self.are_connected(id, voter)),
            self.voters(id),
        )
    }

    pub(super) fn is_heard(&self, id: NodeId) -> bool {
        self.is_quorum(id, |voter| self.hears(voter, id))
    }

    pub(super) fn can_commit(&self, id: NodeId) -> bool {
        self.leads(id) && self.is_quorum(id, |voter| self.are_connected(id, voter))
    }

    pub(super) fn is_stranded(&self, id: NodeId) -> bool {
        self.leads(id) && !self.can_commit(id)
    }

    /// A voter with a newer log and other members would not help.
    pub(super) fn supports(&self, voter: NodeId, id: NodeId) -> bool {
        self.are_connected(id, voter) && (self.last(voter) <= self.last(id) || self.members(voter) == self.members(id))
    }

    pub(super) fn has_majority(&self) -> bool {
        self.any(|id| {
            (self.node(id).is_some_and(Node::may_campaign) || self.leads(id))
                && self.is_quorum(id, |voter| self.supports(voter, id))
        })
    }

    /// The leader, if no log has an entry from a later term, or else the first server with the most up-to-date log.
    pub(super) fn foremost(&self) -> NodeId {
        let newest = self.those(|id| self.all(|other| self.last(other) <= self.last(id)))[0];
        self.world
            .leader()
            .filter(|&leader| self.term(leader) >= self.last(newest).term)
            .unwrap_or(newest)
    }

    pub(super) fn is_stalled(&self, id: NodeId) -> bool {
        self.world.server(id).is_some_and(|server| server.disk().is_stalled())
    }

    pub(super) fn are_enough_running(&self) -> bool {
        self.is_quorum(self.foremost(), |voter| self.runs(voter))
    }
}

/// Logs and writes. No two writes may have the same label.
impl Cluster {
    pub(super) fn log(&self, id: NodeId) -> Option<&Log<kv::Command>> {
        self.world.server(id).map(Server::log)
    }

    pub(super) fn committed(&self) -> &Log<kv::Command> {
        self.world.properties().expect("properties are checked").committed()
    }

    pub(super) fn last(&self, id: NodeId) -> Position {
        self.log(id).map(Log::last_position).unwrap_or_default()
    }

    pub(super) fn term_at(&self, id: NodeId, index: Index) -> Option<Term> {
        self.log(id)?.term_at(index)
    }

    pub(super) fn payload(&self, id: NodeId, index: Index) -> Option<&Payload<kv::Command>> {
        Some(&self.log(id)?.get(index)?.payload)
    }

    pub(super) fn is_change(&self, id: NodeId, index: Index) -> bool {
        matches!(self.payload(id, index), Some(Payload::Configuration(_)))
    }

    pub(super) fn commit_index(&self, id: NodeId) -> Index {
        self.node(id).map_or(Index(0), Node::commit_index)
    }

    pub(super) fn snapshot_index(&self, id: NodeId) -> Index {
        self.node(id).map_or(Index(0), |node| node.snapshot().last.index)
    }

    pub(super) fn has(&self, id: NodeId, entry: Position) -> bool {
        self.term_at(id, entry.index) == Some(entry.term)
    }

    pub(super) fn is_entry_committed(&self, entry: Position) -> bool {
        self.committed().term_at(entry.index) == Some(entry.term)
            || self.any(|id| self.has(id, entry) && entry.index <= self.commit_index(id))
    }

    pub(super) fn has_compacted(&self, id: NodeId, index: Index) -> bool {
        self.log(id).is_some_and(|log| index < log.first_index())
    }

    /// Whether a server has an entry and knows it to be durable, or has a snapshot of it.
    pub(super) fn stores(&self, id: NodeId, entry: Position) -> bool {
        if self.has_compacted(id, entry.index) {
            self.committed().term_at(entry.index) == Some(entry.term)
        } else {
            self.has(id, entry) && self.node(id).is_none_or(|node| entry.index <= node.durable_index())
        }
    }

    /// Whether a server's disk has the entry that `leader` has at an index.
    pub(super) fn has_copy(&self, id: NodeId, leader: NodeId, index: Index) -> bool {
        self.world
            .has_on_disk(id, index, self.term_at(leader, index).unwrap_or_default())
    }

    pub(super) fn entries(&self, id: NodeId, write: &str) -> Vec<Position> {
        self.log(id).map(|log| positions(log, write)).unwrap_or_default()
    }

    pub(super) fn has_logged(&self, id: NodeId, write: &str) -> bool {
        !self.entries(id, write).is_empty()
    }

    pub(super) fn copies(&self, write: &str) -> u64 {
        self.count(|id| self.has_logged(id, write))
    }

    pub(super) fn commit_of(&self, write: &str) -> Option<Position> {
        positions(self.committed(), write).first().copied()
    }

    pub(super) fn calls(&self) -> impl Iterator<Item = &Call> {
        self.world.clients().iter().filter_map(Client::call)
    }

    /// The request that a client is waiting on.
    pub(super) fn operation(&self, client: ClientId) -> Option<&Operation> {
        Some(&self.world.client(client)?.call()?.operation)
    }

    /// The answer that a client's write gets when the committed log is applied from the start.
    pub(super) fn answer_to(&self, client: ClientId, write: &kv::Write) -> Option<kv::Answer> {
        let serial = self.world.client(client)?.call()?.serial;
        let mut store = kv::Store::default();
        for (_, entry) in self.committed().iter_from(Index(1)) {
            let Payload::Command(command) = &entry.payload else {
                continue;
            };
            if command.client == client && command.serial == serial {
                let (_, answer) = write.on(store.get(write.key()));
                return Some(answer);
            }
            let _ = store.apply(self.world.rules(), command);
        }
        None
    }

    pub(super) fn is_sent(&self, write: &str, to: NodeId) -> bool {
        self.world.in_flight().any(|flight| match &flight.packet {
            Packet::Request(request) => request.to == to && writes(&request.operation, write),
            _ => false,
        })
    }

    /// Whether neither the client nor any server knows the write to be committed.
    pub(super) fn is_open(&self, write: &str) -> bool {
        let is_known = self
            .commit_of(write)
            .is_some_and(|entry| self.any(|id| entry.index <= self.commit_index(id)));
        !is_known && self.calls().any(|call| writes(&call.operation, write))
    }
}

pub(super) fn writes(operation: &Operation, label: &str) -> bool {
    matches!(operation, Operation::Write(write) if is_labeled(write, label))
}

fn positions(log: &Log<kv::Command>, label: &str) -> Vec<Position> {
    let entries = log
        .iter_from(log.first_index())
        .filter(|(_, entry)| matches!(&entry.payload, Payload::Command(command) if is_labeled(&command.write, label)));
    entries
        .map(|(index, entry)| Position {
            index,
            term: entry.term,
        })
        .collect()
}

fn is_labeled(write: &kv::Write, label: &str) -> bool {
    let Some((key, change)) = label.split_once('=') else {
        return false;
    };
    // A compare-and-set is labeled as in `x=1→2`.
    key == &**write.key() && change.rsplit('→').next() == Some(write.value())
}

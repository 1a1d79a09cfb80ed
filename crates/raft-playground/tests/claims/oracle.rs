//! Decides whether an English sentence is true of a world. It reads only the simulator, and knows nothing of scenes.
//!
//! It assumes that every server is a voter, that no log is compacted, and that no two writes have the same label.

use raft_core::{Index, Node, NodeId, Payload, Role};
use raft_sim::{Call, Operation, Packet, Server, World, kv};

/// The words that the gaps of a pattern have matched.
pub(super) struct Gaps<'a>(Vec<&'a str>);

impl Gaps<'_> {
    fn number(&self, nth: usize) -> usize {
        self.0[nth].parse().unwrap()
    }

    fn servers(&self, nth: usize) -> Vec<NodeId> {
        self.0[nth]
            .chars()
            .filter_map(|digit| Some(NodeId(digit.to_digit(10)?.into())))
            .collect()
    }

    fn server(&self, nth: usize) -> NodeId {
        self.servers(nth)[0]
    }
}

type Check = fn(&Oracle<'_>, &Gaps<'_>) -> bool;

/// Each sentence, with `*` for its gaps. The first pattern that matches decides.
#[rustfmt::skip]
pub(super) const CLAIMS: &[(&str, Check)] = &[
    ("No server leads yet, so each one waits for its timer.", |o, _| o.leaders().is_empty() && o.candidates().is_empty()),
    ("No leader sends heartbeats, so the timers are running out.", |o, _| o.leaders().is_empty() && o.has_majority()),
    ("* timed out and * votes.", |o, g| o.candidates() == g.servers(0)),
    ("* won a majority of the votes and is now the leader.", |o, g| o.leaders() == g.servers(0) && o.can_commit(g.server(0))),
    ("* leads, and the others copy its log.", |o, g| o.can_commit(g.server(0)) && o.reach(g.server(0)) == o.all()),
    ("A client writes *, and * copies it to the others.", |o, g| o.is_copying(g.server(1), g.0[0]) && o.tries(g.0[0]) == 1),
    ("The client retries *, and * copies it to the others.", |o, g| o.is_copying(g.server(1), g.0[0]) && o.tries(g.0[0]) > 1),
    ("A majority has stored *, so it is committed.", |o, g| o.is_committed(g.0[0])),
    ("Every log has *, and *’s heartbeats keep it in charge.", |o, g| o.copies(g.0[0]) == o.all() && o.can_commit(g.server(1))),
    ("Every server is down.", |o, _| o.down().len() == o.all()),
    ("Their disks keep the logs. Restart a majority.", |o, _| o.down().len() == o.all()),
    ("* down, but * has a majority: * of *.", |o, g| o.down() == g.servers(0) && o.can_commit(g.server(1)) && o.reach(g.server(1)) == g.number(2)),
    ("* down.", |o, g| o.down() == g.servers(0)),
    ("* cannot reach every server, but has a majority: * of *.", |o, g| o.can_commit(g.server(0)) && o.reach(g.server(0)) == g.number(1) && g.number(1) < o.all()),
    ("Too few servers are running to form a majority.", |o, _| !o.is_majority(o.running().count())),
    ("No server can reach a majority.", |o, _| !o.has_majority()),
    ("No new write can be committed until the network is healed.", |o, _| !o.has_majority() && o.is_majority(o.running().count())),
    ("No new write can be committed until more are back.", |o, _| !o.is_majority(o.running().count())),
    ("*’s side is cut off: * of * servers.", |o, g| o.is_stranded(g.server(0)) && o.reach(g.server(0)) == g.number(1)),
    ("* accepts writes but cannot commit them.", |o, g| o.is_stranded(g.server(0)) && !o.0.is_paused(g.server(0))),
    ("* leads, but too few replies can reach it.", |o, g| o.is_stranded(g.server(0)) && o.is_heard(g.server(0))),
    ("Its heartbeats still arrive, so its followers don’t time out.", |o, _| o.0.leader().is_some_and(|leader| o.is_heard(leader))),
    ("The leader, *, is paused and sends no heartbeats.", |o, g| o.leaders().contains(&g.server(0)) && o.0.is_paused(g.server(0))),
    ("* still acts as leader, but a newer term has begun.", |o, g| o.is_outdated(g.server(0))),
    ("* will step down when it learns of the newer term.", |o, g| o.is_outdated(g.server(0))),
    ("* leads, but * is cut off and unaware.", |o, g| o.can_commit(g.server(0)) && o.is_outdated(g.server(1)) && o.is_stranded(g.server(1))),
    ("* leads, but * has not heard yet.", |o, g| o.can_commit(g.server(0)) && o.is_outdated(g.server(1))),
    ("A client sends * to *.", |o, g| o.is_sent(g.0[0], g.server(1))),
    ("No log has *, so its client keeps trying.", |o, g| o.copies(g.0[0]) == 0 && o.tries(g.0[0]) > 0),
    ("* is stuck in * log*: too few replies reach *.", |o, g| o.is_open(g.0[0]) && o.copies(g.0[0]) == g.number(1) && o.is_stranded(g.server(3))),
    ("* is in * log*, but is not known to be committed.", |o, g| o.is_open(g.0[0]) && o.copies(g.0[0]) == g.number(1)),
    ("* is unconfirmed, so its client retried, and * logged it again.", |o, g| o.is_open(g.0[0]) && o.tries(g.0[0]) > 1 && o.indexes(g.server(1), g.0[0]).len() > 1),
    ("A retry repeated * in *’s log, but it takes effect only once.", |o, g| o.is_committed(g.0[0]) && o.indexes(g.server(1), g.0[0]).len() > 1),
    ("* could not commit *, but the client’s retry succeeded.", |o, g| o.is_committed(g.0[1]) && o.tries(g.0[1]) != 1),
    // The notes in the picture.
    ("No majority*", |o, _| !o.has_majority()),
    ("* connected, needs *", |o, g| o.running().map(|id| o.reach(id)).max().unwrap_or(0) == g.number(0) && g.number(1) == o.all() / 2 + 1),
    ("cannot reach a majority", |o, _| o.leaders().iter().any(|&leader| o.is_stranded(leader))),
    ("* is committed", |o, g| o.is_committed(g.0[0])),
    ("* written", |o, g| o.is_committed(g.0[0])),
    ("* is stuck: no majority", |o, g| o.leaders().iter().any(|&leader| o.is_stranded(leader) && !o.indexes(leader, g.0[0]).is_empty())),
    ("*: knows of * cop*, needs *", |o, g| o.copies(g.0[0]) > 0 && g.number(1) < g.number(3) && g.number(3) == o.all() / 2 + 1),
];

pub(super) struct Oracle<'a>(pub(super) &'a World);

impl Oracle<'_> {
    /// The sentence's pattern and whether the sentence is true; `None` if the oracle does not know it.
    pub(super) fn judge(&self, sentence: &str) -> Option<(&'static str, bool)> {
        CLAIMS
            .iter()
            .find_map(|(pattern, check)| Some((*pattern, check(self, &gaps(pattern, sentence)?))))
    }

    pub(super) fn has_majority(&self) -> bool {
        self.running().any(|id| self.is_majority(self.reach(id)))
    }

    pub(super) fn leaders(&self) -> Vec<NodeId> {
        self.0
            .running_nodes()
            .filter(|node| node.leader_state().is_some())
            .map(Node::id)
            .collect()
    }

    fn all(&self) -> usize {
        self.0.servers().len()
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.all()
    }

    fn ids(&self) -> impl Iterator<Item = NodeId> {
        self.0.servers().iter().map(Server::id)
    }

    fn running(&self) -> impl Iterator<Item = NodeId> {
        self.0.running_nodes().map(Node::id).filter(|&id| !self.0.is_paused(id))
    }

    fn down(&self) -> Vec<NodeId> {
        self.ids().filter(|&id| self.0.node_of(id).is_none()).collect()
    }

    fn candidates(&self) -> Vec<NodeId> {
        self.running()
            .filter(|&id| matches!(self.0.node_of(id).unwrap().role(), Role::Candidate(_)))
            .collect()
    }

    fn carries(&self, from: NodeId, to: NodeId) -> bool {
        from == to || !self.0.network().is_cut(from, to)
    }

    fn reach(&self, server: NodeId) -> usize {
        self.running()
            .filter(|&other| self.carries(server, other) && self.carries(other, server))
            .count()
    }

    fn is_heard(&self, server: NodeId) -> bool {
        self.is_majority(self.running().filter(|&other| self.carries(server, other)).count())
    }

    fn can_commit(&self, server: NodeId) -> bool {
        self.leaders().contains(&server) && !self.0.is_paused(server) && !self.is_stranded(server)
    }

    fn is_stranded(&self, server: NodeId) -> bool {
        self.leaders().contains(&server) && !self.is_majority(self.reach(server))
    }

    fn is_outdated(&self, server: NodeId) -> bool {
        let newest = self.0.running_nodes().map(Node::current_term).max();
        self.leaders().contains(&server) && self.0.node_of(server).map(Node::current_term) < newest
    }

    fn indexes(&self, server: NodeId, write: &str) -> Vec<Index> {
        let log = self.0.server(server).unwrap().log();
        let entries = log
            .iter_from(log.first_index())
            .filter(|(_, entry)| match &entry.payload {
                Payload::Command(command) => is_labeled(&command.write, write),
                _ => write == "no-op",
            });
        entries.map(|(index, _)| index).collect()
    }

    fn copies(&self, write: &str) -> usize {
        self.ids().filter(|&id| !self.indexes(id, write).is_empty()).count()
    }

    /// 0 once the client has its answer.
    fn tries(&self, write: &str) -> u64 {
        let mut calls = self.0.clients().iter().filter_map(|client| client.call());
        calls
            .find(|Call { operation, .. }| writes(operation, write))
            .map_or(0, |call| call.tries)
    }

    fn is_sent(&self, write: &str, to: NodeId) -> bool {
        self.0.in_flight().any(|flight| matches!(&flight.packet, Packet::Request(request) if request.to == to && writes(&request.operation, write)))
    }

    /// Whether neither the client nor any server knows the write to be committed.
    fn is_open(&self, write: &str) -> bool {
        let knows = |node: &Node<_>| {
            self.indexes(node.id(), write)
                .iter()
                .any(|&index| index <= node.commit_index())
        };
        self.tries(write) > 0 && !self.0.running_nodes().any(knows)
    }

    fn is_committed(&self, write: &str) -> bool {
        let is_on_disk = |&id: &NodeId| {
            self.indexes(id, write)
                .iter()
                .any(|&index| self.0.entry_on_disk(id, index).is_some())
        };
        !self.is_open(write) && self.is_majority(self.ids().filter(is_on_disk).count())
    }

    fn is_copying(&self, leader: NodeId, write: &str) -> bool {
        self.can_commit(leader)
            && self.is_open(write)
            && (self.is_sent(write, leader) || !self.indexes(leader, write).is_empty())
    }
}

fn writes(operation: &Operation, label: &str) -> bool {
    matches!(operation, Operation::Write(write) if is_labeled(write, label))
}

fn is_labeled(write: &kv::Write, label: &str) -> bool {
    matches!(write, kv::Write::Put { key, value } if label.split_once('=') == Some((key, value)))
}

fn gaps<'a>(pattern: &str, sentence: &'a str) -> Option<Gaps<'a>> {
    let pieces: Vec<&str> = pattern.split('*').collect();
    let [first, inner @ .., last] = &pieces[..] else {
        return (pattern == sentence).then(|| Gaps(Vec::new()));
    };
    let mut rest = sentence.strip_prefix(first)?.strip_suffix(last)?;
    let mut gaps = Vec::new();
    for piece in inner {
        let (gap, after) = rest.split_once(piece)?;
        gaps.push(gap);
        rest = after;
    }
    gaps.push(rest);
    Some(Gaps(gaps))
}

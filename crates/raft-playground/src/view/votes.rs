//! A candidate's votes, one per voter.

use raft_core::{Body, ByNode, Node, NodeId};
use raft_sim::{World, kv};

use crate::explain::flight::between_servers;
use crate::model::{VoteMark, VoteState};

pub(super) fn votes(world: &World, node: &Node<kv::Command>, known: &ByNode<bool>) -> Vec<VoteMark> {
    let voters = world.servers().iter().map(raft_sim::Server::id);
    let voters = voters.filter(|&id| node.configuration().is_voter(id));
    let gave_own_away = node.candidate_state().is_some_and(|candidacy| !candidacy.own_vote);
    let is_saving = world
        .server(node.id())
        .is_some_and(|server| server.disk().pending() > 0);
    let mark = |voter: NodeId| VoteMark {
        from: voter.0,
        state: match known.get(voter) {
            Some(true) => VoteState::Granted,
            Some(false) => VoteState::Denied,
            None if voter == node.id() && gave_own_away => VoteState::Denied,
            None if voter == node.id() && is_saving => VoteState::Pending,
            None if is_pending(world, node, voter) => VoteState::Pending,
            None => VoteState::Missing,
        },
    };
    voters.map(mark).collect()
}

/// Whether a vote request or its reply is in flight, or the reply is held until the vote is durable.
fn is_pending(world: &World, node: &Node<kv::Command>, voter: NodeId) -> bool {
    let in_flight = world
        .in_flight()
        .filter_map(between_servers)
        .map(|(_, message)| message);
    in_flight.chain(world.held(voter)).any(|message| {
        let asks = message.from == node.id() && message.to == voter;
        let answers = message.from == voter && message.to == node.id();
        match (&message.body, node.candidate_state()) {
            (Body::RequestVote { .. }, Some(_)) => asks && message.term == node.current_term(),
            (Body::RequestVoteReply { .. }, Some(_)) => answers && message.term >= node.current_term(),
            (Body::RequestPreVote { next_term, .. }, None) => asks && *next_term == node.current_term().next(),
            (Body::RequestPreVoteReply { next_term, .. }, None) => answers && *next_term == node.current_term().next(),
            _ => false,
        }
    })
}

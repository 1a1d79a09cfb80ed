//! A candidate's votes, one per voter.

use playground_model::{VoteMark, VoteState};
use raft_core::{Body, ByNode, Node, NodeId};
use raft_sim::{World, kv};

use crate::explain::flight::between_servers;

/// The state of each voter's vote for the candidate or pre-candidate `node`. `received` holds the votes that it has
/// counted, with `true` for a granted one. A candidate's own vote is pending until it is on disk.
pub(super) fn votes(world: &World, node: &Node<kv::Command>, received: &ByNode<bool>) -> Vec<VoteMark> {
    let voters = world.servers().iter().map(raft_sim::Server::id);
    let voters = voters.filter(|&id| node.configuration().is_voter(id));
    let voted_for_another = node.candidate_state().is_some_and(|candidacy| !candidacy.own_vote);
    let is_saving = world
        .server(node.id())
        .is_some_and(|server| server.disk().pending() > 0);
    let mark = |voter: NodeId| VoteMark {
        from: voter.0,
        state: match received.get(voter) {
            Some(true) => VoteState::Granted,
            Some(false) => VoteState::Denied,
            None if voter == node.id() && voted_for_another => VoteState::Denied,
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
        // A node without a candidate's state is a pre-candidate here, so only pre-votes concern it.
        match (&message.body, node.candidate_state()) {
            (Body::RequestVote { .. }, Some(_)) => asks && message.term == node.current_term(),
            (Body::RequestVoteReply { .. }, Some(_)) => answers && message.term >= node.current_term(),
            (Body::RequestPreVote { next_term, .. }, None) => asks && *next_term == node.current_term().next(),
            (Body::RequestPreVoteReply { next_term, .. }, None) => answers && *next_term == node.current_term().next(),
            _ => false,
        }
    })
}

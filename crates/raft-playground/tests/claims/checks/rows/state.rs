//! The rows about a server's state: the fields of the paper's figure 2, its role, its configuration and its sessions.

use playground_text::{Text, server as words};
use raft_core::{HardState, NodeId, Position, ProgressState};
use raft_sim::Server;

use super::{count, names, shows};
use crate::claims::checks::Table;
use crate::claims::claim::Claim;
use crate::claims::cluster::Cluster;
use crate::claims::oracle::Oracle;

/// The rows that are labeled with a name from the paper.
pub(crate) const PAPER: Table = &[
    ("currentTerm", |oracle, row| {
        shows(
            row,
            [words::number(hard_state(&oracle.now, row.server()).current_term.0)],
        )
    }),
    ("votedFor", |oracle, row| {
        shows(row, [names(hard_state(&oracle.now, row.server()).voted_for.as_slice())])
    }),
    ("log[]", |oracle, row| {
        let last = oracle.now.last_position(row.server());
        let summary = oracle
            .now
            .log(row.server())
            .map(|log| match log.iter_from(log.first_index()).count() {
                0 => words::log_empty(),
                1 => words::log_of_one(last.index.0, last.term.0),
                _ => words::log_of(log.first_index().0, last.index.0, last.term.0),
            });
        shows(row, summary)
    }),
    ("commitIndex", shows_commit_index),
    // A simulated server applies an entry in the step in which it learns of the commit.
    ("lastApplied", shows_commit_index),
];

pub(crate) const CHECKS: Table = &[
    ("snapshot_up_to", |oracle, row| {
        let last = snapshot_end(&oracle.now, row.server());
        shows(row, [words::entry_of_term(last.index.0, last.term.0)])
    }),
    ("state_machine", |oracle, row| {
        let fate = match snapshot_end(&oracle.now, row.server()).index.0 {
            0 => words::state_lost(),
            _ => words::state_lost_but_snapshot(),
        };
        shows(row, oracle.now.is_down(row.server()).then_some(fate))
    }),
    ("leader", |oracle, row| {
        shows(row, [names(oracle.now.known_leader(row.server()).as_slice())])
    }),
    // The value has its own check, `last_heard_ago`.
    ("last_heard", |oracle, row| {
        let server = row.server();
        vec![!oracle.now.is_down(server) && !oracle.now.leads(server) && !oracle.now.campaigns(server)]
    }),
    ("votes_granted", |oracle, row| {
        vec![oracle.now.is_candidate(row.server()) && shows_vote_tally(oracle, row)]
    }),
    ("pre_votes_granted", |oracle, row| {
        vec![oracle.now.is_pre_candidate(row.server()) && shows_vote_tally(oracle, row)]
    }),
    ("own_vote", |oracle, row| {
        let server = row.server();
        let vote = if !oracle.now.is_voter(server) {
            words::own_vote_does_not_count()
        } else if hard_state(&oracle.now, server).voted_for == Some(server) {
            words::voted_for_itself()
        } else {
            words::voted_before()
        };
        shows(row, [vote])
    }),
    ("queued_reads", |oracle, row| {
        let leader = oracle.now.leadership(row.server());
        shows(
            row,
            leader.map(|leader| count(leader.reads.len() + leader.early_reads.len())),
        )
    }),
    ("transferring_to", |oracle, row| {
        shows(row, oracle.now.successor(row.server()).map(|to| names(&[to])))
    }),
    ("uncommitted", |oracle, row| {
        let leader = oracle.now.leadership(row.server());
        shows(row, leader.map(|leader| words::bytes(leader.uncommitted_bytes)))
    }),
    ("backlog", |oracle, row| {
        shows(
            row,
            oracle.now.world.server(row.server()).map(Server::backlog).map(count),
        )
    }),
    ("voters", |oracle, row| {
        shows(row, [names(oracle.now.members(row.server()).voters())])
    }),
    ("old_voters", |oracle, row| {
        shows(row, [names(oracle.now.members(row.server()).outgoing())])
    }),
    ("learners", |oracle, row| {
        shows(row, [names(oracle.now.members(row.server()).learners())])
    }),
];

/// The rows that are labeled with a client (its session) or with a follower (the leader's record of its progress).
pub(crate) const CLIENTS_AND_FOLLOWERS: Table = &[
    ("client", |oracle, row| {
        let state = oracle.now.world.server(row.server()).and_then(Server::state);
        let mut sessions = state.into_iter().flat_map(|state| state.sessions().iter());
        let session = sessions.find(|(client, ..)| client.0 == row.number("client"));
        shows(row, session.map(|(_, serial, _)| words::last_write(serial.0)))
    }),
    ("server", |oracle, row| {
        shows(
            row,
            progress(&oracle.now, row.server(), row.id("server")).unwrap_or_default(),
        )
    }),
];

fn shows_commit_index(oracle: &Oracle, row: &Claim) -> Vec<bool> {
    let index = match oracle.now.node(row.server()) {
        Some(node) => words::number(node.commit_index().0),
        None => words::lost_and_then(snapshot_end(&oracle.now, row.server()).index.0),
    };
    shows(row, [index])
}

fn shows_vote_tally(oracle: &Oracle, row: &Claim) -> bool {
    let tally = oracle.now.vote_tally(row.server());
    let groups = tally
        .iter()
        .map(|group| words::votes_of_needed(group.agreeing, group.needed));
    row.values == groups.reduce(words::old_and_new).as_slice()
}

/// The term and the vote in memory, or on disk if the server is down.
fn hard_state(cluster: &Cluster, id: NodeId) -> HardState {
    cluster.node(id).map_or(cluster.saved_state(id), |node| HardState {
        current_term: node.current_term(),
        voted_for: node.voted_for(),
    })
}

/// The last entry of the snapshot in memory, or on disk if the server is down.
fn snapshot_end(cluster: &Cluster, id: NodeId) -> Position {
    let in_memory = cluster.node(id).map(|node| node.snapshot().last);
    let on_disk = cluster.disk(id).map(|disk| disk.stable().snapshot.last);
    in_memory.or(on_disk).unwrap_or_default()
}

fn progress(cluster: &Cluster, leader: NodeId, follower: NodeId) -> Option<Vec<Text>> {
    let progress = cluster.leadership(leader)?.progress.get(follower)?;
    let state = match progress.state {
        ProgressState::Probe { .. } => words::probe(),
        ProgressState::Replicate { .. } => words::replicate(),
        ProgressState::Snapshot { .. } => words::sends_snapshot(),
    };
    Some(vec![
        words::number(progress.next_index.0),
        words::number(progress.match_index.0),
        state,
    ])
}

//! Checks the inspector's rows about a server's state (the fields of the paper's figure 2, its role, its configuration
//! and its sessions) against the `Oracle`, an independent replay of the simulation.
//!
//! A table entry pairs the name of a row's label with its check, whose comment quotes the label. Most checks work out
//! from the real cluster, `oracle.now`, which values belong next to the label, and `shows` compares them with the
//! row's. A row can also be checked against a server that should not have it, and must then be rejected.

use playground_text::{Text, server as words};
use raft_core::{HardState, NodeId, Position, ProgressState};
use raft_sim::Server;

use super::{count, names, shows};
use crate::claims::checks::{Claim, Conditions, Oracle, Table};
use crate::claims::cluster::Cluster;

/// The rows that are labeled with a name from the paper.
pub(crate) const PAPER: Table = &[
    ("currentTerm", current_term_row),
    ("votedFor", voted_for_row),
    ("log[]", log_row),
    ("commitIndex", shows_commit_index),
    // A simulated server applies an entry in the step in which it learns of the commit.
    ("lastApplied", shows_commit_index),
];

/// The rows about the server's snapshot, role and configuration.
pub(crate) const CHECKS: Table = &[
    ("snapshot_up_to", snapshot_up_to_row),
    ("state_machine", state_machine_row),
    ("leader", leader_row),
    ("last_heard", last_heard_row),
    ("votes_granted", votes_granted_row),
    ("pre_votes_granted", pre_votes_granted_row),
    ("own_vote", own_vote_row),
    ("queued_reads", queued_reads_row),
    ("transferring_to", transferring_to_row),
    ("uncommitted", uncommitted_row),
    ("backlog", backlog_row),
    ("voters", voters_row),
    ("old_voters", old_voters_row),
    ("learners", learners_row),
];

/// The rows that are labeled with a client (its session) or with a follower (the leader's record of its progress).
pub(crate) const CLIENTS_AND_FOLLOWERS: Table = &[("client", client_row), ("server", follower_row)];

/// "currentTerm"
fn current_term_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(
        row,
        [words::number(hard_state(&oracle.now, row.server()).current_term.0)],
    )
}

/// "votedFor"
fn voted_for_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, [names(hard_state(&oracle.now, row.server()).voted_for.as_slice())])
}

/// "log[]"
fn log_row(oracle: &Oracle, row: &Claim) -> Conditions {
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
}

/// "snapshot up to"
fn snapshot_up_to_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let last = snapshot_end(&oracle.now, row.server());
    shows(row, [words::entry_of_term(last.index.0, last.term.0)])
}

/// "State machine"
///
/// The row appears only while the server is down, and says how the state will be rebuilt.
fn state_machine_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let fate = match snapshot_end(&oracle.now, row.server()).index.0 {
        0 => words::state_lost(),
        _ => words::state_lost_but_snapshot(),
    };
    shows(row, oracle.now.is_down(row.server()).then_some(fate))
}

/// "known leader"
fn leader_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, [names(oracle.now.known_leader(row.server()).as_slice())])
}

/// "last message from a leader"
///
/// The value has its own check, `last_heard_ago`.
fn last_heard_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let server = row.server();
    let is_follower = !oracle.now.is_down(server) && !oracle.now.leads(server) && !oracle.now.campaigns(server);
    vec![is_follower]
}

/// "votes granted"
fn votes_granted_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let shows_candidates_tally = oracle.now.is_candidate(row.server()) && shows_vote_tally(oracle, row);
    vec![shows_candidates_tally]
}

/// "pre-votes granted"
fn pre_votes_granted_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let shows_pre_candidates_tally = oracle.now.is_pre_candidate(row.server()) && shows_vote_tally(oracle, row);
    vec![shows_pre_candidates_tally]
}

/// "own vote"
fn own_vote_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let server = row.server();
    let vote = if !oracle.now.is_voter(server) {
        words::own_vote_does_not_count()
    } else if hard_state(&oracle.now, server).voted_for == Some(server) {
        words::voted_for_itself()
    } else {
        words::voted_before()
    };
    shows(row, [vote])
}

/// "queued reads"
fn queued_reads_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let leader = oracle.now.leadership(row.server());
    shows(
        row,
        leader.map(|leader| count(leader.reads.len() + leader.early_reads.len())),
    )
}

/// "transferring to"
fn transferring_to_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, oracle.now.successor(row.server()).map(|to| names(&[to])))
}

/// "uncommitted"
fn uncommitted_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let leader = oracle.now.leadership(row.server());
    shows(row, leader.map(|leader| words::bytes(leader.uncommitted_bytes)))
}

/// "messages waiting while it is paused"
fn backlog_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(
        row,
        oracle.now.world.server(row.server()).map(Server::backlog).map(count),
    )
}

/// "voters"
fn voters_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, [names(oracle.now.members(row.server()).voters())])
}

/// "old voters (joint consensus)"
fn old_voters_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, [names(oracle.now.members(row.server()).outgoing())])
}

/// "learners"
fn learners_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, [names(oracle.now.members(row.server()).learners())])
}

/// "Client {client}"
///
/// The row shows the serial number of the client's last write that this server has applied.
fn client_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let state = oracle.now.world.server(row.server()).and_then(Server::state);
    let mut sessions = state.into_iter().flat_map(|state| state.sessions().iter());
    let session = sessions.find(|(client, ..)| client.0 == row.number("client"));
    shows(row, session.map(|(_, serial, _)| words::last_write(serial.0)))
}

/// "{server}"
///
/// The row shows the leader's record of this follower's progress.
fn follower_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(
        row,
        progress(&oracle.now, row.server(), row.id("server")).unwrap_or_default(),
    )
}

/// "commitIndex" or "lastApplied". A crashed server has lost both and will restart from its snapshot's index.
fn shows_commit_index(oracle: &Oracle, row: &Claim) -> Conditions {
    let index = match oracle.now.node(row.server()) {
        Some(node) => words::number(node.commit_index().0),
        None => words::lost_and_then(snapshot_end(&oracle.now, row.server()).index.0),
    };
    shows(row, [index])
}

/// Whether the row shows the granted and needed votes. In joint consensus, it must do so for the old and the new
/// voters.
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

/// The `nextIndex`, `matchIndex` and replication state that a leader has recorded for a follower.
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

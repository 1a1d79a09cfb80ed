//! The details of a server: every field in the paper's figure 2, plus its timers, configuration and client sessions.
//!
//! The details are a list of sections, with one function for each. A running server's values come from its node. A
//! crashed server has no node, so its persistent state comes from its disk and its volatile state is shown as lost.
//!
//! There are two kinds of time. `now` is *cluster time*, which the page shows. The instants inside a node are readings
//! of its server's own clock, which can drift or jump.

use std::cmp::Ordering;

use playground_model::VoteMark;
use playground_model::details::{FieldSection, Peer, ServerDetails};
use playground_text::{Text, controls, server as words, story};
use raft_core::{ByNode, Instant, Node, NodeId, ProgressState, Role as CoreRole, Timer};
use raft_sim::{InitialDisk, Timeline, World, kv};

use super::disk::{crashes, on_disk};
use super::fields::{FieldList, servers};
use crate::details::role_diagram::role_diagram;
use crate::explain::flight::role;
use crate::majorities::electorate;
use crate::votes;

const PPM_PER_PERCENT: u64 = 10_000;
const US_PER_MS: u64 = 1_000;

pub(super) fn server_details(timeline: &Timeline, id: u64) -> Option<ServerDetails> {
    let world = timeline.world();
    let server = world.server(NodeId(id))?;
    let node = server.node();
    let disk = server.disk().stable();
    Some(ServerDetails {
        id,
        role: role(server),
        term: node.map_or(disk.hard_state.current_term, Node::current_term).0,
        diagram: role_diagram(timeline, server),
        sections: sections(timeline, server),
        state: key_value_pairs(server),
        peers: node.map(peers).unwrap_or_default(),
        title: crate::servers::server(world, server, None).title(),
        votes: node.map(|node| votes_of(world, node)).unwrap_or_default(),
    })
}

/// The contents of the server's state machine. A crashed server has none.
fn key_value_pairs(server: &raft_sim::Server) -> Vec<(String, String)> {
    let pairs = server.state().into_iter().flat_map(kv::Store::iter);
    pairs.map(|(key, value)| (key.to_string(), value.to_string())).collect()
}

/// The sections in display order. A section without fields is left out.
fn sections(timeline: &Timeline, server: &raft_sim::Server) -> Vec<FieldSection> {
    const EXPANDED: bool = true;
    const COLLAPSED: bool = false;

    // One section covers both what is on the disk and what a crash loses.
    let mut disk = on_disk(timeline.world(), server);
    crashes(&mut disk, timeline, server);

    let sections = [
        persistent_fields(server).headed(words::persistent(), EXPANDED),
        volatile_fields(server).headed(words::volatile(), EXPANDED),
        role_fields(server, timeline.world().now()).headed(words::role_state(), EXPANDED),
        timer_fields(server, timeline.world().now()).headed(words::timers(), EXPANDED),
        disk.headed(words::disk_and_crash(), EXPANDED),
        configuration_fields(server).headed(words::configuration(), COLLAPSED),
        session_fields(server).headed(words::sessions(), COLLAPSED),
    ];
    sections.into_iter().flatten().collect()
}

fn persistent_fields(server: &raft_sim::Server) -> FieldList {
    let mut section = FieldList::default();
    let hard_state = server.disk().stable().hard_state;
    let (term, voted_for) = match server.node() {
        Some(node) => (node.current_term(), node.voted_for()),
        None => (hard_state.current_term, hard_state.voted_for),
    };
    section.paper("currentTerm", words::number(term.0));
    section.paper("votedFor", servers(voted_for));

    let log = server.log();
    let last = log.last_position();
    let first = log.first_index();
    let entries = match last.index.cmp(&first) {
        Ordering::Less => words::log_empty(),
        Ordering::Equal => words::log_of_one(last.index.0, last.term.0),
        Ordering::Greater => words::log_of(first.0, last.index.0, last.term.0),
    };
    section.paper("log[]", entries);

    let snapshot = match server.node() {
        Some(node) => node.snapshot().last,
        None => server.disk().stable().snapshot.last,
    };
    // Index 0 means that the server has no snapshot yet.
    if snapshot.index.0 > 0 {
        section.value(
            words::snapshot_up_to(),
            words::entry_of_term(snapshot.index.0, snapshot.term.0),
        );
    }
    section
}

fn volatile_fields(server: &raft_sim::Server) -> FieldList {
    let mut section = FieldList::default();
    // A crashed server will restart from its snapshot, or from index 0 if it has none.
    let snapshot_index = server.disk().stable().snapshot.last.index.0;
    let commit_index = match server.node() {
        Some(node) => words::number(node.commit_index().0),
        None => words::lost_and_then(snapshot_index),
    };
    section.paper("commitIndex", commit_index.clone());
    // A server applies entries in the same step in which it learns that they are committed.
    section.paper("lastApplied", commit_index);
    if server.node().is_none() {
        let state = match snapshot_index {
            0 => words::state_lost(),
            _ => words::state_lost_but_snapshot(),
        };
        section.value(words::state_machine(), state);
    }
    section
}

fn role_fields(server: &raft_sim::Server, now: Instant) -> FieldList {
    let mut section = FieldList::default();
    let Some(node) = server.node() else { return section };

    match node.role() {
        CoreRole::Follower(follower) => {
            section.value(words::leader(), servers(follower.leader));
            // With lease reads, a server that has just started pretends to have heard from a leader. Don't show that.
            if let Some(heard) = follower.heard
                && server.has_known_leader()
                && let Some(us) = age_us(server, heard, now)
            {
                section.value(words::last_heard(), words::last_heard_ago(us / US_PER_MS));
            }
        }
        CoreRole::PreCandidate(candidate) => {
            section.value(words::pre_votes_granted(), tally_text(node, &candidate.votes));
        }
        CoreRole::Candidate(candidate) => {
            section.value(words::votes_granted(), tally_text(node, &candidate.votes));
            let own_vote = if !node.configuration().is_voter(node.id()) {
                words::own_vote_does_not_count()
            } else if candidate.own_vote {
                words::voted_for_itself()
            } else {
                // In a two-stage election, a candidate may already have voted for another one.
                words::voted_before()
            };
            section.value(words::own_vote(), own_vote);
        }
        CoreRole::Leader(leader) => {
            if let Some(lease) = leader.lease {
                section.value(words::lease(), lease_end_text(server, lease.deadline, now));
            } else if node.settings().lease_drift_ppm_max.is_some() {
                // Leases are enabled, but this leader holds none.
                section.value(words::lease(), words::none());
            }
            let reads = leader.reads.len() + leader.early_reads.len();
            section.number(words::queued_reads(), reads as u64);
            if let Some(transfer) = leader.transfer {
                section.value(words::transferring_to(), servers([transfer.to]));
            }
            section.value(words::uncommitted(), words::bytes(leader.uncommitted_bytes));
        }
    }
    section
}

/// The granted and needed votes. In joint consensus, the text covers both groups.
fn tally_text(node: &Node<kv::Command>, votes: &ByNode<bool>) -> Text {
    let voters = electorate(node.configuration(), node.settings().rules);
    let tally = voters.count(|voter| votes.get(NodeId(voter)) == Some(&true));
    let groups = tally
        .groups
        .iter()
        .map(|group| words::votes_of_needed(group.count(), group.needed));
    groups.reduce(words::old_and_new).unwrap_or_else(words::none)
}

/// How long ago a lease expired, or else the cluster time at which it will.
fn lease_end_text(server: &raft_sim::Server, deadline: Instant, now: Instant) -> Text {
    match age_us(server, deadline, now) {
        Some(us @ 1..) => words::expired_ago(us / US_PER_MS),
        _ => controls::seconds(server.clock().time_of(deadline).0),
    }
}

/// The age of a clock reading in the server's own time; `None` if the clock shows an earlier time. A past reading
/// cannot be converted to cluster time, because the clock does not remember its earlier speeds.
fn age_us(server: &raft_sim::Server, reading: Instant, now: Instant) -> Option<u64> {
    server.clock().shows_at(now).0.checked_sub(reading.0)
}

/// The timers of the server's role, its clock's drift, and its backlog.
fn timer_fields(server: &raft_sim::Server, now: Instant) -> FieldList {
    let mut section = FieldList::default();
    let mut add_timer = |name: Text, timer: Option<Timer>| {
        if let Some(timer) = timer {
            section.value(name, timer_text(server, timer, now));
        }
    };
    match server.node().map(Node::role) {
        // As in the ring, a server that is not a voter shows no election timer.
        Some(CoreRole::Follower(_)) if !server.configuration().is_voter(server.id()) => {}
        // In a two-stage election, the same timer also holds the random delay before the follower campaigns.
        Some(CoreRole::Follower(follower)) if follower.waits_to_campaign => {
            add_timer(words::random_wait(), follower.election_timer);
        }
        Some(CoreRole::Follower(follower)) => add_timer(words::election_timeout(), follower.election_timer),
        Some(CoreRole::PreCandidate(candidate)) => {
            add_timer(words::election_timeout(), Some(candidate.election_timer));
            add_timer(words::requests_votes_again(), Some(candidate.retry_timer));
        }
        Some(CoreRole::Candidate(candidate)) => {
            add_timer(words::election_timeout(), Some(candidate.election_timer));
            add_timer(words::requests_votes_again(), Some(candidate.retry_timer));
        }
        Some(CoreRole::Leader(leader)) => {
            add_timer(words::next_heartbeat(), Some(leader.heartbeat_timer));
            add_timer(words::quorum_check(), leader.quorum_timer);
            add_timer(
                words::transfer_timeout(),
                leader.transfer.map(|transfer| transfer.timer),
            );
        }
        None => {}
    }

    section.value(words::clock_field(), drift_text(server.clock().drift_ppm()));
    section.count(words::backlog(), server.backlog());
    section
}

/// How long ago a timer expired, or else when it is due and how long it runs.
fn timer_text(server: &raft_sim::Server, timer: Timer, now: Instant) -> Text {
    // The duration is in the server's own time, even if its clock drifts or has jumped.
    let duration_ms = timer.deadline.since_us(timer.started) / US_PER_MS;
    match age_us(server, timer.deadline, now) {
        Some(us @ 1..) => words::expired_ago(us / US_PER_MS),
        _ => words::due(server.clock().time_of(timer.deadline).0, duration_ms),
    }
}

fn drift_text(drift_ppm: i64) -> Text {
    let percent = drift_ppm.unsigned_abs() / PPM_PER_PERCENT;
    match drift_ppm.cmp(&0) {
        Ordering::Equal => words::clock_accurate(),
        Ordering::Greater => words::fast_by(percent),
        Ordering::Less => words::slow_by(percent),
    }
}

fn configuration_fields(server: &raft_sim::Server) -> FieldList {
    let mut section = FieldList::default();
    let configuration = server.configuration();
    let listed = |members: &[NodeId]| servers(members.iter().copied());
    section.value(words::voters(), listed(configuration.voters()));
    if configuration.is_joint() {
        section.value(words::old_voters(), listed(configuration.outgoing()));
    }
    section.value(words::learners(), listed(configuration.learners()));
    section
}

/// The serial number of each client's last write. The pseudo-client that owns the initial log entries is left out.
fn session_fields(server: &raft_sim::Server) -> FieldList {
    let mut section = FieldList::default();
    let sessions = server.state().into_iter().flat_map(|state| state.sessions().iter());
    for (client, serial, _) in sessions.filter(|(client, ..)| *client != InitialDisk::CLIENT) {
        section.value(story::client(client.0), words::last_write(serial.0));
    }
    section
}

fn votes_of(world: &World, node: &Node<kv::Command>) -> Vec<VoteMark> {
    match node.role() {
        CoreRole::PreCandidate(candidate) => votes::votes(world, node, &candidate.votes),
        CoreRole::Candidate(candidate) => votes::votes(world, node, &candidate.votes),
        CoreRole::Follower(_) | CoreRole::Leader(_) => Vec::new(),
    }
}

/// What a leader knows about its followers.
fn peers(node: &Node<kv::Command>) -> Vec<Peer> {
    let Some(leader) = node.leader_state() else {
        return Vec::new();
    };
    let peer = |(server, progress): (NodeId, &raft_core::Progress)| Peer {
        server: server.0,
        next_index: progress.next_index.0,
        match_index: progress.match_index.0,
        state: match progress.state {
            ProgressState::Probe { .. } => words::probe(),
            ProgressState::Replicate { .. } => words::replicate(),
            ProgressState::Snapshot { .. } => words::sends_snapshot(),
        },
    };
    let followers = leader.progress.iter().filter(|(server, _)| *server != node.id());
    followers.map(peer).collect()
}

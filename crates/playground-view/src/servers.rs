//! The servers in the ring: role, term, timer, disk, and what is unusual about each.
//!
//! `last` always means the previous scene's value, whose unchanged parts are reused.

use std::rc::Rc;

use playground_model::{DiskState, Electorate, LogAfterCrash, Membership, ServerView, Timer, TimerKind};
use playground_text::story;
use raft_core::{Node, NodeId, Role as CoreRole, Settings};
use raft_sim::{World, kv};

use super::majorities::{electorate, members_for};
use super::shared::shared_or_new;
use super::votes::votes;
use crate::explain::flight::role;
use crate::queries::{is_isolated, running_nodes};

pub(super) fn servers(world: &World, last: &[ServerView]) -> Vec<ServerView> {
    let last = last.iter().map(Some).chain(std::iter::repeat(None));
    let servers = world.servers().iter().zip(last);
    servers
        .map(|(server, last)| self::server(world, server, last))
        .collect()
}

/// Keeps the previous scene's log lengths and commit indexes. Only screen readers use these fields, so they can wait
/// until the log table is next drawn.
pub(super) fn keep_entry_counts(servers: &mut [ServerView], last: &[ServerView]) {
    for (server, last) in servers.iter_mut().zip(last) {
        if server.role == last.role {
            server.log_len = last.log_len;
            server.commit_index = last.commit_index;
        }
    }
}

pub(crate) fn server(world: &World, server: &raft_sim::Server, last: Option<&ServerView>) -> ServerView {
    match server.node() {
        Some(node) => running_view(world, server, node, last),
        None => crashed_view(world, server),
    }
}

fn running_view(
    world: &World,
    server: &raft_sim::Server,
    node: &Node<kv::Command>,
    last: Option<&ServerView>,
) -> ServerView {
    let received_votes = match node.role() {
        CoreRole::PreCandidate(candidate) => Some(&candidate.votes),
        CoreRole::Candidate(candidate) => Some(&candidate.votes),
        CoreRole::Follower(_) | CoreRole::Leader(_) => None,
    };
    let votes = received_votes
        .map(|received_votes| votes(world, node, received_votes))
        .unwrap_or_default();
    let electorate = match received_votes {
        Some(_) => electorate(node.configuration(), node.settings().rules),
        None => Electorate::default(),
    };

    let (unsaved_term, unsaved_vote) = server.volatile_state();
    ServerView {
        id: node.id().0,
        role: role(server),
        term: node.current_term().0,
        leader: node.leader().map(|leader| leader.0),
        timer: shown_timer(world, server, node),
        votes: shared_or_new(last.map(|last| &last.votes), votes),
        electorate,
        voted_for: node.voted_for().map(|id| id.0),
        term_is_volatile: unsaved_term.is_some(),
        vote_is_volatile: unsaved_vote.is_some(),
        log_len: node.log().last_index().0,
        commit_index: node.commit_index().0,
        log_after_crash: None,
        paused: server.is_paused(),
        own_timeout_us: Some(timeout_us(node.settings())).filter(|&own| own != timeout_us(world.settings())),
        transferring_to: node.leader_state().and_then(|leader| Some(leader.transfer?.to.0)),
        ..common_fields(world, server)
    }
}

fn timeout_us(settings: &Settings) -> (u64, u64) {
    (settings.election_timeout_us_min, settings.election_timeout_us_max)
}

/// The one timer that the ring shows for a server. A server that neither votes nor leads shows none.
fn shown_timer(world: &World, server: &raft_sim::Server, node: &Node<kv::Command>) -> Option<Timer> {
    if !node.configuration().is_voter(node.id()) && node.leader_state().is_none() {
        return None;
    }
    let (kind, timer) = match node.role() {
        CoreRole::Follower(follower) if follower.waits_to_campaign => {
            (TimerKind::ElectionDelay, follower.election_timer?)
        }
        CoreRole::Follower(follower) => (TimerKind::Election, follower.election_timer?),
        CoreRole::PreCandidate(candidate) => (TimerKind::Election, candidate.election_timer),
        CoreRole::Candidate(candidate) => (TimerKind::Election, candidate.election_timer),
        CoreRole::Leader(leader) => (TimerKind::Heartbeat, leader.heartbeat_timer),
    };
    Some(Timer {
        kind,
        // A node's timers use its server's clock, but the scene uses cluster time.
        deadline_us: server.clock().time_of(timer.deadline).0,
        scale_us: longest_timeout_us(world),
    })
}

/// The fields that running and crashed servers have in common. Those that need a running node are left blank.
fn common_fields(world: &World, server: &raft_sim::Server) -> ServerView {
    let id = server.id();
    let configuration = members_for(world, server);
    ServerView {
        id: id.0,
        name: story::server(id.0),
        note: None,
        comparison: None,
        role: role(server),
        term: 0,
        leader: None,
        timer: None,
        votes: Rc::default(),
        electorate: Electorate::default(),
        hides_tally: false,
        voted_for: None,
        term_is_volatile: false,
        vote_is_volatile: false,
        log_len: 0,
        commit_index: 0,
        log_after_crash: None,
        paused: false,
        membership: Membership::of(id, &configuration),
        is_isolated: is_isolated(world, id),
        drift_ppm: server.clock().drift_ppm(),
        own_timeout_us: None,
        disk: if server.node().is_none() && server.crash().is_some_and(|crash| crash.is_disk_failure) {
            DiskState::Failed
        } else if server.disk().is_stalled() {
            DiskState::Stalled
        } else if server.disk().config().write_us_max > world.config().disk.write_us_max {
            DiskState::Slow
        } else {
            DiskState::Normal
        },
        transferring_to: None,
        violates_property: violates_property(world, server.id()),
        value: None,
        status: None,
    }
}

/// The scale that all timers share, so that they can be compared.
fn longest_timeout_us(world: &World) -> u64 {
    let longest = |node: &Node<_>| {
        let settings = node.settings();
        settings.election_timeout_us_max.max(settings.leader_stickiness_us())
    };
    running_nodes(world).map(longest).max().unwrap_or_default()
}

/// The view of a crashed server, which has only its disk left.
fn crashed_view(world: &World, server: &raft_sim::Server) -> ServerView {
    let disk = server.disk().stable();
    ServerView {
        id: server.id().0,
        term: disk.hard_state.current_term.0,
        voted_for: disk.hard_state.voted_for.map(|id| id.0),
        log_len: disk.log.last_index().0,
        log_after_crash: server.crash().map(|crash| LogAfterCrash {
            kept: crash.kept.0,
            had: crash.had.0,
        }),
        ..common_fields(world, server)
    }
}

/// Whether this server was involved in a violation.
fn violates_property(world: &World, id: NodeId) -> bool {
    let violations = world
        .properties()
        .into_iter()
        .flat_map(raft_sim::Properties::violations);
    let mut facts = violations.flat_map(|violation| &violation.facts);
    facts.any(|fact| match *fact {
        // Blame the server that gave the contradicting answer.
        raft_sim::Fact::Returned { from, .. } => from == id,
        _ => fact.server() == Some(id),
    })
}

//! Collects the data for a sequence diagram's tables of states: each server's role, vote, log and values, and the
//! tallies of votes and copies.

use playground_text::{Text, ring, sequence as words};
use raft_core::{Index, NodeId};
use raft_sim::{Properties, Server, Timeline, World, kv};

use super::messages::entries_of;
use crate::model::sequence::Standing;
use crate::model::situation::Situation;
use crate::model::states::{Count, ServerState, States};
use crate::model::{LogTail, Outlook, Role, ServerView, TimerKind, label};
use crate::view::copies::copies;
use crate::view::queries::leader_node;
use crate::view::servers;
use crate::view::tails::tails;

/// The most key-value pairs collected per server, which is more than its column has room for.
const VALUES_MAX: usize = 12;

pub(super) fn states(world: &World) -> States {
    let servers = world.servers().iter().zip(tails(world));
    States {
        servers: servers.map(|(server, log)| state(world, server, log)).collect(),
        waiting_clients: Vec::new(),
        counts: Vec::new(),
    }
}

/// The states at the cursor, along with the waiting clients and the tallies.
pub(super) fn current_states(timeline: &Timeline) -> States {
    States {
        waiting_clients: timeline.world().calls().map(|(client, ..)| client.0).collect(),
        counts: counts(timeline),
        ..states(timeline.world())
    }
}

/// The tallies toward a majority: first the copies of each leader's entry, then each candidate's votes.
fn counts(timeline: &Timeline) -> Vec<Count> {
    let world = timeline.world();
    let copy_counts = copies(world, &Situation::of(timeline).leaders)
        .into_iter()
        // A tally omits crashed servers, so it can fall short for a committed entry. Skip such a tally.
        .filter(|entry| entry.outlook != Outlook::Committed || entry.tally.is_met())
        .map(|entry| Count {
            server: entry.leader,
            entry: Some(counted_entry(world, entry.leader, entry.index)),
            tally: entry.tally,
        });

    let views = world
        .servers()
        .iter()
        .map(|server| servers::server(world, server, None));
    let candidates = views.filter(|view| view.role == Role::Candidate);
    let vote_counts = candidates.filter_map(|view| {
        Some(Count {
            server: view.id,
            entry: None,
            tally: view.vote_tally()?,
        })
    });

    // A server's own vote or copy counts only once it is on disk.
    let has_begun = |count: &Count| count.tally.groups.iter().any(|group| group.count() > 0);
    copy_counts.chain(vote_counts).filter(has_begun).collect()
}

/// Names the entry whose copies are counted. A retried write is named by its index, because the same write may have
/// been committed long ago.
fn counted_entry(world: &World, leader: u64, index: u64) -> Text {
    if world
        .server(NodeId(leader))
        .is_some_and(|server| is_retry(server, index))
    {
        words::entry(index)
    } else {
        entries_of(world, leader, index, index)
    }
}

fn is_retry(server: &Server, index: u64) -> bool {
    label::original(Index(index), |index| server.log().get(index)).is_some()
}

fn state(world: &World, server: &Server, log: LogTail) -> ServerState {
    let view = servers::server(world, server, None);
    let members = server.configuration();
    let groups = [members.outgoing(), members.voters()]
        .into_iter()
        .filter(|group| !group.is_empty());
    let pairs = server.state().into_iter().flat_map(kv::Store::iter).take(VALUES_MAX);

    let own_time = server.clock().shows_at(world.now());
    let lease = server.node().and_then(|node| node.leader_state()?.lease);
    let timer = view.timer.filter(|timer| timer.kind != TimerKind::Heartbeat);

    let indexes = || (1..=log.last_index).rev().take(log.entries.len());
    let committed = world.properties().map(Properties::committed);
    let is_committed = |index| committed.is_some_and(|committed| committed.get(index) == server.log().get(index));

    ServerState {
        standing: Standing {
            role: view.role,
            term: view.term,
        },
        title: title(world, server, &view, &log),
        is_paused: view.paused,
        voted_for: view.voted_for,
        voters: groups.map(|group| group.iter().map(|id| id.0).collect()).collect(),
        committed: indexes().filter(|&index| is_committed(Index(index))).collect(),
        retries: indexes().filter(|&index| is_retry(server, index)).collect(),
        timer_us: timer.map(|timer| timer.deadline_us.saturating_sub(world.now().0)),
        log,
        values: pairs.map(|(key, value)| format!("{key}={value}").into()).collect(),
        lease_us: lease
            .filter(|lease| !lease.is_due(own_time))
            .map(|lease| lease.deadline.0 - own_time.0),
    }
}

/// The word for a server's role. A pause, an election delay or not being a voter can take the role's place.
fn title(world: &World, server: &Server, view: &ServerView, log: &LogTail) -> Text {
    if view.role == Role::Crashed {
        words::down()
    } else if view.paused {
        words::paused()
    } else if view.timer.is_some_and(|timer| timer.kind == TimerKind::ElectionDelay) {
        words::waiting()
    } else if view.role == Role::Follower && !server.configuration().is_voter(server.id()) {
        non_voter_title(world, server, log)
    } else {
        view.role.word()
    }
}

/// A server with an empty log may not know that it is a learner, so the leader's configuration counts too.
fn non_voter_title(world: &World, server: &Server, log: &LogTail) -> Text {
    let id = server.id();
    let is_new = log.last_index == 0;
    let is_leaders_learner = leader_node(world).is_some_and(|leader| leader.configuration().learners().contains(&id));
    if server.configuration().learners().contains(&id) || (is_new && is_leaders_learner) {
        ring::learner()
    } else if is_new {
        words::newcomer()
    } else {
        ring::not_a_member()
    }
}

//! Collects the data for the tables above and below a sequence diagram, which show each server's role, vote, log and
//! values at one moment.
//!
//! The table below the diagram also shows *tallies*, which count toward a majority: the votes that a candidate has
//! received, or the servers that a leader knows to have an entry.

use playground_model::sequence::Standing;
use playground_model::states::{Count, ServerState, States};
use playground_model::{LogTail, Outlook, Role, ServerView, TimerKind, label};
use playground_text::{Text, ring, sequence as words};
use raft_core::{Index, NodeId};
use raft_sim::{Properties, Server, Timeline, World, kv};

use super::messages::entries_of;
use crate::copies::copies;
use crate::queries::leader_node;
use crate::servers;
use crate::situation::situation_at;
use crate::tails::tails;

/// The most key-value pairs collected per server, which is more than its column has room for.
const VALUES_MAX: usize = 12;

/// The servers' states, without waiting clients or tallies.
pub(super) fn states(world: &World) -> States {
    let servers = world.servers().iter().zip(tails(world));
    States {
        servers: servers.map(|(server, log)| server_state(world, server, log)).collect(),
        waiting_clients: Vec::new(),
        counts: Vec::new(),
    }
}

/// The states at the timeline's current moment, along with the waiting clients and the tallies.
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
    let mut counts = Vec::new();

    for entry in copies(world, &situation_at(timeline).leaders) {
        // Don't show a committed entry with less than a majority, as happens once its leader is cut off.
        if entry.outlook == Outlook::Committed && !entry.tally.is_met() {
            continue;
        }
        counts.push(Count {
            server: entry.leader,
            entry: Some(entry_label(world, entry.leader, entry.index)),
            tally: entry.tally,
        });
    }

    for server in world.servers() {
        let view = servers::server(world, server, None);
        if view.role == Role::Candidate
            && let Some(tally) = view.vote_tally()
        {
            counts.push(Count {
                server: view.id,
                entry: None,
                tally,
            });
        }
    }

    // Hide the tallies that are still at zero. Even a server's own vote or copy counts only once it is on disk.
    counts.retain(|count| count.tally.groups.iter().any(|group| group.count() > 0));
    counts
}

/// Names the entry whose copies are counted. A retried write is named by its index, because the same write may have
/// been committed long ago.
fn entry_label(world: &World, leader: u64, index: u64) -> Text {
    if world
        .server(NodeId(leader))
        .is_some_and(|server| is_retry(server, index))
    {
        words::entry(index)
    } else {
        entries_of(world, leader, index, index)
    }
}

/// Whether the entry at `index` repeats a client's request from earlier in the log.
fn is_retry(server: &Server, index: u64) -> bool {
    label::original(Index(index), |index| server.log().get(index)).is_some()
}

fn server_state(world: &World, server: &Server, log: LogTail) -> ServerState {
    let view = servers::server(world, server, None);
    let election_timer = view.timer.filter(|timer| timer.kind != TimerKind::Heartbeat);
    let shown_indexes = (1..=log.last_index).rev().take(log.entries.len());
    let pairs = server.state().into_iter().flat_map(kv::Store::iter).take(VALUES_MAX);

    ServerState {
        standing: Standing {
            role: view.role,
            term: view.term,
        },
        title: title(world, server, &view, &log),
        is_paused: view.paused,
        voted_for: view.voted_for,
        voters: voter_groups(server),
        committed: shown_indexes
            .clone()
            .filter(|&index| is_committed(world, server, Index(index)))
            .collect(),
        retries: shown_indexes.filter(|&index| is_retry(server, index)).collect(),
        timer_us: election_timer.map(|timer| timer.deadline_us.saturating_sub(world.now().0)),
        log,
        values: pairs.map(|(key, value)| format!("{key}={value}").into()).collect(),
        lease_us: remaining_lease_us(world, server),
    }
}

/// The voters in a server's own configuration: one group or, in joint consensus, the old group and the new one.
fn voter_groups(server: &Server) -> Vec<Vec<u64>> {
    let members = server.configuration();
    [members.outgoing(), members.voters()]
        .into_iter()
        .filter(|group| !group.is_empty())
        .map(|group| group.iter().map(|id| id.0).collect())
        .collect()
}

/// Whether a server's entry at `index` is committed, even if the server does not know that yet. The simulator's
/// property checker keeps the log of everything that any server has committed.
fn is_committed(world: &World, server: &Server, index: Index) -> bool {
    let committed_log = world.properties().map(Properties::committed);
    committed_log.is_some_and(|log| log.get(index) == server.log().get(index))
}

/// The time left on a leader's read lease, by its own clock. `None` if it has no lease or the lease has expired.
fn remaining_lease_us(world: &World, server: &Server) -> Option<u64> {
    let own_time = server.clock().shows_at(world.now());
    let lease = server.node()?.leader_state()?.lease?;
    if lease.is_due(own_time) {
        return None;
    }
    Some(lease.deadline.0 - own_time.0)
}

/// The word that describes a server: its role, unless it is down, paused, waiting to campaign or not a voter.
fn title(world: &World, server: &Server, view: &ServerView, log: &LogTail) -> Text {
    if view.role == Role::Crashed {
        words::down()
    } else if view.role == Role::Stopped {
        words::stopped()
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

/// Tells learners, new servers and other non-members apart.
///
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

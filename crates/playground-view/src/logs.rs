//! The log table: one row per server.
//!
//! A row has the server's log, the leader's progress for that server, and the server's key-value state. A crashed
//! server's row shows what is on its disk. `last` always means the previous scene's value, which is reused where
//! possible.

use std::rc::Rc;

use playground_model::{LogEntries, LogRow, ProgressView, SimulatedLog, SnapshotView};
use raft_core::{Index, Node, NodeId, Payload, Rule, Snapshot, Term};
use raft_sim::{World, kv};

use super::differences;
use crate::queries::{authority, known_members, leader_node};

/// Builds the rows and remembers which leader they were compared with.
#[derive(Debug, Default)]
pub(super) struct LogRowBuilder {
    compared_with: Option<NodeId>,
}

impl LogRowBuilder {
    pub(super) fn rows(&mut self, world: &World, last: &[LogRow]) -> Vec<LogRow> {
        let leader = leader_node(world);
        let mut rows: Vec<LogRow> = world
            .servers()
            .iter()
            .enumerate()
            .map(|(nth, server)| log_row(world, server, leader, last.get(nth)))
            .collect();

        // The previous rows' differences can be reused only if they were found against the same leader.
        let leader = authority(world).map(Node::id);
        let is_same_leader = self.compared_with == leader;
        self.compared_with = leader;
        if let Some(leader) = leader {
            differences::mark_differences(&mut rows, leader.0, is_same_leader.then_some(last));
        }
        differences::mark_states(&mut rows, leader.map(|leader| leader.0), last);
        rows
    }
}

fn log_row(
    world: &World,
    server: &raft_sim::Server,
    leader: Option<&Node<kv::Command>>,
    last: Option<&LogRow>,
) -> LogRow {
    let node = server.node();
    let log = server.log();
    let commit_index = node.map_or(Index(0), Node::commit_index);
    let durable_index = world.stored_index(server);
    let snapshot: &Snapshot = node.map_or(&*server.disk().stable().snapshot, Node::snapshot);
    let applies_copies = node.is_some_and(|node| !node.settings().rules.has(Rule::DeduplicateRetries));
    LogRow {
        server: server.id().0,
        entries: LogEntries::Simulated(SimulatedLog {
            log: log.clone(),
            commit_index,
            durable_index,
            applies_copies,
            members: known_members(world, server),
            failed_writes: world.failed_writes().clone(),
        }),
        first_index: log.first_index().0,
        commit_index: commit_index.0,
        durable_index: durable_index.0,
        snapshot_index: snapshot.last.index.0,
        snapshot: (log.base().index.0 > 0).then(|| snapshot_view(snapshot, last)),
        differing: Rc::default(),
        progress: leader.and_then(|leader| progress(leader, server.id())),
        state: key_values(server.state(), last.map(|row| &row.state)),
        differing_keys: Rc::default(),
        crashed: node.is_none(),
    }
}

fn snapshot_view(snapshot: &Snapshot, last: Option<&LogRow>) -> Rc<SnapshotView> {
    match last.and_then(|row| row.snapshot.as_ref()) {
        Some(last) if last.source == *snapshot => Rc::clone(last),
        _ => Rc::new(SnapshotView::new(snapshot)),
    }
}

fn progress(leader: &Node<kv::Command>, follower: NodeId) -> Option<ProgressView> {
    let progress = leader.leader_state()?.progress.get(follower)?;
    // Until an entry matches, the leader is still searching backward for the point where the logs agree.
    let is_searching = progress.match_index.0 == 0;
    let first = if is_searching {
        initial_next_index(leader, progress.next_index)
    } else {
        None
    };
    Some(ProgressView {
        next_index: progress.next_index.0,
        match_index: progress.match_index.0,
        first_next_index: first.map(|first| first.0),
    })
}

/// The nextIndex with which the leader began its term, if it has since stepped back to a lower `next_index`.
///
/// The leader does not remember that value, but it is the index after the last entry from an earlier term. It is
/// unknown if that entry has been compacted, or if the members have changed, because the follower may have joined
/// later.
fn initial_next_index(leader: &Node<kv::Command>, next_index: Index) -> Option<Index> {
    let log = leader.log();
    let last_at_election =
        log.last_with_term_at_most(Term(leader.current_term().0.saturating_sub(1)), log.last_index());
    if last_at_election < next_index || last_at_election <= log.base().index {
        return None;
    }

    let mut own_entries = log.iter_from(last_at_election.next());
    let has_changed_members = own_entries.any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)));
    (!has_changed_members).then_some(last_at_election.next())
}

type KeyValues = Rc<[(Rc<str>, Rc<str>)]>;

/// A store's keys and values. Returns `last` if they are unchanged.
fn key_values(state: Option<&kv::Store>, last: Option<&KeyValues>) -> KeyValues {
    let pairs = || state.into_iter().flat_map(kv::Store::iter);
    let is_same = |last: &&KeyValues| {
        let last = last.iter().map(|(key, value)| (&**key, &**value));
        last.eq(pairs().map(|(key, value)| (&**key, &**value)))
    };
    match last.filter(is_same) {
        Some(last) => last.clone(),
        None => pairs()
            .map(|(key, value)| (Rc::from(&**key), Rc::from(&**value)))
            .collect(),
    }
}

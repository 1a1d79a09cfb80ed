//! A server's disk: what is durable, what is being written, and what a crash would lose.
//!
//! A server changes its term, vote and log in memory first, and the disk catches up later. This part of the server's
//! details panel shows the gap between the two.

use playground_text::{Text, controls, logs, messages, server as words};
use raft_core::{Index, Instant, NodeId, Term, Write};
use raft_sim::{Command, EventKind, Timeline, World, kv};

use super::fields::{FieldList, servers};
use crate::queries::past_commands;

/// At most this many pending writes are listed; the rest are only counted.
const WRITES_MAX: usize = 4;

/// The part of a server's persistent state that is only in memory, and that a crash therefore loses.
struct UnsavedState {
    /// The last entry in memory that is also on disk.
    last_durable: Index,
    last_in_memory: Index,
    /// The current term, if the disk has an older one.
    term: Option<Term>,
    /// The vote in the current term, if it is not on disk.
    vote: Option<NodeId>,
}

/// Lists what is on disk, what is waiting for the disk, and how long a write takes. For a crashed server, only the
/// write time is listed.
pub(super) fn on_disk(world: &World, server: &raft_sim::Server) -> FieldList {
    let mut section = FieldList::default();
    let disk = server.disk();
    if server.node().is_some() {
        let durable = disk.stable().hard_state;
        section.values(
            words::durable_term_and_vote(),
            [words::number(durable.current_term.0), servers(durable.voted_for)],
        );
        section.number(words::durable_log(), world.stored_index(server).0);
        section.values(words::pending_writes(), pending_writes(server));
        section.count(words::held_messages(), world.held(server.id()).count());
    }
    let us_min = disk.config().write_us_min;
    let us_max = disk.config().write_us_max;
    let time = if disk.is_stalled() {
        words::stalled()
    } else if us_min == us_max {
        controls::milliseconds(us_max)
    } else {
        words::between(us_min, us_max)
    };
    section.value(words::write_time(), time);
    section
}

/// The writes that are not durable yet, oldest first, each with the time at which it will complete.
fn pending_writes(server: &raft_sim::Server) -> Vec<Text> {
    let disk = server.disk();
    let mut values = Vec::new();
    for (_, write, done_at) in disk.writes().take(WRITES_MAX) {
        let done_at = if disk.is_stalled() { None } else { Some(done_at) };
        values.extend(describe_write(server.id(), write, done_at));
    }

    let unlisted = disk.pending().saturating_sub(WRITES_MAX);
    if unlisted > 0 {
        values.push(words::more_writes(unlisted as u64));
    } else if values.is_empty() {
        values.push(words::number(0));
    }
    values
}

/// Joins a write's contents and its completion time into one text. Returns `None` if it has neither.
fn describe_write(server: NodeId, write: &Write<kv::Command>, done_at: Option<Instant>) -> Option<Text> {
    let hard_state = write.hard_state.as_ref();
    let term = hard_state.map(|state| logs::term(state.current_term.0));
    let vote = hard_state.and_then(|state| describe_vote(server, state.voted_for));
    let snapshot = write
        .snapshot
        .as_ref()
        .map(|saved| words::snapshot(saved.snapshot.last.index.0));
    let entries = write.suffix.as_ref().map(|suffix| {
        let before = suffix.first_index.previous().0;
        let last = before + suffix.entries.len() as u64;
        // A suffix without entries only truncates the log.
        describe_entries(before, last).unwrap_or_else(|| words::truncation(before))
    });
    let time = done_at.map(|at| controls::seconds(at.0));

    let parts = [term, vote, snapshot, entries, time];
    parts.into_iter().flatten().reduce(words::with)
}

/// Adds two things to `section`: what a crash would lose now, and what the last crash lost.
pub(super) fn crashes(section: &mut FieldList, timeline: &Timeline, server: &raft_sim::Server) {
    if let Some(node) = server.node() {
        let (term, vote) = server.volatile_state();
        let unsaved = UnsavedState {
            last_durable: timeline.world().stored_index(server),
            last_in_memory: node.log().last_index(),
            term,
            vote,
        };
        let mut losses = describe_unsaved(server.id(), &unsaved);
        if node.leader_state().is_some() {
            losses.push(words::leadership());
        }
        losses.push(words::memory());
        section.values(words::crash_now(), losses);
    }

    if let Some((crashed_at, unsaved, is_planned)) = last_crash(timeline, server) {
        let (when, lost) = if is_planned {
            (words::last_stop(), words::stop_lost())
        } else {
            (words::last_crash(), words::crash_lost())
        };
        section.value(when, controls::seconds(crashed_at.0));
        let mut losses = if was_erased_since(timeline, server.id(), crashed_at) {
            vec![words::whole_disk()]
        } else {
            describe_unsaved(server.id(), &unsaved)
        };
        losses.push(words::memory());
        section.values(lost, losses);
    }
}

/// When the server last crashed, what it lost, and whether that was a planned stop. A server keeps this record only
/// while it is down, so after a restart the crash is looked up in the timeline's events.
fn last_crash(timeline: &Timeline, server: &raft_sim::Server) -> Option<(Instant, UnsavedState, bool)> {
    if let Some(crash) = server.crash() {
        let unsaved = UnsavedState {
            last_durable: crash.kept,
            last_in_memory: crash.had,
            term: crash.lost_term,
            vote: crash.lost_vote,
        };
        return Some((crash.at, unsaved, crash.is_planned));
    }

    let events_so_far = timeline.world().events();
    for event in timeline.events().iter().rev() {
        if event.id.0 <= events_so_far
            && event.server == Some(server.id())
            && let EventKind::Crashed {
                kept,
                had,
                lost_term,
                lost_vote,
                is_planned,
                ..
            } = event.kind
        {
            let unsaved = UnsavedState {
                last_durable: kept,
                last_in_memory: had,
                term: lost_term,
                vote: lost_vote,
            };
            return Some((event.at, unsaved, is_planned));
        }
    }
    None
}

fn was_erased_since(timeline: &Timeline, server: NodeId, since: Instant) -> bool {
    let erasure = Command::EraseDisk { server };
    past_commands(timeline)
        .iter()
        .any(|(moment, command)| moment.at >= since && *command == erasure)
}

fn describe_unsaved(server: NodeId, unsaved: &UnsavedState) -> Vec<Text> {
    let parts = [
        describe_entries(unsaved.last_durable.0, unsaved.last_in_memory.0),
        unsaved.term.map(|term| logs::term(term.0)),
        describe_vote(server, unsaved.vote),
    ];
    parts.into_iter().flatten().collect()
}

fn describe_vote(server: NodeId, voted_for: Option<NodeId>) -> Option<Text> {
    let candidate = voted_for?;
    if candidate == server {
        Some(words::vote_for_itself())
    } else {
        Some(words::vote_for(candidate.0))
    }
}

/// Names the entries `after + 1..=last`. Returns `None` if that range is empty.
fn describe_entries(after: u64, last: u64) -> Option<Text> {
    match last.saturating_sub(after) {
        0 => None,
        1 => Some(messages::entry(last)),
        _ => Some(messages::entries(after + 1, last)),
    }
}

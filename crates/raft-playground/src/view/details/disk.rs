//! A server's disk: what is durable, what is being written, and what a crash would lose.

use playground_text::{Text, controls, logs, messages, server as words};
use raft_core::{NodeId, Term};
use raft_sim::{Command, EventKind, Timeline, World};

use super::fields::{FieldList, servers};
use crate::view::queries::past_commands;

/// At most this many pending writes are listed; the rest are only counted.
const WRITES_MAX: usize = 4;

pub(super) fn on_disk(world: &World, server: &raft_sim::Server) -> FieldList {
    let mut section = FieldList::default();
    let disk = server.disk();
    if server.node().is_some() {
        let durable = disk.stable().hard_state;
        section.values(
            words::durable_term_and_vote(),
            [words::number(durable.current_term.0), servers(durable.voted_for)],
        );
        section.number(words::durable_log(), server.stored_index().0);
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
    let writes = disk.writes().take(WRITES_MAX);
    let mut values: Vec<Text> = writes
        .filter_map(|(_, write, done_at)| {
            let hard_state = write.hard_state.as_ref();
            let suffix = write.suffix.as_ref().map(|suffix| {
                let before = suffix.first_index.previous().0;
                let last = before + suffix.entries.len() as u64;
                entries_after(before, last).unwrap_or_else(|| words::truncation(before))
            });
            let parts = [
                hard_state.map(|hard_state| logs::term(hard_state.current_term.0)),
                hard_state.and_then(|hard_state| vote(server.id(), hard_state.voted_for)),
                write
                    .snapshot
                    .as_ref()
                    .map(|write| words::snapshot(write.snapshot.last.index.0)),
                suffix,
                (!disk.is_stalled()).then(|| controls::seconds(done_at.0)),
            ];
            parts.into_iter().flatten().reduce(words::with)
        })
        .collect();
    match disk.pending().saturating_sub(WRITES_MAX) {
        0 if values.is_empty() => values.push(words::number(0)),
        0 => {}
        more => values.push(words::more_writes(more as u64)),
    }
    values
}

/// Adds what a crash would lose now, and what the last crash lost.
pub(super) fn crashes(section: &mut FieldList, timeline: &Timeline, server: &raft_sim::Server) {
    if let Some(node) = server.node() {
        let (term, voted_for) = server.volatile_state();
        let mut losses = lost(
            server.id(),
            server.stored_index().0,
            node.log().last_index().0,
            term,
            voted_for,
        );
        losses.extend(node.leader_state().map(|_| words::leadership()));
        losses.push(words::memory());
        section.values(words::crash_now(), losses);
    }

    // Use the server's own record of its crash, or else the latest crash among the recorded events.
    let cursor_event = timeline.world().events();
    let mut events = timeline
        .events()
        .iter()
        .rev()
        .filter(|event| event.id.0 <= cursor_event);
    let recorded_crash = events.find_map(|event| match event.kind {
        EventKind::Crashed {
            kept,
            had,
            lost_term,
            lost_vote,
            ..
        } if event.server == Some(server.id()) => Some((event.at, kept, had, lost_term, lost_vote)),
        _ => None,
    });
    let crash = server
        .crash()
        .map(|crash| (crash.at, crash.kept, crash.had, crash.lost_term, crash.lost_vote));
    if let Some((at, kept, had, term, voted_for)) = crash.or(recorded_crash) {
        section.value(words::last_crash(), controls::seconds(at.0));
        let erasure = Command::EraseDisk { server: server.id() };
        let was_erased = past_commands(timeline)
            .iter()
            .any(|(moment, command)| moment.at >= at && *command == erasure);
        let mut values = if was_erased {
            vec![words::whole_disk()]
        } else {
            lost(server.id(), kept.0, had.0, term, voted_for)
        };
        values.push(words::memory());
        section.values(words::crash_lost(), values);
    }
}

/// Describes the entries, term and vote that are not on disk. The log ends at index `had` in memory and at `kept` on
/// disk.
fn lost(server: NodeId, kept: u64, had: u64, term: Option<Term>, voted_for: Option<NodeId>) -> Vec<Text> {
    let losses = [
        entries_after(kept, had),
        term.map(|term| logs::term(term.0)),
        vote(server, voted_for),
    ];
    losses.into_iter().flatten().collect()
}

fn vote(server: NodeId, voted_for: Option<NodeId>) -> Option<Text> {
    voted_for.map(|candidate| {
        if candidate == server {
            words::vote_for_itself()
        } else {
            words::vote_for(candidate.0)
        }
    })
}

/// Names the entries after `kept`, up to and including `had`.
fn entries_after(kept: u64, had: u64) -> Option<Text> {
    match had.saturating_sub(kept) {
        0 => None,
        1 => Some(messages::entry(had)),
        _ => Some(messages::entries(kept + 1, had)),
    }
}

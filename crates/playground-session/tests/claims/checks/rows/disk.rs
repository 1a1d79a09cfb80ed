//! Checks the rows under "Disk, and what a crash loses" in a server's inspector against the `Oracle`, an independent
//! replay of the simulation.
//!
//! A table entry pairs the name of a row's label with its check, whose comment quotes the label. Most checks work out
//! from the real cluster, `oracle.now`, which values belong next to the label, and `shows` compares them with the
//! row's. A row can also be checked against a server that should not have it, and must then be rejected.

use playground_text::{Text, controls, logs, messages, server as words};
use raft_core::{Index, NodeId, Write};
use raft_sim::{Disk, kv};

use super::{count, names, reject_unexpected_row, shows};
use crate::claims::checks::{Claim, Conditions, Oracle, Table};
use crate::claims::cluster::Unsaved;

/// Any further pending writes are only counted.
const LISTED_WRITES_MAX: usize = 4;

pub(crate) const CHECKS: Table = &[
    ("durable_term_and_vote", durable_term_and_vote_row),
    ("durable_log", durable_log_row),
    ("pending_writes", pending_writes_row),
    ("held_messages", held_messages_row),
    ("write_time", write_time_row),
    ("crash_now", crash_now_row),
    ("last_crash", last_crash_row),
    ("crash_lost", crash_lost_row),
];

/// "term and vote on disk"
fn durable_term_and_vote_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let saved = oracle.now.saved_state(row.server());
    let term_matches = row.values[0] == words::number(saved.current_term.0);
    let vote_matches = row.values[1..] == [names(saved.voted_for.as_slice())];
    vec![term_matches, vote_matches]
}

/// "log on disk up to"
fn durable_log_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let Some(node) = oracle.now.node(row.server()) else {
        return reject_unexpected_row();
    };
    shows(row, [words::number(oracle.now.unsaved(node).last_saved.0)])
}

/// "pending writes"
fn pending_writes_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let writes = oracle
        .now
        .disk(row.server())
        .map(|disk| pending_writes(row.server(), disk));
    shows(row, writes.unwrap_or_default())
}

/// "messages waiting for the disk"
fn held_messages_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, [count(oracle.now.world.held(row.server()).count())])
}

/// "time per write"
fn write_time_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows(row, oracle.now.disk(row.server()).map(write_time))
}

/// "a crash now would lose"
///
/// The row lists whatever is not on disk yet, then any leadership, then the volatile state.
fn crash_now_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let server = row.server();
    let Some(node) = oracle.now.node(server) else {
        return reject_unexpected_row();
    };
    let mut lost = losses(server, oracle.now.unsaved(node));
    lost.extend(oracle.now.leads(server).then(words::leadership));
    lost.push(words::memory());
    shows(row, lost)
}

/// "last crash"
fn last_crash_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let crash = oracle.crashes.get(&row.server());
    shows(row, crash.map(|crash| controls::seconds(crash.at.0)))
}

/// "the last crash lost"
fn crash_lost_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let Some(crash) = oracle.crashes.get(&row.server()) else {
        return reject_unexpected_row();
    };
    if crash.was_disk_erased {
        return shows(row, [words::whole_disk(), words::memory()]);
    }
    let mut lost = losses(row.server(), crash.lost);
    lost.push(words::memory());
    shows(row, lost)
}

/// Lists the unsaved entries, term and vote, which a crash loses.
fn losses(server: NodeId, unsaved: Unsaved) -> Vec<Text> {
    let mut losses = Vec::from_iter(entries(unsaved.last_saved.next(), unsaved.last_in_memory));
    losses.extend(unsaved.term.map(|term| logs::term(term.0)));
    losses.extend(unsaved.vote.map(|candidate| vote(server, candidate)));
    losses
}

/// One line for each of the first few pending writes, with its contents and, unless the disk is stalled, when it will
/// finish. An idle disk shows "0".
fn pending_writes(server: NodeId, disk: &Disk) -> Vec<Text> {
    let mut lines = Vec::new();
    for (_, write, done_at) in disk.writes().take(LISTED_WRITES_MAX) {
        let mut parts = contents(server, write);
        if !disk.is_stalled() {
            parts.push(controls::seconds(done_at.0));
        }
        lines.extend(parts.into_iter().reduce(words::with));
    }
    match disk.pending() {
        0 => lines.push(count(0)),
        1..=LISTED_WRITES_MAX => {}
        pending => lines.push(words::more_writes((pending - LISTED_WRITES_MAX) as u64)),
    }
    lines
}

/// Lists what one disk write saves: the term and vote, a snapshot, and a change to the log.
fn contents(server: NodeId, write: &Write<kv::Command>) -> Vec<Text> {
    let mut parts = Vec::new();
    if let Some(state) = write.hard_state {
        parts.push(logs::term(state.current_term.0));
        parts.extend(state.voted_for.map(|candidate| vote(server, candidate)));
    }
    if let Some(saved) = &write.snapshot {
        parts.push(words::snapshot(saved.snapshot.last.index.0));
    }
    if let Some(suffix) = &write.suffix {
        // A suffix replaces the log from its first index on, so one without entries only truncates the log.
        let last = Index(suffix.first_index.0 + suffix.entries.len() as u64 - 1);
        parts.push(entries(suffix.first_index, last).unwrap_or_else(|| words::truncation(last.0)));
    }
    parts
}

fn write_time(disk: &Disk) -> Text {
    let config = disk.config();
    if disk.is_stalled() {
        words::stalled()
    } else if config.write_us_min == config.write_us_max {
        controls::milliseconds(config.write_us_max)
    } else {
        words::between(config.write_us_min, config.write_us_max)
    }
}

/// Describes the entries `first..=last`, or returns `None` if there are none.
fn entries(first: Index, last: Index) -> Option<Text> {
    if first == last {
        Some(messages::entry(last.0))
    } else {
        (first < last).then(|| messages::entries(first.0, last.0))
    }
}

fn vote(voter: NodeId, candidate: NodeId) -> Text {
    if candidate == voter {
        words::vote_for_itself()
    } else {
        words::vote_for(candidate.0)
    }
}

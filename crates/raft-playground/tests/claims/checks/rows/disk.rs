//! The rows under "Disk, and what a crash loses".

use playground_text::{Text, controls, logs, messages, server as words};
use raft_core::{Index, NodeId, Write};
use raft_sim::{Disk, kv};

use super::{count, names, shows};
use crate::claims::checks::Table;
use crate::claims::cluster::Unsaved;

/// Any further pending writes are only counted.
const LISTED_WRITES_MAX: usize = 4;

pub(crate) const CHECKS: Table = &[
    ("durable_term_and_vote", |oracle, row| {
        let saved = oracle.now.saved_state(row.server());
        vec![
            row.values[0] == words::number(saved.current_term.0),
            row.values[1..] == [names(saved.voted_for.as_slice())],
        ]
    }),
    ("durable_log", |oracle, row| {
        let Some(node) = oracle.now.node(row.server()) else {
            return vec![false];
        };
        shows(row, [words::number(oracle.now.unsaved(node).last_saved.0)])
    }),
    ("pending_writes", |oracle, row| {
        let writes = oracle
            .now
            .disk(row.server())
            .map(|disk| pending_writes(row.server(), disk));
        shows(row, writes.unwrap_or_default())
    }),
    ("held_messages", |oracle, row| {
        shows(row, [count(oracle.now.world.held(row.server()).count())])
    }),
    ("write_time", |oracle, row| {
        shows(row, oracle.now.disk(row.server()).map(write_time))
    }),
    ("crash_now", |oracle, row| {
        let server = row.server();
        let Some(node) = oracle.now.node(server) else {
            return vec![false];
        };
        let mut lost = losses(server, oracle.now.unsaved(node));
        lost.extend(oracle.now.leads(server).then(words::leadership));
        lost.push(words::memory());
        shows(row, lost)
    }),
    ("last_crash", |oracle, row| {
        let crash = oracle.crashes.get(&row.server());
        shows(row, crash.map(|crash| controls::seconds(crash.at.0)))
    }),
    ("crash_lost", |oracle, row| {
        let Some(crash) = oracle.crashes.get(&row.server()) else {
            return vec![false];
        };
        if crash.was_disk_erased {
            return shows(row, [words::whole_disk(), words::memory()]);
        }
        let mut lost = losses(row.server(), crash.lost);
        lost.push(words::memory());
        shows(row, lost)
    }),
];

fn losses(server: NodeId, unsaved: Unsaved) -> Vec<Text> {
    let mut losses = Vec::from_iter(entries(unsaved.last_saved.next(), unsaved.last_in_memory));
    losses.extend(unsaved.term.map(|term| logs::term(term.0)));
    losses.extend(unsaved.vote.map(|candidate| vote(server, candidate)));
    losses
}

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

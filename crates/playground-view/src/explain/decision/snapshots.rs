//! Decisions about taking, sending and installing snapshots.

use playground_model::Section::Paper;
use playground_text::{events, reasons, story};
use raft_core::{Index, NodeId, Position};

use super::Decision;

pub(super) fn began_sending(server: u64, to: NodeId, last: Position) -> Decision {
    let why = reasons::entries_compacted(to.0);
    Decision::new(story::started_snapshot(server, to.0, last.index.0), why, Paper("7"))
}

pub(super) fn received_chunk(server: u64, from: NodeId, bytes: u64, done: bool) -> Decision {
    let what = if done { events::has_snapshot } else { events::has_bytes };
    Decision::routine(what(server, from.0, bytes), Paper("7"))
}

pub(super) fn installed(server: u64, last: Position, kept: u64) -> Decision {
    let why = match kept {
        0 => reasons::snapshot_replaced_log(),
        _ => reasons::snapshot_kept_entries(kept),
    };
    Decision::new(story::installed_snapshot(server, last.index.0), why, Paper("7"))
}

pub(super) fn took(server: u64, last: Position, first_index: Index) -> Decision {
    let why = match first_index {
        Index(1) => reasons::log_not_compacted(),
        Index(first) => reasons::log_compacted(first),
    };
    Decision::new(story::took_snapshot(server, last.index.0), why, Paper("7"))
}

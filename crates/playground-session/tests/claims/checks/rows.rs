//! Checks for the rows of a server's inspector, such as "log on disk up to: 3".
//!
//! A value like "3" claims nothing without its label, so a row is judged as a whole. Each check is named after a label,
//! and works out from the oracle which values belong next to it. To test the checks, the judge also gives them rows
//! from another server or moment, which they should reject.

pub(super) mod disk;
pub(super) mod state;
pub(super) mod timers;

use playground_text::{Text, server as words, story};
use raft_core::NodeId;

use super::{Claim, Conditions};

/// The only condition of most rows: they show exactly these values. A row is never empty, so `None` rejects any row.
fn shows(row: &Claim, expected: impl IntoIterator<Item = Text>) -> Conditions {
    vec![row.values.iter().cloned().eq(expected)]
}

/// Rejects a row that the server should not have at all, by failing the one condition that `shows` would return.
fn reject_unexpected_row() -> Conditions {
    vec![false]
}

/// A list of servers as the inspector words it, or "none".
fn names(servers: &[NodeId]) -> Text {
    match servers {
        [] => words::none(),
        _ => words::servers(servers.iter().map(|server| story::server(server.0)).collect()),
    }
}

fn count(count: usize) -> Text {
    words::number(count as u64)
}

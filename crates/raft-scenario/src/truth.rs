//! Conditions have three values: true, false and unknown. They combine as in Kleene's logic, so the result is known
//! whenever the unknown parts cannot change it.

use playground_text::{Text, failures};
use raft_core::NodeId;

pub(crate) type Truth = Result<bool, Unknown>;

/// Why a condition is neither true nor false.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unknown {
    /// The answer was only in this server's memory.
    Down(NodeId),
    /// The answer was in entries that this server has replaced by a snapshot.
    Compacted(NodeId),
    NoServer(NodeId),
    NoLeader,
    NoZone,
}

impl Unknown {
    pub(crate) fn text(self) -> Text {
        match self {
            Unknown::Down(server) => failures::memory_is_lost(server.0),
            Unknown::Compacted(server) => failures::log_is_compacted(server.0),
            Unknown::NoServer(server) => failures::server_is_missing(server.0),
            Unknown::NoLeader => failures::leader_is_missing(),
            Unknown::NoZone => failures::zone_is_missing(),
        }
    }
}

pub(crate) fn not(truth: Truth) -> Truth {
    truth.map(|holds| !holds)
}

pub(crate) fn any(truths: impl Iterator<Item = Truth>) -> Truth {
    at_least(1, truths)
}

pub(crate) fn all(truths: impl Iterator<Item = Truth>) -> Truth {
    not(any(truths.map(not)))
}

/// Stops as soon as `needed` are true. That number must be positive.
pub(crate) fn at_least(needed: usize, truths: impl Iterator<Item = Truth>) -> Truth {
    let mut certain = 0;
    let mut unknown = Vec::new();
    for truth in truths {
        match truth {
            Ok(holds) => certain += usize::from(holds),
            Err(why) => unknown.push(why),
        }
        if certain == needed {
            return Ok(true);
        }
    }
    if certain + unknown.len() < needed {
        Ok(false)
    } else {
        Err(unknown[0])
    }
}

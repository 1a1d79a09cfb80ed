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
    /// The answer depends on which server a role like "the leader" refers to.
    UnclearRole,
}

impl Unknown {
    pub(crate) fn text(self) -> Text {
        match self {
            Unknown::Down(server) => failures::memory_is_lost(server.0),
            Unknown::Compacted(server) => failures::log_is_compacted(server.0),
            Unknown::NoServer(server) => failures::server_is_missing(server.0),
            Unknown::NoLeader => failures::leader_is_missing(),
            Unknown::NoZone => failures::zone_is_missing(),
            Unknown::UnclearRole => failures::role_is_unclear(),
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

/// Whether at least `needed` values are true; `needed` must be positive. If that depends on the unknown values, returns
/// the first one's reason. For true, unknown and false, "at least 1" is true, "2" is unknown and "3" is false.
pub(crate) fn at_least(needed: usize, truths: impl Iterator<Item = Truth>) -> Truth {
    let mut true_count = 0;
    let mut unknown = Vec::new();
    for truth in truths {
        match truth {
            Ok(holds) => true_count += usize::from(holds),
            Err(why) => unknown.push(why),
        }
        if true_count == needed {
            return Ok(true);
        }
    }
    if true_count + unknown.len() < needed {
        Ok(false)
    } else {
        Err(unknown[0])
    }
}

//! Snapshots (§7): the state machine at one index, which replaces all entries up to there.

use alloc::vec::Vec;

use crate::{Configuration, Position};

/// The state machine after one entry, and the configuration in force there.
///
/// A new cluster begins with a snapshot too: empty, at index zero, with the first configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The last entry that the snapshot covers.
    pub last: Position,
    /// The configuration in force at that entry.
    pub configuration: Configuration,
    /// The state machine in the host's encoding. The core never looks inside.
    #[cfg_attr(feature = "serde", serde(with = "crate::encoding::bytes"))]
    pub data: Vec<u8>,
}

/// Which of the entries in a new snapshot a server keeps, besides
/// [`compaction_keeps`](crate::Settings::compaction_keeps) and those that are not durable yet. The fewer it keeps, the
/// sooner a follower needs the snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Retention {
    /// None.
    Nothing,
    /// On a leader, those that its responsive followers lack.
    ForFollowers,
    /// Also, on any server and for two election timeouts, those that the followers of the next leader may lack. This is
    /// what [`Input::Compact`](crate::Input::Compact) keeps.
    ForNextLeader,
}

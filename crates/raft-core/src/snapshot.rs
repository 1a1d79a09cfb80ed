//! Snapshots (§7): the state machine as of one index, which replaces all entries up to that index.
//!
//! Every log begins with a snapshot, initially an empty one at index 0 that holds the first configuration.

use alloc::vec::Vec;

use crate::{Configuration, Position};

/// The state machine as of one entry, and the configuration in effect at that entry.
///
/// A new cluster also starts with a snapshot: an empty one at index zero, which holds the initial configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The last entry that the snapshot covers.
    pub last: Position,
    /// The configuration in effect at that entry.
    pub configuration: Configuration,
    /// The state machine in the host's encoding. The core never looks inside.
    #[cfg_attr(feature = "serde", serde(with = "crate::bytes_encoding"))]
    pub data: Vec<u8>,
}

/// Which of the entries covered by a new snapshot a server keeps, besides
/// [`compaction_keeps`](crate::Settings::compaction_keeps) and those that are not durable yet. The fewer it keeps, the
/// sooner a follower needs the snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Retention {
    /// Keep no further entries.
    Nothing,
    /// On a leader, keep the entries that its responsive followers lack.
    ForFollowers,
    /// In addition, every server keeps the entries that the next leader's followers may lack, for two election
    /// timeouts, and a leader keeps those after a snapshot that it is sending. This is what
    /// [`Input::Compact`](crate::Input::Compact) keeps.
    ForNextLeader,
}

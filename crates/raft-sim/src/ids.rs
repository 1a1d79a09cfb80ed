//! Ways to refer to parts of a history: moments, event IDs and message IDs.

use raft_core::Instant;

/// A point in the history. Several steps can share a microsecond, so the time alone is not enough.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    /// How many steps have been executed.
    pub step: u64,
    /// The time, which is at or after the last of these steps and before the next one.
    pub at: Instant,
}

/// An event's sequence number in the history, starting at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(pub u64);

/// A message's sequence number in the history, starting at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u64);

//! What the stage says while random faults are on.

/// Counted from when the faults were switched on, up to the cursor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultCounts {
    /// Crashes and partitions.
    pub faults: u64,
    pub confirmed_writes: u64,
}

//! The exit codes of `raft-trace`.

pub(crate) const SUCCESS: i32 = 0;
/// The trace or the servers have a bug.
pub(crate) const FINDING: i32 = 1;
/// The command could not do its work.
pub(crate) const ERROR: i32 = 2;

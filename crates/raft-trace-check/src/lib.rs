//! Reads traces from any Raft implementation and checks them against Raft's guarantees.
//!
//! [`read()`] parses a whole trace, while [`Reader`] parses one in pieces. Both return a [`Trace`], which holds a
//! [`History`] for each run. [`check()`] finds the violations in a history. The format is described in
//! `docs/traces.md`.
//!
//! `reader` parses the lines, `builder` reconstructs the history and `check` checks the guarantees. `cause` finds what
//! led to a violation, and `mistake` finds the first event that broke a rule of the paper's figure 2. `diagnosis`
//! combines the two, and `describe` words the result for both the command line and the page. `rewrite` writes a
//! trace anew for a link or a report.
//!
//! Other projects should depend on `raft-trace`, which re-exports the stable items. The hidden items are for
//! our own crates and can change.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]

mod bug;
mod builder;
mod cause;
mod check;
mod decode;
pub mod describe;
mod diagnosis;
mod doubt;
mod etcd;
mod field_aliases;
mod file;
mod first_entry;
mod history;
mod json;
mod killed_instances;
mod limits;
mod lines;
#[cfg(not(target_arch = "wasm32"))]
pub mod link;
mod log;
mod mistake;
mod native;
mod objects;
mod order;
mod other_logs;
mod problem;
mod quorum;
mod quote;
mod reader;
mod rewrite;
mod runs;
mod statement;
mod test_notes;
mod time;
mod unread;
mod violation;

pub use bug::Cause;
pub use check::{Checker, check, verdict};
pub use diagnosis::{Diagnosis, diagnose};
pub use doubt::Doubt;
pub use file::read;
pub use history::{
    Change, Entry, Event, Flight, History, LogChange, Members, Message, MessageId, MessageKind, Role, Server, ServerId,
    State, Vote,
};
pub use log::{EntryId, Log};
pub use mistake::{Mistake, first_mistake};
pub use problem::{Problem, Skipped};
pub use reader::{Loading, Reader, Run, Trace};
pub use violation::{Fact, Guarantee, Step, Verdict, Violation};

/// What the command and the page need to limit a file and to explain a test's findings.
#[doc(hidden)]
pub mod internal {
    pub use crate::diagnosis::{has_led, indexes};
    pub use crate::field_aliases::letters;
    pub use crate::limits::{Limits, TooLarge};
    pub use crate::mistake::{Reach, Scope, find as find_mistake};
    pub use crate::native::role as parse_role;
    pub use crate::problem::without_own_names;
    pub use crate::test_notes::{NO_HINTS, TEST_FAILED, TestFailure, withhold_verdict};
}

//! Reads traces from any Raft implementation and checks them against Raft's guarantees.
//!
//! [`read()`] parses a whole trace, while [`Reader`] parses one in pieces. Both return a [`Trace`], which holds a
//! [`History`] for each run. [`check()`] finds the violations in a history, and [`report()`] checks all runs and
//! formats the result for a terminal. The format is described in `docs/traces.md`.
//!
//! A trace passes if it has runs and no [`Trace::first_unread_line`], and its [`Report`] has neither a violation nor a
//! failed test.
//!
//! To test a server in virtual time instead, see the `run` module, which is not available on WebAssembly.

#[cfg(not(target_arch = "wasm32"))]
pub mod run;

#[cfg(not(target_arch = "wasm32"))]
pub use raft_trace_check::link;
pub use raft_trace_check::{
    Cause, Change, Checker, Diagnosis, Doubt, Entry, EntryId, Event, Fact, Flight, Guarantee, History, Loading, Log,
    LogChange, Members, Message, MessageId, MessageKind, Mistake, Problem, Reader, Role, Run, Server, ServerId,
    Skipped, State, Step, Trace, Verdict, Violation, Vote, check, describe, diagnose, first_mistake, read, verdict,
};
pub use raft_trace_report::{Report, report};

//! Searches for mistakes in the core and the simulator, and measures their speed.
//!
//! `cargo xtask` runs it natively, in release mode. No other crate depends on it.
//!
//! [`campaign`] plays random faults, [`verify`] is the model checker, [`rules`] searches with one rule off, and
//! [`figure16`] and [`mod@bench`] measure. The folder `peer` is a separate workspace that needs other Raft libraries:
//! it compares the core's speed with the `raft` crate, and its `libraries` tests the trace checker on `raft` and
//! `openraft`.

#![forbid(unsafe_code)]
// This is a command line program, not a library for others.
#![allow(missing_docs)]

pub mod bench;
pub mod campaign;
pub mod cost;
pub mod figure16;
pub mod jobs;
pub mod liveness;
pub mod members;
pub mod report;
pub mod reproduce;
pub mod rules;
pub mod script;
pub mod shrink;
pub mod swarm;
pub mod table;
pub mod verify;
pub mod waits;

//! Runs a user's server as a cluster in virtual time, with the faults that a seed chooses: `docs/your-own-raft.md`.
//!
//! A seed generates a script of faults and requests (`swarm`). The `world` plays it and writes a trace, and `judge`
//! checks the trace. `shrink` removes the steps that a finding does not need. Before all this, `probe` measures the
//! election timeout and makes sure that the server is deterministic. `blame` and `stall` explain findings that break no
//! guarantee.
//!
//! A server is anything that implements the trait in `server`: a separate process (`program`) or a Maelstrom node in a
//! shim (`maelstrom`). `lab` tests course solutions with the same search.
//!
//! Other projects use this crate as `raft_trace::run`, whose documentation has an example.
//!
//! The cluster's membership never changes, and all clocks are exact. A clock that drifted or jumped would cause false
//! alarms for servers with leases.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]

mod blame;
mod clients;
mod cluster;
mod finding;
mod habits;
mod judge;
#[doc(hidden)]
pub mod lab;
mod maelstrom;
mod plots;
mod probe;
mod process;
mod program;
mod protocol;
mod recorder;
mod recovery;
mod script;
mod search;
mod server;
mod shrink;
mod stall;
mod swarm;
mod trace_line;
mod world;

pub use finding::Finding;
pub use maelstrom::Maelstrom;
pub use program::Program;
#[doc(hidden)]
pub use search::Warned;
pub use search::{Found, Options, Outcome, Progress, Search, Totals, search};
pub use serde_json::{Value, json};
pub use server::{Answer, Entry, Error, Failure, Input, Log, Reply, Server};
pub use swarm::Fault;

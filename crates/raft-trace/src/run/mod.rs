//! Runs a user's server as a cluster in virtual time, with the faults that a seed chooses: `docs/your-own-raft.md`.
//!
//! A seed gives a script of faults and requests (`swarm`). The `world` plays it and writes a trace, and `judge` checks
//! that. `shrink` removes the steps that a finding does not need. Before all this, `probe` measures the election timeout
//! and makes sure that the server is deterministic. `blame` and `stall` explain findings that break no guarantee.
//!
//! A server in the same process implements [`Server`], and a test calls [`search()`]. [`Program`] and [`Maelstrom`]
//! are servers in other processes.
//!
//! ```
//! use raft_trace::Role;
//! use raft_trace::run::{Answer, Failure, Input, Options, Outcome, Server, search};
//!
//! /// Leads term 1 after a while, without asking anybody.
//! struct Usurper;
//!
//! impl Server for Usurper {
//!     fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
//!         Ok(match input {
//!             Input::Start { .. } => Answer { wake_us: Some(now_us + 150_000), ..Answer::default() },
//!             _ => Answer { role: Some(Role::Leader), term: Some(1), ..Answer::default() },
//!         })
//!     }
//! }
//!
//! let outcome = search(&|| Box::new(Usurper), &Options::default(), &|_| ())?;
//! let Outcome::Found(found) = outcome else { panic!("nothing found") };
//! assert!(found.to_string().contains("Two leaders in term 1"));
//! # Ok::<(), raft_trace::run::Error>(())
//! ```
//!
//! The members of the cluster never change, and all clocks are exact.

mod blame;
mod clients;
mod cluster;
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
mod world;

pub use judge::Finding;
pub use maelstrom::Maelstrom;
pub use program::Program;
#[doc(hidden)]
pub use search::Warned;
pub use search::{Found, Options, Outcome, Progress, Search, Totals, search};
pub use serde_json::{Value, json};
pub use server::{Answer, Entry, Error, Failure, Input, Log, Reply, Server};
pub use swarm::Fault;

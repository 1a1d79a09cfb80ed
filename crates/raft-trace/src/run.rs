//! Runs your server as a cluster in virtual time, with faults chosen by a seed. See `docs/your-own-raft.md`.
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

pub use raft_trace_run::*;

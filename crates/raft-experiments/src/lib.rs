//! Experiments on simulated clusters: many trials, each with its own seed and a recording that replays it.
//!
//! [`downtime`] measures how long a cluster is without a leader after a crash, and [`throughput`] measures how many
//! writes it commits while messages are lost. `cargo xtask figure16` runs the first natively. `<raft-experiment>` runs
//! both in a browser: `run` divides them into short slices, and `exports` holds the functions that its scripts call.

mod curve;
pub mod downtime;
mod exports;
mod recorder;
mod run;
pub mod throughput;

pub use curve::Curve;

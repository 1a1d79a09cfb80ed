//! Experiments on simulated clusters: many trials, each with a seed of its own and a recording that replays it.
//!
//! [`downtime`] measures how long a cluster has no leader after a crash, and [`throughput`] how many writes it commits
//! while messages are lost. `cargo xtask figure16` runs the first natively. `<raft-experiment>` runs both in a browser:
//! `run` divides them into short slices, and `exports` is what its scripts call.

mod curve;
pub mod downtime;
mod exports;
mod recorder;
mod run;
pub mod throughput;

pub use curve::Curve;

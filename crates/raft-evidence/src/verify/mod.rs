//! Model checking: explores every interleaving of events in a small cluster, with the real [`Node`](raft_core::Node).
//!
//! `stateright` explores the states. A state contains the nodes, their disks with the writes in progress, the messages,
//! and what an observer remembers; two states are equal if all of this is equal. An action is an expired timer, an
//! arriving message, a disk write that becomes durable, a crash with what it leaves on disk, a compaction or a request
//! to a leader. A [`Bound`] limits only the number of timeouts, crashes, compactions and requests, and may begin with a
//! prepared state ([`Start`]). `catalogue` lists the bounds, and the rules that are shown to be necessary.
//!
//! # Why these simplifications lose nothing
//!
//! - **Time.** Clocks are fixed at `u64::MAX`, the "end of time", and deadlines saturate there. So a timer is either
//!   armed or not, as in the paper's asynchronous model, and the checker lets it expire at any moment.
//! - **Random numbers and write numbers.** After each call the node forgets both
//!   ([`normalize`](raft_core::Node::normalize)). Random numbers only set deadlines, which are all equal
//!   here; write numbers are only compared with each other. A test compares every effect with those of a node that
//!   forgets nothing.
//! - **Loss and duplication.** The network is a set of messages. Each can arrive any number of times, or never, without
//!   a limit.
//! - **Downtime.** A server that is down does nothing and receives nothing. This is also a possible interleaving of a
//!   server that is up, so a crash and the restart are one action.
//! - **Dead messages.** Replies that every receiver would ignore from now on are removed. A test compares the reachable
//!   states with and without them.
//! - **Symmetry.** Servers that have not done anything yet are alike, so only the first of them acts next. No decision
//!   depends on the order of the servers' IDs.
//!
//! # What is not covered
//!
//! - Everything beyond the bounds. Each run reports what it has seen, so that a bound that is too narrow does not go
//!   unnoticed.
//! - Repeated vote requests of a candidate: at the end of time the election timeout is due as well, and comes first.
//!   The request can arrive again anyway; only its last durable log entry can differ.
//! - Leases and CheckQuorum, which depend on durations. A server that has heard from a leader denies its vote until its
//!   own timer expires.
//! - The reserve of compacted entries, which expires at once at the end of time.
//! - Followers that count as silent, because no time passes.
//! - Liveness, which the simulation checks.

mod bound;
mod catalogue;
mod counterexample;
mod fingerprint;
mod model;
mod network;
mod report;
mod run;
mod server;
mod state;

pub use bound::{Bound, LeaderRequest, Start};
pub use catalogue::{NeededRule, bounds, large_bounds, needed_rules, small_bounds};
pub use model::{ClusterModel, Transition};
pub use network::Envelope;
pub use report::verify;
pub use run::{Exploration, Explored, SearchOrder, run};
pub use state::ClusterState;

//! Checks for the *reasons*, the sentences under "What happened" and in the inspector that explain why an event
//! happened. Each reason is compared with an independent replay of the simulation, right after its event's step.
//!
//! Each submodule has a table that pairs names in `playground_text::reasons` with their checks.

mod elections;
mod faults;
mod ignored;
mod members;
mod messages;
mod network;
mod replication;
mod requests;

use super::Table;

pub(super) const TABLES: &[Table] = &[
    elections::CHECKS,
    replication::CHECKS,
    ignored::CHECKS,
    faults::CHECKS,
    members::CHECKS,
    requests::CHECKS,
    network::CHECKS,
    messages::CHECKS,
];

/// The reasons that deliberately have no check.
pub(super) const UNCHECKED: &[&str] = &[
    // These claim nothing themselves.
    "both",
    "paper",
    "dissertation",
    // The simulator never delivers a message to the wrong server.
    "for_another_server",
    // Only scripts lead to these.
    "no_more_retries",
    "server_stopped",
];

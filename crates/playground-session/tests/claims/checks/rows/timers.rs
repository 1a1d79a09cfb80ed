//! Checks the inspector's rows about a server's timers, lease and clock against the `Oracle`, an independent replay of
//! the simulation.
//!
//! A table entry pairs the name of a row's label with its check, whose comment quotes the label. Most checks work out
//! from the real cluster, `oracle.now`, which values belong next to the label, and `shows` compares them with the
//! row's. A row can also be checked against a server that should not have it, and must then be rejected.

use std::cmp::Ordering;

use playground_text::{Text, controls, server as words};
use raft_core::{Instant, NodeId, Role, Timer};

use super::shows;
use crate::claims::checks::{Claim, Conditions, Oracle, Table};

const PPM_PER_PERCENT: u64 = 10_000;

pub(crate) const CHECKS: Table = &[
    ("election_timeout", election_timeout_row),
    ("random_wait", random_wait_row),
    ("requests_votes_again", requests_votes_again_row),
    ("next_heartbeat", next_heartbeat_row),
    ("quorum_check", quorum_check_row),
    ("transfer_timeout", transfer_timeout_row),
    ("lease", lease_row),
    ("clock_field", clock_speed_row),
];

/// "election timeout"
fn election_timeout_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows_timer(oracle, row, |role| match role {
        Role::Follower(follower) if !follower.waits_to_campaign => follower.election_timer,
        Role::PreCandidate(candidate) => Some(candidate.election_timer),
        Role::Candidate(candidate) => Some(candidate.election_timer),
        _ => None,
    })
}

/// "random wait"
///
/// In a two-stage election, a follower's election timer also times its wait before it campaigns.
fn random_wait_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows_timer(oracle, row, |role| match role {
        Role::Follower(follower) if follower.waits_to_campaign => follower.election_timer,
        _ => None,
    })
}

/// "next vote request"
fn requests_votes_again_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows_timer(oracle, row, |role| match role {
        Role::PreCandidate(candidate) => Some(candidate.retry_timer),
        Role::Candidate(candidate) => Some(candidate.retry_timer),
        _ => None,
    })
}

/// "next heartbeat"
fn next_heartbeat_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows_timer(oracle, row, |role| match role {
        Role::Leader(leader) => Some(leader.heartbeat_timer),
        _ => None,
    })
}

/// "next CheckQuorum"
fn quorum_check_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows_timer(oracle, row, |role| match role {
        Role::Leader(leader) => leader.quorum_timer,
        _ => None,
    })
}

/// "transfer deadline"
fn transfer_timeout_row(oracle: &Oracle, row: &Claim) -> Conditions {
    shows_timer(oracle, row, |role| match role {
        Role::Leader(leader) => Some(leader.transfer?.timer),
        _ => None,
    })
}

/// "lease valid until"
fn lease_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let end = oracle.now.leadership(row.server()).map(|leader| match leader.lease {
        Some(lease) => deadline_text(oracle, row.server(), lease.deadline, controls::seconds),
        None => words::none(),
    });
    shows(row, end)
}

/// "clock speed"
fn clock_speed_row(oracle: &Oracle, row: &Claim) -> Conditions {
    let speed = oracle.now.world.server(row.server()).map(|server| {
        let drift_ppm = server.clock().drift_ppm();
        let percent = drift_ppm.unsigned_abs() / PPM_PER_PERCENT;
        match drift_ppm.cmp(&0) {
            Ordering::Less => words::slow_by(percent),
            Ordering::Equal => words::clock_accurate(),
            Ordering::Greater => words::fast_by(percent),
        }
    });
    shows(row, speed)
}

/// The row must show the timer that `timer_of` picks from the server's role. If there is no such timer, the row is
/// rejected.
fn shows_timer(oracle: &Oracle, row: &Claim, timer_of: fn(&Role) -> Option<Timer>) -> Conditions {
    let timer = oracle.now.node(row.server()).and_then(|node| timer_of(node.role()));
    let due = timer.map(|timer| {
        let duration_ms = timer.deadline.since_us(timer.started) / 1_000;
        deadline_text(oracle, row.server(), timer.deadline, |us| words::due(us, duration_ms))
    });
    shows(row, due)
}

/// Describes a deadline on a server's own clock. A past deadline reads "expired … ago". Any other is converted to the
/// simulator's time in µs and formatted by `upcoming`.
fn deadline_text(oracle: &Oracle, id: NodeId, deadline: Instant, upcoming: impl Fn(u64) -> Text) -> Text {
    let clock = oracle.now.world.server(id).expect("the server has a deadline").clock();
    let reading = clock.shows_at(oracle.shown_at.max(oracle.now.world.now()));
    if reading > deadline {
        words::expired_ago(reading.since_us(deadline) / 1_000)
    } else {
        upcoming(clock.time_of(deadline).0)
    }
}

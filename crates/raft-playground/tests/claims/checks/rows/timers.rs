//! The rows about a server's timers, lease and clock.

use std::cmp::Ordering;

use playground_text::{Text, controls, server as words};
use raft_core::{Instant, NodeId, Role, Timer};

use super::shows;
use crate::claims::checks::Table;
use crate::claims::claim::Claim;
use crate::claims::oracle::Oracle;

const PPM_PER_PERCENT: u64 = 10_000;

pub(crate) const CHECKS: Table = &[
    ("election_timeout", |oracle, row| {
        shows_timer(oracle, row, |role| match role {
            Role::Follower(follower) if !follower.waits_to_stand => follower.election_timer,
            Role::PreCandidate(candidate) => Some(candidate.election_timer),
            Role::Candidate(candidate) => Some(candidate.election_timer),
            _ => None,
        })
    }),
    ("random_wait", |oracle, row| {
        shows_timer(oracle, row, |role| match role {
            Role::Follower(follower) if follower.waits_to_stand => follower.election_timer,
            _ => None,
        })
    }),
    ("requests_votes_again", |oracle, row| {
        shows_timer(oracle, row, |role| match role {
            Role::PreCandidate(candidate) => Some(candidate.retry_timer),
            Role::Candidate(candidate) => Some(candidate.retry_timer),
            _ => None,
        })
    }),
    ("next_heartbeat", |oracle, row| {
        shows_timer(oracle, row, |role| match role {
            Role::Leader(leader) => Some(leader.heartbeat_timer),
            _ => None,
        })
    }),
    ("quorum_check", |oracle, row| {
        shows_timer(oracle, row, |role| match role {
            Role::Leader(leader) => leader.quorum_timer,
            _ => None,
        })
    }),
    ("transfer_timeout", |oracle, row| {
        shows_timer(oracle, row, |role| match role {
            Role::Leader(leader) => Some(leader.transfer?.timer),
            _ => None,
        })
    }),
    ("lease", |oracle, row| {
        let end = oracle.now.leadership(row.server()).map(|leader| match leader.lease {
            Some(lease) => deadline_text(oracle, row.server(), lease.deadline, controls::seconds),
            None => words::none(),
        });
        shows(row, end)
    }),
    ("clock_field", |oracle, row| {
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
    }),
];

fn shows_timer(oracle: &Oracle, row: &Claim, timer_of: fn(&Role) -> Option<Timer>) -> Vec<bool> {
    let timer = oracle.now.node(row.server()).and_then(|node| timer_of(node.role()));
    let due = timer.map(|timer| {
        let duration_ms = timer.deadline.since_us(timer.started) / 1_000;
        deadline_text(oracle, row.server(), timer.deadline, |us| words::due(us, duration_ms))
    });
    shows(row, due)
}

/// Words a deadline on a server's clock. If it has not passed, `upcoming` words it, given the simulator's time in µs.
fn deadline_text(oracle: &Oracle, id: NodeId, deadline: Instant, upcoming: impl Fn(u64) -> Text) -> Text {
    let clock = oracle.now.world.server(id).expect("the server has a deadline").clock();
    let reading = clock.shows_at(oracle.shown_at.max(oracle.now.world.now()));
    if reading > deadline {
        words::expired_ago(reading.since_us(deadline) / 1_000)
    } else {
        upcoming(clock.time_of(deadline).0)
    }
}

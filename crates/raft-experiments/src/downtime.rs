//! How long a cluster is without a leader after a crash: the experiment in the paper's figure 16 (dissertation, §9.4).
//!
//! A trial crashes a new cluster's leader and measures the time until all other servers follow a new one. Beforehand,
//! `setup` brings the cluster into the paper's worst case.

mod setup;

use raft_core::Node;
use raft_sim::{Code, Instant, Term, World};

use crate::recorder::Recorder;

/// The maximum time that a trial can wait for a new leader, in microseconds. It exceeds the longest published trial.
pub const WAIT_US_MAX: u64 = 600_000_000;

/// The published curves, digitized from the figure. The first line names their author and licence.
pub const PUBLISHED_CSV: &str = include_str!("../data/fig16_randomness.csv");

/// The settings of a trial's cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DowntimeSettings {
    /// The minimum election timeout, which must be at least 2. The heartbeat interval is half of it.
    pub timeout_us_min: u64,
    /// The maximum election timeout, which must be at least the minimum.
    pub timeout_us_max: u64,
    /// The mean one-way latency. Each message's latency varies by up to 80% in either direction.
    pub latency_us: u64,
    /// The number of servers, from 3 to 9.
    pub servers: u64,
}

impl DowntimeSettings {
    /// The paper's settings: five servers, and a broadcast time of about 15 ms.
    pub const PAPER: DowntimeSettings = DowntimeSettings {
        timeout_us_min: 150_000,
        timeout_us_max: 300_000,
        latency_us: 3_000,
        servers: 5,
    };
}

/// The result of a trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Downtime {
    /// The time from the crash until all other servers have received the new leader's first heartbeat, or `None` if the
    /// trial stopped waiting first.
    pub downtime_us: Option<u64>,
    /// How many terms have begun since the crash.
    pub terms: u64,
}

/// A cluster whose leader has crashed.
pub struct CrashTrial {
    cluster: Recorder,
    seed: u64,
    crashed_at: Instant,
    term_at_crash: Term,
    deadline: Instant,
}

impl CrashTrial {
    /// Sets up a cluster and crashes its leader. The trial will wait for `wait_us`, at most [`WAIT_US_MAX`].
    ///
    /// # Panics
    ///
    /// Panics if the settings are out of range.
    pub fn new(settings: DowntimeSettings, seed: u64, wait_us: u64) -> CrashTrial {
        let cluster = setup::crash_leader(settings, seed);
        let crashed_at = cluster.world().now();
        CrashTrial {
            seed,
            crashed_at,
            term_at_crash: highest_term(cluster.world()),
            deadline: crashed_at.after_us(wait_us.min(WAIT_US_MAX)),
            cluster,
        }
    }

    /// Executes at most `steps` steps. Returns the outcome if the trial is over.
    ///
    /// # Panics
    ///
    /// Panics if a property is violated. The message includes the seed.
    pub fn advance(&mut self, steps: u64) -> Option<Downtime> {
        for _ in 0..steps {
            if everybody_follows(self.cluster.world()) {
                let downtime_us = self.cluster.world().now().since_us(self.crashed_at);
                return Some(self.conclude(Some(downtime_us)));
            }
            let has_stepped = self.cluster.step_until(self.deadline, &mut ());
            if !has_stepped {
                // Nothing else happens before the deadline.
                return Some(self.conclude(None));
            }
        }
        None
    }

    /// Asserts that the trial has violated no property, and returns its result.
    fn conclude(&self, downtime_us: Option<u64>) -> Downtime {
        self.cluster.assert_correct(self.seed);
        Downtime {
            downtime_us,
            terms: highest_term(self.cluster.world()).0 - self.term_at_crash.0,
        }
    }

    /// Runs the trial to its end.
    ///
    /// # Panics
    ///
    /// Panics in the same cases as [`CrashTrial::advance`].
    pub fn finish(&mut self) -> Downtime {
        self.advance(u64::MAX).expect("a trial has a deadline")
    }

    /// The trial's recording, for a replay in the playground. The replay begins shortly before the crash.
    pub fn code(&self) -> Code {
        self.cluster.code()
    }
}

/// Whether all running servers follow the leader with the highest term.
fn everybody_follows(world: &World) -> bool {
    let Some(leader) = world.leader().and_then(|id| world.node_of(id)) else {
        return false;
    };
    world
        .running_nodes()
        .all(|node| node.leader() == Some(leader.id()) && node.current_term() == leader.current_term())
}

fn highest_term(world: &World) -> Term {
    world
        .running_nodes()
        .map(Node::current_term)
        .max()
        .expect("servers are running")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_randomness_there_is_no_leader() {
        let settings = DowntimeSettings {
            timeout_us_max: 150_000,
            ..DowntimeSettings::PAPER
        };
        let outcome = CrashTrial::new(settings, 1, 15_000_000).finish();
        assert_eq!(outcome.downtime_us, None);
        // One split vote every 150 ms, for 15 s.
        assert_eq!(outcome.terms, 100);
    }

    /// Covers the extremes of `<raft-experiment>`'s settings, including timeouts far below the latency.
    #[test]
    fn every_trial_ends_and_its_code_replays_it() {
        let timeouts_ms = [(10, 10), (10, 20), (150, 300), (1_000, 2_000)];
        for (seed, (min, max)) in (0..).zip(timeouts_ms) {
            for (latency_ms, servers) in [(1, 3), (1, 9), (3, 5), (100, 4), (100, 9)] {
                let settings = DowntimeSettings {
                    timeout_us_min: min * 1_000,
                    timeout_us_max: max * 1_000,
                    latency_us: latency_ms * 1_000,
                    servers,
                };
                // Long enough for several elections.
                let wait_us = 10 * (settings.timeout_us_max + settings.latency_us);
                let mut trial = CrashTrial::new(settings, seed, wait_us);
                let outcome = trial.finish();
                assert!(outcome.terms > 0, "{settings:?}");

                // The replay reaches the same state, and begins shortly before the crash.
                let replay_start = trial.cluster.assert_replays();
                let lead_us = trial.crashed_at.since_us(replay_start);
                assert!((1..=setup::LEAD_US).contains(&lead_us), "{settings:?}: {lead_us}");
            }
        }
    }
}

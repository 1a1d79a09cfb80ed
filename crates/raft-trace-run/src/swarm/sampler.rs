//! The kinds of faults from which a script is drawn, and the random choice of their servers and durations.
//!
//! A `Group` is a set of servers, with one bit for each. Adding or reordering a kind changes the script of every seed.

use raft_core::Random;

use super::Fault;
use crate::script::{Group, NO_SERVERS, StepAction, StepTarget, Trigger};

const ALL_SERVERS: Group = Group::MAX;

pub(super) type StepSampler = fn(&mut Sampler) -> (StepTarget, StepAction);

/// Each kind of step, and the fault that must be enabled for it. The group in `Leaders` is the target when there is no
/// leader, so `Leaders(NO_SERVERS)` then does nothing. `Next` waits for the next server to do what the trigger names.
pub(super) const STEP_KINDS: &[(Fault, StepSampler)] = &[
    (Fault::Crashes, |rng| (StepTarget::Servers(rng.server()), rng.crash())),
    (Fault::Crashes, |rng| (StepTarget::Leaders(NO_SERVERS), rng.crash())),
    (Fault::Crashes, |rng| (StepTarget::Servers(rng.group()), rng.restart())),
    (Fault::Crashes, |rng| (StepTarget::Servers(ALL_SERVERS), rng.restart())),
    (Fault::Crashes, |rng| (StepTarget::Next(Trigger::Voted), rng.restart())),
    (Fault::Crashes, |rng| {
        (StepTarget::Next(Trigger::Appended), rng.restart())
    }),
    (Fault::Crashes, |rng| {
        (StepTarget::Next(Trigger::Committed), rng.crash())
    }),
    // Servers that resume together time out together, and compete for the same term.
    (Fault::Pauses, |rng| (StepTarget::Servers(rng.group()), rng.pause())),
    (Fault::Pauses, |rng| (StepTarget::Leaders(NO_SERVERS), rng.pause())),
    (Fault::SlowDisks, |rng| {
        (StepTarget::Servers(rng.server()), rng.slow_disk())
    }),
    (Fault::Partitions, |rng| {
        (StepTarget::Servers(rng.group()), StepAction::Isolate)
    }),
    (Fault::Partitions, |_| {
        (StepTarget::Leaders(NO_SERVERS), StepAction::Isolate)
    }),
    (Fault::Partitions, |rng| {
        (StepTarget::Servers(rng.server()), StepAction::Cut(rng.group()))
    }),
    (Fault::Partitions, |_| {
        (StepTarget::Servers(NO_SERVERS), StepAction::Heal)
    }),
    (Fault::Partitions, |_| {
        (StepTarget::Next(Trigger::Elected), StepAction::IsolateWithWrite)
    }),
    (Fault::Partitions, |_| {
        (StepTarget::Next(Trigger::Committed), StepAction::Isolate)
    }),
];

/// Random choices. Times are in percent of the election timeout.
pub(super) struct Sampler {
    pub(super) random: Random,
    pub(super) servers: usize,
    pub(super) timeout_us: u64,
}

impl Sampler {
    pub(super) fn pick<T: Copy, const N: usize>(&mut self, items: [T; N]) -> T {
        items[self.random.between(0, N as u64 - 1) as usize]
    }

    /// A random duration in microseconds, between 1% and `percent` of the election timeout.
    fn up_to_percent(&mut self, percent: u64) -> u64 {
        self.timeout_us * self.random.between(1, percent) / 100
    }

    /// Random times before `end_us`, at most `gap_percent_max` apart.
    pub(super) fn times(&mut self, gap_percent_max: u64, end_us: u64) -> Vec<u64> {
        let times = std::iter::successors(Some(0), |at_us| {
            Some(at_us + self.up_to_percent(gap_percent_max).max(1))
        });
        times.skip(1).take_while(|&at_us| at_us < end_us).collect()
    }

    /// A group of one random server.
    pub(super) fn server(&mut self) -> Group {
        1 << self.random.between(0, self.servers as u64 - 1)
    }

    /// Any set of servers but the empty one.
    fn group(&mut self) -> Group {
        self.random.between(1, (1 << self.servers) - 1)
    }

    fn crash(&mut self) -> StepAction {
        StepAction::Crash {
            down_us: self.up_to_percent(400),
        }
    }

    /// A crash so short that the messages in flight reach the restarted server.
    fn restart(&mut self) -> StepAction {
        StepAction::Crash {
            down_us: self.up_to_percent(2) / 4,
        }
    }

    fn slow_disk(&mut self) -> StepAction {
        let write_us = self.up_to_percent(50);
        StepAction::SlowDisk { write_us }
    }

    fn pause(&mut self) -> StepAction {
        StepAction::Pause {
            us: self.timeout_us + self.up_to_percent(150),
        }
    }
}

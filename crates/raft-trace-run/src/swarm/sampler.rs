//! Draws the random steps of a fault script. A step is a target and an action, such as "the leader" and "crash for
//! 200 ms".
//!
//! The parent module chooses some of the `STEP_KINDS` for each script, and a `Sampler` fills in their servers and
//! durations. A `Group` is a set of servers with one bit for each, so `0b101` means S1 and S3.

use raft_core::Random;

use super::Fault;
use crate::script::{Group, NO_SERVERS, StepAction, StepTarget, Trigger};

const ALL_SERVERS: Group = Group::MAX;

/// Draws one step of a particular kind.
pub(super) type StepSampler = fn(&mut Sampler) -> (StepTarget, StepAction);

/// Every server that claims to lead. If there is none, the step targets nobody.
const LEADERS: StepTarget = StepTarget::Leaders(NO_SERVERS);

// A step with one of these targets waits for the next server to do something, and hits it at that moment.
const NEXT_TO_VOTE: StepTarget = StepTarget::Next(Trigger::Voted);
const NEXT_TO_WIN: StepTarget = StepTarget::Next(Trigger::Elected);
const NEXT_TO_APPEND: StepTarget = StepTarget::Next(Trigger::Appended);
const NEXT_TO_COMMIT: StepTarget = StepTarget::Next(Trigger::Committed);

/// Each kind of step, with the fault that must be enabled for it. Adding or reordering a kind changes the script of
/// every seed.
pub(super) const STEP_KINDS: &[(Fault, StepSampler)] = &[
    (Fault::Crashes, |rng| (StepTarget::Servers(rng.server()), rng.crash())),
    (Fault::Crashes, |rng| (LEADERS, rng.crash())),
    (Fault::Crashes, |rng| (StepTarget::Servers(rng.group()), rng.restart())),
    (Fault::Crashes, |rng| (StepTarget::Servers(ALL_SERVERS), rng.restart())),
    // A restart right after a vote or an append shows whether the server has saved it.
    (Fault::Crashes, |rng| (NEXT_TO_VOTE, rng.restart())),
    (Fault::Crashes, |rng| (NEXT_TO_APPEND, rng.restart())),
    (Fault::Crashes, |rng| (NEXT_TO_COMMIT, rng.crash())),
    // Servers that resume together time out together, and compete for the same term.
    (Fault::Pauses, |rng| (StepTarget::Servers(rng.group()), rng.pause())),
    (Fault::Pauses, |rng| (LEADERS, rng.pause())),
    (Fault::SlowDisks, |rng| {
        (StepTarget::Servers(rng.server()), rng.slow_disk())
    }),
    (Fault::Partitions, |rng| {
        (StepTarget::Servers(rng.group()), StepAction::Isolate)
    }),
    (Fault::Partitions, |_| (LEADERS, StepAction::Isolate)),
    (Fault::Partitions, |rng| {
        (StepTarget::Servers(rng.server()), StepAction::Cut(rng.group()))
    }),
    (Fault::Partitions, |_| {
        (StepTarget::Servers(NO_SERVERS), StepAction::Heal)
    }),
    (Fault::Partitions, |_| (NEXT_TO_WIN, StepAction::IsolateWithWrite)),
    (Fault::Partitions, |_| (NEXT_TO_COMMIT, StepAction::Isolate)),
];

/// Draws servers and durations for a cluster of `servers` servers. Durations scale with `timeout_us`, the election
/// timeout.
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

    /// Draws increasing times between 0 and `end_us`, both excluded. Each gap is at most `gap_percent_max` percent of
    /// the election timeout.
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

    /// A crash that lasts up to four election timeouts.
    fn crash(&mut self) -> StepAction {
        StepAction::Crash {
            down_us: self.up_to_percent(400),
        }
    }

    /// A crash of at most 0.5% of the election timeout, so that the messages in flight reach the restarted server.
    fn restart(&mut self) -> StepAction {
        StepAction::Crash {
            down_us: self.up_to_percent(2) / 4,
        }
    }

    fn slow_disk(&mut self) -> StepAction {
        let write_us = self.up_to_percent(50);
        StepAction::SlowDisk { write_us }
    }

    /// A pause of 1 to 2.5 election timeouts.
    fn pause(&mut self) -> StepAction {
        StepAction::Pause {
            us: self.timeout_us + self.up_to_percent(150),
        }
    }
}

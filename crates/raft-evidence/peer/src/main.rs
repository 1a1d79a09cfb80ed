//! Benchmarks `raft-core` (the *core*) against TiKV's crate `raft` (the *peer*), and fails if the core is not at least
//! `SPEEDUP_MIN` times as fast on every task.
//!
//! # What is measured
//!
//! Only the protocol and its bookkeeping are timed. Both clusters run in memory, without encoding messages, waiting for
//! disks or formatting log output. Both announce commits immediately and have the same limits on batches and messages
//! in flight. The peer uses its default codec, which also decides how it stores entries.
//!
//! The core is generic over commands, so it takes an 8-byte value as a `u64`, while the peer takes a byte vector. On
//! both sides, copies of a larger value share its bytes.
//!
//! The core normally hands each effect straight to its host, through a `Sink`. The column "with a list" shows the
//! speedup if the host collects the effects in a list first.
//!
//! # How it is measured
//!
//! The two sides take turns running short rounds, so that other processes disturb few rounds and both sides equally.
//! The result is the median of the rounds' speedups.
//!
//! After each round, all servers must have applied exactly what was written. The logs are then compacted outside the
//! timed section, because a growing log would measure the kernel's memory management.

mod core;
mod peer;

use std::ops::Range;
use std::process::ExitCode;
use std::time::Instant;

/// The core must be this many times as fast as the crate `raft`, for each kind of work.
const SPEEDUP_MIN: f64 = 3.0;
/// The largest batch of entries in a message, in bytes.
const BATCH_BYTES: u64 = 64 * 1024;
/// The most messages with entries in flight to a follower.
const IN_FLIGHT: usize = 16;

/// How many entries remain when a log is compacted.
const KEPT: u64 = 16;

/// The length of the log in the measurement of a clone.
const ENTRIES_CLONED: u64 = 1_000;

/// How large a cluster is, and what its clients write.
#[derive(Clone, Copy)]
struct Setup {
    servers: usize,
    value_bytes: usize,
}

/// The setup of most tasks.
const SMALL: Setup = Setup {
    servers: 5,
    value_bytes: 8,
};

/// The operations that both implementations provide. To "finish all messages" is to deliver them until none are left.
trait Cluster {
    /// Elects the first server, and finishes all messages.
    fn elect(setup: Setup) -> Self;

    /// Passes these commands to the leader, and finishes all messages.
    fn write(&mut self, commands: Range<u64>);

    /// Lets a heartbeat interval pass, and finishes all messages.
    fn heartbeat(&mut self);

    /// Disconnects or reconnects the last server.
    fn cut_off_the_last(&mut self, is_cut_off: bool);

    /// Compacts all logs except for the last entries.
    fn compact(&mut self);

    /// What each server has applied.
    fn applied(&self) -> Vec<Applied>;

    /// How many messages have been delivered.
    fn delivered(&self) -> u64;
}

/// A state machine that is easy to compare: the number of commands and a hash of them.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Applied {
    commands: u64,
    digest: u64,
}

impl Applied {
    fn apply(&mut self, command: u64) {
        self.commands += 1;
        self.digest = self.digest.wrapping_mul(31).wrapping_add(command);
    }
}

/// A kind of work.
#[derive(Clone, Copy)]
enum Work {
    /// `times` batches of `at_once` proposals. Each batch waits until all servers have applied the previous one.
    Writes { at_once: u64, times: u64 },
    /// Only heartbeats.
    Heartbeats { times: u64 },
    /// A follower catches up after missing `entries` entries.
    CatchUp { entries: u64 },
}

/// One line of the result.
struct Task {
    name: &'static str,
    setup: Setup,
    work: Work,
    /// An odd number, so that there is a median.
    rounds: usize,
}

const TASKS: [Task; 5] = [
    Task {
        name: "a write, one at a time",
        setup: SMALL,
        work: Work::Writes { at_once: 1, times: 200 },
        rounds: 999,
    },
    Task {
        name: "a write, in batches of 64",
        setup: SMALL,
        work: Work::Writes { at_once: 64, times: 4 },
        rounds: 999,
    },
    Task {
        name: "batches of 64, 9 servers, 256 B",
        setup: Setup {
            servers: 9,
            value_bytes: 256,
        },
        work: Work::Writes { at_once: 64, times: 4 },
        rounds: 999,
    },
    Task {
        name: "an idle heartbeat interval",
        setup: SMALL,
        work: Work::Heartbeats { times: 200 },
        rounds: 999,
    },
    Task {
        name: "an entry, follower 10,000 behind",
        setup: SMALL,
        work: Work::CatchUp { entries: 10_000 },
        rounds: 15,
    },
];

/// The bytes of a value. It begins with its number.
fn value(number: u64, setup: Setup) -> Vec<u8> {
    let mut bytes = vec![0; setup.value_bytes];
    bytes[..8].copy_from_slice(&number.to_le_bytes());
    bytes
}

/// The number with which a value begins.
fn number_in(value: &[u8]) -> u64 {
    let number = value.first_chunk().expect("a value has at least eight bytes");
    u64::from_le_bytes(*number)
}

/// One of the two implementations.
struct Bench<C> {
    cluster: C,
    /// What all servers must have applied.
    expected: Applied,
}

/// The cost of a round, per write, interval or entry.
#[derive(Clone, Copy, Debug)]
struct Cost {
    ns: f64,
    messages: f64,
}

impl<C: Cluster> Bench<C> {
    fn new(setup: Setup) -> Bench<C> {
        Bench {
            cluster: C::elect(setup),
            expected: Applied::default(),
        }
    }

    /// Returns `count` unused commands, and adds them to what the servers are expected to apply.
    fn issue_commands(&mut self, count: u64) -> Range<u64> {
        let commands = self.expected.commands..self.expected.commands + count;
        commands.clone().for_each(|command| self.expected.apply(command));
        commands
    }

    /// Runs a round. Fails if a server has not applied exactly the expected commands.
    fn run_round(&mut self, work: Work) -> Cost {
        let cost = match work {
            Work::Writes { at_once, times } => {
                let commands = self.issue_commands(at_once * times);
                self.timed(at_once * times, |cluster| {
                    for batch in 0..times {
                        let first = commands.start + batch * at_once;
                        cluster.write(first..first + at_once);
                    }
                })
            }
            Work::Heartbeats { times } => self.timed(times, |cluster| (0..times).for_each(|_| cluster.heartbeat())),
            Work::CatchUp { entries } => {
                let behind = self.expected;
                let commands = self.issue_commands(entries);
                self.cluster.cut_off_the_last(true);
                commands.for_each(|command| self.cluster.write(command..command + 1));
                assert_eq!(self.cluster.applied().last(), Some(&behind), "it is not behind");
                self.cluster.cut_off_the_last(false);
                // Only the catch-up is timed, which the next heartbeat sets off.
                self.timed(entries, Cluster::heartbeat)
            }
        };
        let applied = self.cluster.applied();
        assert!(
            applied.iter().all(|applied| *applied == self.expected),
            "the work was not done"
        );
        self.cluster.compact();
        cost
    }

    /// Runs two rounds and returns the cost of the second one, because the first one pays for what the other
    /// implementation has left in the caches.
    fn run_warm_round(&mut self, work: Work) -> Cost {
        self.run_round(work);
        self.run_round(work)
    }

    /// Runs `work` and returns its cost divided by `units`, the number of writes, intervals or entries.
    fn timed(&mut self, units: u64, work: impl FnOnce(&mut C)) -> Cost {
        let before = self.cluster.delivered();
        let started = Instant::now();
        work(&mut self.cluster);
        Cost {
            ns: started.elapsed().as_secs_f64() * 1e9 / units as f64,
            messages: (self.cluster.delivered() - before) as f64 / units as f64,
        }
    }
}

fn main() -> ExitCode {
    println!(
        "Median times for {} in-memory servers, with the number of messages delivered in parentheses\n",
        SMALL.servers
    );
    println!(
        "{:<34} {:>18} {:>18} {:>7} {:>12}",
        "ns for", "raft-core", "raft 0.7", "ratio", "with a list"
    );

    let mut missed = 0;
    for task in &TASKS {
        let ratio = if task.setup.value_bytes == SMALL.value_bytes {
            measure::<u64>(task)
        } else {
            measure::<core::Value>(task)
        };
        let meets_budget = ratio >= SPEEDUP_MIN;
        if !meets_budget {
            missed += 1;
        }
    }

    let ns = core::clone_ns(SMALL, ENTRIES_CLONED);
    println!("{:<34} {ns:>9.0}", format!("a clone, {ENTRIES_CLONED} entries"));
    println!(
        "\nthe budget is {SPEEDUP_MIN} times as fast on every task: {}",
        verdict(missed)
    );
    if missed == 0 {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

fn verdict(missed: usize) -> String {
    match missed {
        0 => "met".to_owned(),
        missed => format!("MISSED on {missed} of {}", TASKS.len()),
    }
}

/// What the same round has cost on each side.
struct Comparison {
    core: Cost,
    peer: Cost,
}

/// Runs a task's rounds on the core and the peer in turn.
fn compare<Core: Cluster>(task: &Task) -> Vec<Comparison> {
    let mut core = Bench::<Core>::new(task.setup);
    let mut peer = Bench::<peer::Servers>::new(task.setup);
    let rounds = (0..=task.rounds).map(|_| Comparison {
        core: core.run_warm_round(task.work),
        peer: peer.run_warm_round(task.work),
    });
    // The extra first round only warms up.
    rounds.skip(1).collect()
}

fn median_speedup(rounds: &[Comparison]) -> f64 {
    median(rounds.iter().map(|round| round.peer.ns / round.core.ns))
}

/// Measures one task, with `C` as the core's command type, and prints its line. Returns the core's speedup.
fn measure<C: core::Write>(task: &Task) -> f64 {
    const BUFFERS_EFFECTS: bool = true;

    let name = task.name;
    let rounds = compare::<core::Servers<C>>(task);
    let core = median(rounds.iter().map(|round| round.core.ns));
    let peer = median(rounds.iter().map(|round| round.peer.ns));
    let ratio = median_speedup(&rounds);
    let with_list = median_speedup(&compare::<core::Servers<C, BUFFERS_EFFECTS>>(task));

    let messages = |cost: &Cost| format!("({:.2})", cost.messages);
    println!(
        "{name:<34} {core:>9.0} {:>8} {peer:>9.0} {:>8} {ratio:>6.1}x {with_list:>11.1}x",
        messages(&rounds[0].core),
        messages(&rounds[0].peer)
    );
    ratio
}

fn median(values: impl Iterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.collect();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

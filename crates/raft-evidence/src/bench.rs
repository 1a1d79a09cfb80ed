//! Benchmarks the simulator: its speed, the time to seek to a moment in a history, and a history's memory use.
//!
//! Speeds are in simulated seconds per second of processor time, so that a busy machine matters little. The same run
//! measures how fast the machine computes the node's random numbers, for comparison.

use std::hint::black_box;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant as Clock};

use raft_core::Random;
use raft_sim::{Config, Instant, Timeline, Workload, World};

const SECOND_US: u64 = 1_000_000;

/// How many seconds the measurements of speed and memory simulate. The example `turn` must use the same number.
const SIMULATED_SECONDS: u64 = 1_000;
/// How often a speed is measured, each time with another seed. The median counts.
const TIMINGS: u64 = 41;
/// Keeps the machine's state at the start, which follows a long compilation, out of the figures.
const WARM_UP: Duration = Duration::from_secs(3);
const WASM_ROUNDS: usize = 15;

/// The cluster of all measurements: five servers, one client, ten writes per second.
pub fn measured_cluster() -> Config {
    Config {
        workload: Some(Workload::puts(100_000)),
        ..Config::default()
    }
}

/// A measurement and its budget.
#[derive(Clone, Debug)]
pub struct Measurement {
    pub name: &'static str,
    pub figure: f64,
    pub budget: Budget,
    /// The unit of the figure and the budget.
    pub unit: &'static str,
}

#[derive(Clone, Copy, Debug)]
pub enum Budget {
    AtLeast(f64),
    AtMost(f64),
    /// No budget: a figure for comparison.
    Yardstick,
}

impl Measurement {
    pub fn meets_budget(&self) -> bool {
        match self.budget {
            Budget::AtLeast(least) => self.figure >= least,
            Budget::AtMost(most) => self.figure <= most,
            Budget::Yardstick => true,
        }
    }
}

impl std::fmt::Display for Measurement {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Measurement { name, figure, unit, .. } = self;
        write!(f, "{name:<48} {figure:>12.1} {unit:<29}")?;
        let verdict = if self.meets_budget() { "met" } else { "MISSED" };
        match self.budget {
            Budget::AtLeast(least) => write!(f, "at least {least:>8}  {verdict}"),
            Budget::AtMost(most) => write!(f, "at most  {most:>8}  {verdict}"),
            Budget::Yardstick => f.write_str("for comparison"),
        }
    }
}

/// Runs all measurements. `wasm` is the example `turn` of `raft-experiments` as WebAssembly.
///
/// # Errors
///
/// The WebAssembly could not be run.
pub fn run(wasm: Option<&Path>) -> Result<Vec<Measurement>, String> {
    // Memory is measured first, because later the process would reuse freed memory.
    let memory = measure_history_memory();
    let mut rows = Vec::from(measure_simulation());
    rows.push(measure_random_numbers());
    if let Some(wasm) = wasm {
        rows.extend(measure_wasm(wasm)?);
    }
    rows.push(measure_slowest_seek());
    rows.extend(memory);
    Ok(rows)
}

fn median_seconds(mut times: Vec<Duration>) -> f64 {
    times.sort_unstable();
    times[times.len() / 2].as_secs_f64()
}

/// Measures the processor time of this thread if the system provides it, else the elapsed time.
struct Stopwatch {
    wall: Clock,
    cpu: Option<Duration>,
}

impl Stopwatch {
    fn start() -> Stopwatch {
        Stopwatch {
            cpu: thread_cpu_time(),
            wall: Clock::now(),
        }
    }

    fn elapsed(&self) -> Duration {
        match (self.cpu, thread_cpu_time()) {
            (Some(before), Some(now)) => now.saturating_sub(before),
            _ => self.wall.elapsed(),
        }
    }
}

/// The processor time of this thread, on Linux.
fn thread_cpu_time() -> Option<Duration> {
    let figures = std::fs::read_to_string("/proc/thread-self/schedstat").ok()?;
    let ns = figures.split_whitespace().next()?.parse().ok()?;
    Some(Duration::from_nanos(ns))
}

fn measure_random_numbers() -> Measurement {
    const DRAWS: i32 = 20_000_000;
    let times = (0..TIMINGS).map(|seed| {
        let mut random = Random::new(seed);
        let start = Stopwatch::start();
        for _ in 0..DRAWS {
            black_box(random.next_u64());
        }
        start.elapsed()
    });
    Measurement {
        name: "the node's random number generator",
        figure: f64::from(DRAWS) / 1e6 / median_seconds(times.collect()),
        budget: Budget::Yardstick,
        unit: "million per second",
    }
}

fn time_simulation(mut world: World) -> Duration {
    let start = Stopwatch::start();
    world.advance_to(Instant(SIMULATED_SECONDS * SECOND_US), &mut ());
    black_box(world.trace_hash());
    start.elapsed()
}

/// Rounds with and without the checks alternate, so that a slow spell of the machine affects both alike.
fn measure_simulation() -> [Measurement; 2] {
    let round = |seed| {
        let unchecked = time_simulation(World::without_properties(measured_cluster(), seed));
        let checked = time_simulation(World::new(measured_cluster(), seed));
        (unchecked, checked)
    };
    let start = Clock::now();
    while start.elapsed() < WARM_UP {
        round(0);
    }
    let (unchecked, checked) = (0..TIMINGS).map(round).unzip();

    let speed = |name, times, least| Measurement {
        name,
        figure: SIMULATED_SECONDS as f64 / median_seconds(times),
        budget: Budget::AtLeast(least),
        unit: "simulated seconds per second",
    };
    [
        speed("simulation, 5 servers, 10 writes per second", unchecked, 6_000.0),
        speed("the same with all properties checked", checked, 3_000.0),
    ]
}

/// The processor time of the same simulation as WebAssembly in Node, in seconds.
fn time_wasm(wasm: &Path) -> Result<f64, String> {
    let mut node = Command::new("node");
    node.args(["--input-type=module", "--eval", include_str!("turn.mjs"), "--"]);
    let output = node.arg(wasm).output();
    let output = output.map_err(|error| format!("`node` could not be started: {error}"))?;
    let stdout = String::from_utf8_lossy(&output.stdout);
    stdout.trim().parse().map_err(|_| {
        let complaint = String::from_utf8_lossy(&output.stderr);
        format!("{} cannot be run in Node: {stdout}{complaint}", wasm.display())
    })
}

/// Native and WebAssembly rounds alternate, because the speed of a shared machine changes from second to second. The
/// result is the round with the median ratio.
fn measure_wasm(wasm: &Path) -> Result<[Measurement; 2], String> {
    struct Round {
        wasm_speed: f64,
        share_of_native: f64,
    }

    let mut rounds = Vec::new();
    for _ in 0..WASM_ROUNDS {
        let seconds = time_wasm(wasm)?;
        let native = time_simulation(World::new(measured_cluster(), 1)).as_secs_f64();
        rounds.push(Round {
            wasm_speed: SIMULATED_SECONDS as f64 / seconds,
            share_of_native: native / seconds,
        });
    }

    rounds.sort_by(|a, b| a.share_of_native.total_cmp(&b.share_of_native));
    let median = &rounds[rounds.len() / 2];
    Ok([
        Measurement {
            name: "simulation in WebAssembly",
            figure: median.wasm_speed,
            budget: Budget::Yardstick,
            unit: "simulated seconds per second",
        },
        Measurement {
            name: "WebAssembly speed relative to native",
            figure: 100.0 * median.share_of_native,
            budget: Budget::AtLeast(40.0),
            unit: "%",
        },
    ])
}

/// The slowest of a thousand random seeks in ten minutes of history. Each is measured three times and the fastest
/// counts, because such short times are easily disturbed.
fn measure_slowest_seek() -> Measurement {
    const HISTORY_US: u64 = 600 * SECOND_US;
    const SEEKS: usize = 1_000;
    const ROUNDS: usize = 3;

    let mut timeline = Timeline::new(measured_cluster(), 1);
    timeline.advance_to(Instant(HISTORY_US));
    let mut random = Random::new(2);
    let targets: Vec<Instant> = (0..SEEKS).map(|_| Instant(random.between(0, HISTORY_US))).collect();

    let mut best_times = vec![Duration::MAX; targets.len()];
    for _ in 0..ROUNDS {
        for (&target, best) in targets.iter().zip(&mut best_times) {
            let start = Clock::now();
            timeline.seek_to(target);
            *best = start.elapsed().min(*best);
        }
    }

    let slowest = best_times.into_iter().max().unwrap_or_default();
    Measurement {
        name: "slowest of 1,000 seeks in 10 minutes, native",
        figure: slowest.as_secs_f64() * 1e3,
        budget: Budget::AtMost(16.0),
        unit: "ms",
    }
}

/// The memory of a thousand simulated seconds of history, if the system reports a process's memory use.
fn measure_history_memory() -> Option<Measurement> {
    let before = resident_kb()?;
    let mut timeline = Timeline::new(measured_cluster(), 1);
    timeline.advance_to(Instant(SIMULATED_SECONDS * SECOND_US));
    let after = resident_kb()?;
    black_box(timeline.end());
    Some(Measurement {
        name: "memory per simulated second of history",
        figure: after.saturating_sub(before) as f64 / SIMULATED_SECONDS as f64,
        budget: Budget::AtMost(16.0),
        unit: "KB",
    })
}

/// The resident memory of the process, in KB, on Linux.
fn resident_kb() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find(|line| line.starts_with("VmRSS:"))?;
    line.split_whitespace().nth(1)?.parse().ok()
}

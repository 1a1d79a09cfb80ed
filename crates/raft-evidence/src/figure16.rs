//! Figure 16 of the paper: how long a cluster has no leader after a crash, for six ranges of election timeouts.
//!
//! The simulation is compared with measurements of a real cluster (the curves of the dissertation, §9.4).
//! [`raft_experiments::downtime`] simulates one crash, `published` reads the published data, and `report` formats the
//! comparison.
//!
//! # What is the same
//!
//! Five servers and a broadcast of about 15 ms: a one-way latency of 0.6–5.4 ms, and a disk write of 3 ms before a
//! voter replies, while the candidate's own write overlaps with its requests. The leader is "crashed randomly within
//! its heartbeat interval, which was half of the minimum election timeout". The heartbeat before is synchronized, so
//! that the followers' timers start together. "The servers in each trial had different log lengths, so two of the four
//! servers were not eligible to become leader." The time is measured "from when the old leader crashed until the other
//! servers received the new leader's first heartbeat", 1,000 times per line, and 100 times for 150–150.
//!
//! # What is different
//!
//! - Latencies come from a single range, instead of a gigabit network, TCP, solid-state disks and an operating system.
//! - Timers start in the same microsecond and clocks run at the same speed. So without randomness all servers time out
//!   at the same moment forever, where the real ones fell out of step after 10 to 528 seconds.
//! - The published curves are from one cluster whose leader crashed repeatedly. Here each trial has its own cluster.
//!
//! No line has parameters of its own, except for its longest timeout.

mod published;
mod report;

use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};

use raft_experiments::Curve;
use raft_experiments::downtime::{CrashTrial, DowntimeSettings, WAIT_US_MAX};

pub use published::{ATTRIBUTION, published};
pub use report::{CurveComparison, HEAD, summary};

/// A line of the figure: a range of election timeouts.
#[derive(Clone, Copy, Debug)]
pub struct TimeoutRange {
    /// The longest election timeout, in microseconds. The shortest one is always 150 ms.
    pub timeout_us_max: u64,
    pub trials: u64,
    /// How close our median must be to the published one.
    pub tolerance: Tolerance,
}

#[derive(Clone, Copy, Debug)]
pub enum Tolerance {
    /// The largest deviation, in percent.
    Percent(f64),
    /// The largest ratio, in both directions.
    Factor(f64),
    /// Any time above this many milliseconds.
    LongerThanMs(f64),
}

/// The lines of the figure.
pub const LINES: [TimeoutRange; 6] = [
    TimeoutRange::new(150, 100, Tolerance::LongerThanMs(10_000.0)),
    // With so little randomness it matters whether timers start in exactly the same microsecond.
    TimeoutRange::new(151, 1_000, Tolerance::Factor(1.5)),
    TimeoutRange::new(155, 1_000, Tolerance::Percent(10.0)),
    TimeoutRange::new(175, 1_000, Tolerance::Percent(10.0)),
    TimeoutRange::new(200, 1_000, Tolerance::Percent(10.0)),
    TimeoutRange::new(300, 1_000, Tolerance::Percent(10.0)),
];

impl Tolerance {
    /// Whether our median is close enough to the published one, both in milliseconds.
    pub fn allows(self, ours: f64, published: f64) -> bool {
        match self {
            Tolerance::Percent(percent) => (ours - published).abs() <= published * percent / 100.0,
            Tolerance::Factor(factor) => ours <= published * factor && published <= ours * factor,
            Tolerance::LongerThanMs(ms) => ours > ms,
        }
    }
}

impl fmt::Display for Tolerance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Tolerance::Percent(percent) => write!(f, "within {percent}%"),
            Tolerance::Factor(factor) => write!(f, "within a factor of {factor}"),
            Tolerance::LongerThanMs(ms) => write!(f, "over {} s", ms / 1e3),
        }
    }
}

impl TimeoutRange {
    const fn new(timeout_ms_max: u64, trials: u64, tolerance: Tolerance) -> TimeoutRange {
        TimeoutRange {
            timeout_us_max: timeout_ms_max * 1_000,
            trials,
            tolerance,
        }
    }

    /// Runs the first `trials` trials. The number of threads does not change the result.
    ///
    /// # Panics
    ///
    /// If the setup of a trial fails, or if a property is violated. The message has the seed.
    pub fn run(&self, trials: u64, threads: usize) -> Curve {
        let settings = DowntimeSettings {
            timeout_us_max: self.timeout_us_max,
            ..DowntimeSettings::PAPER
        };

        let next_seed = AtomicU64::new(0);
        let mut downtimes = Vec::new();
        std::thread::scope(|scope| {
            let workers: Vec<_> = (0..threads)
                .map(|_| scope.spawn(|| run_trials(settings, &next_seed, trials)))
                .collect();
            for worker in workers {
                downtimes.extend(worker.join().expect("a trial does not panic"));
            }
        });
        Curve::of_trials(downtimes)
    }
}

/// Takes seeds from the shared counter until it reaches `trials`, and returns their downtimes in microseconds.
fn run_trials(settings: DowntimeSettings, next_seed: &AtomicU64, trials: u64) -> Vec<Option<u64>> {
    let mut downtimes = Vec::new();
    loop {
        let seed = next_seed.fetch_add(1, Ordering::Relaxed);
        if seed >= trials {
            return downtimes;
        }
        downtimes.push(CrashTrial::new(settings, seed, WAIT_US_MAX).finish().downtime_us);
    }
}

impl fmt::Display for TimeoutRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let min = DowntimeSettings::PAPER.timeout_us_min / 1_000;
        let max = self.timeout_us_max / 1_000;
        f.pad(&format!("{min}–{max}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A hundred trials are less precise than a thousand, so the limits are wider here.
    #[test]
    fn medians_come_near_the_published_ones() {
        let check = |line: TimeoutRange, tolerance: Tolerance| {
            let ours = line.run(100, 2).median();
            let published = published(&line).median();
            assert!(
                tolerance.allows(ours, published),
                "{line}: {ours} ms, published {published} ms"
            );
        };
        let [_, _, five_ms, _, _, widest] = LINES;
        check(five_ms, Tolerance::Factor(1.5));
        check(widest, Tolerance::Percent(20.0));
    }

    #[test]
    fn the_number_of_threads_changes_nothing() {
        let [.., line] = LINES;
        assert_eq!(line.run(10, 1), line.run(10, 3));
    }

    #[test]
    fn tolerances_apply_in_both_directions() {
        let tenth = Tolerance::Percent(10.0);
        assert!(tenth.allows(90.0, 100.0) && tenth.allows(110.0, 100.0));
        assert!(!tenth.allows(89.9, 100.0) && !tenth.allows(110.1, 100.0));

        let half_again = Tolerance::Factor(1.5);
        assert!(half_again.allows(100.0, 150.0) && half_again.allows(150.0, 100.0));
        assert!(!half_again.allows(99.0, 150.0) && !half_again.allows(151.0, 100.0));

        // A lower bound ignores the published median.
        assert!(Tolerance::LongerThanMs(10.0).allows(f64::INFINITY, 1.0));
        assert!(!Tolerance::LongerThanMs(10.0).allows(10.0, 1.0));
    }
}

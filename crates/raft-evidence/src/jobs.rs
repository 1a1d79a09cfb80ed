//! Runs one campaign (a simulated cluster under random faults) per seed on several threads, and shows the progress.

mod progress_bar;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Mutex;
use std::time::Duration;

use crate::campaign::{self, FailedCampaign, Summary};
use crate::cost::Usages;
use progress_bar::ProgressBar;

/// The sum of all campaigns.
#[derive(Debug, Default)]
pub struct Total {
    /// How many seeds passed.
    pub passed: u64,
    pub events: u64,
    /// The simulated time, in microseconds.
    pub cluster_us: u64,
    pub committed: u64,
    /// How close any server came to its limits on received messages.
    pub usages: Usages,
    /// The failures by their [kind](campaign::Finding::kind).
    pub failures: BTreeMap<String, FailuresOfKind>,
}

#[derive(Debug)]
pub struct FailuresOfKind {
    /// How many seeds failed in this way.
    pub seeds: u64,
    /// The failure with the lowest seed.
    pub first: Box<FailedCampaign>,
}

/// The maximum number of threads. `cargo xtask fuzz --jobs` has the same limit.
pub const JOBS_MAX: usize = 256;

/// The number of processors, within the limit.
pub fn available() -> usize {
    std::thread::available_parallelism().map_or(1, |threads| threads.get().min(JOBS_MAX))
}

/// How many threads to use: never more than there are seeds.
pub fn threads(seeds: u64, jobs: usize) -> usize {
    let seeds = usize::try_from(seeds).unwrap_or(usize::MAX);
    jobs.min(JOBS_MAX).min(seeds).max(1)
}

/// Runs all seeds, also after a failure.
pub fn run(seeds: Range<u64>, jobs: usize) -> Total {
    let count = seeds.end - seeds.start;
    let seeds = Mutex::new(seeds);
    let total = Mutex::new(Total::default());

    // The report names the failed assertion with its seed, so the default message would only disturb the progress bar.
    let hook = std::panic::take_hook();
    std::panic::set_hook(Box::new(|_| ()));
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads(count, jobs))
            .map(|_| scope.spawn(|| run_worker(&seeds, &total)))
            .collect();

        let mut bar = ProgressBar::new(count);
        while !workers.iter().all(std::thread::ScopedJoinHandle::is_finished) {
            std::thread::sleep(Duration::from_millis(50));
            let total = total.lock().expect("no thread panics with the lock");
            bar.show(total.passed + total.failed(), total.events);
        }
        bar.end();
    });
    std::panic::set_hook(hook);
    total.into_inner().expect("no thread panics with the lock")
}

/// Runs campaigns until no seeds are left. No lock is held while a campaign runs.
fn run_worker(seeds: &Mutex<Range<u64>>, total: &Mutex<Total>) {
    loop {
        let next = seeds.lock().expect("no thread panics with the lock").next();
        let Some(seed) = next else { return };
        let result = campaign::run(seed);
        total.lock().expect("no thread panics with the lock").add(result);
    }
}

impl Total {
    /// How many seeds failed.
    pub fn failed(&self) -> u64 {
        self.failures.values().map(|failures| failures.seeds).sum()
    }

    fn add(&mut self, result: Result<Summary, Box<FailedCampaign>>) {
        match result {
            Ok(summary) => {
                self.passed += 1;
                self.events += summary.events;
                self.cluster_us += summary.cluster_us;
                self.committed += summary.committed;
                self.usages.keep_highest(&summary.usages);
            }
            Err(failure) => {
                let kind = failure.problem.kind();
                let Some(known) = self.failures.get_mut(&kind) else {
                    self.failures.insert(
                        kind,
                        FailuresOfKind {
                            seeds: 1,
                            first: failure,
                        },
                    );
                    return;
                };
                known.seeds += 1;
                if failure.seed < known.first.seed {
                    known.first = failure;
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_are_no_more_threads_than_seeds() {
        assert_eq!(threads(6, 2), 2);
        assert_eq!(threads(6, 100), 6);
        assert_eq!(threads(u64::MAX, usize::MAX), JOBS_MAX);
        assert_eq!(threads(0, 0), 1);
    }

    #[test]
    fn the_lowest_seed_of_each_kind_is_kept() {
        use campaign::Finding::{NoAnswer, Panicked};
        let mut total = Total::default();
        let panic = |index| Panicked(format!("entry {index} is missing"));
        for (seed, problem) in [
            (9, NoAnswer),
            (5, panic(3)),
            (4, NoAnswer),
            (7, panic(12)),
            (6, NoAnswer),
        ] {
            total.add(Err(Box::new(FailedCampaign {
                seed,
                recording: raft_sim::Recording::new(raft_sim::Config::default(), seed),
                moment: raft_sim::Moment::default(),
                problem,
            })));
        }
        let kinds: Vec<_> = total
            .failures
            .values()
            .map(|kind| (kind.first.seed, kind.seeds))
            .collect();
        // The two panics are one kind, first seen at seed 5. The three missing answers begin at seed 4.
        assert_eq!(kinds, [(5, 2), (4, 3)]);
        assert_eq!(total.failed(), 5);
    }

    #[test]
    fn each_seed_runs_once() {
        let total = run(0..6, 2);
        assert_eq!(total.passed, 6, "{:?}", total.failures);
        // The range must not wrap around after the last seed.
        assert_eq!(run(u64::MAX - 2..u64::MAX, 2).passed, 2);
    }
}

//! Plays seeds until one fails, and then shrinks its script.
//!
//! A seed determines a script, which is a list of faults and client requests. A search has four phases:
//!
//! - Probe: measure the servers' election timeout, and check that they are deterministic.
//! - Play: several jobs (threads) take seeds from a shared range. A failure ends the range at its seed, and the lower
//!   seeds still finish, so the lowest failing seed is found however the jobs are scheduled.
//! - Confirm: play the failing script on fresh servers, which must write the same trace.
//! - Shrink: remove the steps that the failure does not need.
//!
//! The subject of a search is either a user's servers or a lab, which is a student's solution for a course.

mod interrupt;
mod outcome;
mod story;

use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use raft_trace_text::search as texts;

use self::interrupt::Interrupt;
pub use self::outcome::{Found, Totals, Warned};
use crate::cluster::{RunningCluster, Subject};
use crate::finding::Warning;
use crate::judge::judge;
use crate::lab::solution::Lab;
use crate::probe::{self, in_seed};
use crate::script::{CLUSTER_SIZES, FaultScript};
use crate::server::{Error, Server};
use crate::shrink::{Case, shrink};
use crate::swarm::{Fault, Swarm};
use crate::world::play;

/// From a millisecond to ten minutes.
const TIMEOUTS_US: RangeInclusive<u64> = 1_000..=600_000_000;
/// Shrinking tries this cluster size, unless the user has chosen one.
const SHRUNK_SERVERS: usize = 3;

/// The settings of a search.
#[derive(Clone, Debug)]
pub struct Options {
    /// The seeds to play.
    pub seeds: Range<u64>,
    /// The size of the cluster, from 2 to 9. With `None`, each seed chooses 3, 4 or 5.
    pub servers: Option<usize>,
    /// The faults to leave out.
    pub without: Vec<Fault>,
    /// A typical election timeout, from a millisecond to ten minutes. With `None`, it is measured.
    pub timeout_us: Option<u64>,
    /// How many seeds are played at once. The outcome does not depend on it.
    pub jobs: usize,
}

impl Default for Options {
    fn default() -> Options {
        Options {
            seeds: 1..1_001,
            servers: None,
            without: Vec::new(),
            timeout_us: None,
            jobs: 1,
        }
    }
}

/// A search's progress.
#[derive(Clone, Copy, Debug)]
pub enum Progress {
    /// The number of seeds that have passed.
    Played(u64),
    /// A seed has a finding.
    Shrinking {
        /// The seed that failed.
        seed: u64,
        /// How many steps are left of its script.
        steps: usize,
    },
}

/// A search's result.
#[derive(Clone, Debug)]
pub enum Outcome {
    /// No seed has a finding.
    Passed(Totals),
    /// The finding of the first seed that failed.
    Found(Found),
}

/// A search that can report a finding before shrinking it, and can end early. [`Options::search`] creates one.
#[must_use]
pub struct Search<'a> {
    options: &'a Options,
    subject: Subject<'a>,
    warn: &'a (dyn Fn(&[Warned], bool) + Sync),
    progress: &'a (dyn Fn(Progress) + Sync),
    before_shrinking: &'a (dyn Fn(&Found) + Sync),
    time_limit: Option<Duration>,
    interrupt: Interrupt,
}

/// The state that the jobs share.
struct SharedState {
    /// The seeds that no job has taken yet. The range ends at the first seed that failed.
    seeds: Range<u64>,
    totals: Totals,
    /// The lowest seed's failure so far, or the error that kept that seed from being judged.
    failed: Option<Result<Case, Error>>,
    /// The script with the lowest seed, for each kind of warning.
    warnings: BTreeMap<String, FaultScript>,
}

impl SharedState {
    fn add_warnings(&mut self, warnings: Vec<Warning>, script: &FaultScript) {
        for warning in warnings {
            let known = self.warnings.get(&warning.kind);
            if known.is_none_or(|known| script.seed < known.seed) {
                self.warnings.insert(warning.kind, script.clone());
            }
        }
    }

    /// Keeps the failure unless a lower seed has already failed.
    fn add_failure(&mut self, seed: u64, failure: Result<Case, Error>) {
        if seed < self.seeds.end {
            self.seeds.end = seed;
            self.failed = Some(failure);
        }
    }
}

/// Tests the servers that `make` returns. Each is reused for many seeds.
///
/// # Errors
///
/// If an option is out of range, or the server cannot be tested: it breaks the protocol, hangs, or is not
/// deterministic.
pub fn search(
    make: &(dyn Fn() -> Box<dyn Server> + Sync),
    options: &Options,
    progress: &(dyn Fn(Progress) + Sync),
) -> Result<Outcome, Error> {
    options.search(make).on_progress(progress).run()
}

impl Options {
    /// Prepares a search of the servers that `make` returns. By default, it does the same as [`search()`].
    pub fn search<'a>(&'a self, make: &'a (dyn Fn() -> Box<dyn Server> + Sync)) -> Search<'a> {
        self.search_subject(Subject::Servers(make))
    }

    /// Prepares a search of a course's solution.
    #[doc(hidden)]
    pub fn search_lab<'a>(&'a self, lab: &'a Lab) -> Search<'a> {
        self.search_subject(Subject::Lab(lab))
    }

    fn search_subject<'a>(&'a self, subject: Subject<'a>) -> Search<'a> {
        Search {
            options: self,
            subject,
            warn: &|_, _| (),
            progress: &|_| (),
            before_shrinking: &|_| (),
            time_limit: None,
            interrupt: Interrupt::default(),
        }
    }

    fn validate(&self) -> Result<(), Error> {
        if self.servers.is_some_and(|servers| !CLUSTER_SIZES.contains(&servers)) {
            return Err(Error(texts::cluster_size().to_owned()));
        }
        if self.timeout_us.is_some_and(|us| !TIMEOUTS_US.contains(&us)) {
            return Err(Error(texts::timeout_range().to_owned()));
        }
        Ok(())
    }
}

impl<'a> Search<'a> {
    /// Calls `progress` after each seed that passes, and whenever shrinking succeeds.
    pub fn on_progress(self, progress: &'a (dyn Fn(Progress) + Sync)) -> Self {
        Search { progress, ..self }
    }

    /// Passes a finding to `before_shrinking` first, because shrinking can take half a minute.
    pub fn before_shrinking(self, before_shrinking: &'a (dyn Fn(&Found) + Sync)) -> Self {
        Search {
            before_shrinking,
            ..self
        }
    }

    /// After the last seed, calls `warn` with the first harmless mistake of each kind and with whether a seed has
    /// failed.
    #[doc(hidden)]
    pub fn on_warnings(self, warn: &'a (dyn Fn(&[Warned], bool) + Sync)) -> Self {
        Search { warn, ..self }
    }

    /// Starts no further seed after this much wall-clock time. The first seed is always played, and none is skipped.
    pub fn time_limit(self, time_limit: Option<Duration>) -> Self {
        Search { time_limit, ..self }
    }

    /// Ends the search once `flag` is set. The outcome is then the finding, as far as it has been shrunk, or else the
    /// seeds that have passed. A call that is waiting for a server still has to return.
    pub fn interrupted_by(self, flag: Arc<AtomicBool>) -> Self {
        Search {
            interrupt: Interrupt::new(flag),
            ..self
        }
    }

    /// Plays the seeds, and shrinks the first one that fails.
    ///
    /// # Errors
    ///
    /// The same as for [`search()`].
    pub fn run(&self) -> Result<Outcome, Error> {
        self.options.validate()?;
        match self.subject {
            Subject::Servers(make) => self.run_on(Subject::Servers(&|| self.interrupt.guard(make()))),
            lab @ Subject::Lab(_) => self.run_on(lab),
        }
    }

    fn run_on(&self, subject: Subject<'_>) -> Result<Outcome, Error> {
        let deadline = self.time_limit.and_then(|limit| Instant::now().checked_add(limit));
        let mut cluster = RunningCluster::new(subject);
        let swarm = match self.probe(&mut cluster) {
            Err(_) if self.interrupt.is_set() => return Ok(Outcome::Passed(Totals::default())),
            swarm => swarm?,
        };

        let results = self.play_seeds(subject, &swarm, &mut cluster, deadline);
        self.report_warnings(&results, &cluster);
        let Some(case) = results.failed.transpose()? else {
            return Ok(Outcome::Passed(results.totals));
        };

        // An interrupt makes the confirmation fail, but the finding still stands.
        let confirmation = confirm_failure(&case, &mut cluster);
        if let Err(error) = confirmation
            && !self.interrupt.is_set()
        {
            return Err(error);
        }
        Ok(Outcome::Found(self.shrink_failure(case, &mut cluster)))
    }

    /// Announces a confirmed failure, and then shrinks its script.
    fn shrink_failure(&self, case: Case, cluster: &mut RunningCluster<'_>) -> Found {
        let seed = case.script.seed;
        let steps = case.script.steps.len();
        (self.before_shrinking)(&Found::new(&case, steps));
        let progress = |steps| (self.progress)(Progress::Shrinking { seed, steps });
        let servers = self.options.servers.unwrap_or(SHRUNK_SERVERS);
        let case = shrink(case, servers, cluster, &progress, &|| self.interrupt.is_set());
        Found::new(&replay_with_journal(case, cluster), steps)
    }

    /// Measures the election timeout, which scales every script, and checks that the servers are deterministic.
    fn probe(&self, cluster: &mut RunningCluster<'_>) -> Result<Swarm<'a>, Error> {
        let options = self.options;
        let timeout_us = match (self.subject, options.timeout_us) {
            (Subject::Lab(lab), _) => lab.timeout_us(),
            (Subject::Servers(_), Some(timeout_us)) => timeout_us,
            (Subject::Servers(_), None) => probe::timeout_us(cluster)?,
        };
        let part = match self.subject {
            Subject::Lab(lab) => Some(lab.part()),
            Subject::Servers(_) => None,
        };

        let swarm = Swarm {
            servers: options.servers,
            timeout_us,
            without: &options.without,
            part,
        };
        probe::check_determinism(&swarm.draw(options.seeds.start), cluster)?;
        Ok(swarm)
    }

    /// Runs all jobs to their end. The calling thread is one of the jobs, and uses `cluster`.
    fn play_seeds(
        &self,
        subject: Subject<'_>,
        swarm: &Swarm<'_>,
        cluster: &mut RunningCluster<'_>,
        deadline: Option<Instant>,
    ) -> SharedState {
        let shared = Mutex::new(SharedState {
            seeds: self.options.seeds.clone(),
            totals: Totals::default(),
            failed: None,
            warnings: BTreeMap::new(),
        });
        if let Subject::Lab(lab) = subject {
            self.try_script(lab.first_script(), cluster, &shared);
        }

        thread::scope(|scope| {
            for _ in 1..self.options.jobs {
                // If a thread cannot be started, the other jobs play its seeds.
                let _ = thread::Builder::new().spawn_scoped(scope, || {
                    self.run_job(swarm, &mut RunningCluster::new(subject), &shared, deadline);
                });
            }
            self.run_job(swarm, cluster, &shared, deadline);
        });
        shared.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    fn run_job(
        &self,
        swarm: &Swarm<'_>,
        cluster: &mut RunningCluster<'_>,
        shared: &Mutex<SharedState>,
        deadline: Option<Instant>,
    ) {
        loop {
            let Some(seed) = lock(shared).seeds.next() else { return };
            self.try_script(swarm.draw(seed), cluster, shared);
            if self.interrupt.is_set() || deadline.is_some_and(|deadline| Instant::now() >= deadline) {
                return;
            }
        }
    }

    /// Plays and judges one script, and adds the result to the shared state.
    fn try_script(&self, script: FaultScript, cluster: &mut RunningCluster<'_>, shared: &Mutex<SharedState>) {
        let seed = script.seed;
        let played = play(&script, cluster);
        if self.interrupt.is_set() {
            // The run was cut short, so it has neither passed nor failed.
            return;
        }

        let judged = judge(&played);
        let mut shared = lock(shared);
        let judged = match judged {
            Ok(judged) => judged,
            Err(error) => {
                shared.add_failure(seed, Err(in_seed(seed, &error)));
                return;
            }
        };
        if let Some(verdict) = judged.failure {
            let case = Case {
                script,
                played,
                verdict,
            };
            shared.add_failure(seed, Ok(case));
            return;
        }

        shared.add_warnings(judged.warnings, &script);
        // A lab's first script is played even if its seed was not asked for.
        if self.options.seeds.contains(&seed) {
            shared.totals.add(&played);
            (self.progress)(Progress::Played(shared.totals.seeds));
        }
    }

    fn report_warnings(&self, results: &SharedState, cluster: &RunningCluster<'_>) {
        let mut warnings = Vec::new();
        for (kind, script) in &results.warnings {
            // Ignore the seeds after the failing one, so that the outcome does not depend on the number of jobs.
            if script.seed <= results.seeds.end {
                warnings.extend(replay_warning(kind, script, cluster));
            }
        }
        (self.warn)(&warnings, results.failed.is_some());
    }
}

fn lock(shared: &Mutex<SharedState>) -> MutexGuard<'_, SharedState> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Plays a solution's failure once more, to find the lines of code behind it.
fn replay_with_journal(case: Case, cluster: &RunningCluster<'_>) -> Case {
    if case.script.lab.is_none() {
        return case;
    }
    let played = play(&case.script, &mut cluster.with_journal());
    match judge(&played).ok().and_then(|judged| judged.failure) {
        Some(verdict) if verdict.is_same_failure(&case.verdict) => Case {
            played,
            verdict,
            ..case
        },
        // An interrupt has ended the process.
        _ => case,
    }
}

/// Plays a script once more, to find the lines of code behind its warning of this kind.
fn replay_warning(kind: &str, script: &FaultScript, cluster: &RunningCluster<'_>) -> Option<Warned> {
    let played = play(script, &mut cluster.with_journal());
    let warning = judge(&played)
        .ok()?
        .warnings
        .into_iter()
        .find(|warning| warning.kind == kind)?;
    Some(Warned {
        seed: script.seed,
        summary: warning.summary,
        text: warning.text,
        script: played.saved_script(script),
        trace: played.trace,
    })
}

/// Checks that fresh servers fail in the same way.
fn confirm_failure(case: &Case, used: &mut RunningCluster<'_>) -> Result<(), Error> {
    if play(&case.script, &mut used.fresh()).trace == case.played.trace {
        return Ok(());
    }
    if case.script.lab.is_some() {
        return Err(probe::unrepeatable_solution(case.script.seed));
    }
    probe::check_determinism(&case.script, used)?;
    Err(Error(texts::did_not_recur(case.script.seed, &case.verdict.text)))
}

//! Finds a shorter script with the same finding: delta debugging (Zeller and Hildebrandt, 2002).
//!
//! A *script* lists the faults and requests of a run, and a *finding* is what went wrong, such as a broken guarantee.
//!
//! The shrinker keeps the best failing script so far. Each attempt changes a copy of that script and plays it, and the
//! copy becomes the best script if it fails in the same way. A round tries a smaller cluster, milder conditions and
//! fewer steps. Rounds repeat until one gains nothing or a limit is reached.

use std::time::{Duration, Instant};

use crate::cluster::RunningCluster;
use crate::finding::{Finding, Judgement};
use crate::judge::judge;
use crate::script::FaultScript;
use crate::world::{PlayedRun, play};

/// Shrinking ends after this many scripts have been played.
const PLAYS_MAX: u32 = 600;
/// The limit for slow programs. It can make the shrunk script depend on the machine, but never the finding.
const TIME_MAX: Duration = Duration::from_secs(30);
/// A course's solution has a predictable speed, so its limit is a number of calls, which is the same on every machine.
const LAB_CALLS_MAX: u64 = 200_000;

/// A failing script, the run that it produced, and how that run failed.
pub(crate) struct Case {
    pub(crate) script: FaultScript,
    pub(crate) played: PlayedRun,
    pub(crate) verdict: Judgement,
}

enum Limit {
    Time(Instant),
    /// The cluster's number of calls to servers at which shrinking ends.
    Calls(u64),
}

struct Shrinker<'a, 'b> {
    best: Case,
    cluster: &'a mut RunningCluster<'b>,
    plays: u32,
    limit: Limit,
    is_interrupted: &'a dyn Fn() -> bool,
    /// Receives the number of steps that are left.
    progress: &'a dyn Fn(usize),
}

/// Returns the simplest case found that fails like `case`. It also tries a cluster of only `servers_min` servers.
pub(crate) fn shrink(
    case: Case,
    servers_min: usize,
    cluster: &mut RunningCluster<'_>,
    progress: &dyn Fn(usize),
    is_interrupted: &dyn Fn() -> bool,
) -> Case {
    let limit = match case.script.lab {
        Some(_) => Limit::Calls(cluster.call_count + LAB_CALLS_MAX),
        None => Limit::Time(Instant::now() + TIME_MAX),
    };
    let mut shrinker = Shrinker {
        best: case,
        cluster,
        plays: 0,
        limit,
        is_interrupted,
        progress,
    };
    shrinker.end_at_finding();
    loop {
        let has_fewer_servers = shrinker.try_change(|script| script.servers = servers_min);
        let is_simpler = shrinker.remove_conditions();
        let has_fewer_steps = shrinker.remove_steps();
        if !(has_fewer_servers || is_simpler || has_fewer_steps) {
            break;
        }
    }
    shrinker.best
}

impl Shrinker<'_, '_> {
    /// Tries to switch off each condition that lasts for the whole script. Returns whether any attempt succeeded.
    fn remove_conditions(&mut self) -> bool {
        let changes: [fn(&mut FaultScript); 9] = [
            disable_snapshots,
            disable_goroutine_stalls,
            |script| script.loses_minority = false,
            |script| script.network.loss_percent = 0,
            |script| script.network.repeat_percent = 0,
            |script| script.network.late_percent = 0,
            |script| script.network.jitter_us = 0,
            |script| script.disk_us = 0,
            heal_after_last_step,
        ];
        let mut is_simpler = false;
        for change in changes {
            is_simpler |= self.try_change(change);
        }
        is_simpler
    }

    /// Tries to remove all steps, then each half, each quarter and so on. Returns whether there are fewer steps now.
    fn remove_steps(&mut self) -> bool {
        let before = self.best.script.steps.len();
        let mut chunk_len = before;
        while chunk_len > 0 {
            self.remove_chunks(chunk_len);
            chunk_len /= 2;
        }
        self.best.script.steps.len() < before
    }

    /// Tries to remove each chunk of `chunk_len` consecutive steps.
    fn remove_chunks(&mut self, chunk_len: usize) {
        // Work backwards, because the history before a removed step stays the same.
        let mut end = self.best.script.steps.len();
        while end > 0 {
            let start = end.saturating_sub(chunk_len);
            self.try_change(|script| {
                script.steps.drain(start..end);
            });
            // A successful change also drops the steps after the failure, so fewer than `start` may remain.
            end = start.min(self.best.script.steps.len());
        }
    }

    /// Plays a changed copy of the best script. Returns whether the copy fails in the same way and has replaced it.
    fn try_change(&mut self, change: impl FnOnce(&mut FaultScript)) -> bool {
        let mut script = self.best.script.clone();
        change(&mut script);
        if script == self.best.script || self.is_exhausted() {
            return false;
        }
        // A script without a recovery phase may end right at its finding. The change can delay the finding, so allow
        // two more election timeouts.
        if !script.heals {
            script.end_us += 2 * script.timeout_us;
        }
        let is_better = self.keep_if_same_failure(script);
        if is_better {
            self.end_at_finding();
        }
        is_better
    }

    fn is_exhausted(&self) -> bool {
        let is_over_limit = match self.limit {
            Limit::Time(deadline) => Instant::now() > deadline,
            Limit::Calls(call_count) => self.cluster.call_count > call_count,
        };
        is_over_limit || self.plays >= PLAYS_MAX || (self.is_interrupted)()
    }

    /// Tries to drop everything after the finding, including the recovery phase. Then reports the remaining steps.
    fn end_at_finding(&mut self) {
        let Case { script, verdict, .. } = &self.best;
        // These findings mean that the cluster did not recover, so they need the recovery phase.
        let needs_recovery = matches!(verdict.finding, Finding::NoLeader | Finding::NoProgress);
        if verdict.at_us < script.end_us && !needs_recovery {
            let mut script = FaultScript {
                // The finding's own microsecond must still be played.
                end_us: verdict.at_us + 1,
                heals: false,
                ..script.clone()
            };
            script.steps.retain(|step| step.at_us <= verdict.at_us);
            self.keep_if_same_failure(script);
        }
        (self.progress)(self.best.script.steps.len());
    }

    /// Plays a script, and keeps it if it has the same finding.
    fn keep_if_same_failure(&mut self, script: FaultScript) -> bool {
        self.plays += 1;
        let played = play(&script, self.cluster);
        // A run that cannot be judged does not reproduce the failure.
        let Ok(judged) = judge(&played) else { return false };
        let Some(verdict) = judged.failure else { return false };
        // A process that was killed because of an interrupt has not failed.
        if (self.is_interrupted)() || !verdict.is_same_failure(&self.best.verdict) {
            return false;
        }

        self.best = Case {
            script,
            played,
            verdict,
        };
        true
    }
}

fn disable_snapshots(script: &mut FaultScript) {
    if let Some(lab) = &mut script.lab {
        lab.snapshot_interval = 0;
    }
}

fn disable_goroutine_stalls(script: &mut FaultScript) {
    if let Some(lab) = &mut script.lab {
        lab.stalls = false;
    }
}

/// Ends the faults at most one election timeout after the last step.
fn heal_after_last_step(script: &mut FaultScript) {
    let last_us = script.steps.last().map_or(0, |step| step.at_us);
    if script.heals {
        script.end_us = script.end_us.min(last_us + script.timeout_us);
    }
}

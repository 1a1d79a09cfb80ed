//! Runs an experiment in slices that are short enough to keep a browser responsive.
//!
//! A *trial* is one simulation with one seed, and a *run* is all trials for one choice of settings. A downtime trial
//! crashes the leader and measures the time until the next is elected. A throughput trial counts the writes that
//! complete under message loss. Each trial's result includes a `code`, from which the playground can replay it.
//!
//! A run reports in JSON, which `web/experiments/program.js` reads. Times are whole microseconds, or `null` for a trial
//! that found no leader.

use serde_json::{Value, json};

use crate::{Curve, downtime, throughput};

/// How long a trial waits for a leader, in microseconds. Only clusters that hardly ever elect one need longer.
const WAIT_US: u64 = 60_000_000;

/// A run ends early if this many trials elect no leader and none has elected one, because such trials take the longest.
const HOPELESS_TRIALS: usize = 20;

/// The message loss rates that a run tries, in percent.
const LOSSES_PERCENT: [u64; 15] = [0, 5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55, 60, 65, 70];

/// The number of trials for each loss rate.
const TRIALS_PER_LOSS: usize = 5;

/// The maximum number of simulator steps in a slice, which takes about a millisecond.
const SLICE_STEPS: u64 = 2_000;

pub(crate) trait SlicedRun {
    /// Runs one slice. Returns whether there is more to do.
    fn advance(&mut self) -> bool;

    /// Reports the trials that have ended since the last report, and the statistics for all trials so far.
    fn report(&mut self) -> Value;
}

/// A run of crash trials, with the seeds 0, 1, 2 and so on.
pub(crate) struct Downtime {
    settings: downtime::DowntimeSettings,
    /// How many trials are planned.
    crashes: usize,
    /// The trial in progress.
    trial: Option<downtime::CrashTrial>,
    /// Each finished trial's downtime, or `None` if it elected no leader.
    downtimes_us: Vec<Option<u64>>,
    /// A JSON object for each trial that has finished since the last report.
    unreported: Vec<Value>,
}

impl Downtime {
    pub(crate) fn new(settings: downtime::DowntimeSettings, crashes: usize) -> Downtime {
        Downtime {
            settings,
            crashes,
            trial: None,
            downtimes_us: Vec::new(),
            unreported: Vec::new(),
        }
    }
}

impl SlicedRun for Downtime {
    fn advance(&mut self) -> bool {
        let seed = self.downtimes_us.len() as u64;
        let start = || downtime::CrashTrial::new(self.settings, seed, WAIT_US);
        let trial = self.trial.get_or_insert_with(start);
        let Some(downtime::Downtime { downtime_us, terms }) = trial.advance(SLICE_STEPS) else {
            return true;
        };

        let code = trial.code().encode();
        let result = json!({ "seed": seed, "us": downtime_us, "terms": terms, "code": code });
        self.unreported.push(result);
        self.downtimes_us.push(downtime_us);
        self.trial = None;

        let is_hopeless = self.downtimes_us == [None; HOPELESS_TRIALS];
        self.downtimes_us.len() < self.crashes && !is_hopeless
    }

    fn report(&mut self) -> Value {
        let curve = (!self.downtimes_us.is_empty()).then(|| Curve::of_trials(self.downtimes_us.clone()));
        let [median, p90, p99, longest] = [0.5, 0.9, 0.99, 1.0].map(|share| quantile_us(curve.as_ref(), share));
        let figures = json!({ "medianUs": median, "p90Us": p90, "p99Us": p99, "longestUs": longest });
        take_report(&mut self.unreported, self.crashes, WAIT_US, &figures)
    }
}

/// The downtime that this share of the trials did not exceed. `None` if no trial has finished, or if the quantile falls
/// on a trial without a leader, whose downtime is infinite.
fn quantile_us(curve: Option<&Curve>, share: f64) -> Option<u64> {
    let ms = curve?.quantile(share);
    ms.is_finite().then(|| (ms * 1e3).round() as u64)
}

/// A run of load trials. Each round has one trial per loss rate, so that the whole curve appears early. Each trial uses
/// the next seed.
pub(crate) struct Throughput {
    settings: throughput::ThroughputSettings,
    /// The trial in progress.
    trial: Option<throughput::LoadTrial>,
    finished_trials: usize,
    /// A JSON object for each trial that has finished since the last report.
    unreported: Vec<Value>,
}

impl Throughput {
    const TRIALS: usize = LOSSES_PERCENT.len() * TRIALS_PER_LOSS;

    pub(crate) fn new(settings: throughput::ThroughputSettings) -> Throughput {
        Throughput {
            settings,
            trial: None,
            finished_trials: 0,
            unreported: Vec::new(),
        }
    }
}

impl SlicedRun for Throughput {
    fn advance(&mut self) -> bool {
        let seed = self.finished_trials as u64;
        let loss = LOSSES_PERCENT[self.finished_trials % LOSSES_PERCENT.len()];
        let start = || throughput::LoadTrial::new(self.settings, loss, seed);
        let trial = self.trial.get_or_insert_with(start);
        let Some(throughput::Throughput { writes, terms }) = trial.advance(SLICE_STEPS) else {
            return true;
        };

        let code = trial.code().encode();
        let result = json!({ "seed": seed, "loss": loss, "writes": writes, "terms": terms, "code": code });
        self.unreported.push(result);
        self.finished_trials += 1;
        self.trial = None;
        self.finished_trials < Throughput::TRIALS
    }

    fn report(&mut self) -> Value {
        take_report(
            &mut self.unreported,
            Throughput::TRIALS,
            throughput::TRIAL_US,
            &json!({}),
        )
    }
}

/// Builds a report and empties `unreported`. `figures` holds the statistics.
fn take_report(unreported: &mut Vec<Value>, planned: usize, trial_us_max: u64, figures: &Value) -> Value {
    let trials = std::mem::take(unreported);
    json!({ "trials": trials, "planned": planned, "trialUsMax": trial_us_max, "figures": figures })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `e2e/tests/experiments.spec.mjs` expects the same figures from the browser.
    fn shared_figures() -> Value {
        serde_json::from_str(include_str!("../data/figures.json")).unwrap()
    }

    fn finished(mut run: impl SlicedRun) -> Value {
        while run.advance() {}
        run.report()
    }

    #[test]
    fn downtimes_match_the_figures_shared_with_the_browser() {
        let settings = downtime::DowntimeSettings {
            timeout_us_max: 155_000,
            ..downtime::DowntimeSettings::PAPER
        };
        let report = finished(Downtime::new(settings, 1_000));
        assert_eq!(report["figures"], shared_figures()["downtime"]);
    }

    #[test]
    fn write_counts_match_the_figures_shared_with_the_browser() {
        let report = finished(Throughput::new(throughput::ThroughputSettings {
            clients: 1,
            servers: 3,
            latency_us: 20_000,
            clients_lose: false,
        }));

        // Add up the writes for each loss rate. The trials cycle through the rates.
        let mut sums = [0; LOSSES_PERCENT.len()];
        for (position, trial) in report["trials"].as_array().unwrap().iter().enumerate() {
            sums[position % LOSSES_PERCENT.len()] += trial["writes"].as_u64().unwrap();
        }
        assert_eq!(json!(sums), shared_figures()["writes"]);
    }

    #[test]
    fn a_run_without_any_leader_ends_early() {
        let settings = downtime::DowntimeSettings {
            timeout_us_min: 1_000_000,
            timeout_us_max: 1_000_000,
            ..downtime::DowntimeSettings::PAPER
        };
        let report = finished(Downtime::new(settings, 1_000));
        let trials = report["trials"].as_array().unwrap();
        assert_eq!(trials.len(), HOPELESS_TRIALS);
        assert!(trials.iter().all(|trial| trial["us"].is_null()), "{report}");
        assert_eq!(report["figures"].get("medianUs"), Some(&Value::Null));
    }
}

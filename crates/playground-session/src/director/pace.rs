//! A mapping from real time to cluster time.
//!
//! Each [`Demand`] is a speed limit on a stretch of cluster time. Like a train, playback goes as fast as the limits
//! allow, brakes ahead of a slow stretch and gathers speed after it. A speed is cluster time per second.

use std::ops::Range;

/// The real time between two samples.
const TICK_US: u64 = 10_000;
const TICK_SECONDS: f64 = TICK_US as f64 / 1e6;
/// A plan ends after five minutes, however slow its cluster is.
const TICKS_MAX: usize = 30_000;
/// The speed takes at least this long to change by a factor of e.
const EASE_SECONDS: f64 = 0.12;

/// Asks that a stretch of cluster time last at least this long on screen.
#[derive(Clone, Copy, Debug)]
pub(super) struct Demand {
    pub(super) from_us: u64,
    pub(super) to_us: u64,
    pub(super) seconds: f64,
}

/// How long a stretch of cluster time lasts on screen, whatever the demands in it add up to.
#[derive(Clone, Copy, Debug)]
pub(super) enum Budget {
    AtMost(Demand),
    Exactly(Demand),
}

impl Demand {
    pub(super) fn new(from_us: u64, to_us: u64, seconds: f64) -> Demand {
        Demand {
            from_us,
            to_us,
            seconds,
        }
    }

    pub(super) fn at_speed(from_us: u64, to_us: u64, speed: f64) -> Demand {
        let seconds = to_us.saturating_sub(from_us) as f64 / speed;
        Demand {
            from_us,
            to_us,
            seconds,
        }
    }

    fn speed(&self) -> f64 {
        self.to_us.saturating_sub(self.from_us) as f64 / self.seconds
    }

    /// Slows down around a time at which the picture may stand still, so that it neither stops nor starts with a jolt.
    pub(super) fn brake(at_us: u64, glance_us: u64) -> Demand {
        Demand {
            from_us: at_us.saturating_sub(glance_us.div_ceil(200)),
            to_us: at_us + glance_us.div_ceil(200),
            seconds: 2.0 * TICK_SECONDS,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Pace {
    /// The cluster time at each tick. The last tick can pass the end of the plan.
    times_us: Vec<f64>,
}

/// A stretch with one speed limit, which begins where the previous one ends.
struct Stretch {
    to_us: f64,
    limit: f64,
    /// The highest speed at its end from which playback can still brake for all later stretches.
    exit_speed: f64,
}

impl Pace {
    /// The demands must cover the whole time. `speed` is the speed at which playback arrives, if it is under way.
    pub(super) fn new(demands: &[Demand], from_us: u64, to_us: u64, speed: Option<f64>) -> Pace {
        Pace::of_stretches(stretches(demands, &[], &[]), from_us, to_us, speed)
    }

    fn of_stretches(stretches: Vec<Stretch>, from_us: u64, to_us: u64, mut speed: Option<f64>) -> Pace {
        let mut us = from_us as f64;
        let mut times_us = vec![us];
        for stretch in stretches {
            while us < stretch.to_us.min(to_us as f64) && times_us.len() < TICKS_MAX {
                let braking = stretch.exit_speed + (stretch.to_us - us) / EASE_SECONDS;
                let wanted = stretch.limit.min(braking);
                // A new plan can find playback too fast already, so it may brake twice as hard as planned.
                let change = TICK_SECONDS / EASE_SECONDS;
                let eased = speed.map_or(wanted, |last| {
                    wanted.clamp(last * (1.0 - 2.0 * change), last * (1.0 + change))
                });
                speed = Some(eased);
                us += eased * TICK_SECONDS;
                times_us.push(us);
            }
        }
        Pace { times_us }
    }

    /// The real time between two cluster times.
    pub(super) fn seconds_between(&self, from_us: u64, to_us: u64) -> f64 {
        self.real_us_at(to_us).saturating_sub(self.real_us_at(from_us)) as f64 / 1e6
    }

    /// How long the plan plays.
    pub(super) fn real_us(&self) -> u64 {
        self.times_us.len().saturating_sub(1) as u64 * TICK_US
    }

    pub(super) fn cluster_us(&self, real_us: u64) -> u64 {
        self.exact_us(real_us) as u64
    }

    /// When the plan reaches a cluster time, or else its end.
    pub(super) fn real_us_at(&self, cluster_us: u64) -> u64 {
        let us = cluster_us as f64;
        let tick = self.times_us.partition_point(|&time| time < us);
        match (tick.checked_sub(1), self.times_us.get(tick)) {
            (Some(previous), Some(after)) => {
                let before = self.times_us[previous];
                previous as u64 * TICK_US + ((us - before) / (after - before) * TICK_US as f64).ceil() as u64
            }
            (Some(_), None) => self.real_us(),
            (None, _) => 0,
        }
    }

    /// `None` if the plan is empty.
    pub(super) fn speed(&self, real_us: u64) -> Option<f64> {
        let before_us = real_us.min(self.real_us().checked_sub(TICK_US)?);
        Some((self.exact_us(before_us + TICK_US) - self.exact_us(before_us)) / TICK_SECONDS)
    }

    fn exact_us(&self, real_us: u64) -> f64 {
        match self.times_us.get((real_us / TICK_US) as usize..) {
            Some([before, after, ..]) => before + (after - before) * (real_us % TICK_US) as f64 / TICK_US as f64,
            _ => self.times_us.last().copied().unwrap_or_default(),
        }
    }
}

/// Finds a pace that meets budgets, by playing the stretch of each one evenly faster or slower.
pub(super) struct Fitting<'a> {
    demands: &'a [Demand],
    /// Demands that no budget overrides.
    brakes: &'a [Demand],
    whole_us: Range<u64>,
    speedups: Vec<(Demand, f64)>,
}

impl<'a> Fitting<'a> {
    pub(super) fn new(demands: &'a [Demand], brakes: &'a [Demand], whole_us: Range<u64>) -> Fitting<'a> {
        Fitting {
            demands,
            brakes,
            whole_us,
            speedups: Vec::new(),
        }
    }

    /// Starts from the pace of the previous call, whose budgets may then no longer be met.
    pub(super) fn meet(&mut self, budgets: &[Budget]) -> Pace {
        /// Changes of speed take time too, so a speedup achieves less than its factor and has to be corrected.
        const ROUNDS: usize = 5;
        let first = self.speedups.len();
        self.speedups.extend(
            budgets
                .iter()
                .map(|&(Budget::AtMost(time) | Budget::Exactly(time))| (time, 1.0)),
        );
        let mut pace = self.pace();
        for _ in 0..ROUNDS {
            let mut is_corrected = false;
            for (budget, (time, speedup)) in budgets.iter().zip(&mut self.speedups[first..]) {
                let ratio = pace.seconds_between(time.from_us, time.to_us) / time.seconds;
                *speedup *= match budget {
                    Budget::AtMost(_) if ratio > 1.05 => ratio.powf(1.25),
                    Budget::Exactly(_) if ratio > 0.0 && (ratio - 1.0).abs() > 0.03 => ratio,
                    _ => continue,
                };
                is_corrected = true;
            }
            if !is_corrected {
                break;
            }
            pace = self.pace();
        }
        pace
    }

    fn pace(&self) -> Pace {
        let stretches = stretches(self.demands, &self.speedups, self.brakes);
        Pace::of_stretches(stretches, self.whole_us.start, self.whole_us.end, None)
    }
}

/// Cuts time at both ends of every demand, and gives each piece the lowest limit that applies to it. Each of the
/// `speedups` multiplies the limits of the `demands` in its time.
fn stretches(demands: &[Demand], speedups: &[(Demand, f64)], brakes: &[Demand]) -> Vec<Stretch> {
    let all = demands
        .iter()
        .chain(speedups.iter().map(|(time, _)| time))
        .chain(brakes);
    let mut cuts: Vec<u64> = all.flat_map(|demand| [demand.from_us, demand.to_us]).collect();
    cuts.sort_unstable();
    cuts.dedup();
    let unlimited = |&us: &u64| Stretch {
        to_us: us as f64,
        limit: f64::INFINITY,
        exit_speed: f64::INFINITY,
    };
    let mut stretches: Vec<Stretch> = cuts.iter().map(unlimited).collect();

    let first_after = |us: u64| cuts.partition_point(|&cut| cut <= us);
    let mut change_limits = |time: &Demand, change: &dyn Fn(f64) -> f64| {
        for stretch in stretches[..first_after(time.to_us)]
            .iter_mut()
            .skip(first_after(time.from_us))
        {
            stretch.limit = change(stretch.limit);
        }
    };
    for demand in demands {
        change_limits(demand, &|limit| limit.min(demand.speed()));
    }
    for (time, speedup) in speedups {
        change_limits(time, &|limit| limit * speedup);
    }
    for brake in brakes {
        change_limits(brake, &|limit| limit.min(brake.speed()));
    }

    for nth in (1..stretches.len()).rev() {
        let Stretch {
            to_us,
            limit,
            exit_speed,
        } = stretches[nth];
        let previous = &mut stretches[nth - 1];
        previous.exit_speed = limit.min(exit_speed + (to_us - previous.to_us) / EASE_SECONDS);
    }
    stretches
}

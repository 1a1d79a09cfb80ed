//! A mapping from real time to cluster time.
//!
//! Each [`Demand`] is a speed limit on a stretch of cluster time. Like a train, playback goes as fast as the limits
//! allow, brakes ahead of a slow stretch and gathers speed after it. A speed is cluster time per second.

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

impl Demand {
    pub(super) fn at_speed(from_us: u64, to_us: u64, speed: f64) -> Demand {
        let seconds = to_us.saturating_sub(from_us) as f64 / speed;
        Demand {
            from_us,
            to_us,
            seconds,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Pace {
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
    pub(super) fn new(demands: &[Demand], from_us: u64, to_us: u64, mut speed: Option<f64>) -> Pace {
        let mut us = from_us as f64;
        let mut times_us = vec![us];
        for stretch in stretches(demands) {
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

    /// The same film, played evenly faster if it is longer than `seconds`.
    pub(super) fn shortened_to(self, seconds: f64) -> Pace {
        let ticks = (seconds / TICK_SECONDS) as u64;
        if self.real_us() <= ticks * TICK_US {
            return self;
        }
        let times_us = (0..=ticks)
            .map(|tick| self.exact_us(self.real_us() * tick / ticks))
            .collect();
        Pace { times_us }
    }

    /// How long the plan plays.
    pub(crate) fn real_us(&self) -> u64 {
        self.times_us.len().saturating_sub(1) as u64 * TICK_US
    }

    pub(crate) fn cluster_us(&self, real_us: u64) -> u64 {
        self.exact_us(real_us) as u64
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

/// Cuts time at both ends of every demand, and gives each piece the lowest limit that applies to it.
fn stretches(demands: &[Demand]) -> Vec<Stretch> {
    let mut cuts: Vec<u64> = demands
        .iter()
        .flat_map(|demand| [demand.from_us, demand.to_us])
        .collect();
    cuts.sort_unstable();
    cuts.dedup();
    let unlimited = |&us: &u64| Stretch {
        to_us: us as f64,
        limit: f64::INFINITY,
        exit_speed: f64::INFINITY,
    };
    let mut stretches: Vec<Stretch> = cuts.iter().map(unlimited).collect();

    let first_after = |us: u64| cuts.partition_point(|&cut| cut <= us);
    for demand in demands.iter().filter(|demand| demand.from_us < demand.to_us) {
        let limit = (demand.to_us - demand.from_us) as f64 / demand.seconds;
        for stretch in &mut stretches[first_after(demand.from_us)..first_after(demand.to_us)] {
            stretch.limit = stretch.limit.min(limit);
        }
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

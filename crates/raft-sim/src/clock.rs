//! A server's clock, which can run fast or slow and can be set forward or back.
//!
//! There are two kinds of time here, both of type `Instant`. *World time* is the simulation's true time, and a
//! *reading* is what the clock shows. Since its last change, the clock has followed a straight line:
//!
//! ```text
//! reading = set_to + (world time - set_at) * (1 + drift)
//! ```
//!
//! The clock also remembers its latest jump, so that readings from before the jump can be converted to world time.

use raft_core::Instant;

/// The number 1, in parts per million.
const ONE: i64 = 1_000_000;

/// A server's clock, as a function of the world's time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clock {
    /// The world time at which the clock was last changed.
    set_at: Instant,
    /// The clock's reading at `set_at`.
    set_to: Instant,
    /// The drift since `set_at`, in parts per million: positive is fast, negative is slow.
    drift_ppm: i64,
    jump: Option<Jump>,
}

/// A sudden change of the clock's reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Jump {
    /// The world time of the jump. The clock was set back if `to` is before `from`.
    at: Instant,
    /// What the clock showed before the jump.
    from: Instant,
    /// What the clock showed after the jump.
    to: Instant,
    /// The drift before the jump; see [`Clock`].
    drift_ppm: i64,
}

impl Jump {
    /// The world time at which the clock showed `reading` before this jump.
    fn time_of_earlier(self, reading: Instant) -> Instant {
        world_time_before(self.at, self.from.since_us(reading), self.drift_ppm)
    }
}

impl Clock {
    /// The slowest clock runs at a tenth of the real speed.
    pub const DRIFT_PPM_MIN: i64 = -900_000;
    /// The fastest clock runs at ten times the real speed.
    pub const DRIFT_PPM_MAX: i64 = 9_000_000;

    /// The initial reading of every clock. It is large enough that a clock can be set back.
    const START: Instant = Instant(1 << 40);

    /// The clock of a new server.
    pub(crate) fn new() -> Clock {
        Clock {
            set_to: Clock::START,
            ..Clock::default()
        }
    }

    /// The drift in parts per million: positive is fast, negative is slow.
    #[must_use]
    pub fn drift_ppm(&self) -> i64 {
        self.drift_ppm
    }

    /// The clock's reading at world time `at`.
    #[must_use]
    pub fn shows_at(&self, at: Instant) -> Instant {
        self.set_to
            .after_us(scale(at.since_us(self.set_at), self.speed(), ONE as u64))
    }

    /// The earliest world time at which the clock shows at least `reading`, counting from when it was last set back.
    /// Times before the last change are computed with the current drift. A reading that the clock jumped over maps to
    /// the time of the jump.
    #[must_use]
    pub fn time_of(&self, reading: Instant) -> Instant {
        if reading >= self.set_to {
            let world_us = self.world_us_to_advance(reading.since_us(self.set_to));
            return self.set_at.after_us(world_us);
        }
        match self.jump {
            // The clock showed this reading before the jump.
            Some(jump) if reading < jump.from.min(jump.to) => jump.time_of_earlier(reading),
            // The clock jumped over this reading or landed on it.
            Some(jump) if reading <= jump.to => jump.at,
            _ => world_time_before(self.set_at, self.set_to.since_us(reading), self.drift_ppm),
        }
    }

    /// How much world time the clock needs to advance by `clock_us`, rounded up.
    fn world_us_to_advance(&self, clock_us: u64) -> u64 {
        // Most clocks do not drift, and 128-bit divisions are slow.
        if self.drift_ppm == 0 {
            return clock_us;
        }
        let world_us = (u128::from(clock_us) * ONE as u128).div_ceil(u128::from(self.speed()));
        u64::try_from(world_us).unwrap_or(u64::MAX)
    }

    /// Whether the clock was set back and has not yet caught up with its earlier reading.
    pub(crate) fn is_behind(&self, now: Instant) -> bool {
        self.jump
            .is_some_and(|jump| jump.to < jump.from && self.shows_at(now) < jump.from)
    }

    /// Changes the drift at world time `at`. The drift is clamped to its limits.
    pub(crate) fn set_drift(&mut self, at: Instant, ppm: i64) {
        *self = Clock {
            set_at: at,
            set_to: self.shows_at(at),
            drift_ppm: ppm.clamp(Clock::DRIFT_PPM_MIN, Clock::DRIFT_PPM_MAX),
            jump: self.jump,
        };
    }

    /// Sets the clock forward or back at world time `at`.
    pub(crate) fn shift(&mut self, at: Instant, by_us: i64) {
        let reading = self.shows_at(at).0.saturating_add_signed(by_us);
        self.jump_to(at, Instant(reading));
    }

    /// Advances the clock to `reading` at world time `at`, unless it already shows a later time.
    pub(crate) fn skip_to(&mut self, at: Instant, reading: Instant) {
        if reading > self.shows_at(at) {
            self.jump_to(at, reading);
        }
    }

    fn jump_to(&mut self, at: Instant, reading: Instant) {
        let before = self.shows_at(at);
        // Two jumps at the same time merge into one, which keeps the first jump's `from`.
        let new_jump = Jump {
            at,
            from: before,
            to: reading,
            drift_ppm: self.drift_ppm,
        };
        let jump = self.jump.filter(|jump| jump.at == at).unwrap_or(new_jump);
        *self = Clock {
            set_at: at,
            set_to: reading,
            drift_ppm: self.drift_ppm,
            jump: Some(Jump { to: reading, ..jump }),
        };
    }

    /// How many microseconds the clock counts per second of world time.
    fn speed(&self) -> u64 {
        speed(self.drift_ppm)
    }
}

fn speed(drift_ppm: i64) -> u64 {
    u64::try_from(ONE + drift_ppm).expect("the drift is clamped")
}

/// The world time `us` microseconds before `at`, as measured by a clock with this drift.
fn world_time_before(at: Instant, us: u64, drift_ppm: i64) -> Instant {
    let ago = scale(us, ONE as u64, speed(drift_ppm));
    Instant(at.0.saturating_sub(ago))
}

/// Computes `us * numerator / denominator`, rounding down and saturating.
fn scale(us: u64, numerator: u64, denominator: u64) -> u64 {
    if numerator == denominator {
        return us;
    }
    u64::try_from(u128::from(us) * u128::from(numerator) / u128::from(denominator)).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_of_returns_the_earliest_time_with_that_reading() {
        let mut clock = Clock::default();
        for (at, ppm) in [
            (0, 0),
            (1_000, 70_001),
            (500_000, -333_333),
            (2_000_000, 9_000_000),
            (3_000_000, i64::MIN),
        ] {
            clock.set_drift(Instant(at), ppm);
            for ahead in [0, 1, 2, 3, 999, 1_000_003] {
                let reading = clock.shows_at(Instant(at)).after_us(ahead);
                let time = clock.time_of(reading);
                assert!(clock.shows_at(time) >= reading);
                assert!(time == Instant(at) || clock.shows_at(Instant(time.0 - 1)) < reading);
            }
        }
        assert_eq!(clock.drift_ppm(), Clock::DRIFT_PPM_MIN);
    }

    #[test]
    fn does_not_jump_back() {
        let mut clock = Clock::default();
        clock.skip_to(Instant(10), Instant(50));
        assert_eq!(clock.shows_at(Instant(11)), Instant(51));
        clock.skip_to(Instant(20), Instant(5));
        assert_eq!(clock.shows_at(Instant(20)), Instant(60));
        assert_eq!(
            clock.time_of(Instant(55)),
            Instant(15),
            "past readings are converted with the current drift"
        );
    }

    #[test]
    fn clock_set_back_repeats_its_readings() {
        let mut clock = Clock::new();
        let start = clock.shows_at(Instant(0));
        let shown_at_90 = clock.shows_at(Instant(90));
        clock.shift(Instant(100), -50);
        assert_eq!(clock.shows_at(Instant(100)), start.after_us(50));
        assert_eq!(
            clock.time_of(shown_at_90),
            Instant(140),
            "a timer that was set before the jump fires late"
        );
        assert_eq!(clock.time_of(start.after_us(20)), Instant(20));
        assert!(clock.is_behind(Instant(149)) && !clock.is_behind(Instant(150)));
        clock.shift(Instant(200), 30);
        assert_eq!(clock.shows_at(Instant(200)), start.after_us(180));
    }

    #[test]
    fn skipped_readings_map_to_the_time_of_the_jump() {
        let mut clock = Clock::default();
        clock.skip_to(Instant(100), Instant(300));
        assert_eq!(
            clock.time_of(Instant(80)),
            Instant(80),
            "the clock was right before the jump"
        );
        for jumped_over in [101, 200, 300] {
            assert_eq!(clock.time_of(Instant(jumped_over)), Instant(100));
        }
        assert_eq!(clock.time_of(Instant(310)), Instant(110));
        // Neither a second jump at the same time nor a new drift changes the past.
        clock.skip_to(Instant(100), Instant(500));
        clock.set_drift(Instant(120), 1_000_000);
        for (reading, at) in [(80, 80), (101, 100), (400, 100), (500, 100), (540, 130)] {
            assert_eq!(clock.time_of(Instant(reading)).0, at, "{reading}");
        }
    }
}

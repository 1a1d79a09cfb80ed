//! Time as the host passes it in. The crate has no clock of its own, so times are plain integers.

/// A time on the server's own clock, in microseconds since an origin that the host chooses.
///
/// Only differences matter, and only on one node: Raft never compares the clocks of two servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Instant(pub u64);

impl Instant {
    /// The time `us` microseconds later, saturating at the maximum.
    #[must_use]
    pub fn after_us(self, us: u64) -> Instant {
        Instant(self.0.saturating_add(us))
    }

    /// The microseconds since `earlier`; zero if `earlier` is in the future.
    #[must_use]
    pub fn since_us(self, earlier: Instant) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

/// A deadline and the time at which it was set, so that a program can display the timer's progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Timer {
    /// When the timer was set.
    pub started: Instant,
    /// When the timer expires.
    pub deadline: Instant,
}

impl Timer {
    /// Starts a timer at `now` that expires after `duration_us` microseconds.
    #[must_use]
    pub fn start(now: Instant, duration_us: u64) -> Timer {
        Timer {
            started: now,
            deadline: now.after_us(duration_us),
        }
    }

    /// Whether the timer has expired.
    #[must_use]
    pub fn is_due(&self, now: Instant) -> bool {
        self.deadline <= now
    }
}

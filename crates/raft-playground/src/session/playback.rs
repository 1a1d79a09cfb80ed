//! Whether time runs and how fast, for a cluster and for a trace.
//!
//! A speed is a *slowdown*: real time per cluster time, in thousandths. 25,000 is 25 times slower than real time.

use super::speed::SLOWDOWN_MILLI_MAX;

/// The most real time that one frame can catch up on. A longer gap means that the page was hidden or too slow.
const CATCH_UP_US_MAX: u64 = 250_000;

/// Converts the real time between frames into cluster time.
#[derive(Clone, Debug)]
pub(crate) struct Playback {
    state: PlayState,
    slowdown_milli: u64,
    slowdown_milli_min: u64,
    /// Real time left over that does not yet add up to a simulated microsecond, in thousandths of a microsecond.
    remainder_milli: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PlayState {
    Playing,
    Paused,
    /// Paused while the user follows a write. Playback resumes when the write's details are closed.
    PausedForWrite,
}

impl Playback {
    /// Starts paused. `slowdown_milli_min` is the fastest speed that can be set.
    pub(crate) fn new(slowdown_milli: u64, slowdown_milli_min: u64) -> Playback {
        Playback {
            state: PlayState::Paused,
            slowdown_milli,
            slowdown_milli_min,
            remainder_milli: 0,
        }
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.state == PlayState::Playing
    }

    pub(crate) fn play(&mut self) {
        self.state = PlayState::Playing;
    }

    pub(crate) fn pause(&mut self) {
        if self.is_playing() {
            self.state = PlayState::Paused;
        }
    }

    pub(crate) fn pause_for_write(&mut self) {
        if self.is_playing() {
            self.state = PlayState::PausedForWrite;
        }
    }

    pub(crate) fn is_paused_for_write(&self) -> bool {
        self.state == PlayState::PausedForWrite
    }

    /// Cancels the automatic resume after a followed write.
    pub(crate) fn forget_write(&mut self) {
        if self.is_paused_for_write() {
            self.state = PlayState::Paused;
        }
    }

    /// The user's speed. An example can override it.
    pub(crate) fn slowdown_milli(&self) -> u64 {
        self.slowdown_milli
    }

    pub(crate) fn set_slowdown(&mut self, milli: u64) {
        self.slowdown_milli = milli.clamp(self.slowdown_milli_min, SLOWDOWN_MILLI_MAX);
        self.drop_remainder();
    }

    /// Converts a frame's real time into cluster time. The remainder carries over to the next frame, so the total does
    /// not depend on the frame rate: at a slowdown of 25,000, 16,667 µs become 666 µs, and 17 µs are left over.
    pub(crate) fn advance_us(&mut self, elapsed_us: u64, slowdown_milli: u64) -> u64 {
        let due_milli = self.remainder_milli + elapsed_us.min(CATCH_UP_US_MAX) * 1_000;
        self.remainder_milli = due_milli % slowdown_milli;
        due_milli / slowdown_milli
    }

    /// After a jump, the fraction of a microsecond from before the jump must not count.
    pub(crate) fn drop_remainder(&mut self) {
        self.remainder_milli = 0;
    }
}

//! Whether time runs and how fast, for a cluster and for a trace.
//!
//! A speed is a *slowdown*: real time per cluster time, in thousandths. 25,000 is 25 times slower than real time.
//! While playback is paced, the director sets the speed, and the slowdown only scales its film.
//!
//! Unlike the time slider, a script's `seek` does not pause playback. A violation does, but only shows a marker while
//! the user drags the slider.

use playground_model::Action;

use super::speed::{self, PACED_MILLI, SLOWDOWN_MILLI_DEFAULT, SLOWDOWN_MILLI_MAX};
use crate::director::{Director, Haste, Position};

/// The most real time that one frame can catch up on. A longer gap means that the page was hidden or too slow.
const CATCH_UP_US_MAX: u64 = 250_000;

/// Converts the real time between frames into cluster time.
#[derive(Clone, Debug)]
pub(crate) struct Playback {
    state: PlayState,
    slowdown_milli: u64,
    slowdown_milli_min: u64,
    is_paced: bool,
    pub(crate) director: Director,
    pub(crate) haste: Haste,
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
    /// Starts paused and paced. `slowdown_milli_min` is the fastest constant speed that can be set.
    pub(crate) fn new(slowdown_milli_min: u64) -> Playback {
        Playback {
            state: PlayState::Paused,
            slowdown_milli: SLOWDOWN_MILLI_DEFAULT,
            is_paced: true,
            director: Director::default(),
            haste: Haste::default(),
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
        self.haste = Haste::default();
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

    pub(crate) fn slowdown_milli(&self) -> u64 {
        self.slowdown_milli
    }

    pub(crate) fn is_paced(&self) -> bool {
        self.is_paced
    }

    /// The cluster time per second, unless the director sets it.
    pub(crate) fn constant_speed(&self) -> Option<f64> {
        (!self.is_paced).then(|| 1e9 / self.slowdown_milli as f64)
    }

    /// Carries out one of the actions about the speed.
    pub(crate) fn change_speed(&mut self, action: &Action) {
        match *action {
            Action::Slower => self.set_speed(speed::slower(self.slowdown_milli), self.is_paced),
            Action::Faster => self.set_speed(speed::faster(self.slowdown_milli), self.is_paced),
            Action::SetSlowdown { milli } => self.set_speed(milli, false),
            Action::SetPace { milli } => self.set_speed(milli, true),
            Action::ToggleConstantSpeed => self.set_speed(SLOWDOWN_MILLI_DEFAULT, !self.is_paced),
            _ => {}
        }
    }

    pub(crate) fn copy_speed(&mut self, other: &Playback) {
        self.set_speed(other.slowdown_milli, other.is_paced);
    }

    fn set_speed(&mut self, milli: u64, is_paced: bool) {
        let range = if is_paced {
            PACED_MILLI
        } else {
            self.slowdown_milli_min..=SLOWDOWN_MILLI_MAX
        };
        self.slowdown_milli = milli.clamp(*range.start(), *range.end());
        if is_paced != self.is_paced {
            self.director = Director::default();
        }
        self.is_paced = is_paced;
        self.remainder_milli = 0;
    }

    /// The position to play to after a frame. If playback is paced, the director must have been prepared.
    ///
    /// The remainder carries over to the next frame, so the total does not depend on the frame rate: at a slowdown of
    /// 25,000, 16,667 µs become 666 µs, and 17 µs are left over.
    pub(crate) fn advance(&mut self, now_us: u64, elapsed_us: u64) -> Position {
        if self.is_paced {
            return self.director.advance(self.film_us(elapsed_us));
        }
        let elapsed_us = elapsed_us.min(CATCH_UP_US_MAX);
        let due_milli = self.remainder_milli + elapsed_us * 1_000;
        self.remainder_milli = due_milli % self.slowdown_milli;
        let to_us = now_us + due_milli / self.slowdown_milli;
        self.director.follow(to_us);
        Position::at(to_us)
    }

    /// How much of a film plays in a frame.
    pub(crate) fn film_us(&self, elapsed_us: u64) -> u64 {
        elapsed_us.min(CATCH_UP_US_MAX) * SLOWDOWN_MILLI_DEFAULT / self.slowdown_milli
    }

    /// Begins afresh, because the cursor has jumped or the history has changed.
    pub(crate) fn cut(&mut self) {
        self.remainder_milli = 0;
        self.director = Director::default();
    }
}

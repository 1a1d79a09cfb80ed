//! Encodes each *moment* of a recording, a time and a step count, as the difference from the previous moment.
//!
//! The time is counted in ticks of 1, 10, 100 or 1,000 µs. If a tick is longer than 1 µs, a bit says whether the moment
//! has an offset from its tick, and the offset follows. The number of steps is written as the difference from the
//! number predicted by the history's average rate so far. The length of a tick and the minimum sizes of both numbers
//! are chosen so that all moments together are as short as possible.
//!
//! For example, with ticks of 100 µs, going from 1,000 µs to 1,530 µs is written as 5 ticks and an offset of 30 µs.

use std::iter;

use raft_core::Instant;

use super::CodeProblem;
use super::bits::number_len;
use super::codec::{Reader, Writer, unzigzag, zigzag};
use crate::{Command, Moment};

/// The sizes of a stored format's fields, in bits: one for `tick`, and one for each of the minimum sizes.
const TICK_FIELD: u32 = 2;
const SIZE_FIELD: u32 = 5;

/// The parameters for encoding moments.
#[derive(Clone, Copy)]
pub(super) struct MomentFormat {
    /// A tick lasts 10^`tick` microseconds.
    tick: u32,
    /// The minimum size of a time, in bits.
    time_bits: u32,
    /// The minimum size of a step count, in bits.
    step_bits: u32,
}

impl MomentFormat {
    /// The fixed format of the moment to show. Storing a format for it would cost more bits than it saves.
    pub(super) const VIEW: MomentFormat = MomentFormat {
        tick: 0,
        time_bits: 20,
        step_bits: 6,
    };

    /// Finds the format that encodes all the moments in the fewest bits.
    pub(super) fn shortest(commands: &[(Moment, Command)]) -> MomentFormat {
        let moments = commands.iter().map(|(moment, _)| *moment);
        let previous_moments = iter::once(Moment::default()).chain(moments.clone());
        let pairs: Vec<_> = previous_moments.zip(moments).collect();

        // Times and steps do not affect each other's length, so each gets its own search. The first best format wins.
        let mut best = MomentFormat::VIEW;
        let mut best_time_len = u64::MAX;
        for tick in 0..1 << TICK_FIELD {
            for time_bits in 0..1 << SIZE_FIELD {
                let format = MomentFormat {
                    tick,
                    time_bits,
                    ..best
                };
                let len: u64 = pairs
                    .iter()
                    .map(|&(previous, moment)| format.time_len(previous, moment))
                    .sum();
                if len < best_time_len {
                    best = format;
                    best_time_len = len;
                }
            }
        }

        let mut best_steps_len = u64::MAX;
        for step_bits in 0..1 << SIZE_FIELD {
            let format = MomentFormat { step_bits, ..best };
            let len: u64 = pairs
                .iter()
                .map(|&(previous, moment)| format.steps_len(previous, moment))
                .sum();
            if len < best_steps_len {
                best = format;
                best_steps_len = len;
            }
        }
        best
    }

    pub(super) fn put(&self, w: &mut Writer) {
        w.bits.bits(self.tick.into(), TICK_FIELD);
        w.bits.bits(self.time_bits.into(), SIZE_FIELD);
        w.bits.bits(self.step_bits.into(), SIZE_FIELD);
    }

    pub(super) fn take(r: &mut Reader<'_>) -> MomentFormat {
        MomentFormat {
            tick: r.bits.bits(TICK_FIELD) as u32,
            time_bits: r.bits.bits(SIZE_FIELD) as u32,
            step_bits: r.bits.bits(SIZE_FIELD) as u32,
        }
    }

    pub(super) fn put_moment(&self, previous: Moment, moment: Moment, w: &mut Writer) {
        let offset = moment.at.0 % self.us_per_tick();
        w.bits.number(self.ticks_between(previous, moment), self.time_bits);
        if self.tick > 0 {
            w.bits.bit(offset > 0);
            if offset > 0 {
                w.bits.bits(offset, self.offset_bits());
            }
        }
        w.bits.number(zigzag(extra_steps(previous, moment)), self.step_bits);
    }

    pub(super) fn take_moment(&self, previous: Moment, r: &mut Reader<'_>) -> Moment {
        let us_per_tick = self.us_per_tick();
        let ticks_between = r.bits.number(self.time_bits);
        let has_offset = self.tick > 0 && r.bits.bit();
        let offset = if has_offset { r.bits.bits(self.offset_bits()) } else { 0 };
        let ticks = ticks_between.checked_add(previous.at.0 / us_per_tick);
        let at = ticks.and_then(|ticks| ticks.checked_mul(us_per_tick)?.checked_add(offset));
        let at = r.bits.or_too_large(at);

        let extra = unzigzag(r.bits.number(self.step_bits));
        let steps = expected_steps(previous, Instant(at)).wrapping_add(extra);
        let step = previous.step.checked_add(steps);
        if offset >= us_per_tick || at < previous.at.0 || step.is_none() {
            r.bits.fail(CodeProblem::OutOfOrder);
        }
        Moment {
            step: step.unwrap_or(previous.step),
            at: Instant(at),
        }
    }

    /// How many bits `put_moment` writes for the time.
    fn time_len(&self, previous: Moment, moment: Moment) -> u64 {
        let ticks_len = number_len(self.ticks_between(previous, moment), self.time_bits);
        // Ticks longer than 1 µs add a flag bit, and then the offset unless it is zero.
        match moment.at.0 % self.us_per_tick() {
            _ if self.tick == 0 => ticks_len,
            0 => ticks_len + 1,
            _ => ticks_len + 1 + u64::from(self.offset_bits()),
        }
    }

    /// How many bits `put_moment` writes for the step count.
    fn steps_len(&self, previous: Moment, moment: Moment) -> u64 {
        number_len(zigzag(extra_steps(previous, moment)), self.step_bits)
    }

    /// The number of ticks between two moments.
    fn ticks_between(&self, previous: Moment, moment: Moment) -> u64 {
        let [previous, next] = [previous, moment].map(|moment| moment.at.0 / self.us_per_tick());
        next.wrapping_sub(previous)
    }

    fn us_per_tick(&self) -> u64 {
        10u64.pow(self.tick)
    }

    /// The number of bits in a moment's offset from its tick.
    fn offset_bits(&self) -> u32 {
        u64::BITS - (self.us_per_tick() - 1).leading_zeros()
    }
}

/// The number of steps between two moments, minus the expected number. Negative results wrap around.
fn extra_steps(previous: Moment, moment: Moment) -> u64 {
    let steps = moment.step.wrapping_sub(previous.step);
    steps.wrapping_sub(expected_steps(previous, moment.at))
}

/// The number of steps expected between `previous` and `at`, at the history's average rate so far. The average includes
/// one imaginary step of 4 ms, so that it is also defined at time zero.
fn expected_steps(previous: Moment, at: Instant) -> u64 {
    let steps = u128::from(previous.step) + 1;
    let us = u128::from(previous.at.0) + 4_000;
    let more_us = u128::from(at.0.wrapping_sub(previous.at.0));
    (more_us * steps / us) as u64
}

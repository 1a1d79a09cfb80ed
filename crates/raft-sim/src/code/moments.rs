//! Encodes when each command of a recording happens, in as few bits as possible so that links stay short.
//!
//! A *moment* is a time and the number of simulation steps so far. It is written relative to the previous moment:
//!
//! 1. The elapsed time, in ticks of 1, 10, 100 or 1,000 µs.
//! 2. If a tick is longer than 1 µs, a bit that says whether the time is between two ticks, and if so the offset.
//! 3. The elapsed steps, minus the number predicted by the average rate so far.
//!
//! For example, with ticks of 100 µs, going from 1,000 µs to 1,530 µs is written as 5 ticks and an offset of 30 µs.
//!
//! Parts 1 and 3 are variable-length numbers with a minimum size: a higher minimum makes large values shorter and small
//! ones longer. A [`MomentFormat`] holds both minimums and the length of a tick, and is chosen for each recording.

use std::iter;

use raft_core::Instant;

use super::CodeProblem;
use super::bits::number_len;
use super::codec::{Reader, Writer, unzigzag, zigzag};
use crate::{Command, Moment};

/// The sizes of a stored format's fields, in bits: one for `tick_exponent`, and one for each of the minimum sizes.
const TICK_FIELD_BITS: u32 = 2;
const SIZE_FIELD_BITS: u32 = 5;

/// The parameters for encoding moments.
#[derive(Clone, Copy)]
pub(super) struct MomentFormat {
    /// A tick lasts 10^`tick_exponent` microseconds.
    tick_exponent: u32,
    /// The minimum size of a time, in bits.
    time_bits: u32,
    /// The minimum size of a step count, in bits.
    step_bits: u32,
}

impl MomentFormat {
    /// The fixed format of the moment at which a link opens. Storing a format for one moment would not pay off.
    pub(super) const VIEW: MomentFormat = MomentFormat {
        tick_exponent: 0,
        time_bits: 20,
        step_bits: 6,
    };

    /// Finds the format that encodes all the moments in the fewest bits.
    pub(super) fn shortest(commands: &[(Moment, Command)]) -> MomentFormat {
        let moments = commands.iter().map(|(moment, _)| *moment);
        let previous_moments = iter::once(Moment::default()).chain(moments.clone());
        let pairs: Vec<_> = previous_moments.zip(moments).collect();

        // Times and steps do not affect each other's length, so each gets its own search.
        MomentFormat::VIEW.fit_times(&pairs).fit_steps(&pairs)
    }

    /// Tries every tick length and `time_bits` on these pairs of successive moments. The first best format wins.
    fn fit_times(self, pairs: &[(Moment, Moment)]) -> MomentFormat {
        let mut best = self;
        let mut best_time_len = u64::MAX;
        for tick_exponent in 0..1 << TICK_FIELD_BITS {
            let format = MomentFormat { tick_exponent, ..self };
            let ticks = pairs
                .iter()
                .map(|&(previous, moment)| format.ticks_between(previous, moment));
            let (time_bits, ticks_len) = best_min_bits(ticks);
            let offsets_len: u64 = pairs.iter().map(|&(_, moment)| format.offset_len(moment)).sum();
            if ticks_len + offsets_len < best_time_len {
                best = MomentFormat { time_bits, ..format };
                best_time_len = ticks_len + offsets_len;
            }
        }
        best
    }

    /// Tries every `step_bits` on these pairs of successive moments.
    fn fit_steps(self, pairs: &[(Moment, Moment)]) -> MomentFormat {
        let steps = pairs
            .iter()
            .map(|&(previous, moment)| zigzag(extra_steps(previous, moment)));
        let (step_bits, _) = best_min_bits(steps);
        MomentFormat { step_bits, ..self }
    }

    pub(super) fn put(&self, w: &mut Writer) {
        w.bits.bits(self.tick_exponent.into(), TICK_FIELD_BITS);
        w.bits.bits(self.time_bits.into(), SIZE_FIELD_BITS);
        w.bits.bits(self.step_bits.into(), SIZE_FIELD_BITS);
    }

    pub(super) fn take(r: &mut Reader<'_>) -> MomentFormat {
        MomentFormat {
            tick_exponent: r.bits.bits(TICK_FIELD_BITS) as u32,
            time_bits: r.bits.bits(SIZE_FIELD_BITS) as u32,
            step_bits: r.bits.bits(SIZE_FIELD_BITS) as u32,
        }
    }

    pub(super) fn put_moment(&self, previous: Moment, moment: Moment, w: &mut Writer) {
        let offset = moment.at.0 % self.us_per_tick();
        w.bits.number(self.ticks_between(previous, moment), self.time_bits);
        if self.tick_exponent > 0 {
            w.bits.bit(offset > 0);
            if offset > 0 {
                w.bits.bits(offset, self.offset_bits());
            }
        }
        w.bits.number(zigzag(extra_steps(previous, moment)), self.step_bits);
    }

    /// Reads what `put_moment` has written. Marks the reader as failed if the moment overflows or precedes `previous`.
    pub(super) fn take_moment(&self, previous: Moment, r: &mut Reader<'_>) -> Moment {
        let us_per_tick = self.us_per_tick();
        let ticks_between = r.bits.number(self.time_bits);
        let has_offset = self.tick_exponent > 0 && r.bits.bit();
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

    /// How many bits `put_moment` writes for the time's offset from its tick.
    fn offset_len(&self, moment: Moment) -> u64 {
        let has_flag = self.tick_exponent > 0;
        let offset = moment.at.0 % self.us_per_tick();
        let offset_len = if offset > 0 { self.offset_bits() } else { 0 };
        u64::from(has_flag) + u64::from(offset_len)
    }

    /// The number of ticks between two moments.
    fn ticks_between(&self, previous: Moment, moment: Moment) -> u64 {
        let [previous, next] = [previous, moment].map(|moment| moment.at.0 / self.us_per_tick());
        next.wrapping_sub(previous)
    }

    fn us_per_tick(&self) -> u64 {
        10u64.pow(self.tick_exponent)
    }

    /// The number of bits in a moment's offset from its tick.
    fn offset_bits(&self) -> u32 {
        u64::BITS - (self.us_per_tick() - 1).leading_zeros()
    }
}

/// The lowest minimum size that writes these numbers in the fewest bits, and how many bits that is.
fn best_min_bits(numbers: impl Iterator<Item = u64>) -> (u32, u64) {
    let numbers: Vec<u64> = numbers.collect();
    let len = |min_bits| numbers.iter().map(|&number| number_len(number, min_bits)).sum();
    // Once every number fits into the minimum size, a higher minimum only makes them longer.
    let largest = numbers.iter().max().copied().unwrap_or_default();
    let enough_bits = u64::BITS - largest.leading_zeros();
    let sizes = (0..1 << SIZE_FIELD_BITS).take_while(|&min_bits| min_bits <= enough_bits);
    let choices = sizes.map(|min_bits| (min_bits, len(min_bits)));
    choices.min_by_key(|&(_, len)| len).expect("there is a size to choose")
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

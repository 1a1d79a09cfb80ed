//! The playback speed: its limits, the steps of its keys and its slider, and its label.
//!
//! A speed is stored as a slowdown: real time per cluster time, in thousandths.

use std::ops::RangeInclusive;

use playground_text::{Text, controls};

/// 10 times faster than real time.
pub const SLOWDOWN_MILLI_MIN: u64 = 100;
/// 1000 times slower than real time.
pub const SLOWDOWN_MILLI_MAX: u64 = 1_000_000;
/// 25 times slower than real time.
pub const SLOWDOWN_MILLI_DEFAULT: u64 = 25_000;

/// A paced film can play from 10 times faster to 10 times slower than normal.
pub const PACED_MILLI: RangeInclusive<u64> = SLOWDOWN_MILLI_DEFAULT / 10..=SLOWDOWN_MILLI_DEFAULT * 10;

/// The speeds that the keyboard's "slower" and "faster" select. Those below `SLOWDOWN_MILLI_MIN` are only for traces.
const PRESETS_MILLI: [u64; 19] = [
    1,
    2,
    5,
    10,
    20,
    50,
    SLOWDOWN_MILLI_MIN,
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    SLOWDOWN_MILLI_DEFAULT,
    50_000,
    100_000,
    250_000,
    500_000,
    SLOWDOWN_MILLI_MAX,
];

/// The number of slider steps from the slowest to the fastest speed: 100 for each factor of 10.
pub const SPEED_STEPS: u64 = 400;
/// The number of slider steps for a trace, which can last for hours: up to 1000 times faster than real time.
pub const TRACE_SPEED_STEPS: u64 = 600;
/// The factor between two steps of the slider: the hundredth root of 10.
const STEP_FACTOR: f64 = 1.023_292_992_280_754;

pub(crate) fn slower(milli: u64) -> u64 {
    let mut presets = PRESETS_MILLI.into_iter();
    presets.find(|&preset| preset > milli).unwrap_or(milli)
}

pub(crate) fn faster(milli: u64) -> u64 {
    let mut presets = PRESETS_MILLI.into_iter().rev();
    presets.find(|&preset| preset < milli).unwrap_or(milli)
}

/// The slider step for a slowdown. Higher steps are faster.
pub fn speed_step(slowdown_milli: u64) -> u64 {
    // Rounds on the logarithmic scale.
    let half = STEP_FACTOR.sqrt();
    (0..TRACE_SPEED_STEPS)
        .find(|&step| slowdown_milli as f64 * half > exact_slowdown_milli(step))
        .unwrap_or(TRACE_SPEED_STEPS)
}

/// The slowdown for a slider step, rounded to two significant digits for readability.
pub fn slowdown_milli(speed_step: u64) -> u64 {
    let exact = exact_slowdown_milli(speed_step.min(TRACE_SPEED_STEPS));
    // The place value of the second digit: 1,000 for 25,119.
    let unit = 10u64.pow((exact as u64).max(1).ilog10().saturating_sub(1));
    (exact / unit as f64).round() as u64 * unit
}

fn exact_slowdown_milli(speed_step: u64) -> f64 {
    (0..speed_step).fold(SLOWDOWN_MILLI_MAX as f64, |milli, _| milli / STEP_FACTOR)
}

/// As in "25× slower than real time".
pub fn speed_text(slowdown_milli: u64) -> Text {
    describe(slowdown_milli, controls::slower, controls::faster)
}

/// As in "25× slower".
pub fn speed_in_short(slowdown_milli: u64) -> Text {
    describe(slowdown_milli, controls::slower_in_short, controls::faster_in_short)
}

/// The long and the short label of paced playback.
pub fn pace_texts(slowdown_milli: u64) -> [Text; 2] {
    if slowdown_milli == SLOWDOWN_MILLI_DEFAULT {
        return [controls::paced(), controls::paced_in_short()];
    }
    let hundredths = SLOWDOWN_MILLI_DEFAULT * 100 / slowdown_milli;
    [hundredths * 10; 2].map(controls::paced_by)
}

fn describe(slowdown_milli: u64, slower: fn(u64) -> Text, faster: fn(u64) -> Text) -> Text {
    if slowdown_milli > 1_000 {
        return slower(slowdown_milli);
    }
    // Invert the slowdown and round down to a tenth, still in thousandths: 330 is 3.03 times faster, which gives 3,000.
    match 10_000 / slowdown_milli.max(1) * 100 {
        1_000 => controls::real_time(),
        times_milli => faster(times_milli),
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    #[test]
    fn the_speed_slider_is_logarithmic_and_reads_well() {
        assert_eq!(speed_step(SLOWDOWN_MILLI_MAX), 0);
        assert_eq!(speed_step(SLOWDOWN_MILLI_MIN), SPEED_STEPS);
        assert_eq!(slowdown_milli(0), SLOWDOWN_MILLI_MAX);
        assert_eq!(slowdown_milli(SPEED_STEPS), SLOWDOWN_MILLI_MIN);
        assert_eq!(slowdown_milli(speed_step(25_000)), 25_000);
        for step in 0..=SPEED_STEPS {
            assert!(speed_step(slowdown_milli(step)).abs_diff(step) <= 2, "{step}");
        }
    }

    #[test]
    fn speeds_are_described_relative_to_real_time() {
        for (milli, en, zh) in [
            (1_000_000, "1000× slower than real time", "1/1000 倍速"),
            (25_000, "25× slower than real time", "1/25 倍速"),
            (2_500, "2.5× slower than real time", "1/2.5 倍速"),
            (1_000, "real time", "原速"),
            (330, "3× faster than real time", "3 倍速"),
            (100, "10× faster than real time", "10 倍速"),
        ] {
            assert_eq!(speed_text(milli).text(Lang::En), en);
            assert_eq!(speed_text(milli).text(Lang::Zh), zh);
        }
    }
}

//! Times the comparisons under a passage's lines. The picture waits before each decision, while the close-up is shown.
//!
//! The close-up is shown only during that wait, so it covers no reply and nothing moves behind it.

use playground_model::{Comparison, Phase, Share};
use playground_picture::layout::share;

use super::Film;

/// How long the picture waits before a decision.
pub(in crate::director) const COMPARISON_US: u64 = 1_800_000;
/// How long the close-up takes to fade in.
const FADE_US: u64 = 250_000;

#[derive(Clone, Debug)]
pub(super) struct TimedComparison {
    comparison: Comparison,
    /// When the receiver acts.
    decided_us: u64,
    until_us: u64,
}

impl TimedComparison {
    pub(super) fn at(&self, real_us: u64) -> Option<(Comparison, Phase)> {
        let held_us = self.held_us();
        let phase = if real_us >= self.decided_us {
            Phase::Decided
        } else {
            Phase::Held(Share::new(share(real_us, held_us, held_us + FADE_US)))
        };
        (held_us..self.until_us)
            .contains(&real_us)
            .then_some((self.comparison, phase))
    }

    fn held_us(&self) -> u64 {
        self.decided_us.saturating_sub(COMPARISON_US)
    }
}

impl Film {
    /// A comparison stays while it is true, until the picture moves on from its line or the next one begins.
    pub(super) fn timed_comparisons(&self) -> Vec<TimedComparison> {
        let mut timed: Vec<TimedComparison> = Vec::new();
        for line in &self.lines {
            let last_at_rest = self.lines.iter().rfind(|later| later.beat.rest == line.beat.rest);
            let end_us = last_at_rest.unwrap_or(line).end_us;
            for decision in &line.beat.decisions {
                let outdated = decision.outdated.filter(|&moment| moment <= line.beat.rest);
                let next = TimedComparison {
                    comparison: decision.comparison,
                    decided_us: self.real_us_at(decision.moment),
                    until_us: outdated.map_or(end_us, |moment| self.real_us_at(moment)),
                };
                if let Some(last) = timed.last_mut() {
                    last.until_us = last.until_us.min(next.held_us());
                }
                timed.push(next);
            }
        }
        timed
    }
}

//! Times the comparisons under a passage's lines. The picture waits before each decision, while the entry that the
//! message names moves to the receiver's log and the result appears.

use playground_model::{Comparison, Phase, Share};
use playground_picture::layout::share;

use super::Film;

/// How long the picture waits before a decision.
pub(in crate::director) const COMPARISON_US: u64 = 1_400_000;
/// How long an entry takes to move to the log, and replaced entries take to leave it.
const SLIDE_US: u64 = 450_000;

#[derive(Clone, Debug)]
pub(super) struct TimedComparison {
    comparison: Comparison,
    /// When the receiver acts.
    decided_us: u64,
    until_us: u64,
}

impl TimedComparison {
    pub(super) fn at(&self, real_us: u64) -> Option<(Comparison, Phase)> {
        let slide = |from_us| Share::new(share(real_us, from_us, from_us + SLIDE_US));
        let phase = if real_us >= self.until_us {
            return None;
        } else if real_us >= self.decided_us {
            Phase::Decided(slide(self.decided_us))
        } else if real_us >= self.held_us() {
            Phase::Held(slide(self.held_us()))
        } else {
            Phase::Carried
        };
        Some((self.comparison, phase))
    }

    fn held_us(&self) -> u64 {
        self.decided_us.saturating_sub(COMPARISON_US)
    }
}

impl Film {
    /// A comparison stays while it is true, until the picture moves on from its line or its receiver makes another.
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
                for earlier in &mut timed {
                    if earlier.comparison.receiver == next.comparison.receiver {
                        earlier.until_us = earlier.until_us.min(next.held_us());
                    }
                }
                timed.push(next);
            }
        }
        timed
    }
}

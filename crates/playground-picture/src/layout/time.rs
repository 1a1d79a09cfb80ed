//! Converts between times and positions, for the servers' circular timers, the timeline and its slider. The timeline
//! has one *lane* per server, with a *mark* for each notable event.
//!
//! All timer arcs share one scale, so the shortest arc runs out first.

use playground_model::{Mark, Timer};

/// The server number of a mark that belongs to the whole cluster.
const WHOLE_CLUSTER: u64 = 0;

/// The time left on a timer, as a share of a full circle.
pub fn timer_left(timer: &Timer, now_us: u64) -> f64 {
    share(timer.deadline_us.saturating_sub(now_us), 0, timer.scale_us)
}

/// Where `at` lies between `from` and `to`, from 0 to 1. An empty span counts as complete and gives 1.
pub fn share(at: u64, from: u64, to: u64) -> f64 {
    if to <= from {
        return 1.0;
    }
    (at.saturating_sub(from) as f64 / (to - from) as f64).clamp(0.0, 1.0)
}

/// The mark that the user is pointing at in a server's lane: the nearest one within `reach_us` that belongs to this
/// server or to the whole cluster.
pub fn mark_at(marks: &[Mark], server: u64, us: u64, reach_us: u64) -> Option<&Mark> {
    let in_lane = marks
        .iter()
        .filter(|mark| mark.server == server || mark.server == WHOLE_CLUSTER);
    in_lane
        .filter(|mark| mark.at_us.abs_diff(us) <= reach_us)
        .min_by_key(|mark| mark.at_us.abs_diff(us))
}

/// The time at a slider position. `along` ranges from 0 to 1.
pub fn time_at(along: f64, span_us: u64) -> u64 {
    (along.clamp(0.0, 1.0) * span_us as f64) as u64
}

#[cfg(test)]
mod tests {
    use playground_model::{MarkKind, TimerKind};

    use super::*;

    #[test]
    fn cluster_marks_are_hit_from_every_lane() {
        let mark = |server, at_us| Mark {
            at_us,
            server,
            kind: MarkKind::Violated,
        };
        let marks = [mark(2, 100), mark(WHOLE_CLUSTER, 120)];
        let hit_us = |server, us| mark_at(&marks, server, us, 30).map(|mark| mark.at_us);
        assert_eq!(hit_us(1, 105), Some(120));
        assert_eq!(hit_us(2, 105), Some(100));
        assert_eq!(hit_us(2, 118), Some(120));
        assert_eq!(hit_us(1, 200), None);
    }

    #[test]
    fn timers_share_one_scale_and_run_down_to_zero() {
        let timer = |deadline_us| Timer {
            kind: TimerKind::Election,
            deadline_us,
            scale_us: 400,
        };
        let left = [200, 400, 900].map(|deadline_us| timer_left(&timer(deadline_us), 100));
        assert_eq!(left, [0.25, 0.75, 1.0]);
        assert_eq!(timer_left(&timer(200), 900), 0.0);
    }

    #[test]
    fn slider_positions_map_to_times() {
        assert_eq!(time_at(0.5, 10_000_000), 5_000_000);
        assert_eq!(time_at(-1.0, 10_000_000), 0);
        assert_eq!(time_at(2.0, 10_000_000), 10_000_000);
    }
}

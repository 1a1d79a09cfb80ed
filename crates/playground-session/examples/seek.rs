//! Measures how long it takes to jump to a random time in a history and rebuild what the page shows (the *scene*,
//! including the *story* that narrates the events). `cargo xtask bench` runs this.

use std::time::{Duration, Instant as Clock};

use playground_session::session::{Action, Session};
use raft_core::Random;
use raft_sim::{Config, Workload};

const MINUTE_US: u64 = 60_000_000;
const HISTORY_MINUTES: u64 = 10;
const WRITE_INTERVAL_US: u64 = 100_000;
const SEEKS: usize = 200;
/// Each seek is repeated, and only its fastest time counts, to filter out noise from other programs.
const ROUNDS: usize = 3;

fn main() {
    let busy = Some(Workload::puts(WRITE_INTERVAL_US));
    for (name, workload) in [("seek with story and scene, busy, native", busy), ("idle", None)] {
        let config = Config {
            workload,
            ..Config::default()
        };
        let mut session = Session::with_config(config, 1);
        // Simulate the whole history before measuring.
        for minute in 1..=HISTORY_MINUTES {
            session.update(Action::SeekTo { us: minute * MINUTE_US });
        }
        let times = measure_seeks(&mut session);
        println!(
            "{name:<48} {:>12.1} ms slowest, {:.1} ms in the median",
            times[SEEKS - 1],
            times[SEEKS / 2]
        );
    }
}

/// Seeks to random times. Returns how many milliseconds each seek took, fastest first.
fn measure_seeks(session: &mut Session) -> Vec<f64> {
    let mut random = Random::new(2);
    let mut seeks: Vec<_> = (0..SEEKS)
        .map(|_| (random.between(0, HISTORY_MINUTES * MINUTE_US), Duration::MAX))
        .collect();
    for _ in 0..ROUNDS {
        for (us, best) in &mut seeks {
            let start = Clock::now();
            session.update(Action::SeekTo { us: *us });
            session.scene();
            *best = start.elapsed().min(*best);
        }
    }
    let mut times: Vec<f64> = seeks.iter().map(|(_, best)| best.as_secs_f64() * 1e3).collect();
    times.sort_by(f64::total_cmp);
    times
}

//! A search that ends early, at its time limit or after an interrupt, counts the seeds that it has completed.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use raft_trace::Role;
use raft_trace::run::{Answer, Failure, Fault, Input, Options, Outcome, Progress, Server};

/// S1 leads from the start. Nothing is ever written, so every seed passes.
struct Idle;

impl Server for Idle {
    fn call(&mut self, _: u64, input: &Input) -> Result<Answer, Failure> {
        let Input::Start { server, .. } = input else {
            return Ok(Answer::default());
        };
        Ok(Answer {
            role: Some(if server == "S1" { Role::Leader } else { Role::Follower }),
            term: Some(1),
            ..Answer::default()
        })
    }
}

fn options() -> Options {
    Options {
        timeout_us: Some(150_000),
        without: Fault::ALL.to_vec(),
        ..Options::default()
    }
}

fn seeds_passed(outcome: Outcome) -> u64 {
    match outcome {
        Outcome::Passed(totals) => totals.seeds,
        Outcome::Found(found) => panic!("{found}"),
    }
}

#[test]
fn a_time_limit_still_plays_one_seed() {
    let outcome = options()
        .search(&|| Box::new(Idle))
        .time_limit(Some(Duration::ZERO))
        .run();
    assert_eq!(seeds_passed(outcome.unwrap()), 1);
}

#[test]
fn an_interrupt_counts_only_complete_seeds() {
    let is_interrupted = Arc::new(AtomicBool::new(false));
    let interrupt = |progress| is_interrupted.store(matches!(progress, Progress::Played(3)), Ordering::SeqCst);
    let outcome = options()
        .search(&|| Box::new(Idle))
        .interrupted_by(Arc::clone(&is_interrupted))
        .on_progress(&interrupt)
        .run();
    assert_eq!(seeds_passed(outcome.unwrap()), 3);
}

//! Which events a `when` counts, and when it stops waiting.

use raft_scenario::{FailureKind, Scenario};

use crate::support::HEAD;

/// The time of the last step in milliseconds, and the failures before it.
fn end_ms_and_failures(script: &str) -> (u64, Vec<FailureKind>) {
    let text = format!("{HEAD}servers: 3\nlatency: 10 ms\ndisk: 2 ms\n{script}");
    let play = Scenario::parse(&text).unwrap().play();
    let failures = play.failures.into_iter().map(|failure| failure.kind);
    (play.end.at.0 / 1_000, failures.collect())
}

#[test]
fn when_counts_events_during_the_steps_before_it() {
    let write = "at 10 ms: time out S1\nwhen S1 leads: write x=1 by c1";
    let (answered_ms, _) = end_ms_and_failures(&format!("{write}\nwhen c1 was told x=1"));
    for wait in [
        "+200 ms",
        "+100 ms\n+100 ms: crash S3",
        "at 300 ms",
        "+200 ms\nthen: crash S3",
    ] {
        let (waited_ms, _) = end_ms_and_failures(&format!("{write}\n{wait}"));
        assert!(answered_ms < waited_ms, "{wait} is long enough");
        let end = end_ms_and_failures(&format!("{write}\n{wait}\nwhen c1 was told x=1"));
        assert_eq!(end, (waited_ms, vec![]), "{wait}");
    }
}

/// A script can wait for two clients in any order.
#[test]
fn when_counts_events_during_the_last_when() {
    let write = "at 10 ms: time out S1\n\
        when S1 leads: write x=1 by c1\n\
        +5 ms: write y=1 by c2";
    let (last, _) = end_ms_and_failures(&format!("{write}\nwhen c1 was told x=1\nwhen c2 was told y=1"));
    let other_way_round = end_ms_and_failures(&format!("{write}\nwhen c2 was told y=1\nwhen c1 was told x=1"));
    assert_eq!(other_way_round, (last, vec![]));
}

/// "When S2 gets a heartbeat" twice needs two heartbeats.
#[test]
fn when_does_not_count_the_events_of_the_last_when() {
    let beat = "when S2 got heartbeat from S1";
    let end = |script: &str| {
        end_ms_and_failures(&format!(
            "heartbeat: 50 ms\nat 10 ms: time out S1\nwhen S1 leads\n{script}"
        ))
    };
    let (first, _) = end(beat);
    assert_eq!(end(&format!("{beat}\n{beat}")), (first + 50, vec![]));
    assert_eq!(end(&format!("{beat}\n+10 ms\n{beat}")), (first + 50, vec![]));
}

#[test]
fn when_can_wait_for_the_nth_event() {
    let end = |script: &str| {
        end_ms_and_failures(&format!(
            "heartbeat: 50 ms\nat 10 ms: time out S1\nwhen S1 leads\n{script}"
        ))
    };
    let (once, _) = end("when S2 got heartbeat from S1");
    assert_eq!(end("when S2 got heartbeat from S1 3 times"), (once + 100, vec![]));
}

#[test]
fn timed_out_step_still_runs() {
    let text = format!(
        "{HEAD}servers: 3\n\
         patience: 10 ms\n\
         when S1 leads and S2 leads: crash S1\n\
         expect S1 is down"
    );
    let failures = Scenario::parse(&text).unwrap().play().failures;
    let failures: Vec<String> = failures.iter().map(ToString::to_string).collect();
    assert_eq!(
        failures,
        [
            "line 7, at 10 ms: this did not happen in time, so the script continued without it: \
             when S1 leads and S2 leads: crash S1"
        ]
    );
}

//! Tests a script's `when` step, which waits for a condition: which past events can satisfy it, and when it gives up.

use raft_scenario::{FailureKind, Scenario};

use crate::support::HEAD;

const HEARTBEAT_MS: u64 = 50;

/// A script that elects S1 and then continues with `steps`.
fn after_election(steps: &str) -> String {
    format!("heartbeat: {HEARTBEAT_MS} ms\nat 10 ms: time out S1\nwhen S1 leads\n{steps}")
}

/// The time of the last step in milliseconds, and the failures before it.
fn end_ms_and_failures(script: &str) -> (u64, Vec<FailureKind>) {
    let text = format!("{HEAD}servers: 3\nlatency: 10 ms\ndisk: 2 ms\n{script}");
    let play = Scenario::parse(&text).unwrap().play();
    let failures = play.failures.into_iter().map(|failure| failure.kind);
    (play.end.at.0 / 1_000, failures.collect())
}

/// Asserts that a script has no failures and that its last step runs at `expected_ms`.
#[track_caller]
fn assert_ends_at(script: &str, expected_ms: u64) {
    let (end_ms, failures) = end_ms_and_failures(script);
    assert!(failures.is_empty(), "{script}: {failures:?}");
    assert_eq!(end_ms, expected_ms, "{script}");
}

/// The client gets its answer during an earlier wait, so the final `when` takes no time.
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
        assert_ends_at(&format!("{write}\n{wait}\nwhen c1 was told x=1"), waited_ms);
    }
}

/// A script can wait for two clients in any order.
#[test]
fn when_counts_events_during_the_last_when() {
    let write = "at 10 ms: time out S1\n\
        when S1 leads: write x=1 by c1\n\
        +5 ms: write y=1 by c2";
    let (both_told_ms, _) = end_ms_and_failures(&format!("{write}\nwhen c1 was told x=1\nwhen c2 was told y=1"));
    assert_ends_at(
        &format!("{write}\nwhen c2 was told y=1\nwhen c1 was told x=1"),
        both_told_ms,
    );
}

/// The event that satisfied one `when` cannot satisfy the next, so the same line twice waits for two heartbeats.
#[test]
fn when_does_not_count_the_events_of_the_last_when() {
    let beat = "when S2 got heartbeat from S1";
    let (first_ms, _) = end_ms_and_failures(&after_election(beat));
    let second_ms = first_ms + HEARTBEAT_MS;
    assert_ends_at(&after_election(&format!("{beat}\n{beat}")), second_ms);
    assert_ends_at(&after_election(&format!("{beat}\n+10 ms\n{beat}")), second_ms);
}

#[test]
fn when_can_wait_for_the_nth_event() {
    let (first_ms, _) = end_ms_and_failures(&after_election("when S2 got heartbeat from S1"));
    let third_ms = first_ms + 2 * HEARTBEAT_MS;
    assert_ends_at(&after_election("when S2 got heartbeat from S1 3 times"), third_ms);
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

//! A client that gives up never learns the outcome of its write, and Raft's guarantees allow for either outcome.

use raft_scenario::{FailureKind, Scenario};
use raft_sim::ClientId;

use crate::support::{HEAD, assert_passes_with, parse_error};

const CLUSTER: &str = "version: 2\nservers: 3\nleader: S1";

#[test]
fn the_write_can_stay_lost() {
    assert_passes_with(
        CLUSTER,
        "then: isolate S1; write seat=ann by c1 to S1
when S1 logged seat=ann: c1 gives up; expect c1 does not wait
when S2 or S3 leads: write seat=bob by c2 to the leader
when c2 was told seat=bob: heal everything
+3 s: read seat by c1; expect c1 was told seat=bob within 2 s
    expect nobody logged seat=ann and c1 was never told seat=ann",
    );
}

#[test]
fn the_write_can_commit_later_and_its_answer_never_arrives() {
    assert_passes_with(
        CLUSTER,
        "then: write seat=ann by c1 to S1
+1 ms: c1 gives up
+1 s: expect everybody has seat=ann and c1 was never told seat=ann
    read seat by c2; expect c2 was told seat=ann within 2 s",
    );
}

#[test]
fn the_write_can_overtake_another_clients_later_write() {
    assert_passes_with(
        CLUSTER,
        "then: write seat=ann by c1 to S1; delay the request by 300 ms; c1 gives up; write seat=bob by c2 to S1
when c2 was told seat=bob
+1 s: read seat by c2; expect c2 was told seat=ann within 2 s",
    );
}

/// The client's session is past the write by then, so the state machine skips it.
#[test]
fn the_write_can_commit_after_its_clients_next_write() {
    assert_passes_with(
        CLUSTER,
        "then: write seat=ann by c1 to S1; write seat=bob by c1 to S1; delay the request by 300 ms; c1 gives up
when c1 was told seat=bob: expect S1 has 2 entries
+1 s: expect everybody logged seat=ann and everybody has seat=bob and c1 was never told seat=ann
    read seat by c2; expect c2 was told seat=bob within 2 s",
    );
}

#[test]
fn linearizability_is_still_checked_afterwards() {
    let script = "without: confirm-leadership-for-reads
then: write seat=ann by c1 to S1
when c1 was told seat=ann: isolate S1; read seat by c3 to S2; c3 gives up; write seat=eve by c3 to S1; c3 gives up
when S2 or S3 leads: write seat=bob by c2 to the leader
when c2 was told seat=bob: read seat by c1 to S1
+100 ms: expect violated linearizability";
    assert_passes_with(CLUSTER, script);
}

#[test]
fn giving_up_with_nothing_pending_is_a_failure() {
    for script in [
        "then: c1 gives up",
        "then: write x=1\nwhen c1 was told x=1: c1 gives up",
    ] {
        let play = Scenario::parse(&format!("{HEAD}{script}")).unwrap().play();
        let kinds: Vec<_> = play.failures.into_iter().map(|failure| failure.kind).collect();
        assert_eq!(kinds, [FailureKind::NotWaiting(ClientId(1))]);
    }
}

#[test]
fn a_caption_can_say_that_a_client_gives_up() {
    assert_eq!(parse_error("then: say: No answer comes; c1 gives up"), "no error");
    assert_eq!(parse_error("then: say: No answer comes.\n    c1 gives up"), "no error");
}

//! Which expectations are true, and how a false one is reported.

use playground_text::Lang;
use raft_scenario::{FailureKind, Scenario};

use crate::support::HEAD;

/// The expectations that are false at the end of a script.
fn unmet_expectations(script: &str, expectations: &[&str]) -> Vec<String> {
    let expectations: String = expectations
        .iter()
        .map(|expected| format!("\nexpect {expected}"))
        .collect();
    let text = format!("{HEAD}servers: 3\nlatency: 10 ms\ndisk: 2 ms\n{script}{expectations}");
    let play = Scenario::parse(&text)
        .unwrap_or_else(|error| panic!("{text}\n{error}"))
        .play();
    let texts = play.failures.into_iter().map(|failure| failure.text);
    texts
        .map(|text| text.trim_start_matches("expect ").to_string())
        .collect()
}

#[test]
fn one_of_several_can_be_expected() {
    let script = "at 0 ms: time out S1\nwhen S1 or S2 leads";
    let true_conditions = [
        "S1 leads or S2 leads",
        "S2 leads or S1 leads and S2 voted for S1",
        "S3 or S1 leads",
        "S1, S2 or S3 leads",
        "S2, S3, or S1 leads",
        "somebody leads",
        "nobody crashed",
        "nobody leads term 2",
    ];
    assert_eq!(unmet_expectations(script, &true_conditions), [""; 0]);
    let false_conditions = [
        "S2 leads or S3 leads",
        "S1 leads and S2 leads or S3 leads",
        "S2 or S3 leads",
        "S3, S2 or S2 leads",
        "somebody crashed",
        "nobody leads",
    ];
    assert_eq!(unmet_expectations(script, &false_conditions), false_conditions);
}

#[test]
fn expectations_can_count_events() {
    let script = "at 0 ms: crash S1\n\
        +1 ms: restart S1\n\
        +1 ms: crash S1\n\
        +1 ms: crash S2";
    let true_conditions = [
        "S1 crashed twice",
        "S1 crashed 2 times",
        "S1 crashed at least once",
        "S1 crashed more than once",
        "S2 crashed once and S3 crashed at most once",
        "S3 crashed 0 times",
        "somebody crashed 3 times",
        "c1 asked again at most 3 times",
    ];
    assert_eq!(unmet_expectations(script, &true_conditions), [""; 0]);
    let false_conditions = [
        "S1 crashed once",
        "S1 crashed 3 times",
        "S1 crashed at most once",
        "S1, S2 crashed twice",
        "somebody crashed twice",
        "c1 asked again once",
    ];
    assert_eq!(unmet_expectations(script, &false_conditions), false_conditions);
}

#[test]
fn membership_conditions_use_the_leaders_configuration() {
    let script = "at 0 ms: time out S1\n\
        when S1 has committed 1: add learner S4\n\
        +200 ms: remove S3\n\
        +200 ms";
    let true_conditions = [
        "the members are S1, S2, S4",
        "S1 is a voter and S4 is a learner",
        "S4 is a member and S3 is no member",
        "everybody is a member or S3 is no member",
    ];
    assert_eq!(unmet_expectations(script, &true_conditions), [""; 0]);
    let false_conditions = [
        "the members are S1, S2, S3, S4",
        "S4 is a voter",
        "S2 is a learner",
        "S3 is a member",
    ];
    assert_eq!(unmet_expectations(script, &false_conditions), false_conditions);
}

#[test]
#[ignore = "slow"]
fn double_negation_cancels_out() {
    let script = |nots| {
        let text = format!("{HEAD}at 0 ms: expect {}nobody leads", "not ".repeat(nots));
        Scenario::parse(&text).unwrap()
    };
    let actions = |nots| script(nots).script[0].actions[0].2.clone();
    // Nested so deeply that a recursive parser would overflow the stack.
    assert_eq!(actions(200_000), actions(0));
    assert_eq!(actions(200_001), actions(1));
    assert!(script(200_000).play().failures.is_empty());
    assert_eq!(script(200_001).play().failures.len(), 1);
}

#[test]
fn a_count_that_spans_two_waits_is_not_said_to_lie_before_them() {
    let script = "at 0 ms: crash S3 for 10 ms\nwhen S3 restarted\n+50 ms: crash S3\nwhen S3 crashed 2 times";
    let play = Scenario::parse(&format!("{HEAD}servers: 3\npatience: 1 s\n{script}"))
        .unwrap()
        .play();
    let message = play.failures[0].to_string();
    assert!(message.contains("only those since the previous \"when\""), "{message}");
}

#[test]
fn failure_reports_timing_and_cluster_state() {
    let script = "at 10 ms: time out S1; crash S3\n\
        when S1 leads: write x=1 by c1\n\
        when c1 was told x=1: crash S3\n\
        when S1 has entry 2\n\
        when S1 was elected\n\
        expect S2 leads";
    let play = Scenario::parse(&format!("{HEAD}servers: 3\npatience: 1 s\n{script}"))
        .unwrap()
        .play();
    let failures: Vec<_> = play
        .failures
        .iter()
        .map(|failure| (failure.kind.clone(), failure.situation.text(Lang::En)))
        .collect();
    let situation = "S1 leads term 1, S2 follows S1 in term 1, S3 is down";
    let expected = [(FailureKind::TrueTooEarly, situation), (FailureKind::False, situation)];
    assert_eq!(
        failures,
        expected.map(|(kind, situation)| (kind, situation.to_string()))
    );
}

#[test]
fn a_failure_describes_the_subject_of_its_condition() {
    let script = "at 0 ms: time out S1\n\
        when S1 has committed 1: isolate S1; write x=1 by c1 to S1; read y locally by c2 to S2\n\
        +50 ms: crash S3\n";
    let situation = |expected: &str| {
        let text = format!("{HEAD}servers: 3\nlatency: 10 ms\ndisk: 2 ms\n{script}expect {expected}");
        let mut failures = Scenario::parse(&text).unwrap().play().failures;
        assert_eq!(failures.len(), 1, "{expected}");
        failures.remove(0).situation.text(Lang::En)
    };
    let roles = "S1 leads term 1, S2 follows S1 in term 1, S3 is down";
    for (expected, described) in [
        ("S2 leads", roles),
        ("c1 was told x=1", "c1 has no answer yet and is waiting"),
        ("c2 waits", "c2 was last told no y"),
        ("S1 has x=1", "S1 and S2 have applied no write to x; S3 is down"),
        ("S2 logged x=1", "S1 logged x=1; S2 and S3 logged no x"),
        ("S2 has 2 entries", "S1 has 2 entries; S2 and S3 have 1 entry"),
        ("not S1 has entry 1", "S1, S2 and S3 have entry 1 of term 1"),
        ("S2 has log 1 1", "S1 has log 1 1; S2 and S3 have log 1"),
        (
            "S1 has committed 2",
            "S1 has committed up to entry 1; S2 has committed up to entry 0; S3 is down",
        ),
        ("S1 voted for S2", "S1, S2 and S3 voted for S1"),
        (
            "S1 has 3 votes",
            "S1 and S2 are not counting votes, because only candidates do; S3 is down",
        ),
        ("S1 has no vote on disk", "S1, S2 and S3 voted for S1 (on disk)"),
        ("S2 is isolated", "S1 cannot reach S2 and S3; S2 and S3 cannot reach S1"),
        ("S2 installed a snapshot", "S1 has log 1 1; S2 and S3 have log 1"),
        (
            "S1 applied x=1 only once",
            "it has happened 0 times on S1, S2 and S3; S1 and S2 have applied no write to x; S3 is down",
        ),
        ("S3 is no member", "the members are S1, S2, S3"),
        (
            "S2 leads or S2 has x=1",
            "S1 leads term 1, S2 follows S1 in term 1, S3 is down; S1 and S2 have applied no write to x; S3 is down",
        ),
    ] {
        assert_eq!(situation(expected), described, "{expected}");
    }
}

#[test]
fn one_peer_does_not_stand_for_several() {
    let script = "at 0 ms: isolate S3; time out S1\n\
        when S2 follows S1: write x=1 to S2\n\
        when c1 was told x=1: write y=1\n\
        when S2 has entry 3 on disk";
    let true_conditions = [
        "S2 voted for somebody",
        "S2 did not vote for S2, S3",
        "S1 sent RequestVote to S2, S3",
        "c1 was refused by S2",
        "an acknowledgement from a majority to S1 is in flight",
    ];
    assert_eq!(unmet_expectations(script, &true_conditions), [""; 0]);
    let false_conditions = [
        "S2 voted for everybody",
        "S2 voted for S1, S3",
        "S2 did not vote for S1, S3",
        "S2 follows a majority",
        "S2 believes everybody leads",
        "c1 believes everybody leads",
        "c1 was refused by everybody",
        "c1 was redirected to S1, S3",
        "S1 got a vote from S2, S3",
        "S1 never got a vote from S2, S3",
        "somebody got a vote from everybody once",
        "an acknowledgement from everybody to S1 is in flight",
    ];
    assert_eq!(unmet_expectations(script, &false_conditions), false_conditions);
}

#[test]
fn a_vote_must_be_cast_to_be_on_disk() {
    let conditions = [
        "S1 has no vote on disk",
        "S1 has its term and vote on disk",
        "S1 has its vote on disk",
    ];
    assert_eq!(unmet_expectations("at 0 ms", &conditions), ["S1 has its vote on disk"]);
}

//! A failed condition shows what it looked at.

use playground_text::Lang;
use playground_view::describe_evidence;
use raft_scenario::Scenario;

/// Checks the evidence of a script's only failure. S1 leads three servers, and the script begins at 42 ms.
#[track_caller]
fn check(script: &str, expected: &[&str]) {
    let script = format!("version: 2\ntitle: t\nservers: 3\nlatency: 10 ms\ndisk: 1 ms\nleader: S1\n{script}");
    let failures = Scenario::parse(&script).unwrap().play().failures;
    assert_eq!(failures.len(), 1, "{failures:?}");
    let sentences = describe_evidence(&failures[0].evidence);
    assert_eq!(
        Vec::from_iter(sentences.iter().map(|text| text.text(Lang::En))),
        expected
    );
}

#[test]
fn only_the_false_parts_name_their_servers() {
    check(
        "at 0 ms: expect S3 is up and a follower cannot reach the leader",
        &[
            "The condition was checked on S2.",
            "Here, \"a follower\" means S2.",
            "Here, \"the leader\" means S1.",
        ],
    );
    check(
        "at 0 ms: expect nobody can reach S1",
        &["The condition was checked on S2 and S3."],
    );
    check(
        "at 0 ms: expect a candidate is up",
        &["No server matches \"a candidate\" now."],
    );
}

#[test]
fn an_event_of_the_opening_election_is_marked() {
    check(
        "at 0 ms: expect S3 never granted S1",
        &[
            "The condition was checked on S3.",
            "1 event counted: S3 voted for S1 in term 1 at 10 ms, during the election that \"leader:\" sets up.",
        ],
    );
}

#[test]
fn the_first_events_of_each_condition_are_listed_in_order() {
    check(
        "at 0 ms: reboot S3\n+1 ms: reboot S2\n+1 ms: reboot S3\n\
         +1 ms: reboot S2; expect nobody crashed or S2 never crashed",
        &[
            "The condition was checked on S1, S2 and S3.",
            "4 events counted, beginning with these: S3 crashed at 42 ms; S2 crashed at 43 ms; S3 crashed at 44 ms.",
            "2 events counted: S2 crashed at 43 ms; S2 crashed at 45 ms.",
        ],
    );
}

#[test]
fn a_wait_in_vain_names_similar_events() {
    check(
        "at 0 ms: crash S3\nwhen S2 crashed",
        &[
            "The condition was checked on S2.",
            "No event counted.",
            "Similar events that did not count: S3 crashed at 42 ms.",
        ],
    );
}

#[test]
fn a_waiting_client_is_traced_to_its_server() {
    check(
        "at 0 ms: crash S2; write k=5 to S2\n+100 ms: expect S1 has k=5",
        &[
            "The condition was checked on S1.",
            "c1 is still waiting; it last sent its request to S2, which is down.",
            "To send a request to the current leader, end it with \"to S1\".",
        ],
    );
}

#[test]
fn a_lost_election_names_the_votes_that_are_still_denied() {
    let denials = |later: &str, condition: &str| {
        let script = format!(
            "version: 2\ntitle: t\nservers: 3\nleader: S1\ntimeouts: manual\n\
             at 0 ms: isolate S3; write k=1 to S1\n+100 ms: rejoin S3; time out S3\n\
             {later}+100 ms: expect {condition}"
        );
        let failures = Scenario::parse(&script).unwrap().play().failures;
        let sentences = describe_evidence(&failures[0].evidence);
        let sentences = sentences.iter().map(|text| text.text(Lang::En));
        sentences
            .filter(|text| text.contains("refused to vote for S3") && text.contains("log"))
            .count()
    };
    for condition in [
        "S3 leads",
        "S2 or S3 was elected",
        "the leader leads",
        "S3 has 2 votes",
        "S1 follows S3",
    ] {
        assert_eq!(denials("", condition), 2, "{condition}");
    }
    assert_eq!(denials("", "S2 leads"), 0);
    let victory = "+100 ms: time out S1\n+300 ms: time out S3\nwhen S3 leads: crash S3\n";
    assert_eq!(denials(victory, "S3 leads"), 0);
}

#[test]
fn a_missing_violation_mentions_that_local_reads_are_exempt() {
    check(
        "at 0 ms: read k locally by c1 to S2\n+100 ms: expect violated linearizability",
        &["Local reads may be stale, so the linearizability check ignores them. \
           To expect a stale read, write \"a client was told a stale value\"."],
    );
    check(
        "at 0 ms: read k by c1 to S1\n+100 ms: expect violated linearizability",
        &[],
    );
}

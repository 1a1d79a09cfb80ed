//! Tests the help in parse errors: corrected spelling, advice with examples, and the keywords that can come next.

use raft_scenario::Scenario;

#[test]
fn one_error_is_enough_to_mend_a_line() {
    for (line, help, mended) in [
        ("crsh S1", "crash", "crash S1"),
        ("crsh　Ｓ１；heal # é", "crash", "crash　Ｓ１；heal # é"),
        ("expect S1 is dead", "down", "expect S1 is down"),
        ("take a snapshot of S1", "on", "take a snapshot on S1"),
        ("switch off voting", "one-vote-per-term", "switch off one-vote-per-term"),
        ("destroy S1", "crash", "crash S1"),
        ("expect S3 has term 4", "S1 is in term 2", "expect S3 is in term 4"),
        (
            "crash S3 when S1 leads",
            "when S2 leads: crash S1",
            "when S1 leads: crash S3",
        ),
        ("when a new leader is elected", "S2 or S3 leads", "when S2 or S3 leads"),
        (
            "expect no follower has k=5",
            "S2 and S3 do not have x=1",
            "expect S2 and S3 do not have k=5",
        ),
        (
            "expect S3 was never the leader",
            "S1 was never elected",
            "expect S3 was never elected",
        ),
        ("expect nobody is not up", "everybody is up", "expect everybody is up"),
        (
            "set timeouts of S3: automatic",
            "set timeouts: automatic",
            "set timeouts: automatic",
        ),
    ] {
        let message = error_message(&format!("then\n{line}"));
        assert!(message.contains(&format!("\"{help}\"")), "{line}: {message}");
        Scenario::parse(&format!("title: t\nthen\n{mended}")).expect(mended);
    }
}

#[test]
fn the_next_keywords_fit_the_verb() {
    let message = error_message("then: expect S1 has lunch");
    assert!(message.contains("a lease") && !message.contains("follows"), "{message}");
}

/// A rewording would have to repeat the author's own server or value.
#[test]
fn a_refused_line_is_never_reworded() {
    for line in [
        "expect no follower has k=77",
        "expect exactly one server has k=77",
        "expect S7 was never the leader",
        "expect S7 always leads",
        "expect neither S7 nor S2 leads",
        "crash everybody but S7",
        "drop the second vote from S7",
    ] {
        let message = error_message(&format!("then: {line}"));
        assert!(!message.contains("S7") && !message.contains("77"), "{message}");
    }
}

#[test]
fn an_error_quotes_what_is_in_the_way() {
    for (lines, quoted) in [
        ("then: crash the old leader", r#"found "the old""#),
        (
            "servers: 3\nlog of S1: 1 1\nvote of S1: S1\nterm of S2,S3: 0",
            r#""term of S2,S3: 0" (line 5)"#,
        ),
    ] {
        let message = error_message(lines);
        assert!(message.contains(quoted), "{message}");
    }
}

#[test]
fn a_route_before_the_key_needs_no_suggestion() {
    let action = |line: &str| {
        let scenario = Scenario::parse(&format!("title: t\nthen: {line}")).expect(line);
        scenario.script[0].actions[0].2.clone()
    };
    assert_eq!(action("write to S1 x=1 by c2"), action("write x=1 by c2 to S1"));
    assert_eq!(action("read from S2 x locally"), action("read x locally from S2"));
    assert_eq!(action("write to=1"), action(r#"write "to"=1"#));
}

/// The error for these lines, which begin at line 2.
fn error_message(lines: &str) -> String {
    Scenario::parse(&format!("title: t\n{lines}\nthen"))
        .expect_err(lines)
        .to_string()
}

#[test]
fn a_repeated_setting_is_shown_with_its_first_line() {
    for (lines, fix) in [
        (
            "servers: 3\nseed: 1\nservers: 5",
            r#"keep either "servers: 3" (line 2) or "servers: 5""#,
        ),
        ("log of S1: 1\nlog of S2: 1\nlog of S1: 2", r#""log of S1: 1" (line 2)"#),
        (
            "options: pre-vote # why\noptions: check-quorum",
            r#"change line 2 to "options: pre-vote, check-quorum""#,
        ),
        ("options: pre-vote\noptions: none", "keep either"),
        ("hide: S1\nhide: S1, S2", r#"change line 2 to "hide: S1, S2""#),
        ("log of S1, S1: 1", "appears twice; remove"),
    ] {
        let message = error_message(lines);
        assert!(message.contains(fix), "{message}");
    }
}

#[test]
fn a_setting_that_needs_another_names_it() {
    for (setting, needed) in [
        ("election timeout: 50 ms", "heartbeat: 25 ms"),
        ("heartbeat timeout: 40 ms", "heartbeat: 20 ms"),
        ("lease drift: 5%", "options: check-quorum"),
    ] {
        assert!(error_message(setting).contains(needed), "{setting}");
        Scenario::parse(&format!("title: t\n{setting}\n{needed}\nthen")).expect(setting);
    }
}

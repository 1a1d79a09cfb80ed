//! Tests the suggestions in parse errors: when the parser rejects a line, it offers the most similar valid lines.

use raft_scenario::Scenario;

/// Returns the suggestions for the invalid `line`, which follows the lines `above`. Asserts that each suggestion parses
/// in that place and appears in the error message. With "then" above it, `line` is part of a step rather than a
/// setting.
fn checked_suggestions(above: &str, line: &str) -> Vec<String> {
    let parse = |line: &str| Scenario::parse(&format!("title: t\n{above}\n{line}\nthen"));
    let Err(error) = parse(line) else {
        panic!("{line} is valid")
    };
    for suggestion in error.nearest() {
        assert_eq!(parse(suggestion).err(), None, "{line} -> {suggestion}");
        assert!(error.to_string().contains(suggestion), "{error}");
    }
    error.nearest().to_vec()
}

#[test]
fn the_first_suggestion_is_what_was_meant() {
    let step = "names: 甲, beta\nthen: say: Look.";
    for (above, line, meant) in [
        ("", "first leader: S3", "leader: S3"),
        ("", "number of servers: 7", "servers: 7"),
        ("", "say: Hello.", "at 0 ms: say: Hello."),
        ("", "log of S1: 1:x←3", "log of S1: 1:x=3"),
        (
            "zones: east: 2 + west: 1",
            "then: isolate east",
            "then: isolate zone east",
        ),
        (step, "甲 crashes", "crash 甲"),
        (step, "c2 writes y=5", "write y=5 by c2"),
        (step, "cut S1 and S3", "cut between S1 and S3"),
        (step, "crash S3 to S5", "crash S3, S4, S5"),
        (step, "expect S3 to S5 are down", "expect S3, S4, S5 are down"),
        (step, "when S1 becomes a follower", "when S1 is a follower"),
        (step, "heal this split", "heal"),
        (
            step,
            "drop every response from beta",
            "drop every acknowledgement from beta",
        ),
        (step, "look at S3 index 4", "look at S3 and entry 4"),
        (step, "when S3 has term 4: crash S3", "when S3 is in term 4: crash S3"),
        (
            step,
            "+1 s: take a snapshot of S1; heal",
            "+1 s: take a snapshot on S1; heal",
        ),
        (step, "expect log-matching is violated", "expect violated log-matching"),
        (step, "expect S3 never leads", "expect S3 was never elected"),
    ] {
        assert_eq!(
            checked_suggestions(above, line).first().map(String::as_str),
            Some(meant),
            "{line}"
        );
    }
}

#[test]
fn suggestions_invent_no_zones() {
    for line in ["crash zone", "when a machine of zone east leads or S5 leads"] {
        for suggestion in checked_suggestions("zones: east: 3 + west: 2\nthen", line) {
            assert!(!suggestion.replace("zone east", "").contains("zone"), "{suggestion}");
        }
    }
}

#[test]
fn what_was_meant_is_among_the_suggestions() {
    let above = "zones: London: 2 + New York: 1\nnames: A, 乙, 丙\nthen: say: Look.";
    for (line, meant) in [
        ("when 乙 leaves joint consensus", "when 乙 is not in joint consensus"),
        ("resume the disk of S2", "unstall the disk of S2"),
        ("crash everybody except S1", "crash S2, S3"),
        ("remove A from the cluster", "remove A"),
        ("crash two followers", "crash S1, S2"),
        ("add learner S4 in New York", r#"add learner S4 in zone "New York""#),
        (
            "partition London | New York",
            r#"partition zone London | zone "New York""#,
        ),
        ("look at entries 3-5 of S3", "look at entry 3 to 5 and S3"),
        ("note on the old leader: stale", "note on S1: stale"),
        ("note on the old leader", "note on S1: some text"),
        ("when S3 truncates its log", "when S3 removed 3 entries"),
        ("when all logs match", "when everybody has the same log"),
        ("expect x is not 1 on S2", "expect S2 does not have x=1"),
        ("expect S2 has an empty log", "expect S2 has no entries"),
        ("when 乙 或 丙 当选", "when 乙 or 丙 was elected"),
        ("注 乙: 已宕机", "note 乙: 已宕机"),
    ] {
        let suggestions = checked_suggestions(above, line);
        assert!(
            suggestions.iter().any(|other| other == meant),
            "{line}: {suggestions:?}"
        );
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

#[test]
fn a_stray_word_is_left_out_wherever_it_is() {
    for line in [
        "delay the next vote to S1 by 5 ms",
        "when S2 has entry 3 on disk: cut S1 -> S2",
    ] {
        for (at, _) in line.match_indices(' ') {
            let damaged = format!("{} kindly{}", &line[..at], &line[at..]);
            let suggestions = checked_suggestions("then", &damaged);
            assert!(
                suggestions.iter().any(|other| other == line),
                "{damaged}: {suggestions:?}"
            );
        }
    }
}

#[test]
fn odd_characters_do_not_disturb_the_search() {
    for line in [
        "then：crsh　Ｓ１；heal # é",
        "then: crsh\tS1 ‘",
        "then: crsh S1 \u{301}İ",
        "then:crsh S1 \0",
    ] {
        assert!(checked_suggestions("", line)[0].contains("crash S1"), "{line}");
    }
}

#[test]
fn suggestions_keep_the_meaning() {
    for (line, meant) in [
        ("expect neither S2 nor S3 leads", "expect not S2 leads and not S3 leads"),
        ("expect the followers have x=1", "expect all followers have x=1"),
        ("expect S1 has x!=1", "expect S1 does not have x=1"),
        ("expect c1 got no answer", "expect c1 was told no value"),
        ("expect S1 has no quorum", "expect S1 cannot reach a majority"),
        ("expect S1 has a quorum", "expect S1 can reach a majority"),
        ("expect S2 was never down", "expect S2 never crashed"),
        ("when S1 stops leading", "when S1 no longer leads"),
        ("expect x=1 is uncommitted", "expect x=1 is not committed"),
        ("expect most servers have x=1", "expect a majority have x=1"),
        ("expect S1 eventually leads", "expect S1 leads within 5 s"),
        ("when c1 retries", "when c1 asked again"),
        ("expect c1 retried twice", "expect c1 asked again twice"),
        ("write y=1,z=2", "write y=1; write z=2"),
        ("write y=1,z=2 by c2", "write y=1 by c2; write z=2 by c2"),
        ("write x=1, y=2", "write x=1; write y=2"),
        (
            "drop all messages between S1 and S2",
            "drop all messages from S1 to S2; drop all messages from S2 to S1",
        ),
        ("crash S1 after 100 ms", "+100 ms: crash S1"),
        ("crash S1 at 2 s", "at 2 s: crash S1"),
        ("crash S1 when S2 leads", "when S2 leads: crash S1"),
        ("partition {S1 S2} {S3-S5}", "partition S1, S2 | S3, S4, S5"),
        ("write a/b=-1.5; heal", "write \"a/b\"=\"-1.5\"; heal"),
        ("when S1 leads then crash S1", "when S1 leads: crash S1"),
        ("run for 2 s", "+2 s:"),
        ("expect S1 leads for 1 s", "+1 s: expect S1 leads"),
    ] {
        assert_eq!(checked_suggestions("then", line).concat(), meant, "{line}");
    }
}

#[test]
fn a_line_with_any_word_replaced_gets_a_suggestion() {
    for (above, line) in [
        ("", "election timeout: 150 to 300 ms"),
        ("", "without: one-vote-per-term"),
        ("", "log of S1: 1:x=3"),
        ("then", "heal"),
        ("then", "+5 ms: cut S1 -> S2 for 1 s"),
        ("then", "when S1 never granted S2: expect violated log-matching"),
    ] {
        for word in line.split(' ') {
            let damaged = line.replacen(word, "qqq", 1);
            assert!(!checked_suggestions(above, &damaged).is_empty(), "{damaged}");
        }
    }
}

/// S2 leads at the start, so every wording for "a new leader" must mean S1 or S3.
#[test]
fn a_new_leader_is_not_the_first_one() {
    for condition in [
        "a new leader is elected",
        "there is a new leader",
        "somebody else leads",
        "the leader changes",
    ] {
        let suggestions = checked_suggestions("servers: 3\nleader: S2", &format!("when {condition} within 1 s: heal"));
        assert_eq!(suggestions, ["when S1 or S3 leads within 1 s: heal"], "{condition}");
    }
}

/// The error for these lines, which begin at line 2.
fn error_message(lines: &str) -> String {
    Scenario::parse(&format!("title: t\n{lines}\nthen"))
        .expect_err(lines)
        .to_string()
}

#[test]
fn a_suggestion_names_the_words_that_it_leaves_out() {
    for (line, word) in [
        ("then: expect S1 always leads", "always"),
        ("then: drop the second vote", "second"),
    ] {
        let message = error_message(line);
        assert!(message.contains(&format!("valid without \"{word}\"")), "{message}");
    }
}

#[test]
fn an_excluded_server_is_not_suggested() {
    assert!(
        !checked_suggestions("then", "crash everybody but S1")
            .concat()
            .contains("S1")
    );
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
fn an_overlong_note_is_shortened() {
    let suggestions = checked_suggestions(
        "then: say: Look.",
        "note on S1: has not heard from the leader for a while | 收不到心跳",
    );
    assert_eq!(suggestions, ["note on S1: has not heard from the leader | 收不到心跳"]);
}

#[test]
fn invalid_names_are_corrected() {
    for (line, corrected) in [
        ("names: db, db", "names: db, db-2"),
        ("names: a|b,, c", "names: a-b, c"),
        ("names: the first of all servers, b", "names: the first of all, b"),
    ] {
        assert_eq!(checked_suggestions("", line), [corrected]);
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

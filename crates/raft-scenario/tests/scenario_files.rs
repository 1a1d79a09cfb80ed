//! Scenario files as people write and save them: they are understood, or the error names the line, the cause and a
//! remedy.

use playground_text::Lang;
use raft_scenario::{ParseError, Scenario, ScriptAction, When};
use raft_sim::Config;

fn hint_of(error: &ParseError) -> Option<String> {
    error.hint.as_ref().map(|hint| hint.text(Lang::En))
}

/// The meaning of a script, without its title and its texts.
fn meaning(rest: &str) -> (Config, Vec<(When, Vec<ScriptAction>)>) {
    let scenario = Scenario::parse(&format!("title: t\n{rest}")).unwrap_or_else(|error| panic!("{rest}\n{error}"));
    let actions =
        |actions: Vec<(usize, String, ScriptAction)>| actions.into_iter().map(|(_, _, action)| action).collect();
    let steps = scenario
        .script
        .into_iter()
        .map(|step| (step.when, actions(step.actions)));
    (scenario.config, steps.collect())
}

fn check_same(pairs: &[(&str, &str)]) {
    for (written, plain) in pairs {
        assert_eq!(meaning(written), meaning(plain), "{written}");
    }
}

fn check_refused(texts: &[(&str, &str)]) {
    for (written, message) in texts {
        match Scenario::parse(&format!("title: t\n{written}")) {
            Err(error) => assert_eq!(error.to_string(), *message, "{written}"),
            Ok(_) => panic!("unexpectedly accepted: {written}"),
        }
    }
}

#[test]
fn full_width_characters_count_as_ascii() {
    check_same(&[
        (
            "servers：３\nat 0 ms：time out Ｓ１",
            "servers: 3\nat 0 ms: time out S1",
        ),
        (
            "at ０．５ s: partition S1，S2｜S3、S4；crash S5。",
            "at 500 ms: partition S1, S2 | S3, S4\n  crash S5",
        ),
        ("at 0 ms:\n\u{3000}\u{3000}loss　5％", "at 0 ms:\n  loss 5 %"),
        ("＃ a comment\nat 0 ms: write x＝1 by c1", "at 0 ms: write x=1 by c1"),
    ]);
}

#[test]
fn typographic_signs_are_accepted() {
    check_same(&[
        (
            "latency: 10–15 ms\nat 0 ms: cut S1 → S2; cut S1 ↔ S3; cut S2 –> S3",
            "latency: 10 to 15 ms\n\
             at 0 ms:\n\
             \x20 cut S1 -> S2\n\
             \x20 cut S1 <-> S3\n\
             \x20 cut S2 -> S3",
        ),
        ("at 0 ms: write x=“1” by c1", "at 0 ms: write x=1 by c1"),
    ]);
}

#[test]
fn spacing_and_synonyms_are_tolerated() {
    check_same(&[
        ("server: 3\nat 0ms: crash S1", "servers: 3\nat 0 ms: crash S1"),
        ("batch: 1 bytes\nat 0: crash S 1", "batch: 1 byte\nat 0 ms: crash S1"),
        (
            "election timeout: 150-300ms\nat 0: crash S1",
            "election timeout: 150 to 300 ms\nat 0 ms: crash S1",
        ),
        (
            "options: PreVote and CheckQuorum\nat 0: crash S1",
            "options: pre-vote, check-quorum\nat 0: crash S1",
        ),
        ("when S1 and S2 have 2 entries", "when S1, S2 has 2 entries"),
        ("when S1 is the leader in term 2", "when S1 leads term 2"),
        ("after 2 seconds: timeout S1", "+2 s: time out S1"),
        (
            "at 0: crash S1\nat +20 ms: restart S1",
            "at 0: crash S1\n+20 ms: restart S1",
        ),
        ("wait for 20 ms\nwait until S1 leads", "+20 ms\nwhen S1 leads"),
        ("after S1 becomes the leader: crash S1", "when S1 leads: crash S1"),
        (
            "latency: 10ms-15ms\nat 0: heal all",
            "latency: 10 to 15 ms\nat 0: heal everything",
        ),
        ("at 0: write x=1 by client 1 on server 2", "at 0: write x=1 by c1 to S2"),
        ("at 0: crash server S1 and node S2", "at 0: crash S1, S2"),
        (
            "at 0: expect S1 leads and crash S1  // now",
            "at 0:\n  expect S1 leads\n  crash S1",
        ),
        ("at 0: crash S1 and S2", "at 0: crash S1, S2"),
    ]);
}

#[test]
fn one_line_can_do_several_things() {
    let expected = "at 0 ms:\n  crash S1\n  crash S2\n  restart S1";
    check_same(&[
        ("at 0 ms: crash S1; crash S2; restart S1", expected),
        ("at 0 ms: crash S1, crash S2 and restart S1  # all at once", expected),
    ]);
}

#[test]
fn line_endings_and_indentation_are_ignored() {
    let plain = "servers: 3\nat 0 ms:\n  crash S1\n+5 ms: restart S1";
    let written = format!("title: t\n{plain}");
    for other in [
        written.replace('\n', "\r\n"),
        written.replace('\n', "\r"),
        written.replace('\n', "\n    ").replace("title", "    title"),
    ] {
        let mut scenario = Scenario::parse(&other).unwrap_or_else(|error| panic!("{other:?}\n{error}"));
        scenario
            .script
            .iter_mut()
            .for_each(|step| step.text = step.text.trim().to_string());
        assert_eq!(scenario, Scenario::parse(&written).unwrap(), "{other:?}");
    }
}

#[test]
fn a_text_in_one_language_is_used_for_both() {
    let words = |head: &str| {
        let scenario = Scenario::parse(&format!("{head}\nat 0 ms: crash S1")).unwrap();
        [scenario.title.en, scenario.title.zh, scenario.text.en, scenario.text.zh]
    };
    assert_eq!(words("title: T\ntext: Once."), ["T", "T", "Once.", "Once."]);
    assert_eq!(words("标题：题\n说明：文"), ["题", "题", "文", "文"]);
    assert_eq!(words("title: T\n標題: 题\ntext: Once."), ["T", "题", "Once.", "Once."]);
    assert_eq!(words("title: T"), ["T", "T", "", ""]);
}

#[test]
fn a_missing_colon_is_reported() {
    check_refused(&[
        (
            "when S1 leads crash S1",
            "line 2, column 15: a colon is missing; write \"when S1 leads: crash S1\"",
        ),
        (
            "when S1 leads，crash S1",
            "line 2, column 14: a colon is missing; write \"when S1 leads: crash S1\"",
        ),
        (
            "at 0 ms crash S1",
            "line 2, column 9: a colon is missing; write \"at 0 ms: crash S1\"",
        ),
        (
            "servers 3",
            "line 2, column 9: a colon is missing; write \"servers: 3\"",
        ),
        (
            "heartbeat = 50 ms",
            "line 2, column 11: a colon is missing; write \"heartbeat: 50 ms\"",
        ),
        (
            "at 100 ms — crash S1",
            "line 2, column 11: a colon is missing; write \"at 100 ms: crash S1\"",
        ),
        (
            "text Hello",
            "line 2, column 6: a colon is missing; write \"text: Hello\"",
        ),
        (
            "at 0 ms: set heartbeat 50 ms",
            "line 2, column 24: a colon is missing; write \"set heartbeat: 50 ms\"",
        ),
    ]);
}

#[test]
fn a_missing_unit_is_reported() {
    check_refused(&[
        (
            "at 5: crash S1",
            "line 2, column 5: the unit after 5 is missing; write \"5 ms\"",
        ),
        (
            "latency: 10 to 15",
            "line 2, column 18: the unit after 10 to 15 is missing; write \"10 to 15 ms\"",
        ),
        (
            "batch: 10",
            "line 2, column 10: the unit after 10 is missing; write \"10 bytes\"",
        ),
        (
            "heartbeat: 1,000 ms",
            "line 2, column 12: a number cannot contain a comma; write \"1000\" for one thousand and \"0.5\" for one \
             half",
        ),
        (
            "latency: 10'000 us",
            "line 2, column 10: a number cannot contain a thousands separator; write \"10000\" for ten thousand",
        ),
    ]);
}

#[test]
fn misplaced_lines_get_a_hint() {
    let late = "line 3, column 1: this must come before the first block; move it up";
    check_refused(&[
        ("at 0 ms: crash S1\nservers: 3", late),
        ("at 0 ms: crash S1\n说明: 文", late),
        (
            "at 0 ms: crash S1\nlatency: 10 ms",
            &format!("{late}, or write \"latency 10 ms\" to change it from here on"),
        ),
        (
            "at 0 ms: crash S1\nheartbeat：50 ms",
            &format!("{late}, or write \"set heartbeat：50 ms\" to change it from here on"),
        ),
        (
            "text: A text.\n  servers: 3\nat 0 ms: crash S1",
            "line 3, column 3: this line is indented, so it belongs to the line above; remove the leading spaces",
        ),
        (
            "text: A text that\ngoes on.",
            "line 3, column 1: expected a setting, like \"servers: 3\", or a block, like \"at 0 ms:\" or \"when S1 \
             leads:\", found \"goes\"; indent continuation lines",
        ),
    ]);
}

#[test]
fn common_mistakes_get_a_hint() {
    for (written, hint) in [
        ("at 0: crash S1 S2", "separate servers with commas, like \"S1, S2\""),
        (
            "at 0: write x=hello world by c1",
            "a key or a value with spaces, brackets, a final period or colon, or any of , ; = # | ' < > // \
             needs quotes, as in \"write x='a b'\"",
        ),
        ("100 ms: crash S1", "write \"at 100 ms:\" or \"+100 ms:\""),
    ] {
        let error = Scenario::parse(&format!("title: t\n{written}")).unwrap_err();
        assert_eq!(hint_of(&error).as_deref(), Some(hint), "{written}: {error}");
    }
}

#[test]
fn an_error_names_the_line_to_change() {
    let step = "at 0: crash S1";
    for (written, line, hint) in [
        (format!("title: t\n{step}\n-- a note"), 3, "a comment begins with \"#\""),
        (format!("My crash\n\n{step}"), 1, "write \"title: My crash\""),
        (
            format!(
                "title: t\n\
                 question: Why?\n\
                 question: How?\n\
                 answer: So.\n\
                 servers: 3\n\
                 {step}"
            ),
            3,
            "each question needs an answer in the same languages",
        ),
        (
            format!("title: t\nquestion: Why?\nanswer: So.\n问题: 为什么？\nservers: 3\n{step}"),
            4,
            "each question needs an answer in the same languages",
        ),
    ] {
        let error = Scenario::parse(&written).unwrap_err();
        assert_eq!(error.line, line, "{written}: {error}");
        assert_eq!(hint_of(&error).as_deref(), Some(hint), "{written}: {error}");
    }
}

#[test]
fn misspelt_keywords_get_a_suggestion() {
    for (written, meant) in [
        ("latncy: 10 ms", "latency"),
        ("without: one vote per term", "one-vote-per-term"),
        ("at50 ms: crash S1", "at 50"),
        ("at 0 ms: crsh S1", "crash"),
        ("at 0 ms: expect violated electionsafety", "election-safety"),
        ("at 0 ms: drop the next hartbeat", "heartbeat"),
        ("cluster: 5", "servers"),
        ("延迟：10 ms", "latency"),
        ("at 0 ms: 宕机 S1", "crash"),
        ("when S1 laeds: crash S1", "leads"),
        ("at 0 ms: crash S1\nwjen S1 leads", "when"),
    ] {
        let error = Scenario::parse(&format!("title: t\n{written}"))
            .unwrap_err()
            .to_string();
        assert!(
            error.contains(&format!("did you mean \"{meant}\"?")),
            "{written}: {error}"
        );
    }
}

#[test]
fn chinese_is_for_titles_and_texts() {
    let error = Scenario::parse("标题: 题\n任期 2: crash S1").unwrap_err().to_string();
    assert!(
        error.contains("found \"任期\"; keywords here must be in English"),
        "{error}"
    );
}

//! Tests a script's `version:` line.
//!
//! Two defaults differ between releases: how many entries a manual snapshot keeps (`manual snapshot reserve`), and
//! whether a leader that steps down answers its waiting clients (`former leaders`). A combination of the two is a
//! *behavior*. `version: 2` selects one behavior. A script without a version is retried with each behavior until it
//! passes, and can get a *note* that says which header lines would select that behavior.

use playground_text::Lang;
use raft_scenario::{Attempts, Audience, Play, Scenario, included, without_solution};
use raft_sim::Config;

const SENT: &str = "S3 installed a snapshot";
const NOT_SENT: &str = "S3 never installed a snapshot";

/// S3 misses a write, and returns right after the leader has taken a snapshot by hand.
fn snapshot_script(header: &str, expected: &str) -> String {
    format!(
        "{header}\n\
         title: t\n\
         servers: 3\n\
         compaction keeps: 0 entries\n\
         at 0 ms: crash S3; time out S1\n\
         when S1 leads: write x=1 by c1 to S1\n\
         +400 ms: take a snapshot on S1; restart S3\n\
         +1 s: expect {expected}"
    )
}

const ANSWERED: &str = "c1 was refused by S1";
const NOT_ANSWERED: &str = "c1 was never refused by S1";

/// S1 steps down while a write waits.
fn step_down_script(header: &str, expected: &str) -> String {
    format!(
        "{header}\n\
         title: t\n\
         options: check-quorum\n\
         at 0 ms: time out S1\n\
         when S1 has all matched: isolate S1; write x=1 by c1 to S1\n\
         when S1 lost its quorum\n\
         +20 ms: expect {expected}"
    )
}

fn play_with_note(text: &str) -> (Play, Option<String>) {
    let mut attempts = Attempts::new(Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")));
    (
        attempts.play(),
        attempts.note(Audience::Reader).map(|note| note.text(Lang::En)),
    )
}

#[test]
fn a_version_or_a_setting_decides_between_opposites() {
    type Script = fn(&str, &str) -> String;
    // Each case has a script, its header, an expectation that holds, and the opposite one, which fails.
    let cases: [(Script, _, _, _); 8] = [
        (snapshot_script, "version: 2", SENT, NOT_SENT),
        (
            snapshot_script,
            "manual snapshot reserve: for followers",
            SENT,
            NOT_SENT,
        ),
        (
            snapshot_script,
            "manual snapshot reserve: for the next leader",
            NOT_SENT,
            SENT,
        ),
        (
            snapshot_script,
            "version: 2\nmanual snapshot reserve: for the next leader",
            NOT_SENT,
            SENT,
        ),
        (step_down_script, "version: 2", ANSWERED, NOT_ANSWERED),
        (step_down_script, "former leaders: answer", ANSWERED, NOT_ANSWERED),
        (step_down_script, "former leaders: stay silent", NOT_ANSWERED, ANSWERED),
        (
            step_down_script,
            "version: 2\nformer leaders: stay silent",
            NOT_ANSWERED,
            ANSWERED,
        ),
    ];
    for (script, header, holds, fails) in cases {
        let (passed, note) = play_with_note(&script(header, holds));
        let (failed, _) = play_with_note(&script(header, fails));
        assert_eq!(passed.failures, [], "{header}");
        assert_eq!(note, None, "{header}");
        assert_eq!(failed.failures.len(), 1, "{header}");
        assert_eq!(failed.trace_hash, passed.trace_hash, "{header}");
    }
}

#[test]
fn a_script_that_owes_its_success_to_a_behavior_is_told_how_to_keep_it() {
    for text in [
        snapshot_script("", SENT),
        snapshot_script("", NOT_SENT),
        step_down_script("", NOT_ANSWERED),
    ] {
        let (first, note) = play_with_note(&text);
        assert_eq!(first.failures, [], "{text}");

        // The note quotes the header lines to add, so they are every second piece between quotation marks.
        let note = note.expect(&text);
        let header: Vec<&str> = note.split('"').skip(1).step_by(2).collect();
        assert_eq!(header[0], "version: 2");

        // With those lines, the script plays the same history and needs no note.
        let (fixed, note) = play_with_note(&(header.join("\n") + &text));
        assert_eq!(fixed.failures, [], "{header:?}");
        assert_eq!(note, None, "{header:?}");
        assert_eq!(fixed.trace_hash, first.trace_hash, "{header:?}");
    }
}

#[test]
fn of_two_opposite_scripts_only_one_passes_for_its_author() {
    type Script = fn(&str, &str) -> String;
    let cases: [(Script, _, _); 2] = [
        (snapshot_script, NOT_SENT, SENT),
        (step_down_script, ANSWERED, NOT_ANSWERED),
    ];
    for (script, at_once, in_retry) in cases {
        let flaws_of = |text: &str| {
            let mut attempts = Attempts::new(Scenario::parse(text).unwrap());
            assert_eq!(attempts.play().failures, [], "{text}");
            attempts.flaws(Audience::Author)
        };
        assert_eq!(flaws_of(&script("", at_once)), []);

        let text = script("", in_retry);
        let [flaw] = &flaws_of(&text)[..] else { panic!("{text}") };
        assert_eq!(flaw.line, text.lines().count());
        let advice = flaw.message.text(Lang::En);
        let header: Vec<&str> = advice.split('"').skip(1).step_by(2).collect();
        assert_eq!(flaws_of(&(header.join("\n") + &text)), [], "{header:?}");
    }
}

#[test]
fn a_script_that_passes_or_fails_anyway_gets_no_note() {
    for text in [
        snapshot_script("", "S3 has x=1"),
        snapshot_script("", "S3 leads"),
        step_down_script("", ANSWERED),
    ] {
        assert_eq!(play_with_note(&text).1, None, "{text}");
    }
}

#[test]
fn a_failing_script_says_if_another_behavior_is_shown() {
    let (failed, note) = play_with_note(&snapshot_script("", &format!("{SENT}\nexpect S3 leads")));
    assert_eq!(failed.failures.len(), 1);
    assert!(note.is_some_and(|note| note.contains("fails with all")));
}

#[test]
fn version_2_has_the_defaults_of_the_page_in_puzzles_and_homework_too() {
    let puzzle = "version: 2\n\
        title: t\n\
        goal: S1 is down\n\
        may: crash\n\
        then: say: Stop S1.\n\
        solution: crash S1";
    for text in ["version: 2\ntitle: t\nthen", puzzle, &without_solution(puzzle).unwrap()] {
        assert_eq!(play_with_note(text).0.recording.config, Config::default(), "{text}");
    }
}

#[test]
fn a_wrong_version_is_refused() {
    for (text, line, message) in [
        ("version: 3\ntitle: t\nthen", 1, "does not know version \"3\""),
        ("version: 1\ntitle: t\nthen", 1, "does not know version \"1\""),
        ("title: t\nversion: 2.1 # new\nthen", 2, "does not know version \"2.1\""),
        ("version 2\ntitle: t\nthen", 1, "write \"version: 2\""),
        ("version: 2\ntitle: t\nversion: 2\nthen", 3, "appears twice"),
        ("title: t\nthen\nversion: 2", 3, "before the first block"),
        ("title: t\n  version: 2\nthen", 2, "is indented"),
    ] {
        let error = Scenario::parse(text).expect_err(text);
        assert_eq!(error.line, line, "{error}");
        assert!(error.to_string().contains(message), "{error}");
    }
}

#[test]
fn built_in_scenarios_have_a_version() {
    for included in included::all() {
        assert!(included.source.starts_with("version: 2\n"), "{}", included.name);
    }
}

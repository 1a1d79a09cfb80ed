//! Tests autocompletion in the scenario editor. Each input is the text before the cursor.

use std::collections::BTreeSet;

use raft_scenario::{completions, included};

/// A header and a first step, so that whatever follows is part of the script.
const SCRIPT_START: &str = "title: t\nat 0 ms: crash S1\n";

fn options(text: &str) -> Vec<String> {
    completions(text).options
}

#[track_caller]
fn assert_offers(text: &str, offered: &[&str], not_offered: &[&str]) {
    let options = options(text);
    let is_offered = |word: &&str| options.iter().any(|option| option == word);
    assert!(offered.iter().all(is_offered), "{text:?}: {options:?}");
    assert!(!not_offered.iter().any(is_offered), "{text:?}: {options:?}");
}

#[test]
fn the_header_offers_settings_but_no_actions() {
    let head = [
        "title:",
        "标题:",
        "servers:",
        "election timeout:",
        "goal:",
        "may:",
        "at",
        "when",
    ];
    assert_offers("", &head, &["crash", "expect", "description:"]);
}

#[test]
fn the_script_offers_steps_and_actions_but_no_header_lines() {
    assert_offers(
        SCRIPT_START,
        &["at", "when", "crash", "expect", "say:", "latency"],
        &["servers:", "servers", "title", "kill"],
    );
}

#[test]
fn an_indented_line_offers_actions_but_no_new_step() {
    assert_offers(
        &format!("{SCRIPT_START}    "),
        &["crash", "look at", "说:"],
        &["when", "at"],
    );
}

#[test]
fn no_action_is_offered_before_the_colon_of_a_step() {
    assert_offers(&format!("{SCRIPT_START}at 5 ms "), &[], &["crash"]);
}

#[test]
fn a_partly_typed_word_or_phrase_is_completed() {
    // `replaces` is the number of characters before the cursor that a completion overwrites.
    for (typed, replaces, expected) in [
        ("then: cra", 3, &["crash"][..]),
        ("then：ＣＲ", 2, &["crash"]),
        ("then: time o", 1, &["out"]),
        ("then: stall the ", 0, &["disk of"]),
        ("then: set heartbeat t", 1, &["timeout:"]),
        ("then: switch off one-v", 5, &["one-vote-per-term"]),
        ("then: drop the next hea", 3, &["heartbeat"]),
        ("then: expect violated ele", 3, &["election-safety"]),
        (
            "then: write x=1 by c1",
            2,
            &["c1", "c10", "c11", "c12", "c13", "c14", "c15", "c16"],
        ),
        ("then: crash S1; rest", 4, &["restart"]),
        ("then: kil", 3, &["kill"]),
        ("when S1 does not le", 2, &["leads"]),
        ("when S1 is not a c", 1, &["candidate"]),
        ("when S1 leads wi", 2, &["within"]),
        ("+10m", 1, &["ms", "min"]),
        ("+10", 0, &[]),
        ("then: ask: Who?\n  choice: nob", 3, &["nobody"]),
    ] {
        let found = completions(&format!("{SCRIPT_START}{typed}"));
        assert_eq!(found.options, expected, "{typed}");
        assert_eq!(found.replaces, replaces, "{typed}");
    }
}

#[test]
fn the_replaced_length_counts_characters_not_bytes() {
    assert_eq!(completions("标").replaces, 1);
    assert_eq!(options("标"), vec!["标题:".to_string()]);
}

#[test]
fn the_arguments_of_an_instruction_are_offered() {
    assert_offers(
        &format!("{SCRIPT_START}then: crash "),
        &["S1", "S9", "the leader"],
        &["c1", "leader"],
    );
    assert_offers(&format!("{SCRIPT_START}then: cut S1 "), &["->", "<->"], &[]);
    assert_offers("title: t\nmay: crash, ", &["restart", "cut links"], &[]);
}

#[test]
fn prose_and_comments_have_no_completions() {
    for text in [
        "title: ",
        "title: cra",
        "title: t\ntext: a\n    ser",
        "title: t\ntext: a\n    when S1 ",
        "# ser",
        "servers: 3 # ",
        "goal: S1 leads | ",
        "then: crash S1 // a",
        "then: say: ",
        "then\n  say: a\n    cra",
    ] {
        assert_eq!(options(text), [""; 0], "{text}");
    }
}

#[test]
fn earlier_errors_are_ignored() {
    for above in [
        "servers: many\nthen",
        "when S1 dreams",
        "then: explode",
        "wjen S1 leads",
        "wjen S1\n  crash S1",
    ] {
        assert_eq!(options(&format!("title: t\r\n{above}\r\n  cra")), ["crash"], "{above}");
    }
    assert_eq!(options("title: t\nhnt: a\n  b\nserv"), ["servers:"]);
}

/// The first word of a `when` condition in the built-in scenarios, such as "S1" or "nobody", must be a completion.
#[test]
fn the_subjects_of_included_conditions_are_offered() {
    let mut seen = BTreeSet::new();
    for line in included::all().flat_map(|included| included.source.lines()) {
        let Some(condition) = line.strip_prefix("when ") else {
            continue;
        };
        // Skip lines with a value, a comment or an action.
        if condition.contains(['=', '#', ':']) {
            continue;
        }
        // Lines that differ only in their numbers are tested once.
        let shape = line.replace(char::is_numeric, "");
        if !seen.insert(shape) {
            continue;
        }
        let first = condition.split(' ').next().unwrap().trim_end_matches(',');
        let found = options(&format!("when {first}"));
        assert!(
            found.iter().any(|option| option.starts_with(first)),
            "{line}: {found:?}"
        );
    }
    // Guard against the loop skipping nearly everything.
    assert!(seen.len() > 30);
}

/// Puts the cursor before each character of a malformed text and of a real scenario. No option may be listed twice, and
/// a completion may not overwrite more than has been typed.
#[test]
#[ignore = "slow"]
fn any_text_has_distinct_completions() {
    let malformed =
        "\u{feff}\0:\r\n ｔitle：“é\u{2028}\t-_ 1-\u{200b}at １０ms：cut S1→\rwhen S1 is not \0\n  say\n```";
    for text in [malformed, included::named("a-tie").unwrap().source] {
        for (end, _) in text.char_indices() {
            let found = completions(&text[..end]);
            assert_eq!(found.options.iter().collect::<BTreeSet<_>>().len(), found.options.len());
            assert!(found.replaces <= text[..end].chars().count());
        }
    }
}

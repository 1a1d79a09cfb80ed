//! Tests that parse errors and script failures are reported in pure Chinese. That includes a failure's *situation*: its
//! description of the cluster's state.
//!
//! The compiler checks that each message template is translated, but English can still get in through an argument. So
//! these tests provoke as many different messages as they can, and search them for English words.

use std::collections::BTreeSet;

use playground_text::{Lang, Names, Text};
use raft_scenario::{Failure, Scenario, included};

/// Renders a text in Chinese, and returns it if English has leaked in. Quotations from the script, capitalized words
/// like "Leader" and the unit "ms" are allowed.
fn english_in(text: &Text) -> Option<String> {
    let chinese = text.text(Lang::Zh);
    let unquoted = blank_quotations(&chinese);
    let mut words = unquoted.split(|letter: char| !letter.is_ascii_alphabetic());
    let has_english = words.any(|word| word.starts_with(char::is_lowercase) && word != "ms");
    has_english.then_some(chinese)
}

/// Replaces the text between Chinese quotation marks, which can be nested, with spaces.
fn blank_quotations(text: &str) -> String {
    let mut depth = 0;
    let mut unquoted = String::new();
    for letter in text.chars() {
        match letter {
            '“' => depth += 1,
            '”' => depth -= 1,
            _ => {}
        }
        unquoted.push(if depth > 0 { ' ' } else { letter });
    }
    unquoted
}

fn english_in_failure(failure: &Failure) -> impl Iterator<Item = String> {
    [english_in(&failure.describe()), english_in(&failure.situation)]
        .into_iter()
        .flatten()
}

/// Copies of a scenario, each with one word dropped, swapped with the next one or replaced, or with one line emptied.
///
/// To keep the test fast, a word is only damaged the first time it follows a given word, ignoring digits: after
/// "crash S1", the "S2" of "crash S2" is skipped. `tried` collects these pairs across scenarios.
fn damaged_copies(source: &str, tried: &mut BTreeSet<String>) -> Vec<String> {
    const REPLACEMENTS: [&str; 5] = ["\"", "“", "S9", "never", "; x"];
    let lines: Vec<&str> = source.lines().collect();
    let mut copies = Vec::new();
    for (number, line) in lines.iter().enumerate() {
        let words: Vec<&str> = line.split(' ').collect();
        let indexes = (0..words.len()).filter(|&index| !words[index].is_empty());
        // Any word is valid in prose, so only the first word of such a line is worth damaging.
        for index in indexes.take(if looks_like_prose(line) { 1 } else { usize::MAX }) {
            let pair = words[index.saturating_sub(1)..=index].join(" ");
            if !tried.insert(pair.replace(char::is_numeric, "")) {
                continue;
            }
            // Each new pair gets the next replacement in turn.
            let replacement = REPLACEMENTS[tried.len() % REPLACEMENTS.len()];
            for damaged in damaged_lines(&words, index, replacement) {
                let mut copy: Vec<&str> = lines.clone();
                copy[number] = &damaged;
                copies.push(copy.join("\n"));
            }
        }
    }
    copies
}

/// Guesses whether a line is free text, such as a caption or a comment, from its length and its characters.
fn looks_like_prose(line: &str) -> bool {
    line.len() > 70 || !line.is_ascii() || line.contains(['.', '?', '#'])
}

/// The line with the word at `index` dropped, swapped or replaced. The first word also yields an empty line.
fn damaged_lines(words: &[&str], index: usize, replacement: &str) -> Vec<String> {
    let mut dropped = words.to_vec();
    dropped.remove(index);
    let mut swapped = words.to_vec();
    swapped.swap(index, (index + 1) % words.len());
    let mut replaced = words.to_vec();
    replaced[index] = replacement;

    let mut lines = vec![dropped.join(" "), swapped.join(" "), replaced.join(" ")];
    if index == 0 {
        lines.push(String::new());
    }
    lines
}

/// Damages the built-in scenarios, and checks every parse error and failure that results.
#[test]
#[ignore = "slow"]
fn mutated_scenarios_are_explained_in_chinese() {
    let mut tried = BTreeSet::new();
    let mut english = BTreeSet::new();
    let mut errors = 0;
    let mut failures = 0;
    // CI takes only every sixth scenario.
    let stride = std::env::var_os("SAMPLED_TESTS").map_or(1, |_| 6);
    for included in included::all().step_by(stride) {
        for text in damaged_copies(included.source, &mut tried) {
            match Scenario::parse_without_suggestions(&text, Names::default()) {
                Err(error) => {
                    errors += 1;
                    english.extend(english_in(&error.describe()));
                }
                Ok(scenario) => {
                    for failure in scenario.play().failures {
                        failures += 1;
                        english.extend(english_in_failure(&failure));
                    }
                }
            }
        }
    }

    assert!(english.is_empty(), "{english:#?}");
    assert!(errors > 1_000 / stride, "only {errors} errors");
    assert!(failures > 10 / stride, "only {failures} failures");
}

/// Invalid scripts with errors that damaging a single word is unlikely to cause.
#[test]
fn rare_errors_are_explained_in_chinese() {
    let scripts = [
        "He said \"no; or yes",
        "title: t\nthen say: \"a\" or \"b",
        "title: t\nthen: look at S1",
        "title: t\nthen: say: a\nchoice: S1 leads",
        "title: t\nthen: ask: a\nchoice: S1 leads",
        "title: t\nthen: ask: a\nchoice: S1 leads\nchoice: S2 leads",
        "title: t\nthen: write x=\"1",
        "title: t\nthen: try to crash S1",
        "title: t\nthen: remove S1, S2",
        "title: t\nthen: set heartbeat: 5 ms with loss: 5%",
        "version: 3",
        "title: t\nthen: the disk of S1 sings",
        "title: t\nthen: the clock of S1 sings",
        "title: t\nthen: switch off",
        "title: t\nthen: drop",
        "title: t\nthen\nheartbeat: 5 ms",
        "title: t\nwhen a new leader",
        "title: t\nwhen S1 has no quorum",
        "title: t\nwhen S1 crashed at least",
        "title: t\nwhen S1 refused to sing",
        "title: t\nwhen S1 denied S2 because of its mood",
        "title: t\nwhen S1 believes S2 sings",
        "title: t\nthen: say: a; crash S1",
        "title: t\nwhen seen",
        "title: t\n-- note",
        "title: t\nmay: crash except the leader",
        "title: t\nhint: a\nthen",
        "title: t\nquestion: a\nthen",
        "title: t\nlearned: a\nlearned: b",
        "title: t\nservers of S1: 3",
        "title: t\nelection: standard\nheartbeat timeout: 1 s",
        "title: t\nworkload: 1 client every 1 s, with lease",
        "title: t\nworkload: 1 client every 1 s, 101% reads",
        "title: t\nworkload: 1 client every 1 s, often",
        "title: t\nbatch: 1'000 bytes",
        "title: t\n@5 ms",
        "title: t\nzones:",
        "title: t\nzones: 3",
        "title: t\nzones: 3 + x",
        "title: t\nzones: a: 1 + a: 1",
        "title: t\nzones: 5 + 5",
        "title: t\nzones: 1 + 1 @ 1, 2",
        "title: t\nservers: 3\nzones: 1 + 1",
        "title: t\nzones: 1 + 1L\nlog of S1: 1",
        "title: t\nthen: crash zone",
        "title: t",
        "",
    ];
    for script in scripts {
        let error = Scenario::parse(script).expect_err(script);
        assert_eq!(english_in(&error.message()), None, "{script}");
    }
}

#[test]
fn situations_are_described_in_chinese() {
    // There is no S9, so these checks fail, and each failure describes an aspect of the cluster.
    let checks = "expect S9 leads; expect S9 voted for S1; expect S9 has 1 entry; expect S9 has entry 1\n\
        expect S9 has entry 2; expect S9 has log 7; expect S9 logged x=7; expect S9 has committed 7\n\
        expect S9 has a snapshot; expect S9 is writing; expect the clock of S9 runs 7% fast\n\
        expect S9 is in joint consensus; expect S9 believes S9 leads; expect S9 believes S9 has entry 7\n\
        expect S9 has x=7; expect S9 is a learner; expect a client was told x=7; expect c9 waits; crash S9";
    // These steps take the cluster through many different states. The checks run after each step.
    let steps = [
        "at 0 ms: time out S1",
        "when S1 is a candidate",
        "when S1 has all matched: write x=1; add learner S6",
        "when S2 is writing: the clock of S1 runs 1.5% slow; the clock of S2 runs 2% fast",
        "+200 ms: read y by c2; write x=2 if x=3 by c3; take a snapshot on S1, S2; isolate S5",
        "+80 ms: write x=4; stall the disk of S4; crash S3; pause S2",
        "+200 ms: read x locally by c4 to S5; resume S2; crash S4; replace members by S1, S2",
        "+30 ms: set options: pre-vote; crash S1",
        "when S2 asks for pre-votes",
    ];
    // Each line of checks gets its own script, because a script reports only a limited number of failures.
    let failures_of = |checks: &str| {
        let script = steps.map(|step| format!("{step}\n{checks}\n"));
        let text = format!("title: t\ncompaction keeps: 0 entries\n{}", script.concat());
        Scenario::parse(&text).unwrap().play().failures
    };
    let failures: Vec<_> = checks.lines().flat_map(failures_of).collect();
    let english: BTreeSet<String> = failures.iter().flat_map(english_in_failure).collect();
    assert!(failures.len() > 150, "only {} failures", failures.len());
    assert!(english.is_empty(), "{english:#?}");
}

#[test]
fn servers_in_the_same_state_share_a_sentence() {
    let script = "title: t\n\
        servers: 3\n\
        at 0 ms: time out S1\n\
        when S1 has all matched: pause S1; crash S2\n\
        expect S2 leads or S2 has x=1";
    let failure = Scenario::parse(script).unwrap().play().failures.remove(0);
    assert_eq!(
        failure.situation.text(Lang::Zh),
        "S1 是任期 1 的 Leader（已暂停），S2 已宕机，S3 跟随 S1（任期 1）；S1 和 S3 的状态机里没有“x”；S2 已宕机"
    );
}

#[test]
fn a_message_has_no_position() {
    let error = Scenario::parse("title: t\nlatency: 10").unwrap_err();
    assert_eq!(
        error.message().text(Lang::En),
        "the unit after 10 is missing; write \"10 ms\""
    );
    assert_eq!(
        error.describe().text(Lang::Zh),
        "第 2 行第 12 列：“10”后面缺少单位；请写成“10 ms”"
    );
}

#[test]
fn quotations_of_the_script_stay_as_they_are() {
    let script = "title: t\nthen: expect S1 has x=\"the title {0}\"";
    let failure = Scenario::parse(script).unwrap().play().failures.remove(0);
    assert_eq!(
        failure.message().text(Lang::Zh),
        "“expect S1 has x=\"the title {0}\"”不成立"
    );
}

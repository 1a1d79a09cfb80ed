//! Each caption is true when playback pauses for it: its phrases are turned into script expectations.
//!
//! If a caption says "S1 crashes", it *claims* the condition "S1 is down". The test inserts `expect S1 is down` above
//! the caption and plays the script again. A caption without claims must follow a `when` or an `expect` of its own.

use raft_scenario::Scenario;
use raft_scenario::included::all;

/// What a caption says after the name of a server, and the condition that this claims. `_` is a placeholder,
/// and "NOT" negates the condition.
const PHRASES: &[(&[&str], &str)] = &[
    (
        &["leads term _", "is the leader of term _", "wins term _"],
        "leads term _",
    ),
    (&["leads", "lead", "is the leader", "is now the leader"], "leads"),
    (
        &[
            "asks for",
            "ask for",
            "asks _ for",
            "ask _ for",
            "is the first to ask",
            "has asked for votes",
        ],
        "is a candidate",
    ),
    (
        &["is a candidate", "becomes a candidate", "vote for themselves"],
        "is a candidate",
    ),
    (&["votes for _", "voted for _", "has voted for _"], "granted _"),
    (&["is down", "has crashed", "crashes"], "is down"),
    (&["is back", "has restarted", "have restarted"], "is up"),
    (&["is cut off"], "is isolated"),
    (&["was elected", "won"], "was elected"),
    (&["steps down", "follows"], "follows"),
    (&["is a learner"], "is a learner"),
    (&["is removed", "has been removed"], "is no member"),
    (&["has committed _", "has written _"], "has _"),
    (&["has _", "have _"], "logged _"),
    (&["lacks _", "is missing _"], "NOT logged _"),
    (&["is the leader and accepts a write"], "got request"),
];

fn is_server(word: &str) -> bool {
    matches!(word.as_bytes(), [b'S', b'1'..=b'9'])
}

/// The condition, if the words begin with the phrase. A `_` matches only a server, a number or a write.
fn match_phrase(words: &[&str], phrase: &str, condition: &str) -> Option<String> {
    let mut words = words.iter();
    let mut placeholder = "";
    for wanted in phrase.split(' ') {
        let word = *words.next()?;
        let is_value = !word.starts_with('C') && word.ends_with(|last: char| last.is_ascii_digit());
        if wanted == "_" && is_value {
            placeholder = word;
        } else if word != wanted {
            return None;
        }
    }
    Some(condition.replace('_', placeholder))
}

/// The conditions that the statements of a caption claim. Questions claim nothing.
fn claims_of(caption: &str) -> Vec<String> {
    let mut claims = Vec::new();
    for sentence in caption
        .split_inclusive(['.', ':', '!', '?'])
        .filter(|sentence| !sentence.ends_with('?'))
    {
        let words = sentence.split([' ', ',', '.', ':', '!']);
        let words: Vec<&str> = words
            .filter(|word| !["", "both", "still", "just", "which"].contains(word))
            .collect();
        for (index, server) in words.iter().enumerate().filter(|(_, word)| is_server(word)) {
            let rest = without_second_subject(&words[index + 1..]);
            for (phrases, condition) in PHRASES {
                let found = phrases.iter().find_map(|phrase| match_phrase(rest, phrase, condition));
                claims.extend(found.map(|claim| match claim.strip_prefix("NOT ") {
                    Some(claim) => format!("not {server} {claim}"),
                    None => format!("{server} {claim}"),
                }));
            }
        }
    }
    claims
}

/// Skips the "and S2" of "S1 and S2 ask". In "from S1, and S2 asks", the verb is singular, so it is not about S1.
fn without_second_subject<'a>(words: &'a [&'a str]) -> &'a [&'a str] {
    match words {
        ["and", other, verb, ..] if is_server(other) && !verb.ends_with('s') => &words[2..],
        _ => words,
    }
}

/// Plays a script with the claims of each caption right above it. Returns their number, and the failures.
fn play_with_claims(source: &str) -> (usize, Vec<String>) {
    let mut stops = Scenario::parse(source).unwrap().play().stops.into_iter();
    let mut script = String::new();
    let mut count = 0;
    let mut is_checked = false;
    let mut failures = Vec::new();
    for line in source.lines() {
        if line.starts_with("    say:") || line.starts_with("    ask:") {
            let claims = claims_of(&stops.next().unwrap().text.en);
            count += claims.len();
            if claims.is_empty() && !is_checked {
                failures.push(format!("nothing is expected at {line}"));
            }
            script.extend(claims.iter().map(|claim| format!("    expect {claim}\n")));
        }
        // A `when` or an `expect` covers the captions below it, until the next unindented line.
        is_checked = line.starts_with("when ") || line.contains("expect ") || is_checked && line.starts_with(' ');
        script.extend([line, "\n"]);
    }
    let play = Scenario::parse(&script).expect(&script).play();
    failures.extend(play.failures.iter().map(ToString::to_string));
    (count, failures)
}

#[test]
fn each_caption_is_true_at_its_moment() {
    let mut claims = 0;
    let mut wrong = Vec::new();
    // In the tour the reader acts between the captions.
    for example in all().filter(|example| example.name != "tour") {
        let (count, failures) = play_with_claims(example.source);
        claims += count;
        wrong.extend(failures.iter().map(|failure| format!("{}: {failure}", example.name)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(claims > 100, "only {claims} claims were understood");
}

#[test]
fn a_premature_caption_is_detected() {
    let early = "title: t\n\
        at 50 ms:\n\
        \x20   time out S1\n\
        \x20   time out S2\n\
        \x20   say: S1 and S2 both ask S3 for its vote.";
    let (_, failures) = play_with_claims(early);
    assert_eq!(failures.len(), 2, "neither server is a candidate yet");
}

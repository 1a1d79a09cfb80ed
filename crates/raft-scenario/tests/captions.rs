//! Each caption is true when playback pauses for it: its phrases are turned into script expectations.
//!
//! If a caption says "S1 crashes", it *claims* the condition "S1 is down". The test inserts `expect S1 is down` above
//! the caption and plays the script again. A caption without claims must follow a `when` or an `expect` of its own.

use raft_scenario::Scenario;
use raft_scenario::included::all;

/// Each row has phrases that can follow a server's name in a caption, and the condition that they claim. The word that
/// matches `_` is copied into the condition, and "NOT" negates it: "S1 lacks x=1" claims "not S1 logged x=1".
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

/// Words that are skipped, so that "S1 still leads" claims the same as "S1 leads".
const FILLERS: [&str; 4] = ["both", "still", "just", "which"];

/// Whether a word can match `_`: a server ("S2"), a number ("3") or a write ("x=1"), but not a client ("C1").
fn is_value(word: &str) -> bool {
    !word.starts_with('C') && word.ends_with(|last: char| last.is_ascii_digit())
}

fn is_server(word: &str) -> bool {
    matches!(word.as_bytes(), [b'S', b'1'..=b'9'])
}

/// If `words` begin with `phrase`, returns `condition` with its `_` filled in.
fn match_phrase(words: &[&str], phrase: &str, condition: &str) -> Option<String> {
    let mut words = words.iter();
    let mut placeholder = "";
    for wanted in phrase.split(' ') {
        let word = *words.next()?;
        if wanted == "_" && is_value(word) {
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
    for sentence in caption.split_inclusive(['.', ':', '!', '?']) {
        if sentence.ends_with('?') {
            continue;
        }
        let words: Vec<&str> = sentence
            .split([' ', ',', '.', ':', '!'])
            .filter(|word| !word.is_empty() && !FILLERS.contains(word))
            .collect();
        for (index, word) in words.iter().enumerate() {
            if is_server(word) {
                let predicate = without_second_subject(&words[index + 1..]);
                claims.extend(claims_about(word, predicate));
            }
        }
    }
    claims
}

/// The conditions claimed by the words after a server's name: at most one for each row of [`PHRASES`].
fn claims_about(server: &str, predicate: &[&str]) -> Vec<String> {
    let mut claims = Vec::new();
    for (phrases, condition) in PHRASES {
        let found = phrases
            .iter()
            .find_map(|phrase| match_phrase(predicate, phrase, condition));
        let Some(claim) = found else { continue };
        claims.push(match claim.strip_prefix("NOT ") {
            Some(negated) => format!("not {server} {negated}"),
            None => format!("{server} {claim}"),
        });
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

struct Outcome {
    claim_count: usize,
    /// The expectations that failed, and the captions that nothing checks.
    failures: Vec<String>,
}

/// Plays a script with the claims of each caption inserted as expectations right above it.
fn play_with_claims(source: &str) -> Outcome {
    // A caption can span several lines, so take the full texts from a first run, which stops once at each caption.
    let mut stops = Scenario::parse(source).unwrap().play().stops.into_iter();
    let mut script = String::new();
    let mut claim_count = 0;
    let mut step_has_condition = false;
    let mut failures = Vec::new();
    for line in source.lines() {
        if line.starts_with("    say:") || line.starts_with("    ask:") {
            let claims = claims_of(&stops.next().unwrap().text.en);
            claim_count += claims.len();
            if claims.is_empty() && !step_has_condition {
                failures.push(format!("nothing is expected at {line}"));
            }
            script.extend(claims.iter().map(|claim| format!("    expect {claim}\n")));
        }
        // A `when` or an `expect` covers the captions below it, until the next unindented line.
        if line.starts_with("when ") || line.contains("expect ") {
            step_has_condition = true;
        } else if !line.starts_with(' ') {
            step_has_condition = false;
        }
        script.extend([line, "\n"]);
    }

    let play = Scenario::parse(&script).expect(&script).play();
    failures.extend(play.failures.iter().map(ToString::to_string));
    Outcome { claim_count, failures }
}

#[test]
#[ignore = "slow"]
fn each_caption_is_true_at_its_moment() {
    let mut claims = 0;
    let mut wrong = Vec::new();
    // In the tour the reader acts between the captions.
    for example in all().filter(|example| example.name != "tour") {
        let Outcome { claim_count, failures } = play_with_claims(example.source);
        claims += claim_count;
        wrong.extend(failures.iter().map(|failure| format!("{}: {failure}", example.name)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    // The test would also pass if reworded captions no longer matched any phrase.
    assert!(claims > 100, "only {claims} claims were understood");
}

#[test]
fn a_premature_caption_is_detected() {
    let early = "title: t
at 50 ms:
    time out S1
    time out S2
    say: S1 and S2 both ask S3 for its vote.";
    let Outcome { failures, .. } = play_with_claims(early);
    assert_eq!(failures.len(), 2, "neither server is a candidate yet");
}

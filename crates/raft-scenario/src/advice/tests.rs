//! Checks that the parser accepts every wording that an error message suggests.
//!
//! A wording is a piece of script that a message quotes. Only fixed wordings are tested here. Those that are built from
//! the author's line are parsed by `repair` before it suggests them.

use std::fs;
use std::path::Path;

use playground_text::{Lang, Names};

use super::ADVICE;
use crate::parse::{Parser, lines};

/// The modules of `playground_text` that hold the messages for errors and failures.
const TOPICS: [&str; 4] = ["hints", "grammar", "mistakes", "failures"];

/// A wording can be just a part of a line, so it is tried in each of these templates. `_` stands for the wording.
const LINE_TEMPLATES: &[&str] = &[
    "_",
    "+_",
    "+_ ms",
    "zones: _",
    "log of S1: _",
    "may: _",
    "when _",
    "when c1 _",
    "when S1 _",
    "then: _",
    "then: set _",
    "then: cut _",
    "then: crash _",
    "then: drop _",
    "then: loss _",
    "then: latency _",
    "then: write _",
    "then: write x=1 by _",
    "image: _\nthen: say: One.\nthen: say: Two.",
    "then: say: The task.\n_",
];

/// Keywords that a text talks about, rather than suggests as they are.
#[rustfmt::skip]
const MENTIONS: &[&str] = &[
    "and", "or", "not", "never", "for", "of", "expect", "may", "patience", "in flight", "the next",
    "isolate", "cut", "stall", "takes", "fails", "stalls", "nobody", "violated", "seen", "entry",
    "log", "committed", "within", "when", "stop",
];

/// Sample values for a placeholder such as `{0}`. A wording must parse with at least one of them.
const SAMPLES: [&str; 4] = ["2", "S1", "5 ms", "election-safety"];

/// The wordings that a message suggests: whatever it quotes, except for `MENTIONS` and the author's own words.
fn suggested_wordings(message: &str) -> impl Iterator<Item = &str> {
    let quotations = message.split(['"', '“', '”']).skip(1).step_by(2);
    quotations.filter(|quotation| !is_placeholder(quotation) && !MENTIONS.contains(quotation))
}

/// Whether a quotation is a single placeholder, like `{0}`, and so only repeats what the author wrote.
fn is_placeholder(quotation: &str) -> bool {
    quotation.starts_with('{') && quotation.find('}') == Some(quotation.len() - 1)
}

fn fill_placeholders(wording: &str, sample: &str) -> String {
    wording
        .replace("{0}", sample)
        .replace("{0:name}", sample)
        .replace("{1}", sample)
}

/// Whether the wording parses in at least one of the `LINE_TEMPLATES`.
fn is_accepted(wording: &str) -> bool {
    LINE_TEMPLATES.iter().any(|template| {
        let text = template.replace('_', wording);
        Parser::parse_lines(&text, Names::default(), lines(&text)).is_ok()
    })
}

#[test]
#[ignore = "slow"]
fn every_suggested_wording_parses() {
    let mut count = 0;
    let mut refused = Vec::new();
    for lang in Lang::ALL {
        let catalog = playground_text::all(lang).filter(|(topic, ..)| TOPICS.contains(topic));
        let advice = ADVICE.iter().map(|(_, advice)| advice.text().text(lang));
        for text in catalog.map(|(.., text)| text).chain(advice) {
            for wording in suggested_wordings(&text) {
                count += 1;
                if !SAMPLES
                    .into_iter()
                    .any(|sample| is_accepted(&fill_placeholders(wording, sample)))
                {
                    refused.push(wording.to_owned());
                }
            }
        }
    }
    assert!(refused.is_empty(), "{refused:?}");

    // The test itself works: it finds the wordings, and it would notice an invalid one.
    assert!(count > 250, "{count}");
    assert!(!is_accepted("set heartbeat: to 75 ms"));
    assert!(!is_accepted("explode"));
}

/// `hints::write` and `hints::try_like` suggest whatever wording they are given. The test above checks the wordings in
/// `advice.rs`, and `repair.rs` checks its own at run time. A call from any other file would go unchecked.
#[test]
fn only_advice_and_repairs_pass_wordings_to_hints() {
    assert_no_unchecked_hints(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"));
}

/// Searches a source file, or all files below a directory, for calls to those two hints.
fn assert_no_unchecked_hints(path: &Path) {
    const EXEMPT_FILES: [&str; 3] = ["advice.rs", "advice/tests.rs", "repair.rs"];
    if path.is_dir() {
        for entry in fs::read_dir(path).unwrap() {
            assert_no_unchecked_hints(&entry.unwrap().path());
        }
    } else if !EXEMPT_FILES.iter().any(|file| path.ends_with(file)) {
        let source = fs::read_to_string(path).unwrap();
        let passes_wording = source.contains("hints::write(") || source.contains("hints::try_like(");
        assert!(!passes_wording, "{}", path.display());
    }
}

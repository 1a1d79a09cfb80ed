//! Checks that the parser accepts every wording that an error message suggests.
//!
//! A wording is a piece of script that a message quotes. Only fixed wordings are tested here. Those that are built from
//! the author's line are parsed by `repair` before it suggests them.

use std::fs;
use std::path::Path;

use playground_text::{Lang, ServerNames};

use super::ADVICE;
use crate::parse::{Parser, lines};

/// The topics of the catalog that errors and failures take their words from.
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
    "then: write x=_",
    "then: write x=1 by _",
    "then: say: The task.\n_",
];

/// Keywords that a text talks about, rather than suggests as they are.
#[rustfmt::skip]
const MENTIONS: &[&str] = &[
    "and", "or", "not", "never", "for", "of", "expect", "may", "patience", "in flight", "the next",
    "isolate", "cut", "stall", "takes", "fails", "stalls", "nobody", "violated", "seen", "entry",
    "log", "committed",
];

/// Sample values for a placeholder such as `{0}`. A wording must parse with at least one of them.
const SAMPLES: [&str; 4] = ["2", "S1", "5 ms", "election-safety"];

fn quotations(text: &str) -> impl Iterator<Item = &str> {
    text.split(['"', '“', '”']).skip(1).step_by(2)
}

fn is_accepted(wording: &str) -> bool {
    LINE_TEMPLATES.iter().any(|template| {
        let text = template.replace('_', wording);
        Parser::parse_lines(&text, ServerNames::default(), lines(&text)).is_ok()
    })
}

#[test]
fn every_suggested_wording_parses() {
    let mut count = 0;
    let mut refused = Vec::new();
    for lang in Lang::ALL {
        let catalog = playground_text::all(lang).filter(|(topic, ..)| TOPICS.contains(topic));
        let advice = ADVICE.iter().map(|(_, advice)| advice().text(lang));
        for text in catalog.map(|(.., text)| text).chain(advice) {
            // A quotation that is nothing but an argument repeats what the author wrote.
            let is_echo = |wording: &str| wording.starts_with('{') && wording.find('}') == Some(wording.len() - 1);
            for wording in quotations(&text).filter(|quote| !is_echo(quote) && !MENTIONS.contains(quote)) {
                let filled = |sample| {
                    ["{0}", "{0:name}", "{1}"]
                        .iter()
                        .fold(wording.to_owned(), |text, arg| text.replace(arg, sample))
                };
                count += 1;
                if !SAMPLES.into_iter().any(|sample| is_accepted(&filled(sample))) {
                    refused.push(wording.to_owned());
                }
            }
        }
    }
    assert!(refused.is_empty(), "{refused:?}");

    // The test itself works: it finds the wordings, and it would notice an invalid one.
    assert!(count > 250, "{count}");
    assert!(!is_accepted("set heartbeat: to 75 ms"));
}

/// A wording that any other file passed to a hint would escape both the test above and the check in `repair`.
#[test]
fn only_advice_and_repairs_pass_wordings_to_hints() {
    fn check(path: &Path) {
        if path.is_dir() {
            let files = fs::read_dir(path).unwrap();
            files.for_each(|file| check(&file.unwrap().path()));
        } else if !["advice.rs", "advice/tests.rs", "repair.rs"]
            .iter()
            .any(|file| path.ends_with(file))
        {
            let source = fs::read_to_string(path).unwrap();
            let passes_wording = source.contains("hints::write(") || source.contains("hints::try_like(");
            assert!(!passes_wording, "{}", path.display());
        }
    }
    check(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"));
}

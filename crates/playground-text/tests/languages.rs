//! Checks the user interface's texts in English and Chinese, and that a translator can add a language as a folder.
//!
//! Each text has a topic and a name, as in `story.elected`, and a template with placeholders, as in `{0:name} crashed`.
//! The build writes one *table* per language, which has one template per line.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use playground_text::{Lang, all, names, table};

/// Latin words allowed in Chinese texts: names, units, and anything the user types.
const LATIN_IN_CHINESE: &[&str] = &[
    // Raft terms, file formats, units and keys.
    "AppendEntries",
    "CSV",
    "Ctrl",
    "Space",
    "solution",
    "HTML",
    "JSON",
    "MB",
    "iframe",
    "trace",
    "PNG",
    "GIF",
    "KB",
    "Markdown",
    "WebAssembly",
    "README",
    "SVG",
    "Raft",
    "Leader",
    "Follower",
    "Learner",
    "Candidate",
    "PreCandidate",
    "ReadIndex",
    "PreVote",
    "CheckQuorum",
    "S",
    "s",
    "ms",
    "Tab",
    "Page",
    "Down",
    "Up",
    // Values of the `show` attribute.
    "ring",
    "logs",
    "sequence",
    "guide",
    "headline",
    "rules",
    "guarantees",
    "time",
    "controls",
    "all",
    // The npm package's command and its files.
    "raft",
    "playground",
    "render",
    "copy",
    "check",
    "width",
    "NAME",
    "svg",
    "gif",
    "png",
    "sharp",
    "Debian",
    "Ubuntu",
    "js",
    "node",
    "modules",
    "CORS",
    // Values of URL options.
    "on",
    "off",
    "one",
    "vote",
    "per",
    "term",
    // Example keys, a server's variables, and "no-op".
    "x",
    "y",
    "match",
    "next",
    "commitIndex",
    "lastApplied",
    "matchIndex",
    "nextIndex",
    "no",
    "op",
    // Keyboard keys.
    "Enter",
    "Esc",
    // Themes and languages.
    "auto",
    "light",
    "dark",
    "en",
    "zh",
    // Document formats.
    "UTF",
    "BOM",
    "PDF",
    "RTF",
    "Word",
    // Raft's author.
    "Diego",
    "Ongaro",
];

/// The texts whose Chinese version can contain any English word.
const UNTRANSLATED_TEXTS: &[&str] = &[
    "other_language",
    "switch_language",
    "tutorial_address",
    "comparison",
    "comparison_address",
    "limits_address",
];

/// The topics that quote scenarios, whose keywords are English in every language.
const QUOTING_TOPICS: &[&str] = &[
    "mistakes",
    "grammar",
    "hints",
    "failures",
    "situations",
    "cheat_sheet",
    "render",
];

/// Each text of a language with its name.
fn texts(lang: Lang) -> Vec<(&'static str, String)> {
    all(lang).map(|(_, name, text)| (name, text)).collect()
}

/// The words that a template can display. `{0}` is dropped, and `{0|entry|entries}` leaves `entry|entries`.
fn displayed_words(template: &str) -> String {
    let mut words = String::new();
    let mut rest = template;
    while let Some((before, after_brace)) = rest.split_once('{')
        && let Some((arg, after)) = after_brace.split_once('}')
    {
        words = words + before + " ";
        if let Some((_, choice)) = arg.split_once('|') {
            words += choice;
        }
        rest = after;
    }
    words + rest
}

/// Replaces everything in “quotation marks” with a space.
fn without_quotations(text: &str) -> String {
    // The pieces alternate between outside and inside the marks.
    let outside: Vec<&str> = text.split(['“', '”']).step_by(2).collect();
    outside.join(" ")
}

/// Whether a character is in the CJK blocks or is a full-width form.
fn is_chinese(letter: char) -> bool {
    matches!(letter, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}')
}

#[test]
fn each_text_has_its_own_line() {
    for lang in [Lang::En, Lang::Zh] {
        assert_eq!(table(lang).lines().count(), names().count(), "{lang:?}");
    }
}

#[test]
fn no_chinese_is_left_in_english() {
    for (name, text) in texts(Lang::En) {
        // The language button is labelled in the other language.
        let is_allowed = ["other_language", "switch_language"].contains(&name);
        assert!(is_allowed || !text.contains(is_chinese), "{name}: {text}");
    }
}

#[test]
fn no_english_is_left_in_chinese() {
    let allowed: BTreeSet<&str> = LATIN_IN_CHINESE.iter().copied().collect();
    for (topic, name, text) in all(Lang::Zh) {
        let is_script_line = topic == "cheat_sheet" && name.ends_with("_line");
        if is_script_line || UNTRANSLATED_TEXTS.contains(&name) {
            continue;
        }
        let mut words = displayed_words(&text);
        if QUOTING_TOPICS.contains(&topic) {
            words = without_quotations(&words);
        }
        for word in words.split(|letter: char| !letter.is_ascii_alphabetic()) {
            let is_at_most_one_letter = word.len() <= 1;
            assert!(
                is_at_most_one_letter || allowed.contains(word),
                "{name}: {word} in {text}"
            );
        }
    }
}

#[test]
fn chinese_has_chinese_punctuation() {
    for (name, text) in texts(Lang::Zh) {
        let letters: Vec<char> = displayed_words(&text).chars().collect();
        for pair in letters.windows(2) {
            let has_ascii_punctuation = is_chinese(pair[0]) && matches!(pair[1], ',' | ';' | '?' | '!' | '(');
            assert!(!has_ascii_punctuation, "{name}: {text}");
        }
    }
}

#[test]
fn no_space_follows_chinese_punctuation() {
    for (name, text) in texts(Lang::Zh) {
        // Texts with placeholders are not checked.
        if text.contains('{') {
            continue;
        }
        for mark in ['，', '。', '；', '：', '、', '！', '？'] {
            assert!(!text.contains(&format!("{mark} ")), "{name}: {text}");
        }
    }
}

/// Generates the tables as the page's build does, with a German `texts.txt`. Returns the Chinese and German tables.
fn build_with_german(texts: &str) -> Result<[String; 2], String> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("german");
    fs::create_dir_all(folder.join("languages/de")).unwrap();
    fs::write(folder.join("languages/de/texts.txt"), texts).unwrap();
    let output = Command::new(env!("CARGO"))
        .args(["run", "--offline", "--example", "text-tables"])
        .arg(&folder)
        .env("PLAYGROUND_LANGUAGES", folder.join("languages"))
        .env("CARGO_TARGET_DIR", folder.join("target"))
        .env("CARGO_PROFILE_DEV_OPT_LEVEL", "0")
        .output()
        .unwrap();
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into());
    }
    Ok(["texts.zh.txt", "texts.de.txt"].map(|name| fs::read_to_string(folder.join(name)).unwrap()))
}

#[test]
#[ignore = "slow"]
fn added_languages_fall_back_to_english_when_built_with_cargo() {
    let [chinese, german] =
        build_with_german("language.name = Deutsch\nstory.elected = {server:name} führt in Term {term}").unwrap();
    assert!(german.contains("\n{0:name} führt in Term {1}\n"), "a translated text");
    assert!(german.contains("\n{0:name} crashed\n"), "an untranslated text");
    // Each table names the next language: Chinese leads to German, and German back to English.
    assert!(
        chinese.contains("\nDeutsch\n") && german.contains("\nEnglish\n"),
        "the language button cycles through all languages"
    );

    // A mistake in a translation fails the build, and the error names its line. These builds share the
    // folder of the one above, so they cannot run in parallel as a test of their own.
    for (texts, expected) in [
        (
            "\nstory.elected = {server:name}",
            "de/texts.txt:2: story.elected leaves out an argument",
        ),
        (
            "story.chosen = gewählt",
            "de/texts.txt:1: story.chosen is not the name of a text",
        ),
        ("Deutsch", "de/texts.txt:1: expected `name = words`"),
    ] {
        let error = build_with_german(texts).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

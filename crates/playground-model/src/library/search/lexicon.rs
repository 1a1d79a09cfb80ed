//! Splits texts into search terms: stems words, and maps synonyms in any language to one term.
//!
//! A *term* here is the unit that the search matches, not a Raft term. A text is converted in three steps:
//!
//! 1. [`words`] splits it: "Masters crashed" becomes `masters`, `crashed`.
//! 2. [`stem`] strips the endings: `master`, `crash`.
//! 3. [`Lexicon::terms`] looks up the synonyms. Given the line `leader, master, primary`, it yields `leader`, `crash`.
//!
//! Chinese has no spaces, so each character counts as a word, and a Chinese word is looked up as a phrase. Characters
//! that are in no known phrase are indexed as bigrams (overlapping pairs).

use std::collections::HashMap;
use std::rc::Rc;

// The prefixes of the special lines in the table of synonyms.
/// Stop words, which yield no term.
const IGNORED_LINE: &str = "ignored:";
/// Words about subjects other than Raft.
const OFF_TOPIC_LINE: &str = "elsewhere:";
/// Words that the speller must not correct.
const VALID_LINE: &str = "valid:";
/// The term for all off-topic words.
pub(super) const OFF_TOPIC: &str = "elsewhere";

#[derive(Clone, Debug, Default)]
pub(super) struct Lexicon {
    /// The known phrases, grouped by their first word.
    phrases: HashMap<Rc<str>, Vec<Phrase>>,
}

/// A phrase, as stemmed words, and the terms that it stands for. A stop word has no terms.
#[derive(Clone, Debug)]
struct Phrase {
    words: Vec<Rc<str>>,
    terms: Vec<Rc<str>>,
}

impl Lexicon {
    /// Reads a table of synonyms. Each line lists the words for one meaning, separated by commas, and its first word
    /// becomes the term. A word can have several meanings.
    pub(super) fn new(synonyms: &str) -> Lexicon {
        let mut lexicon = Lexicon::default();
        for line in synonyms.lines() {
            if line.starts_with('#') || line.starts_with(VALID_LINE) {
                continue;
            }
            let (entries, term) = if let Some(entries) = line.strip_prefix(IGNORED_LINE) {
                (entries, None)
            } else if let Some(entries) = line.strip_prefix(OFF_TOPIC_LINE) {
                (entries, Some(Rc::from(OFF_TOPIC)))
            } else {
                (line, line.split(',').next().map(Rc::from))
            };
            for entry in entries.split(',') {
                lexicon.add(stems(entry), term.clone());
            }
        }
        lexicon
    }

    /// Records that a phrase stands for `term`, in addition to any terms that it has already. `None` adds a stop word.
    fn add(&mut self, words: Vec<Rc<str>>, term: Option<Rc<str>>) {
        let Some(first) = words.first() else { return };
        let phrases = self.phrases.entry(first.clone()).or_default();
        match phrases.iter_mut().find(|phrase| phrase.words == words) {
            Some(phrase) => {
                if let Some(term) = term
                    && !phrase.terms.contains(&term)
                {
                    phrase.terms.push(term);
                }
            }
            None => phrases.push(Phrase {
                words,
                terms: term.into_iter().collect(),
            }),
        }
    }

    /// Converts [`stems`] into terms, in order, greedily matching the longest known phrase. Unknown words become their
    /// own terms, and unknown Chinese text is split into bigrams.
    pub(super) fn terms(&self, words: &[Rc<str>]) -> Vec<Rc<str>> {
        let mut terms = Vec::new();
        let mut unknown_chinese: Vec<&str> = Vec::new();
        let mut rest = words;
        while let Some(word) = rest.first() {
            let known = self.longest_phrase_at_start(rest);
            if known.is_none() && word.starts_with(is_chinese) {
                unknown_chinese.push(word);
            } else {
                // This word ends the current run of unknown Chinese characters, if there is one.
                terms.extend(bigrams(&std::mem::take(&mut unknown_chinese)));
                match known {
                    Some(phrase) => terms.extend(phrase.terms.iter().cloned()),
                    None => terms.push(word.clone()),
                }
            }
            let consumed = known.map_or(1, |phrase| phrase.words.len());
            rest = &rest[consumed..];
        }
        terms.extend(bigrams(&unknown_chinese));
        terms
    }

    fn longest_phrase_at_start(&self, words: &[Rc<str>]) -> Option<&Phrase> {
        let candidates = self.phrases.get(words.first()?)?;
        candidates
            .iter()
            .filter(|phrase| words.starts_with(&phrase.words))
            .max_by_key(|phrase| phrase.words.len())
    }
}

/// The lines of a table of synonyms that are about Raft.
pub(super) fn topical_lines(synonyms: &str) -> impl Iterator<Item = &str> {
    let is_topical = |line: &&str| {
        !["#", IGNORED_LINE, OFF_TOPIC_LINE, VALID_LINE]
            .iter()
            .any(|prefix| line.starts_with(prefix))
    };
    synonyms.lines().filter(is_topical)
}

/// The bigrams of a run of characters, or the character itself if there is only one.
fn bigrams(letters: &[&str]) -> Vec<Rc<str>> {
    match letters {
        [one] => vec![Rc::from(*one)],
        _ => letters.windows(2).map(|pair| pair.concat().into()).collect(),
    }
}

/// The [`words`] of a text without their endings.
pub(super) fn stems(text: &str) -> Vec<Rc<str>> {
    words(text).iter().map(|word| stem(word)).collect()
}

/// Splits a text into lowercase words and single Chinese characters.
pub(super) fn words(text: &str) -> Vec<Rc<str>> {
    let mut words = Vec::new();
    let folded = text.to_lowercase().replace(['\'', '’'], "");
    for word in folded.split(|letter: char| !letter.is_alphanumeric()) {
        let mut rest = word;
        while let Some(letter) = rest.chars().next() {
            let end = if is_chinese(letter) {
                letter.len_utf8()
            } else {
                rest.find(is_chinese).unwrap_or(rest.len())
            };
            let (word, after) = rest.split_at(end);
            words.push(word.into());
            rest = after;
        }
    }
    words
}

pub(super) fn is_chinese(letter: char) -> bool {
    ('\u{3400}'..='\u{9fff}').contains(&letter)
}

/// Strips a word's ending. "Voted", "voting" and "votes" share a stem, as do "reject" and "rejection". "Follow" and
/// "follower" do not, although a general English stemmer would merge them.
pub(super) fn stem(word: &str) -> Rc<str> {
    /// Each ending, its replacement, and how many letters must come before it. The first match applies, so the rule
    /// for "ss" keeps words like "process" from being treated as plurals.
    const ENDINGS: [(&str, &str, usize); 15] = [
        ("ies", "y", 2),
        ("ied", "y", 2),
        ("tions", "t", 4),
        ("tion", "t", 4),
        ("ments", "", 5),
        ("ment", "", 5),
        ("ely", "", 3),
        ("ly", "", 5),
        ("ings", "", 3),
        ("ing", "", 3),
        ("ed", "", 3),
        ("es", "", 3),
        ("ss", "ss", 0),
        ("s", "", 3),
        ("e", "", 3),
    ];
    if !word.is_ascii() {
        return word.into();
    }
    let shortened = ENDINGS.iter().find_map(|(ending, replacement, letters_min)| {
        let start = word.strip_suffix(ending).filter(|start| start.len() >= *letters_min)?;
        Some(format!("{start}{replacement}"))
    });
    let mut stem = shortened.unwrap_or_else(|| word.to_owned());
    // Drop a doubled final letter, so that "committed" matches "commit". Stems under four letters are kept.
    if matches!(stem.as_bytes(), [_, _, .., a, b] if a == b && a.is_ascii_alphabetic()) {
        stem.pop();
    }
    stem.into()
}

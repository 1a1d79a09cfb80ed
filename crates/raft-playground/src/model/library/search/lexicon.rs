//! Splits texts into search terms: stems words, and maps synonyms in any language to one term.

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
    /// Maps each known phrase, by its first word, to zero or more terms.
    meanings: HashMap<Rc<str>, Vec<Meaning>>,
}

/// A phrase, as stemmed words, and the terms that it stands for.
#[derive(Clone, Debug)]
struct Meaning {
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

    fn add(&mut self, words: Vec<Rc<str>>, term: Option<Rc<str>>) {
        let Some(first) = words.first() else { return };
        let meanings = self.meanings.entry(first.clone()).or_default();
        match meanings.iter_mut().find(|meaning| meaning.words == words) {
            Some(meaning) => meaning.terms.extend(term.filter(|term| !meaning.terms.contains(term))),
            None => meanings.push(Meaning {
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
                terms.extend(bigrams(&std::mem::take(&mut unknown_chinese)));
                match known {
                    Some(meaning) => terms.extend(meaning.terms.iter().cloned()),
                    None => terms.push(word.clone()),
                }
            }
            rest = &rest[known.map_or(1, |meaning| meaning.words.len())..];
        }
        terms.extend(bigrams(&unknown_chinese));
        terms
    }

    fn longest_phrase_at_start(&self, words: &[Rc<str>]) -> Option<&Meaning> {
        let candidates = self.meanings.get(words.first()?)?;
        candidates
            .iter()
            .filter(|meaning| words.starts_with(&meaning.words))
            .max_by_key(|meaning| meaning.words.len())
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
    /// Each ending, its replacement, and how many letters must come before it.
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
    // Drop a doubled final letter, so that "committed" matches "commit".
    if matches!(stem.as_bytes(), [_, _, .., a, b] if a == b && a.is_ascii_alphabetic()) {
        stem.pop();
    }
    stem.into()
}

//! Splits texts into search terms: stems words, and maps synonyms in any language to one term.

use crate::collect::Collect;
use std::collections::{BTreeSet, HashMap};
use std::ops::Bound::{Included, Unbounded};
use std::rc::Rc;

/// The prefix of a line of stop words.
const IGNORED: &str = "ignored:";
/// The prefix of a line of off-topic words.
const OFF_TOPIC_LINE: &str = "elsewhere:";
/// The term for all off-topic words.
pub(super) const OFF_TOPIC: &str = "elsewhere";

#[derive(Clone, Debug, Default)]
pub(super) struct Lexicon {
    /// Maps each known phrase, by its first word, to zero or more terms.
    meanings: HashMap<Rc<str>, Vec<Meaning>>,
    /// All English words, to recognise unfinished and misspelt ones.
    words: BTreeSet<Rc<str>>,
}

#[derive(Clone, Debug)]
struct Meaning {
    words: Vec<Rc<str>>,
    terms: Vec<Rc<str>>,
}

impl Lexicon {
    /// Reads a table of synonyms: a line for each meaning, with commas between the words for it. The first one becomes the
    /// term. A word can have several meanings.
    pub(super) fn new(synonyms: &str) -> Lexicon {
        let mut lexicon = Lexicon::default();
        for line in synonyms.lines().filter(|line| !line.starts_with('#')) {
            let (line, is_ignored) = line.strip_prefix(IGNORED).map_or((line, false), |rest| (rest, true));
            let (line, mut term): (&str, Option<Rc<str>>) = match line.strip_prefix(OFF_TOPIC_LINE) {
                Some(rest) => (rest, Some(Rc::from(OFF_TOPIC))),
                None => (line, None),
            };
            for entry in line.split(',') {
                let words = words(entry);
                let Some(first) = words.first().cloned() else { continue };
                let term = term.get_or_insert_with(|| Rc::from(entry.trim()));
                let terms = (!is_ignored).then(|| term.clone());
                lexicon
                    .words
                    .extend(words.iter().filter(|word| is_latin(word)).cloned());
                let meanings = lexicon.meanings.entry(first).or_default();
                match meanings.iter_mut().find(|meaning| meaning.words == words) {
                    Some(meaning) => meaning.terms.extend(terms),
                    None => meanings.push(Meaning {
                        words,
                        terms: terms.into_iter().collect_vec(),
                    }),
                }
            }
        }
        lexicon
    }

    /// The terms of a text that is being indexed.
    pub(super) fn terms(&mut self, text: &str) -> Vec<Rc<str>> {
        let words = words(text);
        self.words.extend(words.iter().filter(|word| is_latin(word)).cloned());
        let mut terms = self.terms_of_words(&words);
        terms.retain(|term| &**term != OFF_TOPIC);
        terms
    }

    /// The terms of a query, which may be misspelt and may end in an unfinished word.
    pub(super) fn terms_of_query(&self, query: &str) -> Vec<Rc<str>> {
        self.terms_of_words(&self.words_of_query(query))
    }

    /// The query's words, completed and spell-corrected.
    pub(super) fn words_of_query(&self, query: &str) -> Vec<Rc<str>> {
        let mut words = words(query);
        let begun = query.rsplit(|letter| !char::is_ascii_alphanumeric(&letter)).next();
        let begun = begun.filter(|begun| begun.len() > 2).map(str::to_ascii_lowercase);
        let last = words.len().saturating_sub(1);
        for (index, word) in words.iter_mut().enumerate() {
            if !is_latin(word) || self.words.contains(word) {
                continue;
            }
            let begun = begun.as_deref().filter(|_| index == last);
            let complete = begun.and_then(|begun| {
                let next = self.words.range::<str, _>((Included(begun), Unbounded)).next();
                next.filter(|known| known.starts_with(begun))
            });
            let right = || {
                self.words
                    .iter()
                    .find(|known| word.len() > 4 && is_one_edit(word, known))
            };
            if let Some(known) = complete.or_else(right) {
                *word = known.clone();
            }
        }
        words
    }

    /// Greedily matches the longest known phrase. Unknown words become their own terms; unknown Chinese text is split
    /// into bigrams.
    fn terms_of_words(&self, words: &[Rc<str>]) -> Vec<Rc<str>> {
        let mut terms = Vec::new();
        let mut unknown: Vec<&str> = Vec::new();
        let mut rest = words;
        while let Some(word) = rest.first() {
            let known = self.meanings.get(word).into_iter().flatten();
            let known = known.filter(|meaning| rest.starts_with(&meaning.words));
            let known = known.max_by_key(|meaning| meaning.words.len());
            if known.is_none() && !is_latin(word) {
                unknown.push(word);
            } else {
                terms.extend(pairs(&std::mem::take(&mut unknown)));
                match known {
                    Some(meaning) => terms.extend(meaning.terms.iter().cloned()),
                    None => terms.push(word.clone()),
                }
            }
            rest = &rest[known.map_or(1, |meaning| meaning.words.len())..];
        }
        terms.extend(pairs(&unknown));
        terms
    }
}

/// The bigrams of a run of characters, or the character itself if there is only one.
fn pairs(letters: &[&str]) -> Vec<Rc<str>> {
    match letters {
        [one] => vec![Rc::from(*one)],
        _ => letters.windows(2).map(|pair| pair.concat().into()).collect_vec(),
    }
}

/// English words without their endings, and single Chinese characters.
pub(super) fn words(text: &str) -> Vec<Rc<str>> {
    let mut words = Vec::new();
    let folded = fold_case(text).replace(['\'', '’'], "");
    for word in folded.split(|letter: char| !letter.is_alphanumeric()) {
        let mut rest = word;
        while let Some(letter) = rest.chars().next() {
            let end = match is_chinese(letter) {
                true => letter.len_utf8(),
                false => rest.find(is_chinese).unwrap_or(rest.len()),
            };
            let (word, after) = rest.split_at(end);
            words.push(stem(word).into());
            rest = after;
        }
    }
    words
}

/// English becomes lowercase, like the endings that [`stem`] knows. Other alphabets only need to be uniform, and a page
/// that uses them has Unicode's uppercase tables anyway.
fn fold_case(text: &str) -> String {
    playground_text::uppercase(text).to_ascii_lowercase()
}

fn is_chinese(letter: char) -> bool {
    ('\u{3400}'..='\u{9fff}').contains(&letter)
}

fn is_latin(word: &str) -> bool {
    word.is_ascii()
}

/// "leaders" and "leader", "voted", "voting" and "votes" are the same word.
fn stem(word: &str) -> &str {
    if !word.is_ascii() {
        return word;
    }
    let endings = ["ings", "ing", "ed", "es", "s", "e"];
    let mut endings = endings.iter().filter_map(|ending| word.strip_suffix(ending));
    let shorter = endings.find(|stem| stem.len() > 2).unwrap_or(word);
    // "committed" and "commit".
    let letters = shorter.as_bytes();
    match letters {
        [.., a, b] if a == b && letters.len() > 4 && shorter.len() < word.len() => &shorter[..shorter.len() - 1],
        _ => shorter,
    }
}

/// Whether two words differ by one insertion, deletion, substitution or transposition.
fn is_one_edit(one: &str, other: &str) -> bool {
    let (one, other) = (one.as_bytes(), other.as_bytes());
    let same = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    let (one, other) = (&one[same..], &other[same..]);
    match (one, other) {
        ([_, a @ ..], [_, b @ ..]) if a == b => true,
        ([_, a @ ..], b) | (b, [_, a @ ..]) if a == b => true,
        ([a, b, rest @ ..], [c, d, tail @ ..]) => (a, b, rest) == (d, c, tail),
        _ => false,
    }
}

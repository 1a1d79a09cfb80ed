//! Completes the word that is being typed and corrects typing errors, but leaves valid words alone.
//!
//! A word is valid if an example or the table of synonyms has it. The table's `valid:` line stands in for a dictionary:
//! it lists the other English words that would be mistaken for one of Raft's.

use std::collections::HashSet;
use std::rc::Rc;

use super::lexicon::{self, stem};

/// Shorter prefixes are too ambiguous to complete.
const COMPLETED_LETTERS_MIN: usize = 3;
/// Most shorter words are one letter away from another word.
const CORRECTED_LETTERS_MIN: usize = 5;

#[derive(Clone, Debug, Default)]
pub(super) struct Speller {
    /// The stems of all valid words.
    valid: HashSet<Rc<str>>,
    /// The words that a query's word can be completed or corrected to, in order of preference.
    targets: Vec<Rc<str>>,
}

impl Speller {
    pub(super) fn new(synonyms: &str) -> Speller {
        let mut speller = Speller::default();
        speller.add_valid_stems(&lexicon::stems(synonyms));
        lexicon::topical_lines(synonyms).for_each(|line| speller.add_suggestions(line));
        speller
    }

    pub(super) fn add_valid_stems(&mut self, stems: &[Rc<str>]) {
        self.valid.extend(stems.iter().cloned());
    }

    /// Adds this text's words as possible completions and corrections.
    pub(super) fn add_suggestions(&mut self, text: &str) {
        let words = lexicon::words(text).into_iter();
        self.targets.extend(words.filter(|word| word.is_ascii()));
    }

    /// The stems of a query's words, completed and corrected.
    pub(super) fn stems(&self, query: &str) -> Vec<Rc<str>> {
        let words = lexicon::words(query);
        let is_typing = query.ends_with(|letter: char| letter.is_ascii_alphabetic());
        let mut stems = Vec::new();
        for (index, word) in words.iter().enumerate() {
            let is_unfinished = is_typing && index + 1 == words.len();
            stems.push(stem(self.replacement(word, is_unfinished).unwrap_or(word)));
        }
        stems
    }

    /// The completion of an unknown word, or else its correction. `None` leaves the word as it was typed.
    fn replacement(&self, word: &str, is_unfinished: bool) -> Option<&Rc<str>> {
        let typed = stem(word);
        if !word.is_ascii() || self.valid.contains(&typed) {
            return None;
        }
        let completes =
            |target: &&Rc<str>| is_unfinished && word.len() >= COMPLETED_LETTERS_MIN && target.starts_with(word);
        // People rarely get the first letter wrong.
        let corrects = |target: &&Rc<str>| {
            word.len() >= CORRECTED_LETTERS_MIN
                && target.len() > CORRECTED_LETTERS_MIN
                && target.starts_with(&word[..1])
                && (is_one_edit(word, target) || word.strip_suffix('s').is_some_and(|word| is_one_edit(word, target)))
        };
        let targets = || self.targets.iter();
        targets().find(completes).or_else(|| targets().find(corrects))
    }
}

/// Whether two words differ by one insertion, deletion, substitution or transposition.
fn is_one_edit(one: &str, other: &str) -> bool {
    strsim::osa_distance(one, other) == 1
}

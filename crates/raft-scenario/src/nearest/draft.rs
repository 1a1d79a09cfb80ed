//! Builds and scores the candidates in the beam search for "did you mean" suggestions.
//!
//! The parser has refused a *clause*, a part of a line like "crsh S1". The search looks for a valid wording that keeps
//! as many of the author's words as possible, in the same order, and adds few others.
//!
//! A [`Draft`] grows one phrase at a time, from the phrases that the grammar offers and the author's own values. Each
//! of the author's [`Words`] can be used once, and adds its worth to the score. Respelling, reordering and adding words
//! cost penalties. A draft can therefore gain at most the worth of the unused words, which lets the search drop it
//! early.
//!
//! For "crsh S1", the draft "crash S1" scores 21: it uses two words worth 12 each, and pays 3 for respelling one. The
//! draft "pause S1" scores 6: it uses one word, and pays 5 for adding "pause" and 1 for skipping "crsh".
//!
//! The *offers* are the phrases that the grammar accepts after a draft, the same ones that the editor would complete.

use std::cmp::Ordering;
use std::collections::HashMap;

use playground_text::ServerNames;

use crate::line::Offer;
use crate::spelling::{in_ascii, is_keyword, resembles};

/// The score for keeping one of the author's words.
const WORD_SCORE: i32 = 12;
/// The score for keeping one of the [`FILLERS`].
const FILLER_SCORE: i32 = 4;

/// A keyword replaces a word that only resembles it.
const RESPELLED_PENALTY: i32 = 3;
/// A phrase is not the grammar's preferred wording.
const SYNONYM_PENALTY: i32 = 1;
/// The draft jumps ahead in the author's words.
const SKIPPED_PENALTY: i32 = 1;
/// The draft jumps back in the author's words.
const MOVED_BACK_PENALTY: i32 = 2;
/// A keyword stands for none of the author's words.
const ADDED_PENALTY: i32 = 5;
const ADDED_FILLER_PENALTY: i32 = 2;
/// How much worse than the best suggestion another can be.
const MARGIN: i32 = 3;
/// The most that a draft can lose to penalties.
const PENALTY_MAX: i32 = 18;

/// Longer clauses get no rewordings. Must not exceed the number of bits in `Draft::used`.
const WORDS_MAX: usize = 16;
/// Words and signs that carry little meaning.
#[rustfmt::skip]
const FILLERS: &[&str] = &[
    "a", "an", "the", "its", "is", "was", "has", "does", "of", "to", "from", "by", "on", "in", "at", "for", "with",
    "and", "that", "as", ":", ",", "|",
];
const NEGATIONS: &[&str] = &[
    "not", "no", "never", "nobody", "nothing", "cannot", "lacks", "neither", "none", "except",
];
/// Phrases that a draft only contains if the author wrote them, because adding one could change the meaning.
const NEVER_ADDED: &[&str] = &["or", "that", "still", "zone", "in zone", "at", "us"];
/// Signs and sample values that the parser accepts but never offers as completions.
const UNOFFERED_TOKENS: [&str; 5] = [":", "1", "x=1", "%", "|"];

/// The beginning of a new wording.
#[derive(Clone, Default)]
pub(super) struct Draft {
    pub(super) text: String,
    pub(super) score: i32,
    /// The sum of the penalties, which `score` already accounts for.
    penalty: i32,
    /// One bit for each of the author's words that the draft has used.
    used: u32,
    /// The position after the word that was used last.
    next: usize,
    /// How many [`NEGATIONS`] the draft has. A suggestion must have as many as the clause.
    negations: usize,
    /// Whether the last phrase has none of the author's words.
    ends_with_addition: bool,
    /// How many words the draft has added, apart from fillers.
    new_words: u8,
    new_fillers: u8,
    /// How many of the author's words the draft has replaced with similar ones.
    respelled_words: u8,
}

/// The words of a refused clause.
pub(super) struct Words {
    words: Vec<Word>,
    names: ServerNames,
    /// A cache of the author's words that each keyword can stand for.
    matches: HashMap<&'static str, Vec<Match>>,
}

/// One of the author's words, and the cost of writing a keyword in its place.
struct Match {
    position: usize,
    penalty: i32,
}

struct Word {
    text: String,
    worth: i32,
}

impl Words {
    /// Splits a clause into words and signs, expanding "n't" and "3-5" and dropping brackets. `None` if there are too
    /// many.
    pub(super) fn of(clause: &str, names: ServerNames) -> Option<Words> {
        let mut text = in_ascii(clause)
            .replace('’', "'")
            .replace("n't", " not")
            .replace("'s ", " ");
        text = text.replace(['(', ')', '[', ']', '{', '}'], " ");
        for sign in [":", ",", "|", "%"] {
            text = text.replace(sign, &format!(" {sign} "));
        }
        let mut words = Vec::new();
        for word in text.trim_end_matches('.').split_whitespace() {
            match word.split_once('-') {
                Some((first, last)) if first.parse::<u64>().is_ok() && last.parse::<u64>().is_ok() => {
                    words.extend([first, "to", last].map(Word::new));
                }
                _ => words.push(Word::new(word)),
            }
        }
        (words.len() <= WORDS_MAX).then(|| Words {
            words,
            names,
            matches: HashMap::new(),
        })
    }

    /// How many of the words, apart from fillers, occur in `text` in some form.
    pub(super) fn count_shared(&self, text: &str) -> usize {
        let occurs = |word: &Word| {
            text.split([' ', ',', ':', ';'])
                .any(|other| word.penalty_for(other).is_some())
        };
        self.words
            .iter()
            .filter(|word| word.is_significant() && occurs(word))
            .count()
    }

    /// Continues a draft with each of the author's values and each phrase that the grammar offers.
    pub(super) fn continuations(&mut self, draft: &Draft, offers: &[(&'static str, Offer)]) -> Vec<Draft> {
        let mut drafts = self.with_own_words(draft, offers);
        drafts.extend(self.with_offered_phrases(draft, offers));
        drafts
    }

    /// Continues a draft with each unused word that could be a value, a key or a zone.
    fn with_own_words(&self, draft: &Draft, offers: &[(&'static str, Offer)]) -> Vec<Draft> {
        let mut drafts = Vec::new();
        for (position, word) in self.unused(draft) {
            // Keys and zones have arbitrary names, so any stray word would parse as one. A plain word is therefore only
            // copied to where the author put it. Values like "S1" or "x=1" and single letters can move anywhere.
            let is_in_place = position == draft.next
                && !draft.ends_with_addition
                && offers.iter().all(|(phrase, _)| !is_keyword(&word.text, phrase));
            let is_value = !word.text.chars().all(char::is_alphabetic);
            let may_be_key_or_zone = word.is_significant() && (is_in_place || word.text.len() == 1);
            if is_value || may_be_key_or_zone {
                let mut longer = draft.followed_by(&word.text);
                longer.use_word(position, word.worth, 0);
                drafts.push(longer);
            }
        }
        drafts
    }

    /// Continues a draft with each offered phrase that uses one of the author's words, or that may be added.
    fn with_offered_phrases(&mut self, draft: &Draft, offers: &[(&'static str, Offer)]) -> Vec<Draft> {
        // The grammar offers "expect" where an instruction can begin. After a separator, that would be a further
        // instruction, whose verb must come from the author.
        let needs_verb = draft.ends_with_separator() && offers.iter().any(|(phrase, _)| *phrase == "expect");
        let mut drafts = Vec::new();
        let unoffered = UNOFFERED_TOKENS.map(|token| (token, Offer::Preferred));
        for &(phrase, offer) in offers.iter().chain(&unoffered) {
            // "S1 does not leads" would be ungrammatical, and "not S1 leads" says the same.
            if phrase == "does not" {
                continue;
            }
            let longer = self.with_phrase(draft, phrase, offer);
            let uses_own_word = !longer.ends_with_addition;
            let may_add = offer == Offer::Preferred && !needs_verb && self.may_add(phrase, draft);
            if (may_add || uses_own_word) && longer.penalty <= PENALTY_MAX {
                drafts.push(longer);
            }
        }
        drafts
    }

    /// Continues a draft with one phrase, and scores the result.
    fn with_phrase(&mut self, draft: &Draft, phrase: &'static str, offer: Offer) -> Draft {
        let mut longer = draft.followed_by(phrase);
        for keyword in phrase.split(' ') {
            self.score_keyword(keyword, &mut longer);
        }
        if offer == Offer::Synonym {
            longer.penalize(SYNONYM_PENALTY);
        }
        longer
    }

    /// Whether a phrase that the author did not write can be added. Only one server and one client are tried, because
    /// any other would score the same.
    fn may_add(&self, phrase: &str, draft: &Draft) -> bool {
        let is_numbered_name = phrase.starts_with(['S', 'c']) && phrase[1..].parse::<u8>().is_ok();
        if is_numbered_name || self.names.given().iter().any(|name| name == phrase) {
            let example = if draft.text.contains("S1") { "S2" } else { "S1" };
            phrase == example || phrase == "c1"
        } else {
            !NEVER_ADDED.contains(&phrase)
        }
    }

    /// Matches a keyword with the most similar unused word, preferring one that keeps the author's order. If there is
    /// none, the draft pays for adding the keyword.
    fn score_keyword(&mut self, keyword: &'static str, draft: &mut Draft) {
        let matches = self.matches.entry(keyword).or_insert_with(|| {
            let words = self.words.iter().enumerate();
            words
                .filter_map(|(position, word)| word.penalty_for(keyword).map(|penalty| Match { position, penalty }))
                .collect()
        });
        let unused = matches.iter().filter(|word| !draft.has_used(word.position));
        match unused.min_by_key(|word| (word.penalty, word.position < draft.next)) {
            Some(&Match { position, penalty }) => draft.use_word(position, self.words[position].worth, penalty),
            None if FILLERS.contains(&keyword) => {
                draft.penalize(ADDED_FILLER_PENALTY);
                draft.new_fillers += 1;
            }
            None => {
                draft.penalize(ADDED_PENALTY);
                draft.new_words += 1;
            }
        }
    }

    fn unused(&self, draft: &Draft) -> impl Iterator<Item = (usize, &Word)> {
        self.words
            .iter()
            .enumerate()
            .filter(|(position, _)| !draft.has_used(*position))
    }

    fn unused_worth(&self, draft: &Draft) -> i32 {
        self.unused(draft).map(|(_, word)| word.worth).sum()
    }

    fn negations(&self) -> usize {
        self.words.iter().filter(|word| is_among(&word.text, NEGATIONS)).count()
    }
}

impl Word {
    fn new(text: &str) -> Word {
        let is_filler = is_among(text, FILLERS);
        Word {
            text: text.to_owned(),
            worth: if is_filler { FILLER_SCORE } else { WORD_SCORE },
        }
    }

    /// Whether the word is not a filler.
    fn is_significant(&self) -> bool {
        self.worth == WORD_SCORE
    }

    /// The penalty for writing a keyword in place of this word, if they are related.
    fn penalty_for(&self, keyword: &str) -> Option<i32> {
        if is_keyword(&self.text, keyword) || self.text.strip_suffix("es") == Some(keyword) {
            return Some(0);
        }
        // One negation can replace another, except for "never", which would turn a state into a claim about the past.
        let both_negate = keyword != "never" && NEGATIONS.contains(&keyword) && is_among(&self.text, NEGATIONS);
        (both_negate || resembles(&self.text, keyword)).then_some(RESPELLED_PENALTY)
    }
}

impl Draft {
    /// Whether the draft keeps enough of the clause, and does not say the opposite.
    pub(super) fn is_faithful(&self, words: &Words) -> bool {
        self.score > 0 && !self.ends_with_separator() && self.negations == words.negations()
    }

    /// Whether the draft is a close match: it omits at most two fillers, and costs no more than two added keywords.
    pub(super) fn omits_only_fillers(&self, words: &Words) -> bool {
        words.unused_worth(self) < WORD_SCORE && self.penalty <= 2 * ADDED_PENALTY
    }

    /// Whether the draft could well mean something else: it drops a value, or it drops or invents a word and also makes
    /// another change.
    pub(super) fn may_change_meaning(&self, words: &Words) -> bool {
        let changes = self.new_words + self.respelled_words;
        if self.has_new_word() && changes > 1 {
            return true;
        }
        // Even a filler matters when it takes a word's place, as "is in" does for "leaves".
        let mut omitted = words.unused(self).filter(|(_, word)| word.is_significant());
        omitted.any(|(_, word)| changes + self.new_fillers > 0 || word.text.contains(char::is_numeric))
    }

    pub(super) fn has_new_word(&self) -> bool {
        self.new_words > 0
    }

    /// The author's words that the draft leaves out, apart from fillers.
    pub(super) fn omitted_words(&self, words: &Words) -> String {
        let omitted = words.unused(self).filter(|(_, word)| word.is_significant());
        omitted.map(|(_, word)| &*word.text).collect::<Vec<_>>().join(" ")
    }

    /// Whether the draft ends with a comma, a colon or an "and" that the author did not write.
    pub(super) fn adds_separator(&self) -> bool {
        self.ends_with_addition && self.ends_with_separator()
    }

    fn ends_with_separator(&self) -> bool {
        self.text.ends_with([',', ':']) || self.text.ends_with(" and")
    }

    /// Equal for drafts that only differ in the order of their words.
    pub(super) fn sorted_words(&self) -> Vec<&str> {
        let mut words: Vec<&str> = self.text.split([' ', ',', ':']).collect();
        words.sort_unstable();
        words
    }

    /// Whether the draft scores well enough to be suggested beside the best one.
    pub(super) fn scores_close_to(&self, best: &Draft) -> bool {
        self.score + MARGIN > best.score
    }

    /// Whether the draft could still rival the best one.
    pub(super) fn is_promising(&self, best: Option<&Draft>, words: &Words) -> bool {
        let score_max = self.score + words.unused_worth(self);
        self.negations <= words.negations() && score_max + MARGIN > best.map_or(0, |best| best.score)
    }

    /// Appends a phrase without scoring it. It counts as an addition until `use_word` is called.
    fn followed_by(&self, phrase: &str) -> Draft {
        let is_attached = self.text.is_empty() || [":", ","].contains(&phrase);
        Draft {
            text: [&self.text, phrase].join(if is_attached { "" } else { " " }),
            negations: self.negations + phrase.split(' ').filter(|word| is_among(word, NEGATIONS)).count(),
            ends_with_addition: true,
            ..*self
        }
    }

    fn has_used(&self, position: usize) -> bool {
        self.used & (1 << position) != 0
    }

    /// Uses up the author's word at this position, and scores it.
    fn use_word(&mut self, position: usize, worth: i32, penalty: i32) {
        self.score += worth;
        self.respelled_words += u8::from(penalty > 0);
        self.penalize(penalty);
        match position.cmp(&self.next) {
            Ordering::Less => self.penalize(MOVED_BACK_PENALTY),
            Ordering::Equal => {}
            Ordering::Greater => self.penalize(SKIPPED_PENALTY),
        }
        self.used |= 1 << position;
        self.next = position + 1;
        self.ends_with_addition = false;
    }

    fn penalize(&mut self, penalty: i32) {
        self.score -= penalty;
        self.penalty += penalty;
    }
}

fn is_among(word: &str, keywords: &[&str]) -> bool {
    keywords.iter().any(|keyword| word.eq_ignore_ascii_case(keyword))
}

//! Scores each example against a query.
//!
//! An example can answer several questions. A search result shows only the question that fits the query best, so that
//! question and its answer count most.
//!
//! A query consists of *features*: search terms, pairs of adjacent terms, and literal words. Rarer features have more
//! *weight*. Each of an example's texts has a *worth* from 0 to 1, so that a title counts for more than a caption.

use super::index::{Feature, Index, IndexedExample, IndexedText, Query};

// A score is a sum of four parts. The share of the query's terms that the texts contain has the factor 1, and these are
// the factors of the other three.
/// The share of the query's pairs of adjacent terms that the texts contain.
const PAIRS_FACTOR: f32 = 0.4;
/// The share of the query's words that the texts contain literally, rather than as synonyms.
const WORDS_FACTOR: f32 = 0.6;
/// The query's similarity to the most similar single text.
const BEST_TEXT_FACTOR: f32 = 0.8;

/// The factor for a text that belongs to another of the example's questions.
const OTHER_QUESTION_FACTOR: f32 = 0.6;
/// The factor for the score of the best question and its answer alone, which is added to the example's score.
const OWN_QUESTION_FACTOR: f32 = 0.15;
/// The first question is what an example is mainly about, so another one has to fit better by this much.
const FIRST_QUESTION_BONUS: f32 = 0.1;
/// The factor for an example without questions, such as a puzzle, because it has no answer to show.
const UNANSWERED_FACTOR: f32 = 0.7;

/// An example fits if it contains this share of the query's terms...
const COVERAGE_MIN: f32 = 0.35;
/// ...or if one of its texts contains terms of this total weight, no matter what else the query contains.
const SHARED_WEIGHT_MIN: f32 = 4.0;

/// How well an example fits a query.
pub(super) struct Match<'a> {
    pub(super) indexed: &'a IndexedExample,
    /// The question that fits best, if the example has any.
    pub(super) question: Option<usize>,
    pub(super) score: f32,
    /// Whether the example has enough in common with the query to be worth listing.
    pub(super) fits: bool,
}

/// All examples, best first. Ties keep the chapter order.
pub(super) fn rank<'a>(index: &'a Index, query: &Query) -> Vec<Match<'a>> {
    let examples = index.examples.iter();
    let mut matches: Vec<_> = examples.map(|indexed| best_match(indexed, query)).collect();
    matches.sort_by(|one, other| other.score.total_cmp(&one.score));
    matches
}

/// How well one question and its answer fit a query, without the rest of their example.
#[derive(Clone, Copy)]
struct QuestionScore {
    question: usize,
    score: f32,
}

impl QuestionScore {
    /// The value by which an example's questions are compared. The bonus does not enter the example's score.
    fn with_bonus(self) -> f32 {
        if self.question == 0 {
            self.score + FIRST_QUESTION_BONUS
        } else {
            self.score
        }
    }
}

/// Picks the question to show for an example, and then scores the whole example with its other questions discounted.
fn best_match<'a>(indexed: &'a IndexedExample, query: &Query) -> Match<'a> {
    let best = best_question(indexed, query);
    let question = best.map(|best| best.question);
    let worth = |text: &IndexedText| {
        let is_of_other_question = text.question.is_some() && text.question != question;
        if is_of_other_question {
            text.worth * OTHER_QUESTION_FACTOR
        } else {
            text.worth
        }
    };
    let example_score = score(indexed, query, &worth);
    Match {
        indexed,
        question,
        score: match best {
            Some(best) => example_score + OWN_QUESTION_FACTOR * best.score,
            None => UNANSWERED_FACTOR * example_score,
        },
        fits: is_worth_listing(indexed, query),
    }
}

/// Whether the example covers enough of the query, or has a single text that matches strongly.
fn is_worth_listing(indexed: &IndexedExample, query: &Query) -> bool {
    if coverage(indexed, &query.terms, &|text| text.worth) >= COVERAGE_MIN {
        return true;
    }
    let mut texts = indexed.texts.iter().zip(shared_weights(indexed, &query.terms));
    texts.any(|(text, shared)| text.worth * shared >= SHARED_WEIGHT_MIN)
}

/// The question that fits best, or the earliest of those that are tied. `None` if the example has no questions.
fn best_question(indexed: &IndexedExample, query: &Query) -> Option<QuestionScore> {
    // Reversed, because `max_by` returns the last of equal elements.
    (0..indexed.example.questions.len())
        .rev()
        .map(|question| score_question(indexed, query, question))
        .max_by(|one, other| one.with_bonus().total_cmp(&other.with_bonus()))
}

/// Only the question's own texts count, because a search result shows nothing else.
fn score_question(indexed: &IndexedExample, query: &Query, question: usize) -> QuestionScore {
    let worth = |text: &IndexedText| {
        if text.question == Some(question) {
            text.worth
        } else {
            0.0
        }
    };
    QuestionScore {
        question,
        score: score(indexed, query, &worth),
    }
}

/// An example's score, given how much a match in each text is worth.
fn score(indexed: &IndexedExample, query: &Query, worth: &dyn Fn(&IndexedText) -> f32) -> f32 {
    coverage(indexed, &query.terms, worth)
        + PAIRS_FACTOR * coverage(indexed, &query.pairs, worth)
        + WORDS_FACTOR * coverage(indexed, &query.words, worth)
        + BEST_TEXT_FACTOR * best_similarity(indexed, &query.terms, worth)
}

/// The weighted share of the features that the example has. Each feature is worth as much as the best text that
/// contains it.
///
/// For example, take two features with weights 3 and 1. If only the first occurs, in a text worth 0.5, the coverage is
/// 3 × 0.5 / (3 + 1).
fn coverage(indexed: &IndexedExample, features: &[(Feature, f32)], worth: &dyn Fn(&IndexedText) -> f32) -> f32 {
    let best_worth = |feature| {
        let texts = indexed.texts_with(feature).iter();
        texts.map(|&text| worth(&indexed.texts[text])).fold(0.0, f32::max)
    };
    let covered: f32 = features
        .iter()
        .map(|(feature, weight)| weight * best_worth(feature))
        .sum();
    covered / total_weight(features)
}

/// The highest weighted Dice similarity of one text to the terms: 0 for nothing in common, 1 for the same terms.
fn best_similarity(indexed: &IndexedExample, terms: &[(Feature, f32)], worth: &dyn Fn(&IndexedText) -> f32) -> f32 {
    let shared = shared_weights(indexed, terms);
    let total = total_weight(terms);
    let similarity = |(text, shared): (&IndexedText, f32)| worth(text) * 2.0 * shared / (total + text.weight);
    indexed.texts.iter().zip(shared).map(similarity).fold(0.0, f32::max)
}

/// For each text, the total weight of the terms that it contains.
fn shared_weights(indexed: &IndexedExample, terms: &[(Feature, f32)]) -> Vec<f32> {
    let mut shared = vec![0.0; indexed.texts.len()];
    for (term, weight) in terms {
        for &text in indexed.texts_with(term) {
            shared[text] += weight;
        }
    }
    shared
}

/// The result is never zero, so it is safe to divide by.
fn total_weight(features: &[(Feature, f32)]) -> f32 {
    features.iter().map(|(_, weight)| weight).sum::<f32>().max(f32::EPSILON)
}

//! Matches negated and conjugated verb phrases, so that the grammar has to list only the plain form of each phrase.
//!
//! The grammar knows "is the leader", but not "is not the leader". To parse the latter, the cursor (a [`Line`]) looks
//! past the verb, reads the "not" and marks it as a *gap*:
//!
//! ```text
//! S1 is not the leader
//!    ^  ^^^^
//!    |  gap
//!    cursor
//! ```
//!
//! The cursor stays at "is" and jumps over the gap when it gets there, so the grammar sees "is the leader". The caller
//! then negates the result.

use super::Line;
use crate::spelling::{is_keyword, is_tense_of};

/// How the words ahead differ from the grammar's phrase. Positions are in bytes.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Inflection {
    /// The gap holds words ahead that have already been read, like the "not" of "is not the leader".
    gap_start: usize,
    gap_end: usize,
    /// Whether those words replace an article, like the "no" of "has no snapshot".
    replaces_article: bool,
    /// The position of a verb that can be in any tense, like the "crash" of "did not crash".
    any_tense_at: Option<usize>,
    /// The position after an auxiliary "has". Every phrase is tried there, although few make sense.
    pub(super) participle_at: Option<usize>,
}

impl Inflection {
    /// Moves a position past the gap, if the gap begins there.
    pub(super) fn next_unread(self, at: usize) -> usize {
        if at == self.gap_start { self.gap_end } else { at }
    }
}

impl Line<'_> {
    /// Skips `keyword`, a single word, if it comes next in any form that the inflection allows. Returns whether it
    /// matched.
    pub(super) fn accept_word(&mut self, keyword: &str) -> bool {
        let Inflection {
            gap_start,
            any_tense_at,
            ..
        } = self.inflection;
        let mut token = self.peek();
        let gap_splits_token = (self.at + 1..self.at + token.len()).contains(&gap_start);
        if gap_splits_token {
            // Compare only the "is" of "isn't".
            token = &token[..gap_start - self.at];
        }
        let matches = is_keyword(token, keyword) || (any_tense_at == Some(self.at) && is_tense_of(token, keyword));
        if matches && !self.is_in_longer_key() {
            self.skip(token.len());
            return true;
        }
        // "has no snapshot" matches "has a snapshot", although the article is missing.
        self.is_after_no() && ["a", "an", "its"].contains(&keyword)
    }

    /// Whether the cursor has just jumped over the "no" that [`Line::accept_no`] read.
    pub(crate) fn is_after_no(&self) -> bool {
        self.inflection.replaces_article && self.at == self.inflection.gap_end
    }

    /// Reads an adverb such as "not", "never" or "still", and returns whether it was there. An auxiliary verb before
    /// the adverb remains to be read, so "is not the leader" continues as "is the leader".
    pub(crate) fn accept_adverb(&mut self, adverb: &'static str) -> bool {
        let word = self.peek();
        let mut ahead = *self;
        ahead.skip(word.len());

        // After an auxiliary verb: "was never elected". In "has still=1", however, "still" is the name of a key.
        if is_auxiliary(word) {
            let adverb_start = ahead.at;
            let found = ahead.accept(adverb) && !ahead.rest().starts_with('=');
            if found {
                self.mark_adverb_as_gap(adverb_start, ahead);
            }
            return found;
        }

        // Before the main verb: "never crashed". This needs no gap.
        if adverb != "not" {
            return self.accept(adverb);
        }

        // In a contraction: "isn't". A word ends at an apostrophe, so `word` is "isn", and the gap is "n't".
        if let Some(verb) = word.strip_suffix('n')
            && is_auxiliary(verb)
        {
            let found = ahead.accept_sign("'t") || ahead.accept_sign("’t");
            if found {
                self.mark_adverb_as_gap(self.at + verb.len(), ahead);
            }
            return found;
        }

        // "S1 not leads" is invalid. Try "does not" instead of "not", because the editor offers whatever is tried.
        self.accept("does not")
    }

    /// Makes a gap of the adverb between `start` and the cursor `end`, including the "yet" of "not yet".
    fn mark_adverb_as_gap(&mut self, start: usize, mut end: Line<'_>) {
        end.accept_synonyms(&["yet"]);
        self.inflection.gap_start = start;
        self.inflection.gap_end = end.at;
        // Unlike "is" and "has", "does" is not part of the plain phrase: "does not lead" continues as "lead".
        self.accept_word("does");
    }

    /// Reads a "no" after the next verb, which remains to be read: "took no snapshot" continues as "took a snapshot".
    pub(crate) fn accept_no(&mut self) -> bool {
        let mut ahead = *self;
        // Skip the verb. The editor should offer "no" only after "has", so after any other verb continue on a quiet
        // copy, which offers no completions.
        if !ahead.accept("has") {
            ahead = ahead.quiet_copy();
            ahead.skip(ahead.peek().len());
        }
        let start = ahead.at;
        let has_verb = start > self.at;
        // In "has no=1", "no" is the name of a key.
        let is_no = has_verb && ahead.accept("no") && !ahead.rest().starts_with('=');
        if is_no {
            self.inflection.gap_start = start;
            self.inflection.gap_end = ahead.at;
            self.inflection.replaces_article = true;
        }
        is_no
    }

    /// Lets "crashes", "did crash" and "has crashed" all continue as "crashed".
    pub(crate) fn ignore_tense(&mut self) {
        let is_perfect = self.accept_word("has");
        self.inflection.participle_at = is_perfect.then_some(self.at);
        self.accept_word("did");
        // "has log 1 2" must not match "logged", so after "has" only an irregular participle like "taken" may stand
        // for another tense. A regular one like "crashed" already matches the grammar's past tense.
        let is_irregular_participle = self.peek().ends_with('n') || self.peek() == "become";
        if !is_perfect || is_irregular_participle {
            self.inflection.any_tense_at = Some(self.at);
        }
    }
}

fn is_auxiliary(word: &str) -> bool {
    const AUXILIARIES: &[&str] = &["is", "has", "was", "does", "did", "would"];
    AUXILIARIES.iter().any(|verb| is_keyword(word, verb))
}

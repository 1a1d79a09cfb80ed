//! Reads the regular forms of a verb phrase as the plain phrase, so that the grammar lists each phrase only once.
//!
//! The grammar knows "is the leader", but not "is not the leader". To parse the latter, the cursor looks past the
//! verb, reads the "not" and marks it as a gap. It then stays at "is", and jumps over the gap when it gets there.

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
    verb: Option<usize>,
}

impl Inflection {
    /// Moves a position past the gap, if the gap begins there.
    pub(super) fn next_unread(self, at: usize) -> usize {
        if at == self.gap_start { self.gap_end } else { at }
    }
}

impl Line<'_> {
    /// Skips one word of a phrase, if it follows.
    pub(super) fn accept_word(&mut self, keyword: &str) -> bool {
        let Inflection { gap_start, verb, .. } = self.inflection;
        let mut token = self.peek();
        let gap_splits_token = (self.at + 1..self.at + token.len()).contains(&gap_start);
        if gap_splits_token {
            // Compare only the "is" of "isn't".
            token = &token[..gap_start - self.at];
        }
        if is_keyword(token, keyword) || verb == Some(self.at) && is_tense_of(token, keyword) {
            self.skip(token.len());
            return true;
        }
        // "has no snapshot" matches "has a snapshot", although the article is missing.
        self.is_after_no() && ["a", "an", "its"].contains(&keyword)
    }

    pub(crate) fn is_after_no(&self) -> bool {
        self.inflection.replaces_article && self.at == self.inflection.gap_end
    }

    /// Reads an adverb that comes next or follows an auxiliary verb. That verb remains to be read, so "is not the
    /// leader" continues as "is the leader".
    pub(crate) fn accept_adverb(&mut self, adverb: &'static str) -> bool {
        let word = self.peek();
        let mut ahead = *self;
        ahead.skip(word.len());
        let mut start = ahead.at;
        let is_adverb = if is_auxiliary(word) {
            // In "has still=1" the word is a key.
            ahead.accept(adverb) && !ahead.rest().starts_with('=')
        } else if adverb != "not" {
            return self.accept(adverb);
        } else if let Some(verb) = word.strip_suffix('n').filter(|verb| is_auxiliary(verb)) {
            // The word is the "isn" of "isn't".
            start = self.at + verb.len();
            ahead.accept_sign("'t") || ahead.accept_sign("’t")
        } else {
            // Only "does not" can follow here. A bare "not" comes before the subject, as in "not S1 leads".
            return self.accept("does not");
        };
        if is_adverb {
            ahead.accept_synonyms(&["yet"]);
            self.inflection.gap_start = start;
            self.inflection.gap_end = ahead.at;
            // "does not lead" continues as "lead".
            self.accept_word("does");
        }
        is_adverb
    }

    /// Reads a "no" after the next verb, which remains to be read: "took no snapshot" continues as "took a snapshot".
    pub(crate) fn accept_no(&mut self) -> bool {
        let mut ahead = *self;
        // Any verb can precede "no", but the editor only offers "no" after "has".
        if !ahead.accept("has") {
            ahead = ahead.quiet_copy();
            ahead.skip(ahead.peek().len());
        }
        let start = ahead.at;
        let is_no = start > self.at && ahead.accept("no") && !ahead.rest().starts_with('=');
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
        self.accept_word("did");
        // After "has", a bare "vote" or "log" is a noun, so only a form like "taken" can be the verb.
        let is_irregular_participle = self.peek().ends_with('n') || self.peek() == "become";
        if !is_perfect || is_irregular_participle {
            self.inflection.verb = Some(self.at);
        }
    }
}

fn is_auxiliary(word: &str) -> bool {
    const AUXILIARIES: &[&str] = &["is", "has", "was", "does", "did", "would"];
    AUXILIARIES.iter().any(|verb| is_keyword(word, verb))
}

//! The beam search for valid wordings of a clause.
//!
//! It begins with an empty [`Draft`]. In each round, it asks the parser which phrases can follow the best drafts, and
//! appends each of them. Drafts that the parser accepts are collected on the way. The search ends because every phrase
//! uses up one of the author's words or costs a penalty, and both are limited.

use std::cmp::Reverse;
use std::collections::HashSet;

use super::Grammar;
use super::draft::{Draft, Words};
use crate::line::Offer;

/// How many drafts of each length are continued.
const BEAM_WIDTH: usize = 24;
/// How many drafts of each length are examined at most. Many are dead ends, which do not count toward the beam.
const TRIES_MAX: usize = 4 * BEAM_WIDTH;

impl Grammar<'_> {
    /// The clauses that are valid between these two parts of a line.
    pub(super) fn search(&self, before: &str, after: &str, words: &mut Words) -> Vec<Draft> {
        let mut drafts = vec![Draft::default()];
        let mut seen = HashSet::new();
        let mut valid: Vec<Draft> = Vec::new();
        while !drafts.is_empty() {
            drafts.sort_by_key(|draft| Reverse(draft.score));
            let mut longer = Vec::new();
            let mut continued = 0;
            let unseen = drafts.into_iter().filter(|draft| seen.insert(draft.text.clone()));
            for draft in unseen.take(TRIES_MAX) {
                let best = valid.iter().max_by_key(|draft| draft.score);
                if !draft.is_promising(best, words) {
                    continue;
                }

                let line = format!("{before}{}", draft.text);
                // A word that fits nowhere must not become an instruction or a condition of its own.
                if let Some(offers) = self.offers_after(&line)
                    && !(draft.adds_separator() && begins_clause(&offers))
                {
                    longer.extend(words.continuations(&draft, &offers));
                    continued += 1;
                }

                let fits = || self.accepts(&line) || !after.is_empty() && self.accepts(&format!("{line}{after}"));
                if draft.is_faithful(words) && best.is_none_or(|best| draft.scores_close_to(best)) && fits() {
                    valid.push(draft);
                }
                if continued == BEAM_WIDTH {
                    break;
                }
            }
            drafts = longer;
        }
        valid
    }
}

/// Whether a new action or condition begins here. The parser offers "expect" at the start of an action, and "violated"
/// at the start of a condition.
fn begins_clause(offers: &[(&str, Offer)]) -> bool {
    offers.iter().any(|(phrase, _)| ["expect", "violated"].contains(phrase))
}

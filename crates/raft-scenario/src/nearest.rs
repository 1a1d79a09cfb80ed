//! Finds the valid lines that are most like a refused one.
//!
//! The clause with the error is written anew, phrase by phrase, in a beam search. The phrases are those that the editor
//! would offer at each point, and the author's own values. Only lines that the parser accepts are suggested.

mod draft;
mod idioms;

use std::cmp::Reverse;
use std::collections::HashSet;

use crate::advice::advice;
use crate::completion::PROBE;
use crate::error::{NearestLines, ParseError};
use crate::line::{Offer, QUOTED_CHARS_MAX, SourceLine};
use crate::spelling::in_ascii;
use draft::{Draft, Words};

const SUGGESTIONS_MAX: usize = 3;
/// How many drafts of each length are continued.
const BEAM_WIDTH: usize = 24;
/// How many drafts of each length are tried to find those.
const TRIES_MAX: usize = 4 * BEAM_WIDTH;

/// The parser, in the place where it refused the line.
pub(crate) struct Grammar<'a> {
    pub(crate) source: &'a dyn Fn(&str) -> SourceLine<'_>,
    pub(crate) parse: &'a dyn Fn(&SourceLine<'_>) -> Result<(), ParseError>,
    /// In the header, a colon does not end a clause.
    pub(crate) is_header: bool,
}

pub(crate) fn with_nearest(mut error: ParseError, written: &str, grammar: &Grammar<'_>) -> ParseError {
    if !error.is_about_wording() || written.chars().nth(QUOTED_CHARS_MAX).is_some() {
        return error;
    }
    let plain = in_ascii(written).to_ascii_lowercase();
    let at = plain
        .char_indices()
        .nth(error.column - 1)
        .map_or(plain.len(), |(offset, _)| offset);
    let (earlier, later) = plain.split_at(at);
    let [before, clause, after] = split(written, &plain, at, grammar.is_header);
    if !grammar.is_header {
        if idioms::has_timing(&before, &clause) {
            return error;
        }
        if let Some(clause) = idioms::reworded(&clause) {
            let line = format!("{before}{clause}{after}");
            if grammar.accepts(&line) {
                error.nearest = Some(Box::new(NearestLines(vec![line.trim().to_owned()])));
            }
            return error;
        }
    }
    let Some(mut words) = Words::of(&clause, (grammar.source)("").line().names()) else {
        return error;
    };
    let mut drafts = grammar.search(&before, &after, &mut words);
    if advice(earlier, later).is_some() {
        // The advice already says what to do, so only a close match adds anything.
        drafts.retain(|draft| draft.is_close(&words));
    }
    drafts.sort_by_key(|draft| Reverse(draft.score));
    let mut shown = HashSet::new();
    let good = drafts
        .iter()
        .filter(|draft| draft.rivals(&drafts[0]) && shown.insert(draft.sorted_words()));
    let line = |draft: &Draft| {
        let line = format!("{before}{}", draft.text);
        // The rest of the line is left out if it has a mistake of its own.
        let rest = if grammar.accepts(&format!("{line}{after}")) {
            &after
        } else {
            ""
        };
        (line + rest).trim().to_owned()
    };
    let lines = good.take(SUGGESTIONS_MAX).map(line).collect();
    error.nearest = Some(Box::new(NearestLines(lines)));
    error
}

impl Grammar<'_> {
    /// The clauses that are valid between these two parts of a line.
    fn search(&self, before: &str, after: &str, words: &mut Words) -> Vec<Draft> {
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
                let offers = self.offers_after(&line);
                let fits = || self.accepts(&line) || !after.is_empty() && self.accepts(&format!("{line}{after}"));
                // A word that fits nowhere must not become an instruction or a condition of its own.
                let begins_clause = |&(phrase, _): &(&str, Offer)| ["expect", "violated"].contains(&phrase);
                if let Some(offers) = offers
                    && !(draft.adds_separator() && offers.iter().any(begins_clause))
                {
                    longer.extend(words.continuations(&draft, &offers));
                    continued += 1;
                }
                if draft.is_faithful(words) && best.is_none_or(|best| draft.rivals(best)) && fits() {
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

    fn accepts(&self, line: &str) -> bool {
        (self.parse)(&(self.source)(line).without_hints()).is_ok()
    }

    /// The keywords that can follow. Returns `None` if the parser does not get this far.
    fn offers_after(&self, beginning: &str) -> Option<Vec<(&'static str, Offer)>> {
        let space = if beginning.trim().is_empty() { "" } else { " " };
        let beginning = format!("{beginning}{space}");
        let probed = format!("{beginning}{PROBE}");
        let source = (self.source)(&probed).without_hints();
        let error = (self.parse)(&source).err()?;
        let mut offers = source.tried_after(&beginning);
        offers.retain(|(_, offer)| *offer != Offer::Never);
        (!offers.is_empty() || error.column > beginning.chars().count()).then_some(offers)
    }
}

/// Splits a line before and after the instruction or condition at a position of `plain`, its lower-case ASCII form.
fn split(written: &str, plain: &str, at: usize, is_header: bool) -> [String; 3] {
    let (earlier, later) = plain.split_at(at);
    let action = earlier.rsplit([':', ';']).next().unwrap_or_default();
    let (openers, closers): (&[&str], &[&str]) = if is_header {
        (&[":"], &["#", "|"])
    } else if earlier.contains("choice:") || earlier.contains("goal:") {
        (&[":", " and "], &["#", "|", " and "])
    } else if action.contains("expect ") || action.contains("when ") {
        (&["expect ", "when ", " and "], &["#", ":", ";", " and "])
    } else {
        (&[":", ";"], &["#", ":", ";"])
    };
    let starts = openers
        .iter()
        .filter_map(|sign| Some(earlier.rfind(sign)? + sign.len()));
    let start = plain.len() - plain[starts.max().unwrap_or(0)..].trim_start().len();
    let end = closers
        .iter()
        .filter_map(|sign| later.find(sign))
        .min()
        .map_or(plain.len(), |offset| at + offset);
    let end = plain[..end].trim_end().len().max(start);
    // Both versions of the line have the same number of characters.
    let mut chars = written.chars();
    [&plain[..start], &plain[start..end], &plain[end..]].map(|part| chars.by_ref().take(part.chars().count()).collect())
}

//! Finds the valid lines that are most like a line that the parser has refused, for "did you mean" suggestions.
//!
//! Usually only the *clause* with the error is replaced: the "crsh S1" of "at 5 ms: crsh S1; restart S2". These
//! strategies are tried in order, and only lines that the parser accepts are suggested:
//!
//! 1. Move a time or a condition to the front: "crash S1 after 100 ms" becomes "+100 ms: crash S1".
//! 2. Name the servers that "a new leader" could be.
//! 3. Correct the notation, such as "←" for "=".
//! 4. Reword the clause, from a list of idioms or by a beam search. The search builds *drafts* from the author's own
//!    values and the phrases that the editor would offer, and scores them by their likeness to the clause.
//! 5. If that would be a guess, show several lines on the same topic.
//! 6. Give up on the author's meaning, and show an example of how the line could go on.

mod beam;
mod clause;
mod draft;
mod idioms;
mod notation;
mod timing;
mod topics;

use std::cmp::Reverse;
use std::collections::HashSet;

use playground_text::{grammar::zone_name, hints, mistakes};
use raft_core::NodeId;
use raft_sim::Zones;

use crate::error::{NearestLines, ParseError, ParseErrorKind};
use crate::line::{Offer, PROBE, QUOTED_CHARS_MAX, SourceLine};
use clause::Clause;
use draft::{Draft, Words};

const SUGGESTIONS_MAX: usize = 3;

/// Endings for an example, in order of preference. They include sample values, because the parser only offers
/// keywords.
const ENDINGS: &[&str] = &[
    "S1",
    "leads",
    "S1 leads",
    "crash S1",
    "x=1",
    "3",
    "100 ms",
    "5%",
    "<-> S2",
    "servers: 3",
];

/// Access to the parser in its state just before the refused line, so that replacements can be tried.
pub(crate) struct Grammar<'a> {
    /// Prepares a line for `parse`, with the script's names.
    pub(crate) source: &'a dyn Fn(&str) -> SourceLine<'_>,
    pub(crate) parse: &'a dyn Fn(&SourceLine<'_>) -> Result<(), ParseError>,
    /// Whether the cluster could run with a line. An example must pass this too, because its values are made up.
    pub(crate) fits_cluster: &'a dyn Fn(&str) -> bool,
    /// In the header, a colon does not end a clause.
    pub(crate) is_header: bool,
    pub(crate) zones: Option<&'a Zones>,
    /// The servers that an example offers as the next leader.
    pub(crate) successors: &'a [NodeId],
}

/// Adds the nearest valid lines to the error of the line `written`. An error that rewording cannot fix,
/// or whose line is too long to quote, is returned unchanged.
pub(crate) fn with_nearest(mut error: ParseError, written: &str, grammar: &Grammar<'_>) -> ParseError {
    let is_too_long = || written.chars().nth(QUOTED_CHARS_MAX).is_some();
    if !error.is_about_wording() || is_too_long() {
        return error;
    }
    // The parser takes any word for a zone's name, so it would let a suggestion invent one.
    let own_zones = zones_in(written);
    let grammar = &Grammar {
        parse: &|source| {
            (grammar.parse)(source)?;
            grammar.check_zones(source.written(), &own_zones)
        },
        ..*grammar
    };

    let clause = Clause::at(written, error.column, grammar.is_header);
    let mut steps = timing::as_steps(&clause).into_iter();
    let mut other_notations = notation::other_notations(written).into_iter();
    let nearest = if let Some((step, hint)) = steps.find(|(step, _)| grammar.accepts(step)) {
        error = error.with_hint(hint);
        Some(NearestLines::Rewordings(vec![step]))
    } else if let Some(line) = grammar.with_named_successors(&clause) {
        error = error.with_hint(hints::wait_for_new_leader());
        Some(NearestLines::Example(line))
    } else if let Some(line) = other_notations.find(|line| grammar.accepts(line)) {
        Some(NearestLines::Rewordings(vec![line]))
    } else if let Some(line) = grammar.with_zone_keywords(&clause) {
        Some(NearestLines::Rewordings(vec![line]))
    } else if let Some(lines) = grammar.find_rewordings(&clause) {
        Some(lines)
    } else {
        grammar.find_example(written, error.column).map(NearestLines::Example)
    };
    error.nearest = nearest.map(Box::new);
    error
}

/// The names that follow "zone" in a line.
fn zones_in(written: &str) -> Vec<String> {
    let source = SourceLine::new(1, written);
    let mut line = source.line();
    let mut names = Vec::new();
    while let Some(token) = line.token() {
        if token.eq_ignore_ascii_case("zone") && !line.accept("of") {
            names.extend(line.optional(|line| line.word(zone_name())).map(str::to_owned));
        }
    }
    names
}

impl Grammar<'_> {
    /// Fails if a line names a zone that is neither declared nor among the author's `own_zones`.
    fn check_zones(&self, line: &str, own_zones: &[String]) -> Result<(), ParseError> {
        for name in zones_in(line) {
            let is_declared = self.zones.is_some_and(|zones| zones.named(&name).is_some());
            if !is_declared && !own_zones.contains(&name) {
                let kind = ParseErrorKind::Invalid(mistakes::unknown_zone(&name));
                return Err(ParseError::in_line(1, kind));
            }
        }
        Ok(())
    }

    /// Turns "a new leader is elected" into "S2 or S3 leads". Just dropping "new" would match the old leader too.
    fn with_named_successors(&self, clause: &Clause) -> Option<String> {
        let rest = idioms::after_new_leader(&clause.text)?;
        let successors: Vec<String> = self.successors.iter().map(|id| format!("S{id}")).collect();
        self.replace_clause(clause, &format!("{} leads{rest}", successors.join(" or ")))
    }

    fn with_zone_keywords(&self, clause: &Clause) -> Option<String> {
        self.replace_clause(clause, &notation::with_zone_keywords(&clause.text, self.zones?)?)
    }

    /// The lines that may say what the author meant, best first.
    fn find_rewordings(&self, clause: &Clause) -> Option<NearestLines> {
        // The script's server names are only available through a line, so prepare an empty one.
        let names = (self.source)("").line().names();
        if !self.is_header {
            // The search would change the meaning: "after 5 ms" to "for 5 ms", or "everybody but S1" to "S1".
            if timing::has_delay(clause) {
                return None;
            }
            if idioms::has_exception(&clause.text) {
                // "except" counts as a negation, which would put the negated lines first.
                let words = Words::of(&clause.text.replace(" except ", " "), names)?;
                return self.examples(clause, None, &words);
            }
            if let Some(wording) = idioms::reword(&clause.text) {
                return Some(NearestLines::Rewordings(vec![self.replace_clause(clause, &wording)?]));
            }
        }
        self.search_for_rewordings(clause, Words::of(&clause.text, names)?)
    }

    fn search_for_rewordings(&self, clause: &Clause, mut words: Words) -> Option<NearestLines> {
        let mut drafts = self.search(&clause.before, &clause.after, &mut words);
        if clause.has_advice {
            // This common mistake already has a hint, so only suggest drafts that keep every meaningful word.
            drafts.retain(|draft| draft.omits_only_fillers(&words));
        }
        drafts.sort_by_key(|draft| Reverse(draft.score));

        self.best_lines(clause, &drafts, &words)
            .or_else(|| self.examples(clause, drafts.first(), &words))
    }

    /// Lines on the clause's topic. The search's best `guess` is only shown if there are none, or if it keeps more of
    /// the author's words than they do and invents none.
    fn examples(&self, clause: &Clause, guess: Option<&Draft>, words: &Words) -> Option<NearestLines> {
        let mut lines = self.lines_on_topic(clause, words);
        if let Some(guess) = guess
            && let Some(line) = self.replace_clause(clause, &guess.text)
            && (self.fits_cluster)(&line)
        {
            let Some(first) = lines.first() else {
                return Some(NearestLines::Example(line));
            };
            if !guess.has_new_word() && words.count_shared(&line) > words.count_shared(first) {
                lines.insert(0, line);
            }
        }
        (!lines.is_empty()).then_some(NearestLines::OnTopic(lines))
    }

    /// Turns drafts, sorted best first, into suggestions. A draft is plausible if it scores close to the best one and
    /// keeps the author's meaning.
    fn best_lines(&self, clause: &Clause, drafts: &[Draft], words: &Words) -> Option<NearestLines> {
        let best = drafts.first()?;
        let is_plausible = |draft: &&Draft| draft.scores_close_to(best) && !draft.may_change_meaning(words);
        let first = drafts.iter().find(is_plausible)?;

        // The message names the omitted words once, so all of its lines must omit the same ones.
        let omitted = first.omitted_words(words);
        let mut seen_word_sets = HashSet::new();
        let mut lines = Vec::new();
        for draft in drafts.iter().filter(is_plausible) {
            if draft.omitted_words(words) != omitted {
                continue;
            }
            // Skip drafts that only reorder the words of an earlier one.
            if !seen_word_sets.insert(draft.sorted_words()) {
                continue;
            }
            lines.extend(self.replace_clause(clause, &draft.text));
            if lines.len() == SUGGESTIONS_MAX {
                break;
            }
        }

        if lines.is_empty() {
            None
        } else if omitted.is_empty() {
            Some(NearestLines::Rewordings(lines))
        } else {
            Some(NearestLines::Omissions { words: omitted, lines })
        }
    }

    /// Puts a wording in the clause's place. The rest of the line is left out if it has a mistake of its own.
    fn replace_clause(&self, clause: &Clause, wording: &str) -> Option<String> {
        let lines = [&clause.after, ""].map(|rest| format!("{}{wording}{rest}", clause.before));
        let line = lines.iter().find(|line| self.accepts(line))?;
        Some(line.trim().to_owned())
    }

    /// A valid line that keeps as many as possible of the words before the error's column.
    fn find_example(&self, written: &str, column: usize) -> Option<String> {
        let understood: String = written.chars().take(column - 1).collect();
        let words: Vec<&str> = understood.split_whitespace().collect();
        (0..=words.len())
            .rev()
            .find_map(|kept| self.complete_line(&words[..kept].join(" ")))
    }

    /// Makes a valid line of this beginning, by appending at most one phrase.
    fn complete_line(&self, beginning: &str) -> Option<String> {
        let is_unfinished = beginning.is_empty() || beginning.ends_with([':', ';', ',']) || beginning.ends_with(" and");
        let is_valid = |line: &str| self.accepts(line) && (self.fits_cluster)(line);
        if !is_unfinished && is_valid(beginning) {
            return Some(beginning.to_owned());
        }
        let offers = self.offers_after(beginning).unwrap_or_default();
        let endings = ENDINGS.iter().chain(offers.iter().map(|(phrase, _)| phrase));
        endings
            .map(|ending| format!("{beginning} {ending}").trim_start().to_owned())
            .find(|line| is_valid(line))
    }

    fn accepts(&self, line: &str) -> bool {
        (self.parse)(&(self.source)(line).without_hints()).is_ok()
    }

    /// The keywords that can follow `beginning`, or `None` if the parser does not get that far. Appends `PROBE`, which
    /// matches no keyword, and collects the keywords that the parser tries there.
    fn offers_after(&self, beginning: &str) -> Option<Vec<(&'static str, Offer)>> {
        let space = if beginning.trim().is_empty() { "" } else { " " };
        let beginning = format!("{beginning}{space}");
        let probed = format!("{beginning}{PROBE}");
        let source = (self.source)(&probed).without_hints();
        let error = (self.parse)(&source).err()?;
        let mut offers = source.tried_after(&beginning);
        offers.retain(|(_, offer)| *offer != Offer::Never);
        let reached_probe = !offers.is_empty() || error.column > beginning.chars().count();
        reached_probe.then_some(offers)
    }
}

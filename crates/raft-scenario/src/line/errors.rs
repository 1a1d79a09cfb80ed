//! Builds the errors and warnings for a cursor's position, with hints on what to write instead.
//!
//! An error can carry three kinds of help:
//!
//! - A *hint* is a sentence for the author, such as 'did you mean "crash"?'.
//! - A *repair* is the whole line with the hint applied, so that the parser can test the hint before giving it.
//! - The *next keywords* are those that the parser would have accepted. They are listed if there is no hint.
//!
//! Only spelling, punctuation and units are corrected. A line is never reworded, because that could change its meaning.
//!
//! The parser reads `source.ascii`, a normalized copy of the line, while columns and quotations refer to the original,
//! `source.written`. When `source.hides_errors` is set, the caller will discard the error, so it needs no help.

use playground_text::{Text, hints};

use super::{Line, Offer, QUOTED_CHARS_MAX};
use crate::advice::advice;
use crate::error::{NameKind, ParseError, ParseErrorKind, Repair};
use crate::repair;
use crate::spelling::{is_cjk, nearest};

impl Line<'_> {
    pub(crate) fn error(&self, kind: ParseErrorKind) -> ParseError {
        ParseError {
            column: self.column(),
            ..ParseError::in_line(self.source.number, kind)
        }
    }

    /// Warns the author about this line, unless the cursor is only a [quiet copy](Line::quiet_copy). A line keeps
    /// only its first warning.
    pub(crate) fn warn(&self, message: Text) {
        if self.offer != Offer::Never {
            self.source.doubt.get_or_init(|| message);
        }
    }

    /// Like [`Line::warn`], for a [flaw](crate::warning).
    pub(crate) fn report_flaw(&self, message: Text) {
        if self.offer != Offer::Never {
            self.source.flaw.get_or_init(|| message);
        }
    }

    /// Adds `hint` to the error, with a repair that replaces the text from this cursor to `end` with `wording`. In
    /// "5 ms: crash S1", for example, "5 ms:" is replaced with "at 5 ms:". Adds nothing if the line is very long.
    pub(crate) fn suggest(&self, error: ParseError, end: &Line<'_>, wording: &str, hint: Text) -> ParseError {
        let source = self.source;
        if source.hides_errors.get() || source.written.chars().nth(QUOTED_CHARS_MAX).is_some() {
            return error;
        }
        let before: String = source.written.chars().take(self.column() - 1).collect();
        let replaced = end.written_since(self);
        let after = &source.written[before.len() + replaced.len()..];
        let repair = Repair {
            line: [&before, wording, after.trim_end()].concat(),
            end_column: self.column() + wording.chars().count(),
        };
        ParseError {
            repair: Some(Box::new(repair)),
            ..error.with_hint(hint)
        }
    }

    /// Adds a hint to write `wording` instead of the rest of the line.
    pub(crate) fn suggest_rest(&self, error: ParseError, wording: &str) -> ParseError {
        let end = Line {
            at: self.source.ascii.len(),
            ..*self
        };
        self.suggest(error, &end, wording, repair::write(wording))
    }

    /// The error for a line that does not continue with `what`.
    pub(crate) fn expected(&self, what: Text) -> ParseError {
        if self.source.hides_errors.get() {
            let found = String::new();
            return self.error(ParseErrorKind::Expected { what, found });
        }
        let found = self.next_token_as_written();
        let is_chinese = found.chars().any(|char| is_cjk(char) && char.is_alphabetic());
        let error = self.error(ParseErrorKind::Expected { what, found });
        match self.hint() {
            Some(hint) => error.with_hint(hint),
            None if is_chinese => error.with_hint(hints::keywords_are_english()),
            None => error,
        }
    }

    /// The next word or, if no word follows, the next character. Empty at the end of the line. An article is rarely
    /// the mistake, so it is quoted together with the word after it.
    fn next_token_as_written(&self) -> String {
        let word = self.peek();
        if self.is_at_end() {
            String::new()
        } else if word.is_empty() {
            self.rest_as_written().chars().take(1).collect()
        } else {
            let mut last = *self;
            if ["a", "an", "the"].contains(&word) {
                last.token();
            }
            self.source.original(self.at, last.at + last.peek().len()).to_string()
        }
    }

    /// The error for a next word that should name a rule, a property or a kind of message, but does not.
    pub(crate) fn unknown(&self, what: NameKind) -> ParseError {
        match self.peek() {
            "" => self.expected(what.text()),
            name => {
                let name = name.to_string();
                ParseError {
                    hint: self.hint(),
                    ..self.error(ParseErrorKind::Unknown { what, name })
                }
            }
        }
    }

    /// Suggests what to write instead of the next word: quotation marks, advice for a known mistake, or a spelling
    /// correction.
    fn hint(&self) -> Option<Text> {
        // The search is slow, and every valid line has optional parts that fail.
        if self.source.hides_errors.get() {
            return None;
        }
        let correction = self.nearest_keyword().map(|meant| hints::did_you_mean(&meant));
        // In "write x=1;crsh S1", the semicolon is meant as a separator.
        let follows_semicolon = self.source.ascii[..self.at].ends_with(';');
        if self.is_at_unquoted_signs() && !(follows_semicolon && correction.is_some()) {
            return Some(hints::quote_data());
        }
        advice(&self.source.ascii[..self.at], self.rest())
            .or(correction)
            .or_else(|| self.is_after_unquoted_space().then(hints::quote_data))
    }

    /// Of the keywords that the parser has tried at this position, the one that the author has probably misspelled.
    fn nearest_keyword(&self) -> Option<String> {
        /// Keywords are short, so only this much of the remaining text is compared.
        const CHARS_MAX: usize = 100;
        let rest = self.rest();
        let end = rest
            .char_indices()
            .nth(CHARS_MAX)
            .map_or(rest.len(), |(offset, _)| offset);
        let tried = self.source.tried.borrow();
        let tried_here = tried.get(&self.at).into_iter().flatten();
        nearest(&rest[..end], tried_here.map(|(keyword, _offer)| *keyword))
    }
}

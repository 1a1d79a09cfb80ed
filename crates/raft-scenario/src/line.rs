//! Reads a line of a scenario word by word. The caller says what it expects next, so that errors can name it.
//!
//! There is no separate lexer. A [`SourceLine`] holds the text, and a [`Line`] is a cursor in it. Cursors are `Copy`:
//! the parser looks ahead on a copy, and assigns the copy back to keep what it has read. `accept` skips keywords if
//! they follow and returns whether they did; `expect` returns an error instead of `false`.
//!
//! Keywords that fail to match are recorded in the `SourceLine`, which all cursors share. Completions and spelling
//! hints come from this record, so even a failed attempt has an effect. Use [`Line::quiet_copy`] to avoid offering a
//! keyword. A *sign* is punctuation or an arrow, like ":" or "->".

mod data;
mod errors;
mod names;
mod numbers;
mod source;
mod verbs;

use playground_text::{Text, grammar, hints};

use crate::error::{ParseError, ParseErrorKind};
use crate::size::SizeLimit;
use verbs::Inflection;

pub(crate) use data::{is_bare_data, is_in_data};
pub(crate) use numbers::TIME_US_MAX;
pub(crate) use source::{PROBE, SourceLine};

/// The longest line that a hint rewrites. Errors shorten longer quotations, which would spoil the wording.
pub(crate) const QUOTED_CHARS_MAX: usize = 250;

/// A longer line gets no completions or corrections of its spelling, which would make it slow to parse.
const COMPLETION_BYTES_MAX: usize = 10_000;

/// Whether the editor offers a keyword that the parser has tried. Later variants are more restrictive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Offer {
    Preferred,
    /// Only if no preferred wording fits what has been typed.
    Synonym,
    /// The keyword is not valid here. It was only tried to diagnose a mistake.
    Never,
}

/// A cursor in a line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Line<'a> {
    source: &'a SourceLine<'a>,
    /// The current position in the source's `ascii`, in bytes.
    at: usize,
    /// Lets a negated or conjugated phrase, like "is not the leader", match the grammar's plain phrase.
    inflection: Inflection,
    /// Restricts how the keywords that this cursor tries are offered. `Never` in a quiet copy.
    offer: Offer,
    /// A colon can be part of a key or a value only before this position.
    data_colons_end: usize,
    /// See [`Line::among_keys`].
    is_among_keys: bool,
    /// Whether this cursor has passed a key or a value that has signs but no quotation marks, like "9.99".
    pub(crate) has_read_signs: bool,
}

impl<'a> Line<'a> {
    pub(crate) fn number(&self) -> usize {
        self.source.number
    }

    /// The whole line as it was written.
    pub(crate) fn whole(&self) -> &'a str {
        self.source.written
    }

    /// A copy for diagnosing a mistake. What is tried on it is not offered as a completion.
    pub(crate) fn quiet_copy(&self) -> Line<'a> {
        Line {
            offer: Offer::Never,
            ..*self
        }
    }

    /// Records that these words would have been valid here, for completions and suggestions.
    fn record_tried(&self, words: &'static str, offer: Offer) {
        if self.source.end > COMPLETION_BYTES_MAX {
            return;
        }
        let is_participle = self.inflection.participle_at == Some(self.at);
        let offer = if is_participle {
            offer.max(Offer::Synonym)
        } else {
            offer
        };
        let mut tried = self.source.tried.borrow_mut();
        tried.entry(self.at).or_default().push((words, offer.max(self.offer)));
    }

    fn rest(&self) -> &'a str {
        &self.source.ascii[self.at.min(self.source.end)..self.source.end]
    }

    /// The rest of the line as it was written.
    pub(crate) fn rest_as_written(&self) -> &'a str {
        self.source.original(self.at, self.source.ascii.len())
    }

    /// What has been read since `start`, as it was written.
    pub(crate) fn written_since(&self, start: &Line<'_>) -> &'a str {
        self.source.original(start.at, self.at)
    }

    /// Whether only a comment or nothing follows. Also records where that comment begins.
    pub(crate) fn is_at_end(&self) -> bool {
        let rest = self.rest();
        let is_comment = ["#", "//", "```"].iter().any(|mark| rest.starts_with(mark));
        if is_comment && self.offer != Offer::Never {
            self.source.comment.set(Some(self.at));
        }
        is_comment || rest.is_empty()
    }

    /// A cursor at the start of the same line.
    pub(crate) fn beginning(&self) -> Line<'a> {
        self.source.line()
    }

    fn skip_space(&mut self) {
        let rest = &self.source.ascii[self.at..];
        self.at += rest.len() - rest.trim_start().len();
    }

    fn skip(&mut self, bytes: usize) {
        self.at += bytes;
        self.skip_space();
        self.at = self.inflection.next_unread(self.at);
    }

    /// Reads a word or a sign, unless the line has ended.
    pub(crate) fn token(&mut self) -> Option<&'a str> {
        let len = self.rest().chars().next()?.len_utf8().max(self.peek().len());
        let token = &self.rest()[..len];
        self.skip(len);
        Some(token)
    }

    /// Moves past the next semicolon. Returns `false` without moving if there is none.
    pub(crate) fn skip_past_semicolon(&mut self) -> bool {
        let Some(offset) = self.rest().find(';') else {
            return false;
        };
        self.skip(offset + 1);
        true
    }

    /// Whether any of the line has been consumed.
    pub(crate) fn is_after_beginning(&self) -> bool {
        self.at > self.beginning().at
    }

    pub(crate) fn is_at_digit(&self) -> bool {
        self.rest().starts_with(|char: char| char.is_ascii_digit())
    }

    /// The current column in characters, from 1.
    pub(crate) fn column(&self) -> usize {
        self.source.chars_before(self.at) + 1
    }

    /// The next word; empty before a sign or at the end. A word can contain hyphens, but an arrow is not part of it.
    pub(crate) fn peek(&self) -> &'a str {
        let rest = self.rest();
        let mut end = 0;
        for (offset, char) in rest.char_indices() {
            let after = rest[offset + char.len_utf8()..].chars().next();
            let is_inner_hyphen = char == '-' && offset > 0 && after.is_some_and(char::is_alphanumeric);
            let is_inside = char.is_alphanumeric() || char == '_' || is_inner_hyphen;
            if !is_inside {
                break;
            }
            end = offset + char.len_utf8();
        }
        &rest[..end]
    }

    /// Reads everything up to a comment or the end of the line. A "#" in quotation marks does not begin a comment.
    pub(crate) fn rest_before_comment(&mut self) -> &'a str {
        let start = *self;
        while !self.is_at_end() {
            // The apostrophe in "Ann's" does not open a quotation.
            let follows_word = self.source.ascii[..self.at].ends_with(char::is_alphanumeric);
            let is_apostrophe = follows_word && self.rest().starts_with('\'');
            if is_apostrophe
                || self
                    .optional(|line| line.text_of_any_length(line.peek(), grammar::value()))
                    .is_none()
            {
                self.token();
            }
        }
        self.written_since(&start)
    }

    /// Reads the next word, or any text in quotation marks.
    pub(crate) fn word(&mut self, what: Text) -> Result<&'a str, ParseError> {
        self.bare_or_quoted(self.peek(), what)
    }

    /// Reads any text in quotation marks, or else `bare`, which the rest of the line begins with.
    fn bare_or_quoted(&mut self, bare: &'a str, what: Text) -> Result<&'a str, ParseError> {
        let start = *self;
        let word = self.text_of_any_length(bare, what)?;
        if word.len() > SizeLimit::Value.bytes_max() {
            let error = start.error(ParseErrorKind::ExceedsLimit(SizeLimit::Value));
            self.source.exceeded.get_or_init(|| error.clone());
            return Err(error);
        }
        Ok(word)
    }

    fn text_of_any_length(&mut self, bare: &'a str, what: Text) -> Result<&'a str, ParseError> {
        if self.accept_sign("'") || self.accept_sign("‘") {
            let start = *self;
            return self.read_to_closing_quote(&start, &['\'', '’']);
        }
        if self.accept_sign("\"") {
            return self.read_double_quoted();
        }
        if bare.is_empty() {
            return Err(self.expected(what));
        }
        self.has_read_signs |= bare != self.peek();
        self.skip(bare.len());
        Ok(bare)
    }

    /// Reads what follows an opening double quote. A single word is normalized to ASCII; other text is kept as written.
    fn read_double_quoted(&mut self) -> Result<&'a str, ParseError> {
        let start = *self;
        let word = self.peek();
        self.skip(word.len());
        if self.accept_sign("\"") {
            Ok(word)
        } else {
            self.read_to_closing_quote(&start, &['"'])
        }
    }

    /// Moves past the closing quotation mark, and returns what was written between `start` and that mark.
    fn read_to_closing_quote(&mut self, start: &Line<'_>, marks: &[char]) -> Result<&'a str, ParseError> {
        let len = self.rest().find(marks);
        self.at += len.ok_or_else(|| self.expected(grammar::closing_quote()))?;
        let text = self.written_since(start);
        self.token();
        Ok(text)
    }

    /// Skips these keywords, if they follow. Case is ignored, and so is the difference between singular and plural.
    pub(crate) fn accept(&mut self, words: &'static str) -> bool {
        self.accept_as(words, Offer::Preferred)
    }

    /// Skips all of the words or none. After a partial match, the missing words are also recorded where it ended.
    fn accept_as(&mut self, words: &'static str, offer: Offer) -> bool {
        let mut ahead = *self;
        let mut missing = words;
        for word in words.split(' ') {
            if !ahead.accept_word(word) {
                self.record_tried(words, offer);
                if ahead.at > self.at {
                    ahead.record_tried(missing, offer);
                }
                return false;
            }
            missing = missing[word.len()..].trim_start();
        }
        // In "leader@east", the first word is only the beginning of a name.
        if self.given_name().is_some_and(|(_, len)| self.at + len > ahead.at) {
            return false;
        }
        *self = ahead;
        true
    }

    /// Skips one of several synonymous phrases, if it follows. The editor prefers the first in the list.
    pub(crate) fn accept_any(&mut self, phrases: &[&'static str]) -> bool {
        phrases
            .split_first()
            .is_some_and(|(preferred, others)| self.accept(preferred) || self.accept_synonyms(others))
    }

    /// Like [`Line::accept_any`], for phrases whose preferred wording is tried elsewhere.
    pub(crate) fn accept_synonyms(&mut self, phrases: &[&'static str]) -> bool {
        phrases.iter().any(|words| self.accept_as(words, Offer::Synonym))
    }

    /// Skips these keywords, which must follow.
    pub(crate) fn expect(&mut self, words: &'static str) -> Result<(), ParseError> {
        if self.accept(words) {
            Ok(())
        } else {
            Err(self.expected(grammar::quoted(words)))
        }
    }

    /// Skips a sign, if it follows. Word processors replace arrows by special characters.
    pub(crate) fn accept_sign(&mut self, sign: &'static str) -> bool {
        let other_forms: &[&str] = match sign {
            "->" => &["→", "⟶", "-->", "=>"],
            "<->" => &["↔", "⟷", "<-->", "<=>"],
            _ => &[],
        };
        if !other_forms.is_empty() {
            self.record_tried(sign, Offer::Preferred);
        }
        let rest = self.rest();
        let found = [sign]
            .into_iter()
            .chain(other_forms.iter().copied())
            .find(|sign| rest.starts_with(sign));
        if let Some(sign) = found {
            self.skip(sign.len());
        }
        found.is_some()
    }

    /// Skips a sign, which must follow.
    pub(crate) fn expect_sign(&mut self, sign: &'static str) -> Result<(), ParseError> {
        if self.accept_sign(sign) {
            Ok(())
        } else {
            Err(self.expected(grammar::quoted(sign)))
        }
    }

    /// Skips a colon, which must follow what has been read since `start`.
    pub(crate) fn expect_colon(&mut self, start: &Line<'_>) -> Result<(), ParseError> {
        if self.accept_sign(":") {
            return Ok(());
        }
        // In "seed of S2: 7", the colon is not missing. The words before it are the mistake.
        if self.peek().eq_ignore_ascii_case("of") && self.rest().contains(':') {
            return Err(self.expected(grammar::colon()));
        }
        let name = self.written_since(start);
        let rest = self
            .rest_as_written()
            .trim_start_matches(['=', '-', ';', ',', '.', '，', '；', '。', '＝']);
        let with_colon = format!("{name}: {}", rest.trim_start());
        Err(start.suggest_rest(self.error(ParseErrorKind::NoColon), with_colon.trim_end()))
    }

    pub(crate) fn expect_end(&self) -> Result<(), ParseError> {
        if self.is_at_end() {
            Ok(())
        } else {
            let error = self.expected(grammar::end_of_line());
            Err(if self.quiet_copy().is_at_server() {
                error.with_hint(hints::separate_servers())
            } else {
                error
            })
        }
    }

    /// Parses something that is introduced by one of these keywords, if one comes next.
    pub(crate) fn after_keyword<T>(
        &mut self,
        keywords: &[&'static str],
        read: impl FnOnce(&mut Line<'a>) -> Result<T, ParseError>,
    ) -> Result<Option<T>, ParseError> {
        self.accept_any(keywords).then(|| read(self)).transpose()
    }

    /// Parses something optional. If that fails, the position does not change.
    pub(crate) fn optional<T>(&mut self, read: impl FnOnce(&mut Line<'a>) -> Result<T, ParseError>) -> Option<T> {
        let mut ahead = *self;
        let hides_errors = self.source.hides_errors.replace(true);
        let result = read(&mut ahead);
        self.source.hides_errors.set(hides_errors);

        let value = result.ok()?;
        *self = ahead;
        Some(value)
    }
}

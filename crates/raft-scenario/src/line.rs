//! Reads a line of a scenario word by word. The caller says what it expects next, so that errors can name it.
//!
//! There is no separate lexer. A [`SourceLine`] holds the text, and a [`Line`] is a cursor in it. Cursors are `Copy`:
//! the parser looks ahead on a copy, and assigns the copy back to keep what it has read. `accept` skips keywords if
//! they follow and returns whether they did; `expect` returns an error instead of `false`.
//!
//! Keywords that fail to match are noted in the `SourceLine`, which all cursors share. Completions and spelling hints
//! come from these notes, so even a failed attempt has an effect. Use [`Line::aside`] to avoid offering a keyword.

mod names;
mod numbers;
mod verbs;

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use playground_text::{ServerNames, Text, grammar, hints};

use crate::advice::advice;
use crate::error::{NameKind, NearestLines, ParseError, ParseErrorKind, Repair};
use crate::keys::Keys;
use crate::repair;
use crate::size::SizeLimit;
use crate::spelling::{in_ascii, is_cjk, nearest};
use crate::warning::Warning;
use verbs::Inflection;

pub(crate) use numbers::TIME_US_MAX;

/// The longest line that a hint rewrites. Errors shorten longer quotations, which would spoil the wording.
pub(crate) const QUOTED_CHARS_MAX: usize = 250;

/// A longer line gets no completions or corrections of its spelling, which would make it slow to parse.
const NOTED_BYTES_MAX: usize = 10_000;

/// A line of the scenario, and the keywords that the parser has tried in it.
#[derive(Debug)]
pub(crate) struct SourceLine<'a> {
    number: usize,
    written: &'a str,
    names: ServerNames,
    keys: Rc<Keys>,
    /// The same line with ASCII characters instead of their typographic variants. Both versions have the same number of
    /// characters.
    ascii: String,
    /// Where the spaces at the end of `ascii` begin.
    end: usize,
    /// The position of each character, computed on first use.
    offsets: OnceCell<Vec<CharOffset>>,
    /// Keywords that would have been valid, by their position in bytes.
    tried: RefCell<BTreeMap<usize, Vec<(&'static str, Offer)>>>,
    /// Whether errors are discarded. They then need no hints, which are slow to compute.
    hides_errors: Cell<bool>,
    /// Where the parser has found a comment, in bytes. A "#" in prose does not begin one.
    comment: Cell<Option<usize>>,
    /// The error for a value that is too long. It is kept here because the parser may go on to try other readings.
    exceeded: OnceCell<ParseError>,
    /// The line's first warning.
    warning: OnceCell<Text>,
}

/// A character's position in bytes, in both versions of a line.
#[derive(Debug)]
struct CharOffset {
    ascii: usize,
    written: usize,
}

/// Whether an editor offers a keyword that the parser has tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Offer {
    Preferred,
    /// Only if no preferred wording fits what has been typed.
    Synonym,
    /// The keyword is not valid here. It was only tried to diagnose a mistake.
    Never,
}

impl<'a> SourceLine<'a> {
    pub(crate) fn new(number: usize, written: &'a str) -> SourceLine<'a> {
        let ascii = in_ascii(written);
        SourceLine {
            number,
            written,
            names: ServerNames::default(),
            keys: Rc::default(),
            end: ascii.trim_end().len(),
            ascii,
            offsets: OnceCell::new(),
            tried: RefCell::default(),
            hides_errors: Cell::new(false),
            comment: Cell::new(None),
            exceeded: OnceCell::new(),
            warning: OnceCell::new(),
        }
    }

    /// Lets the line refer to servers by these names too.
    pub(crate) fn with_names(self, names: ServerNames) -> SourceLine<'a> {
        SourceLine { names, ..self }
    }

    pub(crate) fn with_keys(self, keys: Rc<Keys>) -> SourceLine<'a> {
        SourceLine { keys, ..self }
    }

    pub(crate) fn written(&self) -> &'a str {
        self.written
    }

    pub(crate) fn warning(&self) -> Option<Warning> {
        Some(Warning {
            line: self.number,
            message: self.warning.get()?.clone(),
        })
    }

    /// Prefers an exceeded limit to the error that the parser ended up with.
    pub(crate) fn cause_of(&self, error: ParseError) -> ParseError {
        self.exceeded.get().cloned().unwrap_or(error)
    }

    /// The line as it was written, up to the comment that the parser has found in it.
    pub(crate) fn without_comment(&self) -> &'a str {
        let comment = self
            .comment
            .get()
            .and_then(|at| self.offsets().get(self.chars_before(at)));
        comment.map_or(self.written, |offset| self.written[..offset.written].trim_end())
    }

    /// Turns off hints, for callers that discard the errors.
    pub(crate) fn without_hints(self) -> SourceLine<'a> {
        self.hides_errors.set(true);
        self
    }

    /// The keywords that the parser has tried after this beginning of the line.
    pub(crate) fn tried_after(&self, beginning: &str) -> Vec<(&'static str, Offer)> {
        let tried = self.tried.borrow();
        tried.get(&in_ascii(beginning).len()).cloned().unwrap_or_default()
    }

    /// A cursor at the start of the line.
    pub(crate) fn line(&self) -> Line<'_> {
        let mut line = Line {
            source: self,
            at: 0,
            inflection: Inflection::default(),
            offer: Offer::Preferred,
        };
        line.skip_space();
        line
    }

    /// The original text between two positions of `ascii`.
    fn original(&self, from: usize, to: usize) -> &'a str {
        let offset = |at: usize| {
            let offset = self.offsets().get(self.chars_before(at));
            offset.map_or(self.written.len(), |offset| offset.written)
        };
        self.written[offset(from)..offset(to)].trim()
    }

    /// How many characters there are before a position of `ascii`.
    fn chars_before(&self, at: usize) -> usize {
        self.offsets().partition_point(|offset| offset.ascii < at)
    }

    fn offsets(&self) -> &[CharOffset] {
        self.offsets.get_or_init(|| {
            let [ascii, written] =
                [&self.ascii, self.written].map(|text| text.char_indices().map(|(offset, _)| offset));
            ascii
                .zip(written)
                .map(|(ascii, written)| CharOffset { ascii, written })
                .collect()
        })
    }
}

/// A cursor in a line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Line<'a> {
    source: &'a SourceLine<'a>,
    /// The current position in the source's `ascii`, in bytes.
    at: usize,
    inflection: Inflection,
    /// Applies to the keywords that are tried from here.
    offer: Offer,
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
    pub(crate) fn aside(&self) -> Line<'a> {
        Line {
            offer: Offer::Never,
            ..*self
        }
    }

    /// Records that these words would have been valid here, for completions and suggestions.
    fn note(&self, words: &'static str, offer: Offer) {
        if self.source.end > NOTED_BYTES_MAX {
            return;
        }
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

    /// Whether only a comment or nothing follows.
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

    /// Skips everything up to the next semicolon, if there is one, and that too.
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

    pub(crate) fn error(&self, kind: ParseErrorKind) -> ParseError {
        ParseError {
            column: self.column(),
            ..ParseError::in_line(self.source.number, kind)
        }
    }

    /// Warns the author about this line, unless the cursor is only an [aside](Line::aside).
    pub(crate) fn warn(&self, message: Text) {
        if self.offer != Offer::Never {
            self.source.warning.get_or_init(|| message);
        }
    }

    /// Adds a hint to replace everything from here to `end` with `wording`. A line that is too long to quote gets none.
    pub(crate) fn suggest(&self, error: ParseError, end: &Line<'_>, wording: &str, hint: Text) -> ParseError {
        let source = self.source;
        if source.hides_errors.get() || source.written.chars().nth(QUOTED_CHARS_MAX).is_some() {
            return error;
        }
        let before: String = source.written.chars().take(self.column() - 1).collect();
        let after = &source.written[before.len() + end.written_since(self).len()..];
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

    /// Adds an example of a valid line: this line up to the cursor, followed by `rest`.
    pub(crate) fn with_example(&self, error: ParseError, rest: &str) -> ParseError {
        let example = format!("{} {rest}", self.written_since(&self.beginning()));
        ParseError {
            nearest: Some(Box::new(NearestLines::Example(example))),
            ..error
        }
    }

    /// The error for a line that does not continue with `what`.
    pub(crate) fn expected(&self, what: Text) -> ParseError {
        if self.source.hides_errors.get() {
            let found = String::new();
            return self.error(ParseErrorKind::Expected { what, found });
        }
        let found = match self.peek() {
            _ if self.is_at_end() => String::new(),
            "" => self.rest_as_written().chars().take(1).collect(),
            word => self.source.original(self.at, self.at + word.len()).to_string(),
        };
        let is_chinese = found.chars().any(|char| is_cjk(char) && char.is_alphabetic());
        let error = self.error(ParseErrorKind::Expected { what, found });
        match self.hint() {
            Some(hint) => error.with_hint(hint),
            None if is_chinese => error.with_hint(hints::keywords_are_english()),
            None => error,
        }
    }

    /// The error for a next word that is not the name of a `what`.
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

    /// Suggests what to write instead of the next word.
    fn hint(&self) -> Option<Text> {
        let advice = advice(&self.source.ascii[..self.at], self.rest());
        advice.or_else(|| self.suggestion().map(|meant| hints::did_you_mean(&meant)))
    }

    /// The valid keyword that the writer probably meant here.
    fn suggestion(&self) -> Option<String> {
        const CHARS_MAX: usize = 100;
        let rest = self.rest();
        let end = rest
            .char_indices()
            .nth(CHARS_MAX)
            .map_or(rest.len(), |(offset, _)| offset);
        let tried = self.source.tried.borrow();
        let here = tried.get(&self.at).into_iter().flatten();
        nearest(&rest[..end], here.map(|(words, _)| *words))
    }

    /// The next word; empty before a sign or at the end. A word can contain hyphens, but an arrow is not part of it.
    pub(crate) fn peek(&self) -> &'a str {
        let rest = self.rest();
        let mut end = 0;
        for (offset, char) in rest.char_indices() {
            let after = rest[offset + char.len_utf8()..].chars().next();
            let is_inside = char.is_alphanumeric()
                || char == '_'
                || char == '-' && offset > 0 && after.is_some_and(char::is_alphanumeric);
            if !is_inside {
                break;
            }
            end = offset + char.len_utf8();
        }
        &rest[..end]
    }

    /// Reads everything up to a comment or the end of the line.
    pub(crate) fn rest_before_comment(&mut self) -> &'a str {
        let start = *self;
        while !self.is_at_end()
            && let Some(char) = self.rest().chars().next()
        {
            self.skip(char.len_utf8());
        }
        self.written_since(&start)
    }

    /// Reads the next word, or any text in quotation marks.
    pub(crate) fn word(&mut self, what: Text) -> Result<&'a str, ParseError> {
        let start = *self;
        let word = self.word_of_any_length(what)?;
        if word.len() > SizeLimit::Value.bytes_max() {
            let error = start.error(ParseErrorKind::ExceedsLimit(SizeLimit::Value));
            self.source.exceeded.get_or_init(|| error.clone());
            return Err(error);
        }
        Ok(word)
    }

    fn word_of_any_length(&mut self, what: Text) -> Result<&'a str, ParseError> {
        if self.accept_sign("'") || self.accept_sign("‘") {
            let start = *self;
            let len = self.rest().find(['\'', '’']);
            self.at += len.ok_or_else(|| self.expected(grammar::closing_quote()))?;
            let text = self.written_since(&start);
            self.token();
            return Ok(text);
        }

        let is_quoted = self.accept_sign("\"");
        let start = *self;
        let word = self.peek();
        if !is_quoted && word.is_empty() {
            return Err(self.expected(what));
        }
        self.skip(word.len());
        if !is_quoted || self.accept_sign("\"") {
            return Ok(word);
        }
        let len = self.rest().find('"');
        self.at += len.ok_or_else(|| self.expected(grammar::closing_quote()))?;
        let text = self.written_since(&start);
        self.skip(1);
        Ok(text)
    }

    /// Skips these keywords, if they follow. Case is ignored, and so is the difference between singular and plural.
    pub(crate) fn accept(&mut self, words: &'static str) -> bool {
        self.accept_as(words, Offer::Preferred)
    }

    /// Skips all of the words or none. After a partial match, the missing words are also noted where the match ended.
    fn accept_as(&mut self, words: &'static str, offer: Offer) -> bool {
        let mut ahead = *self;
        let mut missing = words;
        for word in words.split(' ') {
            if !ahead.accept_word(word) {
                self.note(words, offer);
                if ahead.at > self.at {
                    ahead.note(missing, offer);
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
            self.note(sign, Offer::Preferred);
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
            Err(if self.aside().is_at_name('s') {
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
        let read = read(&mut ahead);
        self.source.hides_errors.set(hides_errors);
        let read = read.ok()?;
        *self = ahead;
        Some(read)
    }
}

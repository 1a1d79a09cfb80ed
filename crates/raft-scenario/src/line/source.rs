//! A line's text, and what the parser has found out about it.
//!
//! The parser reads a copy of the line in which typographic variants like "：" are replaced by ASCII characters.
//! Positions are byte offsets in that copy, and are translated back to quote the author. All cursors share one
//! `SourceLine`, so the fields that they add to are cells.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use playground_text::{Names, Text, hints};

use super::verbs::Inflection;
use super::{Line, Offer};
use crate::error::{ParseError, ParseErrorKind};
use crate::keys::Keys;
use crate::lists::one_of_many;
use crate::spelling::in_ascii;
use crate::warning::Warning;

/// Stands in for the word at the cursor. Without the colon, the header's parser would treat the line as prose.
pub(crate) const PROBE: &str = "\0:";

/// A line of the scenario, and the keywords that the parser has tried in it.
#[derive(Debug)]
pub(crate) struct SourceLine<'a> {
    pub(super) number: usize,
    pub(super) written: &'a str,
    pub(super) names: Names,
    pub(super) keys: Rc<Keys>,
    /// The same line with ASCII characters instead of their typographic variants. Both versions have the same number of
    /// characters.
    pub(super) ascii: String,
    /// Where the spaces at the end of `ascii` begin.
    pub(super) end: usize,
    /// The position of each character, computed on first use.
    offsets: OnceCell<Vec<CharOffset>>,
    /// Keywords that would have been valid, by their position in bytes.
    pub(super) tried: RefCell<BTreeMap<usize, Vec<(&'static str, Offer)>>>,
    /// Whether errors are discarded. They then need no hints, which are slow to compute.
    pub(super) hides_errors: Cell<bool>,
    /// Where the parser has found a comment, in bytes. A "#" in prose does not begin one.
    pub(super) comment: Cell<Option<usize>>,
    /// The error for a value that is too long. It is kept here because the parser may go on to try other readings.
    pub(super) exceeded: OnceCell<ParseError>,
    /// The line's first flaw.
    pub(super) flaw: OnceCell<Text>,
    /// The first of the line's other warnings.
    pub(super) doubt: OnceCell<Text>,
}

/// A character's position in bytes, in both versions of a line.
#[derive(Debug)]
struct CharOffset {
    ascii: usize,
    written: usize,
}

impl<'a> SourceLine<'a> {
    pub(crate) fn new(number: usize, written: &'a str) -> SourceLine<'a> {
        let ascii = in_ascii(written);
        SourceLine {
            number,
            written,
            names: Names::default(),
            keys: Rc::default(),
            end: ascii.trim_end().len(),
            ascii,
            offsets: OnceCell::new(),
            tried: RefCell::default(),
            hides_errors: Cell::new(false),
            comment: Cell::new(None),
            exceeded: OnceCell::new(),
            flaw: OnceCell::new(),
            doubt: OnceCell::new(),
        }
    }

    /// Lets the line refer to servers by these names too.
    pub(crate) fn with_names(self, names: Names) -> SourceLine<'a> {
        SourceLine { names, ..self }
    }

    pub(crate) fn with_keys(self, keys: Rc<Keys>) -> SourceLine<'a> {
        SourceLine { keys, ..self }
    }

    pub(crate) fn written(&self) -> &'a str {
        self.written
    }

    pub(crate) fn warnings(&self) -> impl Iterator<Item = Warning> {
        let flaw = self
            .flaw
            .get()
            .map(|message| Warning::flaw(self.number, message.clone()));
        let doubt = self
            .doubt
            .get()
            .map(|message| Warning::doubt(self.number, message.clone()));
        flaw.into_iter().chain(doubt)
    }

    /// The error to report for this line: the exceeded size limit if there was one, or else the parser's final error.
    pub(crate) fn cause_of(&self, mut error: ParseError) -> ParseError {
        if let Some(exceeded) = self.exceeded.get() {
            return exceeded.clone();
        }
        if matches!(
            error.kind,
            ParseErrorKind::Expected { .. } | ParseErrorKind::Unknown { .. }
        ) {
            error.next_keywords = self.describe_next_keywords(error.column).map(Box::new);
        }
        error
    }

    /// Lists the keywords at the furthest position that the parser has reached, unless that is before `column`.
    fn describe_next_keywords(&self, column: usize) -> Option<Text> {
        let (at, keywords) = self.tried.borrow().iter().rev().find_map(|(&at, tried)| {
            let preferred = tried.iter().filter(|(_, offer)| *offer == Offer::Preferred);
            let keywords: Vec<&str> = preferred.map(|(words, _)| *words).collect();
            (!keywords.is_empty() && self.chars_before(at) + 1 >= column).then_some((at, keywords))
        })?;
        let keywords = one_of_many(keywords);
        Some(match self.original(0, at).split_whitespace().next_back() {
            Some(last_word) => hints::keywords_after(last_word, keywords),
            None => hints::first_keywords(keywords),
        })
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
            data_colons_end: usize::MAX,
            is_among_keys: false,
            has_read_signs: false,
        };
        line.skip_space();
        line
    }

    /// The original text between two positions of `ascii`.
    pub(super) fn original(&self, from: usize, to: usize) -> &'a str {
        let offset = |at: usize| {
            let offset = self.offsets().get(self.chars_before(at));
            offset.map_or(self.written.len(), |offset| offset.written)
        };
        self.written[offset(from)..offset(to)].trim()
    }

    /// How many characters there are before a position of `ascii`.
    pub(super) fn chars_before(&self, at: usize) -> usize {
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

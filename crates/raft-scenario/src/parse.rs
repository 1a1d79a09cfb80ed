//! Parses the text of a scenario, line by line.
//!
//! A scenario is a header followed by blocks. Unindented lines go to the [`Head`] until the first trigger, like "at 5
//! ms". From then on, each one begins a block or adds to the last block. An indented line continues the text, block or
//! caption above it; [`Continuation`] says which.
//!
//! Parsing stops at the first error. To test a hint, the lines above the error are parsed again, followed by the
//! proposed replacement.

mod action;
mod block;
mod continuation;
mod impossible_log;
mod layout;
mod prose;
mod repeated;
mod trigger;
mod used_keys;

use std::rc::Rc;

use playground_text::{Names, grammar, hints};
use raft_sim::ConfigError;

use crate::error::{ParseError, ParseErrorKind};
use crate::head::{Continuation, Head, with_time_hint};
use crate::indentation::Indentation;
use crate::keys::Keys;
use crate::line::{Line, SourceLine};
use crate::presentation::declared_names;
use crate::repair::with_tried_hint;
use crate::size::SizeLimit;
use crate::{Block, Scenario, Warning, When};
use action::{parse_action, parse_within_us};
use block::add_actions;
use layout::{indentation, margin};
use trigger::expect_colon_of_block;
use used_keys::used_keys;

pub(crate) use layout::{lines, lines_with_endings, without_byte_order_mark};

impl Scenario {
    /// Parses a scenario. The [module](super) describes the format.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse(text: &str) -> Result<Scenario, ParseError> {
        Scenario::parse_with_names(text, Names::default())
    }

    /// Like [`Scenario::parse`]. If the scenario has no names of its own, its instructions can use these.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse_with_names(text: &str, names: Names) -> Result<Scenario, ParseError> {
        Scenario::parse_without_suggestions(text, names)
            .map_err(|error| with_conflicting_line(error, without_byte_order_mark(text), names))
    }

    /// Like [`Scenario::parse_with_names`], but without the search for the line that a refused line conflicts with,
    /// which takes much longer than parsing.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse_without_suggestions(text: &str, names: Names) -> Result<Scenario, ParseError> {
        let text = without_byte_order_mark(text);
        check_size(text)?;
        let parser = Parser::parse_lines(text, names, lines(text)).map_err(|error| {
            let above = error.line - 1;
            with_tried_hint(error, |line| {
                Parser::parse_lines(text, names, lines(text).take(above).chain([line])).map(drop)
            })
        })?;
        check_choices(&parser.script)?;
        let mut scenario = parser.head.finish(parser.script, lines(text).count().max(1))?;
        scenario.warnings = parser.warnings;
        Ok(scenario)
    }

    /// Whether a text looks like a scenario, perhaps with mistakes: one of its lines is a title or a block.
    pub fn is_meant(text: &str) -> bool {
        lines(text).any(|written| {
            let source = SourceLine::new(1, written);
            let mut title = source.line();
            let mut block = source.line();
            let is_title = title.accept_any(&["title", "标题", "標題"]) && title.accept_sign(":");
            let is_block = block.optional(When::parse).flatten().is_some() && block.accept_sign(":");
            is_title || (is_block && block.optional(parse_action).is_some())
        })
    }
}

/// What has been read so far. Lines must be passed to [`Parser::parse_line`] in order.
pub(crate) struct Parser {
    head: Head,
    script: Vec<Block>,
    continuation: Continuation,
    /// The indentation that all lines share, in characters. It is ignored.
    margin: usize,
    /// Read in advance, because the header can use the names above the line that declares them.
    names: Names,
    keys: Rc<Keys>,
    warnings: Vec<Warning>,
}

impl Parser {
    pub(crate) fn new(text: &str) -> Parser {
        let margin = margin(text);
        let headings = lines(text).filter(|line| indentation(line) <= margin);
        Parser {
            head: Head::default(),
            script: Vec::new(),
            continuation: Continuation::Nothing,
            margin,
            names: headings.filter_map(declared_names).fold(Names::default(), Names::or),
            keys: Rc::new(used_keys(text)),
            warnings: Vec::new(),
        }
    }

    /// Like [`Parser::new`]. If the text has no names of its own, its instructions can use these.
    pub(crate) fn with_names(text: &str, names: Names) -> Parser {
        let mut parser = Parser::new(text);
        parser.names = parser.names.or(names);
        parser
    }

    /// The parser for a text after it has read these lines, which can differ from the text's own.
    pub(crate) fn parse_lines<'a>(
        text: &str,
        names: Names,
        lines: impl Iterator<Item = &'a str>,
    ) -> Result<Parser, ParseError> {
        let mut parser = Parser::with_names(text, names);
        for (number, written) in (1..).zip(lines) {
            let source = parser.prepare_line(number, written);
            parser.parse_line(&source).map_err(|error| source.cause_of(error))?;
            parser.warnings.extend(source.warnings());
        }
        Ok(parser)
    }

    pub(crate) fn prepare_line<'a>(&self, number: usize, written: &'a str) -> SourceLine<'a> {
        SourceLine::new(number, written)
            .with_names(self.names)
            .with_keys(Rc::clone(&self.keys))
    }

    /// A cheap copy that accepts the same keywords in the next line but leaves out the earlier lines.
    pub(crate) fn trial_copy(&self) -> Parser {
        let mut parser = Parser {
            margin: self.margin,
            ..Parser::new("")
        };
        if let Some(block) = self.script.last() {
            // A choice or a goal needs the caption above it.
            let last_action = block.actions.last().cloned();
            parser
                .begin_block(SourceLine::new(1, "").line())
                .actions
                .extend(last_action);
        }
        parser.continuation = self.continuation;
        parser.head.presentation.show.clone_from(&self.head.presentation.show);
        parser
    }

    /// Whether a line continues the one above it.
    pub(crate) fn is_indented(&self, written: &str) -> bool {
        indentation(written) > self.margin
    }

    /// Reads the next line. After an error, parsing can continue with the following line.
    pub(crate) fn parse_line(&mut self, source: &SourceLine<'_>) -> Result<(), ParseError> {
        let line = source.line();
        let written = source.written();

        // Reject other languages' comment marks, except in continued prose, which can begin with anything.
        let is_text = matches!(self.continuation, Continuation::Text(_) | Continuation::Caption { .. });
        if let Some(mark) = comment_mark(written)
            && !(is_text && self.is_indented(written))
        {
            let error = line.error(ParseErrorKind::OtherComment { mark });
            return Err(error.with_hint(hints::comment_mark()));
        }
        if line.is_at_end() {
            if let Continuation::Text(field) = self.continuation
                && written.trim().is_empty()
                && let Some(text) = field.get_mut(&mut self.head)
            {
                // An empty line separates two paragraphs.
                text.push('\n');
            }
            return Ok(());
        }

        if self.is_indented(written) {
            return self.parse_continuation(line, Indentation::of(written));
        }

        self.parse_unindented(line)
    }

    /// An unindented line begins a block, adds to the last block, or belongs to the header if there is no block yet.
    fn parse_unindented(&mut self, mut line: Line<'_>) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        if self.head.accept_solution(&mut line, &self.script)? {
            self.parse_block(line, Ok(When::After(0)))
        } else if let Some(when) = When::parse(&mut line).transpose() {
            self.parse_block(line, when)
        } else if let Some(block) = self.script.last_mut() {
            // An action or expectation that belongs to the last block.
            self.continuation = Continuation::Block;
            let start = line;
            let parsed = add_actions(&mut line, block, is_sequence);
            parsed.map(|_| ()).map_err(|error| with_time_hint(start, error))
        } else {
            // A header line. Set `Mistake` first, so that it remains if `parse` returns an error.
            let above = std::mem::replace(&mut self.continuation, Continuation::Mistake);
            self.continuation = self.head.parse(&mut line, above)?;
            Ok(())
        }
    }

    /// Begins a block even if its trigger has an error, so that the lines below count as script.
    fn parse_block(&mut self, mut line: Line<'_>, when: Result<When, ParseError>) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        let block = self.begin_block(line);
        block.when = when?;
        if let When::Until(conditions) = &block.when {
            block.wait_us_max = parse_within_us(&mut line, conditions, "expect …")?;
        }
        if !line.is_at_end() {
            expect_colon_of_block(&mut line)?;
        }
        if !line.is_at_end() {
            add_actions(&mut line, block, is_sequence)?;
        }
        Ok(())
    }

    fn begin_block(&mut self, line: Line<'_>) -> &mut Block {
        self.continuation = Continuation::Block;
        self.script.push(Block::beginning_in(line));
        self.script.last_mut().expect("there is a block")
    }
}

/// If a well-worded line was refused because of another line, adds a hint that names that line.
fn with_conflicting_line(mut error: ParseError, text: &str, names: Names) -> ParseError {
    match (&error.kind, lines(text).nth(error.line - 1)) {
        (ParseErrorKind::Repeated(_), Some(written)) => {
            let above: Vec<&str> = lines(text).take(error.line - 1).collect();
            error.hint = repeated::hint(&above, written, Parser::new(text).names.or(names)).or(error.hint);
        }
        (ParseErrorKind::Config(ConfigError::InitialDisk(_)), _) if error.hint.is_none() => {
            error.hint = impossible_log::conflicting_line(text, names);
        }
        _ => {}
    }
    error
}

fn check_size(text: &str) -> Result<(), ParseError> {
    let exceeds = |line, limit| Err(ParseError::in_line(line, ParseErrorKind::ExceedsLimit(limit)));
    if text.len() > SizeLimit::Scenario.bytes_max() {
        return exceeds(1, SizeLimit::Scenario);
    }
    match lines(text).position(|line| line.len() > SizeLimit::Line.bytes_max()) {
        Some(position) => exceeds(position + 1, SizeLimit::Line),
        None => Ok(()),
    }
}

/// Checks that each question with choices has two to four of them, and that a later caption answers it.
fn check_choices(script: &[Block]) -> Result<(), ParseError> {
    let mut captions = script.iter().flat_map(Block::captions).peekable();
    while let Some((line, caption)) = captions.next() {
        if caption.choices.is_empty() {
            continue;
        }
        if !(2..=4).contains(&caption.choices.len()) {
            return Err(ParseError::in_line(line, ParseErrorKind::NumberOfChoices));
        }
        if captions.peek().is_none() {
            let kind = ParseErrorKind::Missing(grammar::answering_caption());
            return Err(ParseError::in_line(line, kind));
        }
    }
    Ok(())
}

/// Another programming language's comment mark, if the line begins with one.
fn comment_mark(line: &str) -> Option<&'static str> {
    const MARKS: &[&str] = &["--", "%", "/*", ";", "<!--"];
    MARKS.iter().find(|mark| line.trim_start().starts_with(**mark)).copied()
}

//! A scenario's header: titles, texts and settings.
//!
//! [`Head::parse`] collects the header's lines, one at a time. Settings can depend on each other, so the configuration
//! is only built and checked after the whole file has been read, in [`Head::finish`].
//!
//! A [`Line`] is a cursor into one line, and copying it saves a position. Throughout, `start` is the position at the
//! line's beginning, where errors point. A line is offered to one parser after another. Each returns `false` or `None`
//! if the line is not of its kind, and an error if the line is of its kind but malformed.

mod config_hints;
mod finish;
mod partial_text;
mod puzzle_lines;
mod questions;
mod texts;

use playground_text::{Text, grammar, hints};

use crate::disks::DiskLines;
use crate::error::{ParseError, ParseErrorKind};
use crate::indentation::Indentation;
use crate::instruction::Instruction;
use crate::line::Line;
use crate::newcomers::Placement;
use crate::opening::Opening;
use crate::presentation::Presentation;
use crate::setting::Setting;
use crate::spelling::in_ascii;
use crate::timeouts;
use crate::{Block, ScriptAction};
use partial_text::PartialText;
use puzzle_lines::PuzzleLines;
use questions::QuestionLines;
use raft_sim::ManualTimeout;
use texts::HeaderText;

pub(crate) use texts::heading_names;

/// The header lines that have been read so far.
#[derive(Default)]
pub(crate) struct Head {
    has_version: bool,
    title: PartialText,
    text: PartialText,
    keywords: PartialText,
    questions: QuestionLines,
    /// Each setting with its line number.
    settings: Vec<(usize, Setting)>,
    /// Settings of single servers and links, each with its line number and text. They run before the script.
    initial_actions: Vec<(usize, String, ScriptAction)>,
    disks: DiskLines,
    /// The election that `leader:` asks for.
    opening: Option<Opening>,
    manual_timeouts: Vec<ManualTimeout>,
    /// The zones of servers that the script adds.
    placements: Vec<Placement>,
    pub(crate) presentation: Presentation,
    seed: Option<u64>,
    /// How long a block waits for its condition, as set by `patience:`.
    wait_us_max: Option<u64>,
    puzzle: PuzzleLines,
}

/// What an indented line continues.
#[derive(Clone, Copy)]
pub(crate) enum Continuation {
    Nothing,
    /// A header line that has an error.
    Mistake,
    Text(HeaderText),
    Block,
    /// A caption whose first line is indented this far.
    Caption {
        indentation: Indentation,
        is_chinese: bool,
    },
}

impl Head {
    /// Reads an unindented header line, and returns what an indented line below it would continue. `continuation` is
    /// that result for the line above, and only affects hints.
    pub(crate) fn parse(
        &mut self,
        line: &mut Line<'_>,
        continuation: Continuation,
    ) -> Result<Continuation, ParseError> {
        let start = *line;
        if let Some(text) = self.parse_text(line)? {
            return Ok(Continuation::Text(text));
        }

        // Some keywords are only tried on a line with a colon. Without one, "My crash" is more likely a title than a
        // misspelling of a puzzle's "may: crash".
        let has_colon = line.rest_as_written().contains([':', '：']);
        if has_colon && (self.puzzle.task.parse_line(line)? || self.presentation.parse_line(line)?) {
            return Ok(Continuation::Nothing);
        }

        if line.accept("idea") {
            line.expect_colon(&start)?;
            self.puzzle.idea.parse_goal(line)?;
        } else if self.disks.parse(line)? {
            line.expect_end()?;
        } else {
            self.parse_setting(line, continuation, has_colon)?;
        }
        Ok(Continuation::Nothing)
    }

    /// Reads a line that configures the cluster or the run. Any other line is an error.
    fn parse_setting(
        &mut self,
        line: &mut Line<'_>,
        continuation: Continuation,
        has_colon: bool,
    ) -> Result<(), ParseError> {
        let start = *line;
        if self.parse_script_option(line, has_colon)? {
            return expect_end_of_sentence(line);
        }

        // A setting for some links, like "latency S1 <-> S3: 10 ms".
        if Instruction::is_change_of_links(start) {
            let change = Instruction::parse_link_change(line)?.expect("the line begins with a link setting");
            self.add_initial_action(change, &start, line);
            return expect_end_of_sentence(line);
        }

        match Setting::parse(line)? {
            // A setting for some servers, like "options of S2: pre-vote".
            Some((setting, Some(servers))) => {
                self.add_initial_action(Instruction::set_for_servers(servers, setting), &start, line);
                line.expect_end()
            }
            // A setting for the whole cluster, like "servers: 3".
            Some((setting, None)) => {
                self.add_setting(setting, start)?;
                expect_end_of_sentence(line)
            }
            None => Err(self.unknown_line_error(start, continuation, has_colon)),
        }
    }

    /// Reads an option that has its own field instead of being a [`Setting`], like "seed: 7" or "leader: S1". Returns
    /// whether the line has one.
    fn parse_script_option(&mut self, line: &mut Line<'_>, has_colon: bool) -> Result<bool, ParseError> {
        let start = *line;
        if parse_version(line)? {
            if self.has_version {
                return Err(repeated_error(start, grammar::quoted("version")));
            }
            self.has_version = true;
        } else if has_colon && line.accept("leader") {
            let opening = parse_opening(line, &start)?;
            set_once(&mut self.opening, opening, start, grammar::this_setting())?;
        } else if has_colon && let Some(timeouts) = timeouts::parse(line)? {
            timeouts.apply_to(&mut self.manual_timeouts);
        } else if let Some(placement) = Placement::parse(line)? {
            self.placements.push(placement);
        } else if line.accept("moves") {
            line.expect_colon(&start)?;
            let moves = line.integer(grammar::number())?;
            set_once(&mut self.puzzle.moves, moves, start, grammar::quoted("moves"))?;
        } else if line.accept("seed") {
            line.expect_colon(&start)?;
            let seed = line.integer_up_to(u64::MAX, grammar::number())?;
            set_once(&mut self.seed, seed, start, grammar::seed())?;
        } else if line.accept("patience") {
            line.expect_colon(&start)?;
            let us = line.time_us()?;
            set_once(&mut self.wait_us_max, us, start, grammar::patience())?;
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// Adds the instruction that is written between `start` and `end`, to be carried out before the script.
    fn add_initial_action(&mut self, instruction: Instruction, start: &Line<'_>, end: &Line<'_>) {
        let text = end.written_since(start).to_string();
        let action = ScriptAction::Do(instruction);
        self.initial_actions.push((start.number(), text, action));
    }

    /// Adds a setting for the whole cluster. It must not repeat or contradict an earlier one.
    fn add_setting(&mut self, setting: Setting, start: Line<'_>) -> Result<(), ParseError> {
        let is_same_kind = |other: &Setting| std::mem::discriminant(other) == std::mem::discriminant(&setting);
        let mut others = self.settings.iter().map(|(_, other)| other);
        if others.clone().any(is_same_kind) {
            return Err(repeated_error(start, grammar::this_setting()));
        }
        // The only contradiction is a heartbeat timeout with standard elections, so the hint suggests two-stage ones.
        if others.any(|other| other.contradicts(&setting)) {
            return Err(start
                .error(ParseErrorKind::Contradiction)
                .with_hint(hints::use_two_stages()));
        }
        self.settings.push((start.number(), setting));
        Ok(())
    }

    /// The error for an unrecognized line, with a guess at what it was meant to be.
    fn unknown_line_error(&self, start: Line<'_>, continuation: Continuation, has_colon: bool) -> ParseError {
        let what = grammar::setting_or_step();
        let error = with_time_hint(start, start.expected(what));
        let written = start.rest_as_written();

        // An instruction or expectation, like "crash S1", only lacks a time.
        let mut rest = start.quiet_copy();
        let is_instruction = rest.accept("expect") || (Instruction::parse(&mut rest).is_ok() && rest.is_at_end());
        if is_instruction {
            return start.suggest_rest(error, &format!("at 0 ms: {written}"));
        }
        if has_colon || error.hint.is_some() {
            return error;
        }

        // The line is prose. At the top of the file it is probably the title, and below a text it probably continues
        // that text.
        let is_first = self.title.en.is_none() && self.title.zh.is_none() && self.settings.is_empty();
        if is_first && matches!(continuation, Continuation::Nothing) {
            start.suggest_rest(error, &format!("title: {written}"))
        } else if matches!(continuation, Continuation::Text(_)) {
            error.with_hint(hints::indent())
        } else {
            error
        }
    }

    /// Skips the keyword that begins a puzzle's solution, if it comes next. `script` holds the blocks above it.
    pub(crate) fn accept_solution(&mut self, line: &mut Line<'_>, script: &[Block]) -> Result<bool, ParseError> {
        let start = *line;
        if !line.accept("solution") {
            return Ok(false);
        }
        set_once(&mut self.puzzle.solution, start.number(), start, grammar::solution())?;
        // Exactly one caption precedes the solution: the one that states the task.
        match script.iter().flat_map(Block::captions).count() {
            1 => Ok(true),
            _ => Err(start.error(ParseErrorKind::NumberOfTasks)),
        }
    }
}

/// Expects the end of the line, after an optional period.
fn expect_end_of_sentence(line: &mut Line<'_>) -> Result<(), ParseError> {
    line.accept_sign(".");
    line.expect_end()
}

/// Parses ": S1" after "leader".
fn parse_opening(line: &mut Line<'_>, start: &Line<'_>) -> Result<Opening, ParseError> {
    line.expect_colon(start)?;
    line.refuse_displayed_name()?;
    Ok(Opening {
        leader: line.server()?,
        line: start.number(),
        text: line.written_since(start).to_owned(),
    })
}

/// Stores the value of a heading that may appear only once. `what` names the heading in the error.
fn set_once<T>(field: &mut Option<T>, value: T, start: Line<'_>, what: Text) -> Result<(), ParseError> {
    match field.replace(value) {
        Some(_) => Err(repeated_error(start, what)),
        None => Ok(()),
    }
}

fn repeated_error(start: Line<'_>, what: Text) -> ParseError {
    let error = start.error(ParseErrorKind::Repeated(what));
    error.with_hint(hints::remove_one())
}

/// Parses "version: 2". Returns `false` if the line begins with something else.
pub(crate) fn parse_version(line: &mut Line<'_>) -> Result<bool, ParseError> {
    let start = *line;
    if !line.accept("version") {
        return Ok(false);
    }
    line.expect_colon(&start)?;
    let value = *line;
    match line.rest_before_comment() {
        given if in_ascii(given) == "2" => Ok(true),
        given => Err(value.error(ParseErrorKind::Version(given.to_owned()))),
    }
}

/// Adds a hint if the line begins with a time that lacks "at" or "+", like "100 ms:" or "@100 ms:".
pub(crate) fn with_time_hint(start: Line<'_>, error: ParseError) -> ParseError {
    let mut line = start.quiet_copy();
    line.accept_sign("@");
    let time_start = line;
    if line.time_us().is_err() {
        return error;
    }
    let time = line.written_since(&time_start);
    line.accept_sign(":");
    start.suggest(error, &line, &format!("at {time}:"), hints::time_of_step(time))
}

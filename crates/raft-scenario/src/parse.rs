//! Parses the text of a scenario, line by line.
//!
//! A scenario is a header followed by steps. Unindented lines go to the [`Head`] until the first trigger, like
//! "at 5 ms". From then on, each one begins a step or adds to the last step. An indented line continues the text, step
//! or caption above it; [`Continuation`] says which.
//!
//! Parsing stops at the first error. To test a hint or find similar valid lines, the lines above the error are parsed
//! again, followed by the proposed replacement.

mod prose;
mod repeated;

use std::rc::Rc;

use playground_text::{ServerNames, grammar, hints, mistakes};
use raft_core::Instant;

use crate::caption::{Annotation, Caption, CaptionLine, NoteOwner};
use crate::condition::Condition;
use crate::disks::DiskLines;
use crate::error::{ParseError, ParseErrorKind};
use crate::head::{Continuation, Head, heading_names, hint_at_time};
use crate::indentation::Indentation;
use crate::instruction::Instruction;
use crate::keys::Keys;
use crate::line::{Line, SourceLine};
use crate::lists::one_of_or_end;
use crate::nearest::{Grammar, with_nearest};
use crate::presentation::declared_names;
use crate::quantities::time;
use crate::repair::with_tried_hint;
use crate::setting::Setting;
use crate::size::SizeLimit;
use crate::task::Choice;
use crate::{Scenario, ScriptAction, ScriptStep, Warning, When};
use prose::{ActionKind, check_continuation, check_no_action, continue_text, is_certainly_script};

impl Scenario {
    /// Parses a scenario. The [module](super) describes the format.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse(text: &str) -> Result<Scenario, ParseError> {
        Scenario::parse_with_names(text, ServerNames::default())
    }

    /// Like [`Scenario::parse`]. If the scenario has no names of its own, its instructions can use these.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse_with_names(text: &str, names: ServerNames) -> Result<Scenario, ParseError> {
        Scenario::parse_without_suggestions(text, names)
            .map_err(|error| with_suggestions(error, without_byte_order_mark(text), names))
    }

    /// Like [`Scenario::parse_with_names`], but without the search for the [nearest](ParseError::nearest) valid lines,
    /// which takes much longer than parsing.
    ///
    /// # Errors
    ///
    /// The first error, with its position.
    pub fn parse_without_suggestions(text: &str, names: ServerNames) -> Result<Scenario, ParseError> {
        let text = without_byte_order_mark(text);
        check_size(text)?;
        let parser = Parser::after(text, names, lines(text)).map_err(|error| {
            let above = error.line - 1;
            with_tried_hint(error, |line| {
                Parser::after(text, names, lines(text).take(above).chain([line])).map(drop)
            })
        })?;
        check_choices(&parser.script)?;
        let mut scenario = parser.head.finish(parser.script, lines(text).count().max(1))?;
        scenario.warnings = parser.warnings;
        Ok(scenario)
    }

    /// Whether a text is meant to be a scenario, perhaps with mistakes: one of its lines is a title or a step.
    pub fn is_meant(text: &str) -> bool {
        lines(text).any(|written| {
            let source = SourceLine::new(1, written);
            let mut title = source.line();
            let mut step = source.line();
            let is_title = title.accept_any(&["title", "标题", "標題"]) && title.accept_sign(":");
            let is_step = step.optional(When::parse).flatten().is_some() && step.accept_sign(":");
            is_title || is_step && step.optional(action).is_some()
        })
    }
}

/// Adds to an error what the author could write instead.
fn with_suggestions(mut error: ParseError, text: &str, names: ServerNames) -> ParseError {
    let above = lines(text).take(error.line - 1);
    let Some(written) = lines(text).nth(error.line - 1) else {
        return error;
    };
    if matches!(error.kind, ParseErrorKind::Repeated(_)) {
        let names = Parser::new(text).names.or(names);
        error.hint = repeated::hint(&above.collect::<Vec<_>>(), written, names).or(error.hint);
    } else if error.is_about_wording()
        && let Ok(parser) = Parser::after(text, names, above)
    {
        error = parser.with_nearest(error, written);
    }
    error
}

/// What has been read so far. Lines must be passed to [`Parser::parse_line`] in order.
pub(crate) struct Parser {
    head: Head,
    script: Vec<ScriptStep>,
    continues: Continuation,
    /// The indentation that all lines share, in characters. It is ignored.
    margin: usize,
    /// Read in advance, because the header can use the names above the line that declares them.
    names: ServerNames,
    keys: Rc<Keys>,
    warnings: Vec<Warning>,
}

impl Parser {
    pub(crate) fn new(text: &str) -> Parser {
        let margin = margin(text);
        let mut headings = lines(text).filter(|line| indentation(line) <= margin);
        Parser {
            head: Head::default(),
            script: Vec::new(),
            continues: Continuation::Nothing,
            margin,
            names: headings.find_map(declared_names).unwrap_or_default(),
            keys: Rc::new(Keys::of(text)),
            warnings: Vec::new(),
        }
    }

    /// The parser for a text after it has read these lines, which can differ from the text's own.
    pub(crate) fn after<'a>(
        text: &str,
        names: ServerNames,
        lines: impl Iterator<Item = &'a str>,
    ) -> Result<Parser, ParseError> {
        let mut parser = Parser::new(text);
        parser.names = parser.names.or(names);
        for (number, written) in (1..).zip(lines) {
            let source = parser.source(number, written);
            parser.parse_line(&source).map_err(|error| source.cause_of(error))?;
            parser.warnings.extend(source.warning());
        }
        Ok(parser)
    }

    pub(crate) fn source<'a>(&self, number: usize, written: &'a str) -> SourceLine<'a> {
        SourceLine::new(number, written)
            .with_names(self.names)
            .with_keys(Rc::clone(&self.keys))
    }

    /// Adds suggestions to the error of the next line.
    fn with_nearest(&self, error: ParseError, written: &str) -> ParseError {
        let mut after = self.context();
        if after.parse_line(&self.source(1, written)).is_ok() {
            // The line only conflicts with an earlier one.
            return error;
        }
        let grammar = Grammar {
            source: &|written| self.source(1, written),
            parse: &|source| self.context().parse_line(source),
            fits_cluster: &|written| {
                let mut parser = self.context();
                parser.parse_line(&self.source(1, written)).is_ok() && parser.head.config().is_ok()
            },
            is_header: after.script.is_empty(),
            zones: self.head.zones(),
            successors: &self.head.first_followers(),
        };
        with_nearest(error, written, &grammar)
    }

    /// A cheap copy that accepts the same keywords in the next line but leaves out the earlier lines.
    pub(crate) fn context(&self) -> Parser {
        let mut parser = Parser {
            margin: self.margin,
            ..Parser::new("")
        };
        if let Some(step) = self.script.last() {
            // A choice or a goal needs the caption above it.
            let last_action = step.actions.last().cloned();
            parser
                .begin_step(SourceLine::new(1, "").line())
                .actions
                .extend(last_action);
        }
        parser.continues = self.continues;
        parser.head.presentation.show.clone_from(&self.head.presentation.show);
        parser
    }

    /// Whether a line continues the one above it.
    pub(crate) fn is_indented(&self, written: &str) -> bool {
        indentation(written) > self.margin
    }

    /// Reads the next line. After an error, parsing can continue with the following line.
    pub(crate) fn parse_line(&mut self, source: &SourceLine<'_>) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        let mut line = source.line();
        let written = source.written();
        // Captions and texts can begin with anything.
        let is_text = matches!(self.continues, Continuation::Text(_) | Continuation::Caption { .. });
        if let Some(mark) = comment_mark(written)
            && !(is_text && self.is_indented(written))
        {
            let error = line.error(ParseErrorKind::OtherComment { mark });
            return Err(error.with_hint(hints::comment_mark()));
        }
        if line.is_at_end() {
            if let Continuation::Text(field) = self.continues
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
        let when = if self.head.begins_solution(&mut line, &self.script)? {
            Some(Ok(When::After(0)))
        } else {
            When::parse(&mut line).transpose()
        };
        if let Some(when) = when {
            self.parse_step(line, when)
        } else if let Some(step) = self.script.last_mut() {
            // An action or expectation that belongs to the last step.
            self.continues = Continuation::Step;
            let start = line;
            let parsed = add_actions(&mut line, step, is_sequence);
            parsed.map(|_| ()).map_err(|error| hint_at_time(start, error))
        } else {
            let above = std::mem::replace(&mut self.continues, Continuation::Mistake);
            self.continues = self.head.parse(&mut line, above)?;
            Ok(())
        }
    }

    /// Begins a step even if its trigger has an error, so that the lines below count as script.
    fn parse_step(&mut self, mut line: Line<'_>, when: Result<When, ParseError>) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        let step = self.begin_step(line);
        step.when = when?;
        if matches!(step.when, When::Until(_)) {
            step.wait_us_max = within_us(&mut line)?;
        }
        if !line.is_at_end() {
            expect_colon_of_step(&mut line)?;
        }
        if !line.is_at_end() {
            add_actions(&mut line, step, is_sequence)?;
        }
        Ok(())
    }

    fn begin_step(&mut self, line: Line<'_>) -> &mut ScriptStep {
        self.continues = Continuation::Step;
        self.script.push(ScriptStep {
            line: line.number(),
            text: line.whole().trim().to_string(),
            when: When::After(0),
            wait_us_max: None,
            actions: Vec::new(),
        });
        self.script.last_mut().expect("there is a step")
    }

    fn parse_continuation(&mut self, mut line: Line<'_>, indentation: Indentation) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        match self.continues {
            Continuation::Text(field) if !is_certainly_script(line) => {
                if let Some(text) = field.get_mut(&mut self.head) {
                    continue_text(text, line.rest_as_written());
                }
            }
            Continuation::Caption {
                indentation: column,
                is_chinese,
            } if indentation.is_deeper_than(column)
                || indentation.looks_deeper_than(column) && ActionKind::of(line).is_none() =>
            {
                let step = self.script.last_mut().expect("there is a step");
                if let Some((_, _, ScriptAction::Say(caption))) = step.actions.last_mut() {
                    let text = caption.words_mut(is_chinese);
                    check_continuation(text, line, indentation.is_deeper_than(column))?;
                    check_no_action(line, ActionKind::Instruction)?;
                    continue_text(text, line.rest_as_written());
                }
            }
            Continuation::Step | Continuation::Caption { .. } => {
                let step = self.script.last_mut().expect("there is a step");
                self.continues = match add_actions(&mut line, step, is_sequence)? {
                    Some(OpenCaption { is_chinese }) => Continuation::Caption {
                        indentation,
                        is_chinese,
                    },
                    None => Continuation::Step,
                };
            }
            // An action shows that the mistake above was meant to be a step.
            Continuation::Mistake => {
                let mut ahead = line;
                if action(&mut ahead).is_ok() || CaptionLine::parse(&mut line, is_sequence)?.is_some() {
                    self.begin_step(line);
                }
            }
            Continuation::Text(_) | Continuation::Nothing => {
                let error = line.error(ParseErrorKind::Indented);
                return Err(error.with_hint(hints::unindent()));
            }
        }
        Ok(())
    }
}

/// Some editors put an invisible mark at the start of a file.
pub(crate) fn without_byte_order_mark(text: &str) -> &str {
    text.strip_prefix('\u{feff}').unwrap_or(text)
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
fn check_choices(script: &[ScriptStep]) -> Result<(), ParseError> {
    let mut captions = script.iter().flat_map(ScriptStep::captions).peekable();
    while let Some((line, caption)) = captions.next() {
        let kind = match caption.choices.len() {
            1 | 5.. => ParseErrorKind::NumberOfChoices,
            2.. if captions.peek().is_none() => ParseErrorKind::Missing(grammar::answering_caption()),
            _ => continue,
        };
        return Err(ParseError::in_line(line, kind));
    }
    Ok(())
}

/// Another programming language's comment mark, if the line begins with one.
fn comment_mark(line: &str) -> Option<&'static str> {
    const MARKS: &[&str] = &["--", "%", "/*", ";", "<!--"];
    MARKS.iter().find(|mark| line.trim_start().starts_with(**mark)).copied()
}

/// Splits a text into lines at any system's line endings.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = &str> {
    lines_with_endings(text).map(|(line, _)| line)
}

pub(crate) fn lines_with_endings(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = Some(text).filter(|text| !text.is_empty());
    std::iter::from_fn(move || {
        let text = rest?;
        let end = text.find(['\n', '\r', '\u{2028}', '\u{2029}']).unwrap_or(text.len());
        let after = &text[end..];
        let break_len = if after.starts_with("\r\n") {
            2
        } else {
            after.chars().next().map_or(0, char::len_utf8)
        };
        rest = Some(&after[break_len..]).filter(|rest| !rest.is_empty());
        Some((&text[..end], &after[..break_len]))
    })
}

/// The indentation that all lines share, as in a scenario copied from another text.
fn margin(text: &str) -> usize {
    let filled = lines(text).filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with(['#', '＃']));
    filled.map(indentation).min().unwrap_or(0)
}

fn indentation(line: &str) -> usize {
    line.chars().take_while(|char| char.is_whitespace()).count()
}

/// Skips the colon, which must follow if an action comes next.
fn expect_colon_of_step(line: &mut Line<'_>) -> Result<(), ParseError> {
    if line.accept_sign(":") {
        return Ok(());
    }
    let here = *line;
    let mut ahead = here.aside();
    let _is_other_sign = [",", ";", ".", "-"].iter().any(|sign| ahead.accept_sign(sign));
    let first = ahead;
    let is_action = match action(&mut ahead) {
        Ok(_) => true,
        // The first word of the action was understood.
        Err(error) => error.column > first.column(),
    };
    if is_action {
        let step = here.written_since(&line.beginning());
        let action = first.rest_as_written();
        let error = here.error(ParseErrorKind::NoColon);
        return Err(line.beginning().suggest_rest(error, &format!("{step}: {action}")));
    }
    Err(here.expected(one_of_or_end(&[":", "and", "or"])))
}

/// A line has started a caption's text, which more deeply indented lines can continue.
struct OpenCaption {
    is_chinese: bool,
}

/// Parses one or more actions and expectations, or a line of a caption, and adds them to the step.
fn add_actions(
    line: &mut Line<'_>,
    step: &mut ScriptStep,
    is_sequence: bool,
) -> Result<Option<OpenCaption>, ParseError> {
    loop {
        let start = *line;
        if let Some(caption_line) = CaptionLine::parse(line, is_sequence)? {
            match caption_line {
                CaptionLine::Words { .. } => check_no_action(*line, ActionKind::Instruction)?,
                // A note is so terse that it can read like an instruction.
                CaptionLine::Annotation(Annotation::Note(..)) | CaptionLine::Note(..) => {
                    check_no_action(*line, ActionKind::NamesServer)?;
                }
                _ => {}
            }
            return add_to_caption(caption_line, *line, start, step, is_sequence);
        }
        let action = action(line)?;
        step.actions
            .push((line.number(), line.written_since(&start).to_string(), action));
        let goes_on = line.accept_sign(";") || line.accept_sign(",") || line.accept("and");
        if !goes_on {
            line.accept_sign(".");
            return line.expect_end().map(|()| None);
        }
        if line.is_at_end() {
            return Ok(None);
        }
    }
}

/// Adds a line to the step's last caption. Begins a new caption instead if there is none, if an action has followed it,
/// or if it already has text in this language.
fn add_to_caption(
    caption_line: CaptionLine,
    mut line: Line<'_>,
    start: Line<'_>,
    step: &mut ScriptStep,
    is_sequence: bool,
) -> Result<Option<OpenCaption>, ParseError> {
    let text = start.rest_as_written().to_string();
    let last = match step.actions.last_mut() {
        Some((_, _, ScriptAction::Say(caption))) => Some(caption),
        _ => None,
    };
    let no_caption = || {
        start
            .expected(grammar::caption_before())
            .with_hint(hints::add_caption())
    };
    match caption_line {
        CaptionLine::Annotation(Annotation::Note(who, note)) if is_sequence && last.is_none() => {
            let note = ScriptAction::Note(NoteOwner::Servers(who), note);
            step.actions.push((line.number(), text, note));
        }
        CaptionLine::Note(lifelines, note) => {
            // The caption stays last, so that the next lines can add to it.
            let has_caption = last.is_some();
            let index = step.actions.len() - usize::from(has_caption);
            let note = ScriptAction::Note(NoteOwner::Lifelines(lifelines), note);
            step.actions.insert(index, (line.number(), text, note));
        }
        CaptionLine::Annotation(annotation) => {
            let caption = last.ok_or_else(no_caption)?;
            caption.annotations.push((line.number(), text, annotation));
        }
        CaptionLine::Look => {
            let mut whole = start;
            last.ok_or_else(no_caption)?.look.parse_line(&mut whole)?;
        }
        CaptionLine::Goal => last.ok_or_else(no_caption)?.task.parse_goal(&mut line)?,
        CaptionLine::Choice => {
            let no_question = || {
                start
                    .expected(grammar::question_before())
                    .with_hint(hints::add_question())
            };
            let question = last.filter(|caption| caption.is_question).ok_or_else(no_question)?;
            question.choices.push(Choice::parse(&mut line)?);
        }
        CaptionLine::Words {
            is_chinese,
            is_question,
        } => {
            let words = line.rest_as_written().to_string();
            match last.map(|caption| caption.words_mut(is_chinese)) {
                Some(text) if text.is_empty() => *text = words,
                _ => {
                    let mut caption = Caption {
                        is_question,
                        ..Caption::default()
                    };
                    *caption.words_mut(is_chinese) = words;
                    step.actions.push((start.number(), text, ScriptAction::Say(caption)));
                }
            }
            return Ok(Some(OpenCaption { is_chinese }));
        }
    }
    Ok(None)
}

fn action(line: &mut Line<'_>) -> Result<ScriptAction, ParseError> {
    let start = *line;
    if line.accept_any(&["expect", "assert", "check", "verify"]) {
        return expectation(&start, line);
    }
    if line.accept("begin the diagram") {
        return Ok(ScriptAction::BeginDiagram);
    }
    Instruction::parse(line)
        .map(ScriptAction::Do)
        .map_err(|error| late_header_error(start).unwrap_or(error))
}

/// Parses what follows the "expect" at `start`.
fn expectation(start: &Line<'_>, line: &mut Line<'_>) -> Result<ScriptAction, ParseError> {
    let _is_optional = line.accept_sign(":") || line.accept("that");
    let conditions = Condition::parse_all(line, false)?;
    let without_deadline = line.written_since(start);
    let Some(us) = within_us(line)? else {
        return Ok(ScriptAction::Expect(conditions));
    };

    // "nothing violated within 2 s" passes at once, but its author may want to watch the whole 2 s.
    if conditions.iter().all(Condition::denies_event) {
        line.warn(mistakes::never_within(&format!("+{}: {without_deadline}", time(us))));
    }
    Ok(ScriptAction::ExpectWithin(conditions, us))
}

fn within_us(line: &mut Line<'_>) -> Result<Option<u64>, ParseError> {
    line.after_keyword(&["within"], Line::time_us)
}

/// The error for a header line that comes after the first step, if this is one.
fn late_header_error(start: Line<'_>) -> Option<ParseError> {
    let start = start.aside();
    let late = || start.error(ParseErrorKind::AfterFirstStep).with_hint(hints::move_up());
    let mut line = start;
    let parsed = Setting::parse(&mut line);
    let or_change = |change: &str| Some(start.suggest(late(), &line, change, hints::move_up_or_change(change)));
    match parsed {
        Ok(Some((setting, servers))) if servers.is_some() || setting.is_node_setting() => {
            or_change(&format!("set {}", line.written_since(&start)))
        }
        Ok(Some((setting, _))) if Instruction::of_setting(&setting).is_some() => or_change(
            &line
                .written_since(&start)
                .replacen([':', '：'], " ", 1)
                .replace("  ", " "),
        ),
        Ok(Some(_)) => Some(late()),
        Ok(None) | Err(_) => {
            let mut names = heading_names().chain([
                "version", "seed", "patience", "may", "moves", "idea", "leader", "timeouts",
            ]);
            let is_heading = names.any(|name| {
                let mut line = start;
                line.accept(name) && line.accept_sign(":")
            });
            (is_heading || DiskLines::begin(start) || start.aside().accept_any(&["zone of", "timeouts of"])).then(late)
        }
    }
}

impl When {
    /// Returns `None` if the line does not begin a step.
    ///
    /// A branch that is not taken can still consume words. This is how "at +5 ms" and "wait 5 ms" reach the branch for
    /// "+5 ms", with only the time left to read.
    fn parse(line: &mut Line<'_>) -> Result<Option<When>, ParseError> {
        if line.accept("at") && !line.accept_sign("+") {
            let at = Instant(line.time_us()?);
            let steps = line.after_keyword(&["after"], |line| line.quantity("steps", grammar::number_of_steps()))?;
            Ok(Some(steps.map_or(When::At(at), |steps| When::AtStep(at, steps))))
        } else if line.accept_any(&["when", "wait until", "then when", "then wait until"]) {
            Condition::parse_all(line, true).map(|conditions| Some(When::Until(conditions)))
        } else if line.accept("then") {
            Ok(Some(When::After(0)))
        } else if line.accept_synonyms(&["after", "wait for", "wait"]) && !line.is_at_digit() {
            Condition::parse_all(line, true).map(|conditions| Some(When::Until(conditions)))
        } else if line.accept_sign("+") || line.is_after_beginning() {
            line.time_us().map(|us| Some(When::After(us)))
        } else {
            Ok(None)
        }
    }
}

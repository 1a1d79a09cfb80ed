//! Parses a step's actions: instructions, expectations and captions.
//!
//! A line can have several instructions and expectations. A caption takes the rest of its line, and the lines below it
//! can add a translation, highlights, notes or choices. `is_sequence` says whether the scenario shows a sequence
//! diagram, in which a note needs no caption.

use playground_text::{grammar, hints, mistakes};

use super::prose::{ActionLikeness, check_no_action};
use crate::caption::{Annotation, Caption, CaptionLine, NoteOwner};
use crate::condition::Condition;
use crate::disks::DiskLines;
use crate::error::{ParseError, ParseErrorKind};
use crate::head::heading_names;
use crate::instruction::Instruction;
use crate::line::Line;
use crate::quantities::time;
use crate::setting::Setting;
use crate::task::Choice;
use crate::{ScriptAction, ScriptStep};

/// A line has started a caption's text, which more deeply indented lines can continue.
pub(super) struct OpenCaption {
    pub(super) is_chinese: bool,
}

/// Parses one or more actions and expectations, or a line of a caption, and adds them to the step.
pub(super) fn add_actions(
    line: &mut Line<'_>,
    step: &mut ScriptStep,
    is_sequence: bool,
) -> Result<Option<OpenCaption>, ParseError> {
    loop {
        let start = *line;
        if let Some(caption_line) = CaptionLine::parse(line, is_sequence)? {
            check_caption_text(&caption_line, *line)?;
            return add_to_caption(caption_line, *line, start, step, is_sequence);
        }
        let action = parse_action(line)?;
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

/// Refuses a caption or a note whose text has swallowed an action.
fn check_caption_text(caption_line: &CaptionLine, text: Line<'_>) -> Result<(), ParseError> {
    match caption_line {
        CaptionLine::Words { .. } => check_no_action(text, ActionLikeness::Instruction),
        // A terse note can read like an instruction, so it takes stronger evidence to reject one.
        CaptionLine::Annotation(Annotation::Note(..)) | CaptionLine::Note(..) => {
            check_no_action(text, ActionLikeness::NamesServer)
        }
        _ => Ok(()),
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
    let last_caption = match step.actions.last_mut() {
        Some((_, _, ScriptAction::Say(caption))) => Some(caption),
        _ => None,
    };
    let no_caption = || {
        start
            .expected(grammar::caption_before())
            .with_hint(hints::add_caption())
    };
    match caption_line {
        CaptionLine::Annotation(Annotation::Note(who, note)) if is_sequence && last_caption.is_none() => {
            let note = ScriptAction::Note(NoteOwner::Servers(who), note);
            step.actions.push((line.number(), text, note));
        }
        CaptionLine::Note(lifelines, note) => {
            // The caption stays last, so that the next lines can add to it.
            let has_caption = last_caption.is_some();
            let index = step.actions.len() - usize::from(has_caption);
            let note = ScriptAction::Note(NoteOwner::Lifelines(lifelines), note);
            step.actions.insert(index, (line.number(), text, note));
        }
        CaptionLine::Annotation(annotation) => {
            let caption = last_caption.ok_or_else(no_caption)?;
            caption.annotations.push((line.number(), text, annotation));
        }
        CaptionLine::DisplaySetting => {
            let mut whole = start;
            last_caption.ok_or_else(no_caption)?.look.parse_line(&mut whole)?;
        }
        CaptionLine::Goal => last_caption.ok_or_else(no_caption)?.task.parse_goal(&mut line)?,
        CaptionLine::Choice => {
            let Some(question) = last_caption.filter(|caption| caption.is_question) else {
                let error = start.expected(grammar::question_before());
                return Err(error.with_hint(hints::add_question()));
            };
            question.choices.push(Choice::parse(&mut line)?);
        }
        CaptionLine::Words {
            is_chinese,
            is_question,
        } => {
            let words = line.rest_as_written().to_string();
            match last_caption.map(|caption| caption.words_mut(is_chinese)) {
                Some(translation) if translation.is_empty() => *translation = words,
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

pub(super) fn parse_action(line: &mut Line<'_>) -> Result<ScriptAction, ParseError> {
    let start = *line;
    if line.accept_any(&["expect", "assert", "check", "verify"]) {
        return parse_expectation(&start, line);
    }
    if line.accept("begin the diagram") {
        return Ok(ScriptAction::BeginDiagram);
    }
    Instruction::parse(line)
        .map(ScriptAction::Do)
        .map_err(|error| late_header_error(start).unwrap_or(error))
}

/// Parses what follows the "expect" at `start`.
fn parse_expectation(start: &Line<'_>, line: &mut Line<'_>) -> Result<ScriptAction, ParseError> {
    // "expect: …" and "expect that …" both mean "expect …".
    if !line.accept_sign(":") {
        line.accept("that");
    }
    let conditions = Condition::parse_all(line, false)?;
    let without_deadline = line.written_since(start);
    let Some(us) = parse_within_us(line)? else {
        return Ok(ScriptAction::Expect(conditions));
    };

    // "nothing violated within 2 s" passes at once, but its author may want to watch the whole 2 s.
    if conditions.iter().all(Condition::denies_event) {
        line.warn(mistakes::never_within(&format!("+{}: {without_deadline}", time(us))));
    }
    Ok(ScriptAction::ExpectWithin(conditions, us))
}

pub(super) fn parse_within_us(line: &mut Line<'_>) -> Result<Option<u64>, ParseError> {
    line.after_keyword(&["within"], Line::time_us)
}

/// The error for a header line that comes after the first step, if this is one.
fn late_header_error(start: Line<'_>) -> Option<ParseError> {
    let start = start.quiet_copy();
    let error = || start.error(ParseErrorKind::AfterFirstStep).with_hint(hints::move_up());
    let mut end = start;
    let Ok(Some((setting, servers))) = Setting::parse(&mut end) else {
        return begins_with_heading(start).then(error);
    };

    // If an instruction can change the setting during the run, the author may have meant that.
    let written = end.written_since(&start);
    let instruction = if servers.is_some() || setting.is_node_setting() {
        format!("set {written}")
    } else if Instruction::of_setting(&setting).is_some() {
        written.replacen([':', '：'], " ", 1).replace("  ", " ")
    } else {
        return Some(error());
    };
    Some(start.suggest(error(), &end, &instruction, hints::move_up_or_change(&instruction)))
}

/// Whether the line begins like a header line that is not a [`Setting`].
fn begins_with_heading(start: Line<'_>) -> bool {
    const OTHER_HEADINGS: [&str; 8] = [
        "version", "seed", "patience", "may", "moves", "idea", "leader", "timeouts",
    ];
    let is_heading = heading_names().chain(OTHER_HEADINGS).any(|name| {
        let mut line = start;
        line.accept(name) && line.accept_sign(":")
    });
    is_heading || DiskLines::is_disk_line(start) || start.quiet_copy().accept_any(&["zone of", "timeouts of"])
}

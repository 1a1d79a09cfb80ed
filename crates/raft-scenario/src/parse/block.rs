//! Parses a block's actions: instructions, expectations and captions.
//!
//! A line can have several instructions and expectations. A caption takes the rest of its line, and the lines below it
//! can add a translation, highlights, notes or choices. `is_sequence` says whether the scenario shows a sequence
//! diagram, in which a note needs no caption.
//!
//! ```text
//! crash S1; expect S1 is down     an instruction and an expectation
//! say: The leader has crashed.    a caption
//! note on S1: lost its memory     an addition to that caption
//! ```
//!
//! A [`Line`] is a cursor that parsing advances. A copy, usually called `start`, remembers an earlier position for
//! error messages. A block stores each action as (line number, source text, action).

use playground_text::{grammar, hints};

use super::action::parse_action;
use super::prose::{ActionLikeness, check_no_action};
use crate::caption::{Annotation, Caption, CaptionLine, NoteOwner};
use crate::error::ParseError;
use crate::line::Line;
use crate::task::Choice;
use crate::{Block, LocalizedText, ScriptAction, When};

impl Block {
    /// A block whose trigger and actions have yet to be read.
    pub(super) fn beginning_in(line: Line<'_>) -> Block {
        Block {
            line: line.number(),
            text: line.whole().trim().to_string(),
            when: When::After(0),
            wait_us_max: None,
            actions: Vec::new(),
        }
    }
}

/// A line has started a caption's or a narration's text, which more deeply indented lines can continue.
pub(super) struct OpenCaption {
    pub(super) is_chinese: bool,
}

/// Parses one or more actions and expectations, or a line of a caption, and adds them to the block. Returns an
/// [`OpenCaption`] if the line ends in a caption's text.
pub(super) fn add_actions(
    line: &mut Line<'_>,
    block: &mut Block,
    is_sequence: bool,
) -> Result<Option<OpenCaption>, ParseError> {
    loop {
        let start = *line;
        if let Some(caption_line) = CaptionLine::parse(line, is_sequence)? {
            check_caption_text(&caption_line, *line)?;
            return add_to_caption(caption_line, *line, start, block, is_sequence);
        }
        let action = parse_action(line)?;
        block
            .actions
            .push((line.number(), line.written_since(&start).to_string(), action));

        // Another action can follow a separator. The line can also end with a separator or a period.
        let has_separator = line.accept_sign(";") || line.accept_sign(",") || line.accept("and");
        if !has_separator {
            line.accept_sign(".");
            line.expect_end()?;
            return Ok(None);
        }
        if line.is_at_end() {
            return Ok(None);
        }
    }
}

/// Refuses a caption or a note whose text contains an action, which would be displayed instead of being run.
fn check_caption_text(caption_line: &CaptionLine, text: Line<'_>) -> Result<(), ParseError> {
    match caption_line {
        CaptionLine::Words { .. } | CaptionLine::Narration { .. } => check_no_action(text, ActionLikeness::Instruction),
        // A terse note can read like an instruction, so it takes stronger evidence to reject one.
        CaptionLine::Annotation(Annotation::Note(..)) | CaptionLine::Note(..) => {
            check_no_action(text, ActionLikeness::NamesServer)
        }
        _ => Ok(()),
    }
}

/// Adds a caption's line to the block. `start` is at the line's keyword, and `line` is after what has been parsed.
///
/// Text can begin a new caption, and a sequence diagram's notes can stand alone. Anything else needs a caption as the
/// block's last action.
fn add_to_caption(
    caption_line: CaptionLine,
    mut line: Line<'_>,
    start: Line<'_>,
    block: &mut Block,
    is_sequence: bool,
) -> Result<Option<OpenCaption>, ParseError> {
    let source = start.rest_as_written().to_string();
    let last_caption = match block.actions.last_mut() {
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
            block.actions.push((line.number(), source, note));
        }
        CaptionLine::Note(lifelines, note) => {
            // The caption stays last, so that the next lines can add to it.
            let has_caption = last_caption.is_some();
            let index = block.actions.len() - usize::from(has_caption);
            let note = ScriptAction::Note(NoteOwner::Lifelines(lifelines), note);
            block.actions.insert(index, (line.number(), source, note));
        }
        CaptionLine::Annotation(annotation) => {
            let caption = last_caption.ok_or_else(no_caption)?;
            caption.annotations.push((line.number(), source, annotation));
        }
        CaptionLine::DisplaySetting => {
            let caption = last_caption.ok_or_else(no_caption)?;
            // The keyword says which setting this is, so parse the line from its start.
            let mut whole_line = start;
            caption.look.parse_line(&mut whole_line)?;
        }
        CaptionLine::Goal => {
            let caption = last_caption.ok_or_else(no_caption)?;
            caption.task.parse_goal(&mut line)?;
        }
        CaptionLine::Choice => {
            let Some(question) = last_caption.filter(|caption| caption.is_question) else {
                let error = start.expected(grammar::question_before());
                return Err(error.with_hint(hints::add_question()));
            };
            question.choices.push(Choice::parse(&mut line)?);
        }
        CaptionLine::Narration { is_chinese } => {
            add_narration(line, start, block, is_chinese);
            return Ok(Some(OpenCaption { is_chinese }));
        }
        CaptionLine::Words {
            is_chinese,
            is_question,
        } => {
            // The text translates the last caption if that lacks this language. Otherwise it begins a new caption.
            let words = line.rest_as_written().to_string();
            match last_caption.map(|caption| caption.text.words_mut(is_chinese)) {
                Some(translation) if translation.is_empty() => *translation = words,
                _ => {
                    let mut caption = Caption {
                        is_question,
                        ..Caption::default()
                    };
                    *caption.text.words_mut(is_chinese) = words;
                    block.actions.push((start.number(), source, ScriptAction::Say(caption)));
                }
            }
            return Ok(Some(OpenCaption { is_chinese }));
        }
    }
    Ok(None)
}

/// Adds the rest of `line` as a line of narration, or as the translation of the one above if that lacks this language.
fn add_narration(line: Line<'_>, start: Line<'_>, block: &mut Block, is_chinese: bool) {
    let words = line.rest_as_written().to_string();
    if let Some((_, _, ScriptAction::Narrate(text))) = block.actions.last_mut()
        && text.words_mut(is_chinese).is_empty()
    {
        *text.words_mut(is_chinese) = words;
        return;
    }
    let mut text = LocalizedText::default();
    *text.words_mut(is_chinese) = words;
    let source = start.rest_as_written().to_string();
    block
        .actions
        .push((start.number(), source, ScriptAction::Narrate(text)));
}

//! Parses an indented line. Depending on the line above, it continues a header's text, a caption or a block.
//!
//! ```text
//! at 50 ms:
//!     say: The leader is      continues the block, and begins a caption
//!         about to crash.     continues the caption, because it is indented more deeply
//!     crash S1                continues the block
//! ```

use playground_text::hints;

use super::Parser;
use super::action::parse_action;
use super::block::{OpenCaption, add_actions};
use super::prose::{ActionLikeness, check_continuation, check_no_action, continue_text, is_certainly_script};
use crate::ScriptAction;
use crate::caption::CaptionLine;
use crate::error::{ParseError, ParseErrorKind};
use crate::head::Continuation;
use crate::indentation::Indentation;
use crate::line::Line;

impl Parser {
    /// Adds an indented line to whatever the lines above have left open, which `self.continuation` records.
    pub(super) fn parse_continuation(&mut self, line: Line<'_>, indentation: Indentation) -> Result<(), ParseError> {
        match self.continuation {
            Continuation::Text(field) if !is_certainly_script(line) => {
                if let Some(text) = field.get_mut(&mut self.head) {
                    continue_text(text, line.rest_as_written());
                }
                Ok(())
            }
            Continuation::Caption {
                indentation: caption_indentation,
                is_chinese,
            } => {
                // With mixed tabs and spaces, a line may be deeper only at some tab widths. If it is deeper at the
                // usual width, it continues the caption unless it reads like an action.
                let is_clearly_deeper = indentation.is_deeper_than(caption_indentation);
                let looks_deeper = indentation.looks_deeper_than(caption_indentation);
                if is_clearly_deeper || (looks_deeper && ActionLikeness::of(line).is_none()) {
                    self.continue_caption(line, is_chinese, is_clearly_deeper)
                } else {
                    self.continue_block(line, indentation)
                }
            }
            Continuation::Block => self.continue_block(line, indentation),
            Continuation::Mistake => self.recover_from_mistake(line),
            // A header line or a block is indented by accident, or there is nothing to continue.
            Continuation::Text(_) | Continuation::Nothing => {
                let error = line.error(ParseErrorKind::Indented);
                Err(error.with_hint(hints::unindent()))
            }
        }
    }

    /// Appends the line to the last caption's English or Chinese text. Fails if the line was meant as an action.
    fn continue_caption(
        &mut self,
        line: Line<'_>,
        is_chinese: bool,
        is_clearly_deeper: bool,
    ) -> Result<(), ParseError> {
        let block = self.script.last_mut().expect("there is a block");
        let text = match block.actions.last_mut() {
            Some((_, _, ScriptAction::Say(caption))) => caption.text.words_mut(is_chinese),
            Some((_, _, ScriptAction::Narrate(text))) => text.words_mut(is_chinese),
            _ => return Ok(()),
        };
        check_continuation(text, line, is_clearly_deeper)?;
        check_no_action(line, ActionLikeness::Instruction)?;
        continue_text(text, line.rest_as_written());
        Ok(())
    }

    /// Adds the line's actions to the last block, and records whether the next line can continue a caption.
    fn continue_block(&mut self, mut line: Line<'_>, indentation: Indentation) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        let block = self.script.last_mut().expect("there is a block");
        self.continuation = match add_actions(&mut line, block, is_sequence)? {
            Some(OpenCaption { is_chinese }) => Continuation::Caption {
                indentation,
                is_chinese,
            },
            None => Continuation::Block,
        };
        Ok(())
    }

    /// Handles a line below one that had an error. If this line is an action or a caption, the faulty line was probably
    /// meant to begin a block. Beginning one here lets the parser check the rest of that block.
    fn recover_from_mistake(&mut self, mut line: Line<'_>) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        let mut lookahead = line;
        let is_action = parse_action(&mut lookahead).is_ok();
        if is_action || CaptionLine::parse(&mut line, is_sequence)?.is_some() {
            self.begin_block(line);
        }
        Ok(())
    }
}

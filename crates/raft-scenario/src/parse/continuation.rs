//! Parses an indented line. Depending on the line above, it continues a header's text, a caption or a step.

use playground_text::hints;

use super::Parser;
use super::action::{OpenCaption, add_actions, parse_action};
use super::prose::{ActionLikeness, check_continuation, check_no_action, continue_text, is_certainly_script};
use crate::ScriptAction;
use crate::caption::CaptionLine;
use crate::error::{ParseError, ParseErrorKind};
use crate::head::Continuation;
use crate::indentation::Indentation;
use crate::line::Line;

impl Parser {
    pub(super) fn parse_continuation(
        &mut self,
        mut line: Line<'_>,
        indentation: Indentation,
    ) -> Result<(), ParseError> {
        let is_sequence = self.head.presentation.shows_sequence();
        match self.continuation {
            Continuation::Text(field) if !is_certainly_script(line) => {
                if let Some(text) = field.get_mut(&mut self.head) {
                    continue_text(text, line.rest_as_written());
                }
            }
            // A more deeply indented line continues the caption's text. With mixed tabs and spaces, the depth can
            // depend on the tab width. Such a line continues the caption unless it reads like an action.
            Continuation::Caption {
                indentation: caption_indentation,
                is_chinese,
            } if indentation.is_deeper_than(caption_indentation)
                || indentation.looks_deeper_than(caption_indentation) && ActionLikeness::of(line).is_none() =>
            {
                let step = self.script.last_mut().expect("there is a step");
                if let Some((_, _, ScriptAction::Say(caption))) = step.actions.last_mut() {
                    let text = caption.words_mut(is_chinese);
                    check_continuation(text, line, indentation.is_deeper_than(caption_indentation))?;
                    check_no_action(line, ActionLikeness::Instruction)?;
                    continue_text(text, line.rest_as_written());
                }
            }
            Continuation::Step | Continuation::Caption { .. } => {
                let step = self.script.last_mut().expect("there is a step");
                self.continuation = match add_actions(&mut line, step, is_sequence)? {
                    Some(OpenCaption { is_chinese }) => Continuation::Caption {
                        indentation,
                        is_chinese,
                    },
                    None => Continuation::Step,
                };
            }
            // The line above had an error. If this line is an action, assume that the line above began a step.
            Continuation::Mistake => {
                let mut ahead = line;
                if parse_action(&mut ahead).is_ok() || CaptionLine::parse(&mut line, is_sequence)?.is_some() {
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

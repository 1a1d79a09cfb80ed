//! Parses the beginning of a step: its trigger, like "at 5 ms" or "when S1 leads", and the colon after it.

use playground_text::grammar;
use raft_core::Instant;

use super::action::parse_action;
use crate::When;
use crate::condition::Condition;
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::lists::one_of_or_end;

impl When {
    /// Returns `None` if the line does not begin a step.
    ///
    /// A branch that is not taken can still consume words. This is how "at +5 ms" and "wait 5 ms" reach the branch for
    /// "+5 ms", with only the time left to read.
    pub(super) fn parse(line: &mut Line<'_>) -> Result<Option<When>, ParseError> {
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

/// Skips the colon after a trigger. If it is missing and an action follows, the error shows the corrected line.
pub(super) fn expect_colon_of_step(line: &mut Line<'_>) -> Result<(), ParseError> {
    if line.accept_sign(":") {
        return Ok(());
    }
    let here = *line;
    let mut ahead = here.quiet_copy();
    // Skip a sign that was typed instead of the colon, as in "at 5 ms, crash S1".
    for sign in [",", ";", ".", "-"] {
        if ahead.accept_sign(sign) {
            break;
        }
    }
    let action_start = ahead;
    let is_action = match parse_action(&mut ahead) {
        Ok(_) => true,
        // The first word of the action was understood.
        Err(error) => error.column > action_start.column(),
    };
    if is_action {
        let step = here.written_since(&line.beginning());
        let action = action_start.rest_as_written();
        let error = here.error(ParseErrorKind::NoColon);
        return Err(line.beginning().suggest_rest(error, &format!("{step}: {action}")));
    }
    Err(here.expected(one_of_or_end(&[":", "and", "or"])))
}

//! Parses the beginning of a block: its trigger, like "at 5 ms" or "when S1 leads", and the colon after it.

use playground_text::grammar;
use raft_core::Instant;

use super::action::parse_action;
use crate::When;
use crate::condition::Condition;
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::lists::one_of_or_end;

impl When {
    /// Parses a trigger. Returns `None` if the line does not begin a block.
    pub(super) fn parse(line: &mut Line<'_>) -> Result<Option<When>, ParseError> {
        // An absolute time, which can also count the simulator's steps: "at 5 ms after 12 steps".
        if line.accept("at") && !line.accept_sign("+") {
            let at = Instant(line.time_us()?);
            let steps = line.after_keyword(&["after"], |line| line.quantity("steps", grammar::number_of_steps()))?;
            return Ok(Some(steps.map_or(When::At(at), |steps| When::AtStep(at, steps))));
        }
        if line.accept_any(&["when", "wait until", "then when", "then wait until"]) {
            return parse_awaited_conditions(line).map(Some);
        }
        if line.accept("then") {
            return Ok(Some(When::After(0)));
        }
        // These words introduce either a condition ("after S1 leads") or a delay ("after 5 ms").
        if line.accept_synonyms(&["after", "wait for", "wait"]) && !line.is_at_digit() {
            return parse_awaited_conditions(line).map(Some);
        }
        // A delay: "+5 ms". For "at +5 ms" and "after 5 ms", the checks above have consumed all but the time.
        if line.accept_sign("+") || line.is_after_beginning() {
            return Ok(Some(When::After(line.time_us()?)));
        }
        Ok(None)
    }
}

fn parse_awaited_conditions(line: &mut Line<'_>) -> Result<When, ParseError> {
    let is_awaited = true;
    Condition::parse_all(line, is_awaited).map(When::Until)
}

/// Skips the colon after a trigger. If it is missing and an action follows, the error shows the corrected line.
pub(super) fn expect_colon_of_block(line: &mut Line<'_>) -> Result<(), ParseError> {
    if line.accept_sign(":") {
        return Ok(());
    }

    // Look ahead for an action, to tell a forgotten colon from a mistake in the trigger.
    let trigger_end = *line;
    let mut ahead = trigger_end.quiet_copy();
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
        let trigger = trigger_end.written_since(&line.beginning());
        let action = action_start.rest_as_written();
        let error = trigger_end.error(ParseErrorKind::NoColon);
        return Err(line.beginning().suggest_rest(error, &format!("{trigger}: {action}")));
    }
    Err(trigger_end.expected(one_of_or_end(&[":", "and", "or"])))
}

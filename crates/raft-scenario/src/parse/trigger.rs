//! Parses the beginning of a block: its trigger, like "at 5 ms" or "when S1 leads", and the colon after it.

use playground_text::grammar;
use raft_core::Instant;

use super::action::{parse_action, parse_within_us};
use super::block::add_actions;
use crate::condition::Condition;
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::lists::one_of_or_end;
use crate::{Block, When};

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
    let conditions = |line: &mut Line<'_>| Condition::parse_all(line, is_awaited);
    line.with_data_colons_before(end_of_data_colons(*line), conditions)
        .map(When::Until)
}

/// Where the colons in a trigger's keys and values end. `line` is at the trigger's conditions.
///
/// The trigger's own colon is the first that valid conditions precede and valid actions follow. It is the first colon
/// in "when S1 has x=1:crash S1", and the second in "when S1 has addr=db:80:crash S1". If no actions are valid, it is
/// the last that valid conditions precede, so that the error is about the actions.
fn end_of_data_colons(line: Line<'_>) -> usize {
    /// Each candidate starts a new parse of the line, which would take quadratic time without a limit.
    const CANDIDATES_MAX: usize = 32;
    let mut candidates: Vec<usize> = line.inner_colons().take(CANDIDATES_MAX).collect();
    let mut last_valid = usize::MAX;
    if !candidates.is_empty() {
        candidates.push(usize::MAX);
    }
    for end in candidates {
        let mut ahead = line.quiet_copy();
        let trigger = ahead.optional(|line| {
            let conditions = line.with_data_colons_before(end, |line| Condition::parse_all(line, true))?;
            parse_within_us(line, &conditions, "")
        });
        if trigger.is_none() || !(ahead.accept_sign(":") || ahead.is_at_end()) {
            continue;
        }
        // Only a sequence diagram allows every kind of action.
        let is_sequence = true;
        let actions = |line: &mut Line<'_>| add_actions(line, &mut Block::beginning_in(*line), is_sequence);
        if ahead.is_at_end() || ahead.optional(actions).is_some() {
            return end;
        }
        last_valid = end;
    }
    last_valid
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

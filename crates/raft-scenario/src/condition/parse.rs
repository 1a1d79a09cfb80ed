//! Parses conditions. The sibling modules parse the fixed phrases and the predicates.
//!
//! "or" joins groups, "and" joins the conditions in a group, and "not" applies to a single condition. There are no
//! parentheses. A single condition is a fixed phrase, or a subject (a client or some servers) followed by a predicate.
//! The forms are tried in order, and the first one that matches wins.

use super::cluster::{
    parse_about_servers, parse_cluster_phrase, parse_committed, parse_named_leader, parse_property_condition,
    parse_variable,
};
use super::{Condition, MemberList, ServerState};
use crate::error::ParseError;
use crate::instruction::{Instruction, parse_drift_ppm};
use crate::line::Line;
use crate::server_selector::ServerSelector;

impl Condition {
    /// Parses conditions that are joined by "and" or commas, and such groups joined by "or". `is_awaited` says whether
    /// a step waits for the conditions, in which case "twice" means "at least twice".
    ///
    /// All of the returned conditions must hold: "A and B" gives two, while "A and B or C" gives a single `Either`.
    pub(crate) fn parse_all(line: &mut Line<'_>, is_awaited: bool) -> Result<Vec<Condition>, ParseError> {
        line.among_keys(|line| {
            let mut groups = vec![Condition::parse_group(line, is_awaited)?];
            while line.accept("or") {
                groups.push(Condition::parse_group(line, is_awaited)?);
            }
            match groups.len() {
                1 => Ok(groups.remove(0)),
                _ => Ok(vec![Condition::Either(groups)]),
            }
        })
    }

    fn parse_group(line: &mut Line<'_>, is_awaited: bool) -> Result<Vec<Condition>, ParseError> {
        let mut conditions = vec![Condition::parse(line, is_awaited)?];
        loop {
            let before = *line;
            if line.accept("and") {
                let after_and = *line;
                let mut ahead = *line;
                match Condition::parse(line, is_awaited) {
                    Ok(condition) => conditions.push(condition),
                    // The "and" can also introduce an instruction, as in "expect S1 leads and crash S2".
                    Err(_) if Instruction::parse(&mut ahead).is_ok() => {
                        *line = before;
                        return Ok(conditions);
                    }
                    Err(error) => {
                        *line = after_and;
                        let repeated = conditions.last().and_then(|last| last.parse_further_value(line));
                        conditions.push(repeated.ok_or(error)?);
                    }
                }
                continue;
            }
            // A comma can introduce an instruction too, so it is only consumed if a condition follows.
            let after_comma = |line: &mut Line<'_>| {
                line.expect_sign(",")?;
                Condition::parse(line, is_awaited)
            };
            match line.optional(after_comma) {
                Some(condition) => conditions.push(condition),
                None => return Ok(conditions),
            }
        }
    }

    /// Parses the "b=2" of "S3 has a=1 and b=2", and repeats this condition for that value.
    fn parse_further_value(&self, line: &mut Line<'_>) -> Option<Condition> {
        let Condition::Server(who, state) = self else {
            return None;
        };
        // "somebody has a=1 and b=2" is about one server, but two conditions could each hold for a different one.
        if who.is_any() || *who == ServerSelector::Majority {
            return None;
        }
        let (key, value) = line.optional(Line::key_value)?;
        let state = match state {
            ServerState::Value(_, Some(_)) => ServerState::Value(key, Some(value)),
            ServerState::Logged(..) => ServerState::Logged(key, value),
            _ => return None,
        };
        Some(Condition::Server(who.clone(), state))
    }

    /// Collapses repeated "not"s into at most one, so that a long text cannot produce a deeply nested condition.
    fn parse(line: &mut Line<'_>, is_awaited: bool) -> Result<Condition, ParseError> {
        let mut is_negated = false;
        while line.accept("not") {
            is_negated = !is_negated;
        }
        Ok(Condition::parse_positive(line, is_awaited)?.negated_if(is_negated))
    }

    pub(super) fn negated_if(self, is_negated: bool) -> Condition {
        if is_negated {
            Condition::Not(Box::new(self))
        } else {
            self
        }
    }

    /// Parses a single condition after any leading "not". It can still contain a negation, as in "S1 is not down".
    fn parse_positive(line: &mut Line<'_>, is_awaited: bool) -> Result<Condition, ParseError> {
        if let Some(condition) = parse_property_condition(line)? {
            return Ok(condition);
        }
        if line.accept_any(&["the members are", "members are"]) {
            let is_negated = line.accept_synonyms(&["not"]);
            return Ok(Condition::Members(MemberList::parse(line)?).negated_if(is_negated));
        }
        if line.accept("the disk of") {
            let build = |who, (): &()| Condition::Server(who, ServerState::DiskIsStalled);
            return parse_about_servers(line, |line| line.expect("is stalled"), build);
        }
        if line.accept("the clock of") {
            let read = |line: &mut Line<'_>| line.expect("runs").and_then(|()| parse_drift_ppm(line));
            return parse_about_servers(line, read, |who, ppm| {
                Condition::Server(who, ServerState::ClockRuns(*ppm))
            });
        }
        if let Some(condition) = line
            .optional(parse_named_leader)
            .or_else(|| line.optional(parse_committed))
        {
            return Ok(condition);
        }
        if let Some(condition) = parse_variable(line)? {
            return Ok(condition);
        }

        if let Some(condition) = parse_cluster_phrase(line) {
            return Ok(condition);
        }

        Condition::parse_with_subject(line, is_awaited)
    }
}

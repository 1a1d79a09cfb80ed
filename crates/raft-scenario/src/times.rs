//! The part of a condition that says how often an event has happened, as in "S1 crashed at least twice".

use playground_text::grammar;

use crate::error::ParseError;
use crate::line::Line;
use crate::lists::one_of;

/// A condition on the number of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Times {
    Exactly(u64),
    AtLeast(u64),
    AtMost(u64),
}

impl Times {
    /// Parses "twice", "3 times" or "at least once"; `None` if the text does not continue with a number of times.
    ///
    /// A bare "twice" means "at least twice" if a step waits for it (`is_awaited`), and "exactly twice" otherwise.
    pub(crate) fn parse(line: &mut Line<'_>, is_awaited: bool) -> Result<Option<Times>, ParseError> {
        let default_bound = if is_awaited { Times::AtLeast } else { Times::Exactly };
        let bound: Option<fn(u64) -> Times> = if line.accept("at least") {
            Some(Times::AtLeast)
        } else if line.accept("at most") {
            Some(Times::AtMost)
        } else if line.accept("more than") {
            Some(|times| Times::AtLeast(times + 1))
        } else if line.accept_synonyms(&["fewer than", "less than"]) {
            // Reject "fewer than 0 times", which would underflow below.
            if line.clone().optional(|line| line.integer(grammar::number())) == Some(0) {
                return Err(line.expected(grammar::positive_number()));
            }
            Some(|times| Times::AtMost(times - 1))
        } else if line.accept_any(&["exactly", "only"]) {
            Some(Times::Exactly)
        } else {
            None
        };

        let numbered = |line: &mut Line<'_>| {
            let times = line.integer(grammar::number())?;
            line.expect("times").map(|()| times)
        };
        let times = if line.accept("once") {
            Some(1)
        } else if line.accept("twice") {
            Some(2)
        } else {
            line.optional(numbered)
        };
        match (times, bound) {
            (Some(times), bound) => Ok(Some(bound.unwrap_or(default_bound)(times))),
            (None, Some(_)) => Err(line.expected(one_of(&["once", "twice", "3 times"]))),
            (None, None) => Ok(None),
        }
    }

    /// Whether this only rules events out, as "never" does.
    pub(crate) fn is_upper_bound(self) -> bool {
        matches!(self, Times::Exactly(0) | Times::AtMost(_))
    }

    pub(crate) fn fit(self, count: usize) -> bool {
        let count = count as u64;
        match self {
            Times::Exactly(times) => count == times,
            Times::AtLeast(times) => count >= times,
            Times::AtMost(times) => count <= times,
        }
    }
}

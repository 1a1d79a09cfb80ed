//! Compares a server's term or commit index with a number: "2", "at least 2" or "less than 2".

use playground_text::grammar;
use raft_core::{Index, Term};

use super::ServerState;
use crate::error::ParseError;
use crate::line::Line;

#[derive(Clone, Copy)]
pub(super) enum Counter {
    Term,
    CommitIndex,
}

impl Counter {
    /// Every inequality is expressed with `above`: "at least 2" is "above 1", and "at most 2" is "not above 2".
    pub(super) fn parse_comparison(self, line: &mut Line<'_>) -> Result<ServerState, ParseError> {
        Ok(if line.accept("at least") {
            self.above(self.parse_number_minus_one(line)?)
        } else if line.accept("at most") {
            self.above(self.parse_number(line)?).negated()
        } else if line.accept_synonyms(&["more than", "greater than", "higher than"]) {
            self.above(self.parse_number(line)?)
        } else if line.accept_synonyms(&["less than", "lower than"]) {
            self.above(self.parse_number_minus_one(line)?).negated()
        } else {
            self.exactly(self.parse_number(line)?)
        })
    }

    fn parse_number(self, line: &mut Line<'_>) -> Result<u64, ParseError> {
        line.integer(match self {
            Counter::Term => grammar::term(),
            Counter::CommitIndex => grammar::index(),
        })
    }

    /// Reads a positive number, and returns the one below it.
    fn parse_number_minus_one(self, line: &mut Line<'_>) -> Result<u64, ParseError> {
        let start = *line;
        let number = self.parse_number(line)?;
        number
            .checked_sub(1)
            .ok_or_else(|| start.expected(grammar::positive_number()))
    }

    fn exactly(self, number: u64) -> ServerState {
        match self {
            Counter::Term => ServerState::InTerm(Term(number)),
            Counter::CommitIndex => ServerState::CommitIndex(Index(number)),
        }
    }

    fn above(self, number: u64) -> ServerState {
        match self {
            Counter::Term => ServerState::PastTerm(Term(number)),
            // `Committed(n)` means a commit index of at least n.
            Counter::CommitIndex => ServerState::Committed(Index(number + 1)),
        }
    }
}

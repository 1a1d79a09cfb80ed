//! Parses a client's reads and writes. Their clauses can come in any order, but each only once.

use std::sync::Arc;

use playground_text::{grammar, hints};
use raft_core::ReadMode;
use raft_sim::{ClientId, Operation, kv};

use super::Instruction;
use crate::error::ParseError;
use crate::line::Line;
use crate::server_selector::ServerSelector;

impl Instruction {
    /// Parses "x=1", "x=2 if x=1" or "x=2 if no x", each optionally with "by c2" and "to S2".
    pub(super) fn parse_write(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let mut route = Route::parse_before_key(line);
        let (key, value) = line.key_value()?;
        route.parse_clauses(line)?;
        let write = match line.after_keyword(&["if"], |line| parse_expected_value(line, &key))? {
            Some(expected) => kv::Write::CompareAndSet { key, expected, value },
            None => kv::Write::Put { key, value },
        };
        route.parse_clauses(line)?;

        // A leftover word, as in "write x=hello world", probably means that the value contains a space.
        let has_leftover_word =
            route == Route::default() && !line.peek().is_empty() && !line.quiet_copy().accept("and");
        if has_leftover_word {
            let error = line.expected(grammar::quoted("by"));
            let is_explained = line.is_at_digit() && error.hint.is_some();
            return Err(if is_explained {
                error
            } else {
                error.with_hint(hints::quote_data())
            });
        }
        Ok(route.call(Operation::Write(write)))
    }

    /// Parses "x", "x locally" or "x with lease", each optionally with "by c2" and "to S2".
    pub(super) fn parse_read(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let mut route = Route::parse_before_key(line);
        // "read locally" lacks its key. It does not read a key named "locally".
        if line.quiet_copy().accept("locally") {
            return Err(line.expected(grammar::key()));
        }
        let key = line.key(grammar::key())?.into();
        route.parse_clauses(line)?;
        let mode = if line.accept("locally") {
            ReadMode::Local
        } else if line.accept("with lease") {
            ReadMode::Lease
        } else {
            ReadMode::ReadIndex
        };
        route.parse_clauses(line)?;
        Ok(route.call(Operation::Read { key, mode }))
    }
}

/// The client that makes a call ("by c2") and the server that gets it ("to S2"). The default client is c1.
#[derive(Default, PartialEq)]
pub(crate) struct Route {
    client: Option<ClientId>,
    server: Option<ServerSelector>,
}

impl Route {
    /// Reads the "to S1" of "write to S1 x=1". Reads nothing in "write to=1", where "to" is the key.
    pub(crate) fn parse_before_key(line: &mut Line<'_>) -> Route {
        let parse = |line: &mut Line<'_>| {
            let mut route = Route::default();
            route.parse_clauses(line).map(|()| route)
        };
        // Look ahead quietly, so that completions and suggestions keep the usual order.
        match line.quiet_copy().optional(parse) {
            Some(route) if route != Route::default() => line.optional(parse).unwrap_or_default(),
            _ => Route::default(),
        }
    }

    /// Reads the clauses that are still missing. It runs both before and after a clause like "if x=1" or "locally".
    fn parse_clauses(&mut self, line: &mut Line<'_>) -> Result<(), ParseError> {
        loop {
            if self.client.is_none() && line.accept("by") {
                self.client = Some(line.client()?);
            } else if self.server.is_none() && line.accept_any(&["to", "on", "from"]) {
                self.server = Some(ServerSelector::parse_single(line)?);
            } else {
                return Ok(());
            }
        }
    }

    fn call(self, operation: Operation) -> Instruction {
        Instruction::Ask(self.client.unwrap_or(ClientId(1)), self.server, operation)
    }
}

/// Parses the "x=1" or "no x" of a compare-and-set.
fn parse_expected_value(line: &mut Line<'_>, key: &str) -> Result<Option<Arc<str>>, ParseError> {
    let is_unset = line.accept("no");
    let start = *line;
    if line.key(grammar::same_key())? != key {
        return Err(start.expected(grammar::same_key()));
    }
    if is_unset {
        return Ok(None);
    }
    line.expect_sign("=")?;
    Ok(Some(line.value()?.into()))
}

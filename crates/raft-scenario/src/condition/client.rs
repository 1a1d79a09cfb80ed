//! Parses what a condition says about a client, like "waits" or "was told x=1". The subject has already been read.

use playground_text::{grammar, hints};

use super::ClientState;
use crate::error::ParseError;
use crate::line::Line;
use crate::server_selector::ServerSelector;

impl ClientState {
    pub(super) fn parse(line: &mut Line<'_>) -> Result<ClientState, ParseError> {
        if line.accept_any(&["waits", "is waiting"]) {
            return Ok(ClientState::Waits);
        }
        if line.accept("asked again") {
            return Ok(ClientState::AskedAgain);
        }
        if line.accept_any(&["believes", "thinks"]) {
            let _is_optional = line.accept("that");
            if line.accept_any(&["nobody leads", "there is no leader"]) {
                return Ok(ClientState::Believes(None));
            }
            let leader = ServerSelector::parse(line)?;
            line.expect("leads")?;
            return Ok(ClientState::Believes(Some(leader)));
        }
        if line.accept_any(&["was refused", "was redirected", "was turned away"]) {
            // "by S1" can come before or after "to S2".
            let mut by = line.after_keyword(&["by"], ServerSelector::parse)?;
            let to = line.after_keyword(&["to"], ServerSelector::parse)?;
            if by.is_none() {
                by = line.after_keyword(&["by"], ServerSelector::parse)?;
            }
            return Ok(ClientState::TurnedAway { by, to });
        }
        if !line.accept_any(&["was told", "gets", "got"]) {
            return Err(line.expected(grammar::client_condition()));
        }
        ClientState::parse_answer(line)
    }

    /// Parses what follows "was told". Without "stale" or "fresh", both kinds of answer match.
    fn parse_answer(line: &mut Line<'_>) -> Result<ClientState, ParseError> {
        if line.accept("not as expected") {
            return Ok(ClientState::NotAsExpected);
        }
        for (words, stale) in [
            ("a value", None),
            ("a stale value", Some(true)),
            ("a fresh value", Some(false)),
        ] {
            if line.accept(words) {
                return Ok(ClientState::ToldAnyValue(stale));
            }
        }
        let stale = if line.accept("stale") {
            Some(true)
        } else if line.accept("fresh") {
            Some(false)
        } else {
            None
        };
        // "no x" means that the key has no value.
        if line.accept("no") {
            let key = line.key_after_no()?;
            return Ok(ClientState::Told {
                key,
                value: None,
                stale,
            });
        }
        let (key, value) = line.key_value().map_err(|error| {
            if error.hint == Some(hints::quote_data()) {
                error
            } else {
                error.with_hint(hints::name_answer())
            }
        })?;
        let value = Some(value);
        Ok(ClientState::Told { key, value, stale })
    }
}

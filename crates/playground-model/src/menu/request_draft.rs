//! Checks a key and a value that the user has typed, and turns them into a request.
//!
//! Whatever is accepted can also be written as a script.

use std::rc::Rc;

use playground_text::{Text, controls as words};
use raft_scenario::is_quotable;

use crate::Action;

const KEY_CHARS_MAX: usize = 64;
const VALUE_CHARS_MAX: usize = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestDraft {
    pub key: Rc<str>,
    pub value: Rc<str>,
    /// `None` for the server that leads when the request is sent.
    pub server: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Key,
    Value,
}

impl RequestDraft {
    /// # Errors
    ///
    /// Returns the first field that breaks its [rule](Field::rule).
    pub fn write(&self) -> Result<Action, Field> {
        let key = Field::Key.parse(&self.key)?;
        let value = Field::Value.parse(&self.value)?;
        let server = self.server;
        Ok(Action::WriteTo { server, key, value })
    }

    /// # Errors
    ///
    /// Returns [`Field::Key`] if the key breaks its [rule](Field::rule).
    pub fn read(&self, is_local: bool) -> Result<Action, Field> {
        Ok(Action::Read {
            key: Field::Key.parse(&self.key)?,
            server: self.server,
            is_local,
        })
    }
}

impl Field {
    /// Says what the field allows.
    pub fn rule(self) -> Text {
        match self {
            Field::Key => words::key_rule(KEY_CHARS_MAX as u64),
            Field::Value => words::value_rule(VALUE_CHARS_MAX as u64),
        }
    }

    fn parse(self, typed: &str) -> Result<Rc<str>, Field> {
        // A phone's keyboard adds a space after a word, and pasted text can have zero-width ones. Scripts drop both.
        let is_zero_width = |char| matches!(char, '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}');
        let text = typed.trim_matches(|char: char| char.is_whitespace() || is_zero_width(char));
        let chars = text.chars().count();
        let fits = match self {
            Field::Key => chars <= KEY_CHARS_MAX && !text.contains(['=', '＝']),
            Field::Value => chars <= VALUE_CHARS_MAX,
        };
        if fits && chars > 0 && text.chars().all(is_quotable) {
            Ok(text.into())
        } else {
            Err(self)
        }
    }
}

//! The answers to clients.

use std::rc::Rc;

use playground_text::{Text, story};
use raft_sim::{Operation, kv};

use super::label;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The write, as in `x=8`, was applied.
    Written(Rc<str>),
    /// The compare-and-set, as in `x=2→3`, found another value than expected.
    NotWritten(Rc<str>),
    Value {
        key: Rc<str>,
        value: Option<Rc<str>>,
    },
}

impl Answer {
    pub(crate) fn of(operation: &Operation, answer: &kv::Answer) -> Answer {
        let label = label::operation(operation);
        match answer {
            kv::Answer::Written => Answer::Written(label),
            kv::Answer::NotAsExpected => Answer::NotWritten(label),
            kv::Answer::Value(value) => Answer::Value {
                key: label,
                value: value.as_deref().map(Into::into),
            },
        }
    }

    pub fn text(&self) -> Text {
        match self {
            Answer::Written(label) => story::written(label),
            Answer::NotWritten(label) => story::not_written(label),
            Answer::Value {
                key,
                value: Some(value),
            } => story::value(key, value),
            Answer::Value { key, value: None } => story::no_value(key),
        }
    }
}

//! The answers that clients receive.

use std::rc::Rc;

use playground_text::{Text, story};
use raft_sim::{Operation, kv};

use super::label;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnswerView {
    /// The write, such as `x=8`, was applied.
    Written(Rc<str>),
    /// The compare-and-set, such as `x=2→3`, did not find the expected value.
    NotWritten(Rc<str>),
    Value {
        key: Rc<str>,
        value: Option<Rc<str>>,
    },
    /// The client gave up on this write, which may or may not take effect.
    Unknown(Rc<str>),
    /// The client gave up on its read of this key.
    Unread(Rc<str>),
}

impl AnswerView {
    pub fn of(operation: &Operation, answer: &kv::Answer) -> AnswerView {
        let label = label::operation(operation);
        match answer {
            kv::Answer::Written => AnswerView::Written(label),
            kv::Answer::NotAsExpected => AnswerView::NotWritten(label),
            kv::Answer::Value(value) => AnswerView::Value {
                key: label,
                value: value.as_deref().map(Into::into),
            },
        }
    }

    /// What takes the answer's place after a client has given up.
    pub fn of_abandoned(operation: &Operation) -> AnswerView {
        let label = label::operation(operation);
        match operation {
            Operation::Write(_) => AnswerView::Unknown(label),
            Operation::Read { .. } => AnswerView::Unread(label),
        }
    }

    /// The label of the write that this answers.
    pub fn write(&self) -> Option<&str> {
        match self {
            AnswerView::Written(label) | AnswerView::NotWritten(label) | AnswerView::Unknown(label) => Some(label),
            AnswerView::Value { .. } | AnswerView::Unread(_) => None,
        }
    }

    pub fn text(&self) -> Text {
        match self {
            AnswerView::Written(label) => story::written(label),
            AnswerView::NotWritten(label) => story::not_written(label),
            AnswerView::Value {
                key,
                value: Some(value),
            } => story::value(key, value),
            AnswerView::Value { key, value: None } => story::no_value(key),
            AnswerView::Unknown(label) => story::unknown(label),
            AnswerView::Unread(key) => story::unread(key),
        }
    }
}

//! The details of a message in flight.

use std::rc::Rc;

use playground_text::Text;

use crate::model::{MessageView, Section};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageDetails {
    pub message: MessageView,
    /// The event in which it was sent.
    pub sent: u64,
    /// Why it was sent, and where to read about it.
    pub why: Option<(Text, Section)>,
    /// As in "RequestVote request".
    pub title: Text,
    pub fields: Rc<[MessageField]>,
    /// Its duplicates that are also in flight, by ascending id.
    pub copies: Rc<[MessageView]>,
    /// Its position among the messages in flight, from 1, and their number.
    pub nth: (u64, u64),
}

/// A field under its name in the paper, which is not translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageField {
    /// As in `prevLogIndex`.
    pub name: &'static str,
    /// As in `3`.
    pub value: Rc<str>,
}

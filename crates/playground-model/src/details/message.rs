//! The details of a message in flight.

use std::rc::Rc;

use playground_text::Text;

use crate::{MessageView, Section};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageDetails {
    pub message: MessageView,
    /// The event in which the message was sent.
    pub sent: u64,
    /// Why the message was sent, and the section that explains it.
    pub why: Option<(Text, Section)>,
    /// For example, "RequestVote request".
    pub title: Text,
    pub fields: Rc<[MessageField]>,
    /// Duplicates of the message that are also in flight, by ascending id.
    pub copies: Rc<[MessageView]>,
    /// The message's position among the messages in flight, counted from 1, and their total number.
    pub nth: (u64, u64),
}

/// A message field with its name from the paper, which is not translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageField {
    /// For example, `prevLogIndex`.
    pub name: &'static str,
    pub value: Rc<str>,
}

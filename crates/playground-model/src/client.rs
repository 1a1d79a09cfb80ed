//! What the picture shows about a client: its pending request and its last answer.

use std::rc::Rc;

use super::AnswerView;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientView {
    /// Numbered from 1.
    pub id: u64,
    /// Whether this is the user's own client rather than part of the automatic workload.
    pub is_own: bool,
    /// The last answer that the client received, unless that event is no longer recorded.
    pub answer: Option<AnswerView>,
    pub flaw: Option<Flaw>,
    /// The server that refused `call`, until the client sends it again.
    pub refused_by: Option<u64>,
    /// The request that is awaiting an answer.
    pub call: Option<PendingCall>,
    /// How many requests are queued behind `call`. A client sends only one at a time.
    pub queued: u64,
}

impl ClientView {
    /// The last answer, unless a reader could mistake it for the answer to the pending request. While `x=4` is pending,
    /// "x=3 is written" is still shown, but an earlier "x=4 is written" or a read's value is not.
    pub fn shown_answer(&self) -> Option<&AnswerView> {
        self.answer.as_ref().filter(|answer| match (answer, &self.call) {
            (_, None) => true,
            (AnswerView::Value { .. } | AnswerView::Unread(_), Some(_)) => false,
            (AnswerView::Written(write) | AnswerView::NotWritten(write) | AnswerView::Unknown(write), Some(call)) => {
                **write != *call.label
            }
        })
    }
}

/// What is wrong with a client's last answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// A local read returned a value that had already been replaced.
    Stale,
    /// The answer violates linearizability.
    Wrong,
    /// A later leader lacks the acknowledged write.
    Lost,
}

/// A request that has not been answered yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingCall {
    /// A write, as in `x=3`, or the key of a read.
    pub label: Rc<str>,
    pub is_write: bool,
    /// The server that the request was last sent to.
    pub asked: u64,
    /// How many times the request has been sent.
    pub tries: u64,
}

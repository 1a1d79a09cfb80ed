//! A client in a corner of the ring.

use std::rc::Rc;

use super::AnswerView;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientView {
    /// Counts from 1.
    pub id: u64,
    /// Whether it belongs to the user, and not to the automatic workload.
    pub is_own: bool,
    /// The last answer that it received, unless its event is no longer recorded.
    pub answer: Option<AnswerView>,
    /// The request that it waits for.
    pub call: Option<PendingCall>,
    /// How many requests wait behind that one: a client sends one at a time.
    pub queued: u64,
}

/// A request without an answer yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingCall {
    /// A write, as in `x=3`, or the key of a read.
    pub label: Rc<str>,
    /// The server to which it was sent last.
    pub asked: u64,
    /// How many times it was sent.
    pub tries: u64,
}

//! A call whose answer the checker is waiting for.

use super::CallId;
use super::answers::AnswerConstraints;
use crate::client::Operation;

/// A call that has not returned yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OpenCall {
    pub(super) id: CallId,
    pub(super) operation: Operation,
    /// What the answers given before this call started say about the value.
    pub(super) answers: AnswerConstraints,
    /// The latest compare-and-set that has returned since this call started and replaced the value that this call
    /// expects.
    pub(super) rival: Option<CallId>,
    /// The latest call that has returned since this call started and saw the value that this call writes.
    pub(super) seen: Option<CallId>,
}

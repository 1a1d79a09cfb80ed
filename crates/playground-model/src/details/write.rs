//! The details of a write: its stages from the request to the answer.

use std::rc::Rc;

use playground_text::{Text, write};

use crate::Selection;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteDetails {
    /// A selection that keeps pointing to this write even after later writes.
    pub selection: Selection,
    /// The write's label, such as `x=3`, and its client; `None` if there is no such write.
    pub request: Option<(Rc<str>, u64)>,
    /// The index at which a leader last appended the write.
    pub index: Option<u64>,
    pub stages: Rc<[WriteStage]>,
    pub outcome: WriteOutcome,
    pub can_progress: bool,
    /// Whether the write is unlikely to make progress unless the user intervenes.
    pub is_stuck: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteStage {
    pub what: Text,
    /// The event in which the stage was first completed, and its time.
    pub done: Option<(u64, u64)>,
    pub is_next: bool,
    /// Whether the stage can no longer be completed.
    pub failed: bool,
    /// Facts such as the server or the number of attempts.
    pub notes: Rc<[Text]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteOutcome {
    NothingWritten,
    /// The request comes after the cursor or is no longer recorded.
    NotRecorded,
    NotAppended,
    /// The write is in this many logs.
    Uncommitted(u64),
    /// The write was in some logs but is no longer in any.
    Gone,
    /// An entry from this term was committed in the write's place.
    Overwritten(u64),
    /// Committed, but the client has no answer yet.
    SafeUnanswered,
    /// The client has given up, so it does not know whether the write is committed.
    Abandoned {
        is_committed: bool,
    },
    /// Committed, and the client has its answer.
    Safe,
    /// The write is considered committed, but a rule that protects it is or was off.
    Unprotected,
}

impl WriteDetails {
    /// The outcome in a sentence.
    pub fn verdict(&self) -> Text {
        match self.outcome {
            WriteOutcome::Safe if self.is_stuck => write::stuck_safe(),
            WriteOutcome::Unprotected => write::unprotected(),
            WriteOutcome::Abandoned { is_committed: true } => write::abandoned_but_committed(),
            WriteOutcome::Abandoned { is_committed: false } => write::abandoned(),
            _ if self.is_stuck => write::stuck(),
            WriteOutcome::NothingWritten => write::nothing_written(),
            WriteOutcome::NotRecorded => write::out_of_sight(),
            WriteOutcome::NotAppended => write::not_appended(),
            WriteOutcome::Uncommitted(servers) => write::uncommitted(servers),
            WriteOutcome::Gone => write::gone(),
            WriteOutcome::Overwritten(term) => write::overwritten(term),
            WriteOutcome::SafeUnanswered => write::safe_unanswered(),
            WriteOutcome::Safe => write::safe(),
        }
    }
}

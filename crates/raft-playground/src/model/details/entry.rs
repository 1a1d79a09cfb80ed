//! The details of a log entry.

use std::rc::Rc;

use playground_text::Text;

use super::EventLine;
use crate::model::Selection;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryDetails {
    /// The server in whose log the entry was selected.
    pub server: u64,
    pub index: u64,
    pub term: u64,
    /// As in [`LogEntry::label`](crate::model::LogEntry::label); empty if no log has the entry.
    pub label: Rc<str>,
    /// What the entry is for, if no client wrote it.
    pub purpose: Option<Text>,
    /// What each server has at this index.
    pub replicas: Rc<[(u64, Text)]>,
    /// Whether it is committed, and why; if it is not in the log, what happened to it.
    pub verdict: Text,
    /// Whether it is in the log of the server.
    pub is_there: bool,
    /// The client and the serial number of the write that it contains.
    pub write: Option<(u64, u64)>,
    /// The event in which a leader appended it, or if that is no longer recorded, committed it.
    pub origin: Option<EventLine>,
    /// The entries before and after it in the log.
    pub neighbours: [Option<Selection>; 2],
}

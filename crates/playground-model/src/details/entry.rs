//! The details of a log entry.

use std::rc::Rc;

use playground_text::Text;

use super::EventLine;
use crate::Selection;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryDetails {
    /// The server in whose log the entry was selected.
    pub server: u64,
    pub index: u64,
    pub term: u64,
    /// As in [`LogEntry::label`](crate::LogEntry::label); empty if no log has the entry.
    pub label: Rc<str>,
    /// What the entry is for, if no client wrote it.
    pub purpose: Option<Text>,
    /// What each server has at this index.
    pub replicas: Rc<[(u64, Text)]>,
    /// Whether the entry is committed and why, or what happened to it if it is no longer in the log.
    pub verdict: Text,
    /// Whether the entry is still in this server's log.
    pub is_there: bool,
    /// The client and serial number of the entry's write.
    pub write: Option<(u64, u64)>,
    /// The event in which a leader appended the entry or, if that is no longer recorded, committed it.
    pub origin: Option<EventLine>,
    /// The previous and next entries in the log.
    pub neighbours: [Option<Selection>; 2],
}

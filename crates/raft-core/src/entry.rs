//! Log entries and commands.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Debug;
use core::hash::Hash;

use crate::{Configuration, Term};

/// A command for the replicated state machine (§2). The core stores and orders commands but never looks inside them.
pub trait Command: Clone + Eq + Hash + Debug {
    /// The command's size in a message, in bytes. It is used to limit the size of batches.
    fn size_bytes(&self) -> u64;
}

impl Command for u64 {
    fn size_bytes(&self) -> u64 {
        8
    }
}

impl Command for Vec<u8> {
    fn size_bytes(&self) -> u64 {
        self.len() as u64
    }
}

impl Command for String {
    fn size_bytes(&self) -> u64 {
        self.len() as u64
    }
}

/// A log entry (§5.3). Its index is its position in the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Entry<C> {
    /// The term in which a leader created the entry. Term and index together identify an entry (Log Matching).
    pub term: Term,
    /// The entry's content.
    pub payload: Payload<C>,
}

/// The content of a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Payload<C> {
    /// An empty entry. A new leader appends one first, and committing it also commits the entries from earlier terms
    /// (§8).
    NoOp,
    /// A command for the state machine.
    Command(C),
    /// The cluster's members from this entry on (§6). A configuration takes effect as soon as it is in the log, whether
    /// or not it is committed.
    Configuration(Configuration),
}

impl<C: Command> Entry<C> {
    /// The entry's size in a message, in bytes. Its term takes 8 bytes, and so does each member of a configuration.
    #[must_use]
    pub fn size_bytes(&self) -> u64 {
        let payload = match &self.payload {
            Payload::NoOp => 0,
            Payload::Command(command) => command.size_bytes(),
            Payload::Configuration(configuration) => 8 * configuration.member_count() as u64,
        };
        payload.saturating_add(8)
    }
}

/// The term and index of an entry, which suffice to compare how up-to-date two logs are (§5.4.1).
///
/// Positions are ordered the way the paper compares logs: the later last term wins, and if the terms are equal, the
/// longer log wins. This is why `term` is the first field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Position {
    /// The entry's term, or zero if there is no entry.
    pub term: Term,
    /// The entry's index, or zero if there is no entry.
    pub index: crate::Index,
}

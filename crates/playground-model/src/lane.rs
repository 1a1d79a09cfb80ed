//! The time slider's lanes and marks.

use std::rc::Rc;

use playground_text::Text;

use super::Role;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub server: u64,
    pub name: Text,
    /// Oldest first. Each stretch lasts until the next one begins, and the last one lasts until the end of the history.
    pub stretches: Rc<[Stretch]>,
}

/// A period during which a server's role and term did not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from_us: u64,
    pub role: Role,
    pub term: u64,
}

/// A mark on the time slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    pub at_us: u64,
    /// 0 for the cluster as a whole.
    pub server: u64,
    pub kind: MarkKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MarkKind {
    Elected,
    Crashed,
    Restarted,
    /// A commit that includes a client's write. A no-op alone gets no mark.
    Committed,
    Violated,
}

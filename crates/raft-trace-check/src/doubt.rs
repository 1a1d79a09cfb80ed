//! Questions that a trace leaves open. A doubt is not a violation: it names the line in question and what would settle
//! it.

/// Something that usually looks like a violation, but that a correct server can also write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    /// A restart lost a term or a vote, and nothing shows that another server had learned of it.
    Unsaved,
    /// A line has a new term with the vote or the role of the old one, and the next line corrects that.
    HalfChanged,
    /// A line seems to come from a killed instance of a server that has since restarted.
    KilledInstance,
    /// Logs begin with an entry of term 0, which can be entry 1 or a placeholder before it.
    FirstEntry,
    /// No line has a log, and the messages do not show what the followers accept.
    UnknownLogs,
    /// A follower has committed a wrong entry, and only the requests would show which of two checks is missing.
    WhichCheck,
    /// A commit index decreases as it would in a restart, but the server never reports its starts.
    Restart,
    /// A log ends before its snapshot, so it cannot begin at index 1, but the trace does not say where it begins.
    LogStart,
    /// A follower keeps entries that conflict with committed ones, unless its `after` means that it installed a
    /// snapshot.
    Snapshot,
}

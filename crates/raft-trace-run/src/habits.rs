//! What the servers' answers reveal, but the trace does not.

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Habits {
    pub(crate) has_saved: bool,
    /// The time and server at which refusing a vote first postponed an election timer.
    pub(crate) postponed: Option<(u64, usize)>,
    pub(crate) has_shown_role: bool,
    pub(crate) has_shown_leader: bool,
    /// A Maelstrom node's role is inferred from its messages, and any that we cannot read may be a leader's.
    pub(crate) has_unreadable_messages: bool,
}

impl Habits {
    pub(crate) fn shows_roles(self) -> bool {
        self.has_shown_leader || self.has_shown_role && !self.has_unreadable_messages
    }
}

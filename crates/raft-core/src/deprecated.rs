//! Older names of public items. They stay for good, so that programs written against earlier releases still compile.

use crate::{
    AppendEntries, Body, Candidate, IgnoreReason, Index, InstallSnapshot, Leader, Message, Node, Seq, Settings, Term,
};

/// The same as [`IgnoreReason`].
#[deprecated(note = "use `IgnoreReason`")]
pub type Ignorance = IgnoreReason;

impl<C> Node<C> {
    /// The same as [`last_issued_write`](Node::last_issued_write).
    #[deprecated(note = "use `last_issued_write`")]
    #[must_use]
    pub fn issued(&self) -> Seq {
        self.last_issued_write()
    }

    /// The same as [`candidate_state`](Node::candidate_state).
    #[deprecated(note = "use `candidate_state`")]
    #[must_use]
    pub fn candidacy(&self) -> Option<&Candidate> {
        self.candidate_state()
    }

    /// The same as [`leader_state`](Node::leader_state).
    #[deprecated(note = "use `leader_state`")]
    #[must_use]
    pub fn reign(&self) -> Option<&Leader> {
        self.leader_state()
    }

    /// The same as [`normalize`](Node::normalize).
    #[deprecated(note = "use `normalize`")]
    pub fn forget_the_past(&mut self) -> Seq {
        self.normalize()
    }
}

impl InstallSnapshot {
    /// The same as [`is_configuration_report`](Self::is_configuration_report).
    #[deprecated(note = "use `is_configuration_report`")]
    #[must_use]
    pub fn reports_removal(&self) -> bool {
        self.is_configuration_report()
    }
}

impl<C> Body<C> {
    /// The same as [`carries_only_term`](Body::carries_only_term).
    #[deprecated(note = "use `carries_only_term`")]
    #[must_use]
    pub fn answers_nothing(&self) -> bool {
        self.carries_only_term()
    }
}

impl<C> Message<C> {
    /// The same as [`is_valid`](Message::is_valid).
    #[deprecated(note = "use `is_valid`")]
    #[must_use]
    pub fn is_believable(&self) -> bool {
        self.is_valid()
    }

    /// The same as [`is_in_range`](Message::is_in_range).
    #[deprecated(note = "use `is_in_range`")]
    #[must_use]
    pub fn leaves_room(&self) -> bool {
        self.is_in_range()
    }
}

impl<C> AppendEntries<C> {
    /// The same as [`expects_reply`](AppendEntries::expects_reply).
    #[deprecated(note = "use `expects_reply`")]
    #[must_use]
    pub fn asks(&self) -> bool {
        self.expects_reply()
    }
}

impl Settings {
    /// The same as [`leader_stickiness_us`](Settings::leader_stickiness_us).
    #[deprecated(note = "use `leader_stickiness_us`")]
    #[must_use]
    pub fn patience_us(&self) -> u64 {
        self.leader_stickiness_us()
    }
}

impl Term {
    /// The same as [`VALID_MAX`](Term::VALID_MAX).
    #[deprecated(note = "use `VALID_MAX`")]
    pub const BELIEVABLE_MAX: Term = Term::VALID_MAX;

    /// The same as [`is_plausible_in`](Term::is_plausible_in).
    #[deprecated(note = "use `is_plausible_in`")]
    #[must_use]
    pub const fn is_believable_in(self, current: Term) -> bool {
        self.is_plausible_in(current)
    }
}

impl Index {
    /// The same as [`VALID_MAX`](Index::VALID_MAX).
    #[deprecated(note = "use `VALID_MAX`")]
    pub const BELIEVABLE_MAX: Index = Index::VALID_MAX;
}

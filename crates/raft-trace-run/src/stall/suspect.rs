//! The bugs that can keep a cluster from recovering.

use raft_trace_text::stalls as texts;

/// A bug that fits some [`Evidence`](super::Evidence).
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Suspect {
    /// A candidate tries again without increasing its term.
    SameTerm,
    /// Election timeouts are not randomized.
    NotRandom,
    NoHeartbeats,
    TimerNotReset,
    TimeoutTooShort,
    /// A voter demands a log that is at least as long as its own, even if the candidate's last term is higher.
    BothTermAndLength,
    RefusesUpToDate,
    NextNotLowered,
    MatchTooHigh,
    /// A follower rejects requests that start inside its snapshot.
    BeforeSnapshot,
    /// A follower rejects requests that start at the beginning of the log.
    RejectsFirst,
    WrongPreviousTerm,
    KeepsConflictingLog,
    WrongSnapshotTerm,
    AcknowledgesTooMuch,
    /// A leader does not commit an entry from its own term that a majority has.
    NotCommitted,
    /// A follower does not adopt the leader's commit index.
    NotAdopted,
}

impl Suspect {
    pub(crate) fn text(self) -> &'static str {
        match self {
            Suspect::SameTerm => texts::same_term(),
            Suspect::NotRandom => texts::not_random(),
            Suspect::NoHeartbeats => texts::no_heartbeats(),
            Suspect::TimerNotReset => texts::timer_not_reset(),
            Suspect::TimeoutTooShort => texts::timeout_too_short(),
            Suspect::BothTermAndLength => texts::both_term_and_length(),
            Suspect::RefusesUpToDate => texts::refuses_up_to_date(),
            Suspect::NextNotLowered => texts::next_not_lowered(),
            Suspect::MatchTooHigh => texts::match_too_high(),
            Suspect::BeforeSnapshot => texts::before_snapshot(),
            Suspect::RejectsFirst => texts::rejects_first(),
            Suspect::WrongPreviousTerm => texts::wrong_previous_term(),
            Suspect::KeepsConflictingLog => texts::keeps_conflicting_log(),
            Suspect::WrongSnapshotTerm => texts::wrong_snapshot_term(),
            Suspect::AcknowledgesTooMuch => texts::acknowledges_too_much(),
            Suspect::NotCommitted => texts::not_committed(),
            Suspect::NotAdopted => texts::not_adopted(),
        }
    }
}

//! The conclusions that a report on a student's failed run can reach, and their wording.
//!
//! The failure is replayed with a *journal*, which records the line behind each write to a field of the student's Raft.
//! If that proves a bug, the report names it as a `Cause`. Otherwise a `BlindSpot` says what could not be observed.
//!
//! A cause is named only if a line of code was seen to break a rule. Many bugs share one symptom, and a wrong cause
//! costs a student more than none. So most stalls go unexplained, because missing code leaves no record.

use playground_text::{Text, trace as words};
use raft_core::Rule;
use raft_trace_report::cause_text;
use raft_trace_text::lab_causes as texts;

/// A bug in a student's Raft, named after what the faulty line was seen to do. In the names, "match", "commit" and
/// "applied" stand for the paper's `matchIndex`, `commitIndex` and `lastApplied`.
#[derive(Clone, PartialEq)]
pub(super) enum Cause {
    /// The code breaks one of the rules that the playground demonstrates.
    Breaks(Rule),
    /// A mistake that the trace checker has found: its description, and the rule that it breaks, if any.
    Traced(Text, Option<Rule>),

    LoweredTerm,
    /// A vote reply carries the term that the server had before the request.
    VoteWithOldTerm,
    ClearedVote,
    /// A server replaces its vote although its term has not changed.
    OverwrittenVote,
    UnrecordedVote,
    VoteNotRestored,
    /// A candidate changes its term when it wins, and so leads a term in which nobody voted for it.
    NewTermOnWinning,
    LeadsWithoutMajority,
    /// A server sends AppendEntries in a term that it has not won.
    SendsWithoutLeading,
    /// A former leader still reads its log at `nextIndex`.
    ReadsWithoutLeading,

    MatchTooHigh,
    /// A new leader keeps the `matchIndex` from before its election.
    MatchNotReset,
    /// A leader acts on a reply from an earlier term.
    StaleReply,
    /// A heartbeat carries a commit index beyond the follower's `matchIndex`.
    HeartbeatBeyondMatch,
    LoweredCommit,
    /// A follower acknowledges an entry that it does not have.
    FalseAcknowledgement,
    WrongPreviousTerm,
    /// A follower installs a snapshot but keeps a log that conflicts with it.
    KeepsConflictingLog,
    /// TinyKV's `stabled`, the last saved index, still covers an entry that was overwritten.
    StabledNotLowered,
    ReadsCompactedEntry,

    /// Two goroutines race to send on `applyCh`.
    TwoSenders,
    /// Entries are applied before the snapshot or the entries that precede them.
    WrongOrder,
    /// A snapshot is applied after later entries.
    OutdatedSnapshot,
    /// One goroutine applies a snapshot while another is still applying entries that it covers.
    SnapshotOvertakes,
    /// `lastApplied` moves past entries that have not been applied.
    AppliedSkips,
    AppliedMovesBack,
    /// A snapshot is applied without moving `lastApplied` to its index.
    AppliedBehindSnapshot,
    AppliedNotRestored,
    /// A save leaves out the current snapshot, which erases it from the disk.
    ErasedSnapshot,

    NotUnlocked,
    LocksTwice,
    /// Goroutines wait for each other's locks.
    LockOrder,
    /// A goroutine blocks on a channel while it holds the lock.
    SendsLocked,
    WaitsLocked,
    RejectedCall,
}

/// Why a cause is unknown. A run's journal records only writes to fields, so it cannot show bugs in these areas.
#[derive(Clone, Copy)]
pub(super) enum BlindSpot {
    /// A field whose name was not recognized. This is its name in the paper.
    Field(&'static str),
    /// How the state is saved and read back after a crash.
    Restoring,
    SnapshotData,
    LocalVariables,
    /// Code that should have run but did not.
    Omissions,
    /// Which conditions the code checks.
    Conditions,
    /// The failure could not be played again with a journal.
    Interrupted,
}

impl Cause {
    /// Describes the bug in the user's language. Bugs that the trace checker also knows share its wording.
    pub(super) fn text(&self) -> String {
        let text = match self {
            Cause::Breaks(rule) => return cause_text(&raft_trace_check::Cause::of(*rule)),
            Cause::Traced(text, rule) => {
                let rule = rule.map(|rule| raft_trace_text::report::rule(rule.id()));
                return checker_wording(text.clone()) + &rule.unwrap_or_default();
            }
            Cause::ClearedVote => return checker_wording(words::blame_cleared_vote()),
            Cause::MatchTooHigh => return checker_wording(words::blame_match_too_high()),
            Cause::StaleReply => return checker_wording(words::blame_stale_reply()),
            Cause::WrongPreviousTerm => raft_trace_text::stalls::wrong_previous_term(),
            Cause::VoteWithOldTerm => texts::vote_with_old_term(),
            Cause::MatchNotReset => texts::match_not_reset(),
            Cause::LoweredTerm => texts::lowered_term(),
            Cause::OverwrittenVote => texts::overwritten_vote(),
            Cause::UnrecordedVote => texts::unrecorded_vote(),
            Cause::VoteNotRestored => texts::vote_not_restored(),
            Cause::LoweredCommit => texts::lowered_commit(),
            Cause::NewTermOnWinning => texts::new_term_on_winning(),
            Cause::LeadsWithoutMajority => texts::leads_without_majority(),
            Cause::SendsWithoutLeading => texts::sends_without_leading(),
            Cause::ReadsWithoutLeading => texts::reads_without_leading(),
            Cause::HeartbeatBeyondMatch => texts::heartbeat_beyond_match(),
            Cause::FalseAcknowledgement => texts::false_acknowledgement(),
            Cause::KeepsConflictingLog => texts::keeps_conflicting_log(),
            Cause::StabledNotLowered => texts::stabled_not_lowered(),
            Cause::ReadsCompactedEntry => texts::reads_compacted_entry(),
            Cause::TwoSenders => texts::two_senders(),
            Cause::WrongOrder => texts::wrong_order(),
            Cause::OutdatedSnapshot => texts::outdated_snapshot(),
            Cause::SnapshotOvertakes => texts::snapshot_overtakes(),
            Cause::AppliedSkips => texts::applied_skips(),
            Cause::AppliedMovesBack => texts::applied_moves_back(),
            Cause::AppliedBehindSnapshot => texts::applied_behind_snapshot(),
            Cause::AppliedNotRestored => texts::applied_not_restored(),
            Cause::ErasedSnapshot => texts::erased_snapshot(),
            Cause::NotUnlocked => texts::not_unlocked(),
            Cause::LocksTwice => texts::locks_twice(),
            Cause::LockOrder => texts::lock_order(),
            Cause::SendsLocked => texts::sends_locked(),
            Cause::WaitsLocked => texts::waits_locked(),
            Cause::RejectedCall => texts::rejected_call(),
        };
        text.to_owned()
    }
}

/// Formats one of the trace checker's descriptions as its own report would.
fn checker_wording(text: Text) -> String {
    cause_text(&raft_trace_check::Cause::new(text))
}

impl BlindSpot {
    pub(super) fn text(self) -> String {
        match self {
            BlindSpot::Field(name) => texts::unseen_field(name),
            BlindSpot::Restoring => texts::unseen_restoring().to_owned(),
            BlindSpot::SnapshotData => texts::unseen_snapshot_data().to_owned(),
            BlindSpot::LocalVariables => texts::unseen_local_variables().to_owned(),
            BlindSpot::Omissions => texts::unseen_omissions().to_owned(),
            BlindSpot::Interrupted => texts::interrupted().to_owned(),
            BlindSpot::Conditions => texts::unseen_conditions().to_owned(),
        }
    }
}

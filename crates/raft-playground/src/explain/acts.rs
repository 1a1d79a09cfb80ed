//! Finds the clauses of the rules figure that an event executes, and the clause that it skips because a rule is off.
//!
//! The figure summarizes Raft in short clauses. An `Act` names one clause and the source lines that implement it.

use raft_core::aliases::{NextIndexDecreased, TimeoutNowReceived};
use raft_core::{EntriesRejection, Reason, Rule, VoteDenial};
use raft_sim::{Event, EventKind};

use crate::model::figure::{Act, Clause};
use crate::model::source::{self, Source};

/// The acts of an event. `before` is the preceding event. `is_two_stage` means that a server waits again between timing
/// out and requesting votes; granting a vote may then leave its timer running.
///
/// A clause counts as executed even if its rule is off, unless the missing rule changed the decision.
pub(crate) fn acts(event: &Event, before: Option<&Event>, is_two_stage: bool) -> Vec<Act> {
    let mut acts = Vec::new();
    let mut add = |clause: Clause, source: Option<&'static Source>| {
        acts.push(Act {
            clause,
            missing: None,
            source: source.unwrap_or(clause.source()),
        });
    };
    let has_granted = |event: &Event| matches!(event.kind, EventKind::Because(Reason::VoteGranted { .. }));
    match &event.kind {
        EventKind::Applied { .. } => add(Clause::Apply, None),
        // A server that repeats its vote writes nothing and does not reset its timer.
        EventKind::WriteIssued { .. } if before.is_some_and(has_granted) => {
            add(Clause::SaveVote, None);
            if !is_two_stage {
                add(Clause::ResetTimer, Some(source::RESET_TIMER));
            }
        }
        EventKind::Because(reason) => {
            add_executed_clauses(reason, add);
            if let Some(missing_act) = event.missing_rule.and_then(|rule| missing_act(rule, reason)) {
                acts.retain(|act| act.clause != missing_act.clause);
                acts.push(missing_act);
            }
        }
        _ => {}
    }
    acts
}

/// Calls `add` for each clause behind a decision, passing the source lines if they are not the clause's usual ones.
fn add_executed_clauses(reason: &Reason, mut add: impl FnMut(Clause, Option<&'static Source>)) {
    use Clause::*;
    match *reason {
        Reason::HigherTerm { .. } => add(AdoptTerm, None),
        Reason::PreVoteBegan { .. } | Reason::ElectionDelayEnded { own_vote: false, .. } => add(TimeOut, None),
        Reason::ElectionTimedOut { .. } | Reason::ElectionDelayEnded { .. } => {
            add(TimeOut, None);
            add(Campaign, None);
        }
        TimeoutNowReceived { .. } => add(Campaign, None),
        Reason::Elected { .. } => add(Win, None),
        Reason::LeaderHeard {
            was_candidate: true, ..
        } => add(GiveWay, None),
        Reason::HeartbeatDue => add(Heartbeat, None),
        Reason::Appended { .. } => add(Append, None),
        NextIndexDecreased { .. } => add(GoBack, None),
        Reason::CommitHeld { .. } => add(OwnTermOnly, None),
        Reason::MajorityMatched { .. } => add(Commit, None),
        Reason::VoteGranted { .. } => {
            add(OneVote, Some(source::GRANT_VOTE));
            add(UpToDate, None);
        }
        Reason::VoteDenied { by, .. } => match by {
            VoteDenial::LowerTerm { .. } => add(DenyOldCandidate, None),
            VoteDenial::AlreadyVoted { .. } => add(OneVote, None),
            VoteDenial::LogBehind { .. } => add(UpToDate, None),
            VoteDenial::LeaderAlive { .. } => {}
        },
        Reason::EntriesRejected { by, .. } => {
            let lines = match by {
                EntriesRejection::LowerTerm { .. } => return add(RejectOldLeader, None),
                EntriesRejection::PreviousMissing { .. } => source::PREVIOUS_MISSING,
                EntriesRejection::PreviousDiffers { .. } => source::PREVIOUS_DIFFERS,
            };
            add(ResetTimer, None);
            add(CheckPrevious, Some(lines));
        }
        Reason::EntriesAccepted { appended, .. } => {
            add(ResetTimer, None);
            if appended > 0 {
                add(CheckPrevious, Some(source::CHECK_PREVIOUS));
                add(Store, None);
                add(SaveEntries, None);
            }
        }
        Reason::CommitLearned { .. } => add(LearnCommit, None),
        // PreVote, reads, membership changes and snapshots are not in the figure.
        _ => {}
    }
}

/// The clause that a decision skipped because a rule is off. `None` if the rule is not in the figure.
fn missing_act(rule: Rule, reason: &Reason) -> Option<Act> {
    use Clause::*;
    // The quorum rules apply both to counting votes and to counting replicas, so their clause depends on the decision.
    let quorum_clause = match reason {
        Reason::Elected { .. } => Some(Win),
        Reason::MajorityMatched { .. } => Some(Commit),
        _ => None,
    };
    let (clause, source) = match rule {
        Rule::AdoptHigherTerm => (AdoptTerm, source::READS_ADOPT_HIGHER_TERM),
        Rule::RandomizedTimeouts => (TimeOut, source::RANDOM_TIMEOUT),
        Rule::RecordOwnVote => (Campaign, source::VOTE_FOR_SELF),
        Rule::MatchVoteTerm => (Win, source::READS_MATCH_VOTE_TERM),
        Rule::DistinctVotes => (Win, source::READS_DISTINCT_VOTES),
        Rule::Majority => (quorum_clause?, source::READS_MAJORITY),
        Rule::OnlyVotersCount => (quorum_clause?, source::READS_ONLY_VOTERS_COUNT),
        Rule::OverlappingMajorities => (quorum_clause?, source::READS_OVERLAPPING_MAJORITIES),
        Rule::HintIsNotMatch => (GoBack, source::READS_HINT_IS_NOT_MATCH),
        Rule::CommitOwnTermOnly => (OwnTermOnly, source::OWN_TERM_ONLY),
        Rule::OneVotePerTerm => (OneVote, source::ALREADY_VOTED),
        Rule::LogUpToDate => (UpToDate, source::COMPARE_LOGS),
        Rule::CompareTermFirst => (UpToDate, source::READS_COMPARE_TERM_FIRST),
        Rule::EqualLogsMayWin => (UpToDate, source::READS_EQUAL_LOGS_MAY_WIN),
        Rule::RefuseLowerTerm => (RejectOldLeader, source::REJECT_OLD_LEADER),
        Rule::CheckPreviousEntry => (CheckPrevious, source::PREVIOUS_DIFFERS),
        Rule::TruncateOnlyOnConflict => (Store, source::READS_TRUNCATE_ONLY_ON_CONFLICT),
        Rule::BoundCommitByMatch => (LearnCommit, source::READS_BOUND_COMMIT_BY_MATCH),
        Rule::PersistVote => (SaveVote, source::READS_PERSIST_VOTE),
        Rule::PersistBeforeAcknowledge => (SaveEntries, source::READS_PERSIST_BEFORE_ACKNOWLEDGE),
        Rule::WriteTermWithEntries => (SaveEntries, source::READS_WRITE_TERM_WITH_ENTRIES),
        _ => return None,
    };
    Some(Act {
        clause,
        missing: Some(rule),
        source,
    })
}

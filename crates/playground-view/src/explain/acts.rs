//! Finds the clauses of the rules figure that an event executes, and the clause that it skips because a rule is off.
//!
//! The figure summarizes Raft in short clauses. An `Act` names one clause and the source lines that implement it.
//! For example, an election timeout executes the clauses `TimeOut` and `Campaign`, which the page then highlights.
//!
//! The constants in `source` are excerpts from `raft-core`. Those named `READS_…` show where it tests if a rule is on.

use playground_model::clauses::{Act, Clause};
use playground_model::source::{self, Source};
use raft_core::{EntriesRejection, Reason, Rule, VoteDenial};
use raft_sim::{Event, EventKind};

/// The acts of an event. `before` is the preceding event. `is_two_stage` means that a server waits again between timing
/// out and requesting votes; granting a vote may then leave its timer running.
///
/// A clause counts as executed even if its rule is off, unless the missing rule changed the decision.
pub(crate) fn acts(event: &Event, before: Option<&Event>, is_two_stage: bool) -> Vec<Act> {
    let mut acts = Vec::new();
    let has_granted = |event: &Event| matches!(event.kind, EventKind::Because(Reason::VoteGranted { .. }));
    match &event.kind {
        EventKind::Applied { .. } => acts.push(executed(Clause::Apply)),
        // These clauses belong to the disk write after a vote, rather than to the vote itself, because a server that
        // only repeats its vote neither writes nor resets its timer.
        EventKind::WriteIssued { .. } if before.is_some_and(has_granted) => {
            acts.push(executed(Clause::SaveVote));
            if !is_two_stage {
                acts.push(executed_at(Clause::ResetTimer, source::RESET_TIMER));
            }
        }
        EventKind::Because(reason) => {
            add_executed_clauses(reason, &mut acts);
            if let Some(skipped) = event.missing_rule.and_then(|rule| skipped_act(rule, reason)) {
                acts.retain(|act| act.clause != skipped.clause);
                acts.push(skipped);
            }
        }
        _ => {}
    }
    acts
}

/// A clause that was executed by its usual source lines.
fn executed(clause: Clause) -> Act {
    executed_at(clause, clause.source())
}

/// A clause that `raft-core` implements in several places, with the lines that executed it this time.
fn executed_at(clause: Clause, source: &'static Source) -> Act {
    Act {
        clause,
        missing: None,
        source,
    }
}

/// Appends the clauses that a server executed to make a decision.
fn add_executed_clauses(reason: &Reason, acts: &mut Vec<Act>) {
    use Clause::*;
    match *reason {
        Reason::HigherTerm { .. } => acts.push(executed(AdoptTerm)),
        // `Campaign` includes voting for itself, which the server has not done in these two cases.
        Reason::PreVoteBegan { .. } | Reason::ElectionDelayEnded { own_vote: false, .. } => {
            acts.push(executed(TimeOut));
        }
        Reason::ElectionTimedOut { .. } | Reason::ElectionDelayEnded { .. } => {
            acts.push(executed(TimeOut));
            acts.push(executed(Campaign));
        }
        Reason::TimeoutNowReceived { .. } => acts.push(executed(Campaign)),
        Reason::Elected { .. } => acts.push(executed(Win)),
        Reason::LeaderHeard {
            was_candidate: true, ..
        } => acts.push(executed(GiveWay)),
        Reason::HeartbeatDue => acts.push(executed(Heartbeat)),
        Reason::Appended { .. } => acts.push(executed(Append)),
        Reason::NextIndexDecreased { .. } => acts.push(executed(GoBack)),
        Reason::CommitHeld { .. } => acts.push(executed(OwnTermOnly)),
        Reason::MajorityMatched { .. } => acts.push(executed(Commit)),
        Reason::VoteGranted { .. } => {
            acts.push(executed_at(OneVote, source::GRANT_VOTE));
            acts.push(executed(UpToDate));
        }
        Reason::VoteDenied { by, .. } => match by {
            VoteDenial::LowerTerm { .. } => acts.push(executed(DenyOldCandidate)),
            VoteDenial::AlreadyVoted { .. } => acts.push(executed(OneVote)),
            VoteDenial::LogBehind { .. } => acts.push(executed(UpToDate)),
            VoteDenial::LeaderAlive { .. } => {}
        },
        Reason::EntriesRejected { by, .. } => {
            let lines = match by {
                EntriesRejection::LowerTerm { .. } => {
                    acts.push(executed(RejectOldLeader));
                    return;
                }
                EntriesRejection::PreviousMissing { .. } => source::PREVIOUS_MISSING,
                EntriesRejection::PreviousDiffers { .. } => source::PREVIOUS_DIFFERS,
            };
            // The sender is the current leader, so even a failed consistency check resets the election timer.
            acts.push(executed(ResetTimer));
            acts.push(executed_at(CheckPrevious, lines));
        }
        Reason::EntriesAccepted { appended, .. } => {
            acts.push(executed(ResetTimer));
            if appended > 0 {
                acts.push(executed_at(CheckPrevious, source::CHECK_PREVIOUS));
                acts.push(executed(Store));
                acts.push(executed(SaveEntries));
            }
        }
        Reason::CommitLearned { .. } => acts.push(executed(LearnCommit)),
        // PreVote, reads, membership changes and snapshots are not in the figure.
        _ => {}
    }
}

/// The clause that a decision skipped because a rule is off. `None` if the rule is not in the figure.
fn skipped_act(rule: Rule, reason: &Reason) -> Option<Act> {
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

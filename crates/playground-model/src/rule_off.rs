//! Users can switch off individual rules of Raft to see what breaks. This module explains the decisions that a disabled
//! rule has changed.

use playground_text::{Text, reasons, rule_off};
use raft_core::{Configuration, Rule, Rules};

/// The reason for a decision that a disabled rule has changed. The usual reason comes first if it is still true.
pub fn why_without(rule: Rule, usual: Option<Text>) -> Text {
    let usual_reason_holds = matches!(
        rule,
        Rule::AdoptHigherTerm
            | Rule::PersistVote
            | Rule::RecordOwnVote
            | Rule::RandomizedTimeouts
            | Rule::KeepTimerOnDeniedVote
            | Rule::NoOpPerTerm
            | Rule::AnswerStaleLeaders
    );
    match usual {
        Some(usual) if usual_reason_holds => reasons::both(usual, rule_is_off(rule)),
        _ => rule_is_off(rule),
    }
}

/// Whether a server needs a real majority: more than half of the voters, on both sides of a joint configuration.
pub fn needs_real_majority(members: &Configuration, rules: Rules) -> bool {
    rules.has(Rule::Majority)
        && (rules.has(Rule::OverlappingMajorities) || !members.is_joint())
        && (rules.has(Rule::OnlyVotersCount) || members.learners().is_empty())
}

/// A sentence of the form "Without the rule …, …".
pub fn rule_is_off(rule: Rule) -> Text {
    match rule {
        Rule::OneVotePerTerm => rule_off::one_vote_per_term(),
        Rule::PersistVote => rule_off::persist_vote(),
        Rule::RecordOwnVote => rule_off::record_own_vote(),
        Rule::MatchVoteTerm => rule_off::match_vote_term(),
        Rule::DistinctVotes => rule_off::distinct_votes(),
        Rule::Majority => rule_off::majority(),
        Rule::LogUpToDate => rule_off::log_up_to_date(),
        Rule::CompareTermFirst => rule_off::compare_term_first(),
        Rule::CommitOwnTermOnly => rule_off::commit_own_term_only(),
        Rule::AdoptHigherTerm => rule_off::adopt_higher_term(),
        Rule::RefuseLowerTerm => rule_off::refuse_lower_term(),
        Rule::CheckPreviousEntry => rule_off::check_previous_entry(),
        Rule::TruncateOnlyOnConflict => rule_off::truncate_only_on_conflict(),
        Rule::BoundCommitByMatch => rule_off::bound_commit_by_match(),
        Rule::AcknowledgeOnlyTheRequest => rule_off::acknowledge_only_the_request(),
        Rule::HintIsNotMatch => rule_off::hint_is_not_match(),
        Rule::PersistBeforeAcknowledge => rule_off::persist_before_acknowledge(),
        Rule::WriteTermWithEntries => rule_off::write_term_with_entries(),
        Rule::ConfirmLeadershipForReads => rule_off::confirm_leadership_for_reads(),
        Rule::OwnTermBeforeReads => rule_off::own_term_before_reads(),
        Rule::LeaseMargin => rule_off::lease_margin(),
        Rule::OwnTermBeforeMembership => rule_off::own_term_before_membership(),
        Rule::OverlappingMajorities => rule_off::overlapping_majorities(),
        Rule::OnlyVotersCount => rule_off::only_voters_count(),
        Rule::KeepMatchingSuffix => rule_off::keep_matching_suffix(),
        Rule::ConfigurationWhenAppended => rule_off::configuration_when_appended(),
        Rule::DeduplicateRetries => rule_off::deduplicate_retries(),
        Rule::RandomizedTimeouts => rule_off::randomized_timeouts(),
        Rule::EqualLogsMayWin => rule_off::equal_logs_may_win(),
        Rule::KeepTimerOnDeniedVote => rule_off::keep_timer_on_denied_vote(),
        Rule::NoOpPerTerm => rule_off::no_op_per_term(),
        Rule::AnswerStaleLeaders => rule_off::answer_stale_leaders(),
    }
}

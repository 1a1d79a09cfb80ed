//! The rules of Raft that can be switched off, with their texts.

use playground_text::{Text, harm, rule_names, rules};
use raft_core::Rule;

pub type Heading = fn() -> Text;

/// The rules by topic, in the order of the panel. The first is the one that the partition in Start here has relied on.
pub const RULES: [(Heading, &[Rule]); 8] = [
    (rules::begin_here, &[Rule::Majority]),
    (
        rules::votes,
        &[
            Rule::OneVotePerTerm,
            Rule::RecordOwnVote,
            Rule::MatchVoteTerm,
            Rule::DistinctVotes,
            Rule::LogUpToDate,
            Rule::CompareTermFirst,
        ],
    ),
    (rules::terms, &[Rule::AdoptHigherTerm, Rule::RefuseLowerTerm]),
    (
        rules::logs,
        &[
            Rule::CommitOwnTermOnly,
            Rule::CheckPreviousEntry,
            Rule::TruncateOnlyOnConflict,
            Rule::BoundCommitByMatch,
            Rule::AcknowledgeOnlyTheRequest,
            Rule::HintIsNotMatch,
        ],
    ),
    (
        rules::disks,
        &[
            Rule::PersistVote,
            Rule::PersistBeforeAcknowledge,
            Rule::WriteTermWithEntries,
        ],
    ),
    (
        rules::clients,
        &[
            Rule::ConfirmLeadershipForReads,
            Rule::OwnTermBeforeReads,
            Rule::LeaseMargin,
            Rule::DeduplicateRetries,
        ],
    ),
    (
        rules::members,
        &[
            Rule::OwnTermBeforeMembership,
            Rule::OverlappingMajorities,
            Rule::OnlyVotersCount,
            Rule::ConfigurationWhenAppended,
            Rule::KeepMatchingSuffix,
        ],
    ),
    (
        rules::progress,
        &[
            Rule::RandomizedTimeouts,
            Rule::EqualLogsMayWin,
            Rule::KeepTimerOnDeniedVote,
            Rule::NoOpPerTerm,
            Rule::AnswerStaleLeaders,
        ],
    ),
];

/// What a sentence calls a rule. Its ID is only for scripts and links.
pub fn rule_name(rule: Rule) -> Text {
    match rule {
        Rule::OneVotePerTerm => rule_names::one_vote_per_term(),
        Rule::PersistVote => rule_names::persist_vote(),
        Rule::RecordOwnVote => rule_names::record_own_vote(),
        Rule::MatchVoteTerm => rule_names::match_vote_term(),
        Rule::DistinctVotes => rule_names::distinct_votes(),
        Rule::Majority => rule_names::majority(),
        Rule::LogUpToDate => rule_names::log_up_to_date(),
        Rule::CompareTermFirst => rule_names::compare_term_first(),
        Rule::CommitOwnTermOnly => rule_names::commit_own_term_only(),
        Rule::AdoptHigherTerm => rule_names::adopt_higher_term(),
        Rule::RefuseLowerTerm => rule_names::refuse_lower_term(),
        Rule::CheckPreviousEntry => rule_names::check_previous_entry(),
        Rule::TruncateOnlyOnConflict => rule_names::truncate_only_on_conflict(),
        Rule::BoundCommitByMatch => rule_names::bound_commit_by_match(),
        Rule::AcknowledgeOnlyTheRequest => rule_names::acknowledge_only_the_request(),
        Rule::HintIsNotMatch => rule_names::hint_is_not_match(),
        Rule::PersistBeforeAcknowledge => rule_names::persist_before_acknowledge(),
        Rule::WriteTermWithEntries => rule_names::write_term_with_entries(),
        Rule::ConfirmLeadershipForReads => rule_names::confirm_leadership_for_reads(),
        Rule::OwnTermBeforeReads => rule_names::own_term_before_reads(),
        Rule::LeaseMargin => rule_names::lease_margin(),
        Rule::OwnTermBeforeMembership => rule_names::own_term_before_membership(),
        Rule::OverlappingMajorities => rule_names::overlapping_majorities(),
        Rule::OnlyVotersCount => rule_names::only_voters_count(),
        Rule::KeepMatchingSuffix => rule_names::keep_matching_suffix(),
        Rule::ConfigurationWhenAppended => rule_names::configuration_when_appended(),
        Rule::DeduplicateRetries => rule_names::deduplicate_retries(),
        Rule::RandomizedTimeouts => rule_names::randomized_timeouts(),
        Rule::EqualLogsMayWin => rule_names::equal_logs_may_win(),
        Rule::KeepTimerOnDeniedVote => rule_names::keep_timer_on_denied_vote(),
        Rule::NoOpPerTerm => rule_names::no_op_per_term(),
        Rule::AnswerStaleLeaders => rule_names::answer_stale_leaders(),
    }
}

/// A rule's wording, and what can happen without the rule.
pub fn rule_texts(rule: Rule) -> [Text; 2] {
    match rule {
        Rule::OneVotePerTerm => [rules::one_vote_per_term(), rules::without_one_vote_per_term()],
        Rule::RecordOwnVote => [rules::record_own_vote(), rules::without_record_own_vote()],
        Rule::MatchVoteTerm => [rules::match_vote_term(), rules::without_match_vote_term()],
        Rule::DistinctVotes => [rules::distinct_votes(), rules::without_distinct_votes()],
        Rule::Majority => [rules::majority(), rules::without_majority()],
        Rule::LogUpToDate => [rules::log_up_to_date(), rules::without_log_up_to_date()],
        Rule::CompareTermFirst => [rules::compare_term_first(), rules::without_compare_term_first()],
        Rule::AdoptHigherTerm => [rules::adopt_higher_term(), rules::without_adopt_higher_term()],
        Rule::RefuseLowerTerm => [rules::refuse_lower_term(), rules::without_refuse_lower_term()],
        Rule::CommitOwnTermOnly => [rules::commit_own_term_only(), rules::without_commit_own_term_only()],
        Rule::CheckPreviousEntry => [rules::check_previous_entry(), rules::without_check_previous_entry()],
        Rule::TruncateOnlyOnConflict => [
            rules::truncate_only_on_conflict(),
            rules::without_truncate_only_on_conflict(),
        ],
        Rule::BoundCommitByMatch => [rules::bound_commit_by_match(), rules::without_bound_commit_by_match()],
        Rule::AcknowledgeOnlyTheRequest => [
            rules::acknowledge_only_the_request(),
            rules::without_acknowledge_only_the_request(),
        ],
        Rule::HintIsNotMatch => [rules::hint_is_not_match(), rules::without_hint_is_not_match()],
        Rule::PersistVote => [rules::persist_vote(), rules::without_persist_vote()],
        Rule::PersistBeforeAcknowledge => [
            rules::persist_before_acknowledge(),
            rules::without_persist_before_acknowledge(),
        ],
        Rule::WriteTermWithEntries => [
            rules::write_term_with_entries(),
            rules::without_write_term_with_entries(),
        ],
        Rule::ConfirmLeadershipForReads => [
            rules::confirm_leadership_for_reads(),
            rules::without_confirm_leadership_for_reads(),
        ],
        Rule::OwnTermBeforeReads => [rules::own_term_before_reads(), rules::without_own_term_before_reads()],
        Rule::LeaseMargin => [rules::lease_margin(), rules::without_lease_margin()],
        Rule::DeduplicateRetries => [rules::deduplicate_retries(), rules::without_deduplicate_retries()],
        Rule::OwnTermBeforeMembership => [
            rules::own_term_before_membership(),
            rules::without_own_term_before_membership(),
        ],
        Rule::OverlappingMajorities => [rules::overlapping_majorities(), rules::without_overlapping_majorities()],
        Rule::OnlyVotersCount => [rules::only_voters_count(), rules::without_only_voters_count()],
        Rule::ConfigurationWhenAppended => [
            rules::configuration_when_appended(),
            rules::without_configuration_when_appended(),
        ],
        Rule::KeepMatchingSuffix => [rules::keep_matching_suffix(), rules::without_keep_matching_suffix()],
        Rule::RandomizedTimeouts => [rules::randomized_timeouts(), rules::without_randomized_timeouts()],
        Rule::EqualLogsMayWin => [rules::equal_logs_may_win(), rules::without_equal_logs_may_win()],
        Rule::KeepTimerOnDeniedVote => [
            rules::keep_timer_on_denied_vote(),
            rules::without_keep_timer_on_denied_vote(),
        ],
        Rule::NoOpPerTerm => [rules::no_op_per_term(), rules::without_no_op_per_term()],
        Rule::AnswerStaleLeaders => [rules::answer_stale_leaders(), rules::without_answer_stale_leaders()],
    }
}

/// What it takes for the lack of a rule to do harm.
pub fn harm_without(rule: Rule) -> Text {
    match rule {
        Rule::OneVotePerTerm => harm::one_vote_per_term(),
        Rule::PersistVote => harm::persist_vote(),
        Rule::RecordOwnVote => harm::record_own_vote(),
        Rule::MatchVoteTerm => harm::match_vote_term(),
        Rule::DistinctVotes => harm::distinct_votes(),
        Rule::Majority => harm::majority(),
        Rule::LogUpToDate => harm::log_up_to_date(),
        Rule::CompareTermFirst => harm::compare_term_first(),
        Rule::CommitOwnTermOnly => harm::commit_own_term_only(),
        Rule::AdoptHigherTerm => harm::adopt_higher_term(),
        Rule::RefuseLowerTerm => harm::refuse_lower_term(),
        Rule::CheckPreviousEntry => harm::check_previous_entry(),
        Rule::TruncateOnlyOnConflict => harm::truncate_only_on_conflict(),
        Rule::BoundCommitByMatch => harm::bound_commit_by_match(),
        Rule::AcknowledgeOnlyTheRequest => harm::acknowledge_only_the_request(),
        Rule::HintIsNotMatch => harm::hint_is_not_match(),
        Rule::PersistBeforeAcknowledge => harm::persist_before_acknowledge(),
        Rule::WriteTermWithEntries => harm::write_term_with_entries(),
        Rule::ConfirmLeadershipForReads => harm::confirm_leadership_for_reads(),
        Rule::OwnTermBeforeReads => harm::own_term_before_reads(),
        Rule::LeaseMargin => harm::lease_margin(),
        Rule::OwnTermBeforeMembership => harm::own_term_before_membership(),
        Rule::OverlappingMajorities => harm::overlapping_majorities(),
        Rule::OnlyVotersCount => harm::only_voters_count(),
        Rule::KeepMatchingSuffix => harm::keep_matching_suffix(),
        Rule::ConfigurationWhenAppended => harm::configuration_when_appended(),
        Rule::DeduplicateRetries => harm::deduplicate_retries(),
        Rule::RandomizedTimeouts => harm::randomized_timeouts(),
        Rule::EqualLogsMayWin => harm::equal_logs_may_win(),
        Rule::KeepTimerOnDeniedVote => harm::keep_timer_on_denied_vote(),
        Rule::NoOpPerTerm => harm::no_op_per_term(),
        Rule::AnswerStaleLeaders => harm::answer_stale_leaders(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rule_texts_are_named_after_the_rule() {
        for &rule in Rule::ALL {
            let name = rule.id().replace('-', "_");
            assert_eq!(
                rule_texts(rule).map(|text| text.name()),
                [&*name, &*format!("without_{name}")]
            );
            assert_eq!(harm_without(rule).name(), name);
            assert_eq!(rule_name(rule).name(), name);
        }
    }
}

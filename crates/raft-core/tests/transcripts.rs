//! Transcripts: one script per behaviour, named by its topic first.
//!
//! A script holds commands for a cluster and, below each `---`, their output, for readers who know the paper but not
//! necessarily Rust. A line with `*` shows the [`Reason`](raft_core::Reason) for a server's decision.
//!
//! `UPDATE_GOLDENFILES=1 cargo test -p raft-core --test integration transcripts::` rewrites the expected output.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use crate::script::{REASONS, REFUSALS, TranscriptRunner};
use raft_core::Rule;

fn folder() -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "tests", "transcripts"].iter().collect()
}

/// Reads a script with LF line endings, which the runner prints, even if the checkout has CRLF.
fn read(name: &str) -> String {
    fs::read_to_string(folder().join(name)).unwrap().replace("\r\n", "\n")
}

/// Plays a script and compares the output with the expected output in the script.
fn check(name: &str) {
    let script = read(name);
    let played = goldenscript::generate(&mut TranscriptRunner::default(), &script).unwrap();
    if played != script && std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        // Other tests read the script at the same time, so replace it atomically.
        let temporary = folder().join(format!(".{name}"));
        fs::write(&temporary, played).unwrap();
        fs::rename(temporary, folder().join(name)).unwrap();
        return;
    }
    // Compare line by line first, for a readable failure. The last assertion catches a difference in length.
    for (number, (played, expected)) in (1..).zip(played.lines().zip(script.lines())) {
        assert_eq!(played, expected, "{name}, line {number}");
    }
    assert_eq!(played, script);
}

/// Defines one test per script, and the list of all scripts.
macro_rules! transcripts {
    ($($name:ident)*) => {
        $(
            #[test]
            fn $name() {
                check(stringify!($name));
            }
        )*

        const TRANSCRIPTS: &[&str] = &[$(stringify!($name)),*];
    };
}

transcripts! {
    append_compares_last_compacted_entry
    append_duplicated
    append_highest_numbers
    append_late_rejection_ignored
    append_never_removes_committed_entries
    append_overlapping_compacted_entries
    append_overwritten_before_durable
    append_rejected_from_old_leader
    append_rejected_without_previous_entry
    append_rejection_duplicated
    append_rejection_skips_term
    append_removes_conflicting_entries
    append_reordered
    append_reordered_keeps_later_entries
    append_replaces_entries_of_deposed_leader
    append_replies_reordered
    append_reply_beyond_log_ignored
    append_reply_ignored_by_follower
    append_reply_of_earlier_term_ignored
    append_reply_waits_for_earlier_write
    back_pressure_allows_membership_change
    back_pressure_refuses_proposals
    back_pressure_stops_favouring_small_commands
    check_quorum_failed
    check_quorum_ignores_candidates
    check_quorum_passed
    check_quorum_slow_disk_answers_repeated_probe
    commit_announced_at_once
    commit_announcement_lost
    commit_announcement_of_old_leader
    commit_before_leader_write
    commit_by_majority
    commit_limited_to_matching_entries
    commit_needs_durable_leader_entry
    commit_not_by_counting_earlier_terms
    commit_of_earlier_terms_by_no_op
    commit_of_own_term_commits_earlier_entries
    commit_sent_with_heartbeat
    compaction
    compaction_keeps_entries_for_live_follower
    compaction_keeps_entries_for_slow_follower
    compaction_reserve_skips_conflicting_term
    compaction_reserve_spares_snapshot
    compaction_waits_for_members
    crash_between_write_and_confirmation
    crash_keeps_durable_vote
    crash_loses_snapshot_before_write
    crash_loses_unsent_acknowledgement
    crash_loses_vote_before_write
    election_after_timeout
    election_denied_by_majority
    election_ignores_old_leader
    election_lost_to_leader
    election_of_single_server
    election_postponed_by_stalled_disk
    election_split_vote
    election_timeout_random
    election_timer_kept_by_denied_vote
    election_timer_kept_by_old_leader
    election_timer_restarted_by_granted_vote
    election_timer_restarted_by_heartbeat
    election_waits_for_own_vote
    election_won_with_majority
    heartbeat_answered_during_slow_write
    learner_becomes_voter
    learner_does_not_vote
    lease_ended_by_transfer
    lease_expired
    lease_kept_by_transfer_to_silent_server
    lease_not_renewed_by_late_rejection
    lease_read
    lease_read_refused_when_off
    lease_starts_when_round_sent
    lost_entries_not_shown_by_late_rejection
    lost_entries_sent_again
    membership_change_needs_new_majority
    membership_change_refused
    membership_change_removed
    membership_change_replaced
    membership_change_survives_snapshot
    membership_change_waits_for_first_commit
    membership_in_force_when_appended
    membership_joint_finished_by_new_leader
    membership_joint_left_automatically
    membership_joint_needs_both_majorities
    membership_member_returns_with_empty_disk
    membership_new_server_waits
    membership_one_change_at_a_time
    membership_removed_leader_commits_without_itself
    membership_removed_server_campaigns
    membership_server_added
    membership_server_removed
    membership_voter_becomes_learner
    message_invalid_ignored
    pre_vote_before_election
    pre_vote_denied_to_old_term
    pre_vote_denied_to_older_log
    pre_vote_denied_while_leader_alive
    pre_vote_ended_by_granted_vote
    pre_vote_ended_by_leader
    pre_vote_isolated_server_keeps_leader
    pre_vote_kept_after_late_denial
    pre_vote_late_reply_counts
    pre_vote_member_with_higher_term
    pre_vote_of_higher_term_keeps_leader
    pre_vote_off_isolated_server_deposes_leader
    pre_vote_outdated_reply_ignored
    pre_vote_promises_nothing
    pre_vote_request_repeated
    proposal_refused_by_follower
    read_confirmed_by_majority
    read_confirmed_by_rejection
    read_heartbeat_without_entries
    read_not_confirmed_by_earlier_reply
    read_not_confirmed_by_late_rejection
    read_on_single_server
    read_refused_by_deposed_leader
    read_refused_by_follower
    read_waits_for_first_commit
    removal_during_two_stage_delay
    removal_in_snapshot
    removal_known_after_restart
    removal_missed_by_server
    removal_not_reported_without_members
    removal_of_crashed_server
    removal_of_leader_and_others
    removal_reported_by_followers
    removal_reported_to_server
    replication_batch_size
    replication_begins_with_probe
    replication_figure_7
    replication_of_a_command
    replication_parallel_to_leader_write
    replication_probe_lost
    replication_repaired_by_heartbeat
    replication_window_full
    replication_with_crashed_follower
    restart_forgets_commit_index
    restart_from_snapshot
    restart_of_leader
    restart_respects_leases
    snapshot_after_lost_window
    snapshot_already_committed
    snapshot_avoided_by_late_reply
    snapshot_chunk_lost
    snapshot_chunk_of_older_snapshot_ignored
    snapshot_chunk_out_of_order
    snapshot_contains_configuration
    snapshot_finished_before_newer_one
    snapshot_keeps_later_entries
    snapshot_not_durable_during_election
    snapshot_not_repeated_while_stored
    snapshot_of_earlier_term
    snapshot_postponed_for_silent_follower
    snapshot_replaces_conflicting_log
    snapshot_reply_outdated
    snapshot_restarted_by_new_leader
    snapshot_restarts_election_timer
    snapshot_sent_after_restart
    snapshot_sent_in_chunks
    snapshot_without_members_keeps_configuration
    snapshot_without_members_repaired_by_leader
    term_adopted_by_candidate_keeps_timer
    term_adopted_with_denied_vote
    term_higher_in_reply_deposes_leader
    term_higher_in_request_adopted_by_candidate
    term_higher_in_request_deposes_leader
    term_second_leader_ignored
    transfer_abandoned
    transfer_abandoned_resumes_membership_change
    transfer_after_snapshot
    transfer_by_removed_leader
    transfer_bypasses_pre_vote_and_check_quorum
    transfer_during_joint_configuration
    transfer_of_leadership
    transfer_only_by_leader
    transfer_only_to_another_voter
    transfer_timeout_now_ignored
    transfer_timeout_now_repeated
    transfer_to_late_successor
    two_stage_delay_ended_by_leader
    two_stage_election
    two_stage_election_without_result
    two_stage_heartbeat_timeout_fixed
    two_stage_higher_term_during_delay
    two_stage_late_candidate_keeps_leader
    two_stage_timeout_now
    two_stage_vote_during_delay
    vote_after_election_ignored
    vote_compares_with_undurable_entries
    vote_denied_to_lower_term
    vote_denied_to_older_log
    vote_duplicated
    vote_granted_after_late_denial
    vote_granted_again
    vote_granted_to_equal_log
    vote_of_earlier_term_ignored
    vote_once_per_term
    vote_request_names_durable_log
    vote_request_repeated
    vote_request_repeated_keeps_timer
    vote_waits_for_write
    without_acknowledge_only_the_request_counts_stale_entry
    without_adopt_higher_term_votes_ahead_of_term
    without_answer_stale_leaders_keeps_old_leader
    without_bound_commit_by_match_applies_stale_entry
    without_check_previous_entry_lets_logs_differ
    without_commit_own_term_only_commits_old_entry
    without_compare_term_first_prefers_longer_log
    without_configuration_when_appended_uses_old_configuration
    without_confirm_leadership_for_reads_reads_at_once
    without_distinct_votes_counts_duplicated_vote
    without_equal_logs_may_win_denies_equal_log
    without_hint_is_not_match_commits_by_hint
    without_keep_matching_suffix_loses_later_entries
    without_keep_timer_on_denied_vote_lets_candidate_block_others
    without_lease_margin_holds_lease_too_long
    without_log_up_to_date_elects_empty_log
    without_majority_elects_with_half
    without_match_vote_term_counts_old_vote
    without_no_op_per_term_delays_old_entries
    without_one_vote_per_term_votes_twice
    without_only_voters_count_commits_with_learner
    without_overlapping_majorities_elects_with_new_voters
    without_own_term_before_membership_changes_members_too_early
    without_own_term_before_reads_reads_too_early
    without_persist_before_acknowledge_loses_acknowledged_entry
    without_persist_vote_forgets_vote
    without_randomized_timeouts_starts_elections_together
    without_record_own_vote_votes_for_another
    without_refuse_lower_term_accepts_old_leader
    without_truncate_only_on_conflict_removes_matching_entries
    without_write_term_with_entries_separates_term_and_entries
}

#[test]
fn every_script_is_a_test() {
    let files = fs::read_dir(folder()).unwrap();
    let mut files: Vec<String> = files
        .map(|file| file.unwrap().file_name().into_string().unwrap())
        .filter(|name| !name.starts_with('.'))
        .collect();
    files.sort_unstable();
    assert_eq!(files, TRANSCRIPTS);
}

#[test]
fn every_script_starts_with_a_description() {
    for name in TRANSCRIPTS {
        let script = fs::read_to_string(folder().join(name)).unwrap();
        assert!(script.starts_with("# "), "{name} does not say what it shows");
    }
}

#[test]
fn transcripts_cover_every_reason_and_refusal() {
    let mut runner = TranscriptRunner::default();
    for name in TRANSCRIPTS {
        goldenscript::generate(&mut runner, &read(name)).unwrap();
    }
    let all: BTreeSet<&str> = REASONS.iter().chain(REFUSALS).copied().collect();
    let missing: Vec<_> = all.difference(&runner.shown).collect();
    assert!(missing.is_empty(), "no script shows {missing:?}");
}

/// Each rule has a script that switches it off, whose output must change when the rule is on again. The exception is
/// `DeduplicateRetries`, which belongs to the host's state machine and is tested in `sessions.rs`.
#[test]
fn disabling_any_rule_changes_its_transcript() {
    for rule in Rule::ALL.iter().filter(|&&rule| rule != Rule::DeduplicateRetries) {
        let start = format!("without_{}_", rule.id().replace('-', "_"));
        let name = TRANSCRIPTS.iter().find(|name| name.starts_with(&start));
        let name = name.unwrap_or_else(|| panic!("no script begins with {start}"));
        let off = read(name);
        let on = off.replace(&format!(" without={}", rule.id()), "");
        assert_ne!(on, off, "{name} does not switch its rule off");
        assert!(output_differs(name, &on), "{name} shows nothing that the rule prevents");
    }
}

/// Whether a script whose rule has been switched back on prints anything other than its expected output.
///
/// After the first difference, later commands may be impossible and fail. So this plays the first block, then the first
/// two, and so on, and stops at the first difference. An error before that proves nothing, and panics.
fn output_differs(name: &str, script: &str) -> bool {
    // Blank lines separate the blocks. A block includes the first of the two newlines.
    let block_ends = script.match_indices("\n\n").map(|(position, _)| position + 1);
    for end in block_ends.chain([script.len()]) {
        let prefix = &script[..end];
        let has_expected_output = prefix.contains("\n---\n");
        if !has_expected_output {
            continue;
        }
        let played = goldenscript::generate(&mut TranscriptRunner::default(), prefix)
            .unwrap_or_else(|error| panic!("{name} fails with its rule on, before it shows a difference: {error}"));
        if without_reasons(&played).ne(without_reasons(prefix)) {
            return true;
        }
    }
    false
}

/// Reduces each decision to its `*`. A decision names the switched-off rule, so it differs even if nothing else does.
fn without_reasons(script: &str) -> impl Iterator<Item = &str> {
    script
        .lines()
        .map(|line| if line.starts_with("* ") { "*" } else { line })
}

//! Makes sure that a new text gets a check, or is deliberately listed as having none.
//!
//! Each test takes a part of the catalog, `playground_text`, and compares its texts' names with the tables of checks.
//! The texts without a check must be exactly those that the test lists, grouped by why they have none.

use std::collections::BTreeSet;

use super::{all, headline, reasons};
use crate::claims::claim::ROW;

#[test]
fn every_headline_and_reason_is_checked_or_listed_as_unchecked() {
    assert_unchecked(names("headline"), &["headline"], &[headline::UNCHECKED]);
    assert_unchecked(names("reasons"), &["reasons"], &[reasons::UNCHECKED]);
}

#[test]
fn every_text_about_a_server_is_checked_or_listed_as_unchecked() {
    let headings = &[
        "persistent",
        "volatile",
        "votes",
        "pre_votes",
        "on_leaders",
        "role_state",
        "timers",
        "disk_and_crash",
        "configuration",
        "sessions",
        "follower_state",
        "role_diagram",
    ];
    let checked_with_their_row = &[
        "none",
        "number",
        "servers",
        "with",
        "log_of_one",
        "entry_of_term",
        "lost_and_then",
        "state_lost",
        "state_lost_but_snapshot",
        "voted_before",
        "bytes",
        "due",
        "expired_ago",
        "fast_by",
        "slow_by",
        "more_writes",
        "stalled",
        "between",
        "whole_disk",
        "vote_for_itself",
        "vote_for",
        "snapshot",
        "truncation",
        "memory",
        "last_write",
        "probe",
        "replicate",
        "sends_snapshot",
    ];
    let about_past_roles = &["no_change", "voted_for_another", "long_ago"];
    let about_scripted_stops = &["stopped", "last_stop", "stop_lost"];
    // The earlier texts belong to the server's menu.
    let inspector = names("server").skip_while(|&name| name != "persistent");
    assert_unchecked(
        inspector,
        &["server", ROW],
        &[headings, checked_with_their_row, about_past_roles, about_scripted_stops],
    );
}

#[test]
fn every_text_about_an_entry_is_checked_or_listed_as_unchecked() {
    let labels = &["heading", "no_op", "previous_entry", "next_entry", "copies"];
    let about_initial_logs = &["initial_entry", "committed_at_start"];
    let other_verdicts = &["committed_on_too_few", "committed_before_change", "not_committed"];
    // The simulated user only selects entries that are there, and follows no links.
    let about_the_past = &[
        "overwritten",
        "removed",
        "replaced_before",
        "lost_in_crash",
        "lost_in_stop",
        "now_in_snapshot",
        "not_there",
        "committed_by",
        "appended_by",
    ];
    // The earlier texts belong to the log table.
    let inspector = names("logs").skip_while(|&name| name != "heading");
    assert_unchecked(
        inspector,
        &["logs"],
        &[labels, about_initial_logs, other_verdicts, about_the_past],
    );
}

#[test]
fn every_tally_is_checked_or_listed_as_unchecked() {
    let short_forms = &[
        "pre_candidate_in_short",
        "not_a_member_in_short",
        "known_copies_and_needed",
        "known_copies",
        "no_longer_a_voter",
        "saving",
        "joint",
        "old_term_in_short",
        "stranded_in_short",
    ];
    let only_in_traces = &["copies_of_in_short", "copies"];
    // The catalog's section "Tallies".
    let tallies = names("picture")
        .skip_while(|&name| name != "votes")
        .take_while(|&name| name != "accused_in_short");
    assert_unchecked(tallies, &["picture"], &[short_forms, only_in_traces]);
}

/// The names of a topic's texts, in the catalog's order.
fn names(topic: &str) -> impl Iterator<Item = &'static str> {
    playground_text::names()
        .filter(move |kind| kind.0 == topic)
        .map(|(_, name)| name)
}

/// Asserts that `lists` name exactly those `texts` that have no check under any of the `topics`.
#[track_caller]
fn assert_unchecked(texts: impl Iterator<Item = &'static str>, topics: &[&str], lists: &[&[&'static str]]) {
    let has_check = |text| all().any(|((topic, name), _)| topics.contains(&topic) && name == text);
    let unchecked: BTreeSet<&str> = texts.filter(|&text| !has_check(text)).collect();
    let listed: BTreeSet<&str> = lists.concat().into_iter().collect();
    assert!(
        unchecked == listed,
        "without a check: {:?}; needlessly listed: {:?}",
        &unchecked - &listed,
        &listed - &unchecked
    );
}

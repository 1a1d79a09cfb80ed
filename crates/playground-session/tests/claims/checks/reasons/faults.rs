//! Checks the page's explanations of what crashes, pauses, disks and clocks do to a server against the `Oracle`, an
//! independent replay of the simulation. `oracle.before` and `oracle.now` are the real cluster before and after the
//! step that the text describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.

use raft_core::{HardState, Index, Rule};
use raft_sim::{Command, EventKind};

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("deletion_lost", deletion_lost),
    ("term_and_vote_lost", term_and_vote_lost),
    ("term_lost", term_lost),
    ("vote_lost", vote_lost),
    ("snapshot_lost", snapshot_lost),
    ("starts_from_nothing", starts_from_nothing),
    ("disk_unknown", disk_unknown),
    ("disk_holds_replies", disk_holds_replies),
    ("frozen", frozen),
    ("handles_queued_messages", handles_queued_messages),
    ("clock_set_forward", clock_set_forward),
    ("timers_run_out_early", timers_run_out_early),
    ("timers_run_out_late", timers_run_out_late),
    ("clocks_differ", clocks_differ),
    ("broken_on_purpose", broken_on_purpose),
    ("log_was_empty", log_was_empty),
    ("log_kept", log_kept),
    ("log_lost", log_lost),
    ("log_partly_kept", log_partly_kept),
    ("restarted", restarted),
    ("restarted_from_snapshot", restarted_from_snapshot),
];

/// "It had deleted entries, but the deletion was not on disk yet: it keeps {kept} of its entries and gets {back}
/// deleted entries back. Its role and its state are lost."
fn deletion_lost(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let last = oracle.now.last_position(server);
    let kept = claim.index("kept");
    let last_entry_came_back = !oracle.before.has_entry(server, last);
    let differs_after_kept_entries =
        oracle.before.term_at(server, kept.next()) != oracle.now.term_at(server, kept.next());
    let length_matches = last.index.0 == claim.number("kept") + claim.number("back");
    vec![last_entry_came_back, differs_after_kept_entries, length_matches]
}

/// "Term {term} and its vote for {candidate} were not on disk yet, so both are lost."
fn term_and_vote_lost(oracle: &Oracle, claim: &Claim) -> Conditions {
    let term_is_lost = has_lost_term(oracle, claim);
    let had_voted_for_candidate = oracle.before.world.voted_for(claim.server()) == Some(claim.id("candidate"));
    vec![term_is_lost, had_voted_for_candidate]
}

/// "Term {term} was not on disk yet and is lost."
fn term_lost(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![has_lost_term(oracle, claim)]
}

/// "Its vote for {candidate} was not on disk yet and is lost."
fn vote_lost(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let candidate = claim.id("candidate");
    let had_voted_for_candidate = oracle.before.world.voted_for(server) == Some(candidate);
    let vote_is_not_on_disk = oracle.now.saved_state(server).voted_for != Some(candidate);
    vec![had_voted_for_candidate, vote_is_not_on_disk]
}

/// "Its snapshot up to entry {last} was not on disk yet and is lost."
fn snapshot_lost(oracle: &Oracle, claim: &Claim) -> Conditions {
    let (server, last) = (claim.server(), claim.index("last"));
    let had_snapshot = oracle.before.snapshot_index(server) >= last;
    let disk = oracle.now.disk(server);
    let is_not_on_disk = disk.is_some_and(|disk| disk.stable().snapshot.last.index < last);
    vec![had_snapshot, is_not_on_disk]
}

/// "It forgets its term, its vote and its log. Raft relies on all three."
fn starts_from_nothing(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_down = oracle.now.is_down(server);
    let disk_is_empty =
        oracle.now.saved_state(server) == HardState::default() && oracle.now.last_position(server).index == Index(0);
    vec![is_down, disk_is_empty]
}

/// "After a failed write, the contents of the disk are unknown, so the server has to stop."
fn disk_unknown(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_failed = oracle
        .step
        .iter()
        .any(|event| matches!(event.kind, EventKind::WriteFailed { .. }));
    let stopped_after_failed_write = has_failed && oracle.now.is_down(claim.server());
    vec![stopped_after_failed_write]
}

/// "Only what is on disk counts, so its votes and acknowledgments have to wait."
fn disk_holds_replies(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_stalled = oracle
        .now
        .world
        .server(claim.server())
        .is_some_and(|server| server.disk().is_stalled());
    let must_wait_for_disk = is_stalled && oracle.now.has_rule(Rule::PersistBeforeAcknowledge);
    vec![must_wait_for_disk]
}

/// "It is frozen but has not crashed: incoming messages queue up, and its clock keeps running."
fn frozen(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_up = !oracle.now.is_down(server);
    let is_not_running = !oracle.now.is_running(server);
    vec![is_up, is_not_running]
}

/// "It now handles any messages that arrived in the meantime; its timers may have expired."
fn handles_queued_messages(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_paused = oracle.before.world.is_paused(server);
    let is_running = oracle.now.is_running(server);
    vec![was_paused, is_running]
}

/// "Its clock was set forward to the moment its timer expires."
fn clock_set_forward(oracle: &Oracle, claim: &Claim) -> Conditions {
    let was_forced_to_time_out = oracle.command() == Some(&Command::TimeOut { server: claim.server() })
        && oracle.clock_jump(claim.server()).is_ge();
    vec![was_forced_to_time_out]
}

/// "Timers that would have expired in the skipped time expire now."
fn timers_run_out_early(oracle: &Oracle, claim: &Claim) -> Conditions {
    let clock_jumped_forward = oracle.clock_jump(claim.server()).is_gt();
    vec![clock_jumped_forward]
}

/// "Its timers expire late, and so does its lease. Lease reads are safe only if clocks are never set back."
fn timers_run_out_late(oracle: &Oracle, claim: &Claim) -> Conditions {
    let clock_was_set_back =
        matches!(oracle.command(), Some(&Command::SetClock { server, by_us: ..0 }) if server == claim.server());
    vec![clock_was_set_back]
}

/// "No two clocks run at the same speed, and each server’s timers follow its own clock."
fn clocks_differ(oracle: &Oracle, _: &Claim) -> Conditions {
    let drift_was_set = matches!(oracle.command(), Some(Command::SetDrift { ppm, .. }) if *ppm != 0);
    vec![drift_was_set]
}

/// "This bug is deliberate: see what it does to Raft’s guarantees."
fn broken_on_purpose(oracle: &Oracle, _: &Claim) -> Conditions {
    let rule_was_switched_off =
        matches!(oracle.command(), Some(&Command::SetRule { rule, .. }) if !oracle.now.has_rule(rule));
    vec![rule_was_switched_off]
}

/// "Its role and its state are lost; its log was empty."
fn log_was_empty(oracle: &Oracle, claim: &Claim) -> Conditions {
    let had_no_entries = oracle.before.last_position(claim.server()).index == Index(0);
    vec![had_no_entries]
}

/// "Its whole log, up to entry {had}, is on disk; its role and its state are lost."
fn log_kept(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let old_length_matches = oracle.before.last_position(server).index == claim.index("had");
    let log_end_is_unchanged = oracle.now.last_position(server) == oracle.before.last_position(server);
    vec![old_length_matches, log_end_is_unchanged]
}

/// "Its log ({had} entries) was not on disk yet and is lost, along with its role and its state."
fn log_lost(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let old_length_matches = oracle.before.last_position(server).index == claim.index("had");
    let has_no_entries = oracle.now.last_position(server).index == Index(0);
    vec![old_length_matches, has_no_entries]
}

/// "Its log is on disk up to entry {kept} of {had}; the rest is lost, along with its role and its state."
fn log_partly_kept(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let old_length_matches = oracle.before.last_position(server).index == claim.index("had");
    let new_length_matches = oracle.now.last_position(server).index == claim.index("kept");
    vec![old_length_matches, new_length_matches]
}

/// "It comes back as a follower with the state on its disk: term {term}, {entries} entries."
fn restarted(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let term_matches = oracle.now.term(server) == claim.term("term");
    let length_matches = oracle.now.last_position(server).index == claim.index("entries");
    let has_no_snapshot = oracle.now.snapshot_index(server) == Index(0);
    vec![term_matches, length_matches, has_no_snapshot]
}

/// "It comes back as a follower with the state on its disk: term {term}, a snapshot up to entry {index} and {entries}
/// later entries."
fn restarted_from_snapshot(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let term_matches = oracle.now.term(server) == claim.term("term");
    let snapshot_index_matches = oracle.now.snapshot_index(server) == claim.index("index");
    let length_matches = oracle.now.last_position(server).index.0 == claim.number("index") + claim.number("entries");
    vec![term_matches, snapshot_index_matches, length_matches]
}

/// Whether the server was in the claimed term before the step, but its disk has only an earlier term.
fn has_lost_term(oracle: &Oracle, claim: &Claim) -> bool {
    let server = claim.server();
    let term = claim.term("term");
    oracle.before.term(server) == term && oracle.now.saved_state(server).current_term < term
}

//! Checks the page's explanations of membership changes, leadership transfers and snapshots against the `Oracle`, an
//! independent replay of the simulation. `oracle.before` and `oracle.now` are the real cluster before and after the
//! step that the text describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.

use raft_core::{Body, Change, Configuration, Index, NodeId, Rule};
use raft_sim::Command;

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("members_change", members_change),
    ("leaves_joint", leaves_joint),
    ("joint_consensus", joint_consensus),
    ("latest_configuration", latest_configuration),
    ("configuration_deleted", configuration_deleted),
    ("no_configuration", no_configuration),
    ("change_needs_majority", change_needs_majority),
    ("removed", removed),
    ("change_under_way", change_under_way),
    ("empty_disk", empty_disk),
    ("successor_catches_up", successor_catches_up),
    ("successor_has_all", successor_has_all),
    ("successor_silent", successor_silent),
    ("entries_compacted", entries_compacted),
    ("snapshot_replaced_log", snapshot_replaced_log),
    ("log_compacted", log_compacted),
    ("log_not_compacted", log_not_compacted),
    ("snapshot_kept_entries", snapshot_kept_entries),
    ("removal_reported", removal_reported),
    ("already_in_effect", already_in_effect),
    ("no_voters_left", no_voters_left),
    ("only_voters_lead", only_voters_lead),
    ("successor_is_leaving", successor_is_leaving),
];

/// "A membership change is replicated like a write: the leader appends it to its own log as entry {index}."
fn members_change(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_member_change = oracle.now.is_member_change(server, claim.index("index"));
    let was_not_joint = !oracle.before.is_joint(server);
    vec![is_member_change, was_not_joint]
}

/// "The joint configuration is committed, so entry {index} completes the change with the new members alone."
fn leaves_joint(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_member_change = oracle.now.is_member_change(server, claim.index("index"));
    let was_joint = oracle.before.is_joint(server);
    vec![is_member_change, was_joint]
}

/// "While the joint configuration in entry {index} is in force, every decision needs a majority of the old voters and a
/// majority of the new ones."
fn joint_consensus(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_joint = oracle.now.is_joint(claim.server());
    let majority_rules_are_on = oracle.now.has_rule(Rule::OverlappingMajorities) && oracle.now.has_rule(Rule::Majority);
    vec![is_joint, majority_rules_are_on]
}

/// "A server uses the latest configuration in its log (here, as of entry {index}), whether or not it is committed."
fn latest_configuration(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let mut later = claim.number("index") + 1..=oracle.now.last_position(server).index.0;
    let has_no_later_change = later.all(|index| !oracle.now.is_member_change(server, Index(index)));
    vec![has_no_later_change]
}

/// "The entry that changed the configuration was deleted, so the previous configuration applies again."
fn configuration_deleted(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let mut deleted = oracle.deleted_entries(server).into_iter();
    let deleted_member_change = deleted.any(|entry| oracle.before.is_member_change(server, entry.index));
    vec![deleted_member_change]
}

/// "It has no configuration to use, so it waits for one from a leader."
fn no_configuration(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.members(claim.server()).voters().is_empty()]
}

/// "Like a write, entry {index} needs a majority, and too few voters can reply to the leader. Restart or reconnect
/// them."
fn change_needs_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader_lacks_required_majority =
        oracle.now.is_stranded(oracle.now.leader()) && oracle.now.has_rule(Rule::Majority);
    let is_uncommitted = oracle.now.commit_index(oracle.now.leader()) < claim.index("index");
    vec![leader_lacks_required_majority, is_uncommitted]
}

/// "The configuration in entry {index} is committed, and this server is not a voter in it."
fn removed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_not_voter = !oracle.now.members(server).is_voter(server);
    let is_committed = claim.index("index") <= oracle.now.commit_index(server);
    vec![is_not_voter, is_committed]
}

/// "The change in entry {index} is not complete yet, and only one change is allowed at a time."
///
/// A change is incomplete during joint consensus, until its entry is committed, and until a leader that is no longer a
/// voter has stepped down.
fn change_under_way(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let change_is_incomplete = oracle.now.is_joint(server)
        || oracle.now.commit_index(server) < claim.index("index")
        || !oracle.now.members(server).is_voter(server);
    vec![change_is_incomplete]
}

/// "Its disk is empty, so it waits for a leader to send it the log."
fn empty_disk(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_no_entries = oracle.now.last_position(claim.server()).index == Index(0);
    vec![has_no_entries]
}

/// "First, {to} receives any entries it is missing. Meanwhile, the leader rejects writes."
fn successor_catches_up(oracle: &Oracle, claim: &Claim) -> Conditions {
    let successor_matches = oracle.now.successor(claim.server()) == Some(claim.id("to"));
    vec![successor_matches]
}

/// "{to} has acknowledged the whole log, so the leader considers it up to date."
fn successor_has_all(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let last = oracle.now.last_position(server);
    let holders = oracle.now.world.stored_on(server, last.index);
    let successor_acknowledged_last_entry = holders.contains(&claim.id("to"));
    vec![successor_acknowledged_last_entry]
}

/// "{to} did not take over within an election timeout, so the leader stops waiting."
fn successor_silent(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_transferring_to_successor = oracle.before.successor(server) == Some(claim.id("to"));
    let is_leader = oracle.now.leads(server);
    vec![was_transferring_to_successor, is_leader]
}

/// "The entries that {to} is missing have been compacted into the leader’s snapshot."
///
/// Compaction starts at entry 1, so this checks that the leader has compacted anything at all.
fn entries_compacted(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.has_compacted(claim.server(), Index(1))]
}

/// "The snapshot replaces its state and its whole log."
fn snapshot_replaced_log(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let log_ends_at_snapshot = oracle.now.last_position(server).index == oracle.now.snapshot_index(server);
    vec![log_ends_at_snapshot]
}

/// "The snapshot holds the state these entries produced, so the log can start at entry {first_index}."
fn log_compacted(oracle: &Oracle, claim: &Claim) -> Conditions {
    let log = oracle.now.log(claim.server());
    let first_index_matches = log.is_some_and(|log| log.first_index() == claim.index("first_index"));
    vec![first_index_matches]
}

/// "The snapshot holds the state these entries produced. The entries stay in the log in case another server needs
/// them."
fn log_not_compacted(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![!oracle.now.has_compacted(claim.server(), Index(1))]
}

/// "The snapshot replaces its state and its log up to that point; the {kept} entries after the snapshot match and are
/// kept."
fn snapshot_kept_entries(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let last = oracle.now.last_position(server);
    let log_end_is_unchanged = last == oracle.before.last_position(server);
    let kept_count_matches = last.index.0 == oracle.now.snapshot_index(server).0 + claim.number("kept");
    vec![log_end_is_unchanged, kept_count_matches]
}

/// "{from} reports that a configuration without this server is committed (as of entry {index}). A removed server no
/// longer starts elections."
fn removal_reported(oracle: &Oracle, claim: &Claim) -> Conditions {
    // A removal is reported in an `InstallSnapshot` message.
    let report = match oracle.received_body() {
        Some(Body::InstallSnapshot(report)) => Some(report),
        _ => None,
    };
    let sender_and_index_match = report
        .is_some_and(|report| oracle.received_from(claim.id("from")) && report.last.index == claim.index("index"));
    let removal_is_committed = report.is_some_and(|report| {
        !report.configuration.contains(claim.server()) && oracle.now.is_entry_committed(report.last)
    });
    vec![sender_and_index_match, removal_is_committed]
}

/// "The change is already in effect."
fn already_in_effect(oracle: &Oracle, claim: &Claim) -> Conditions {
    let changes_nothing = requested_members(oracle, claim) == Some(oracle.before.members(claim.server()));
    vec![changes_nothing]
}

/// "There would be no voters left."
fn no_voters_left(oracle: &Oracle, claim: &Claim) -> Conditions {
    let would_leave_no_voters = requested_members(oracle, claim).is_some_and(|members| members.voters().is_empty());
    vec![would_leave_no_voters]
}

/// "Leadership can only be transferred to another voter."
fn only_voters_lead(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let members = oracle.now.members(server);
    let is_itself_or_non_voter = requested_successor(oracle).is_some_and(|to| to == server || !members.is_voter(to));
    vec![is_itself_or_non_voter]
}

/// "{to} will no longer be a voter once the current membership change is complete."
fn successor_is_leaving(oracle: &Oracle, claim: &Claim) -> Conditions {
    let members = oracle.now.members(claim.server());
    let to = claim.id("to");
    let successor_matches = requested_successor(oracle) == Some(to);
    // In joint consensus, the successor is among the old voters but not the new ones.
    let is_only_old_voter = members.is_voter(to) && !members.voters().contains(&to);
    vec![successor_matches, is_only_old_voter]
}

/// The configuration that the last step's command asked for.
fn requested_members(oracle: &Oracle, claim: &Claim) -> Option<Configuration> {
    let (Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. }) = oracle.command()? else {
        return None;
    };
    let members = oracle.before.members(claim.server());
    Some(match change {
        Change::AddVoter(id) => members.with_voter(*id),
        Change::AddLearner(id) => members.with_learner(*id),
        Change::Remove(id) => members.without(*id),
        Change::Replace(new) => new.clone(),
    })
}

/// The server to which the last step's command asked to transfer leadership.
fn requested_successor(oracle: &Oracle) -> Option<NodeId> {
    match oracle.command()? {
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => Some(*to),
        _ => None,
    }
}

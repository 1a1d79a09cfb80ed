//! Checks the page's explanations of why a server sent a message against the `Oracle`, an independent replay of the
//! simulation. `oracle.before` and `oracle.now` are the real cluster before and after the step that the text describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.

use raft_core::{Body, Rule};

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("next_piece", next_piece),
    ("read_waits", read_waits),
    ("heartbeat_due", heartbeat_due),
    ("instead_of_heartbeat", instead_of_heartbeat),
    ("new_entry", new_entry),
    ("log_matches", log_matches),
    ("follower_acknowledged", follower_acknowledged),
    ("entry_committed", entry_committed),
    ("resends_from", resends_from),
    ("is_candidate", is_candidate),
    ("asks_before_election", asks_before_election),
    ("hands_over", hands_over),
];

/// "A snapshot is sent in chunks: once one is acknowledged, the next one follows."
fn next_piece(oracle: &Oracle, _: &Claim) -> Conditions {
    let received_chunk = matches!(oracle.received_body(), Some(Body::InstallSnapshot(_)));
    vec![received_chunk]
}

/// "Before answering a read, the leader asks a majority to confirm that it is still the leader."
fn read_waits(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_waiting_reads = oracle
        .now
        .leadership(claim.server())
        .is_some_and(|leader| !leader.reads.is_empty());
    vec![has_waiting_reads]
}

/// "A leader sends heartbeats at regular intervals. Without them, the followers would time out and start an election."
fn heartbeat_due(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.leads(claim.server())]
}

/// "A heartbeat was due, so the leader sends what {to} has not acknowledged yet."
fn instead_of_heartbeat(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let matched = oracle.now.match_index(server, claim.id("to"));
    let is_leader = oracle.now.leads(server);
    let has_unacknowledged_entries = matched.is_none_or(|index| index < oracle.now.last_position(server).index);
    vec![is_leader, has_unacknowledged_entries]
}

/// "The leader has a new entry and immediately sends it to its followers."
fn new_entry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_leader = oracle.now.leads(server);
    let log_has_grown = oracle.before.last_position(server) < oracle.now.last_position(server);
    vec![is_leader, log_has_grown]
}

/// "Its log matches the leader’s up to entry {index}. It acknowledges the entries that are on its disk."
fn log_matches(oracle: &Oracle, claim: &Claim) -> Conditions {
    let received_entries_or_snapshot = matches!(
        oracle.received_body(),
        Some(Body::AppendEntries(_) | Body::InstallSnapshot(_))
    );
    let log_reaches_index = claim.index("index") <= oracle.now.last_position(claim.server()).index;
    vec![received_entries_or_snapshot, log_reaches_index]
}

/// "{from} has acknowledged entry {index}, so the leader sends the next entries or the new commit index."
fn follower_acknowledged(oracle: &Oracle, claim: &Claim) -> Conditions {
    let acknowledged = match oracle.received_body() {
        Some(Body::AppendEntriesReply { match_index, .. }) => Some(*match_index),
        _ => None,
    };
    let sender_matches = oracle.received_from(claim.id("from"));
    let index_matches = acknowledged == Some(claim.index("index"));
    vec![sender_matches, index_matches]
}

/// "Entry {index} is committed, so the leader tells its followers."
fn entry_committed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_committed = claim.index("index") <= oracle.now.commit_index(claim.server());
    vec![is_committed]
}

/// "{to} rejected an earlier message, so the leader backs up and sends its log starting at entry {index}."
fn resends_from(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("to"));
    let received_rejection = matches!(oracle.received_body(), Some(Body::AppendEntriesRejected { .. }));
    vec![sender_matches, received_rejection]
}

/// "It is a candidate in term {term} and needs votes from a majority."
fn is_candidate(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_candidate_needing_majority = oracle.now.is_candidate(server) && oracle.now.has_rule(Rule::Majority);
    let term_matches = oracle.now.term(server) == claim.term("term");
    vec![is_candidate_needing_majority, term_matches]
}

/// "Before starting an election in term {term}, it checks whether it could win, to avoid disrupting a working leader."
fn asks_before_election(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_next_term = oracle.before.term(claim.server()).next() == claim.term("term");
    vec![is_next_term]
}

/// "The leader is transferring leadership to {to}: it first sends any missing entries and then tells {to} to start an
/// election."
fn hands_over(oracle: &Oracle, claim: &Claim) -> Conditions {
    let successor_matches = oracle.now.successor(claim.server()) == Some(claim.id("to"));
    vec![successor_matches]
}

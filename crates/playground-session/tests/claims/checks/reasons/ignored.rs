//! Checks the page's explanations of why a server ignored a message against the `Oracle`, an independent replay of the
//! simulation. `oracle.before` and `oracle.now` are the real cluster before and after the step that the text describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.

use raft_core::{Body, Position};
use raft_sim::kv;

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("answers_ignored", answers_ignored),
    ("second_leader", second_leader),
    ("deletes_committed", deletes_committed),
    ("not_a_voter", not_a_voter),
    ("piece_out_of_order", piece_out_of_order),
    ("from_no_member", from_no_member),
    ("invalid_message", invalid_message),
    ("term_is_over", term_is_over),
    ("stale_message", stale_message),
];

/// "This replies to a message from {from} that it ignored. …"
fn answers_ignored(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.received_from(claim.id("from"))]
}

/// "It already recognizes a different leader, and a term must never have two."
fn second_leader(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let leader = oracle.before.known_leader(server);
    let knew_another_leader = leader.is_some_and(|leader| !oracle.received_from(leader));
    let sender_won_this_or_earlier_term = oracle
        .sender_and_term()
        .is_some_and(|(sender, term)| term <= oracle.now.term(server) && oracle.has_won(sender, term));
    vec![knew_another_leader, sender_won_this_or_earlier_term]
}

/// "That would delete committed entries: everything up to entry {commit_index} is committed."
fn deletes_committed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let committed = claim.index("commit_index");
    let conflicts = |entry: Position| entry.index <= committed && !oracle.now.has_entry(server, entry);
    let commit_index_matches = oracle.now.commit_index(server) == committed;
    let conflicts_with_committed_entry = oracle.received_entries().into_iter().any(conflicts);
    vec![commit_index_matches, conflicts_with_committed_entry]
}

/// "It is not a voter, so it cannot become leader."
fn not_a_voter(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let received_timeout_now = matches!(oracle.received_body(), Some(Body::TimeoutNow));
    let is_not_among_new_voters = !oracle.now.members(server).voters().contains(&server);
    vec![received_timeout_now, is_not_among_new_voters]
}

/// "That snapshot chunk is out of order: the next one starts at byte {next_offset}."
fn piece_out_of_order(oracle: &Oracle, claim: &Claim) -> Conditions {
    let expected = claim.number("next_offset");
    let asks_for_expected =
        |body: &Body<_>| matches!(body, Body::InstallSnapshotReply { next_offset, .. } if *next_offset == expected);
    let received_other_offset =
        matches!(oracle.received_body(), Some(Body::InstallSnapshot(chunk)) if chunk.offset != expected);
    let asks_for_other_chunk = received_other_offset && oracle.has_sent(claim.server(), asks_for_expected);
    vec![asks_for_other_chunk]
}

/// "The sender is not one of the cluster’s other members."
fn from_no_member(oracle: &Oracle, claim: &Claim) -> Conditions {
    let members = oracle.before.members(claim.server());
    let sender_was_not_member = oracle.received().is_some_and(|message| !members.contains(message.from));
    vec![sender_was_not_member]
}

/// "A correct server would never send this message."
///
/// Servers break the protocol only if a rule has been off or a disk has been erased.
fn invalid_message(oracle: &Oracle, _: &Claim) -> Conditions {
    let received_message = oracle.received().is_some();
    let protocol_may_be_broken = !oracle.erased.is_empty() || !oracle.now.world.is_sound();
    vec![received_message, protocol_may_be_broken]
}

/// "The message is from term {term}, which is over."
fn term_is_over(oracle: &Oracle, claim: &Claim) -> Conditions {
    let term = claim.term("term");
    let message_term_matches = oracle.received().is_some_and(|message| message.term == term);
    let is_in_later_term = term < oracle.now.term(claim.server());
    vec![message_term_matches, is_in_later_term]
}

/// "The message is outdated."
fn stale_message(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let kind_can_be_outdated = oracle.received_body().is_some_and(can_be_outdated);
    let committed_nothing = oracle.now.commit_index(server) == oracle.before.commit_index(server);
    vec![kind_can_be_outdated, committed_nothing]
}

/// Whether a server can ignore this kind of message as stale: a reply, a `TimeoutNow` or a notice of removal. Other
/// requests are either answered or ignored for a more specific reason.
fn can_be_outdated(body: &Body<kv::Command>) -> bool {
    match body {
        Body::InstallSnapshot(chunk) => chunk.is_configuration_report(),
        Body::TimeoutNow => true,
        _ => !body.is_request(),
    }
}

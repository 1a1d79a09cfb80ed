//! The reasons for ignoring a message.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::{Body, Position};
use raft_sim::kv;

use crate::claims::checks::Table;

pub(super) const CHECKS: Table = &[
    ("answers_ignored", |oracle, claim| {
        vec![oracle.received_from(claim.id("from"))]
    }),
    ("second_leader", |oracle, claim| {
        let server = claim.server();
        let leader = oracle.before.known_leader(server);
        vec![
            leader.is_some_and(|leader| !oracle.received_from(leader)),
            oracle
                .sender_and_term()
                .is_some_and(|(sender, term)| term <= oracle.now.term(server) && oracle.has_won(sender, term)),
        ]
    }),
    ("deletes_committed", |oracle, claim| {
        let server = claim.server();
        let committed = claim.index("commit_index");
        let conflicts = |entry: Position| entry.index <= committed && !oracle.now.has_entry(server, entry);
        vec![
            oracle.now.commit_index(server) == committed,
            oracle.received_entries().into_iter().any(conflicts),
        ]
    }),
    ("not_a_voter", |oracle, claim| {
        let server = claim.server();
        vec![
            matches!(oracle.received_body(), Some(Body::TimeoutNow)),
            !oracle.now.members(server).voters().contains(&server),
        ]
    }),
    ("piece_out_of_order", |oracle, claim| {
        let expected = claim.number("next_offset");
        let asks_for_expected =
            |body: &Body<_>| matches!(body, Body::InstallSnapshotReply { next_offset, .. } if *next_offset == expected);
        let received_other_offset =
            matches!(oracle.received_body(), Some(Body::InstallSnapshot(chunk)) if chunk.offset != expected);
        vec![received_other_offset && oracle.has_sent(claim.server(), asks_for_expected)]
    }),
    ("from_no_member", |oracle, claim| {
        let members = oracle.before.members(claim.server());
        vec![oracle.received().is_some_and(|message| !members.contains(message.from))]
    }),
    // Servers break the protocol only if a rule has been off or a disk has been erased.
    ("invalid_message", |oracle, _| {
        vec![
            oracle.received().is_some(),
            !oracle.erased.is_empty() || !oracle.now.world.is_sound(),
        ]
    }),
    ("term_is_over", |oracle, claim| {
        let term = claim.term("term");
        vec![
            oracle.received().is_some_and(|message| message.term == term),
            term < oracle.now.term(claim.server()),
        ]
    }),
    ("stale_message", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.received_body().is_some_and(can_be_outdated),
            oracle.now.commit_index(server) == oracle.before.commit_index(server),
        ]
    }),
];

/// Whether a server can ignore this kind of message as stale: a reply, a `TimeoutNow` or a notice of removal. Other
/// requests are either answered or ignored for a more specific reason.
fn can_be_outdated(body: &Body<kv::Command>) -> bool {
    match body {
        Body::InstallSnapshot(chunk) => chunk.reports_removal(),
        Body::TimeoutNow => true,
        _ => !body.is_request(),
    }
}

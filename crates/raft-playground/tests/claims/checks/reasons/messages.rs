//! The reasons for sending a message.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::{Body, Rule};

use crate::claims::checks::Table;

pub(super) const CHECKS: Table = &[
    ("next_piece", |oracle, _| {
        vec![matches!(oracle.received_body(), Some(Body::InstallSnapshot(_)))]
    }),
    ("read_waits", |oracle, claim| {
        vec![
            oracle
                .now
                .leadership(claim.server())
                .is_some_and(|leader| !leader.reads.is_empty()),
        ]
    }),
    ("heartbeat_due", |oracle, claim| vec![oracle.now.leads(claim.server())]),
    ("instead_of_heartbeat", |oracle, claim| {
        let server = claim.server();
        let matched = oracle.now.match_index(server, claim.id("to"));
        vec![
            oracle.now.leads(server),
            matched.is_none_or(|index| index < oracle.now.last_position(server).index),
        ]
    }),
    ("new_entry", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.leads(server),
            oracle.before.last_position(server) < oracle.now.last_position(server),
        ]
    }),
    ("log_matches", |oracle, claim| {
        vec![
            matches!(
                oracle.received_body(),
                Some(Body::AppendEntries(_) | Body::InstallSnapshot(_))
            ),
            claim.index("index") <= oracle.now.last_position(claim.server()).index,
        ]
    }),
    ("follower_acknowledged", |oracle, claim| {
        let acknowledged = match oracle.received_body() {
            Some(Body::AppendEntriesReply { match_index, .. }) => Some(*match_index),
            _ => None,
        };
        vec![
            oracle.received_from(claim.id("from")),
            acknowledged == Some(claim.index("index")),
        ]
    }),
    ("entry_committed", |oracle, claim| {
        vec![claim.index("index") <= oracle.now.commit_index(claim.server())]
    }),
    ("resends_from", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("to")),
            matches!(oracle.received_body(), Some(Body::AppendEntriesRejected { .. })),
        ]
    }),
    ("is_candidate", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_candidate(server) && oracle.now.has_rule(Rule::Majority),
            oracle.now.term(server) == claim.term("term"),
        ]
    }),
    ("asks_before_election", |oracle, claim| {
        vec![oracle.before.term(claim.server()).next() == claim.term("term")]
    }),
    ("hands_over", |oracle, claim| {
        vec![oracle.now.successor(claim.server()) == Some(claim.id("to"))]
    }),
];

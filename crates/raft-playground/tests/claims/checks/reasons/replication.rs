//! The reasons for appending, rejecting and committing entries.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::{Body, Index, NodeId, Payload, Position, Reason};
use raft_sim::EventKind;

use crate::claims::checks::{Claim, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("entries_restart_timer", |oracle, claim| {
        let server = claim.server();
        let timeout_ms = oracle.now.world.election_timeout_us(server).map(|us| us / 1_000);
        vec![
            oracle.leader_heard_at.get(&server) == Some(&oracle.now.world.now()),
            timeout_ms == Some(claim.number("ms")),
        ]
    }),
    ("follower_lost_entries", |oracle, claim| {
        let follower = claim.id("from");
        vec![
            oracle.before.match_index(claim.server(), follower) == Some(claim.index("matched")),
            oracle.erased.contains(&follower),
        ]
    }),
    ("client_wrote", |oracle, claim| {
        let server = claim.server();
        let index = claim.index("index");
        vec![
            oracle.now.last_position(server).index == index,
            matches!(oracle.now.payload(server, index), Some(Payload::Command(_))),
        ]
    }),
    ("client_repeated", |oracle, claim| {
        vec![
            last_entry_repeats_write(oracle, claim),
            oracle.now.calls().any(|call| call.tries > 1),
        ]
    }),
    ("request_repeated", |oracle, claim| {
        vec![last_entry_repeats_write(oracle, claim)]
    }),
    ("new_leader", |oracle, claim| {
        let server = claim.server();
        vec![!oracle.before.leads(server), oracle.now.leads(server)]
    }),
    ("previous_matches", |oracle, claim| {
        let server = claim.server();
        let from = claim.id("from");
        let has_previous = oracle.before.term_at(server, claim.index("index")) == Some(claim.term("term"));
        // A sender that has moved on to another term may have a different log by now.
        let is_current = oracle.sender_and_term() == Some((from, oracle.now.term(from)));
        vec![
            oracle.received_from(from),
            has_previous && (!is_current || logs_agree_up_to(oracle, server, from, claim.number("index"))),
        ]
    }),
    ("has_previous", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("from")),
            oracle.before.term_at(claim.server(), claim.index("index")) == Some(claim.term("term")),
        ]
    }),
    ("from_first_entry", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("from")),
            oracle.received_previous() == Some(Position::default()),
        ]
    }),
    ("conflict", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("from")),
            !oracle.deleted_entries(claim.server()).is_empty(),
        ]
    }),
    ("never_committed", |oracle, claim| {
        let mut deleted = oracle.deleted_entries(claim.server()).into_iter();
        vec![deleted.all(|entry| !oracle.before.is_entry_committed(entry))]
    }),
    ("leader_in_lower_term", |oracle, claim| {
        let mine = claim.term("mine");
        let theirs = claim.term("theirs");
        vec![
            oracle.sender_and_term() == Some((claim.id("from"), theirs)),
            oracle.before.term(claim.server()) == mine,
            theirs < mine,
        ]
    }),
    ("previous_missing", |oracle, claim| {
        let last = claim.index("last");
        let previous_index = claim.index("previous_index");
        vec![
            oracle
                .received_previous()
                .is_some_and(|entry| entry.index == previous_index),
            oracle.before.last_position(claim.server()).index == last,
            last < previous_index,
        ]
    }),
    ("log_empty", |oracle, claim| {
        vec![
            oracle
                .received_previous()
                .is_some_and(|entry| entry.index == claim.index("previous_index")),
            oracle.before.last_position(claim.server()).index == Index(0),
        ]
    }),
    ("previous_differs", |oracle, claim| {
        let mine = claim.term("mine");
        let index = claim.index("previous_index");
        let term = claim.term("previous_term");
        vec![
            oracle.received_previous() == Some(Position { index, term }),
            oracle.before.term_at(claim.server(), index) == Some(mine),
            term != mine,
        ]
    }),
    ("follower_differs", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("to")),
            matches!(oracle.received_body(), Some(Body::AppendEntriesRejected { .. })),
        ]
    }),
    ("stored_on_majority", |oracle, claim| {
        let server = claim.server();
        let index = claim.index("index");
        let members = oracle.now.members(server);
        vec![
            !oracle.before.is_joint(server) || has_switched_before_commit(oracle, index),
            is_storing_majority(oracle, claim, &claim.ids("servers"), members.voters()),
            (claim.number("count"), claim.number("of"))
                == (claim.ids("servers").len() as u64, oracle.now.voter_count(server)),
            oracle.now.term_at(server, index) == Some(oracle.now.term(server)),
        ]
    }),
    ("stored_on_both_majorities", |oracle, claim| {
        let members = oracle.before.members(claim.server());
        vec![
            is_storing_majority(oracle, claim, &claim.ids("old"), members.outgoing()),
            is_storing_majority(oracle, claim, &claim.ids("new"), members.voters()),
            [claim.number("of_old"), claim.number("of_new")]
                == [members.outgoing(), members.voters()].map(|side| side.len() as u64),
        ]
    }),
    ("counts_missing_copy", |oracle, claim| {
        let lacks_copy = |id| !oracle.now.has_copy(id, claim.server(), claim.index("index"));
        vec![claim.ids("servers").into_iter().all(lacks_copy)]
    }),
    ("replicas", |oracle, claim| {
        let server = claim.server();
        let needed = claim.number("needed");
        let needs_majority_of = |voters: u64| needed == voters / 2 + 1;
        vec![
            !oracle.before.is_joint(server),
            needs_majority_of(oracle.before.voter_count(server)) || needs_majority_of(oracle.now.voter_count(server)),
            claim.number("count") >= needed,
        ]
    }),
    ("of_earlier_term", |oracle, claim| {
        let current_term = claim.term("current_term");
        vec![
            oracle.now.term(claim.server()) == current_term,
            claim.term("entry_term") < current_term,
        ]
    }),
    ("without_effect", |oracle, claim| {
        let server = claim.server();
        let first = claim.index("first");
        let applied = oracle.now.commit_index(server);
        let payload = |index| oracle.now.payload(server, index);
        vec![first < applied, payload(first) == payload(applied)]
    }),
    ("leader_committed", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("from")),
            oracle.now.commit_index(claim.server()) == claim.index("index"),
        ]
    }),
];

/// Whether two servers have the same payload at each index up to `last` that is in both logs.
fn logs_agree_up_to(oracle: &Oracle, one: NodeId, other: NodeId, last: u64) -> bool {
    (1..=last)
        .map(Index)
        .filter_map(|index| oracle.now.payload(one, index).zip(oracle.now.payload(other, index)))
        .all(|(mine, theirs)| mine == theirs)
}

/// Whether the `named` servers are a majority of `voters`, and each has the claimed entry on disk.
fn is_storing_majority(oracle: &Oracle, claim: &Claim, named: &[NodeId], voters: &[NodeId]) -> bool {
    2 * named.len() > voters.len()
        && named
            .iter()
            .all(|id| voters.contains(id) && oracle.now.has_copy(*id, claim.server(), claim.index("index")))
}

/// Whether, within the last step, a new configuration took effect and then the entry at `committed` was committed.
fn has_switched_before_commit(oracle: &Oracle, committed: Index) -> bool {
    oracle
        .step
        .iter()
        .map(|event| &event.kind)
        .skip_while(|kind| !matches!(kind, EventKind::Because(Reason::ConfigurationInForce { .. })))
        .any(|kind| matches!(kind, EventKind::Because(Reason::MajorityMatched { index, .. }) if *index == committed))
}

fn last_entry_repeats_write(oracle: &Oracle, claim: &Claim) -> bool {
    let server = claim.server();
    let first = claim.index("first");
    let last = oracle.now.last_position(server).index;
    first < last && oracle.now.payload(server, first) == oracle.now.payload(server, last)
}

//! The lines under “What happened”, each judged right after its step.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments.

use super::Table;

pub(super) const STORY: Table = &[
    ("started_election", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.now.is_candidate(server) && oracle.now.is_voter(server),
            oracle.now.term(server) == claim.term("term"),
        ]
    }),
    ("started_election_as_non_voter", |oracle, claim| {
        let server = claim.id("server");
        vec![oracle.now.is_candidate(server), !oracle.now.is_voter(server)]
    }),
    ("made_to_time_out", |oracle, claim| {
        vec![!oracle.before.leads(claim.id("server"))]
    }),
    ("heartbeat_timer_forced", |oracle, claim| {
        vec![oracle.before.leads(claim.id("server"))]
    }),
    ("started_pre_vote", |oracle, claim| {
        vec![oracle.before.term(claim.id("server")).next() == claim.term("term")]
    }),
    ("elected", |oracle, claim| {
        vec![oracle.has_won(claim.id("server"), claim.term("term"))]
    }),
    ("lost_election", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.before.is_candidate(server),
            oracle.now.known_leader(server) == Some(claim.leader()),
        ]
    }),
    ("ended_pre_vote", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.before.is_pre_candidate(server),
            oracle.now.known_leader(server) == Some(claim.leader()),
        ]
    }),
    ("ended_candidacy", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.before.is_candidate(server),
            oracle.now.term(server) == claim.term("term"),
        ]
    }),
    ("stepped_down", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.before.leads(server),
            oracle.now.term(server) == claim.term("term"),
        ]
    }),
    ("requested_votes_again", |oracle, claim| {
        vec![oracle.before.is_candidate(claim.id("server"))]
    }),
    ("requested_pre_votes_again", |oracle, claim| {
        vec![oracle.before.is_pre_candidate(claim.id("server"))]
    }),
    ("no_leader", |oracle, _| vec![oracle.now.world.leader().is_none()]),
    ("leader_is_paused", |oracle, claim| {
        let leader = claim.leader();
        vec![oracle.now.leads(leader), !oracle.now.is_running(leader)]
    }),
    ("took_snapshot", |oracle, claim| {
        vec![oracle.now.snapshot_index(claim.id("server")) == claim.index("last_index")]
    }),
    ("installed_snapshot", |oracle, claim| {
        vec![oracle.now.snapshot_index(claim.id("server")) == claim.index("last_index")]
    }),
];

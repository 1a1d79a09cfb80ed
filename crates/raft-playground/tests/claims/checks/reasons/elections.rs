//! The reasons for timeouts, votes and changes of role.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use playground_text::messages;
use raft_core::{Body, Position};

use crate::claims::checks::{Claim, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("election_timed_out", waited_for_leader),
    ("checks_before_election", waited_for_leader),
    ("heartbeat_timed_out", waited_for_leader),
    ("no_majority", |oracle, claim| {
        vec![oracle.before.is_candidate(claim.server())]
    }),
    ("attempt_failed", |oracle, claim| {
        vec![oracle.before.campaigns(claim.server())]
    }),
    ("ballot", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.count_votes(server, Some(true)) == claim.number("granted"),
            oracle.before.count_votes(server, Some(false)) == claim.number("denied"),
            oracle.before.count_votes(server, None) == claim.number("missing"),
        ]
    }),
    ("own_vote_unsaved", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.is_candidate(server),
            oracle.before.vote(server, server).is_none(),
        ]
    }),
    ("no_reply", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.campaigns(server),
            oracle.before.count_votes(server, None) > 0,
        ]
    }),
    ("higher_term", |oracle, claim| {
        let mine = claim.term("mine");
        let theirs = claim.term("theirs");
        vec![
            oracle.sender_and_term() == Some((claim.id("from"), theirs)),
            oracle.before.term(claim.server()) == mine,
            mine < theirs,
        ]
    }),
    ("vote_free", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("to")),
            was_free_to_vote(oracle, claim),
            is_candidate_up_to_date(oracle, claim),
        ]
    }),
    ("vote_restarts_timer", |oracle, claim| {
        let server = claim.server();
        vec![
            !oracle.now.world.waits_to_campaign(server),
            oracle.now.members(server).is_voter(server),
        ]
    }),
    ("no_leader_heard", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("to")),
            is_candidate_up_to_date(oracle, claim),
        ]
    }),
    ("candidate_in_lower_term", |oracle, claim| {
        let mine = claim.term("mine");
        let theirs = claim.term("theirs");
        vec![
            matches!(oracle.received_body(), Some(Body::RequestVote { .. })),
            oracle.sender_and_term() == Some((claim.id("to"), theirs)),
            oracle.before.term(claim.server()) == mine && theirs < mine,
        ]
    }),
    ("term_has_begun", |oracle, claim| {
        let mine = claim.term("mine");
        let theirs = claim.term("theirs");
        vec![
            matches!(oracle.received_body(), Some(Body::RequestPreVote { next_term, .. }) if *next_term == theirs),
            oracle.received_from(claim.id("to")),
            oracle.before.term(claim.server()) == mine && theirs <= mine,
        ]
    }),
    ("voted_for_another", |oracle, claim| {
        vec![oracle.before.world.voted_for(claim.server()) == Some(claim.id("candidate"))]
    }),
    ("voted_for_itself", |oracle, claim| {
        let server = claim.server();
        vec![oracle.before.world.voted_for(server) == Some(server)]
    }),
    ("log_behind", |oracle, claim| {
        let end = |last: Position| match last.index.0 {
            0 => messages::log_is_empty(),
            index => messages::log_ends_with(index, last.term.0),
        };
        let mine = oracle.before.last_position(claim.server());
        vec![
            *claim.text("mine") == end(mine),
            oracle
                .candidate_log_end()
                .is_some_and(|theirs| theirs < mine && *claim.text("theirs") == end(theirs)),
        ]
    }),
    ("majority_voted", |oracle, claim| {
        let server = claim.server();
        let mut conditions = has_single_majority(oracle, claim);
        let has_voted = |voter| oracle.has_voted(voter, server, oracle.now.term(server));
        conditions.push(oracle.now.is_quorum(server, has_voted));
        conditions
    }),
    ("majority_would_vote", has_single_majority),
    ("both_majorities_voted", has_both_majorities),
    ("both_majorities_would_vote", has_both_majorities),
    ("votes_so_far", |oracle, claim| {
        let server = claim.server();
        vec![oracle.now.tally(server, |voter| oracle.had_vote(server, voter)) == [claim.count("votes", "needed")]]
    }),
    ("needs_both_majorities", |oracle, claim| {
        vec![oracle.before.voter_groups(claim.server()).len() == 2]
    }),
    ("another_won", |oracle, claim| {
        vec![oracle.has_won(claim.leader(), claim.term("term"))]
    }),
    ("leader_heard", |oracle, claim| {
        let term = claim.term("term");
        vec![
            oracle.has_won(claim.leader(), term),
            oracle.now.term(claim.server()) <= term,
        ]
    }),
    ("has_leader", |oracle, claim| {
        let server = claim.server();
        vec![oracle.now.leads(server) || oracle.leader_heard_at.contains_key(&server)]
    }),
    ("heard_leader", |oracle, claim| {
        vec![oracle.leader_heard_at.contains_key(&claim.server())]
    }),
    ("may_owe_lease", |oracle, claim| {
        vec![!oracle.leader_heard_at.contains_key(&claim.server())]
    }),
    ("late_heartbeat", |oracle, claim| {
        let from = claim.id("from");
        vec![
            oracle.received_from(from),
            !oracle.now.leads(from) || !oracle.now.is_running(from),
        ]
    }),
    ("wait_ended", |oracle, claim| {
        vec![oracle.before.world.waits_to_campaign(claim.server())]
    }),
    ("wait_ended_after_vote", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.world.waits_to_campaign(server),
            oracle.before.world.voted_for(server) == Some(claim.id("candidate")),
        ]
    }),
    ("leader_transfers", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("from")),
            matches!(oracle.received_body(), Some(Body::TimeoutNow)),
        ]
    }),
    ("quorum_lost", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.leads(server) && !oracle.now.leads(server),
            oracle.now.world.settings_of(server).check_quorum,
        ]
    }),
    ("disk_is_busy", |oracle, claim| {
        let server = oracle.before.world.server(claim.server());
        vec![server.is_some_and(|server| server.disk().pending() > 0)]
    }),
    ("by_own_clock", |oracle, claim| {
        vec![oracle.now.world.drift_ppm(claim.server()) != 0]
    }),
    ("made_to_time_out", |oracle, claim| {
        vec![oracle.was_timer_forced(claim.server())]
    }),
    ("pre_votes_so_far", |oracle, claim| {
        let server = claim.server();
        let tally = oracle.now.tally(server, |voter| oracle.had_vote(server, voter));
        vec![
            oracle.before.is_pre_candidate(server),
            tally == [claim.count("votes", "needed")],
        ]
    }),
];

/// The server was not campaigning, its timer ran for the claimed time, and it heard no leader in that time. The times
/// are not checked if the server's clock drifts.
fn waited_for_leader(oracle: &Oracle, claim: &Claim) -> Vec<bool> {
    let server = claim.server();
    let is_silent =
        |heard: &raft_core::Instant| oracle.now.world.now().since_us(*heard) / 1_000 >= claim.number("waited_ms");
    let is_timer_age = oracle.timer_age_us(server).map(|us| us / 1_000) == Some(claim.number("waited_ms"));
    let has_drift = oracle.now.world.drift_ppm(server) != 0;
    let heard_at = oracle.leader_heard_at.get(&server);
    vec![
        !oracle.before.campaigns(server),
        has_drift || (is_timer_age && heard_at.is_none_or(is_silent)),
    ]
}

/// Whether the request began a new term for the server, or the server had not voted for another candidate.
fn was_free_to_vote(oracle: &Oracle, claim: &Claim) -> bool {
    let server = claim.server();
    let before = &oracle.before;
    let is_new_term = oracle
        .received()
        .is_some_and(|request| request.term > before.term(server));
    is_new_term || before.world.voted_for(server).is_none_or(|to| to == claim.id("to"))
}

/// Whether the candidate's log is at least as up to date as the voter's (§5.4.1).
fn is_candidate_up_to_date(oracle: &Oracle, claim: &Claim) -> bool {
    oracle
        .candidate_log_end()
        .is_some_and(|theirs| theirs >= oracle.before.last_position(claim.server()))
}

fn has_single_majority(oracle: &Oracle, claim: &Claim) -> Vec<bool> {
    let server = claim.server();
    let had_vote = |voter| oracle.had_vote(server, voter);
    vec![
        oracle.now.count_voters_where(server, had_vote) == claim.number("votes"),
        !oracle.now.is_joint(server) && oracle.now.voter_count(server) == claim.number("voters"),
        2 * claim.number("votes") > claim.number("voters"),
    ]
}

fn has_both_majorities(oracle: &Oracle, claim: &Claim) -> Vec<bool> {
    let server = claim.server();
    vec![
        oracle.now.is_joint(server),
        oracle
            .now
            .members(server)
            .is_quorum(raft_core::Rules::ALL, |voter| oracle.had_vote(server, voter)),
    ]
}

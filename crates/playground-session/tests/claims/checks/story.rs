//! Checks the lines under "What happened" against the `Oracle`, an independent replay of the simulation.
//! `oracle.before` and `oracle.now` are the real cluster before and after the step that the text describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}.

use super::{Claim, Conditions, Oracle, Table};

pub(super) const STORY: Table = &[
    ("started_election", started_election),
    ("started_election_as_non_voter", started_election_as_non_voter),
    ("made_to_time_out", made_to_time_out),
    ("heartbeat_timer_forced", heartbeat_timer_forced),
    ("started_pre_vote", started_pre_vote),
    ("elected", elected),
    ("lost_election", lost_election),
    ("ended_pre_vote", ended_pre_vote),
    ("ended_candidacy", ended_candidacy),
    ("stepped_down", stepped_down),
    ("requested_votes_again", requested_votes_again),
    ("requested_pre_votes_again", requested_pre_votes_again),
    ("no_leader", no_leader),
    ("leader_is_paused", leader_is_paused),
    ("took_snapshot", took_snapshot),
    ("installed_snapshot", installed_snapshot),
];

/// "{server} became a candidate in term {term} and voted for itself"
fn started_election(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let is_voting_candidate = oracle.now.is_candidate(server) && oracle.now.is_voter(server);
    let term_matches = oracle.now.term(server) == claim.term("term");
    vec![is_voting_candidate, term_matches]
}

/// "{server} became a candidate in term {term}, but its own vote does not count"
fn started_election_as_non_voter(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let is_candidate = oracle.now.is_candidate(server);
    let is_not_voter = !oracle.now.is_voter(server);
    vec![is_candidate, is_not_voter]
}

/// "{server} was forced to time out"
fn made_to_time_out(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![!oracle.before.leads(claim.id("server"))]
}

/// "{server} had its heartbeat timer triggered early"
fn heartbeat_timer_forced(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.before.leads(claim.id("server"))]
}

/// "{server} asked whether it could win an election in term {term}"
fn started_pre_vote(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_next_term = oracle.before.term(claim.id("server")).next() == claim.term("term");
    vec![is_next_term]
}

/// "{server} became the leader of term {term}"
fn elected(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.has_won(claim.id("server"), claim.term("term"))]
}

/// "{server} gave up its candidacy and now follows {leader}"
fn lost_election(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let was_candidate = oracle.before.is_candidate(server);
    let known_leader_matches = oracle.now.known_leader(server) == Some(claim.leader());
    vec![was_candidate, known_leader_matches]
}

/// "{server} stopped asking for pre-votes and now follows {leader}"
fn ended_pre_vote(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let was_pre_candidate = oracle.before.is_pre_candidate(server);
    let known_leader_matches = oracle.now.known_leader(server) == Some(claim.leader());
    vec![was_pre_candidate, known_leader_matches]
}

/// "{server} ended its candidacy: term {term} had begun"
fn ended_candidacy(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let was_candidate = oracle.before.is_candidate(server);
    let term_matches = oracle.now.term(server) == claim.term("term");
    vec![was_candidate, term_matches]
}

/// "{server} stepped down as leader: term {term} had begun"
fn stepped_down(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let was_leader = oracle.before.leads(server);
    let term_matches = oracle.now.term(server) == claim.term("term");
    vec![was_leader, term_matches]
}

/// "{server} requested votes from {voters} again"
fn requested_votes_again(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.before.is_candidate(claim.id("server"))]
}

/// "{server} requested pre-votes from {voters} again"
fn requested_pre_votes_again(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.before.is_pre_candidate(claim.id("server"))]
}

/// "Request failed: there is no leader"
fn no_leader(oracle: &Oracle, _: &Claim) -> Conditions {
    let has_no_leader = oracle.now.world.leader().is_none();
    vec![has_no_leader]
}

/// "Request failed: it was meant for {leader}, which is paused"
fn leader_is_paused(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let is_leader = oracle.now.leads(leader);
    let is_not_running = !oracle.now.is_running(leader);
    vec![is_leader, is_not_running]
}

/// "{server} took a snapshot up to entry {last_index}"
fn took_snapshot(oracle: &Oracle, claim: &Claim) -> Conditions {
    let snapshot_index_matches = oracle.now.snapshot_index(claim.id("server")) == claim.index("last_index");
    vec![snapshot_index_matches]
}

/// "{server} installed a snapshot up to entry {last_index}"
fn installed_snapshot(oracle: &Oracle, claim: &Claim) -> Conditions {
    let snapshot_index_matches = oracle.now.snapshot_index(claim.id("server")) == claim.index("last_index");
    vec![snapshot_index_matches]
}

//! Checks the reasons that the page gives for timeouts, votes and changes of role.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.
//!
//! Arguments are named from that server's point of view. `mine` is its own term or log, and `theirs` is the other
//! server's. `from` is the sender of the message that it received, and `to` is the candidate that it replies to. A
//! server *campaigns* if it is a candidate or a pre-candidate.

use playground_text::messages;
use raft_core::{Body, Instant, Position};

use crate::claims::checks::{Claim, Oracle, Table};

// What a campaigning server knows about one voter's vote.
const GRANTED: Option<bool> = Some(true);
const DENIED: Option<bool> = Some(false);
const UNANSWERED: Option<bool> = None;

pub(super) const CHECKS: Table = &[
    // These three texts begin with "No heartbeat in the 200 ms since its timer started".
    ("election_timed_out", waited_for_leader),
    ("checks_before_election", waited_for_leader),
    ("heartbeat_timed_out", waited_for_leader),
    // "It did not win the last election within 200 ms."
    ("no_majority", |oracle, claim| {
        vec![oracle.before.is_candidate(claim.server())]
    }),
    ("attempt_failed", |oracle, claim| {
        vec![oracle.before.campaigns(claim.server())]
    }),
    // "Votes: 2 granted, 1 denied, 2 unanswered."
    ("ballot", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.count_votes(server, GRANTED) == claim.number("granted"),
            oracle.before.count_votes(server, DENIED) == claim.number("denied"),
            oracle.before.count_votes(server, UNANSWERED) == claim.number("missing"),
        ]
    }),
    // A candidate counts its own vote only once that is on its disk.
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
            oracle.before.count_votes(server, UNANSWERED) > 0,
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
    // Why the server granted a vote.
    ("vote_free", |oracle, claim| {
        vec![
            oracle.received_from(claim.id("to")),
            was_free_to_vote(oracle, claim),
            is_candidate_up_to_date(oracle, claim),
        ]
    }),
    // "Voting resets its election timer." This must not be said of a non-voter, or during the random wait of a
    // two-stage election.
    ("vote_restarts_timer", |oracle, claim| {
        let server = claim.server();
        vec![
            !oracle.now.world.waits_to_campaign(server),
            oracle.now.members(server).is_voter(server),
        ]
    }),
    // Why the server granted a pre-vote.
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
    // The server denied a pre-vote, because it has already reached the term that the pre-candidate wants to start.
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
    // The server denied its vote, because the candidate's log is behind. The text says where both logs end.
    ("log_behind", |oracle, claim| {
        let describe_end = |last: Position| match last.index.0 {
            0 => messages::log_is_empty(),
            index => messages::log_ends_with(index, last.term.0),
        };
        let mine = oracle.before.last_position(claim.server());
        vec![
            *claim.text("mine") == describe_end(mine),
            oracle
                .candidate_log_end()
                .is_some_and(|theirs| theirs < mine && *claim.text("theirs") == describe_end(theirs)),
        ]
    }),
    // Besides the winner's own count, this checks that a majority really granted their votes in this term.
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
    // "It heard from S1, the leader of term 2."
    ("leader_heard", |oracle, claim| {
        let term = claim.term("term");
        vec![
            oracle.has_won(claim.leader(), term),
            oracle.now.term(claim.server()) <= term,
        ]
    }),
    // "It believes that there is a leader, so it sees no need for an election."
    ("has_leader", |oracle, claim| {
        let server = claim.server();
        vec![oracle.now.leads(server) || oracle.leader_heard_at.contains_key(&server)]
    }),
    // "It heard from a leader 30 ms ago, so no election is needed."
    ("heard_leader", |oracle, claim| {
        vec![oracle.leader_heard_at.contains_key(&claim.server())]
    }),
    // A server that has just started denies votes until any lease that it may have supported has expired. It must not
    // have heard from a leader since it started.
    ("may_owe_lease", |oracle, claim| {
        vec![!oracle.leader_heard_at.contains_key(&claim.server())]
    }),
    // A heartbeat reset the timer although its sender no longer leads or runs.
    ("late_heartbeat", |oracle, claim| {
        let from = claim.id("from");
        vec![
            oracle.received_from(from),
            !oracle.now.leads(from) || !oracle.now.is_running(from),
        ]
    }),
    // The random wait of a two-stage election has ended.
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
    // "That time was measured by its own clock, which runs at the wrong speed."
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
    let waited_ms = claim.number("waited_ms");
    let timer_age_ms = oracle.timer_age_us(server).map(|us| us / 1_000);
    let is_long_enough_ago = |at: &Instant| oracle.now.world.now().since_us(*at) / 1_000 >= waited_ms;
    let has_drift = oracle.now.world.drift_ppm(server) != 0;
    let heard_at = oracle.leader_heard_at.get(&server);
    vec![
        !oracle.before.campaigns(server),
        has_drift || (timer_age_ms == Some(waited_ms) && heard_at.is_none_or(is_long_enough_ago)),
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

/// Outside joint consensus, the server has the claimed numbers of votes and voters, and the votes are a majority.
fn has_single_majority(oracle: &Oracle, claim: &Claim) -> Vec<bool> {
    let server = claim.server();
    let had_vote = |voter| oracle.had_vote(server, voter);
    vec![
        oracle.now.count_voters_where(server, had_vote) == claim.number("votes"),
        !oracle.now.is_joint(server) && oracle.now.voter_count(server) == claim.number("voters"),
        2 * claim.number("votes") > claim.number("voters"),
    ]
}

/// In joint consensus, the server has votes from a majority of the old voters and a majority of the new ones.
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

//! Checks the page's explanations of timeouts, votes and changes of role against the `Oracle`, an independent replay of
//! the simulation. `oracle.before` and `oracle.now` are the real cluster before and after the step that the text
//! describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.
//!
//! Arguments are named from that server's point of view. `mine` is its own term or log, and `theirs` is the other
//! server's. `from` is the sender of the message that it received, and `to` is the candidate that it replies to. A
//! server *campaigns* if it is a candidate or a pre-candidate.

use playground_text::messages;
use raft_core::{Body, Instant, Position};

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

// What a campaigning server knows about one voter's vote.
const GRANTED: Option<bool> = Some(true);
const DENIED: Option<bool> = Some(false);
const UNANSWERED: Option<bool> = None;

pub(super) const CHECKS: Table = &[
    ("election_timed_out", waited_for_leader),
    ("checks_before_election", waited_for_leader),
    ("heartbeat_timed_out", waited_for_leader),
    ("no_majority", no_majority),
    ("attempt_failed", attempt_failed),
    ("ballot", ballot),
    ("own_vote_unsaved", own_vote_unsaved),
    ("no_reply", no_reply),
    ("higher_term", higher_term),
    ("vote_free", vote_free),
    ("vote_restarts_timer", vote_restarts_timer),
    ("no_leader_heard", no_leader_heard),
    ("candidate_in_lower_term", candidate_in_lower_term),
    ("term_has_begun", term_has_begun),
    ("voted_for_another", voted_for_another),
    ("voted_for_itself", voted_for_itself),
    ("log_behind", log_behind),
    ("majority_voted", majority_voted),
    ("majority_would_vote", has_single_majority),
    ("both_majorities_voted", has_both_majorities),
    ("both_majorities_would_vote", has_both_majorities),
    ("votes_so_far", votes_so_far),
    ("needs_both_majorities", needs_both_majorities),
    ("another_won", another_won),
    ("leader_heard", leader_heard),
    ("has_leader", has_leader),
    ("heard_leader", heard_leader),
    ("may_owe_lease", may_owe_lease),
    ("late_heartbeat", late_heartbeat),
    ("wait_ended", wait_ended),
    ("wait_ended_after_vote", wait_ended_after_vote),
    ("leader_transfers", leader_transfers),
    ("quorum_lost", quorum_lost),
    ("disk_is_busy", disk_is_busy),
    ("by_own_clock", by_own_clock),
    ("made_to_time_out", made_to_time_out),
    ("pre_votes_so_far", pre_votes_so_far),
];

/// "It did not win the last election within {waited_ms} ms."
fn no_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.before.is_candidate(claim.server())]
}

/// "Its last attempt to become leader did not succeed in time, so it starts over."
fn attempt_failed(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.before.campaigns(claim.server())]
}

/// "Votes: {granted} granted, {denied} denied, {missing} unanswered."
fn ballot(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let granted_matches = oracle.before.count_votes(server, GRANTED) == claim.number("granted");
    let denied_matches = oracle.before.count_votes(server, DENIED) == claim.number("denied");
    let unanswered_matches = oracle.before.count_votes(server, UNANSWERED) == claim.number("missing");
    vec![granted_matches, denied_matches, unanswered_matches]
}

/// "Its own vote had not reached its disk."
///
/// A candidate counts its own vote only once that is on its disk.
fn own_vote_unsaved(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_candidate = oracle.before.is_candidate(server);
    let own_vote_was_unsaved = oracle.before.vote(server, server).is_none();
    vec![was_candidate, own_vote_was_unsaved]
}

/// "No reply has arrived: a message may have been lost, or the other server may be down."
fn no_reply(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_campaigning = oracle.before.campaigns(server);
    let some_reply_was_missing = oracle.before.count_votes(server, UNANSWERED) > 0;
    vec![was_campaigning, some_reply_was_missing]
}

/// "It was in term {mine} and learned of term {theirs} from {from}: the higher term wins."
fn higher_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let mine = claim.term("mine");
    let theirs = claim.term("theirs");
    let sender_and_term_match = oracle.sender_and_term() == Some((claim.id("from"), theirs));
    let own_term_matches = oracle.before.term(claim.server()) == mine;
    let their_term_is_higher = mine < theirs;
    vec![sender_and_term_match, own_term_matches, their_term_is_higher]
}

/// "It has recorded no other vote in this term (first come, first served), and {to}’s log is at least as up-to-date as
/// its own."
fn vote_free(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("to"));
    let vote_was_free = was_free_to_vote(oracle, claim);
    let candidate_is_up_to_date = is_candidate_up_to_date(oracle, claim);
    vec![sender_matches, vote_was_free, candidate_is_up_to_date]
}

/// "… Voting resets its election timer."
///
/// This must not be said of a non-voter, or during the random wait of a two-stage election.
fn vote_restarts_timer(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_not_in_random_wait = !oracle.now.world.waits_to_campaign(server);
    let is_voter = oracle.now.members(server).is_voter(server);
    vec![is_not_in_random_wait, is_voter]
}

/// "It knows of no working leader either, and {to}’s log is at least as up-to-date as its own."
///
/// This explains why the server granted a pre-vote.
fn no_leader_heard(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("to"));
    let candidate_is_up_to_date = is_candidate_up_to_date(oracle, claim);
    vec![sender_matches, candidate_is_up_to_date]
}

/// "{to} asked for a vote in term {theirs}, but this server had already reached term {mine}."
fn candidate_in_lower_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let mine = claim.term("mine");
    let theirs = claim.term("theirs");
    let received_vote_request = matches!(oracle.received_body(), Some(Body::RequestVote { .. }));
    let sender_and_term_match = oracle.sender_and_term() == Some((claim.id("to"), theirs));
    let was_in_later_term = oracle.before.term(claim.server()) == mine && theirs < mine;
    vec![received_vote_request, sender_and_term_match, was_in_later_term]
}

/// "{to} asked about starting term {theirs}, but this server has already reached term {mine}."
///
/// This explains why the server denied a pre-vote.
fn term_has_begun(oracle: &Oracle, claim: &Claim) -> Conditions {
    let mine = claim.term("mine");
    let theirs = claim.term("theirs");
    let received_pre_vote_request =
        matches!(oracle.received_body(), Some(Body::RequestPreVote { next_term, .. }) if *next_term == theirs);
    let sender_matches = oracle.received_from(claim.id("to"));
    let had_reached_term = oracle.before.term(claim.server()) == mine && theirs <= mine;
    vec![received_pre_vote_request, sender_matches, had_reached_term]
}

/// "It has already voted for {candidate}: one vote per term, first come, first served."
fn voted_for_another(oracle: &Oracle, claim: &Claim) -> Conditions {
    let had_voted_for_candidate = oracle.before.world.voted_for(claim.server()) == Some(claim.id("candidate"));
    vec![had_voted_for_candidate]
}

/// "It has already voted for itself: one vote per term, first come, first served."
fn voted_for_itself(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let had_voted_for_itself = oracle.before.world.voted_for(server) == Some(server);
    vec![had_voted_for_itself]
}

/// "Its own log is more up-to-date: it {mine}, while {to} reported a log that {theirs}."
///
/// `mine` and `theirs` are texts that say where each log ends.
fn log_behind(oracle: &Oracle, claim: &Claim) -> Conditions {
    let describe_end = |last: Position| match last.index.0 {
        0 => messages::log_is_empty(),
        index => messages::log_ends_with(index, last.term.0),
    };
    let mine = oracle.before.last_position(claim.server());
    let own_log_end_matches = *claim.text("mine") == describe_end(mine);
    let candidate_is_behind_as_claimed = oracle
        .candidate_log_end()
        .is_some_and(|theirs| theirs < mine && *claim.text("theirs") == describe_end(theirs));
    vec![own_log_end_matches, candidate_is_behind_as_claimed]
}

/// "{votes} of {voters} voters chose it, which is a majority."
///
/// Besides the winner's own count, this checks that a majority really granted their votes in this term.
fn majority_voted(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let mut conditions = has_single_majority(oracle, claim);
    let has_voted = |voter| oracle.has_voted(voter, server, oracle.now.term(server));
    conditions.push(oracle.now.is_quorum(server, has_voted));
    conditions
}

/// "It now has {votes} votes and needs {needed} in total."
fn votes_so_far(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let tally_matches =
        oracle.now.tally(server, |voter| oracle.had_vote(server, voter)) == [claim.count("votes", "needed")];
    vec![tally_matches]
}

/// "It needs a majority of the old voters and a majority of the new ones."
fn needs_both_majorities(oracle: &Oracle, claim: &Claim) -> Conditions {
    let had_two_voter_groups = oracle.before.voter_groups(claim.server()).len() == 2;
    vec![had_two_voter_groups]
}

/// "{leader} has won the election for term {term}."
fn another_won(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.has_won(claim.leader(), claim.term("term"))]
}

/// "It heard from {leader}, the leader of term {term}."
fn leader_heard(oracle: &Oracle, claim: &Claim) -> Conditions {
    let term = claim.term("term");
    let leader_won_term = oracle.has_won(claim.leader(), term);
    let is_not_in_later_term = oracle.now.term(claim.server()) <= term;
    vec![leader_won_term, is_not_in_later_term]
}

/// "It believes that there is a leader, so it sees no need for an election."
fn has_leader(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let knows_of_leader = oracle.now.leads(server) || oracle.leader_heard_at.contains_key(&server);
    vec![knows_of_leader]
}

/// "It heard from a leader {ms} ms ago, so it sees no need for an election."
fn heard_leader(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_heard_leader = oracle.leader_heard_at.contains_key(&claim.server());
    vec![has_heard_leader]
}

/// "It has just started, so it waits until any lease that it may have supported has expired."
fn may_owe_lease(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_heard_no_leader = !oracle.leader_heard_at.contains_key(&claim.server());
    vec![has_heard_no_leader]
}

/// "An earlier heartbeat from {from} has only now reached it. Each heartbeat resets the timer."
fn late_heartbeat(oracle: &Oracle, claim: &Claim) -> Conditions {
    let from = claim.id("from");
    let sender_matches = oracle.received_from(from);
    let sender_stopped_leading = !oracle.now.leads(from) || !oracle.now.is_running(from);
    vec![sender_matches, sender_stopped_leading]
}

/// "Its random wait has ended, and it has not heard from a leader."
///
/// In a two-stage election, a follower that has timed out waits for a random time before it campaigns.
fn wait_ended(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.before.world.waits_to_campaign(claim.server())]
}

/// "Its random wait has ended; it has already voted for {candidate} in this term."
fn wait_ended_after_vote(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_in_random_wait = oracle.before.world.waits_to_campaign(server);
    let had_voted_for_candidate = oracle.before.world.voted_for(server) == Some(claim.id("candidate"));
    vec![was_in_random_wait, had_voted_for_candidate]
}

/// "{from} is transferring leadership to it, so it does not have to wait for a timeout."
fn leader_transfers(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("from"));
    let received_timeout_now = matches!(oracle.received_body(), Some(Body::TimeoutNow));
    vec![sender_matches, received_timeout_now]
}

/// "It has not heard from a majority for a full election timeout, so the others may have elected a new leader."
fn quorum_lost(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let has_stepped_down = oracle.before.leads(server) && !oracle.now.leads(server);
    let check_quorum_is_on = oracle.now.world.settings_of(server).check_quorum;
    vec![has_stepped_down, check_quorum_is_on]
}

/// "It is still writing its latest term and vote to disk, so it cannot save a vote in a new term yet."
fn disk_is_busy(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = oracle.before.world.server(claim.server());
    let had_pending_writes = server.is_some_and(|server| server.disk().pending() > 0);
    vec![had_pending_writes]
}

/// "That time was measured by its own clock, which runs at the wrong speed."
fn by_own_clock(oracle: &Oracle, claim: &Claim) -> Conditions {
    let clock_drifts = oracle.now.world.drift_ppm(claim.server()) != 0;
    vec![clock_drifts]
}

/// "The timeout was triggered manually."
fn made_to_time_out(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.was_timer_forced(claim.server())]
}

/// "It now has {votes} pre-votes and needs {needed} in total."
fn pre_votes_so_far(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let tally = oracle.now.tally(server, |voter| oracle.had_vote(server, voter));
    let was_pre_candidate = oracle.before.is_pre_candidate(server);
    let tally_matches = tally == [claim.count("votes", "needed")];
    vec![was_pre_candidate, tally_matches]
}

/// "No heartbeat in the {waited_ms} ms since its timer started: …"
///
/// The server was not campaigning, its timer ran for the claimed time, and it heard no leader in that time. The times
/// are not checked if the server's clock drifts.
fn waited_for_leader(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let waited_ms = claim.number("waited_ms");
    let timer_age_ms = oracle.timer_age_us(server).map(|us| us / 1_000);
    let is_long_enough_ago = |at: &Instant| oracle.now.world.now().since_us(*at) / 1_000 >= waited_ms;
    let has_drift = oracle.now.world.drift_ppm(server) != 0;
    let heard_at = oracle.leader_heard_at.get(&server);
    let was_not_campaigning = !oracle.before.campaigns(server);
    let waited_claimed_time = has_drift || (timer_age_ms == Some(waited_ms) && heard_at.is_none_or(is_long_enough_ago));
    vec![was_not_campaigning, waited_claimed_time]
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

/// "{votes} of {voters} voters would choose it. That is a majority, so it starts the election."
///
/// Outside joint consensus, the server has the claimed numbers of votes and voters, and the votes are a majority.
fn has_single_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let had_vote = |voter| oracle.had_vote(server, voter);
    let vote_count_matches = oracle.now.count_voters_where(server, had_vote) == claim.number("votes");
    let voter_count_matches = !oracle.now.is_joint(server) && oracle.now.voter_count(server) == claim.number("voters");
    let is_majority = 2 * claim.number("votes") > claim.number("voters");
    vec![vote_count_matches, voter_count_matches, is_majority]
}

/// "A majority of the old voters and a majority of the new ones chose it." or "A majority of the old voters and a
/// majority of the new ones would choose it, so it starts the election."
///
/// In joint consensus, the server has votes from a majority of the old voters and a majority of the new ones.
fn has_both_majorities(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let had_vote = |voter| oracle.had_vote(server, voter);
    let is_joint = oracle.now.is_joint(server);
    let has_quorum = oracle.now.members(server).is_quorum(raft_core::Rules::ALL, had_vote);
    vec![is_joint, has_quorum]
}

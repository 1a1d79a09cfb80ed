//! Checks the explanations that blame a disabled Raft rule against the `Oracle`, an independent replay of the
//! simulation. `oracle.before` and `oracle.now` are the real cluster before and after the step that the text describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.
//!
//! `visit::check_line` verifies that the blamed rule is off. These checks verify that the server really broke it.

use raft_core::{NodeId, Rule};

use super::{Claim, Conditions, Oracle, Table};

pub(super) const RULE_OFF: Table = &[
    ("one_vote_per_term", one_vote_per_term),
    ("log_up_to_date", log_up_to_date),
    ("no_op_per_term", no_op_per_term),
    ("equal_logs_may_win", equal_logs_may_win),
    ("adopt_higher_term", adopt_higher_term),
    ("refuse_lower_term", refuse_lower_term),
    ("commit_own_term_only", commit_own_term_only),
    ("check_previous_entry", check_previous_entry),
    ("truncate_only_on_conflict", truncate_only_on_conflict),
];

/// "Without the rule against voting twice, it votes again even though it has already voted in this term."
fn one_vote_per_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let got_its_vote = |candidate| oracle.has_voted(server, candidate, oracle.now.term(server));
    let voted_more_than_once = oracle.now.count(got_its_vote) > 1;
    vec![voted_more_than_once]
}

/// "Without the rule against voting for outdated logs, it agrees even though comparing the logs would rule the
/// candidate out."
///
/// The candidate's log is behind the voter's, unless a disabled rule has changed how logs are compared.
fn log_up_to_date(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_candidate_behind = oracle
        .candidate_log_end()
        .is_some_and(|log_end| log_end < oracle.before.last_position(claim.server()));
    let comparison_could_reject = is_candidate_behind
        || !oracle.now.has_rule(Rule::CompareTermFirst)
        || !oracle.now.has_rule(Rule::EqualLogsMayWin);
    vec![comparison_could_reject]
}

/// "Without the rule that a term must begin with a no-op, it appends nothing when it is elected."
fn no_op_per_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_leader = oracle.now.leads(server);
    let has_no_entry_from_own_term = oracle.now.last_position(server).term < oracle.now.term(server);
    vec![is_leader, has_no_entry_from_own_term]
}

/// "Without the rule that lets an equal log win, it refuses even though the candidate’s log is as up-to-date as its
/// own."
fn equal_logs_may_win(oracle: &Oracle, claim: &Claim) -> Conditions {
    let logs_end_alike = oracle.candidate_log_end() == Some(oracle.before.last_position(claim.server()));
    vec![logs_end_alike]
}

/// "Without the rule on adopting higher terms, it answers the candidate but stays in its own lower term."
fn adopt_higher_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let stayed_in_lower_term = oracle
        .received()
        .is_some_and(|request| request.term > oracle.now.term(claim.server()));
    vec![stayed_in_lower_term]
}

/// "Without the rule on rejecting lower terms, it obeys a leader whose term is lower than its own."
fn refuse_lower_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let request_had_lower_term = oracle
        .received()
        .is_some_and(|request| request.term < oracle.before.term(claim.server()));
    vec![request_had_lower_term]
}

/// "Without the rule against committing old entries by counting replicas, it commits an entry from an earlier term. A
/// majority does not always protect such an entry from being overwritten."
fn commit_own_term_only(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let committed_term = oracle.now.term_at(server, oracle.now.commit_index(server));
    let last_commit_is_from_earlier_term = committed_term.is_none_or(|term| term < oracle.now.term(server));
    vec![last_commit_is_from_earlier_term]
}

/// "Without the rule that the previous entry must match, it accepts the message even though its previous entry is from
/// a different term."
///
/// The follower lacked the entry that the request names by prevLogIndex and prevLogTerm.
fn check_previous_entry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let lacked_previous_entry = oracle
        .received_previous()
        .is_some_and(|entry| !oracle.before.has_entry(claim.server(), entry));
    vec![lacked_previous_entry]
}

/// "Without the rule against deleting matching entries, it truncates its log where the message begins, even though
/// nothing conflicts there."
fn truncate_only_on_conflict(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![truncated_without_conflict(oracle, claim.server())]
}

/// Whether the entries that the server deleted in the last step did not conflict with the leader's entries.
fn truncated_without_conflict(oracle: &Oracle, server: NodeId) -> bool {
    // A conflicting entry would have been replaced by the leader's.
    let is_nothing_replaced = oracle
        .deleted_entries(server)
        .first()
        .is_none_or(|entry| entry.index > oracle.now.last_position(server).index);
    if is_nothing_replaced {
        return true;
    }

    // Nor is it a conflict if the request's first entry has the same term as the entry that was there before.
    let Some(previous) = oracle.received_previous() else {
        return false;
    };
    let first_sent = previous.index.next();
    oracle.before.term_at(server, first_sent) == oracle.now.term_at(server, first_sent)
}

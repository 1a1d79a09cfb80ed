//! The reasons that blame a disabled rule.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::{NodeId, Rule};

use super::{Oracle, Table};

pub(super) const RULE_OFF: Table = &[
    ("one_vote_per_term", |oracle, claim| {
        let server = claim.server();
        let got_its_vote = |candidate| oracle.has_voted(server, candidate, oracle.now.term(server));
        vec![oracle.now.count(got_its_vote) > 1]
    }),
    // The candidate's log is behind the voter's, unless a disabled rule has changed how logs are compared.
    ("log_up_to_date", |oracle, claim| {
        let is_candidate_behind = oracle
            .candidate_log_end()
            .is_some_and(|log_end| log_end < oracle.before.last_position(claim.server()));
        vec![
            is_candidate_behind
                || !oracle.now.has_rule(Rule::CompareTermFirst)
                || !oracle.now.has_rule(Rule::EqualLogsMayWin),
        ]
    }),
    // The leader has no entry from its own term.
    ("no_op_per_term", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.leads(server),
            oracle.now.last_position(server).term < oracle.now.term(server),
        ]
    }),
    ("equal_logs_may_win", |oracle, claim| {
        vec![oracle.candidate_log_end() == Some(oracle.before.last_position(claim.server()))]
    }),
    ("adopt_higher_term", |oracle, claim| {
        vec![
            oracle
                .received()
                .is_some_and(|request| request.term > oracle.now.term(claim.server())),
        ]
    }),
    ("refuse_lower_term", |oracle, claim| {
        vec![
            oracle
                .received()
                .is_some_and(|request| request.term < oracle.before.term(claim.server())),
        ]
    }),
    ("commit_own_term_only", |oracle, claim| {
        let server = claim.server();
        let committed_term = oracle.now.term_at(server, oracle.now.commit_index(server));
        vec![committed_term.is_none_or(|term| term < oracle.now.term(server))]
    }),
    // The follower lacked the entry that the request names by prevLogIndex and prevLogTerm.
    ("check_previous_entry", |oracle, claim| {
        vec![
            oracle
                .received_previous()
                .is_some_and(|entry| !oracle.before.has_entry(claim.server(), entry)),
        ]
    }),
    ("truncate_only_on_conflict", |oracle, claim| {
        vec![truncated_without_conflict(oracle, claim.server())]
    }),
];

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

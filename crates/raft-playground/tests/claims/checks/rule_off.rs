//! The reasons that blame a disabled rule.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::Rule;

use super::Table;

pub(super) const RULE_OFF: Table = &[
    ("one_vote_per_term", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle
                .now
                .count(|candidate| oracle.has_voted(server, candidate, oracle.now.term(server)))
                > 1,
        ]
    }),
    ("log_up_to_date", |oracle, claim| {
        vec![
            oracle
                .candidate_log_end()
                .is_some_and(|theirs| theirs < oracle.before.last_position(claim.server()))
                || !oracle.now.has_rule(Rule::CompareTermFirst)
                || !oracle.now.has_rule(Rule::EqualLogsMayWin),
        ]
    }),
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
    ("check_previous_entry", |oracle, claim| {
        vec![
            oracle
                .received_previous()
                .is_some_and(|entry| !oracle.before.has_entry(claim.server(), entry)),
        ]
    }),
    // There was no conflict: nothing has replaced the deleted entries, or the entry after the request's previous entry
    // has kept its term.
    ("truncate_only_on_conflict", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle
                .deleted_entries(server)
                .first()
                .is_none_or(|entry| entry.index > oracle.now.last_position(server).index)
                || oracle.received_previous().is_some_and(|entry| {
                    oracle.before.term_at(server, entry.index.next()) == oracle.now.term_at(server, entry.index.next())
                }),
        ]
    }),
];

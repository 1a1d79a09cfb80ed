//! The lines by which free play names what the reader has caused.

use playground_session::model::label;
use playground_text::beats;
use raft_core::{Body, Index, NodeId, Rule, Term};
use raft_sim::Command;

use super::elections::{hears, is_in_term, times_out};
use super::{Claim, Oracle, Table, thing};

pub(super) const CHECKS: Table = &[
    ("queues", |oracle, fact| match oracle.command() {
        Some(Command::Ask { client, operation, .. }) => {
            *fact.text("who") == beats::client(client.0)
                && thing(fact) == *label::brief(&label::operation(operation))
                && oracle.before.operation(*client).is_some()
        }
        _ => false,
    }),
    ("split_the_vote", |oracle, fact| {
        let (cluster, server) = (&oracle.now, fact.who());
        let term = cluster.term(server);
        let is_rival = |id| cluster.is_candidate(id) && cluster.term(id) == term;
        let has_votes = |id| {
            cluster.is_quorum(id, |voter| {
                voter == id || oracle.has_voted(voter, id, term) && cluster.term(voter) == term
            })
        };
        is_rival(server) && cluster.count(is_rival) > 1 && !has_votes(server) && !has_winner(oracle, term)
    }),
    ("keeps_failing", |oracle, fact| {
        campaigns_after_failures(oracle, fact) && is_in_term(oracle, fact)
    }),
    ("keeps_failing_out_of_reach", |oracle, fact| {
        let (cluster, server) = (&oracle.now, fact.who());
        let is_reached = |voter| cluster.are_connected(server, voter) && cluster.supports(voter, server);
        campaigns_after_failures(oracle, fact) && !cluster.is_quorum(server, is_reached)
    }),
    ("keeps_failing_in_step", |oracle, fact| {
        campaigns_after_failures(oracle, fact)
            && !oracle.now.has_rule(Rule::RandomizedTimeouts)
            && !oracle.was_timer_forced(fact.who())
    }),
    ("pre_votes_keep_failing", |oracle, fact| {
        times_out(oracle, fact) && oracle.before.is_pre_candidate(fact.who()) && oracle.now.is_pre_candidate(fact.who())
    }),
    ("catches_up", catches_up),
    ("catches_up_without_snapshot", |oracle, fact| {
        let lacked = oracle.before.last_position(fact.who()).index.next();
        catches_up(oracle, fact) && lacked <= oracle.now.snapshot_index(fact.whom())
    }),
    ("snapshot_keeps_entries", |oracle, fact| {
        let server = fact.who();
        let index = oracle.now.snapshot_index(server);
        oracle.command().and_then(Command::server) == Some(server)
            && index > Index(0)
            && oracle.now.payload(server, index).is_some()
    }),
];

fn has_winner(oracle: &Oracle, term: Term) -> bool {
    oracle.now.any(|id: NodeId| oracle.has_won(id, term))
}

fn campaigns_after_failures(oracle: &Oracle, fact: &Claim) -> bool {
    let Term(term) = oracle.now.term(fact.who());
    let has_failed = |ago| term > ago && !has_winner(oracle, Term(term - ago));
    times_out(oracle, fact) && oracle.now.is_candidate(fact.who()) && has_failed(1) && has_failed(2)
}

/// Whether `who` gets the last entry that `whom` has committed, and gets it as an entry.
fn catches_up(oracle: &Oracle, fact: &Claim) -> bool {
    let committed = oracle.now.commit_index(fact.whom());
    hears(oracle, fact)
        && matches!(oracle.received_body(), Some(Body::AppendEntries(_)))
        && oracle.before.last_position(fact.who()).index < committed
        && oracle.now.last_position(fact.who()).index >= committed
}

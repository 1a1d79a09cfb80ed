//! The reasons for what happens to a client's request.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::{Index, NodeId, Payload, Refusal, Rule};
use raft_sim::{Operation, RetryReason, kv};

use crate::claims::checks::{Claim, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("anybody_reads", |oracle, claim| vec![reads_locally(oracle, claim)]),
    ("local_read", |oracle, claim| vec![reads_locally(oracle, claim)]),
    ("server_behind", |oracle, claim| {
        let applied = oracle
            .received_reply()
            .filter(|reply| reply.from == claim.id("from"))
            .map(|reply| reply.applied);
        vec![applied.is_some_and(|applied| applied < oracle.now.committed().last_index())]
    }),
    ("not_as_expected", |oracle, claim| {
        let Some(Operation::Write(write @ kv::Write::CompareAndSet { .. })) = oracle.before.operation(claim.client())
        else {
            return vec![false];
        };
        vec![oracle.now.answer_to(claim.client(), write) == Some(kv::Answer::NotAsExpected)]
    }),
    ("too_much_uncommitted", |oracle, claim| {
        let server = claim.server();
        let bytes = uncommitted_bytes(oracle, server);
        vec![oracle.now.leads(server), bytes == claim.number("bytes")]
    }),
    ("one_request_at_a_time", |oracle, claim| {
        vec![oracle.before.operation(claim.client()).is_some()]
    }),
    ("client_will_retry", |oracle, claim| {
        vec![oracle.now.operation(claim.client()).is_some()]
    }),
    ("not_leader", |oracle, claim| {
        let server = claim.server();
        vec![
            !oracle.now.leads(server),
            oracle.now.known_leader(server) == Some(claim.leader()),
        ]
    }),
    ("deposed_during_read", |oracle, claim| {
        let server = claim.server();
        vec![oracle.before.leads(server), !oracle.now.leads(server)]
    }),
    ("not_leader_either", |oracle, claim| {
        vec![oracle.now.known_leader(claim.server()).is_none()]
    }),
    ("transferring", |oracle, claim| {
        vec![oracle.now.successor(claim.server()) == Some(claim.id("to"))]
    }),
    ("nothing_committed_in_term", |oracle, claim| {
        let server = claim.server();
        let committed_term = oracle.now.term_at(server, oracle.now.commit_index(server));
        vec![committed_term.is_none_or(|term| term < oracle.now.term(server))]
    }),
    ("may_be_deposed", |oracle, claim| {
        let server = claim.server();
        vec![oracle.before.leads(server) && !oracle.now.is_sole_voter(server)]
    }),
    ("leadership_confirmed", |oracle, claim| {
        let server = claim.server();
        vec![oracle.has_confirmed_read(server) && !oracle.now.is_sole_voter(server)]
    }),
    ("sole_voter", |oracle, claim| {
        vec![oracle.now.is_sole_voter(claim.server())]
    }),
    ("lease_valid", |oracle, claim| {
        let leadership = oracle.now.leadership(claim.server());
        vec![leadership.is_some_and(|leader| leader.lease.is_some())]
    }),
    ("leases_off", |oracle, claim| {
        let settings = oracle.now.world.settings_of(claim.server());
        vec![settings.lease_drift_ppm_max.is_none()]
    }),
    ("leader_takes_writes", |oracle, claim| vec![asks_leader(oracle, claim)]),
    ("leader_takes_reads", |oracle, claim| vec![asks_leader(oracle, claim)]),
    ("only_leaders_answer", |oracle, claim| vec![!asks_leader(oracle, claim)]),
    ("leader_named", |oracle, claim| {
        let refusal = oracle.refusal(claim.client(), claim.id("from"));
        vec![refusal.and_then(RetryReason::leader) == Some(claim.leader())]
    }),
    ("successor_named", |oracle, claim| {
        vec![
            oracle.refusal(claim.client(), claim.id("from"))
                == Some(RetryReason::Refused(Refusal::Transferring { to: claim.id("to") })),
        ]
    }),
    ("no_leader_named", |oracle, claim| {
        let from = claim.id("from");
        let refusal = oracle.refusal(claim.client(), from);
        vec![
            refusal.is_some_and(|why| why.leader().is_none_or(|leader| leader == from)),
            !matches!(refusal, Some(RetryReason::Refused(Refusal::Transferring { .. }))),
        ]
    }),
    ("told_to_retry", |oracle, claim| {
        vec![oracle.refusal(claim.client(), claim.id("from")).is_some()]
    }),
    ("no_answer_in_time", |oracle, claim| {
        let attempt = oracle.attempt(claim.client());
        vec![attempt.is_some_and(|attempt| attempt.refusal.is_none())]
    }),
    ("executed_once", |oracle, _| {
        vec![oracle.now.has_rule(Rule::DeduplicateRetries)]
    }),
    ("may_still_commit", |oracle, claim| {
        let server = claim.server();
        vec![oracle.before.leads(server), !oracle.now.leads(server)]
    }),
    ("committed_and_applied", |oracle, claim| {
        let server = claim.server();
        vec![oracle.before.commit_index(server) < oracle.now.commit_index(server)]
    }),
    ("server_down", |oracle, claim| {
        vec![
            oracle.now.is_down(claim.id("server")),
            oracle.now.operation(claim.client()).is_some(),
        ]
    }),
];

/// The total size of the commands after a server's commit index.
fn uncommitted_bytes(oracle: &Oracle, server: NodeId) -> u64 {
    let pending = oracle.now.commit_index(server).0 + 1..=oracle.now.last_position(server).index.0;
    let sizes = pending.map(|index| match oracle.now.payload(server, Index(index)) {
        Some(Payload::Command(command)) => raft_core::Command::size_bytes(command),
        _ => 0,
    });
    sizes.sum()
}

fn asks_leader(oracle: &Oracle, claim: &Claim) -> bool {
    oracle
        .now
        .world
        .client(claim.client())
        .and_then(|client| client.call())
        .is_some_and(|call| oracle.now.leads(call.asked))
}

fn reads_locally(oracle: &Oracle, claim: &Claim) -> bool {
    oracle
        .now
        .operation(claim.client())
        .is_some_and(|operation| !operation.is_linearizable())
}

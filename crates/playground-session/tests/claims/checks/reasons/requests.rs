//! Checks the page's explanations of what happens to a client's request against the `Oracle`, an independent replay of
//! the simulation. `oracle.before` and `oracle.now` are the real cluster before and after the step that the text
//! describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.

use raft_core::{Index, NodeId, Payload, Refusal, Rule};
use raft_sim::{Operation, RetryReason, kv};

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("anybody_reads", anybody_reads),
    ("local_read", local_read),
    ("server_behind", server_behind),
    ("not_as_expected", not_as_expected),
    ("too_much_uncommitted", too_much_uncommitted),
    ("one_request_at_a_time", one_request_at_a_time),
    ("client_will_retry", client_will_retry),
    ("not_leader", not_leader),
    ("deposed_during_read", deposed_during_read),
    ("not_leader_either", not_leader_either),
    ("transferring", transferring),
    ("nothing_committed_in_term", nothing_committed_in_term),
    ("may_be_deposed", may_be_deposed),
    ("leadership_confirmed", leadership_confirmed),
    ("sole_voter", sole_voter),
    ("lease_valid", lease_valid),
    ("leases_off", leases_off),
    ("leader_takes_writes", leader_takes_writes),
    ("leader_takes_reads", leader_takes_reads),
    ("only_leaders_answer", only_leaders_answer),
    ("leader_named", leader_named),
    ("successor_named", successor_named),
    ("no_leader_named", no_leader_named),
    ("told_to_retry", told_to_retry),
    ("no_answer_in_time", no_answer_in_time),
    ("executed_once", executed_once),
    ("may_still_commit", may_still_commit),
    ("committed_and_applied", committed_and_applied),
    ("server_down", server_down),
];

/// "Any server can answer a local read, but the value may be outdated."
fn anybody_reads(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![reads_locally(oracle, claim)]
}

/// "It answered from its own state without asking the others, so the value may be outdated."
fn local_read(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![reads_locally(oracle, claim)]
}

/// "When the client asked, {from} had not yet applied entries that other servers had already applied."
fn server_behind(oracle: &Oracle, claim: &Claim) -> Conditions {
    let applied = oracle
        .received_reply()
        .filter(|reply| reply.from == claim.id("from"))
        .map(|reply| reply.applied);
    let reply_lags_behind_commits = applied.is_some_and(|applied| applied < oracle.now.committed().last_index());
    vec![reply_lags_behind_commits]
}

/// "The old value was not what the client expected."
fn not_as_expected(oracle: &Oracle, claim: &Claim) -> Conditions {
    let answer = match oracle.before.operation(claim.client()) {
        Some(Operation::Write(write @ kv::Write::CompareAndSet { .. })) => oracle.now.answer_to(claim.client(), write),
        _ => None,
    };
    let comparison_failed = answer == Some(kv::Answer::NotAsExpected);
    vec![comparison_failed]
}

/// "{bytes} bytes are already waiting to be committed: try again later."
fn too_much_uncommitted(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let bytes = uncommitted_bytes(oracle, server);
    let is_leader = oracle.now.leads(server);
    let size_matches = bytes == claim.number("bytes");
    vec![is_leader, size_matches]
}

/// "A client makes one request at a time, and this client is still waiting for a reply."
fn one_request_at_a_time(oracle: &Oracle, claim: &Claim) -> Conditions {
    let was_waiting_for_reply = oracle.before.operation(claim.client()).is_some();
    vec![was_waiting_for_reply]
}

/// "Networks lose messages, so the client will retry."
fn client_will_retry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_waiting_for_reply = oracle.now.operation(claim.client()).is_some();
    vec![is_waiting_for_reply]
}

/// "It is not the leader; as far as it knows, {leader} is."
fn not_leader(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_not_leader = !oracle.now.leads(server);
    let known_leader_matches = oracle.now.known_leader(server) == Some(claim.leader());
    vec![is_not_leader, known_leader_matches]
}

/// "It stepped down while the read was waiting."
fn deposed_during_read(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_leader = oracle.before.leads(server);
    let is_not_leader = !oracle.now.leads(server);
    vec![was_leader, is_not_leader]
}

/// "It is not the leader and does not know who is."
fn not_leader_either(oracle: &Oracle, claim: &Claim) -> Conditions {
    let knows_no_leader = oracle.now.known_leader(claim.server()).is_none();
    vec![knows_no_leader]
}

/// "It is transferring leadership to {to}: try that server shortly."
fn transferring(oracle: &Oracle, claim: &Claim) -> Conditions {
    let successor_matches = oracle.now.successor(claim.server()) == Some(claim.id("to"));
    vec![successor_matches]
}

/// "It has not committed an entry from its own term yet, so it does not know which entries are committed."
fn nothing_committed_in_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let committed_term = oracle.now.term_at(server, oracle.now.commit_index(server));
    let last_commit_is_from_earlier_term = committed_term.is_none_or(|term| term < oracle.now.term(server));
    vec![last_commit_is_from_earlier_term]
}

/// "The others may have elected a new leader without its knowledge, so it first checks that it is still the leader."
fn may_be_deposed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let led_other_voters = oracle.before.leads(server) && !oracle.now.is_sole_voter(server);
    vec![led_other_voters]
}

/// "After the request arrived, a majority confirmed that it is still the leader."
fn leadership_confirmed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let other_voters_confirmed = oracle.has_confirmed_read(server) && !oracle.now.is_sole_voter(server);
    vec![other_voters_confirmed]
}

/// "It is the only voter, so it is a majority on its own."
fn sole_voter(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_sole_voter(claim.server())]
}

/// "By its own clock, its lease lasts another {left_ms} ms, during which no other leader should be elected."
fn lease_valid(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leadership = oracle.now.leadership(claim.server());
    let has_lease = leadership.is_some_and(|leader| leader.lease.is_some());
    vec![has_lease]
}

/// "Lease reads are switched off."
fn leases_off(oracle: &Oracle, claim: &Claim) -> Conditions {
    let settings = oracle.now.world.settings_of(claim.server());
    let leases_are_off = settings.lease_drift_ppm_max.is_none();
    vec![leases_are_off]
}

/// "The leader handles writes and replies once the entry is committed."
fn leader_takes_writes(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![asks_leader(oracle, claim)]
}

/// "The leader replies once it is sure that it is still the leader."
fn leader_takes_reads(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![asks_leader(oracle, claim)]
}

/// "A server that is not the leader rejects the request and names the leader if it knows of one."
fn only_leaders_answer(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![!asks_leader(oracle, claim)]
}

/// "{from} named {leader} as the leader."
fn leader_named(oracle: &Oracle, claim: &Claim) -> Conditions {
    let refusal = oracle.refusal(claim.client(), claim.id("from"));
    let refusal_names_leader = refusal.and_then(RetryReason::leader) == Some(claim.leader());
    vec![refusal_names_leader]
}

/// "{from} said that it is transferring leadership to {to}."
fn successor_named(oracle: &Oracle, claim: &Claim) -> Conditions {
    let refusal_names_successor = oracle.refusal(claim.client(), claim.id("from"))
        == Some(RetryReason::Refused(Refusal::Transferring { to: claim.id("to") }));
    vec![refusal_names_successor]
}

/// "{from} could not complete the request and did not name another leader."
fn no_leader_named(oracle: &Oracle, claim: &Claim) -> Conditions {
    let from = claim.id("from");
    let refusal = oracle.refusal(claim.client(), from);
    let refusal_names_no_other_leader = refusal.is_some_and(|why| why.leader().is_none_or(|leader| leader == from));
    let is_not_transfer = !matches!(refusal, Some(RetryReason::Refused(Refusal::Transferring { .. })));
    vec![refusal_names_no_other_leader, is_not_transfer]
}

/// "{from} could not complete the request, so the client waited and tried again."
fn told_to_retry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let was_refused = oracle.refusal(claim.client(), claim.id("from")).is_some();
    vec![was_refused]
}

/// "No reply arrived in time."
fn no_answer_in_time(oracle: &Oracle, claim: &Claim) -> Conditions {
    let attempt = oracle.attempt(claim.client());
    let was_not_refused = attempt.is_some_and(|attempt| attempt.refusal.is_none());
    vec![was_not_refused]
}

/// "The retry uses the same request number, so the write is executed only once."
fn executed_once(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![oracle.now.has_rule(Rule::DeduplicateRetries)]
}

/// "It stepped down before it could commit the write and cannot know whether another leader will commit it."
fn may_still_commit(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_leader = oracle.before.leads(server);
    let is_not_leader = !oracle.now.leads(server);
    vec![was_leader, is_not_leader]
}

/// "The entry is committed, and the leader has applied it to its state machine."
fn committed_and_applied(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let commit_index_advanced = oracle.before.commit_index(server) < oracle.now.commit_index(server);
    vec![commit_index_advanced]
}

/// "{server} is down, so the client will retry."
fn server_down(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_down = oracle.now.is_down(claim.id("server"));
    let is_waiting_for_reply = oracle.now.operation(claim.client()).is_some();
    vec![is_down, is_waiting_for_reply]
}

/// The total size of the commands after a server's commit index.
fn uncommitted_bytes(oracle: &Oracle, server: NodeId) -> u64 {
    let pending = oracle.now.commit_index(server).0 + 1..=oracle.now.last_position(server).index.0;
    let sizes = pending.map(|index| match oracle.now.payload(server, Index(index)) {
        Some(Payload::Command(command)) => raft_core::Command::size_bytes(command),
        _ => 0,
    });
    sizes.sum()
}

/// Whether the client sent its current request to a server that leads.
fn asks_leader(oracle: &Oracle, claim: &Claim) -> bool {
    oracle
        .now
        .world
        .client(claim.client())
        .and_then(|client| client.call())
        .is_some_and(|call| oracle.now.leads(call.asked))
}

/// Whether the client is waiting for a local read, which is not linearizable.
fn reads_locally(oracle: &Oracle, claim: &Claim) -> bool {
    oracle
        .now
        .operation(claim.client())
        .is_some_and(|operation| !operation.is_linearizable())
}

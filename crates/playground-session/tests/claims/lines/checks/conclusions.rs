//! The sentences on which the instructions of Start here end. They describe the cluster as it is then.

use raft_core::NodeId;

use super::{Claim, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("replaced", |oracle, fact| {
        oracle.crashes.contains_key(&fact.id("old")) && oracle.now.can_commit(fact.id("new"))
    }),
    ("committed", |oracle, fact| oracle.now.commit_of(fact.write()).is_some()),
    ("committed_without", |oracle, fact| {
        let server = fact.named_server("down");
        oracle.now.is_down(server)
            && oracle
                .now
                .commit_of(fact.write())
                .is_some_and(|entry| !oracle.now.has_entry(server, entry))
    }),
    ("two_leaders", |oracle, fact| {
        oracle.now.can_commit(fact.id("new")) && oracle.now.is_outdated(fact.id("old"))
    }),
    ("new_commits", |oracle, fact| {
        has_committed(oracle, fact.id("new"), fact.write())
    }),
    ("old_is_stuck", |oracle, fact| {
        let old = fact.id("old");
        is_stuck(oracle, old, fact.write())
            && oracle.now.reached_voters(old) == fact.number("reached")
            && oracle.now.voter_count(old) == fact.number("voters")
    }),
    ("only_new_commits", |oracle, fact| {
        has_committed(oracle, fact.id("new"), fact.word("committed"))
            && is_stuck(oracle, fact.id("old"), fact.word("stuck"))
    }),
    ("survived_and_lost", |oracle, fact| {
        let kept = fact.word("kept");
        has_lost(oracle, fact) && oracle.now.commit_of(kept).is_some() && oracle.now.has_logged(fact.id("old"), kept)
    }),
    ("lost", has_lost),
    ("stuck_apart", |oracle, _| {
        !oracle.now.has_majority() && oracle.now.are_enough_running()
    }),
    ("stuck_down", |oracle, _| !oracle.now.are_enough_running()),
    ("goes_on", |oracle, fact| {
        let leader = fact.leader();
        oracle.now.can_commit(leader)
            && oracle.now.reached_voters(leader) == fact.number("reached")
            && oracle.now.voter_count(leader) == fact.number("voters")
    }),
    ("stepped_down", |oracle, fact| {
        let old = fact.id("old");
        oracle.has_led(old) && !oracle.now.leads(old) && oracle.now.known_leader(old) == Some(fact.id("new"))
    }),
    ("retried", |oracle, fact| {
        oracle.servers_asked(fact.write()).len() > 1 && has_committed(oracle, fact.leader(), fact.write())
    }),
];

fn has_committed(oracle: &Oracle, leader: NodeId, write: &str) -> bool {
    oracle
        .now
        .commit_of(write)
        .is_some_and(|entry| oracle.has_won(leader, entry.term))
}

fn is_stuck(oracle: &Oracle, leader: NodeId, write: &str) -> bool {
    oracle.now.is_stranded(leader) && oracle.now.has_logged(leader, write) && oracle.now.commit_of(write).is_none()
}

fn has_lost(oracle: &Oracle, fact: &Claim) -> bool {
    let (old, write) = (fact.id("old"), fact.word("lost"));
    !oracle.now.leads(old) && oracle.servers_asked(write).contains(&old) && !oracle.now.has_logged(old, write)
}

//! The reasons for membership changes, transfers and snapshots.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::{Body, Change, Configuration, Index, NodeId, Rule};
use raft_sim::Command;

use crate::claims::checks::{Claim, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("members_change", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_member_change(server, claim.index("index")),
            !oracle.before.is_joint(server),
        ]
    }),
    ("leaves_joint", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_member_change(server, claim.index("index")),
            oracle.before.is_joint(server),
        ]
    }),
    ("joint_consensus", |oracle, claim| {
        vec![
            oracle.now.is_joint(claim.server()),
            oracle.now.has_rule(Rule::OverlappingMajorities) && oracle.now.has_rule(Rule::Majority),
        ]
    }),
    ("latest_configuration", |oracle, claim| {
        let server = claim.server();
        let mut later = claim.number("index") + 1..=oracle.now.last_position(server).index.0;
        vec![later.all(|index| !oracle.now.is_member_change(server, Index(index)))]
    }),
    ("configuration_deleted", |oracle, claim| {
        let server = claim.server();
        let mut deleted = oracle.deleted_entries(server).into_iter();
        vec![deleted.any(|entry| oracle.before.is_member_change(server, entry.index))]
    }),
    ("change_needs_majority", |oracle, claim| {
        vec![
            oracle.now.is_stranded(oracle.now.leader()) && oracle.now.has_rule(Rule::Majority),
            oracle.now.commit_index(oracle.now.leader()) < claim.index("index"),
        ]
    }),
    ("removed", |oracle, claim| {
        let server = claim.server();
        vec![
            !oracle.now.members(server).is_voter(server),
            claim.index("index") <= oracle.now.commit_index(server),
        ]
    }),
    ("change_under_way", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_joint(server)
                || oracle.now.commit_index(server) < claim.index("index")
                || !oracle.now.members(server).is_voter(server),
        ]
    }),
    ("empty_disk", |oracle, claim| {
        vec![oracle.now.last_position(claim.server()).index == Index(0)]
    }),
    ("successor_catches_up", |oracle, claim| {
        vec![oracle.now.successor(claim.server()) == Some(claim.id("to"))]
    }),
    ("successor_has_all", |oracle, claim| {
        let server = claim.server();
        let last = oracle.now.last_position(server);
        let holders = oracle.now.world.stored_on(server, last.index);
        vec![holders.contains(&claim.id("to"))]
    }),
    ("successor_silent", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.successor(server) == Some(claim.id("to")),
            oracle.now.leads(server),
        ]
    }),
    ("entries_compacted", |oracle, claim| {
        vec![oracle.now.has_compacted(claim.server(), Index(1))]
    }),
    ("snapshot_replaced_log", |oracle, claim| {
        let server = claim.server();
        vec![oracle.now.last_position(server).index == oracle.now.snapshot_index(server)]
    }),
    ("log_compacted", |oracle, claim| {
        let log = oracle.now.log(claim.server());
        vec![log.is_some_and(|log| log.first_index() == claim.index("first_index"))]
    }),
    ("log_not_compacted", |oracle, claim| {
        vec![!oracle.now.has_compacted(claim.server(), Index(1))]
    }),
    ("snapshot_kept_entries", |oracle, claim| {
        let server = claim.server();
        let last = oracle.now.last_position(server);
        vec![
            last == oracle.before.last_position(server),
            last.index.0 == oracle.now.snapshot_index(server).0 + claim.number("kept"),
        ]
    }),
    ("removal_reported", |oracle, claim| {
        let Some(Body::InstallSnapshot(report)) = oracle.received_body() else {
            // Neither of the two conditions below can hold.
            return vec![false; 2];
        };
        vec![
            oracle.received_from(claim.id("from")) && report.last.index == claim.index("index"),
            !report.configuration.contains(claim.server()) && oracle.now.is_entry_committed(report.last),
        ]
    }),
    ("already_in_effect", |oracle, claim| {
        vec![requested_members(oracle, claim) == Some(oracle.before.members(claim.server()))]
    }),
    ("no_voters_left", |oracle, claim| {
        vec![requested_members(oracle, claim).is_some_and(|members| members.voters().is_empty())]
    }),
    ("only_voters_lead", |oracle, claim| {
        let server = claim.server();
        let members = oracle.now.members(server);
        vec![requested_successor(oracle).is_some_and(|to| to == server || !members.is_voter(to))]
    }),
    ("successor_is_leaving", |oracle, claim| {
        let members = oracle.now.members(claim.server());
        let to = claim.id("to");
        vec![
            requested_successor(oracle) == Some(to),
            // In joint consensus, the successor is among the old voters but not the new ones.
            members.is_voter(to) && !members.voters().contains(&to),
        ]
    }),
];

/// The configuration that the last step's command asked for.
fn requested_members(oracle: &Oracle, claim: &Claim) -> Option<Configuration> {
    let (Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. }) = oracle.command()? else {
        return None;
    };
    let members = oracle.before.members(claim.server());
    Some(match change {
        Change::AddVoter(id) => members.with_voter(*id),
        Change::AddLearner(id) => members.with_learner(*id),
        Change::Remove(id) => members.without(*id),
        Change::Replace(new) => new.clone(),
    })
}

fn requested_successor(oracle: &Oracle) -> Option<NodeId> {
    match oracle.command()? {
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => Some(*to),
        _ => None,
    }
}

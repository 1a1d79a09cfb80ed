//! The words beside the tallies, and the line below the ring.

use raft_core::{Configuration, NodeId};

use super::{Claim, Oracle, Table};

pub(super) const PICTURE: Table = &[
    ("votes", |oracle, claim| {
        vec![
            oracle.now.is_candidate(claim.server()),
            oracle.now.vote_tally(claim.server()) == [(claim.number("votes"), claim.number("needed"))],
        ]
    }),
    ("pre_votes", |oracle, claim| {
        vec![
            oracle.now.is_pre_candidate(claim.server()),
            oracle.now.vote_tally(claim.server()) == [(claim.number("votes"), claim.number("needed"))],
        ]
    }),
    ("behind", |oracle, claim| {
        let leader = oracle.now.leader();
        vec![
            oracle.now.can_commit(leader),
            oracle.now.members(leader).contains(claim.server())
                || oracle.committed_members().contains(claim.server())
                || !oracle.now.world.is_sound(),
            oracle.now.last(claim.server()).index.0 + claim.number("count") == oracle.now.last(leader).index.0,
        ]
    }),
    ("of_its_voters", |oracle, claim| {
        vec![oracle.now.groups(claim.server())[0].len() as u64 == claim.number("voters")]
    }),
    ("saving_vote", |oracle, claim| {
        vec![
            oracle.now.is_candidate(claim.server()),
            oracle.now.vote(claim.server(), claim.server()).is_none(),
        ]
    }),
    ("won", |oracle, claim| {
        vec![
            !oracle.election(claim.server()).was_joint
                && oracle.election(claim.server()).votes == claim.number("votes"),
        ]
    }),
    ("won_both", |oracle, claim| {
        vec![oracle.election(claim.server()).was_joint]
    }),
    ("joint_in_full", |oracle, claim| {
        let tally = if oracle.now.leads(claim.server()) {
            oracle.now.copy_tally(claim.server())
        } else {
            oracle.now.vote_tally(claim.server())
        };
        let old = (claim.number("old"), claim.number("old_needed"));
        let new = (claim.number("new"), claim.number("new_needed"));
        vec![tally == [old, new]]
    }),
    ("copies_of", |oracle, claim| {
        vec![oracle.now.copy_tally(claim.server()) == [(claim.number("copies"), claim.number("needed"))]]
    }),
    ("saving_entry", |oracle, claim| {
        vec![
            oracle
                .now
                .node(claim.server())
                .is_some_and(|node| node.durable_index() <= node.commit_index()),
        ]
    }),
    ("own_copy_does_not_count", |oracle, claim| {
        vec![!oracle.now.members(claim.server()).voters().contains(&claim.server())]
    }),
    ("committed", |oracle, claim| {
        let entry = claim.word("entry");
        let first = oracle.now.entries(claim.server(), entry).first().copied();
        let is_write = entry.contains('=');
        vec![
            oracle.now.commit_index(claim.server()).0 > 0,
            !is_write || first.is_some_and(|first| first.index <= oracle.now.commit_index(claim.server())),
        ]
    }),
    ("old_term", |oracle, claim| {
        vec![
            oracle
                .now
                .term_at(claim.server(), oracle.now.commit_index(claim.server()).next())
                .is_some_and(|term| term < oracle.now.term(claim.server())),
        ]
    }),
    ("written", |oracle, claim| {
        vec![oracle.now.commit_of(claim.write()).is_some()]
    }),
    ("stranded", |oracle, claim| {
        vec![
            oracle.now.is_stranded(claim.server()),
            oracle.now.has_logged(claim.server(), claim.word("entry")),
        ]
    }),
    ("stranded_idle", |oracle, claim| {
        vec![oracle.now.is_stranded(claim.server())]
    }),
    ("connected", |oracle, claim| {
        let claimed = (claim.number("connected"), claim.number("needed"));
        vec![
            !oracle.now.has_majority(),
            oracle.now.any(|id| {
                oracle
                    .now
                    .tally(id, |voter| oracle.now.supports(voter, id))
                    .contains(&claimed)
            }),
        ]
    }),
    ("voters", |oracle, claim| {
        vec![
            has_groups(oracle, claim, &[(claim.number("voters"), claim.number("needed"))])
                && 2 * claim.number("needed") > claim.number("voters"),
        ]
    }),
    ("voters_and_quorum", |oracle, claim| {
        vec![has_groups(
            oracle,
            claim,
            &[(claim.number("voters"), claim.number("needed"))],
        )]
    }),
    ("members_and_quorum", |oracle, claim| {
        let group = (claim.number("members"), claim.number("needed"));
        vec![has_groups(oracle, claim, &[group])]
    }),
    ("joint_voters", |oracle, claim| {
        vec![has_groups(
            oracle,
            claim,
            &[
                (claim.number("old"), claim.number("old_needed")),
                (claim.number("new"), claim.number("new_needed")),
            ],
        )]
    }),
];

pub(super) const JOINT_WARNINGS: Table = &[
    ("lacks_old_majority", |oracle, claim| {
        vec![lacks_voters(oracle, claim, Configuration::outgoing)]
    }),
    ("lacks_new_majority", |oracle, claim| {
        vec![lacks_voters(oracle, claim, Configuration::voters)]
    }),
];

/// Whether the numbers are too few of one group in joint consensus, for the named server or else the foremost one.
fn lacks_voters(oracle: &Oracle, claim: &Claim, group: fn(&Configuration) -> &[NodeId]) -> bool {
    let members = oracle.now.members(match claim.server() {
        NodeId(0) => oracle.now.foremost(),
        server => server,
    });
    let voters = claim.number("voters");
    members.is_joint() && group(&members).len() as u64 == voters && 2 * claim.number("connected") <= voters
}

/// A line that names no server speaks for every voter that is up, and for every server with a tally.
fn has_groups(oracle: &Oracle, claim: &Claim, groups: &[(u64, u64)]) -> bool {
    let agrees = |id| oracle.now.tally(id, |_| true) == groups;
    let members = oracle.now.members(oracle.now.foremost());
    let matters =
        |id| !oracle.now.is_down(id) && members.is_voter(id) || oracle.now.leads(id) || oracle.now.campaigns(id);
    match claim.server() {
        NodeId(0) => oracle.now.all(|id| !matters(id) || agrees(id)),
        server => agrees(server),
    }
}

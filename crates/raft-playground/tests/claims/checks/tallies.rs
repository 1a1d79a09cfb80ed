//! Checks for the tallies, which count votes or copies toward a majority, and for the line about the voters.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.now` is the real cluster. `claim` has the text's arguments and the server that it is about.

use raft_core::{Configuration, NodeId};

use super::{Claim, Oracle, Table};
use crate::claims::cluster::Count;

/// The subject of a text that names no server.
const NO_SERVER: NodeId = NodeId(0);

pub(super) const PICTURE: Table = &[
    ("votes", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_candidate(server),
            oracle.now.vote_tally(server) == [claim.count("votes", "needed")],
        ]
    }),
    ("pre_votes", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_pre_candidate(server),
            oracle.now.vote_tally(server) == [claim.count("votes", "needed")],
        ]
    }),
    ("behind", |oracle, claim| {
        let server = claim.server();
        let leader = oracle.now.leader();
        let is_member = oracle.now.members(leader).contains(server) || oracle.committed_members().contains(server);
        let last_index = |id| oracle.now.last_position(id).index.0;
        vec![
            oracle.now.can_commit(leader),
            is_member || !oracle.now.world.is_sound(),
            last_index(server) + claim.number("count") == last_index(leader),
        ]
    }),
    ("of_its_voters", |oracle, claim| {
        vec![oracle.now.voter_groups(claim.server())[0].len() as u64 == claim.number("voters")]
    }),
    ("saving_vote", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_candidate(server),
            oracle.now.vote(server, server).is_none(),
        ]
    }),
    ("won", |oracle, claim| {
        let server = claim.server();
        vec![!oracle.election(server).was_joint && oracle.election(server).votes == claim.number("votes")]
    }),
    ("won_both", |oracle, claim| {
        vec![oracle.election(claim.server()).was_joint]
    }),
    ("joint_in_full", |oracle, claim| {
        let server = claim.server();
        let tally = if oracle.now.leads(server) {
            oracle.now.copy_tally(server)
        } else {
            oracle.now.vote_tally(server)
        };
        let old = claim.count("old", "old_needed");
        let new = claim.count("new", "new_needed");
        vec![tally == [old, new]]
    }),
    ("copies_of", |oracle, claim| {
        vec![oracle.now.copy_tally(claim.server()) == [claim.count("copies", "needed")]]
    }),
    ("saving_entry", |oracle, claim| {
        let node = oracle.now.node(claim.server());
        vec![node.is_some_and(|node| node.durable_index() <= node.commit_index())]
    }),
    ("own_copy_does_not_count", |oracle, claim| {
        let server = claim.server();
        vec![!oracle.now.members(server).voters().contains(&server)]
    }),
    ("committed", |oracle, claim| {
        let server = claim.server();
        let entry = claim.word("entry");
        let first = oracle.now.entries_of_write(server, entry).first().copied();
        let is_write = entry.contains('=');
        vec![
            oracle.now.commit_index(server).0 > 0,
            !is_write || first.is_some_and(|first| first.index <= oracle.now.commit_index(server)),
        ]
    }),
    ("old_term", |oracle, claim| {
        let server = claim.server();
        let first_uncommitted = oracle.now.commit_index(server).next();
        let term = oracle.now.term_at(server, first_uncommitted);
        vec![term.is_some_and(|term| term < oracle.now.term(server))]
    }),
    ("written", |oracle, claim| {
        vec![oracle.now.commit_of(claim.write()).is_some()]
    }),
    ("stranded", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_stranded(server),
            oracle.now.has_logged(server, claim.word("entry")),
        ]
    }),
    ("stranded_idle", |oracle, claim| {
        vec![oracle.now.is_stranded(claim.server())]
    }),
    ("connected", |oracle, claim| {
        let claimed = claim.count("connected", "needed");
        let supporters = |id| oracle.now.tally(id, |voter| oracle.now.supports(voter, id));
        vec![
            !oracle.now.has_majority(),
            oracle.now.any(|id| supporters(id).contains(&claimed)),
        ]
    }),
    ("voters", |oracle, claim| {
        vec![
            has_groups(oracle, claim, &[claim.count("voters", "needed")])
                && 2 * claim.number("needed") > claim.number("voters"),
        ]
    }),
    ("voters_and_quorum", |oracle, claim| {
        vec![has_groups(oracle, claim, &[claim.count("voters", "needed")])]
    }),
    ("members_and_quorum", |oracle, claim| {
        let group = claim.count("members", "needed");
        vec![has_groups(oracle, claim, &[group])]
    }),
    ("joint_voters", |oracle, claim| {
        vec![has_groups(
            oracle,
            claim,
            &[claim.count("old", "old_needed"), claim.count("new", "new_needed")],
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

/// Whether one `group` of a joint configuration has the claimed size, and the claimed number of connected voters is no
/// majority of it. If the text names no server, the reference server's configuration is used.
fn lacks_voters(oracle: &Oracle, claim: &Claim, group: fn(&Configuration) -> &[NodeId]) -> bool {
    let members = oracle.now.members(match claim.server() {
        NO_SERVER => oracle.now.reference_server(),
        server => server,
    });
    let voters = claim.number("voters");
    members.is_joint() && group(&members).len() as u64 == voters && 2 * claim.number("connected") <= voters
}

/// Whether the named server's voter groups have the sizes and quorums in `groups`. A text that names no server must be
/// true for every voter that is up, and for every server that leads or campaigns.
fn has_groups(oracle: &Oracle, claim: &Claim, groups: &[Count]) -> bool {
    let agrees = |id| oracle.now.tally(id, |_| true) == groups;
    let members = oracle.now.members(oracle.now.reference_server());
    let is_live_voter = |id| !oracle.now.is_down(id) && members.is_voter(id);
    let matters = |id| is_live_voter(id) || oracle.now.leads(id) || oracle.now.campaigns(id);
    match claim.server() {
        NO_SERVER => oracle.now.all(|id| !matters(id) || agrees(id)),
        server => agrees(server),
    }
}

//! Checks for the tallies, which count votes or copies toward a majority, and for the line about the voters.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.now` is the real cluster. `claim` has the text's arguments and the server that it is about. The
//! comment above a row shows an example of its text.
//!
//! A tally has one [`Count`] for each group of voters: normally one, but two during joint consensus, with the old
//! voters first. `claim.count("votes", "needed")` builds a `Count` from the text's arguments with those names.

use raft_core::{Configuration, NodeId};

use super::{Claim, Oracle, Table};
use crate::claims::cluster::Count;

/// The subject of a text that names no server.
const NO_SERVER: NodeId = NodeId(0);

/// The labels in the picture of the cluster.
pub(super) const PICTURE: Table = &[
    // "2 votes, needs 3"
    ("votes", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_candidate(server),
            oracle.now.vote_tally(server) == [claim.count("votes", "needed")],
        ]
    }),
    // "2 in favor, needs 3"
    ("pre_votes", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_pre_candidate(server),
            oracle.now.vote_tally(server) == [claim.count("votes", "needed")],
        ]
    }),
    // "← 2 entries behind", compared with the leader's log.
    ("behind", |oracle, claim| {
        let server = claim.server();
        let leader = oracle.now.leader();
        let is_member = oracle.now.members(leader).contains(server) || oracle.committed_members().contains(server);
        let last_index = |id| oracle.now.last_position(id).index.0;
        vec![
            oracle.now.can_commit(leader),
            // Membership is not checked once a disabled rule or a violation has made the cluster unsound.
            is_member || !oracle.now.world.is_sound(),
            last_index(server) + claim.number("count") == last_index(leader),
        ]
    }),
    // "2 votes, needs 3 of its 5"
    ("of_its_voters", |oracle, claim| {
        vec![oracle.now.voter_groups(claim.server())[0].len() as u64 == claim.number("voters")]
    }),
    // "saving its own vote": a candidate counts its own vote only once that is durable.
    ("saving_vote", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_candidate(server),
            oracle.now.vote(server, server).is_none(),
        ]
    }),
    // "won with 3 votes"
    ("won", |oracle, claim| {
        let server = claim.server();
        let election = oracle.election(server);
        vec![!election.was_joint && election.votes == claim.number("votes")]
    }),
    // "won both majorities"
    ("won_both", |oracle, claim| {
        vec![oracle.election(claim.server()).was_joint]
    }),
    // "1 old, needs 2 · 2 new, needs 3": a leader counts copies, and any other server counts votes.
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
    // "x=1: knows of 2 copies, needs 3"
    ("copies_of", |oracle, claim| {
        vec![oracle.now.copy_tally(claim.server()) == [claim.count("copies", "needed")]]
    }),
    // "saving x=1 to disk": no uncommitted entry is durable on this server yet.
    ("saving_entry", |oracle, claim| {
        let node = oracle.now.node(claim.server());
        vec![node.is_some_and(|node| node.durable_index() <= node.commit_index())]
    }),
    // "its own copy does not count"
    ("own_copy_does_not_count", |oracle, claim| {
        let server = claim.server();
        vec![!oracle.now.members(server).voters().contains(&server)]
    }),
    // "x=1 is committed". A retried write can be in the log twice, and then its first entry counts.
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
    // "x=1 waits: it is from an old term" (§5.4.2)
    ("old_term", |oracle, claim| {
        let server = claim.server();
        let first_uncommitted = oracle.now.commit_index(server).next();
        let term = oracle.now.term_at(server, first_uncommitted);
        vec![term.is_some_and(|term| term < oracle.now.term(server))]
    }),
    // "x=1 written"
    ("written", |oracle, claim| {
        vec![oracle.now.commit_of(claim.write()).is_some()]
    }),
    // "x=1 is stuck: no majority". A stranded server leads but cannot exchange messages with a majority.
    ("stranded", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_stranded(server),
            oracle.now.has_logged(server, claim.word("entry")),
        ]
    }),
    // "no majority can reply"
    ("stranded_idle", |oracle, claim| {
        vec![oracle.now.is_stranded(claim.server())]
    }),
    // "2 connected, needs 3": no server can gather a majority, and at least one has this many supporters.
    ("connected", |oracle, claim| {
        let claimed = claim.count("connected", "needed");
        let supporters = |id| oracle.now.tally(id, |voter| oracle.now.supports(voter, id));
        vec![
            !oracle.now.has_majority(),
            oracle.now.any(|id| supporters(id).contains(&claimed)),
        ]
    }),
    // "No majority: 2 of 5 voters connected, 3 needed"
    ("no_majority", |oracle, claim| {
        let counts_so = |id| {
            oracle.now.tally(id, |voter| oracle.now.supports(voter, id)) == [claim.count("connected", "needed")]
                && oracle.now.voter_groups(id)[0].len() as u64 == claim.number("voters")
        };
        vec![!oracle.now.has_majority(), oracle.now.any(counts_so)]
    }),
    // "5 voters · a majority is 3"
    ("voters", |oracle, claim| {
        vec![
            has_voter_groups(oracle, claim, &[claim.count("voters", "needed")])
                && 2 * claim.number("needed") > claim.number("voters"),
        ]
    }),
    // "5 voters · 2 must agree", if the majority rule is off.
    ("voters_and_quorum", |oracle, claim| {
        vec![has_voter_groups(oracle, claim, &[claim.count("voters", "needed")])]
    }),
    // "5 members · 3 must agree", if learners count as well.
    ("members_and_quorum", |oracle, claim| {
        let group = claim.count("members", "needed");
        vec![has_voter_groups(oracle, claim, &[group])]
    }),
    // "needs 2 of 3 old voters and 3 of 5 new voters"
    ("joint_voters", |oracle, claim| {
        vec![has_voter_groups(
            oracle,
            claim,
            &[claim.count("old", "old_needed"), claim.count("new", "new_needed")],
        )]
    }),
];

/// The warnings that one half of a joint configuration has no majority.
pub(super) const JOINT_WARNINGS: Table = &[
    // "No majority: 1 of 3 old voters connected"
    ("lacks_old_majority", |oracle, claim| {
        vec![group_lacks_majority(oracle, claim, Configuration::outgoing)]
    }),
    // "No majority: 2 of 5 new voters connected"
    ("lacks_new_majority", |oracle, claim| {
        vec![group_lacks_majority(oracle, claim, Configuration::voters)]
    }),
];

/// Whether one `group` of a joint configuration has the claimed size, and the claimed number of connected voters is no
/// majority of it. If the text names no server, this uses the configuration of the *reference server*, which
/// is normally the leader.
fn group_lacks_majority(oracle: &Oracle, claim: &Claim, group: fn(&Configuration) -> &[NodeId]) -> bool {
    let members = oracle.now.members(match claim.server() {
        NO_SERVER => oracle.now.reference_server(),
        server => server,
    });
    let voters = claim.number("voters");
    members.is_joint() && group(&members).len() as u64 == voters && 2 * claim.number("connected") <= voters
}

/// Whether the named server's voter groups have the sizes and quorums in `groups`. A text that names no server must be
/// true for every voter that is up, and for every server that leads or campaigns.
fn has_voter_groups(oracle: &Oracle, claim: &Claim, groups: &[Count]) -> bool {
    // A tally that counts every voter gives the size of each group.
    let agrees = |id| oracle.now.tally(id, |_| true) == groups;
    let members = oracle.now.members(oracle.now.reference_server());
    let is_live_voter = |id| !oracle.now.is_down(id) && members.is_voter(id);
    let must_agree = |id| is_live_voter(id) || oracle.now.leads(id) || oracle.now.campaigns(id);
    match claim.server() {
        NO_SERVER => oracle.now.all(|id| !must_agree(id) || agrees(id)),
        server => agrees(server),
    }
}

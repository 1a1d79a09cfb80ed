//! Checks the tallies, which count votes or copies toward a majority, and the line about the voters against the
//! `Oracle`, an independent replay of the simulation. `oracle.now` is the real cluster.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes an example of its text and
//! returns the [`Conditions`] that must all hold when the page shows it. `claim` has the text's arguments, and
//! `claim.server()` is the server that the text is about.
//!
//! A tally has one [`Count`] for each group of voters: normally one, but two during joint consensus, with the old
//! voters first. `claim.count("votes", "needed")` builds a `Count` from the arguments with those names.

use raft_core::{Configuration, NodeId};

use super::{Claim, Conditions, Oracle, Table};
use crate::claims::cluster::Count;

/// The subject of a text that names no server.
const NO_SERVER: NodeId = NodeId(0);

/// The labels in the picture of the cluster.
pub(super) const PICTURE: Table = &[
    ("votes", votes),
    ("pre_votes", pre_votes),
    ("behind", behind),
    ("of_its_voters", of_its_voters),
    ("saving_vote", saving_vote),
    ("won", won),
    ("won_both", won_both),
    ("joint_in_full", joint_in_full),
    ("copies_of", copies_of),
    ("known_copies_of", known_copies_of),
    ("saving_entry", saving_entry),
    ("own_copy_does_not_count", own_copy_does_not_count),
    ("committed", committed),
    ("had_no_effect", had_no_effect),
    ("committed_with", committed_with),
    ("old_term", old_term),
    ("written", written),
    ("stranded", stranded),
    ("stranded_idle", stranded_idle),
    ("connected", connected),
    ("no_majority", no_majority),
    ("voters", voters),
    ("voters_and_quorum", voters_and_quorum),
    ("members_and_quorum", members_and_quorum),
    ("joint_voters", joint_voters),
];

/// The warnings that one half of a joint configuration has no majority.
pub(super) const JOINT_WARNINGS: Table = &[
    ("lacks_old_majority", lacks_old_majority),
    ("lacks_new_majority", lacks_new_majority),
];

/// "2 votes, needs 3"
fn votes(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_candidate = oracle.now.is_candidate(server);
    let tally_matches = oracle.now.vote_tally(server) == [claim.count("votes", "needed")];
    vec![is_candidate, tally_matches]
}

/// "2 in favor, needs 3"
fn pre_votes(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_pre_candidate = oracle.now.is_pre_candidate(server);
    let tally_matches = oracle.now.vote_tally(server) == [claim.count("votes", "needed")];
    vec![is_pre_candidate, tally_matches]
}

/// "← 2 entries behind", compared with the leader's log.
fn behind(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let leader = oracle.now.leader();
    let is_member = oracle.now.members(leader).contains(server) || oracle.committed_members().contains(server);
    let last_index = |id| oracle.now.last_position(id).index.0;
    let leader_can_commit = oracle.now.can_commit(leader);
    // Membership is not checked once a disabled rule or a violation has made the cluster unsound.
    let is_member_if_sound = is_member || !oracle.now.world.is_sound();
    let gap_matches = last_index(server) + claim.number("count") == last_index(leader);
    vec![leader_can_commit, is_member_if_sound, gap_matches]
}

/// "2 votes, needs 3 of its 5"
fn of_its_voters(oracle: &Oracle, claim: &Claim) -> Conditions {
    let voter_count_matches = oracle.now.voter_groups(claim.server())[0].len() as u64 == claim.number("voters");
    vec![voter_count_matches]
}

/// "own vote not yet saved": a candidate counts its own vote only once that is durable.
fn saving_vote(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_candidate = oracle.now.is_candidate(server);
    let own_vote_is_unsaved = oracle.now.vote(server, server).is_none();
    vec![is_candidate, own_vote_is_unsaved]
}

/// "won with 3 votes"
fn won(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let election = oracle.election(server);
    let won_with_claimed_votes = !election.was_joint && election.votes == claim.number("votes");
    vec![won_with_claimed_votes]
}

/// "won both majorities"
fn won_both(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.election(claim.server()).was_joint]
}

/// "1 old, needs 2 · 2 new, needs 3": a leader counts copies, and any other server counts votes.
fn joint_in_full(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let tally = if oracle.now.leads(server) {
        oracle.now.copy_tally(server)
    } else {
        oracle.now.vote_tally(server)
    };
    let old = claim.count("old", "old_needed");
    let new = claim.count("new", "new_needed");
    let tally_matches = tally == [old, new];
    vec![tally_matches]
}

/// "x=1: knows of 2 copies, needs 3"
fn copies_of(oracle: &Oracle, claim: &Claim) -> Conditions {
    let tally_matches = oracle.now.copy_tally(claim.server()) == [claim.count("copies", "needed")];
    vec![tally_matches]
}

/// "x=1: knows of 2 copies", about an entry from an earlier term.
fn known_copies_of(oracle: &Oracle, claim: &Claim) -> Conditions {
    let tally = oracle.now.copy_tally(claim.server());
    let counts = tally.iter().map(|count| count.agreeing);
    vec![counts.eq([claim.number("copies")])]
}

/// "x=1 not yet on disk": no uncommitted entry is durable on this server yet.
fn saving_entry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let node = oracle.now.node(claim.server());
    let no_uncommitted_entry_is_durable = node.is_some_and(|node| node.durable_index() <= node.commit_index());
    vec![no_uncommitted_entry_is_durable]
}

/// "its own copy does not count"
fn own_copy_does_not_count(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_not_among_new_voters = !oracle.now.members(server).voters().contains(&server);
    vec![is_not_among_new_voters]
}

/// "x=1 is committed". A retried write can be in the log twice, and then its first entry counts.
fn committed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let entry = claim.word("entry");
    let first = oracle.now.entries_of_write(server, entry).first().copied();
    let is_write = entry.contains('=');
    let has_committed_something = oracle.now.commit_index(server).0 > 0;
    let is_committed_if_write = !is_write || first.is_some_and(|first| first.index <= oracle.now.commit_index(server));
    vec![has_committed_something, is_committed_if_write]
}

/// "x=1→2 had no effect"
fn had_no_effect(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.has_failed(claim.word("entry"))]
}

/// "x=1 committed: 3 copies". The leader counts only the servers that have acknowledged its commit index.
fn committed_with(oracle: &Oracle, claim: &Claim) -> Conditions {
    let are_acknowledged = oracle.now.node(claim.server()).is_some_and(|node| {
        let followers = node
            .leader_state()
            .into_iter()
            .flat_map(|leader| leader.progress.iter());
        let matched = followers.filter(|(_, known)| known.match_index >= node.commit_index());
        claim.number("copies") <= 1 + matched.count() as u64
    });
    [committed(oracle, claim), vec![are_acknowledged]].concat()
}

/// "x=1 waits: it is from an old term" (§5.4.2)
fn old_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let first_uncommitted = oracle.now.commit_index(server).next();
    let term = oracle.now.term_at(server, first_uncommitted);
    let is_from_earlier_term = term.is_some_and(|term| term < oracle.now.term(server));
    vec![is_from_earlier_term]
}

/// "x=1 written"
fn written(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_committed = oracle.now.commit_of(claim.write()).is_some();
    vec![is_committed]
}

/// "x=1 is stuck: no majority". A stranded server leads but cannot exchange messages with a majority.
fn stranded(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let leads_without_majority = oracle.now.is_stranded(server);
    let is_in_log = oracle.now.has_logged(server, claim.word("entry"));
    vec![leads_without_majority, is_in_log]
}

/// "no majority can reply"
fn stranded_idle(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_stranded(claim.server())]
}

/// "2 available, needs 3": no server can gather a majority, and at least one has this many supporters.
fn connected(oracle: &Oracle, claim: &Claim) -> Conditions {
    let claimed = claim.count("connected", "needed");
    let supporters = |id| oracle.now.tally(id, |voter| oracle.now.supports(voter, id));
    let no_majority_is_possible = !oracle.now.has_majority();
    let some_tally_matches = oracle.now.any(|id| supporters(id).contains(&claimed));
    vec![no_majority_is_possible, some_tally_matches]
}

/// "No majority: 2 of 5 voters available, 3 needed"
fn no_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_claimed_counts = |id| {
        oracle.now.tally(id, |voter| oracle.now.supports(voter, id)) == [claim.count("connected", "needed")]
            && oracle.now.voter_groups(id)[0].len() as u64 == claim.number("voters")
    };
    let no_majority_is_possible = !oracle.now.has_majority();
    let some_tally_matches = oracle.now.any(has_claimed_counts);
    vec![no_majority_is_possible, some_tally_matches]
}

/// "5 voters · a majority is 3"
fn voters(oracle: &Oracle, claim: &Claim) -> Conditions {
    let counts_match_majority = has_voter_groups(oracle, claim, &[claim.count("voters", "needed")])
        && 2 * claim.number("needed") > claim.number("voters");
    vec![counts_match_majority]
}

/// "5 voters · 2 must agree", if the majority rule is off.
fn voters_and_quorum(oracle: &Oracle, claim: &Claim) -> Conditions {
    let counts_match = has_voter_groups(oracle, claim, &[claim.count("voters", "needed")]);
    vec![counts_match]
}

/// "5 members · 3 must agree", if learners count as well.
fn members_and_quorum(oracle: &Oracle, claim: &Claim) -> Conditions {
    let group = claim.count("members", "needed");
    let counts_match = has_voter_groups(oracle, claim, &[group]);
    vec![counts_match]
}

/// "needs 2 of 3 old voters and 3 of 5 new voters"
fn joint_voters(oracle: &Oracle, claim: &Claim) -> Conditions {
    let counts_match = has_voter_groups(
        oracle,
        claim,
        &[claim.count("old", "old_needed"), claim.count("new", "new_needed")],
    );
    vec![counts_match]
}

/// "No majority: 1 of 3 old voters available"
fn lacks_old_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![group_lacks_majority(oracle, claim, Configuration::outgoing)]
}

/// "No majority: 2 of 5 new voters available"
fn lacks_new_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![group_lacks_majority(oracle, claim, Configuration::voters)]
}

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

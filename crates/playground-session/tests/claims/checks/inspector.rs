//! Checks the inspector, the panel with the details of a selected server or log entry, against the `Oracle`, an
//! independent replay of the simulation. `oracle.now` is the real cluster.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.

use raft_core::{NodeId, Position};

use super::{Claim, Conditions, Oracle, Table};

/// The texts about the selected server.
pub(super) const SERVER: Table = &[
    ("in_earlier_term", in_earlier_term),
    ("started", started),
    ("majority_would_vote", majority_would_vote),
    ("crashed", crashed),
    ("won", won),
    ("votes_of_needed", votes_of_needed),
    ("last_heard_ago", last_heard_ago),
    ("old_and_new", old_and_new),
    ("log_of", log_of),
    ("log_empty", log_empty),
    ("voted_for_itself", voted_for_itself),
    ("own_vote_does_not_count", own_vote_does_not_count),
    ("is_learner", is_learner),
    ("is_outsider", is_outsider),
    ("not_in_own_log", not_in_own_log),
    ("leadership", leadership),
];

/// The texts about the selected entry, `claim.subject.entry`: what each server has at its index, and whether it is
/// committed.
pub(super) const ENTRY: Table = &[
    ("durable", durable),
    ("durable_and_down", durable_and_down),
    ("volatile", volatile),
    ("missing", missing),
    ("compacted", compacted),
    ("other", other_entry),
    ("stored_on_majority", stored_on_majority),
    ("stored_on_old_and_new", stored_on_old_and_new),
    ("committed_before", committed_before),
    ("stored_on_too_few", stored_on_too_few),
    ("lacks_both_majorities", lacks_both_majorities),
    ("of_earlier_term", of_earlier_term),
    ("not_acknowledged", not_acknowledged),
    ("no_leader", no_leader),
    ("leader_lacks", leader_lacks),
    ("superseded", superseded),
    ("copy_of", copy_of),
];

/// "Its role last changed in term {term}. …"
fn in_earlier_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_earlier_term = claim.term("term") < oracle.now.term(server);
    let neither_leads_nor_campaigns = !oracle.now.leads(server) && !oracle.now.campaigns(server);
    vec![is_earlier_term, neither_leads_nor_campaigns]
}

/// "It started, and every server starts as a follower."
fn started(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_up = !oracle.now.is_down(server);
    let neither_leads_nor_campaigns = !oracle.now.leads(server) && !oracle.now.campaigns(server);
    vec![is_up, neither_leads_nor_campaigns]
}

/// "A majority would vote for it, so it becomes a candidate."
fn majority_would_vote(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_candidate(claim.server())]
}

/// "It crashed."
fn crashed(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_down(claim.server())]
}

/// "It won {votes} votes and needed {needed}."
fn won(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let won_with_claimed_votes =
        !oracle.election(server).was_joint && oracle.election(server).votes == claim.number("votes");
    let has_enough_votes = claim.number("votes") >= claim.number("needed");
    vec![won_with_claimed_votes, has_enough_votes]
}

/// "{votes}, {needed} needed"
fn votes_of_needed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let tally = oracle.now.vote_tally(claim.server());
    let matches_one_voter_group = tally.contains(&claim.count("votes", "needed"));
    vec![matches_one_voter_group]
}

/// "{ms} ms ago by its clock"
fn last_heard_ago(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.last_heard_ms_ago(claim.server(), claim.number("ms"))]
}

/// "old voters: {old}; new voters: {new}"
fn old_and_new(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_joint(claim.server())]
}

/// "entries {first} to {last}, the last from term {term}"
fn log_of(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let log = oracle.now.log(server);
    let last = oracle.now.last_position(server);
    let first_index_matches = log.is_some_and(|log| log.first_index() == claim.index("first"));
    let last_index_matches = last.index == claim.index("last");
    let last_term_matches = last.term == claim.term("term");
    vec![first_index_matches, last_index_matches, last_term_matches]
}

/// "no entries"
fn log_empty(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let last = oracle.now.last_position(server);
    let has_no_entries = oracle.now.payload(server, last.index).is_none();
    vec![has_no_entries]
}

/// "for itself"
fn voted_for_itself(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_candidate = oracle.now.is_candidate(server);
    let is_voter = oracle.now.is_voter(server);
    vec![is_candidate, is_voter]
}

/// "does not count: it is not a voter"
fn own_vote_does_not_count(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_candidate = oracle.now.is_candidate(server);
    let is_not_voter = !oracle.now.is_voter(server);
    vec![is_candidate, is_not_voter]
}

/// "It is a learner: a member that receives the log but is not a voter."
fn is_learner(oracle: &Oracle, claim: &Claim) -> Conditions {
    let lists_as_learner = |id| oracle.now.members(id).learners().contains(&claim.server());
    vec![oracle.now.any(lists_as_learner)]
}

/// "The cluster’s current configuration does not include it."
///
/// The *reference server*, normally the leader, has the configuration that stands for the whole cluster.
fn is_outsider(oracle: &Oracle, claim: &Claim) -> Conditions {
    let members = oracle.now.members(oracle.now.reference_server());
    let is_not_member = !members.contains(claim.server());
    vec![is_not_member]
}

/// "… Its own log does not reflect this."
fn not_in_own_log(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_other_configuration =
        oracle.now.members(claim.server()) != oracle.now.members(oracle.now.reference_server());
    vec![has_other_configuration]
}

/// "its leadership, with nextIndex and matchIndex"
fn leadership(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.leads(claim.server())]
}

/// "on disk"
fn durable(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_on_disk = oracle.now.stores(server, claim.subject.entry);
    let is_up = !oracle.now.is_down(server);
    vec![is_on_disk, is_up]
}

/// "on disk; the server is down"
fn durable_and_down(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_on_disk = oracle.now.stores(server, claim.subject.entry);
    let is_down = oracle.now.is_down(server);
    vec![is_on_disk, is_down]
}

/// "in memory, not on disk yet"
fn volatile(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let entry = claim.subject.entry;
    let is_in_memory = oracle.now.has_entry(server, entry) || oracle.now.has_compacted(server, entry.index);
    let is_not_on_disk = !oracle.now.stores(server, entry);
    vec![is_in_memory, is_not_on_disk]
}

/// "missing"
fn missing(oracle: &Oracle, claim: &Claim) -> Conditions {
    let log_ends_before_entry = oracle.now.last_position(claim.server()).index < claim.subject.entry.index;
    vec![log_ends_before_entry]
}

/// "included in the snapshot"
fn compacted(oracle: &Oracle, claim: &Claim) -> Conditions {
    let entry = claim.subject.entry;
    let is_in_snapshot = oracle.now.has_compacted(claim.server(), entry.index) && oracle.now.is_entry_committed(entry);
    vec![is_in_snapshot]
}

/// "a different entry, from term {term}"
fn other_entry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let entry = claim.subject.entry;
    let other = Position {
        term: claim.term("term"),
        ..entry
    };
    let is_different_entry = other != entry;
    let has_other_entry = oracle.now.has_entry(server, other) || oracle.now.stores(server, other);
    vec![is_different_entry, has_other_entry]
}

/// "Committed: stored on {servers} of {voters} voters."
fn stored_on_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    let entry = claim.subject.entry;
    let reference = oracle.now.reference_server();
    let stores_entry = |id| oracle.now.stores(id, entry);
    let is_committed = oracle.now.is_entry_committed(entry);
    let copy_count_matches = oracle.now.count_voters_where(reference, stores_entry) == claim.number("servers");
    let voter_count_matches = oracle.now.voter_count(reference) == claim.number("voters");
    vec![is_committed, copy_count_matches, voter_count_matches]
}

/// "Committed: stored on a majority of the old voters and a majority of the new ones."
fn stored_on_old_and_new(oracle: &Oracle, claim: &Claim) -> Conditions {
    let entry = claim.subject.entry;
    let members = oracle.now.members(oracle.now.reference_server());
    let is_on_majority_of = |voters: &[NodeId]| {
        let copies = voters.iter().filter(|&&id| oracle.now.stores(id, entry)).count();
        2 * copies > voters.len()
    };
    let is_committed = oracle.now.is_entry_committed(entry);
    let is_on_both_majorities = is_on_majority_of(members.outgoing()) && is_on_majority_of(members.voters());
    vec![is_committed, is_on_both_majorities]
}

/// "Committed earlier, when a majority had it on disk."
fn committed_before(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_entry_committed(claim.subject.entry)]
}

/// "Not committed: stored on {servers} voters; {needed} are needed."
fn stored_on_too_few(oracle: &Oracle, claim: &Claim) -> Conditions {
    let entry = claim.subject.entry;
    let lacks_copies_to_commit =
        !oracle.now.is_entry_committed(entry) && claim.number("servers") < claim.number("needed");
    let tally_matches =
        oracle.now.tally(oracle.now.leader(), |id| oracle.now.stores(id, entry)) == [claim.count("servers", "needed")];
    vec![lacks_copies_to_commit, tally_matches]
}

/// "Not committed: it must be stored on a majority of the old voters and a majority of the new ones."
fn lacks_both_majorities(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_joint = oracle.now.is_joint(oracle.now.leader());
    let lacks_quorum = !is_stored_on_quorum(oracle, claim);
    vec![is_joint, lacks_quorum]
}

/// "Stored on a majority but not committed: it is from an earlier term, so it can only be committed along with an entry
/// from term {term} (§5.4.2)."
fn of_earlier_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let entry = claim.subject.entry;
    let term = claim.term("term");
    let is_uncommitted = !oracle.now.is_entry_committed(entry);
    let is_on_quorum = is_stored_on_quorum(oracle, claim);
    let is_from_earlier_term = entry.term < term;
    let leader_term_matches = oracle.now.term(oracle.now.leader()) == term;
    vec![is_uncommitted, is_on_quorum, is_from_earlier_term, leader_term_matches]
}

/// "Stored on a majority, but the leader has not received enough acknowledgments."
fn not_acknowledged(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_uncommitted = !oracle.now.is_entry_committed(claim.subject.entry);
    let is_on_quorum = is_stored_on_quorum(oracle, claim);
    vec![is_uncommitted, is_on_quorum]
}

/// "Not committed, and there is no leader: it survives if the next leader has it and commits it."
///
/// That the entry is uncommitted is checked only while the cluster is *sound*: no safety rule has been off and no
/// guarantee has been violated.
fn no_leader(oracle: &Oracle, claim: &Claim) -> Conditions {
    let has_no_leader = oracle.now.world.leader().is_none();
    let is_uncommitted_if_sound =
        !oracle.now.world.is_sound() || oracle.now.committed().last_index() < claim.subject.entry.index;
    vec![has_no_leader, is_uncommitted_if_sound]
}

/// "Not committed, and the leader, {leader}, does not have it."
fn leader_lacks(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let is_leader = oracle.now.leads(leader);
    let lacks_entry = !oracle.now.has_entry(leader, claim.subject.entry);
    vec![is_leader, lacks_entry]
}

/// "It can never be committed: it conflicts with entry {index} from term {term}, which is committed."
///
/// Terms never decrease along a log, so an earlier entry with a higher term also rules this entry out.
fn superseded(oracle: &Oracle, claim: &Claim) -> Conditions {
    let rival = Position {
        index: claim.index("index"),
        term: claim.term("term"),
    };
    let entry = claim.subject.entry;
    let takes_same_index = rival.index == entry.index && rival != entry;
    let precedes_with_higher_term = rival.index < entry.index && rival.term > entry.term;
    let is_committed = oracle.now.is_entry_committed(rival);
    let conflicts_with_rival = takes_same_index || precedes_with_higher_term;
    vec![is_committed, conflicts_with_rival]
}

/// "… It duplicates entry {first} because the same request arrived again; the write takes effect at most once (§8)."
fn copy_of(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let entry = claim.subject.entry;
    let first = claim.index("first");
    let original_is_earlier = first < entry.index;
    let has_same_payload = oracle.now.payload(server, first) == oracle.now.payload(server, entry.index);
    vec![original_is_earlier, has_same_payload]
}

/// Whether a quorum of the leader's voters has the selected entry on disk.
fn is_stored_on_quorum(oracle: &Oracle, claim: &Claim) -> bool {
    oracle
        .now
        .is_quorum(oracle.now.leader(), |id| oracle.now.stores(id, claim.subject.entry))
}

//! Checks the page's explanations of appending, rejecting and committing entries against the `Oracle`, an independent
//! replay of the simulation. `oracle.before` and `oracle.now` are the real cluster before and after the step that the
//! text describes.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.
//!
//! The *previous* entry is the one that an `AppendEntries` request names by `prevLogIndex` and `prevLogTerm`.

use raft_core::{Body, Index, NodeId, Payload, Position, Reason};
use raft_sim::EventKind;

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("entries_restart_timer", entries_restart_timer),
    ("follower_lost_entries", follower_lost_entries),
    ("client_wrote", client_wrote),
    ("client_repeated", client_repeated),
    ("request_repeated", request_repeated),
    ("new_leader", new_leader),
    ("previous_matches", previous_matches),
    ("has_previous", has_previous),
    ("from_first_entry", from_first_entry),
    ("conflict", conflict),
    ("never_committed", never_committed),
    ("committed_as_retry", committed_as_retry),
    ("arrived_late", arrived_late),
    ("leader_in_lower_term", leader_in_lower_term),
    ("previous_missing", previous_missing),
    ("log_empty", log_empty),
    ("previous_differs", previous_differs),
    ("follower_differs", follower_differs),
    ("stored_on_majority", stored_on_majority),
    ("stored_on_both_majorities", stored_on_both_majorities),
    ("counts_missing_copy", counts_missing_copy),
    ("replicas", replicas),
    ("of_earlier_term", of_earlier_term),
    ("waits_for_own_term", of_earlier_term),
    ("without_effect", without_effect),
    ("leader_committed", leader_committed),
    ("commit_capped", commit_capped),
    ("leader_commit_reaches", leader_commit_reaches),
];

/// "The message reset its election timer to {ms} ms."
fn entries_restart_timer(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let timeout_ms = oracle.now.world.election_timeout_us(server).map(|us| us / 1_000);
    let has_just_heard_leader = oracle.leader_heard_at.get(&server) == Some(&oracle.now.world.now());
    let timeout_matches = timeout_ms == Some(claim.number("ms"));
    vec![has_just_heard_leader, timeout_matches]
}

/// "{from} acknowledged entry {matched} but no longer has it, so it must have lost the data on its disk. The paper
/// assumes that this never happens. Such a server should rejoin with a new ID, because it could vote twice in one
/// term."
fn follower_lost_entries(oracle: &Oracle, claim: &Claim) -> Conditions {
    let follower = claim.id("from");
    let had_acknowledged_entry = oracle.before.match_index(claim.server(), follower) == Some(claim.index("matched"));
    let disk_was_erased = oracle.erased.contains(&follower);
    vec![had_acknowledged_entry, disk_was_erased]
}

/// "The leader appends the client’s write to its own log as entry {index} and then replicates it."
fn client_wrote(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let index = claim.index("index");
    let is_last_entry = oracle.now.last_position(server).index == index;
    let is_client_write = matches!(oracle.now.payload(server, index), Some(Payload::Command(_)));
    vec![is_last_entry, is_client_write]
}

/// "The client retried its request, so this duplicates entry {first}; the write takes effect at most once."
fn client_repeated(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_duplicate = last_entry_repeats_write(oracle, claim);
    let some_client_retried = oracle.now.calls().any(|call| call.tries > 1);
    vec![is_duplicate, some_client_retried]
}

/// "The same request arrived again, so this duplicates entry {first}; the write takes effect at most once."
fn request_repeated(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![last_entry_repeats_write(oracle, claim)]
}

/// "A new leader starts its term with a no-op. Committing the no-op also commits all earlier entries."
fn new_leader(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let was_not_leader = !oracle.before.leads(server);
    let is_leader = oracle.now.leads(server);
    vec![was_not_leader, is_leader]
}

/// "Its log matches {from}’s up to that point: both have entry {index} from term {term}."
fn previous_matches(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let from = claim.id("from");
    let has_previous = oracle.before.term_at(server, claim.index("index")) == Some(claim.term("term"));
    // A sender that has moved on to another term may have a different log by now.
    let is_current = oracle.sender_and_term() == Some((from, oracle.now.term(from)));
    let sender_matches = oracle.received_from(from);
    let logs_match = has_previous && (!is_current || logs_agree_up_to(oracle, server, from, claim.number("index")));
    vec![sender_matches, logs_match]
}

/// "{from}’s message starts after entry {index} from term {term}, and this server has that entry."
fn has_previous(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("from"));
    let had_previous_entry = oracle.before.term_at(claim.server(), claim.index("index")) == Some(claim.term("term"));
    vec![sender_matches, had_previous_entry]
}

/// "{from} sent its log starting at the first entry, so there is nothing earlier that could differ."
fn from_first_entry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("from"));
    let has_no_previous_entry = oracle.received_previous() == Some(Position::default());
    vec![sender_matches, has_no_previous_entry]
}

/// "The old entries conflicted with {from}’s log: same index, different term."
fn conflict(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("from"));
    let has_deleted_entries = !oracle.deleted_entries(claim.server()).is_empty();
    vec![sender_matches, has_deleted_entries]
}

/// "… They were never committed, so it is safe to delete them."
fn never_committed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let mut deleted = oracle.deleted_entries(claim.server()).into_iter();
    let none_was_committed = deleted.all(|entry| !oracle.before.is_entry_committed(entry));
    vec![none_was_committed]
}

/// "{why} These entries were never committed, but the retry of {writes} was."
fn committed_as_retry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let mut writes = claim.list("writes").iter();
    let each_is_committed = writes.all(|write| oracle.has_committed_retry(claim.server(), write));
    [never_committed(oracle, claim), vec![each_is_committed]].concat()
}

/// "The message was late: {from} has moved on to term {term}."
fn arrived_late(oracle: &Oracle, claim: &Claim) -> Conditions {
    let (from, term) = (claim.id("from"), claim.term("term"));
    let was_sent_earlier = oracle
        .sender_and_term()
        .is_some_and(|(sender, sent_in)| sender == from && sent_in < term);
    let term_matches = oracle.now.term(from).max(oracle.now.saved_state(from).current_term) == term;
    vec![was_sent_earlier, term_matches]
}

/// "{from} sent the message in term {theirs}, but this server had already reached term {mine}."
fn leader_in_lower_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let mine = claim.term("mine");
    let theirs = claim.term("theirs");
    let sender_and_term_match = oracle.sender_and_term() == Some((claim.id("from"), theirs));
    let own_term_matches = oracle.before.term(claim.server()) == mine;
    let their_term_is_lower = theirs < mine;
    vec![sender_and_term_match, own_term_matches, their_term_is_lower]
}

/// "The leader’s message starts after entry {previous_index}, but the follower’s log ends with entry {last}."
fn previous_missing(oracle: &Oracle, claim: &Claim) -> Conditions {
    let last = claim.index("last");
    let previous_index = claim.index("previous_index");
    let previous_index_matches = oracle
        .received_previous()
        .is_some_and(|entry| entry.index == previous_index);
    let last_index_matches = oracle.before.last_position(claim.server()).index == last;
    let log_was_too_short = last < previous_index;
    vec![previous_index_matches, last_index_matches, log_was_too_short]
}

/// "The leader’s message starts after entry {previous_index}, but the follower’s log is empty."
fn log_empty(oracle: &Oracle, claim: &Claim) -> Conditions {
    let previous_index_matches = oracle
        .received_previous()
        .is_some_and(|entry| entry.index == claim.index("previous_index"));
    let had_no_entries = oracle.before.last_position(claim.server()).index == Index(0);
    vec![previous_index_matches, had_no_entries]
}

/// "The leader’s message starts after entry {previous_index} from term {previous_term}, but the follower’s entry
/// {previous_index} is from term {mine}."
fn previous_differs(oracle: &Oracle, claim: &Claim) -> Conditions {
    let mine = claim.term("mine");
    let index = claim.index("previous_index");
    let term = claim.term("previous_term");
    let previous_entry_matches = oracle.received_previous() == Some(Position { index, term });
    let own_entry_term_matches = oracle.before.term_at(claim.server(), index) == Some(mine);
    let terms_differ = term != mine;
    vec![previous_entry_matches, own_entry_term_matches, terms_differ]
}

/// "The consistency check failed, so the leader looks for the last entry it has in common with {to}."
fn follower_differs(oracle: &Oracle, claim: &Claim) -> Conditions {
    let sender_matches = oracle.received_from(claim.id("to"));
    let received_rejection = matches!(oracle.received_body(), Some(Body::AppendEntriesRejected { .. }));
    vec![sender_matches, received_rejection]
}

/// "Entry {index}, from its current term, is stored on {servers}: {count} of {of} voters, which is a majority."
fn stored_on_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let index = claim.index("index");
    let members = oracle.now.members(server);
    let needed_only_one_majority = !oracle.before.is_joint(server) || has_switched_before_commit(oracle, index);
    let named_majority_stores_it = is_storing_majority(oracle, claim, &claim.ids("servers"), members.voters());
    let counts_match = claim.number("count") == claim.ids("servers").len() as u64
        && claim.number("of") == oracle.now.voter_count(server);
    let is_from_current_term = oracle.now.term_at(server, index) == Some(oracle.now.term(server));
    vec![
        needed_only_one_majority,
        named_majority_stores_it,
        counts_match,
        is_from_current_term,
    ]
}

/// "Entry {index} is stored on a majority of the {of_old} old voters ({old}) and a majority of the {of_new} new voters
/// ({new})."
fn stored_on_both_majorities(oracle: &Oracle, claim: &Claim) -> Conditions {
    let members = oracle.before.members(claim.server());
    let old_majority_stores_it = is_storing_majority(oracle, claim, &claim.ids("old"), members.outgoing());
    let new_majority_stores_it = is_storing_majority(oracle, claim, &claim.ids("new"), members.voters());
    let voter_counts_match = claim.number("of_old") == members.outgoing().len() as u64
        && claim.number("of_new") == members.voters().len() as u64;
    vec![old_majority_stores_it, new_majority_stores_it, voter_counts_match]
}

/// "It counts {servers}, but entry {index} is not on disk there."
fn counts_missing_copy(oracle: &Oracle, claim: &Claim) -> Conditions {
    let lacks_copy = |id| !oracle.now.has_copy(id, claim.server(), claim.index("index"));
    vec![claim.ids("servers").into_iter().all(lacks_copy)]
}

/// "It counts {count} replicas and needs {needed}."
///
/// The configuration can change within the step, so `needed` may refer to the voters before or after it.
fn replicas(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let needed = claim.number("needed");
    let was_not_joint = !oracle.before.is_joint(server);
    let needed_is_quorum = [&oracle.before, &oracle.now]
        .iter()
        .any(|cluster| cluster.tally(server, |_| true)[0].needed == needed);
    let has_enough_replicas = claim.number("count") >= needed;
    vec![was_not_joint, needed_is_quorum, has_enough_replicas]
}

/// "The entry is stored on a majority but is from term {entry_term}, so this leader can only commit it along with an
/// entry from its current term, {current_term}."
fn of_earlier_term(oracle: &Oracle, claim: &Claim) -> Conditions {
    let current_term = claim.term("current_term");
    let current_term_matches = oracle.now.term(claim.server()) == current_term;
    let is_from_earlier_term = claim.term("entry_term") < current_term;
    vec![current_term_matches, is_from_earlier_term]
}

/// "This entry duplicates entry {first}, so applying it changes nothing."
fn without_effect(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let first = claim.index("first");
    let applied = oracle.now.commit_index(server);
    let payload = |index| oracle.now.payload(server, index);
    let original_is_earlier = first < applied;
    let has_same_payload = payload(first) == payload(applied);
    vec![original_is_earlier, has_same_payload]
}

/// "{from} told it that all entries up to {index} are committed."
fn leader_committed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let was_told = leader_commit(oracle, claim) == Some(claim.index("index"));
    let commit_index_matches = oracle.now.commit_index(claim.server()) == claim.index("index");
    vec![was_told, commit_index_matches]
}

/// "{from}’s commit index is {commit}, but its message shows only that the logs match up to entry {index}."
fn commit_capped(oracle: &Oracle, claim: &Claim) -> Conditions {
    let was_told = leader_commit(oracle, claim) == Some(claim.index("commit"));
    let last_sent = oracle.received_entries().pop().or(oracle.received_previous());
    let ends_there = last_sent.is_some_and(|entry| entry.index == claim.index("index"));
    vec![was_told, ends_there]
}

/// "{from}’s commit index is at least {index}."
fn leader_commit_reaches(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![leader_commit(oracle, claim) >= Some(claim.index("index"))]
}

/// The commit index in the message that has just arrived from {from}.
fn leader_commit(oracle: &Oracle, claim: &Claim) -> Option<Index> {
    match oracle.received_body()? {
        Body::AppendEntries(request) if oracle.received_from(claim.id("from")) => Some(request.commit),
        _ => None,
    }
}

/// Whether two servers have the same payload at each index up to `last` that is in both logs.
fn logs_agree_up_to(oracle: &Oracle, one: NodeId, other: NodeId, last: u64) -> bool {
    (1..=last)
        .map(Index)
        .filter_map(|index| oracle.now.payload(one, index).zip(oracle.now.payload(other, index)))
        .all(|(mine, theirs)| mine == theirs)
}

/// Whether the `named` servers are a majority of `voters`, and each has the claimed entry on disk.
fn is_storing_majority(oracle: &Oracle, claim: &Claim, named: &[NodeId], voters: &[NodeId]) -> bool {
    2 * named.len() > voters.len()
        && named
            .iter()
            .all(|id| voters.contains(id) && oracle.now.has_copy(*id, claim.server(), claim.index("index")))
}

/// Whether, within the last step, a new configuration took effect and then the entry at `committed` was committed.
fn has_switched_before_commit(oracle: &Oracle, committed: Index) -> bool {
    oracle
        .step
        .iter()
        .map(|event| &event.kind)
        .skip_while(|kind| !matches!(kind, EventKind::Because(Reason::ConfigurationInForce { .. })))
        .any(|kind| matches!(kind, EventKind::Because(Reason::MajorityMatched { index, .. }) if *index == committed))
}

/// Whether the server's last entry duplicates the earlier entry at the claimed index `first`.
fn last_entry_repeats_write(oracle: &Oracle, claim: &Claim) -> bool {
    let server = claim.server();
    let first = claim.index("first");
    let last = oracle.now.last_position(server).index;
    first < last && oracle.now.payload(server, first) == oracle.now.payload(server, last)
}

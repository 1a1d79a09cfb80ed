//! Checks the headline, which sums up the cluster's current state, against the `Oracle`, an independent replay of the
//! simulation. `oracle.now` is the real cluster.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}.
//!
//! A write is identified by its label, such as `x=1`. A *stranded* leader cannot exchange messages with a majority.

use raft_core::{Index, ProgressState};

use super::{Claim, Conditions, Oracle, Table};

pub(super) const HEADLINE: Table = &[
    // Elections and normal operation.
    ("nobody_leads", nobody_leads),
    ("no_heartbeats", no_heartbeats),
    ("one_candidate", one_candidate),
    ("successor", successor),
    ("saving_vote", saving_vote),
    ("candidates", candidates),
    ("pre_candidates", pre_candidates),
    ("refused", refused),
    ("has_won", has_won),
    ("keeps_leading", keeps_leading),
    ("leads_voters", leads_voters),
    ("changing_members", changing_members),
    ("joint", joint),
    ("transferring", transferring),
    ("sending_snapshot", sending_snapshot),
    ("has_snapshot", has_snapshot),
    ("keeps_entries", keeps_entries),
    ("reading", reading),
    ("has_read", has_read),
    ("stale_read", stale_read),
    ("overlapping_read", overlapping_read),
    // Missing servers.
    ("down", down),
    ("majority_without", majority_without),
    ("majority_left", majority_left),
    ("disks_stalled", disks_stalled),
    ("cannot_save_votes", cannot_save_votes),
    ("all_down", all_down),
    ("disks_remain", disks_remain),
    ("too_few", too_few),
    ("bring_one_back", bring_one_back),
    ("no_side", no_side),
    ("heal_to_go_on", heal_to_go_on),
    // A leader in trouble.
    ("cut_off", cut_off),
    ("cut_off_in_joint", cut_off_in_joint),
    ("cannot_commit", cannot_commit),
    ("deaf", deaf),
    ("still_heard", still_heard),
    ("paused", paused),
    ("outdated", outdated),
    ("will_step_down", will_step_down),
    ("split", split),
    ("has_not_heard", has_not_heard),
    // Writes.
    ("sent", sent),
    ("on_its_way", on_its_way),
    ("resent", resent),
    ("saving", saving),
    ("copies", copies),
    ("copying", copying),
    ("copying_again", copying_again),
    ("on_a_majority", on_a_majority),
    ("in_every_log", in_every_log),
    ("in_no_log", in_no_log),
    ("not_logged", not_logged),
    ("stuck", stuck),
    ("unconfirmed", unconfirmed),
    ("doubled", doubled),
    ("logged_again", logged_again),
    ("applied_once", applied_once),
    ("committed_on_retry", committed_on_retry),
    ("committed_elsewhere", committed_on_retry),
    ("violated", violated),
];

/// The headline texts that have no check. `news` only quotes a line from the list of events, which is checked there.
pub(super) const UNCHECKED: &[&str] = &[
    "news",
    // Only scripts lead to these. `authoring/stories.rs` tests them.
    "gave_up",
    "not_running",
    "majority_without_stopped",
    "none_running",
];

/// "No server leads yet, so each one waits for its timer."
fn nobody_leads(oracle: &Oracle, _: &Claim) -> Conditions {
    let has_no_leader = oracle.now.all(|id| !oracle.now.leads(id));
    let no_candidate_can_win = oracle.now.viable_candidates().is_empty();
    vec![has_no_leader, no_candidate_can_win]
}

/// "No leader sends heartbeats, so the timers are running out."
fn no_heartbeats(oracle: &Oracle, _: &Claim) -> Conditions {
    let has_no_leader = oracle.now.all(|id| !oracle.now.leads(id));
    let majority_is_possible = oracle.now.has_majority();
    vec![has_no_leader, majority_is_possible]
}

/// "{server} timed out and asks the others for their votes."
///
/// A candidate is *viable* if it is running and can still win.
fn one_candidate(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let is_only_viable_candidate = oracle.now.viable_candidates() == [server];
    let is_not_successor = !oracle.now.takes_over(server);
    vec![is_only_viable_candidate, is_not_successor]
}

/// "{server} was told to take over and asks the others for their votes."
fn successor(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let campaigns_alone_as_successor = oracle.now.viable_candidates() == [server] && oracle.now.takes_over(server);
    vec![campaigns_alone_as_successor]
}

/// "{server} cannot win until its own vote is on its disk."
fn saving_vote(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let is_candidate = oracle.now.is_candidate(server);
    let own_vote_is_unsaved = oracle.now.vote(server, server).is_none();
    vec![is_candidate, own_vote_is_unsaved]
}

/// "{servers} are candidates, and each needs a majority."
fn candidates(oracle: &Oracle, claim: &Claim) -> Conditions {
    let names_viable_candidates = oracle.now.viable_candidates() == claim.ids("servers");
    vec![names_viable_candidates]
}

/// "{servers} timed out and ask for pre-votes before starting an election."
fn pre_candidates(oracle: &Oracle, claim: &Claim) -> Conditions {
    let cluster = &oracle.now;
    let is_viable_pre_candidate = |id| cluster.is_running(id) && cluster.is_pre_candidate(id) && cluster.can_win(id);
    let names_viable_pre_candidates = cluster.servers_where(is_viable_pre_candidate) == claim.ids("servers");
    vec![names_viable_pre_candidates]
}

/// "{servers} cannot win this time: too many voters have refused."
fn refused(oracle: &Oracle, claim: &Claim) -> Conditions {
    let none_can_win = claim.ids("servers").into_iter().all(|id| !oracle.now.can_win(id));
    vec![none_can_win]
}

/// "{leader} is the leader, with a majority of the votes."
fn has_won(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let is_only_leader = oracle.now.servers_where(|id| oracle.now.leads(id)) == [leader];
    let leader_can_commit = oracle.now.can_commit(leader);
    vec![is_only_leader, leader_can_commit]
}

/// "{leader} leads, and the others copy its log."
fn keeps_leading(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let is_connected_member = |id| oracle.now.are_connected(leader, id) && oracle.now.members(leader).contains(id);
    let is_leader = oracle.now.leads(leader);
    let all_are_connected_members = oracle.now.all(is_connected_member);
    vec![is_leader, all_are_connected_members]
}

/// "{leader} leads a cluster of {voters} voters."
fn leads_voters(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let leader_can_commit = oracle.now.can_commit(leader);
    let voter_count_matches = oracle.now.voter_count(leader) == claim.number("voters");
    vec![leader_can_commit, voter_count_matches]
}

/// "{leader} has logged a membership change and has yet to commit it."
fn changing_members(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let mut pending = oracle.now.commit_index(leader).0 + 1..=oracle.now.last_position(leader).index.0;
    let is_leader = oracle.now.leads(leader);
    let has_uncommitted_change = pending.any(|index| oracle.now.is_member_change(leader, Index(index)));
    vec![is_leader, has_uncommitted_change]
}

/// "{leader} is changing the members and needs a majority of both old and new voters."
fn joint(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let is_leader = oracle.now.leads(leader);
    let is_joint = oracle.now.is_joint(leader);
    vec![is_leader, is_joint]
}

/// "{leader} is transferring leadership to {to}."
fn transferring(oracle: &Oracle, claim: &Claim) -> Conditions {
    let successor_matches = oracle.now.successor(claim.leader()) == Some(claim.id("to"));
    vec![successor_matches]
}

/// "{leader} sends {to} a snapshot in place of compacted entries."
fn sending_snapshot(oracle: &Oracle, claim: &Claim) -> Conditions {
    let progress = oracle
        .now
        .leadership(claim.leader())
        .and_then(|leader| leader.progress.get(claim.id("to")));
    let is_sending_snapshot = progress.is_some_and(|progress| matches!(progress.state, ProgressState::Snapshot { .. }));
    vec![is_sending_snapshot]
}

/// "{server} has a snapshot of its state up to entry {index}."
fn has_snapshot(oracle: &Oracle, claim: &Claim) -> Conditions {
    let snapshot_index_matches = oracle.now.snapshot_index(claim.id("server")) == claim.index("index");
    vec![snapshot_index_matches]
}

/// "Despite its snapshot, {server} keeps recent entries for servers that fall behind."
///
/// The *reference server*, normally the leader, has the configuration that stands for the whole cluster.
fn keeps_entries(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.id("server");
    let log_overlaps_snapshot = oracle.now.payload(server, oracle.now.snapshot_index(server)).is_some();
    let is_voter = oracle.now.members(oracle.now.reference_server()).is_voter(server);
    vec![log_overlaps_snapshot, is_voter]
}

/// "A read of {key} is waiting for its answer."
fn reading(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.is_reading_key(claim.word("key"))]
}

/// "The last read of {key} was answered. Reads add nothing to the log."
fn has_read(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.has_read_key(claim.word("key"))]
}

/// "The local read of {key} was stale: its server was behind."
fn stale_read(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.has_read_stale(claim.word("key"))]
}

/// "The read overlapped {write}, so it was allowed to miss that write."
fn overlapping_read(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.has_read_during(claim.word("write"))]
}

/// "{servers} are down."
fn down(oracle: &Oracle, claim: &Claim) -> Conditions {
    let names_crashed_servers = oracle.now.servers_where(|id| oracle.now.is_down(id)) == claim.ids("servers");
    vec![names_crashed_servers]
}

/// "{servers} are down, but {leader} has a majority: {reached} of {voters}."
fn majority_without(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let is_missing = |id| oracle.now.members(leader).is_voter(id) && !oracle.now.are_connected(leader, id);
    let names_crashed_servers = oracle.now.servers_where(|id| oracle.now.is_down(id)) == claim.ids("servers");
    let names_unreachable_voters = oracle.now.servers_where(is_missing) == claim.ids("servers");
    let leader_can_commit = oracle.now.can_commit(leader);
    let counts_match = reaches_claimed_voters(oracle, claim);
    vec![
        names_crashed_servers,
        names_unreachable_voters,
        leader_can_commit,
        counts_match,
    ]
}

/// "{leader} is not in touch with all voters, but has a majority: {reached} of {voters}."
fn majority_left(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader_can_commit = oracle.now.can_commit(claim.leader());
    let counts_match = reaches_claimed_voters(oracle, claim);
    let some_voter_is_missing = claim.number("reached") < claim.number("voters");
    vec![leader_can_commit, counts_match, some_voter_is_missing]
}

/// "{leader} cannot commit new writes while a disk that it needs is stalled."
fn disks_stalled(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let cluster = &oracle.now;
    let can_store = |id| cluster.are_connected(leader, id) && !cluster.is_stalled(id);
    let reaches_majority = cluster.can_commit(leader);
    let too_few_disks_work = !cluster.is_quorum(leader, can_store);
    vec![reaches_majority, too_few_disks_work]
}

/// "{servers} cannot save a new vote: their disks are stalled."
fn cannot_save_votes(oracle: &Oracle, claim: &Claim) -> Conditions {
    let all_are_stalled = claim.ids("servers").into_iter().all(|id| oracle.now.is_stalled(id));
    vec![all_are_stalled]
}

/// "Every server is down."
fn all_down(oracle: &Oracle, _: &Claim) -> Conditions {
    let all_are_down = oracle.now.all(|id| oracle.now.is_down(id));
    vec![all_are_down]
}

/// "Only their disks are left. Restart a majority of the voters."
fn disks_remain(oracle: &Oracle, _: &Claim) -> Conditions {
    let all_are_down = oracle.now.all(|id| oracle.now.is_down(id));
    vec![all_are_down]
}

/// "Too few voters are running to form a majority."
fn too_few(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![!oracle.now.are_enough_running()]
}

/// "No new write can be committed until more are back."
fn bring_one_back(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![!oracle.now.are_enough_running()]
}

/// "No server can gather a majority."
fn no_side(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![!oracle.now.has_majority()]
}

/// "No new write can be committed until a majority is connected."
fn heal_to_go_on(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![!oracle.now.has_majority()]
}

/// "{leader}’s side is cut off: {reached} of {voters} voters."
fn cut_off(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leads_without_majority = oracle.now.is_stranded(claim.leader());
    let counts_match = reaches_claimed_voters(oracle, claim);
    vec![leads_without_majority, counts_match]
}

/// "{leader} needs two majorities, old and new, but too few voters can reply."
fn cut_off_in_joint(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let leads_without_majority = oracle.now.is_stranded(leader);
    let is_joint = oracle.now.is_joint(leader);
    vec![leads_without_majority, is_joint]
}

/// "{leader} accepts writes but cannot commit them."
fn cannot_commit(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let leads_without_majority = oracle.now.is_stranded(leader);
    let is_running = oracle.now.is_running(leader);
    let is_not_transferring = oracle.now.successor(leader).is_none();
    vec![leads_without_majority, is_running, is_not_transferring]
}

/// "{leader} leads, but too few replies can reach it."
fn deaf(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let leads_without_majority = oracle.now.is_stranded(leader);
    let majority_hears_it = oracle.now.is_heard(leader);
    vec![leads_without_majority, majority_hears_it]
}

/// "Its heartbeats still arrive and reset its followers’ timers."
fn still_heard(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![oracle.now.is_heard(oracle.now.leader())]
}

/// "{leader} was paused as leader and sends no heartbeats."
fn paused(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let is_paused_leader = oracle.now.leads(leader) && !oracle.now.is_running(leader);
    vec![is_paused_leader]
}

/// "{leader} still acts as leader, but a newer term has begun."
fn outdated(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_outdated(claim.leader())]
}

/// "{old} will step down when it learns of the newer term."
fn will_step_down(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_outdated(claim.id("old"))]
}

/// "{new} leads, but {old} is cut off and unaware."
fn split(oracle: &Oracle, claim: &Claim) -> Conditions {
    let old = claim.id("old");
    let leader_can_commit = oracle.now.can_commit(claim.id("new"));
    let old_is_outdated_and_cut_off = oracle.now.is_outdated(old) && oracle.now.is_stranded(old);
    vec![leader_can_commit, old_is_outdated_and_cut_off]
}

/// "{new} leads, but {old} has not heard yet."
fn has_not_heard(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader_can_commit = oracle.now.can_commit(claim.id("new"));
    let old_is_outdated = oracle.now.is_outdated(claim.id("old"));
    vec![leader_can_commit, old_is_outdated]
}

/// "A client sends {write} to {server}."
fn sent(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_sent(claim.write(), claim.id("server"))]
}

/// "{write} is on its way to {server}."
fn on_its_way(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.now.is_sent(claim.write(), claim.id("server"))]
}

/// "The client tries again and sends {write} to {server}."
fn resent(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let is_in_flight = oracle.now.is_sent(write, claim.id("server"));
    let was_retried = oracle.servers_asked(write).len() > 1;
    vec![is_in_flight, was_retried]
}

/// "{leader} is the only member and saves {write} to its disk."
fn saving(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let write = claim.write();
    let is_only_member = oracle.now.members(leader).members().eq([leader]);
    let is_logged_but_unconfirmed = oracle.now.has_logged(leader, write) && oracle.now.is_pending(write);
    vec![is_only_member, is_logged_but_unconfirmed]
}

/// "{leader} replicates {write} to the others."
fn copies(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let write = claim.write();
    let leader_can_commit = oracle.now.can_commit(leader);
    let is_in_log = oracle.now.has_logged(leader, write);
    let is_unconfirmed = oracle.now.is_pending(write);
    vec![leader_can_commit, is_in_log, is_unconfirmed]
}

/// "A client writes {write}, which {leader} must copy to the others."
fn copying(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let write = claim.write();
    let leader_can_commit = oracle.now.can_commit(leader);
    let is_logged_or_in_flight = oracle.now.has_logged(leader, write) || oracle.now.is_sent(write, leader);
    let is_unconfirmed = oracle.now.is_pending(write);
    let is_first_attempt = oracle.servers_asked(write).len() == 1;
    vec![
        leader_can_commit,
        is_logged_or_in_flight,
        is_unconfirmed,
        is_first_attempt,
    ]
}

/// "The client retries {write}, and {leader} must copy it to the others."
fn copying_again(oracle: &Oracle, claim: &Claim) -> Conditions {
    let leader = claim.leader();
    let write = claim.write();
    let leader_can_commit = oracle.now.can_commit(leader);
    let is_in_log = oracle.now.has_logged(leader, write);
    let is_unconfirmed = oracle.now.is_pending(write);
    let was_retried = oracle.servers_asked(write).len() > 1;
    vec![leader_can_commit, is_in_log, is_unconfirmed, was_retried]
}

/// "A majority has stored {write}, so it is committed."
fn on_a_majority(oracle: &Oracle, claim: &Claim) -> Conditions {
    let is_committed = oracle.now.commit_of(claim.write()).is_some();
    vec![is_committed]
}

/// "Every log has {write}, and {leader}’s heartbeats keep it in charge."
fn in_every_log(oracle: &Oracle, claim: &Claim) -> Conditions {
    let all_logs_have_it = oracle.now.all(|id| oracle.now.has_logged(id, claim.write()));
    let leader_can_commit = oracle.now.can_commit(claim.leader());
    vec![all_logs_have_it, leader_can_commit]
}

/// "No log has {write}, so its client keeps trying."
fn in_no_log(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let no_log_has_it = oracle.now.copy_count(write) == 0;
    let is_unconfirmed = oracle.now.is_pending(write);
    vec![no_log_has_it, is_unconfirmed]
}

/// "No log has {write}."
fn not_logged(oracle: &Oracle, claim: &Claim) -> Conditions {
    let no_log_has_it = oracle.now.copy_count(claim.write()) == 0;
    vec![no_log_has_it]
}

/// "{write} is stuck in {copies} logs: too few replies reach {leader}."
fn stuck(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let is_unconfirmed = oracle.now.is_pending(write);
    let copy_count_matches = oracle.now.copy_count(write) == claim.number("copies");
    let leads_without_majority = oracle.now.is_stranded(claim.leader());
    vec![is_unconfirmed, copy_count_matches, leads_without_majority]
}

/// "{write} is in {copies} logs, but no live server has committed it."
fn unconfirmed(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let is_unconfirmed = oracle.now.is_pending(write);
    let copy_count_matches = oracle.now.copy_count(write) == claim.number("copies");
    vec![is_unconfirmed, copy_count_matches]
}

/// "{write} is unconfirmed, and its client has resent it. {server} has logged it more than once."
fn doubled(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let is_unconfirmed_retry = oracle.now.is_pending(write) && oracle.servers_asked(write).len() > 1;
    let is_logged_again = oracle.has_appended_again(claim.id("server"), write);
    vec![is_unconfirmed_retry, is_logged_again]
}

/// "{write} is unconfirmed, and {server} has logged it again."
fn logged_again(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let is_unconfirmed = oracle.now.is_pending(write);
    let is_logged_again = oracle.has_appended_again(claim.id("server"), write);
    vec![is_unconfirmed, is_logged_again]
}

/// "A repeated request put {write} in {server}’s log again, but it takes effect only once."
fn applied_once(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let is_committed = oracle.now.commit_of(write).is_some();
    let is_logged_again = oracle.now.entries_of_write(claim.id("server"), write).len() > 1;
    vec![is_committed, is_logged_again]
}

/// "A guarantee has been violated: {guarantee}."
fn violated(oracle: &Oracle, _: &Claim) -> Conditions {
    let properties = oracle.now.world.properties();
    let has_violation = properties.is_some_and(|all| all.violations().next().is_some());
    vec![has_violation]
}

/// Whether the leader can exchange messages with exactly "{reached} of {voters}" voters.
fn reaches_claimed_voters(oracle: &Oracle, claim: &Claim) -> bool {
    let leader = claim.leader();
    oracle.now.reached_voters(leader) == claim.number("reached")
        && oracle.now.voter_count(leader) == claim.number("voters")
}

/// "Writing {write} at {server} failed, but the client’s retry succeeded." or "Writing {write} at {server} failed, but
/// a retry succeeded."
///
/// The write went to the named server first, was sent again, and was appended by another leader.
fn committed_on_retry(oracle: &Oracle, claim: &Claim) -> Conditions {
    let write = claim.write();
    let server = claim.id("server");
    let was_first_of_several = matches!(oracle.servers_asked(write)[..], [first, _, ..] if first == server);
    let committed = oracle.now.commit_of(write);
    let is_from_other_leader = committed.is_some_and(|entry| !oracle.has_won(server, entry.term));
    vec![was_first_of_several, is_from_other_leader]
}

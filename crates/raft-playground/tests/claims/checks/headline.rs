//! Checks for the headline, the sentences that sum up the cluster's current state.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.now` is the real cluster. `claim` has the text's arguments.

use raft_core::{Index, ProgressState};

use super::{Claim, Oracle, Table};

pub(super) const HEADLINE: Table = &[
    ("nobody_leads", |oracle, _| {
        vec![
            oracle.now.all(|id| !oracle.now.leads(id)),
            oracle.now.viable_candidates().is_empty(),
        ]
    }),
    ("no_heartbeats", |oracle, _| {
        vec![oracle.now.all(|id| !oracle.now.leads(id)), oracle.now.has_majority()]
    }),
    ("one_candidate", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.now.viable_candidates() == [server],
            !oracle.now.takes_over(server),
        ]
    }),
    ("successor", |oracle, claim| {
        let server = claim.id("server");
        vec![oracle.now.viable_candidates() == [server] && oracle.now.takes_over(server)]
    }),
    ("saving_vote", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.now.is_candidate(server),
            oracle.now.vote(server, server).is_none(),
        ]
    }),
    ("candidates", |oracle, claim| {
        vec![oracle.now.viable_candidates() == claim.ids("servers")]
    }),
    ("pre_candidates", |oracle, claim| {
        let cluster = &oracle.now;
        let is_viable_pre_candidate =
            |id| cluster.is_running(id) && cluster.is_pre_candidate(id) && cluster.can_win(id);
        vec![cluster.servers_where(is_viable_pre_candidate) == claim.ids("servers")]
    }),
    ("refused", |oracle, claim| {
        vec![claim.ids("servers").into_iter().all(|id| !oracle.now.can_win(id))]
    }),
    ("has_won", |oracle, claim| {
        let leader = claim.leader();
        vec![
            oracle.now.servers_where(|id| oracle.now.leads(id)) == [leader],
            oracle.now.can_commit(leader),
        ]
    }),
    ("keeps_leading", |oracle, claim| {
        let leader = claim.leader();
        let is_connected_member = |id| oracle.now.are_connected(leader, id) && oracle.now.members(leader).contains(id);
        vec![oracle.now.leads(leader), oracle.now.all(is_connected_member)]
    }),
    ("leads_voters", |oracle, claim| {
        let leader = claim.leader();
        vec![
            oracle.now.can_commit(leader),
            oracle.now.voter_count(leader) == claim.number("voters"),
        ]
    }),
    ("changing_members", |oracle, claim| {
        let leader = claim.leader();
        let mut pending = oracle.now.commit_index(leader).0 + 1..=oracle.now.last_position(leader).index.0;
        vec![
            oracle.now.leads(leader),
            pending.any(|index| oracle.now.is_member_change(leader, Index(index))),
        ]
    }),
    ("joint", |oracle, claim| {
        let leader = claim.leader();
        vec![oracle.now.leads(leader), oracle.now.is_joint(leader)]
    }),
    ("transferring", |oracle, claim| {
        vec![oracle.now.successor(claim.leader()) == Some(claim.id("to"))]
    }),
    ("sending_snapshot", |oracle, claim| {
        let progress = oracle
            .now
            .leadership(claim.leader())
            .and_then(|leader| leader.progress.get(claim.id("to")));
        vec![progress.is_some_and(|progress| matches!(progress.state, ProgressState::Snapshot { .. }))]
    }),
    ("has_snapshot", |oracle, claim| {
        vec![oracle.now.snapshot_index(claim.id("server")) == claim.index("index")]
    }),
    ("keeps_entries", |oracle, claim| {
        let server = claim.id("server");
        vec![
            oracle.now.payload(server, oracle.now.snapshot_index(server)).is_some(),
            oracle.now.members(oracle.now.reference_server()).is_voter(server),
        ]
    }),
    ("reading", |oracle, claim| {
        vec![oracle.is_reading_key(claim.word("key"))]
    }),
    ("has_read", |oracle, claim| vec![oracle.has_read_key(claim.word("key"))]),
    // Missing servers.
    ("down", |oracle, claim| {
        vec![oracle.now.servers_where(|id| oracle.now.is_down(id)) == claim.ids("servers")]
    }),
    ("majority_without", |oracle, claim| {
        let leader = claim.leader();
        let is_missing = |id| oracle.now.members(leader).is_voter(id) && !oracle.now.are_connected(leader, id);
        vec![
            oracle.now.servers_where(|id| oracle.now.is_down(id)) == claim.ids("servers"),
            oracle.now.servers_where(is_missing) == claim.ids("servers"),
            oracle.now.can_commit(leader),
            reaches_claimed_voters(oracle, claim),
        ]
    }),
    ("majority_left", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.leader()),
            reaches_claimed_voters(oracle, claim),
            claim.number("reached") < claim.number("voters"),
        ]
    }),
    ("disks_stalled", |oracle, claim| {
        let leader = claim.leader();
        let cluster = &oracle.now;
        let can_store = |id| cluster.are_connected(leader, id) && !cluster.is_stalled(id);
        vec![cluster.can_commit(leader), !cluster.is_quorum(leader, can_store)]
    }),
    ("cannot_save_votes", |oracle, claim| {
        vec![claim.ids("servers").into_iter().all(|id| oracle.now.is_stalled(id))]
    }),
    ("all_down", |oracle, _| {
        vec![oracle.now.all(|id| oracle.now.is_down(id))]
    }),
    ("disks_remain", |oracle, _| {
        vec![oracle.now.all(|id| oracle.now.is_down(id))]
    }),
    ("too_few", |oracle, _| vec![!oracle.now.are_enough_running()]),
    ("bring_one_back", |oracle, _| vec![!oracle.now.are_enough_running()]),
    ("no_side", |oracle, _| vec![!oracle.now.has_majority()]),
    ("heal_to_go_on", |oracle, _| vec![!oracle.now.has_majority()]),
    // A leader in trouble.
    ("cut_off", |oracle, claim| {
        vec![
            oracle.now.is_stranded(claim.leader()),
            reaches_claimed_voters(oracle, claim),
        ]
    }),
    ("cut_off_in_joint", |oracle, claim| {
        let leader = claim.leader();
        vec![oracle.now.is_stranded(leader), oracle.now.is_joint(leader)]
    }),
    ("cannot_commit", |oracle, claim| {
        let leader = claim.leader();
        vec![
            oracle.now.is_stranded(leader),
            oracle.now.is_running(leader),
            oracle.now.successor(leader).is_none(),
        ]
    }),
    ("deaf", |oracle, claim| {
        let leader = claim.leader();
        vec![oracle.now.is_stranded(leader), oracle.now.is_heard(leader)]
    }),
    ("still_heard", |oracle, _| {
        vec![oracle.now.is_heard(oracle.now.leader())]
    }),
    ("paused", |oracle, claim| {
        let leader = claim.leader();
        vec![oracle.now.leads(leader) && !oracle.now.is_running(leader)]
    }),
    ("outdated", |oracle, claim| vec![oracle.now.is_outdated(claim.leader())]),
    ("will_step_down", |oracle, claim| {
        vec![oracle.now.is_outdated(claim.id("old"))]
    }),
    ("split", |oracle, claim| {
        let old = claim.id("old");
        vec![
            oracle.now.can_commit(claim.id("new")),
            oracle.now.is_outdated(old) && oracle.now.is_stranded(old),
        ]
    }),
    ("has_not_heard", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.id("new")),
            oracle.now.is_outdated(claim.id("old")),
        ]
    }),
    // Writes.
    ("sent", |oracle, claim| {
        vec![oracle.now.is_sent(claim.write(), claim.id("server"))]
    }),
    ("on_its_way", |oracle, claim| {
        vec![oracle.now.is_sent(claim.write(), claim.id("server"))]
    }),
    ("resent", |oracle, claim| {
        let write = claim.write();
        vec![
            oracle.now.is_sent(write, claim.id("server")),
            oracle.servers_asked(write).len() > 1,
        ]
    }),
    ("saving", |oracle, claim| {
        let leader = claim.leader();
        let write = claim.write();
        vec![
            oracle.now.members(leader).members().eq([leader]),
            oracle.now.has_logged(leader, write) && oracle.now.is_pending(write),
        ]
    }),
    ("copies", |oracle, claim| {
        let leader = claim.leader();
        let write = claim.write();
        vec![
            oracle.now.can_commit(leader),
            oracle.now.has_logged(leader, write),
            oracle.now.is_pending(write),
        ]
    }),
    ("copying", |oracle, claim| {
        let leader = claim.leader();
        let write = claim.write();
        vec![
            oracle.now.can_commit(leader),
            oracle.now.has_logged(leader, write) || oracle.now.is_sent(write, leader),
            oracle.now.is_pending(write),
            oracle.servers_asked(write).len() == 1,
        ]
    }),
    ("copying_again", |oracle, claim| {
        let leader = claim.leader();
        let write = claim.write();
        vec![
            oracle.now.can_commit(leader),
            oracle.now.has_logged(leader, write),
            oracle.now.is_pending(write),
            oracle.servers_asked(write).len() > 1,
        ]
    }),
    ("on_a_majority", |oracle, claim| {
        vec![oracle.now.commit_of(claim.write()).is_some()]
    }),
    ("in_every_log", |oracle, claim| {
        vec![
            oracle.now.all(|id| oracle.now.has_logged(id, claim.write())),
            oracle.now.can_commit(claim.leader()),
        ]
    }),
    ("in_no_log", |oracle, claim| {
        let write = claim.write();
        vec![oracle.now.copy_count(write) == 0, oracle.now.is_pending(write)]
    }),
    ("not_logged", |oracle, claim| {
        vec![oracle.now.copy_count(claim.write()) == 0]
    }),
    ("stuck", |oracle, claim| {
        let write = claim.write();
        vec![
            oracle.now.is_pending(write),
            oracle.now.copy_count(write) == claim.number("copies"),
            oracle.now.is_stranded(claim.leader()),
        ]
    }),
    ("unconfirmed", |oracle, claim| {
        let write = claim.write();
        vec![
            oracle.now.is_pending(write),
            oracle.now.copy_count(write) == claim.number("copies"),
        ]
    }),
    ("doubled", |oracle, claim| {
        let write = claim.write();
        vec![
            oracle.now.is_pending(write) && oracle.servers_asked(write).len() > 1,
            oracle.has_appended_again(claim.id("server"), write),
        ]
    }),
    ("logged_again", |oracle, claim| {
        let write = claim.write();
        vec![
            oracle.now.is_pending(write),
            oracle.has_appended_again(claim.id("server"), write),
        ]
    }),
    ("applied_once", |oracle, claim| {
        let write = claim.write();
        vec![
            oracle.now.commit_of(write).is_some(),
            oracle.now.entries_of_write(claim.id("server"), write).len() > 1,
        ]
    }),
    ("committed_on_retry", committed_on_retry),
    ("committed_elsewhere", committed_on_retry),
    ("violated", |oracle, _| {
        let properties = oracle.now.world.properties();
        vec![properties.is_some_and(|all| all.violations().next().is_some())]
    }),
];

/// The headline texts that have no check. `news` only quotes a line from the list of events, which is checked there.
pub(super) const UNCHECKED: &str = "news";

fn reaches_claimed_voters(oracle: &Oracle, claim: &Claim) -> bool {
    let leader = claim.leader();
    oracle.now.reached_voters(leader) == claim.number("reached")
        && oracle.now.voter_count(leader) == claim.number("voters")
}

/// The write went to the named server first, was sent again, and was appended by another leader.
fn committed_on_retry(oracle: &Oracle, claim: &Claim) -> Vec<bool> {
    let write = claim.write();
    let server = claim.id("server");
    let was_first_of_several = matches!(oracle.servers_asked(write)[..], [first, _, ..] if first == server);
    let committed = oracle.now.commit_of(write);
    let is_from_other_leader = committed.is_some_and(|entry| !oracle.has_won(server, entry.term));
    vec![was_first_of_several, is_from_other_leader]
}

//! The headline.

use raft_core::{Index, ProgressState};

use super::{Claim, Oracle, Table};

pub(super) const HEADLINE: Table = &[
    ("nobody_leads", |oracle, _| {
        vec![
            oracle.now.all(|id| !oracle.now.leads(id)),
            oracle.now.hopefuls().is_empty(),
        ]
    }),
    ("no_heartbeats", |oracle, _| {
        vec![oracle.now.all(|id| !oracle.now.leads(id)), oracle.now.has_majority()]
    }),
    ("one_candidate", |oracle, claim| {
        vec![
            oracle.now.hopefuls() == [claim.id("server")],
            !oracle.now.takes_over(claim.id("server")),
        ]
    }),
    ("successor", |oracle, claim| {
        vec![oracle.now.hopefuls() == [claim.id("server")] && oracle.now.takes_over(claim.id("server"))]
    }),
    ("saving_vote", |oracle, claim| {
        vec![
            oracle.now.is_candidate(claim.id("server")),
            oracle.now.vote(claim.id("server"), claim.id("server")).is_none(),
        ]
    }),
    ("candidates", |oracle, claim| {
        vec![oracle.now.hopefuls() == claim.ids("servers")]
    }),
    ("pre_candidates", |oracle, claim| {
        vec![
            oracle
                .now
                .those(|id| oracle.now.runs(id) && oracle.now.is_pre_candidate(id) && oracle.now.can_win(id))
                == claim.ids("servers"),
        ]
    }),
    ("refused", |oracle, claim| {
        vec![claim.ids("servers").into_iter().all(|id| !oracle.now.can_win(id))]
    }),
    ("has_won", |oracle, claim| {
        vec![
            oracle.now.those(|id| oracle.now.leads(id)) == [claim.leader()],
            oracle.now.can_commit(claim.leader()),
        ]
    }),
    ("keeps_leading", |oracle, claim| {
        vec![
            oracle.now.leads(claim.leader()),
            oracle.now.all(|id| {
                oracle.now.are_connected(claim.leader(), id) && oracle.now.members(claim.leader()).contains(id)
            }),
        ]
    }),
    ("leads_voters", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.leader()),
            oracle.now.voters(claim.leader()) == claim.number("voters"),
        ]
    }),
    ("changing_members", |oracle, claim| {
        let mut pending = oracle.now.commit_index(claim.leader()).0 + 1..=oracle.now.last(claim.leader()).index.0;
        vec![
            oracle.now.leads(claim.leader()),
            pending.any(|index| oracle.now.is_change(claim.leader(), Index(index))),
        ]
    }),
    ("joint", |oracle, claim| {
        vec![oracle.now.leads(claim.leader()), oracle.now.is_joint(claim.leader())]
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
        vec![
            oracle
                .now
                .payload(claim.id("server"), oracle.now.snapshot_index(claim.id("server")))
                .is_some(),
            oracle.now.members(oracle.now.foremost()).is_voter(claim.id("server")),
        ]
    }),
    ("reading", |oracle, claim| vec![oracle.reads(claim.word("key"), false)]),
    ("has_read", |oracle, claim| vec![oracle.reads(claim.word("key"), true)]),
    // Missing servers.
    ("down", |oracle, claim| {
        vec![oracle.now.those(|id| oracle.now.is_down(id)) == claim.ids("servers")]
    }),
    ("majority_without", |oracle, claim| {
        let is_missing =
            |id| oracle.now.members(claim.leader()).is_voter(id) && !oracle.now.are_connected(claim.leader(), id);
        vec![
            oracle.now.those(|id| oracle.now.is_down(id)) == claim.ids("servers"),
            oracle.now.those(is_missing) == claim.ids("servers"),
            oracle.now.can_commit(claim.leader()),
            oracle.now.reach(claim.leader()) == (claim.number("reached"), claim.number("voters")),
        ]
    }),
    ("majority_left", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.leader()),
            oracle.now.reach(claim.leader()) == (claim.number("reached"), claim.number("voters")),
            claim.number("reached") < claim.number("voters"),
        ]
    }),
    ("disks_stalled", |oracle, claim| {
        let cluster = &oracle.now;
        let can_store = |id| cluster.are_connected(claim.leader(), id) && !cluster.is_stalled(id);
        vec![
            cluster.can_commit(claim.leader()),
            !cluster.is_quorum(claim.leader(), can_store),
        ]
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
            oracle.now.reach(claim.leader()) == (claim.number("reached"), claim.number("voters")),
        ]
    }),
    ("cut_off_in_joint", |oracle, claim| {
        vec![
            oracle.now.is_stranded(claim.leader()),
            oracle.now.is_joint(claim.leader()),
        ]
    }),
    ("cannot_commit", |oracle, claim| {
        vec![
            oracle.now.is_stranded(claim.leader()),
            oracle.now.runs(claim.leader()),
            oracle.now.successor(claim.leader()).is_none(),
        ]
    }),
    ("deaf", |oracle, claim| {
        vec![
            oracle.now.is_stranded(claim.leader()),
            oracle.now.is_heard(claim.leader()),
        ]
    }),
    ("still_heard", |oracle, _| {
        vec![oracle.now.is_heard(oracle.now.leader())]
    }),
    ("paused", |oracle, claim| {
        vec![oracle.now.leads(claim.leader()) && !oracle.now.runs(claim.leader())]
    }),
    ("outdated", |oracle, claim| vec![oracle.now.is_outdated(claim.leader())]),
    ("will_step_down", |oracle, claim| {
        vec![oracle.now.is_outdated(claim.id("old"))]
    }),
    ("split", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.id("new")),
            oracle.now.is_outdated(claim.id("old")) && oracle.now.is_stranded(claim.id("old")),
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
        vec![
            oracle.now.is_sent(claim.write(), claim.id("server")),
            oracle.asked(claim.write()).len() > 1,
        ]
    }),
    ("saving", |oracle, claim| {
        vec![
            oracle.now.members(claim.leader()).members().eq([claim.leader()]),
            oracle.now.has_logged(claim.leader(), claim.write()) && oracle.now.is_open(claim.write()),
        ]
    }),
    ("copies", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.leader()),
            oracle.now.has_logged(claim.leader(), claim.write()),
            oracle.now.is_open(claim.write()),
        ]
    }),
    ("copying", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.leader()),
            oracle.now.has_logged(claim.leader(), claim.write()) || oracle.now.is_sent(claim.write(), claim.leader()),
            oracle.now.is_open(claim.write()),
            oracle.asked(claim.write()).len() == 1,
        ]
    }),
    ("copying_again", |oracle, claim| {
        vec![
            oracle.now.can_commit(claim.leader()),
            oracle.now.has_logged(claim.leader(), claim.write()),
            oracle.now.is_open(claim.write()),
            oracle.asked(claim.write()).len() > 1,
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
        vec![oracle.now.copies(claim.write()) == 0, oracle.now.is_open(claim.write())]
    }),
    ("not_logged", |oracle, claim| {
        vec![oracle.now.copies(claim.write()) == 0]
    }),
    ("stuck", |oracle, claim| {
        vec![
            oracle.now.is_open(claim.write()),
            oracle.now.copies(claim.write()) == claim.number("copies"),
            oracle.now.is_stranded(claim.leader()),
        ]
    }),
    ("unconfirmed", |oracle, claim| {
        vec![
            oracle.now.is_open(claim.write()),
            oracle.now.copies(claim.write()) == claim.number("copies"),
        ]
    }),
    ("doubled", |oracle, claim| {
        vec![
            oracle.now.is_open(claim.write()) && oracle.asked(claim.write()).len() > 1,
            oracle.has_appended_again(claim.id("server"), claim.write()),
        ]
    }),
    ("logged_again", |oracle, claim| {
        vec![
            oracle.now.is_open(claim.write()),
            oracle.has_appended_again(claim.id("server"), claim.write()),
        ]
    }),
    ("applied_once", |oracle, claim| {
        vec![
            oracle.now.commit_of(claim.write()).is_some(),
            oracle.now.entries(claim.id("server"), claim.write()).len() > 1,
        ]
    }),
    ("committed_on_retry", committed_on_retry),
    ("committed_elsewhere", committed_on_retry),
    ("violated", |oracle, _| {
        vec![
            oracle
                .now
                .world
                .properties()
                .is_some_and(|all| all.violations().next().is_some()),
        ]
    }),
];

/// Quotes a line of the story, which is judged there.
pub(super) const UNCHECKED: &str = "news";

fn committed_on_retry(oracle: &Oracle, claim: &Claim) -> Vec<bool> {
    vec![
        matches!(oracle.asked(claim.write())[..], [first, _, ..] if first == claim.id("server")),
        oracle
            .now
            .commit_of(claim.write())
            .is_some_and(|entry| !oracle.has_won(claim.id("server"), entry.term)),
    ]
}

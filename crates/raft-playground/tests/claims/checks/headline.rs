//! The headline.

use raft_core::{Index, ProgressState};

use super::{Claim, Oracle, Table};

pub(super) const HEADLINE: Table = &[
    ("nobody_leads", |o, _| {
        vec![o.now.all(|id| !o.now.leads(id)), o.now.hopefuls().is_empty()]
    }),
    ("no_heartbeats", |o, _| {
        vec![o.now.all(|id| !o.now.leads(id)), o.now.has_majority()]
    }),
    ("one_candidate", |o, c| {
        vec![o.now.hopefuls() == [c.id("server")], !o.now.takes_over(c.id("server"))]
    }),
    ("successor", |o, c| {
        vec![o.now.hopefuls() == [c.id("server")] && o.now.takes_over(c.id("server"))]
    }),
    ("saving_vote", |o, c| {
        vec![
            o.now.is_candidate(c.id("server")),
            o.now.vote(c.id("server"), c.id("server")).is_none(),
        ]
    }),
    ("candidates", |o, c| vec![o.now.hopefuls() == c.ids("servers")]),
    ("pre_candidates", |o, c| {
        vec![
            o.now
                .those(|id| o.now.runs(id) && o.now.is_pre_candidate(id) && o.now.can_win(id))
                == c.ids("servers"),
        ]
    }),
    ("refused", |o, c| {
        vec![c.ids("servers").into_iter().all(|id| !o.now.can_win(id))]
    }),
    ("has_won", |o, c| {
        vec![
            o.now.those(|id| o.now.leads(id)) == [c.leader()],
            o.now.can_commit(c.leader()),
        ]
    }),
    ("keeps_leading", |o, c| {
        vec![
            o.now.leads(c.leader()),
            o.now
                .all(|id| o.now.are_connected(c.leader(), id) && o.now.members(c.leader()).contains(id)),
        ]
    }),
    ("leads_voters", |o, c| {
        vec![
            o.now.can_commit(c.leader()),
            o.now.voters(c.leader()) == c.number("voters"),
        ]
    }),
    ("changing_members", |o, c| {
        let mut pending = o.now.commit_index(c.leader()).0 + 1..=o.now.last(c.leader()).index.0;
        vec![
            o.now.leads(c.leader()),
            pending.any(|index| o.now.is_change(c.leader(), Index(index))),
        ]
    }),
    ("joint", |o, c| {
        vec![o.now.leads(c.leader()), o.now.is_joint(c.leader())]
    }),
    ("transferring", |o, c| {
        vec![o.now.successor(c.leader()) == Some(c.id("to"))]
    }),
    ("sending_snapshot", |o, c| {
        let progress = o
            .now
            .leadership(c.leader())
            .and_then(|leader| leader.progress.get(c.id("to")));
        vec![progress.is_some_and(|progress| matches!(progress.state, ProgressState::Snapshot { .. }))]
    }),
    ("has_snapshot", |o, c| {
        vec![o.now.snapshot_index(c.id("server")) == c.index("index")]
    }),
    ("keeps_entries", |o, c| {
        vec![
            o.now
                .payload(c.id("server"), o.now.snapshot_index(c.id("server")))
                .is_some(),
            o.now.members(o.now.foremost()).is_voter(c.id("server")),
        ]
    }),
    ("reading", |o, c| vec![o.reads(c.word("key"), false)]),
    ("has_read", |o, c| vec![o.reads(c.word("key"), true)]),
    // Missing servers.
    ("down", |o, c| {
        vec![o.now.those(|id| o.now.is_down(id)) == c.ids("servers")]
    }),
    ("majority_without", |o, c| {
        let is_missing = |id| o.now.members(c.leader()).is_voter(id) && !o.now.are_connected(c.leader(), id);
        vec![
            o.now.those(|id| o.now.is_down(id)) == c.ids("servers"),
            o.now.those(is_missing) == c.ids("servers"),
            o.now.can_commit(c.leader()),
            o.now.reach(c.leader()) == (c.number("reached"), c.number("voters")),
        ]
    }),
    ("majority_left", |o, c| {
        vec![
            o.now.can_commit(c.leader()),
            o.now.reach(c.leader()) == (c.number("reached"), c.number("voters")),
            c.number("reached") < c.number("voters"),
        ]
    }),
    ("all_down", |o, _| vec![o.now.all(|id| o.now.is_down(id))]),
    ("disks_remain", |o, _| vec![o.now.all(|id| o.now.is_down(id))]),
    ("too_few", |o, _| vec![!o.now.are_enough_running()]),
    ("bring_one_back", |o, _| vec![!o.now.are_enough_running()]),
    ("no_side", |o, _| vec![!o.now.has_majority()]),
    ("heal_to_go_on", |o, _| vec![!o.now.has_majority()]),
    // A leader in trouble.
    ("cut_off", |o, c| {
        vec![
            o.now.is_stranded(c.leader()),
            o.now.reach(c.leader()) == (c.number("reached"), c.number("voters")),
        ]
    }),
    ("cut_off_in_joint", |o, c| {
        vec![o.now.is_stranded(c.leader()), o.now.is_joint(c.leader())]
    }),
    ("cannot_commit", |o, c| {
        vec![o.now.is_stranded(c.leader()), o.now.runs(c.leader())]
    }),
    ("deaf", |o, c| {
        vec![o.now.is_stranded(c.leader()), o.now.is_heard(c.leader())]
    }),
    ("still_heard", |o, _| vec![o.now.is_heard(o.now.leader())]),
    ("paused", |o, c| {
        vec![o.now.leads(c.leader()) && !o.now.runs(c.leader())]
    }),
    ("outdated", |o, c| vec![o.now.is_outdated(c.leader())]),
    ("will_step_down", |o, c| vec![o.now.is_outdated(c.id("old"))]),
    ("split", |o, c| {
        vec![
            o.now.can_commit(c.id("new")),
            o.now.is_outdated(c.id("old")) && o.now.is_stranded(c.id("old")),
        ]
    }),
    ("has_not_heard", |o, c| {
        vec![o.now.can_commit(c.id("new")), o.now.is_outdated(c.id("old"))]
    }),
    // Writes.
    ("sent", |o, c| vec![o.now.is_sent(c.write(), c.id("server"))]),
    ("on_its_way", |o, c| vec![o.now.is_sent(c.write(), c.id("server"))]),
    ("resent", |o, c| {
        vec![o.now.is_sent(c.write(), c.id("server")), o.asked(c.write()).len() > 1]
    }),
    ("saving", |o, c| {
        vec![
            o.now.members(c.leader()).members().eq([c.leader()]),
            o.now.has_logged(c.leader(), c.write()) && o.now.is_open(c.write()),
        ]
    }),
    ("copies", |o, c| {
        vec![
            o.now.can_commit(c.leader()),
            o.now.has_logged(c.leader(), c.write()),
            o.now.is_open(c.write()),
        ]
    }),
    ("copying", |o, c| {
        vec![
            o.now.can_commit(c.leader()),
            o.now.has_logged(c.leader(), c.write()) || o.now.is_sent(c.write(), c.leader()),
            o.now.is_open(c.write()),
            o.asked(c.write()).len() == 1,
        ]
    }),
    ("copying_again", |o, c| {
        vec![
            o.now.can_commit(c.leader()),
            o.now.has_logged(c.leader(), c.write()),
            o.now.is_open(c.write()),
            o.asked(c.write()).len() > 1,
        ]
    }),
    ("on_a_majority", |o, c| vec![o.now.commit_of(c.write()).is_some()]),
    ("in_every_log", |o, c| {
        vec![
            o.now.all(|id| o.now.has_logged(id, c.write())),
            o.now.can_commit(c.leader()),
        ]
    }),
    ("in_no_log", |o, c| {
        vec![o.now.copies(c.write()) == 0, o.now.is_open(c.write())]
    }),
    ("not_logged", |o, c| vec![o.now.copies(c.write()) == 0]),
    ("stuck", |o, c| {
        vec![
            o.now.is_open(c.write()),
            o.now.copies(c.write()) == c.number("copies"),
            o.now.is_stranded(c.leader()),
        ]
    }),
    ("unconfirmed", |o, c| {
        vec![o.now.is_open(c.write()), o.now.copies(c.write()) == c.number("copies")]
    }),
    ("doubled", |o, c| {
        vec![
            o.now.is_open(c.write()) && o.asked(c.write()).len() > 1,
            o.has_appended_again(c.id("server"), c.write()),
        ]
    }),
    ("logged_again", |o, c| {
        vec![
            o.now.is_open(c.write()),
            o.has_appended_again(c.id("server"), c.write()),
        ]
    }),
    ("applied_once", |o, c| {
        vec![
            o.now.commit_of(c.write()).is_some(),
            o.now.entries(c.id("server"), c.write()).len() > 1,
        ]
    }),
    ("committed_on_retry", committed_on_retry),
    ("committed_elsewhere", committed_on_retry),
    ("violated", |o, _| {
        vec![
            o.now
                .0
                .properties()
                .is_some_and(|all| all.violations().next().is_some()),
        ]
    }),
];

/// Quotes a line of the story, which is judged there.
pub(super) const UNCHECKED: &str = "news";

fn committed_on_retry(o: &Oracle, c: &Claim) -> Vec<bool> {
    vec![
        matches!(o.asked(c.write())[..], [first, _, ..] if first == c.id("server")),
        o.now
            .commit_of(c.write())
            .is_some_and(|entry| !o.has_won(c.id("server"), entry.term)),
    ]
}

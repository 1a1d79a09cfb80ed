//! The reasons for what crashes, pauses, disks and clocks do to a server.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.before` and `oracle.now` are the real cluster on either side of the last step. `claim` has the text's
//! arguments and the server that it is about.

use raft_core::{HardState, Index, Rule};
use raft_sim::{Command, EventKind};

use crate::claims::checks::{Claim, Oracle, Table};

pub(super) const CHECKS: Table = &[
    // A crash undid a truncation that was not yet durable, so `back` deleted entries follow the `kept` ones again.
    ("deletion_lost", |oracle, claim| {
        let server = claim.server();
        let last = oracle.now.last_position(server);
        let kept = claim.index("kept");
        vec![
            !oracle.before.has_entry(server, last),
            oracle.before.term_at(server, kept.next()) != oracle.now.term_at(server, kept.next()),
            last.index.0 == claim.number("kept") + claim.number("back"),
        ]
    }),
    ("term_and_vote_lost", |oracle, claim| {
        vec![
            has_lost_term(oracle, claim),
            oracle.before.world.voted_for(claim.server()) == Some(claim.id("candidate")),
        ]
    }),
    ("term_lost", |oracle, claim| vec![has_lost_term(oracle, claim)]),
    ("vote_lost", |oracle, claim| {
        let server = claim.server();
        let candidate = claim.id("candidate");
        vec![
            oracle.before.world.voted_for(server) == Some(candidate),
            oracle.now.saved_state(server).voted_for != Some(candidate),
        ]
    }),
    ("starts_from_nothing", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.is_down(server),
            oracle.now.saved_state(server) == HardState::default()
                && oracle.now.last_position(server).index == Index(0),
        ]
    }),
    ("disk_unknown", |oracle, claim| {
        let has_failed = oracle
            .step
            .iter()
            .any(|event| matches!(event.kind, EventKind::WriteFailed { .. }));
        vec![has_failed && oracle.now.is_down(claim.server())]
    }),
    ("disk_holds_replies", |oracle, claim| {
        let is_stalled = oracle
            .now
            .world
            .server(claim.server())
            .is_some_and(|server| server.disk().is_stalled());
        vec![is_stalled && oracle.now.has_rule(Rule::PersistBeforeAcknowledge)]
    }),
    ("frozen", |oracle, claim| {
        let server = claim.server();
        vec![!oracle.now.is_down(server), !oracle.now.is_running(server)]
    }),
    ("handles_queued_messages", |oracle, claim| {
        let server = claim.server();
        vec![oracle.before.world.is_paused(server), oracle.now.is_running(server)]
    }),
    ("clock_set_forward", |oracle, claim| {
        vec![
            oracle.command() == Some(&Command::TimeOut { server: claim.server() })
                && oracle.clock_jump(claim.server()).is_ge(),
        ]
    }),
    ("timers_run_out_early", |oracle, claim| {
        vec![oracle.clock_jump(claim.server()).is_gt()]
    }),
    ("timers_run_out_late", |oracle, claim| {
        vec![matches!(oracle.command(), Some(&Command::SetClock { server, by_us: ..0 }) if server == claim.server())]
    }),
    ("clocks_differ", |oracle, _| {
        vec![matches!(oracle.command(), Some(Command::SetDrift { ppm, .. }) if *ppm != 0)]
    }),
    ("broken_on_purpose", |oracle, _| {
        vec![matches!(oracle.command(), Some(&Command::SetRule { rule, .. }) if !oracle.now.has_rule(rule))]
    }),
    ("log_was_empty", |oracle, claim| {
        vec![oracle.before.last_position(claim.server()).index == Index(0)]
    }),
    ("log_kept", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.last_position(server).index == claim.index("had"),
            oracle.now.last_position(server) == oracle.before.last_position(server),
        ]
    }),
    ("log_lost", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.last_position(server).index == claim.index("had"),
            oracle.now.last_position(server).index == Index(0),
        ]
    }),
    ("log_partly_kept", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.before.last_position(server).index == claim.index("had"),
            oracle.now.last_position(server).index == claim.index("kept"),
        ]
    }),
    ("restarted", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.term(server) == claim.term("term"),
            oracle.now.last_position(server).index == claim.index("entries"),
            oracle.now.snapshot_index(server) == Index(0),
        ]
    }),
    ("restarted_from_snapshot", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.term(server) == claim.term("term"),
            oracle.now.snapshot_index(server) == claim.index("index"),
            oracle.now.last_position(server).index.0 == claim.number("index") + claim.number("entries"),
        ]
    }),
];

/// Whether the server was in the claimed term before the step, but its disk has only an earlier term.
fn has_lost_term(oracle: &Oracle, claim: &Claim) -> bool {
    let server = claim.server();
    let term = claim.term("term");
    oracle.before.term(server) == term && oracle.now.saved_state(server).current_term < term
}

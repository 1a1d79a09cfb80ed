//! The reasons for lost, delayed and duplicated messages.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.now` is the real cluster.

use raft_core::NodeId;
use raft_sim::{Command, EventKind, Packet};

use crate::claims::checks::{Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("link_is_cut", |oracle, _| {
        vec![oracle.loss().is_some_and(|loss| loss.is_cut_now)]
    }),
    ("link_was_cut", |oracle, _| {
        vec![oracle.loss().is_some_and(|loss| loss.was_cut_when_sent)]
    }),
    ("network_loses", |oracle, _| {
        let is_dropped = oracle
            .step
            .iter()
            .any(|event| matches!(event.kind, EventKind::Commanded(Command::Drop { .. })));
        vec![
            is_dropped
                || oracle
                    .loss()
                    .is_some_and(|loss| !loss.was_cut_when_sent && !loss.is_cut_now),
        ]
    }),
    // The next two texts say that Raft tolerates the fault, which is true only while all rules are on.
    ("network_delays", |oracle, _| {
        vec![oracle.now.world.rules().are_all_on()]
    }),
    ("network_duplicates", |oracle, _| {
        vec![oracle.now.world.rules().are_all_on()]
    }),
    ("network_can_harm", |oracle, _| {
        vec![!oracle.now.world.rules().are_all_on()]
    }),
    ("cut_one_way", |oracle, _| {
        vec![matches!(oracle.command(), Some(&Command::Cut { from, to }) if is_severed(oracle, from, to))]
    }),
    ("only_within_groups", |oracle, _| {
        let Some(Command::Partition { groups }) = oracle.command() else {
            return vec![false];
        };
        let are_together =
            |from, to| from == to || groups.iter().any(|group| group.contains(&from) && group.contains(&to));
        // A link is severed exactly if its two ends share no group.
        vec![oracle.now.all(|from| {
            oracle
                .now
                .all(|to| are_together(from, to) != is_severed(oracle, from, to))
        })]
    }),
];

/// Whether a link is cut and has no message left on it.
fn is_severed(oracle: &Oracle, from: NodeId, to: NodeId) -> bool {
    let is_on_link =
        |packet: &Packet| matches!(packet, Packet::Raft(message) if message.from == from && message.to == to);
    oracle.now.world.network().is_cut(from, to)
        && !oracle.now.world.in_flight().any(|flight| is_on_link(&flight.packet))
}

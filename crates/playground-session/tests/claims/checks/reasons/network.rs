//! Checks the page's explanations of lost, delayed and duplicated messages against the `Oracle`, an independent replay
//! of the simulation. `oracle.now` is the real cluster.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it.

use raft_core::NodeId;
use raft_sim::{Command, EventKind, Packet};

use crate::claims::checks::{Claim, Conditions, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("link_is_cut", link_is_cut),
    ("link_was_cut", link_was_cut),
    ("network_loses", network_loses),
    ("network_delays", network_delays),
    ("network_duplicates", network_duplicates),
    ("network_can_harm", network_can_harm),
    ("cut_one_way", cut_one_way),
    ("only_within_groups", only_within_groups),
];

/// "The link is cut, so nothing arrives."
fn link_is_cut(oracle: &Oracle, _: &Claim) -> Conditions {
    let is_cut_now = oracle.loss().is_some_and(|loss| loss.is_cut_now);
    vec![is_cut_now]
}

/// "The link was still cut when the message was sent."
fn link_was_cut(oracle: &Oracle, _: &Claim) -> Conditions {
    let was_cut_when_sent = oracle.loss().is_some_and(|loss| loss.was_cut_when_sent);
    vec![was_cut_when_sent]
}

/// "Networks lose messages, so Raft resends them."
///
/// Either a command dropped the message, or it was lost on a link that was not cut.
fn network_loses(oracle: &Oracle, _: &Claim) -> Conditions {
    let is_dropped = oracle
        .step
        .iter()
        .any(|event| matches!(event.kind, EventKind::Commanded(Command::Drop { .. })));
    let is_not_due_to_cut = is_dropped
        || oracle
            .loss()
            .is_some_and(|loss| !loss.was_cut_when_sent && !loss.is_cut_now);
    vec![is_not_due_to_cut]
}

/// "Networks delay messages. This can slow Raft down but never makes it unsafe."
///
/// This is true only while all rules are on.
fn network_delays(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![oracle.now.world.rules().are_all_on()]
}

/// "Networks duplicate messages. In Raft, the second copy does no harm."
///
/// This is true only while all rules are on.
fn network_duplicates(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![oracle.now.world.rules().are_all_on()]
}

/// "This happens on real networks. It is guaranteed to be harmless only when all rules are on."
fn network_can_harm(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![!oracle.now.world.rules().are_all_on()]
}

/// "The link was cut in this direction; messages in flight are lost."
fn cut_one_way(oracle: &Oracle, _: &Claim) -> Conditions {
    let link_is_severed = matches!(oracle.command(), Some(&Command::Cut { from, to }) if is_severed(oracle, from, to));
    vec![link_is_severed]
}

/// "Only servers in the same group can reach each other; messages in flight between groups are lost."
fn only_within_groups(oracle: &Oracle, _: &Claim) -> Conditions {
    vec![is_partitioned_as_commanded(oracle)]
}

/// Whether the last step was a partition, and exactly those links are severed whose two ends share no group.
fn is_partitioned_as_commanded(oracle: &Oracle) -> bool {
    let Some(Command::Partition { groups }) = oracle.command() else {
        return false;
    };
    let share_group = |from, to| from == to || groups.iter().any(|group| group.contains(&from) && group.contains(&to));
    let link_matches = |from, to| share_group(from, to) != is_severed(oracle, from, to);
    oracle.now.all(|from| oracle.now.all(|to| link_matches(from, to)))
}

/// Whether a link is cut and has no message left on it.
fn is_severed(oracle: &Oracle, from: NodeId, to: NodeId) -> bool {
    let is_on_link =
        |packet: &Packet| matches!(packet, Packet::Raft(message) if message.from == from && message.to == to);
    oracle.now.world.network().is_cut(from, to)
        && !oracle.now.world.in_flight().any(|flight| is_on_link(&flight.packet))
}

//! For each kind of text on the page, the conditions that make it true.
//!
//! A `Claim` is a text with its arguments, and its `Kind` is its topic and name in `playground_text`. The `Oracle`
//! knows what really happened in the cluster.

mod completeness;
mod headline;
mod inspector;
mod labels;
mod reasons;
mod rows;
mod rule_off;
mod story;
mod tallies;

use super::claim::{Claim, Kind, ROW};
use super::oracle::Oracle;

/// The outcome of each condition that a claim must meet. The claim is true if they all hold.
///
/// The grouping matters. The judge tests the checks by planting faults (false claims), and each element must be the
/// only one to reject some fault. Facts that are joined by `&&` within an element only have to do so together.
type Conditions = Vec<bool>;

/// Compares a claim with what really happened. Conditions are tracked by position, so a check must always return the
/// same number of them.
pub(super) type Check = fn(&Oracle, &Claim) -> Conditions;

/// Pairs the name of each text in one topic with its check.
type Table = &'static [(&'static str, Check)];

/// Every check, with the kind of text that it applies to.
pub(super) fn all() -> impl Iterator<Item = (Kind, Check)> {
    let tables = [
        ("headline", headline::HEADLINE),
        ("story", story::STORY),
        ("rule_off", rule_off::RULE_OFF),
        ("server", inspector::SERVER),
        (ROW, rows::state::PAPER),
        (ROW, rows::state::CHECKS),
        (ROW, rows::state::CLIENTS_AND_FOLLOWERS),
        (ROW, rows::timers::CHECKS),
        (ROW, rows::disk::CHECKS),
        ("logs", inspector::ENTRY),
        ("picture", tallies::PICTURE),
        ("picture", labels::CLIENTS),
        ("zones", tallies::JOINT_WARNINGS),
        ("ring", labels::TITLES),
    ];
    tables
        .into_iter()
        .chain(reasons::TABLES.iter().map(|&table| ("reasons", table)))
        .flat_map(|(topic, table)| table.iter().map(move |&(name, check)| ((topic, name), check)))
}

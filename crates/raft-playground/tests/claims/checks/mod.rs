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

/// Evaluates a claim's conditions, all of which must hold. They are returned separately, so that the tests can verify
/// that each one catches a false claim that the others miss.
pub(super) type Check = fn(&Oracle, &Claim) -> Vec<bool>;
/// The checks of one topic, by the names of its texts.
type Table = &'static [(&'static str, Check)];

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

//! For each kind of line, what one step must do to make a fact of that kind true. The wordings are in
//! `playground_text::beats`.
//!
//! A check reads the cluster before and after the step, and the messages. It relies on a server's own account of a
//! decision only where that decision leaves no other mark.

mod clients;
mod conclusions;
mod elections;
mod network;
mod replication;
mod rule_off;
mod servers;
mod upshots;

use playground_text::{Lang, Text, controls, story};

use crate::claims::claim::{Claim, Kind};
use crate::claims::oracle::Oracle;

type Check = fn(&Oracle, &Claim) -> bool;
type Table = &'static [(&'static str, Check)];

pub(super) fn all() -> impl Iterator<Item = (Kind, Check)> {
    let tables = [
        ("beats", servers::FAULTS),
        ("beats", servers::ADMINISTRATION),
        ("beats", network::CHECKS),
        ("beats", clients::CHECKS),
        ("beats", elections::CHECKS),
        ("beats", replication::CHECKS),
        ("beats", upshots::CHECKS),
        ("beats", rule_off::VIOLATIONS),
        ("beats", rule_off::MISDEEDS),
        ("headline", servers::SETTINGS),
        ("first_steps", conclusions::CHECKS),
    ];
    tables
        .into_iter()
        .flat_map(|(topic, table)| table.iter().map(move |&(name, check)| ((topic, name), check)))
}

pub(super) fn holds(oracle: &Oracle, fact: &Claim) -> bool {
    let (_, check) = all()
        .find(|(kind, _)| *kind == fact.kind)
        .unwrap_or_else(|| panic!("{:?} has no check", fact.kind));
    check(oracle, fact)
}

fn is_time(text: &Text, us_min: u64, us_max: u64) -> bool {
    *text == story::time_between(us_min, us_max) || us_min == us_max && *text == controls::milliseconds(us_min)
}

fn thing(fact: &Claim) -> String {
    fact.text("things").text(Lang::En)
}

#[test]
fn every_line_has_a_check() {
    let parts = [
        "client",
        "verbatim",
        "quoted",
        "conflicting_entries",
        "other_servers",
        "is_no_leader",
        "change_is_pending",
        "first_commit_is_pending",
        "transfer_is_pending",
        "is_no_other_voter",
    ];
    let judged_otherwise = [
        "time_passes",
        "writes_and_commits",
        "writes_and_confirms",
        "reboots",
        "and_then",
        "link_takes_both_ways",
        "link_fails_both_ways",
        "and_violated",
        "rule_is_off",
    ];
    for kind @ (_, name) in playground_text::names().filter(|(topic, _)| *topic == "beats") {
        let needs_check = !parts.contains(&name) && !judged_otherwise.contains(&name);
        assert_eq!(all().any(|(checked, _)| checked == kind), needs_check, "{name}");
    }
}

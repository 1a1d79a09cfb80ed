//! Checks that `rules.md` is up to date, and that each of its histories still breaks what its row says.
//!
//! The file has a table with one row for each of Raft's rules. A row says how many seeds a random search needed to find
//! a violation with the rule off. Its last column holds a [`Code`]: the shortest such history, encoded for a link.

use raft_sim::Code;

use super::pre_vote::{count_elections, end_of_the_minute, record_partly_connected_cluster};
use super::*;
use crate::script::{TimedHistory, play_through};

const TABLE: &str = include_str!("../../rules.md");

const SEEDS_COLUMN: usize = 3;
const HISTORY_COLUMN: usize = 6;

/// The cells of the table in `rules.md`, without its two header lines.
fn rows() -> Vec<Vec<&'static str>> {
    let rows = TABLE.lines().filter(|line| line.starts_with("| ")).skip(2);
    let cells = |row: &'static str| row.trim_matches('|').split('|').map(str::trim).collect();
    rows.map(cells).collect()
}

/// Cuts a line off where its code begins.
fn without_code(line: &str) -> &str {
    line.split("`#").next().unwrap_or(line)
}

/// The result that a row shows, and its code.
fn parse_row(row: &[&str]) -> (RuleRow, Option<Code>) {
    let seeds = row[SEEDS_COLUMN];
    let history = row[HISTORY_COLUMN];
    let code = history.trim_matches('`').strip_prefix('#');
    let code = code.map(|code| Code::decode(code).expect("a code"));
    let row = RuleRow {
        seeds: (seeds != "—").then(|| seeds.parse().expect("a number of seeds")),
        history: code.as_ref().map(|code| (code.recording.clone(), code.moment)),
    };
    (row, code)
}

#[test]
fn every_rule_has_a_row() {
    let rows = rows();
    let ids: Vec<&str> = rows.iter().map(|row| row[0]).collect();
    let mut expected: Vec<&str> = Rule::ALL.iter().map(|rule| rule.id()).collect();
    expected.push("pre-vote (option)");
    assert_eq!(ids, expected);
}

#[test]
fn a_search_that_found_nothing_has_an_explanation() {
    for (row, search) in rows().iter().zip(SEARCHES) {
        let id = search.rule.id();
        let (row, _) = parse_row(row);
        let is_explained = EXPLAINED.iter().any(|(rule, _)| *rule == search.rule);
        assert!(
            row.seeds.is_some() || is_explained,
            "{id}: nothing found, and not explained"
        );
    }
}

#[test]
fn with_its_rule_off_each_history_ends_in_the_violation() {
    for (row, search) in rows().iter().zip(SEARCHES) {
        let id = search.rule.id();
        let (_, Some(code)) = parse_row(row) else { continue };
        let config = &code.recording.config;
        assert_eq!(
            config.raft.rules,
            search.other_rules().without(search.rule),
            "{id}: the rule is off"
        );

        let (_, world) = replay(&code.recording, code.moment);
        assert!(
            code.matches(world.trace_hash()),
            "{id} replays differently: run `cargo xtask rules` again"
        );
        let properties = world.properties().unwrap();
        let violation = properties.violation(search.breaks);
        assert_eq!(violation.map(|violation| violation.at), Some(code.moment.at), "{id}");
    }
}

#[test]
fn with_its_rule_on_each_history_violates_nothing() {
    for (row, search) in rows().iter().zip(SEARCHES) {
        let id = search.rule.id();
        let (_, Some(code)) = parse_row(row) else { continue };

        let mut script = TimedHistory::of(&code.recording);
        script.config.raft.rules = search.other_rules();
        let (_, world) = play_through(&script, code.moment.at);
        let violations: Vec<_> = world.properties().unwrap().violations().collect();
        assert!(violations.is_empty(), "{id}: with the rule on: {violations:?}");
    }
}

/// Generates the file again from the results in it, without repeating the searches. The codes are not compared, because
/// an older version of the simulator may have written them. `UPDATE_GOLDENFILES=1` overwrites the file instead.
#[test]
fn the_file_is_up_to_date() {
    let results: Vec<RuleRow> = rows().iter().take(SEARCHES.len()).map(|row| parse_row(row).0).collect();
    let generated = write(&results);
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/rules.md"), generated).expect("the file can be written");
        return;
    }
    for (line, generated) in TABLE.lines().zip(generated.lines()) {
        assert_eq!(without_code(line), without_code(generated));
    }
    assert_eq!(TABLE.lines().count(), generated.lines().count());
}

#[test]
fn only_failed_searches_are_explained() {
    let (rule, why) = EXPLAINED[0];
    let pos = SEARCHES.iter().position(|search| search.rule == rule).unwrap();
    let (mut result, _) = parse_row(&rows()[pos]);

    // Any number of seeds means that the search has succeeded.
    result.seeds = Some(355);
    assert!(!explain_search(&SEARCHES[pos], &result).contains(why));
    result.seeds = None;
    assert!(explain_search(&SEARCHES[pos], &result).ends_with(why));
}

#[test]
fn without_pre_vote_partly_connected_servers_depose_stable_leaders() {
    let recording = record_partly_connected_cluster();
    let without_pre_vote = count_elections(&recording, false);
    assert!(without_pre_vote > 20);
    let with_pre_vote = count_elections(&recording, true);
    assert_eq!(with_pre_vote, 0);

    // The table's last row links to this history.
    let (_, code) = parse_row(rows().last().unwrap());
    let code = code.unwrap();
    let (_, world) = replay(&recording, end_of_the_minute(&recording));
    assert_eq!(code.recording, recording);
    assert_eq!(code.moment, world.moment());
    assert!(code.matches(world.trace_hash()));
}

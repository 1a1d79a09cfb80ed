//! Checks that `rules.md` is up to date, and that each of its histories still breaks what its row says.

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

/// Cuts off a row's *code*, the encoded history in its last column.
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
fn every_rule_has_a_row_that_can_be_replayed() {
    let rows = rows();
    let ids: Vec<&str> = rows.iter().map(|row| row[0]).collect();
    let mut expected: Vec<&str> = Rule::ALL.iter().map(|rule| rule.id()).collect();
    expected.push("pre-vote (option)");
    assert_eq!(ids, expected);

    for (row, search) in rows.iter().zip(SEARCHES) {
        let id = search.rule.id();
        let (row, code) = parse_row(row);
        let is_explained = EXPLAINED.iter().any(|(rule, _)| *rule == search.rule);
        assert!(
            row.seeds.is_some() || is_explained,
            "{id}: nothing found, and not explained"
        );

        // With the rule off, the history ends in the violation.
        let Some(code) = code else { continue };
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

        // With the rule on, the same commands violate nothing.
        let mut script = TimedHistory::of(&code.recording);
        script.config.raft.rules = search.other_rules();
        let (_, world) = play_through(&script, code.moment.at);
        let violations: Vec<_> = world.properties().unwrap().violations().collect();
        assert!(violations.is_empty(), "{id}: with the rule on: {violations:?}");
    }
}

/// Compares every line except for the codes, which can come from an older engine. The medians and histories are
/// taken from the file itself. With `UPDATE_GOLDENFILES=1` the file is written again with them.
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
    result.seeds = Some(355);
    assert!(!explain_search(&SEARCHES[pos], &result).contains(why));
    result.seeds = None;
    assert!(explain_search(&SEARCHES[pos], &result).ends_with(why));
}

#[test]
fn without_pre_vote_partly_connected_servers_depose_stable_leaders() {
    let recording = record_partly_connected_cluster();
    assert!(count_elections(&recording, false) > 20);
    assert_eq!(count_elections(&recording, true), 0);

    // The table's last row links to this history.
    let (_, code) = parse_row(rows().last().unwrap());
    let code = code.unwrap();
    let (_, world) = replay(&recording, end_of_the_minute(&recording));
    assert_eq!(code.recording, recording);
    assert_eq!(code.moment, world.moment());
    assert!(code.matches(world.trace_hash()));
}

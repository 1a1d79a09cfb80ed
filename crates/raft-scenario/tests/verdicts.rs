//! Checks the frozen table in `verdicts.txt`, which says what every kind of condition means in a few histories.

use std::fmt::Write as _;

use playground_text::Names;
use raft_scenario::{FailureKind, Scenario};

const TABLE: &str = include_str!("verdicts.txt");
const HEADER: &str = "version: 2\ntitle: t\ntimeouts: manual\n";
const REFUSED: char = 'x';

#[test]
#[ignore = "slow"]
fn no_verdict_has_changed() {
    let values_of = |key| TABLE.lines().filter_map(move |line| line.strip_prefix(key));
    let after_name = |line: &'static str| line.split_once(": ").expect("a name and a colon").1;
    let histories: Vec<String> = values_of("history ")
        .map(|line| after_name(line).replace(" / ", "\n"))
        .collect();
    let subjects: Vec<&str> = values_of("column ").map(after_name).collect();
    let rows: Vec<_> = values_of("| ").filter_map(|line| line.split_once(" | ")).collect();
    assert!(!rows.is_empty());

    let mut changes = String::new();
    for (frozen, pattern) in rows {
        let conditions: Vec<String> = if pattern.contains('_') {
            subjects.iter().map(|subject| pattern.replace('_', subject)).collect()
        } else {
            vec![pattern.to_owned()]
        };
        let actual = cells(&conditions, &histories).join(" ");
        if actual != frozen {
            writeln!(changes, "-| {frozen} | {pattern}\n+| {actual} | {pattern}").unwrap();
        }
    }
    assert!(changes.is_empty(), "these rows of verdicts.txt differ:\n{changes}");
}

/// One cell for each condition, with one sign for each history.
fn cells(conditions: &[String], histories: &[String]) -> Vec<String> {
    let is_valid = |condition: &&String| {
        let script = format!("{HEADER}{}\nthen: expect {condition}", histories[0]);
        Scenario::parse_without_suggestions(&script, Names::default()).is_ok()
    };
    let valid: Vec<&String> = conditions.iter().filter(is_valid).collect();
    let by_history: Vec<Vec<char>> = histories.iter().map(|history| verdicts(&valid, history)).collect();
    let cell = |condition| {
        let position = valid.iter().position(|&other| other == condition);
        let sign = |verdicts: &Vec<char>| position.map_or(REFUSED, |position| verdicts[position]);
        by_history.iter().map(sign).collect()
    };
    conditions.iter().map(cell).collect()
}

/// The verdict on each condition at the end of a history.
fn verdicts(conditions: &[&String], history: &str) -> Vec<char> {
    let mut script = format!("{HEADER}{history}\n");
    let first_line = script.lines().count() + 1;
    for condition in conditions {
        writeln!(script, "then: expect {condition}").unwrap();
    }
    let scenario = Scenario::parse(&script).unwrap_or_else(|error| panic!("{error}\n{script}"));
    let mut verdicts = vec!['T'; conditions.len()];
    for failure in scenario.play().failures {
        assert!(failure.line >= first_line, "{failure}\n{script}");
        verdicts[failure.line - first_line] = match failure.kind {
            FailureKind::False => '.',
            FailureKind::CannotTell(_) => '?',
            _ => panic!("{failure}\n{script}"),
        };
    }
    verdicts
}

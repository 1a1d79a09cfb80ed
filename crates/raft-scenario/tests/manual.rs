//! The parser accepts the examples in the manual's tables.

use raft_scenario::{ParseErrorKind, Scenario};

/// Code in the tables that is only a part of an example.
const FRAGMENTS: &[&str] = &[
    "slow",
    "right",
    "forward",
    "vote",
    "term",
    "the leader",
    "fresh x=1",
    "no x",
    "not as expected",
    "standard",
    "none",
];

/// The code in the tables of a section of the manual, apart from fragments and code with an ellipsis.
fn examples(heading: &str) -> Vec<String> {
    let manual = include_str!("../../../docs/scenarios.md").replace("\r\n", "\n");
    let (_, section) = manual
        .split_once(&format!("\n## {heading}\n"))
        .expect("the manual has the section");
    let section = section.split("\n## ").next().unwrap_or_default();

    let mut examples = Vec::new();
    for row in section.lines().filter(|line| line.starts_with('|')) {
        // The first column has names, except for settings.
        let cells = match heading {
            "Settings" => row,
            _ => row.splitn(3, '|').nth(2).unwrap_or_default(),
        };
        let in_backticks = cells.split('`').skip(1).step_by(2);
        examples.extend(in_backticks.map(|code| code.replace("\\|", "|")));
    }
    examples.retain(|code| !code.contains('…') && !FRAGMENTS.contains(&code.as_str()));
    examples
}

#[test]
fn the_examples_of_the_manual_are_understood() {
    // Each example goes between `before` and `after`. `count_floor` guards against a table that is silently skipped.
    for (heading, before, after, count_floor) in [
        ("Settings", "", "\nat 0 ms: crash S1", 20),
        ("Instructions", "at 0 ms: ", "", 40),
        ("Conditions", "at 0 ms: expect ", "", 80),
        ("Conditions", "at 0 ms: expect ", " within 1 s", 80),
        ("Conditions", "when ", " within 1 s: crash S1", 80),
        ("Conditions", "then: say: Go.\n  goal: ", " for 1 s", 80),
    ] {
        let examples = examples(heading);
        assert!(examples.len() > count_floor, "{heading}: {}", examples.len());
        for example in examples {
            let scenario = Scenario::parse(&format!("title: t\n{before}{example}{after}"));
            // Ignore configuration errors: "lease drift" parses, but is only valid together with check-quorum.
            let error = scenario
                .err()
                .filter(|error| !matches!(error.kind, ParseErrorKind::Config(_)));
            assert_eq!(error, None, "{example}");
        }
    }
}

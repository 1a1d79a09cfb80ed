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

/// The lines of a page's code blocks, without what is translated: comments, titles, captions and descriptions.
fn code_in(page: &str) -> Vec<&str> {
    const PLACEHOLDER: &str = r#"<p style="min-height: 500px">"#;
    const PROSE: [(&str, &str); 3] = [("title:", "标题:"), ("say:", "说:"), (PLACEHOLDER, PLACEHOLDER)];
    let lines = page.split("```").skip(1).step_by(2).flat_map(str::lines);
    let code = lines.map(|line| {
        let is_prose =
            |(english, chinese): &(&str, &str)| [english, chinese].iter().any(|start| line.trim().starts_with(**start));
        match (PROSE.into_iter().find(is_prose), line.split_once("](")) {
            (Some((keyword, _)), _) => keyword,
            (None, Some((_, image))) => image,
            (None, None) => line.split(" # ").next().unwrap_or_default().trim_end(),
        }
    });
    code.collect()
}

#[test]
fn each_chinese_page_has_the_commands_and_scripts_of_its_twin() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut line_count = 0;
    for path in ["README", "docs/using", "docs/first-figure", "docs/teaching"] {
        let read = |suffix| std::fs::read_to_string(root.join(format!("{path}{suffix}.md"))).unwrap();
        let (english, chinese) = (read(""), read(".zh"));
        assert_eq!(code_in(&english), code_in(&chinese), "{path}");
        line_count += code_in(&english).len();

        let name = path.trim_start_matches("docs/");
        assert_eq!(english.lines().nth(2), Some(&*format!("[中文]({name}.zh.md)")));
        assert_eq!(chinese.lines().nth(2), Some(&*format!("[English]({name}.md)")));
    }
    assert!(line_count > 10, "{line_count}");
}

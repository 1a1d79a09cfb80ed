//! Tests the size limits on a scenario's values, lines and whole text, and that errors stay short for huge input.
//!
//! In the scripts below, `_` is a placeholder for a very long word. Line 1 is always the title.

use playground_text::Lang;
use raft_scenario::{ParseErrorKind, Scenario, SizeLimit};

/// The messages about one script must be shorter than this, in bytes.
const MESSAGE_BYTES_LIMIT: usize = 3_000;

/// The limit that a script exceeds and the line of the error, or `None` if the script parses.
fn exceeded_limit(script: &str) -> Option<(SizeLimit, usize)> {
    let error = Scenario::parse(&format!("title: t\n{script}")).err()?;
    match error.kind {
        ParseErrorKind::ExceedsLimit(limit) => Some((limit, error.line)),
        _ => panic!("{error}"),
    }
}

#[test]
#[ignore = "slow"]
fn a_value_has_a_limit_wherever_it_appears() {
    let longest = "v".repeat(SizeLimit::Value.bytes_max());
    for script in [
        "then: write x=_",
        "then: write _=1",
        "then: write x=\" _\"",
        "then: read _",
        "when S1 has x=_",
        "when c1 was told x=_",
        "then: drop the request with x=_",
    ] {
        assert_eq!(exceeded_limit(&script.replace('_', &longest)), None, "{script}");
        let too_long = script.replace('_', &format!("{longest}v"));
        assert_eq!(exceeded_limit(&too_long), Some((SizeLimit::Value, 2)), "{script}");
    }
}

#[test]
fn a_line_and_a_scenario_have_limits() {
    let longest = "#".repeat(SizeLimit::Line.bytes_max());
    assert_eq!(exceeded_limit(&format!("then\n{longest}")), None);
    assert_eq!(exceeded_limit(&format!("then\n{longest}#")), Some((SizeLimit::Line, 3)));

    // Two lines of the maximum length exceed the limit for the whole scenario.
    let too_large = format!("then\n{longest}\n{longest}");
    assert_eq!(exceeded_limit(&too_large), Some((SizeLimit::Scenario, 1)));
    let error = raft_scenario::check_file(too_large.as_bytes(), &too_large).unwrap_err();
    assert_eq!(error.text(Lang::En), "a scenario can have at most 2 MB");
}

#[test]
#[ignore = "slow"]
fn errors_and_failures_shorten_what_they_quote() {
    let long = "w".repeat(50_000);
    for script in [
        "_",
        "version: _",
        "text _",
        "names: _",
        "without: _",
        "then: _",
        "then: drop _",
        "then: crash zone _",
        "then: write x=_\nwhen S1 has x=_: expect S1 has x=1 or S1 logged x=1 or c1 was told x=1",
        "then: expect S1 has _=1",
    ] {
        let messages: Vec<_> = match Scenario::parse(&format!("title: t\n{}", script.replace('_', &long))) {
            Err(error) => vec![error.describe()],
            Ok(scenario) => {
                let failures = scenario.play().failures.into_iter();
                failures
                    .flat_map(|failure| [failure.describe(), failure.situation])
                    .collect()
            }
        };
        let len: usize = messages.iter().map(|text| text.text(Lang::En).len()).sum();
        assert!((1..MESSAGE_BYTES_LIMIT).contains(&len), "{script}: {len}");
    }
}

#[test]
fn a_failure_describes_only_the_start_of_a_wide_condition() {
    let alternatives: Vec<String> = (0..1_000).map(|nth| format!("S1 has k{nth}=1")).collect();
    let scenario = Scenario::parse(&format!("title: t\nthen: expect {}", alternatives.join(" or "))).unwrap();
    let situation = scenario.play().failures[0].situation.text(Lang::En);
    assert!(situation.contains("k0"), "{situation}");
    assert!(situation.len() < MESSAGE_BYTES_LIMIT, "{situation}");
}

#[test]
#[ignore = "slow"]
fn only_the_first_failures_are_reported() {
    let text = format!("title: t\n{}", "then: expect S2 leads\n".repeat(5_000));
    let failures = Scenario::parse(&text).unwrap().play().failures;
    assert_eq!(failures.len(), 100);
    assert_eq!(failures[0].line, 2);
}

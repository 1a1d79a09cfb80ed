//! Zones in scenarios.

use playground_text::Lang;
use raft_scenario::Scenario;

fn failures(script: &str) -> Vec<String> {
    let scenario = Scenario::parse(&format!("title: t\n{script}")).unwrap_or_else(|error| panic!("{error}"));
    scenario
        .play()
        .failures
        .iter()
        .map(|failure| failure.message().text(Lang::En))
        .collect()
}

#[test]
fn a_zone_stands_for_its_servers() {
    let script = r#"zones: New York: 2 + 上海: 2 + cloud: 1/1L @ 2, 30, 30 ms  # A comment.
servers: 6
at 0 ms: isolate zone "new york" for 1 s; crash zone 上海
    expect S1 can reach S2 and S1 cannot reach S5 and S5 cannot reach S2 and S5 can reach S6
    expect zone 上海 is down and zone cloud is up and S6 is a learner
+1100 ms: expect S1 can reach S5
    partition zone cloud | the rest
    rejoin zone cloud
    expect S6 can reach S2"#;
    assert_eq!(failures(script), [""; 0]);
}

#[test]
fn mistakes_about_zones_are_reported() {
    assert_eq!(
        failures("zones: 1 + 1\nthen: crash zone C"),
        ["there is no such zone: crash zone C"]
    );
    let error = Scenario::parse("title: t\nservers: 3\nzones: 3 + 2\nthen").unwrap_err();
    assert_eq!(
        error.to_string(),
        "line 2, column 1: the zones add up to a different number of servers; write \"servers: 5\""
    );
}

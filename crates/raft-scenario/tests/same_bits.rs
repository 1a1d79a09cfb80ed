//! `raft-sim`'s `violations.txt` has a recording for each property that an included scenario violates.
//! `UPDATE_GOLDENFILES=1` regenerates the file. This test only counts the recordings; `raft-sim`'s tests replay them.

use raft_scenario::Scenario;
use raft_scenario::included::{self, Included};
use raft_sim::{Code, Property};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../raft-sim/tests/violations.txt");

#[test]
fn violated_properties_have_golden_recordings() {
    let scenarios: Vec<_> = included::all().map(Included::scenario).collect();
    let first_to_violate = |property| scenarios.iter().find(|scenario| scenario.violates().contains(property));
    let violating: Vec<_> = Property::ALL.iter().filter_map(first_to_violate).collect();
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        let lines = violating.iter().copied().map(golden_line);
        std::fs::write(FILE, lines.collect::<String>()).expect("a writable golden file");
    }
    let golden = std::fs::read_to_string(FILE).expect("the golden file exists");
    assert_eq!(golden.lines().count(), violating.len());
}

/// Plays a scenario, and returns the hash of its history followed by its encoded recording.
fn golden_line(scenario: &Scenario) -> String {
    let play = scenario.play();
    let code = Code::new(play.recording, play.end, play.trace_hash).encode();
    format!("{} {code}\n", play.trace_hash)
}

//! The built-in scenarios of every release still play.
//!
//! `released/` has one frozen file for each release. In it, each scenario follows a line `==> NAME`, on which later
//! releases add the code that `cargo xtask play --code` printed for it.

use std::io::Read as _;

use flate2::read::GzDecoder;
use raft_core::Retention;
use raft_scenario::{Play, Scenario};
use raft_sim::Code;

/// Plays the scenarios of a release, and returns how many there are and the names of those with another history.
fn play_release(release: &str) -> (usize, Vec<String>) {
    let path = format!("{}/tests/released/{release}.txt.gz", env!("CARGO_MANIFEST_DIR"));
    let mut all = String::from("\n");
    let file = std::fs::File::open(path).expect("the release has a file");
    GzDecoder::new(file).read_to_string(&mut all).expect("compressed text");
    let (mut count, mut changed) = (0, Vec::new());
    for part in all.split("\n==> ").skip(1) {
        let (head, text) = part.split_once('\n').expect("a name and a script");
        let (name, code) = head.split_once(' ').unzip();
        let name = name.unwrap_or(head);
        let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let play = scenario.play_as_written();
        assert_eq!(play.failures, [], "{name}");
        let code = code.map(|code| Code::decode(code).expect("a valid code"));
        if code.is_some_and(|code| code.recording != play.recording || !code.matches(play.trace_hash)) {
            changed.push(name.to_owned());
        }
        count += 1;
    }
    (count, changed)
}

#[test]
fn scenarios_of_early_releases_hold() {
    let counts = ["be85307", "48a382b", "4597d0d5"].map(|release| play_release(release).0);
    assert_eq!(counts, [62, 77, 98]);
}

#[test]
fn scenarios_of_dc2a0e0c_keep_their_histories() {
    assert_eq!(play_release("dc2a0e0c"), (109, Vec::new()));
}

/// S3 misses a write, and returns right after the leader has taken a snapshot by hand.
fn after_a_manual_snapshot(steps: &str) -> Play {
    let text = format!(
        "title: t\nservers: 3\ncompaction keeps: 0 entries\n\
         at 0 ms: crash S3; time out S1\n\
         when S1 leads: write x=1 by c1 to S1\n\
         +400 ms: take a snapshot on S1; restart S3\n{steps}"
    );
    Scenario::parse(&text).expect("the script parses").play_as_written()
}

#[test]
fn a_manual_snapshot_is_sent_if_the_script_expects_it() {
    let play = after_a_manual_snapshot("when S3 installed a snapshot");
    assert_eq!(play.failures, []);
    assert_eq!(play.recording.config.manual_retention, Retention::ForFollowers);
    assert!(play.recording.config.former_leaders_answer);
}

#[test]
fn a_script_that_holds_is_played_once() {
    let play = after_a_manual_snapshot("when S3 has x=1: expect not S3 installed a snapshot");
    assert_eq!(play.failures, []);
    assert_eq!(play.recording.config.manual_retention, Retention::ForNextLeader);
}

#[test]
fn a_failing_script_shows_its_own_mistake() {
    let play = after_a_manual_snapshot("when S3 installed a snapshot\nthen: expect S3 leads");
    let lines: Vec<usize> = play.failures.iter().map(|failure| failure.line).collect();
    assert_eq!(lines, [8]);
}

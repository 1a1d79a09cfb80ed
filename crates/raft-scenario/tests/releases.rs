//! The built-in scenarios of every release still play.
//!
//! `released/` has one frozen file for each release. In it, each scenario follows a line `==> NAME`, on which later
//! releases add the code that `cargo xtask play --code` printed for it.

use std::io::Read as _;

use flate2::read::GzDecoder;
use raft_core::Retention;
use raft_scenario::{Judge, Play, Scenario, Verdict, without_solution};
use raft_sim::{Code, Moment};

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

#[test]
fn scenarios_of_129c5561_keep_their_histories() {
    assert_eq!(play_release("129c5561"), (109, Vec::new()));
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

#[test]
fn a_script_can_choose_the_reserve() {
    let text = "title: t\nservers: 3\ncompaction keeps: 0 entries\nmanual snapshot reserve: for followers\n\
        at 0 ms: crash S3; time out S1\n+400 ms: take a snapshot on S1; restart S3\nwhen S3 installed a snapshot";
    assert_eq!(Scenario::parse(text).unwrap().play().failures, []);
}

#[test]
fn an_older_puzzle_gets_its_snapshot_sent_and_so_does_its_homework() {
    let text = "title: t\ngoal: S3 installed a snapshot\nmay: write, crash, restart, take snapshots\n\
        servers: 3\ncompaction keeps: 0 entries\n\
        at 100 ms: time out S1\nwhen S1 has all matched:\n    say: Make S1 send a snapshot.\n\
        solution:\n+10 ms: crash S3; write x=1 by c1 to S1\nwhen c1 was told x=1: take a snapshot on S1; restart S3";
    let scenario = Scenario::parse(text).unwrap();
    assert_ne!(scenario.play().failures, []);
    let solved = scenario.play_as_written();
    assert_eq!(solved.failures, []);

    let homework = Scenario::parse(&without_solution(text).unwrap()).unwrap();
    assert_eq!(homework.play_as_written().recording.config, solved.recording.config);

    // Homework that was copied without the reserve accepts the solution too.
    let start = scenario.play();
    let mut judge = Judge::new(&start.stops[0].task, &start.recording, start.stops[0].moment);
    let until = Moment {
        step: u64::MAX,
        at: solved.end.at.after_us(1_000_000),
    };
    assert!(matches!(
        judge.verdict(&solved.recording, until),
        Verdict::Solved { .. }
    ));
}

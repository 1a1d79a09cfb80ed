//! The built-in scenarios of every release still play.
//!
//! `released/` has one frozen file for each release. In it, each scenario follows a line `==> NAME`, on which later
//! releases add the code that `cargo xtask play --code` printed for it.

use std::io::Read as _;

use flate2::read::GzDecoder;
use raft_scenario::{Judge, Scenario, Verdict, included, without_solution};
use raft_sim::{Code, Moment};

/// The name, the code and the text of each scenario in a release.
fn scenarios_of(release: &str) -> Vec<(String, Option<Code>, String)> {
    let path = format!("{}/tests/released/{release}.txt.gz", env!("CARGO_MANIFEST_DIR"));
    let mut all = String::from("\n");
    let file = std::fs::File::open(path).expect("the release has a file");
    GzDecoder::new(file).read_to_string(&mut all).expect("compressed text");
    let scenario = |part: &str| {
        let (head, text) = part.split_once('\n').expect("a name and a script");
        let (name, code) = head.split_once(' ').unzip();
        let code = code.map(|code| Code::decode(code).expect("a valid code"));
        (name.unwrap_or(head).to_owned(), code, text.to_owned())
    };
    all.split("\n==> ").skip(1).map(scenario).collect()
}

struct PlayedRelease {
    scenario_count: usize,
    /// The scenarios whose history differs from the released code.
    changed: Vec<String>,
}

/// Plays the scenarios of a release, all of which must pass.
fn play_release(release: &str) -> PlayedRelease {
    let mut count = 0;
    let mut changed = Vec::new();
    for (name, code, text) in scenarios_of(release) {
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let play = scenario.play_as_written();
        assert_eq!(play.failures, [], "{name}");
        if code.is_some_and(|code| code.recording != play.recording || !code.matches(play.trace_hash)) {
            changed.push(name);
        }
        count += 1;
    }
    PlayedRelease {
        scenario_count: count,
        changed,
    }
}

#[test]
fn scenarios_of_early_releases_hold() {
    assert_eq!(play_release("be85307").scenario_count, 62);
    assert_eq!(play_release("48a382b").scenario_count, 77);
    assert_eq!(play_release("4597d0d5").scenario_count, 98);
}

#[test]
fn scenarios_of_dc2a0e0c_keep_their_histories() {
    let played = play_release("dc2a0e0c");
    assert_eq!(played.scenario_count, 109);
    assert_eq!(played.changed, [""; 0]);
}

#[test]
fn scenarios_of_129c5561_keep_their_histories() {
    let played = play_release("129c5561");
    assert_eq!(played.scenario_count, 109);
    assert_eq!(played.changed, [""; 0]);
}

#[test]
fn scenarios_of_f6458532_keep_their_histories() {
    let played = play_release("f6458532");
    assert_eq!(played.scenario_count, 109);
    assert_eq!(played.changed, [""; 0]);
}

#[test]
fn released_solutions_solve_the_current_puzzles() {
    let mut count = 0;
    for (name, _, text) in ["129c5561", "f6458532"].into_iter().flat_map(scenarios_of) {
        let released = Scenario::parse(&text).unwrap();
        let name = name.rsplit('/').next().unwrap().trim_end_matches(".raft");
        if released.puzzle.is_none() {
            continue;
        }
        let solved = released.play();
        let current = included::named(name).expect(name).scenario().play();
        let mut judge = Judge::new(&current.stops[0].task, &current.recording, current.stops[0].moment);
        let until = Moment {
            step: u64::MAX, // Only the time limits the replay.
            at: solved.end.at.after_us(1_000_000),
        };
        let verdict = judge.verdict(&solved.recording, until);
        assert!(matches!(verdict, Verdict::Solved { .. }), "{name}: {verdict:?}");
        count += 1;
    }
    assert_eq!(count, 2 * 16, "16 puzzles in each release");
}

/// This puzzle has no `version:` line and relies on an older default for "manual snapshot reserve". It fails under
/// `play`, but `play_as_written` retries it with the older setting.
#[test]
fn an_older_puzzle_gets_its_snapshot_sent_and_so_does_its_homework() {
    let text = "title: t\n\
        goal: S3 installed a snapshot\n\
        may: write, crash, restart, take snapshots\n\
        servers: 3\n\
        compaction keeps: 0 entries\n\
        at 100 ms: time out S1\n\
        when S1 has all matched:\n\
        \x20   say: Make S1 send a snapshot.\n\
        solution:\n\
        +10 ms: crash S3; write x=1 by c1 to S1\n\
        when c1 was told x=1: take a snapshot on S1; restart S3";
    let scenario = Scenario::parse(text).unwrap();
    assert_ne!(scenario.play().failures, []);
    let solved = scenario.play_as_written();
    assert_eq!(solved.failures, []);

    let homework = Scenario::parse(&without_solution(text).unwrap()).unwrap();
    assert_eq!(homework.play_as_written().recording.config, solved.recording.config);

    // Homework that was copied without that setting accepts the solution too.
    let start = scenario.play();
    let mut judge = Judge::new(&start.stops[0].task, &start.recording, start.stops[0].moment);
    let until = Moment {
        step: u64::MAX, // Only the time limits the replay.
        at: solved.end.at.after_us(1_000_000),
    };
    assert!(matches!(
        judge.verdict(&solved.recording, until),
        Verdict::Solved { .. }
    ));
}

//! Tests backward compatibility: the built-in scenarios of every earlier release must still pass.
//!
//! A release is named by its commit, and its scenarios are frozen in `released/COMMIT.txt.gz`. There, each script
//! follows a line `==> NAME` or, in later releases, `==> NAME CODE`. The *code* is the encoded history that
//! `cargo xtask play --code` printed at the time. A scenario with a code must still produce exactly that history.

use std::io::Read as _;

use flate2::read::GzDecoder;
use raft_scenario::{Judge, Play, Scenario, Verdict, included, without_solution};
use raft_sim::{Code, Moment};

struct ReleasedScenario {
    name: String,
    code: Option<Code>,
    text: String,
}

/// Parses a section of a release's file, after its `==> `.
fn parse_section(section: &str) -> ReleasedScenario {
    let (heading, text) = section.split_once('\n').expect("a name and a script");
    let (name, code) = match heading.split_once(' ') {
        Some((name, code)) => (name, Some(Code::decode(code).expect("a valid code"))),
        None => (heading, None),
    };
    ReleasedScenario {
        name: name.to_owned(),
        code,
        text: text.to_owned(),
    }
}

fn read_release(release: &str) -> Vec<ReleasedScenario> {
    let path = format!("{}/tests/released/{release}.txt.gz", env!("CARGO_MANIFEST_DIR"));
    // The leading newline lets the first heading be split off like all the others.
    let mut all = String::from("\n");
    let file = std::fs::File::open(path).expect("the release has a file");
    GzDecoder::new(file).read_to_string(&mut all).expect("compressed text");
    all.split("\n==> ").skip(1).map(parse_section).collect()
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
    for ReleasedScenario { name, code, text } in read_release(release) {
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let play = scenario.play_as_written();
        assert_eq!(play.failures, [], "{name}");
        assert!(code.iter().all(|code| code.recording == play.recording), "{name}");
        if code.is_some_and(|code| !code.matches(play.trace_hash)) {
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
#[ignore = "slow"]
fn scenarios_of_early_releases_hold() {
    assert_eq!(play_release("be85307").scenario_count, 62);
    assert_eq!(play_release("48a382b").scenario_count, 77);
    assert_eq!(play_release("4597d0d5").scenario_count, 98);
}

/// These scenarios lose a confirmed write to a leader that was elected before the write was confirmed. The releases
/// reported that late or never, and a report is part of the history.
const CORRECTED: [&str; 4] = [
    "adopt-higher-term.raft",
    "compare-term-first.raft",
    "only-voters-count.raft",
    "refuse-lower-term.raft",
];

#[test]
#[ignore = "slow"]
fn scenarios_of_later_releases_keep_their_histories() {
    for release in ["dc2a0e0c", "129c5561", "f6458532", "f585d304", "b27cf527"] {
        let played = play_release(release);
        assert_eq!(played.scenario_count, 109, "{release}");
        assert_eq!(played.changed, CORRECTED, "{release}");
    }
    for release in ["49de3b65", "242bdbc0", "60855210", "1e592d1f"] {
        let played = play_release(release);
        assert_eq!(played.scenario_count, 109, "{release}");
        assert_eq!(played.changed, [""; 0], "{release}");
    }
}

/// Judges whether the moves in `solution` meet the goals of `puzzle`, at the latest a second after the solution ends.
fn judge_solution(puzzle: &Play, solution: &Play) -> Verdict {
    // A puzzle's first caption states its task.
    let start = &puzzle.stops[0];
    let mut judge = Judge::new(&start.task, &puzzle.recording, start.moment);
    let until = Moment {
        step: u64::MAX, // Only the time limits the replay.
        at: solution.end.at.after_us(1_000_000),
    };
    judge.verdict(&solution.recording, until)
}

#[test]
#[ignore = "slow"]
fn released_solutions_solve_the_current_puzzles() {
    let mut count = 0;
    let releases = [
        "129c5561", "f6458532", "f585d304", "b27cf527", "49de3b65", "242bdbc0", "60855210", "1e592d1f",
    ];
    for ReleasedScenario { name, text, .. } in releases.into_iter().flat_map(read_release) {
        let released = Scenario::parse(&text).unwrap();
        let name = name.rsplit('/').next().unwrap().trim_end_matches(".raft");
        if released.puzzle.is_none() {
            continue;
        }
        let solved = released.play();
        let current = included::named(name).expect(name).scenario().play();
        let verdict = judge_solution(&current, &solved);
        assert!(matches!(verdict, Verdict::Solved { .. }), "{name}: {verdict:?}");
        count += 1;
    }
    assert_eq!(count, releases.len() * 16, "16 puzzles in each release");
}

/// This puzzle has no `version:` line and relies on an older default for "manual snapshot reserve". It fails under
/// `play`, but `play_as_written` retries it with the older setting. Its *homework*, the copy without the solution that
/// students get, must keep that setting.
#[test]
fn an_unversioned_puzzle_and_its_homework_keep_the_old_snapshot_default() {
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

    // Homework that runs with the default setting accepts the solution too.
    let verdict = judge_solution(&scenario.play(), &solved);
    assert!(matches!(verdict, Verdict::Solved { .. }));
}

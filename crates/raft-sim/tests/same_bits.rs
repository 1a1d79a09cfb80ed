//! Determinism: a recording always gives the same *trace hash*, a hash of all its events. This file checks that
//! natively, and `e2e/` checks it in browsers.
//!
//! - `same_bits.txt` has a thousand lines, each with a hash and a *code*: a recording and a moment, as in a link.
//! - `violations.txt` has such a line for each property that a scenario violates.
//! - `released_hashes.txt` has the hashes that the thousand recordings had in the last release.
//!
//! If a change to the simulator is meant to alter histories,
//! `UPDATE_GOLDENFILES=1 cargo test -p raft-sim -p raft-scenario --test integration same_bits::` writes the files
//! again, and the commit message must mention it.

use raft_sim::{Code, Recording, Timeline, TraceHash};

use crate::drawn;

const GOLDEN: &str = include_str!("same_bits.txt");
const VIOLATIONS: &str = include_str!("violations.txt");
const RECORDINGS: u64 = 1_000;

/// The trace hash at the moment that a code shows.
fn replay(code: &Code) -> TraceHash {
    let mut timeline = Timeline::replay(code.recording.clone());
    timeline.seek(code.moment);
    assert_eq!(timeline.moment(), code.moment, "replay reaches the code's moment");
    timeline.world().trace_hash()
}

#[test]
fn same_bits_everywhere() {
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        return write_golden_file();
    }
    assert_eq!(GOLDEN.lines().count(), RECORDINGS as usize);
    for line in GOLDEN.lines().chain(VIOLATIONS.lines()) {
        let (hash, code) = line.split_once(' ').expect("a hash and a code");
        let code = Code::decode(code).expect("a valid code");
        assert_eq!(
            replay(&code).to_string(),
            hash,
            "a history has changed; if that is intended, regenerate same_bits.txt: {line}"
        );
    }
}

/// A bug fix may only change links in which the bug occurred. A fix that changes ordinary histories needs a field in
/// `Config` that is off in old links.
#[test]
fn few_released_histories_have_changed() {
    let released = include_str!("released_hashes.txt").lines();
    assert_eq!(released.clone().count(), RECORDINGS as usize);
    let changed = GOLDEN
        .lines()
        .zip(released)
        .filter(|(line, hash)| !line.starts_with(hash));
    let changed = changed.count();
    assert!(changed <= 30, "{changed} histories have changed");
}

fn write_golden_file() {
    let line = |recording: Recording, moment, hash| {
        let code = Code::new(recording, moment, hash);
        format!("{hash} {}\n", code.encode())
    };
    let random = (1..=RECORDINGS).map(|seed| {
        let (recording, moment) = drawn::history(seed);
        let mut timeline = Timeline::replay(recording.clone());
        timeline.seek(moment);
        line(recording, moment, timeline.world().trace_hash())
    });
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/same_bits.txt");
    std::fs::write(path, random.collect::<String>()).expect("a writable golden file");
}

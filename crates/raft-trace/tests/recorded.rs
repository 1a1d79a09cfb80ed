//! Recorded runs of real libraries.
//!
//! - `etcd-*`: etcd-io/raft at commit cdfbeed, built `with_tla` and traced by `helpers/etcd.go`. Three `RawNode`s
//!   follow a script, or in `etcd-random` meet lost messages, snapshots, and crashes before they have saved.
//! - `pysyncobj-*`: PySyncObj 0.3.17 with its own indexes. Three servers on one machine take snapshots, are cut off and
//!   restart.

use std::fs::File;
use std::io::read_to_string;
use std::path::Path;

use raft_core::Rule;
use raft_trace::{Guarantee, History, State, Verdict};

fn open(name: &str) -> File {
    File::open(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/recorded").join(name)).unwrap()
}

fn history(name: &str) -> History {
    let mut trace = raft_trace::read(open(&format!("{name}.jsonl.gz"))).unwrap();
    assert_eq!(trace.runs.len(), 1, "{name}");
    assert_eq!(trace.skipped, [], "{name}");
    trace.runs.remove(0).history
}

#[test]
fn correct_runs_have_no_findings() {
    for name in [
        "etcd-crash-before-save",
        "etcd-late-append",
        "etcd-snapshot-same-length",
        "etcd-random",
        "pysyncobj-correct",
    ] {
        let history = history(name);
        assert_eq!(raft_trace::verdict(&history), Verdict::default(), "{name}");
        let mistake = raft_trace::first_mistake(&history, &[]);
        assert!(mistake.is_none(), "{name}: {mistake:?}");
    }
}

/// The log that an etcd server really had when it wrote a line of the trace.
struct RealLog {
    line: u64,
    first_index: u64,
    last_index: u64,
    terms: Vec<u64>,
}

impl RealLog {
    /// Parses a row such as `40 3 5 1 1 2`: at line 40, the log had entries 3 to 5, from terms 1, 1 and 2.
    fn parse(row: &str) -> RealLog {
        let numbers: Vec<u64> = row.split(' ').map(|word| word.parse().unwrap()).collect();
        let [line, first_index, last_index, ref terms @ ..] = numbers[..] else {
            panic!("{row}")
        };
        RealLog {
            line,
            first_index,
            last_index,
            terms: terms.to_vec(),
        }
    }
}

/// Applies the events up to and including this line of the trace.
fn replay_through(line: u64, state: &mut State, history: &History) {
    while let Some(next) = history.events().get(state.position())
        && u64::from(next.line) <= line
    {
        state.advance(history);
    }
}

/// The reader has to infer the terms of etcd's entries. It must never be wrong, and must know more than 95% of them.
#[test]
fn inferred_logs_match_etcd() {
    let history = history("etcd-random");
    let rows = read_to_string(flate2::read::GzDecoder::new(open("etcd-random.logs.gz"))).unwrap();
    let mut state = history.state(0);
    let mut known = 0;
    let mut total = 0;
    for real in rows.lines().map(RealLog::parse) {
        let line = real.line;
        replay_through(line, &mut state, &history);
        let last_event = &history.events()[state.position() - 1];
        let log = &state.server(last_event.server).log;

        assert_eq!(log.last_index(), real.last_index, "line {line}");
        for (index, &term) in (real.first_index..).zip(&real.terms) {
            let inferred = log.get(index).and_then(|entry| history.entry(entry).term);
            assert!(
                inferred.is_none_or(|inferred| inferred == term),
                "line {line}, entry {index}"
            );
            known += u32::from(inferred.is_some());
            total += 1;
        }
    }
    assert!(known * 100 > total * 95, "{known} of {total} entries are known");
}

/// A follower takes the leader's commit index from the first part of a snapshot, while it still has its own entries.
#[test]
fn unchecked_commit_is_reported_first() {
    let history = history("pysyncobj-stale-commit");
    let violations = raft_trace::check(&history);
    let first = &violations[0];
    assert_eq!(first.guarantee, Guarantee::StateMachineSafety);
    assert_eq!(first.rule, Some(Rule::BoundCommitByMatch));
    assert_eq!(history.events()[first.event as usize].line, 602);
}

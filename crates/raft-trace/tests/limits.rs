//! A small file cannot exhaust memory, and a report quotes only the start of a long text.

use std::io::{ErrorKind, Write as _};

use raft_trace::Reader;
use raft_trace_check::internal::{Limits, TooLarge};

/// Limits that a test can reach quickly. Most tests try an input at a limit, and one just above it.
const SMALL: Limits = Limits {
    file_bytes: 2_000_000,
    lines: 50_000,
    line_bytes: 100_000,
    event_bytes: 10_000,
    name_bytes: 10,
    events: 30_000,
    runs: 5,
    memory_bytes: 100_000_000,
};

/// Input is pushed in pieces of this many bytes, so that the pieces end in the middle of lines.
const PIECE_LEN: usize = 777;
const ALL_AT_ONCE: usize = usize::MAX;
const MB: usize = 1_000_000;
const EVENT: &str = "{\"t\":1,\"server\":\"a\"}\n";

pub(crate) fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    gzip.write_all(bytes).unwrap();
    gzip.finish().unwrap()
}

/// Reads a trace in pieces of `piece_len` bytes. Returns its number of events, or the limit that it exceeds.
fn load(limits: Limits, bytes: &[u8], piece_len: usize) -> Result<usize, TooLarge> {
    let mut reader = Reader::with_limits(limits);
    bytes.chunks(piece_len).for_each(|piece| reader.push(piece));
    let mut loading = reader.load();
    // Each call does a little of the work, and returns whether more remains.
    while loading.advance(100) {}
    let too_large = loading.too_large();
    let runs = loading.finish().runs;
    assert!(
        too_large.is_none() || runs.is_empty(),
        "a part of a file is never judged"
    );
    match too_large {
        Some(limit) => Err(limit),
        None => Ok(runs.iter().map(|run| run.history.events().len()).sum()),
    }
}

/// Expects the same result however the text is packed and split.
#[track_caller]
fn check(text: &str, expected: Result<usize, TooLarge>) {
    let plain = text.as_bytes();
    for bytes in [plain, &gzip(plain), &gzip(&gzip(plain))] {
        for piece_len in [PIECE_LEN, ALL_AT_ONCE] {
            assert_eq!(load(SMALL, bytes, piece_len), expected);
        }
    }
}

#[test]
fn a_file_is_limited_by_its_unpacked_size() {
    // 2,000 lines of 1,000 bytes are exactly the limit. None of them is an event.
    let lines = ("x".repeat(999) + "\n").repeat(2_000);
    check(&lines, Ok(0));
    check(&(lines + "x"), Err(TooLarge::File { bytes_max: 2_000_000 }));
}

#[test]
fn lines_are_limited_in_number() {
    check(&"\n".repeat(50_000), Ok(0));
    check(&"\n".repeat(50_001), Err(TooLarge::Lines { max: 50_000 }));
}

#[test]
fn lines_are_limited_in_length() {
    let too_long = Err(TooLarge::Line {
        line: 2,
        bytes_max: 100_000,
    });
    let longest = EVENT.to_owned() + &"x".repeat(100_000);
    for end in ["", "\n"] {
        check(&format!("{longest}{end}"), Ok(1));
        check(&format!("{longest}x{end}"), too_long);
    }

    // An object that spans many lines counts as one line.
    check(&format!("{EVENT}{{\n{}", "\"a\": 1,\n".repeat(20_000)), too_long);
}

#[test]
fn a_line_of_many_events_can_be_longer_than_one_event() {
    let events = vec![EVENT.trim(); 1_000].join(",");
    check(&format!("[{events}]"), Ok(1_000));
    check(&format!("{{\"events\":[{events}]}}"), Ok(1_000));
}

#[test]
fn events_are_limited_in_length() {
    let too_long = Err(TooLarge::Event {
        line: 1,
        bytes_max: 10_000,
    });
    // The log alone takes 10,000 bytes.
    let long = format!("{{\"t\":1,\"server\":\"a\",\"log\":[{}1]}}", "1,".repeat(5_000));
    check(&long, too_long);
    // The limit also applies inside a list of events, and to an object that is never closed.
    check(&format!("{{\"events\":[{long}]}}"), too_long);
    check(&format!("{{{}", "\"a\":1,".repeat(2_000)), too_long);
}

#[test]
fn names_are_limited_in_length() {
    let voting_for = |name| format!("{EVENT}{{\"t\":1,\"server\":\"a\",\"vote\":\"{name}\"}}");
    check(&voting_for("0123456789"), Ok(2));
    check(
        &voting_for("0123456789a"),
        Err(TooLarge::Name { line: 2, bytes_max: 10 }),
    );
}

#[test]
fn events_are_limited_in_number() {
    assert_eq!(load(SMALL, EVENT.repeat(30_000).as_bytes(), PIECE_LEN), Ok(30_000));
    assert_eq!(
        load(SMALL, EVENT.repeat(30_001).as_bytes(), PIECE_LEN),
        Err(TooLarge::Events { max: 30_000 })
    );
}

#[test]
fn runs_are_limited_in_number() {
    // Without a marker, a new run begins when both servers are in term 0 again.
    let unmarked = concat!(
        "{\"t\":1,\"server\":\"a\",\"term\":0}\n",
        "{\"t\":1,\"server\":\"b\",\"term\":0}\n",
        "{\"t\":1,\"server\":\"a\",\"term\":1}\n",
        "{\"t\":1,\"server\":\"b\",\"term\":1}\n",
    );
    check(&unmarked.repeat(5), Ok(20));

    let go_test_marker = "=== RUN   Test\n";
    let json_marker = "{\"run\":\"a\"}\n";
    for run in [go_test_marker, json_marker, unmarked] {
        check(&run.repeat(6), Err(TooLarge::Runs { max: 5 }));
    }
}

/// A trace of `count` events. `fields` gives the extra JSON fields for each event's number, counting from 1.
fn events_with(count: usize, fields: impl Fn(usize) -> String) -> String {
    let line = |nth| format!("{{\"t\":1,\"server\":\"a\",{}}}\n", fields(nth));
    (1..=count).map(line).collect()
}

/// Expects the trace to exceed this memory limit, and to fit into four times as much.
#[track_caller]
fn check_exceeds_memory(text: &str, memory_bytes: usize) {
    let tight = Limits {
        memory_bytes,
        ..Limits::default()
    };
    let loaded = load(tight, text.as_bytes(), PIECE_LEN);
    assert!(matches!(loaded, Err(TooLarge::Memory { .. })), "{loaded:?}");

    let roomy = Limits {
        memory_bytes: 4 * memory_bytes,
        ..tight
    };
    assert!(load(roomy, text.as_bytes(), PIECE_LEN).is_ok());
}

#[test]
fn memory_counts_listed_entries() {
    let thousand_entries = format!("\"log\":[{}1]", "1,".repeat(999));
    check_exceeds_memory(&events_with(300, |_| thousand_entries.clone()), MB);
}

/// A log can be given as just its length, so a few bytes can imply thousands of entries.
#[test]
fn memory_counts_implied_entries() {
    check_exceeds_memory(&events_with(40, |nth| format!("\"log\":{}", nth * 1_000)), MB);
}

#[test]
fn memory_counts_notes() {
    let padding = "x".repeat(1_000);
    check_exceeds_memory(&events_with(600, |nth| format!("\"event\":\"{nth}{padding}\"")), MB);
}

/// `go test` prints `=== CONT` when it continues another of its parallel tests.
#[test]
fn memory_counts_switches_between_runs() {
    check_exceeds_memory(&"=== CONT a\n=== CONT b\n".repeat(40_000), MB);
}

/// A keyframe is a copy of the state, saved every few thousand events. These messages are in flight in dozens of them.
#[test]
fn memory_counts_messages_in_keyframes() {
    let sent = events_with(10_000, |_| r#""send":{"to":"b"}"#.to_owned());
    let long_wait = EVENT.repeat(100_000);
    let lost = events_with(10_000, |_| r#""lose":{"to":"b"}"#.to_owned());
    check_exceeds_memory(&[sent, long_wait, lost].concat(), 6 * MB);
}

#[test]
fn reading_an_endless_input_ends_with_an_error() {
    let error = raft_trace::read(std::io::repeat(b'x')).unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FileTooLarge);
    assert!(error.to_string().starts_with("Line 1"), "{error}");
}

#[test]
fn a_report_shortens_what_it_quotes() {
    // LONG marks what a report can quote: a run's name, values, unknown fields and a test's failure. The two servers
    // commit different values at index 1, so there is a violation to report.
    let text = r#"{"run":"LONG"}
        {"t":1,"server":"a","term":1,"log":[{"term":1,"value":"1LONG"}],"commit":1,"LONG":1}
        {"t":2,"server":"b","term":1,"log":[{"term":1,"value":"2LONG"}],"commit":1,"send":{"aLONG":1}}
        {"t":3,"LONG":{"node":"a"}}
        {"t":4,"server":"a","event":"test failed: LONG"}"#;
    // A character of several bytes shows whether a text is cut at a character boundary.
    let trace = raft_trace::read(text.replace("LONG", &"长".repeat(100_000)).as_bytes()).unwrap();
    let report = raft_trace::report(&trace);
    assert_ne!(report.violations, 0);
    assert!(report.text.matches("长…").count() >= 7, "{}", report.text);
    assert!(report.text.lines().all(|line| line.chars().count() < 500));
}

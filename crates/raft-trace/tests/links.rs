//! A link opens the same trace as its file, but holds only what was read.
//!
//! The tests in `files`, `forms` and `etcd` also pass each of their traces to [`check_link`].

use std::fs;
use std::io::Read as _;
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use raft_scenario::included;
use raft_trace::{Problem, Trace, describe, link, report};
use raft_trace_check::internal::without_own_names;

use crate::files::{trace_of, utf16};
use crate::limits::gzip;

const SECRET: &str = "SECRET";

/// The text that a link's code holds.
pub(crate) fn unpack(code: &str) -> String {
    gunzip(&URL_SAFE_NO_PAD.decode(code).unwrap())
}

fn gunzip(bytes: &[u8]) -> String {
    let mut text = String::new();
    flate2::read::GzDecoder::new(bytes).read_to_string(&mut text).unwrap();
    text
}

pub(crate) fn linked_text(file: &[u8]) -> String {
    unpack(&link::encode(file))
}

/// Asserts that the link to a file, which was read as `original`, has the same runs, line numbers and verdict, and no
/// secret. Returns the trace in the link.
#[track_caller]
pub(crate) fn check_link(file: &[u8], original: &Trace) -> Trace {
    let text = linked_text(file);
    let linked = raft_trace::read(text.as_bytes()).unwrap();
    assert!(!text.contains(SECRET), "{text}");
    // `History` has no `PartialEq`, but its `Debug` shows every field.
    assert!(format!("{:?}", linked.runs) == format!("{:?}", original.runs), "{text}");
    assert_eq!(linked.first_unread_line, original.first_unread_line, "{text}");
    if !original.runs.is_empty() {
        assert_eq!(linked.lines, original.lines, "{text}");
        assert_eq!(linked.skipped, without_own_names(&original.skipped), "{text}");
        assert_eq!(
            describe::all_hold(&linked.skipped),
            describe::all_hold(&original.skipped)
        );
    }
    linked
}

#[track_caller]
fn check(file: impl AsRef<[u8]>) -> Trace {
    check_link(file.as_ref(), &raft_trace::read(file.as_ref()).unwrap())
}

/// The same events, with a secret between the lines, around each event and in each object.
fn with_secrets(trace: &str) -> String {
    let plant = |line: &str| {
        let event = line.replace("{\"", r#"{"SECRET":"SECRET",""#);
        format!("postgres://user:SECRET@db\n{{\"token\":\"SECRET\"}}\nSECRET {event} SECRET\n")
    };
    trace.lines().map(plant).collect()
}

#[test]
fn recorded_traces_survive_a_link_without_their_secrets() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/recorded");
    for file in fs::read_dir(folder).unwrap() {
        let file = file.unwrap().path();
        if file.to_string_lossy().ends_with(".jsonl.gz") {
            let packed = fs::read(file).unwrap();
            assert!(!check(&packed).runs.is_empty());
            assert!(!check(with_secrets(&gunzip(&packed))).runs.is_empty());
        }
    }
}

#[test]
fn simulated_traces_survive_a_link_without_their_secrets() {
    for example in included::all() {
        let trace = trace_of(&example.scenario());
        let start: Vec<&str> = trace.lines().take(1_000).collect();
        check(with_secrets(&start.join("\n")));
    }
}

#[test]
fn no_part_of_a_file_carries_a_secret_into_its_link() {
    let leader = r#"{"t":1,"server":"S1","role":"leader","term":1}"#;
    for line in [
        // Values that are only partly read, or not at all.
        r#"{"t":"1970-01-01T00:00:02Z SECRET","server":"S1","role":"SECRET.follower"}"#,
        r#"{"t":2,"server":"S1","time":"SECRET","role":"SECRET","term":"SECRET","source":{"a":"SECRET"}}"#,
        r#"{"t":2,"server":"S1","event":"SECRET","event":"shown","members":["S1",{"a":"SECRET"}]}"#,
        r#"{"t":2,"server":"S1","log":[{"term":1,"token":"SECRET"},{"value":"SECRET"},"SECRET"]}"#,
        r#"{"t":2,"server":"S1","send":{"type":"SECRET","id":"SECRET","to":"S2","from":"SECRET"}}"#,
        r#"{"t":2,"server":"S1","send":{"to":"S2","index":0,"entries":[{"term":1,"a":{"SECRET":1}}]}}"#,
        // Events that are not read.
        r#"{"t":2,"server":"SECRET","role":"lea"#,
        r#"{"t":"SECRET","server":"SECRET","term":1}"#,
        r#"{"SECRET":{"node":"S2","state":"leader"}}"#,
        r#"{"run":"a"}{"end":"a"}{"t":2,"server":"SECRET","event":"test failed: SECRET"}"#,
        // Markers and wrappers.
        "=== RUN   SECRET",
        r#"{"run":"a","token":"SECRET"}{"t":2,"server":"S1"}{"end":"SECRET"}"#,
        r#"{"host":"SECRET","log":"SECRET {\"t\":2,\"server\":\"S1\"}\nSECRET"}"#,
        // etcd's format.
        r#"{"ts":2,"event":{"name":"SECRET","nid":"2","role":"SECRET","state":{"a":"SECRET"},"conf":[]}}"#,
        r#"{"ts":2,"event":{"nid":"2","state":{},"conf":[],"msg":{"type":"SECRET","to":"1","a":"SECRET"}}}"#,
    ] {
        let text = format!("{leader}\n{line}\n");
        let utf_16 = utf16(&text, u16::to_le_bytes);
        for file in [gzip(text.as_bytes()), gzip(&utf_16), utf_16, text.into_bytes()] {
            let linked = check(file);
            assert!(
                !linked.runs.is_empty() && !report(&linked).text.contains(SECRET),
                "{line}"
            );
        }
    }
}

#[test]
fn texts_and_entries_are_kept_exactly() {
    check(concat!(
        r#"{"run":" a \"run\" {\"t\":1} "}"#,
        r#"{"ns":-1,"server":"节点\\1","event":"two\nlines \u001b[2J","source":"C:\src\main.go"}"#,
        r#"{"t":2,"server":7,"log":[null,{"term":1,"index":1,"command":{"b":[1],"a":"x"}}],"cut":["8"]}"#,
        r#"{"t":3,"server":7,"after":1,"log":2,"members":[7,8],"old_members":[7],"lose":{"to":8,"id":1}}"#,
    ));
}

#[test]
fn a_link_to_a_link_is_the_same() {
    let file = "=== RUN A\n=== RUN B\nhello\n=== CONT A\n{\"t\":1,\"server\":1,\"log\":[{}],\"a\":1}\n";
    let text = linked_text(file.as_bytes());
    assert_eq!(linked_text(text.as_bytes()), text);
}

/// Links that have been sent contain these markers.
#[test]
fn the_markers_of_a_link_stay_readable() {
    let text = concat!(
        r#"{"run":"A"}{"run":""}{"raft-trace:resume":0}{"raft-trace:resume":9}{"t":1,"server":"1"}"#,
        r#"{"raft-trace:skipped":[{"problem":"cut-off","count":1,"lines":[3]}],"first_unread_line":3}"#,
    );
    let trace = raft_trace::read(text.as_bytes()).unwrap();
    assert_eq!(trace.runs[0].name.as_deref(), Some("A"));
    assert_eq!(trace.skipped[0].problem, Problem::CutOff);
    assert_eq!(trace.first_unread_line, Some(3));
}

#[test]
fn other_output_does_not_make_a_link_too_long() {
    let mut random = raft_core::Random::new(1);
    let noise: Vec<String> = (0..5_000).map(|_| random.next_u64().to_string()).collect();
    let file = noise.join("\n") + "\n{\"t\":1,\"server\":1}";
    assert!(link::to("", file.as_bytes()).unwrap().len() < 400);
}

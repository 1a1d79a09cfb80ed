//! The exit code for a trace: 0 only if every event was read, and none records a failure.

use std::fs;

use super::{expect, folder, two_leaders};
use crate::exit;
use crate::limits::gzip;
use crate::links::linked_text;

const ELECTION: &str = r#"{"t":0.1,"server":"S1","role":"candidate","term":1,"vote":"S1"}
{"t":0.2,"server":"S1","role":"leader"}
"#;
const LATER: &str = r#"{"t":0.9,"server":"S1","log":[1],"commit":0}"#;

/// Checks a correct trace with each of these as its third line, and also as its last. The trace in its link must
/// get the same verdict.
fn expect_with_each_line(name: &str, lines: &[&str], code: i32, expected: &str) {
    let folder = folder(name);
    for line in lines {
        for text in [format!("{ELECTION}{line}\n{LATER}\n"), format!("{ELECTION}{line}")] {
            println!("{text}");
            for trace in [linked_text(text.as_bytes()), text] {
                fs::write(folder.join("trace"), trace).unwrap();
                expect(&folder, "trace", code, expected);
            }
        }
    }
}

#[test]
fn an_event_that_cannot_be_read_leaves_no_verdict() {
    let lines = [
        r#"{"t":0.3,"server":"S2","role":"lea"#,
        r#"{"t":0."#,
        r#"{""#,
        r#"{"t":0.3,"server":"S2","role":leader,"term":1}"#,
        r#"{"t":0.3,"ser{"t":0.4,"server":"S2","term":1}"#,
        r#"rver":"S2","role":"leader","term":1}"#,
        r#","server":"S2","role":"leader","send":{"type":"AppendEntries","to":"S1"}}"#,
        r#"{"type":"AppendEntries","to":"S1"}}"#,
        r#"anic"}"#,
        "1]}",
        "\0\0\0\0\0\0\0\0",
        r#"{"event":"test failed: panic"}"#,
        r#"{"run":"a","event":"test failed: panic"}"#,
        r#"{"node":"S2","role":"leader","term":1}"#,
        r#"{"server":"S2","role":"leader","term":1}"#,
        r#"{"t":"soon","server":"S2","role":"leader","term":1}"#,
        r#"{"t":0.3,"role":"leader","term":1}"#,
        r#"{"run":"a","t":0.3,"role":"leader","term":1}"#,
        r#"{"t":0.3,"event":"test failed: deadlock"}"#,
        r#"{"t":0.3,"node":"S2","state":"leader"}"#,
        r#"{"time":"2026-12-21T12:35:27Z","node":"S2","state":"leader","term":1}"#,
        r#"{"t":0.3,"server":"S2","state":"leader","term":1}"#,
        r#"{"run":"a"}{"end":"a"}{"t":0.3,"server":"S2","event":"test failed: panic"}"#,
        r#"{"t":0.3,"server":"S2","role":"boss","term":1}"#,
        r#"{"t":0.3,"server":"S2","role":"follower","term":"one"}"#,
        r#"{"t":0.3,"server":"S2","send":{"type":"RequestVote","to":"S1","term":[]}}"#,
        r#"INFO msg="{\"t\":0.3,\"server\":\"S2\",\"ro"#,
        "{'t': 0.3, 'server': 'S2', 'role': 'leader', 'term': 1}",
        "{ t: 0.3, server: 'S2', role: 'leader', term: 1 }",
    ];
    expect_with_each_line("unread", &lines, exit::ERROR, "the first is on line 3");
}

#[test]
fn lines_that_are_not_events_are_harmless() {
    let lines = [
        "server: 2 term: 1 is starting an election at t: 5",
        "{1 2 [3]}",
        "{Server:2 Term:1 VoteGranted:true}",
        "sending {'term': 1, 'candidateId': 2}",
        r#"sending {"term":1,"candidateId":2,"entries":[]}"#,
        r#"{"level":"info","server":"http","msg":"listening"}"#,
        r#"{"time":"2026-12-21T12:35:27Z","level":"INFO","msg":"request","id":4,"status":200}"#,
        r#"{"event":"request done","ms":12}"#,
        r#"{"event":"start","ms":12}"#,
        r#"{"time":"2026-12-21T12:35:27Z","msg":"login","role":"admin","status":"ok","entries":3}"#,
        r#"{"level":"info","server":"api","commit":"a1b2c3"}"#,
        "args={Term:1 Server:2} took ms: 5",
        "}",
        r#"{"t":0.3,"server":"S1","event":"batch","entries":3}"#,
        r#"{"server":{"port":80}}"#,
        r#"{"log":"hello\n","stream":"stdout","time":"2026-12-21T12:35:27Z"}"#,
        r#"DEBUG body={"key":"a very long val..."#,
        r#"config {"peers": nil}"#,
        r#"{"t":0.3,"server":"S2","term":1,"level":"info","state":"busy","source":{"line":4}}"#,
    ];
    expect_with_each_line("other-output", &lines, exit::SUCCESS, "No guarantee is broken");
}

#[test]
fn a_field_that_is_always_misnamed_leaves_no_verdict() {
    let folder = folder("misnamed");
    fs::write(folder.join("trace"), two_leaders("S2").replace("role", "state")).unwrap();
    expect(&folder, "trace", exit::ERROR, "the first is on line 1");
}

#[test]
fn an_array_that_does_not_end_leaves_no_verdict() {
    let folder = folder("cut-array");
    for separator in ["", "\n"] {
        for (end, code) in [(",", exit::ERROR), ("", exit::ERROR), ("\n]", exit::SUCCESS)] {
            fs::write(folder.join("trace"), format!("[{separator}{LATER}{end}")).unwrap();
            expect(&folder, "trace", code, "");
        }
    }
}

#[test]
fn a_compressed_file_that_is_cut_off_anywhere_leaves_no_verdict() {
    let folder = folder("cut-gzip");
    let line = |term| format!("{{\"t\":{term},\"server\":\"S1\",\"term\":{term}}}\n");
    let packed = gzip((1..500).map(line).collect::<String>().as_bytes());
    for len in (1..packed.len()).step_by(97).chain([packed.len() - 1]) {
        fs::write(folder.join("trace"), &packed[..len]).unwrap();
        expect(&folder, "trace", exit::ERROR, "");
    }
    fs::write(folder.join("trace"), packed).unwrap();
    expect(&folder, "trace", exit::SUCCESS, "No guarantee is broken");
}

#[test]
fn a_recorded_failure_or_a_violation_fails_whatever_else_is_unread() {
    let panic = r#"{"t":0.3,"server":"S2","event":"test failed: panic"}"#;
    let lines = [panic, &format!("{panic}\n{{\"t\":0.4,\"ser")];
    expect_with_each_line("failed-test", &lines, exit::FINDING, "The test failed");

    let folder = folder("violation-and-damage");
    fs::write(folder.join("trace"), two_leaders("S2") + r#"{"t":2,"ser"#).unwrap();
    expect(&folder, "trace", exit::FINDING, "is broken");
}

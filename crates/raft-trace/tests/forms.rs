//! One trace, in which a server votes twice, in the forms in which programs and loggers save it.
//!
//! Server a votes for b and, a second later, for c in the same term. The report therefore has one violation exactly if
//! the reader has found both events.

use std::io::Write as _;

use raft_trace::{Problem, Reader, Trace, report};

const VOTE_B: &str = r#"{"t":1,"server":"a","term":4,"vote":"b"}"#;
const VOTE_C: &str = r#"{"t":2,"server":"a","term":4,"vote":"c"}"#;

/// Reads byte by byte, because a chunk can end anywhere, and checks that reading all at once gives the same report.
fn read(bytes: impl AsRef<[u8]>) -> Trace {
    let mut reader = Reader::default();
    bytes.as_ref().chunks(1).for_each(|byte| reader.push(byte));
    let trace = reader.finish();
    assert_eq!(
        report(&trace).text,
        report(&raft_trace::read(bytes.as_ref()).unwrap()).text
    );
    crate::links::check_link(bytes.as_ref(), &trace);
    trace
}

/// Asserts that both votes are read, a second apart, and that nothing is skipped. `first` and `second` are the numbers
/// of the lines on which the votes should begin.
#[track_caller]
fn check_votes_in_lines(bytes: impl AsRef<[u8]>, [first, second]: [u32; 2]) {
    let trace = read(&bytes);
    let text = String::from_utf8_lossy(bytes.as_ref());
    assert_eq!(trace.skipped, [], "{text}");
    assert_eq!(report(&trace).violations, 1, "{text}");

    let events = trace.runs[0]
        .history
        .events()
        .iter()
        .map(|event| (event.at_us, event.line));
    assert_eq!(events.collect::<Vec<_>>(), [(0, first), (1_000_000, second)], "{text}");
}

fn gzip(bytes: impl AsRef<[u8]>) -> Vec<u8> {
    let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    gzip.write_all(bytes.as_ref()).unwrap();
    gzip.finish().unwrap()
}

#[test]
fn objects_are_found_in_any_layout() {
    let pretty = |text: &str| text.replace('{', "{\n  ").replace(',', ",\n  ").replace('}', "\n}");

    // Several objects in one line.
    check_votes_in_lines(format!("[{VOTE_B}, {VOTE_C}]"), [1, 1]);
    check_votes_in_lines(format!("{VOTE_B}{VOTE_C}"), [1, 1]);
    // Likewise, with trailing commas.
    check_votes_in_lines(format!("{VOTE_B}{VOTE_C}").replace('}', r#","log":[1,2,],}"#), [1, 1]);

    // One object in each line.
    check_votes_in_lines(format!("{VOTE_B}\r{VOTE_C}\r"), [1, 2]);
    check_votes_in_lines(format!("{VOTE_B}\r\n\r\n{VOTE_C}\r\n"), [1, 3]);
    check_votes_in_lines(format!("[\n{VOTE_B},\n{VOTE_C}\n]"), [2, 3]);

    // Objects that span six lines each.
    check_votes_in_lines(pretty(&format!("{VOTE_B}\n{VOTE_C}")), [1, 7]);
    check_votes_in_lines(pretty(&format!("[\n{VOTE_B},{VOTE_C}\n]")), [2, 8]);
    check_votes_in_lines(format!("[{}, {}]", pretty(VOTE_B), pretty(VOTE_C)), [1, 6]);

    // Objects inside other objects, also as strings.
    check_votes_in_lines(format!("{{\n\"events\": [\n{VOTE_B},\n{VOTE_C}\n]\n}}"), [3, 4]);
    check_votes_in_lines(format!("{{\"log\":{VOTE_B:?}}}\n{{\"Output\":{VOTE_C:?}}}"), [1, 2]);
}

/// These lines are why the checker has its own JSON reader: a strict one would drop the vote.
#[test]
fn json_from_printf_is_read_although_it_is_not_strict() {
    for flaw in [
        r#""log":[1,2,],"#,
        r#""commit":007"#,
        r#""source":"C:\src\main.go""#,
        "\"event\":\"a\ttab\"",
        r#""log":[1 2]"#,
        r#""state":{"ok":True}"#,
    ] {
        let line = VOTE_C.replace('}', &format!(",{flaw}}}"));
        assert!(serde_json::from_str::<serde_json::Value>(&line).is_err(), "{line}");
        assert_eq!(report(&read(format!("{VOTE_B}\n{line}"))).violations, 1, "{line}");
    }
}

#[test]
fn gzip_and_utf_16_are_detected() {
    let text = format!("{VOTE_B}\n{VOTE_C}\n");
    let utf_16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    check_votes_in_lines(&utf_16, [1, 2]);
    check_votes_in_lines(gzip(gzip(utf_16)), [1, 2]);
    check_votes_in_lines([gzip(format!("{VOTE_B}\n")), gzip(VOTE_C)].concat(), [1, 2]);
}

#[test]
fn timestamps_in_common_formats() {
    // Each of these replaces the start of an event, up to its first comma. `#` stands for the second.
    for start in [
        r#"{"t":#000e-03,"#,
        r#"{"t":1.76632000#E9,"#,
        r#"{"time":"2027-01-05T08:00:0#+01:00","#,
        "db-2  | 2027-01-05T08:00:0#.5Z {",
        "[pod/db-0/raft] 2027-01-05T08:00:0#.5Z {",
        "\x1b[2m2027-01-05T08:00:0#Z\x1b[0m \x1b[34mDEBUG\x1b[0m peer{id=2}: {",
        "08:00:0#.000250 raft.go:12: {",
    ] {
        let at_second = |second: &str, event: &str| {
            let (_time, other_fields) = event.split_once(',').unwrap();
            start.replace('#', second) + other_fields
        };
        let text = format!("{}\n{}", at_second("1", VOTE_B), at_second("2", VOTE_C));
        check_votes_in_lines(text, [1, 2]);
    }
}

#[test]
fn a_time_that_is_too_large_for_seconds_is_read_as_milliseconds() {
    let first = r#"{"t":1800000000001,"server":"a","term":4,"vote":"b"}"#;
    let second = r#"{"t":1800000000002,"server":"a","term":4,"vote":"c"}"#;
    let trace = read(format!("{first}\n{second}"));
    assert_eq!(trace.skipped[0].problem, Problem::OtherUnit("ms"));
    assert_eq!(trace.runs[0].history.events()[1].at_us, 1_000);
}

#[test]
fn skipped_lines_name_their_cause() {
    let compressed = gzip(format!("{VOTE_B}\n"));
    for (bytes, cause) in [
        (&b"PK\x03\x04\x14\0\0\0"[..], "This is a ZIP archive: extract it first"),
        (&compressed[..compressed.len() - 4], "damaged or truncated"),
        (b"{'t': 1, 'server': 'a'}", "double quotes: line 1"),
        (br#"{"t":"noon","server":"a"}"#, "neither a number nor a date"),
        (br#"{"t":1,"server":"a","votedFor":2}"#, "did you mean “vote”"),
        (
            br#"{"msg":{"node":1,"state":{"current_view":2}}}"#,
            "msg.node → server, msg.state.current_view → term",
        ),
    ] {
        let text = report(&read(bytes)).text;
        assert!(
            text.contains(cause) && !text.contains("No guarantee is broken."),
            "{text}"
        );
    }
}

#[test]
fn a_truncated_event_does_not_hide_the_next_line() {
    let whole = r#"{"t":0,"server":"a","send":{"to":"b"},"log":[{"term":1},{"term":1}]}"#;
    for end in 1..whole.len() {
        let trace = read(format!("{}\n{VOTE_B}\n{VOTE_C}", &whole[..end]));
        assert_eq!(report(&trace).violations, 1, "{end}");
        assert_eq!(trace.skipped[0].lines, [1], "{end}");
    }
}

#[test]
fn interleaved_tests_are_separate_runs() {
    let named = |line: &str, run: &str| line.replace('{', &format!("{{\"run\":\"{run}\","));
    for text in [
        // The markers that `go test -v` prints for parallel tests.
        format!(
            "=== RUN   A\n=== PAUSE A\n=== RUN   B\n=== CONT  A\n{VOTE_B}\n=== NAME  B\n{VOTE_C}\n=== NAME  A\n{VOTE_B}"
        ),
        // A `run` field in each event.
        [named(VOTE_B, "A"), named(VOTE_C, "B"), named(VOTE_B, "A")].join("\n"),
    ] {
        let trace = read(text);
        let runs = trace
            .runs
            .iter()
            .map(|run| (run.name.as_deref(), run.history.events().len()));
        assert_eq!(runs.collect::<Vec<_>>(), [(Some("A"), 2), (Some("B"), 1)]);
    }
}

#[test]
fn events_after_the_end_of_a_run_are_skipped() {
    let late = read(format!("{{\"run\":\"A\"}}\n{VOTE_B}\n{{\"end\":\"A\"}}\n{VOTE_C}"));
    assert_eq!(report(&late).violations, 0);
    assert_eq!(late.skipped[0].problem, Problem::AfterEnd);
}

/// A vote for `0` or `None` is no vote, unless the trace also has a server of that name.
#[test]
fn no_vote_spellings_can_be_server_names() {
    for nobody in ["0", "\"None\"", "\"<nil>\""] {
        let text = format!("{}\n{VOTE_C}\n", VOTE_B.replace("\"b\"", nobody));
        assert_eq!(report(&read(&text)).violations, 0);

        let with_namesake = format!(r#"{text}{{"t":3,"server":{nobody}}}"#);
        assert_eq!(report(&read(with_namesake)).violations, 1);
    }
}

/// The report on a trace that uses a JSON string as the name of a run, a server and an unknown field.
fn report_with_name(name: &str) -> String {
    let text = format!("{{\"run\":\"a\"}}\n{VOTE_B}\n{VOTE_C}\n{{\"t\":3,\"server\":1,\"a\":1}}");
    report(&read(text.replace("\"a\"", name))).text
}

#[test]
fn control_characters_in_names_are_not_printed() {
    let text = report_with_name(r#""\u001b[2J\u009b\u202e""#);
    assert!(
        !text.contains(['\x1b', '\u{9b}', '\u{202e}']) && text.contains("[2J"),
        "{text:?}"
    );
}

#[test]
fn right_to_left_names_are_isolated() {
    assert!(report_with_name("\"שרת\"").contains("\u{2068}שרת\u{2069} voted twice"));
}

#[test]
fn names_that_are_not_utf_8_stay_distinct() {
    let gbk = read(b"{\"t\":1,\"server\":\"\xbc\xd7\"}\n{\"t\":2,\"server\":\"\xb1\xfb\"}");
    assert_eq!(gbk.runs[0].history.servers().len(), 2);
    assert_eq!(gbk.skipped[0].problem, Problem::NotUtf8);
}

/// Runs `raft-trace` with one argument, which need not be UTF-8.
#[cfg(unix)]
fn run_command(argument: &[u8]) -> std::process::Output {
    use std::os::unix::ffi::OsStrExt as _;
    std::process::Command::new(env!("CARGO_BIN_EXE_raft-trace"))
        .env("LC_ALL", "C")
        .arg(std::ffi::OsStr::from_bytes(argument))
        .output()
        .unwrap()
}

#[cfg(unix)]
#[test]
fn a_missing_file_whose_name_is_not_utf_8_is_an_ordinary_error() {
    assert_eq!(run_command(b"missing-\xfc").status.code(), Some(2));
}

#[cfg(unix)]
#[test]
fn empty_standard_input_points_to_the_help() {
    let text = String::from_utf8(run_command(b"-").stdout).unwrap();
    assert!(text.contains("--help") && !text.contains("docs/"), "{text}");
}

#[test]
fn quoted_and_nested_events() {
    check_votes_in_lines(format!("level=INFO msg={VOTE_B:?}\nlevel=INFO msg={VOTE_C:?}"), [1, 2]);
    check_votes_in_lines(format!("[{VOTE_B:?},{VOTE_C:?}]"), [1, 1]);
    // A line feed in a string is no line of the file.
    check_votes_in_lines(format!("{{\"log\":{:?}}}", format!("{VOTE_B}\n{VOTE_C}")), [1, 1]);
    check_votes_in_lines(format!(r#"{{"run":"x","events":[{VOTE_B},{VOTE_C}]}}"#), [1, 1]);
}

#[test]
fn a_truncated_event_does_not_hide_the_next_event_on_its_line() {
    for len in r#"{"t":"#.len()..VOTE_B.len() {
        let trace = read(format!("{VOTE_B}\n{}{VOTE_C}", &VOTE_B[..len]));
        assert_eq!(trace.skipped.len(), 1, "{len}");
        assert_eq!(report(&trace).violations, 1, "{len}");
    }
}

#[test]
fn verdict_mentions_skipped_events() {
    let utf_16: String = VOTE_C.chars().flat_map(|letter| [letter, '\0']).collect();
    let without_opening_brace = &VOTE_C[1..];
    let unknown_field = r#"{"run":"x","node":"a"}"#;
    for (skipped, verdict) in [
        (&*utf_16, "there is no verdict"),
        (without_opening_brace, "there is no verdict"),
        (unknown_field, "in the readable part."),
    ] {
        let text = report(&read(format!("{VOTE_B}\n {skipped}"))).text;
        assert!(text.contains(verdict), "{text}");
    }
}

/// One line for each of the times.
fn events_at(server: &str, times: &[u32]) -> String {
    let line = |t| format!("{{\"t\":{t},\"server\":\"{server}\"}}\n");
    times.iter().map(line).collect()
}

#[test]
fn reversed_file_is_not_checked() {
    let later_term_first = r#"{"t":2,"server":"a","term":5,"vote":"c"}"#.to_owned() + "\n" + VOTE_B;
    let header_last = events_at("a", &[3, 2, 1]) + r#"{"run":"x"}"#;
    let one_server_reversed = events_at("a", &[1, 2, 3]) + &events_at("b", &[9, 8, 7, 6, 5, 4, 3, 2, 1]);

    // The reported line is the first one that goes back in time.
    for (text, reported_line) in [(later_term_first, 2), (header_last, 2), (one_server_reversed, 5)] {
        let trace = read(text);
        assert_eq!(trace.runs.len(), 0);
        assert_eq!(trace.skipped[0].lines, [reported_line]);
        assert!(report(&trace).text.contains("newest line comes first"));
    }
}

#[test]
fn a_few_steps_back_in_time_are_no_reversed_file() {
    let restart = events_at("a", &[5]) + r#"{"t":0,"server":"a","event":"start"}"#;
    for text in [
        restart,
        events_at("a", &[2, 1, 4, 3]),
        events_at("a", &[1, 2]) + &events_at("b", &[2, 1]),
    ] {
        assert_eq!(read(text).skipped, []);
    }
}

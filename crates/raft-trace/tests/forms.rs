//! One trace, in which a server votes twice, in the forms in which programs and loggers save it.

use std::io::Write as _;

use raft_trace::{Problem, Reader, Trace, report};

const ONE: &str = r#"{"t":1,"server":"a","term":4,"vote":"b"}"#;
const TWO: &str = r#"{"t":2,"server":"a","term":4,"vote":"c"}"#;

/// Byte by byte, because a chunk can end anywhere.
fn read(bytes: impl AsRef<[u8]>) -> Trace {
    let mut reader = Reader::default();
    bytes.as_ref().chunks(1).for_each(|byte| reader.push(byte));
    let trace = reader.finish();
    assert_eq!(
        report(&trace).text,
        report(&raft_trace::read(bytes.as_ref()).unwrap()).text
    );
    trace
}

/// Both votes are read, a second apart and in these lines, and nothing is left over.
#[track_caller]
fn check(bytes: impl AsRef<[u8]>, [first, second]: [u32; 2]) {
    let trace = read(&bytes);
    let text = String::from_utf8_lossy(bytes.as_ref());
    assert_eq!((&trace.skipped[..], report(&trace).violations), (&[][..], 1), "{text}");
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
    check(format!("[{ONE}, {TWO}]"), [1, 1]);
    check(format!("{ONE}{TWO}"), [1, 1]);
    check(format!("{ONE}{TWO}").replace('}', r#","log":[1,2,],}"#), [1, 1]);
    check(format!("{ONE}\r{TWO}\r"), [1, 2]);
    check(format!("{ONE}\r\n\r\n{TWO}\r\n"), [1, 3]);
    check(format!("[\n{ONE},\n{TWO}\n]"), [2, 3]);
    check(pretty(&format!("{ONE}\n{TWO}")), [1, 7]);
    check(pretty(&format!("[\n{ONE},{TWO}\n]")), [2, 8]);
    check(format!("[{}, {}]", pretty(ONE), pretty(TWO)), [1, 6]);
    check(format!("{{\n\"events\": [\n{ONE},\n{TWO}\n]\n}}"), [3, 4]);
    check(format!("{{\"log\":{ONE:?}}}\n{{\"Output\":{TWO:?}}}"), [1, 2]);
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
        let line = TWO.replace('}', &format!(",{flaw}}}"));
        assert!(serde_json::from_str::<serde_json::Value>(&line).is_err(), "{line}");
        assert_eq!(report(&read(format!("{ONE}\n{line}"))).violations, 1, "{line}");
    }
}

#[test]
fn gzip_and_utf_16_are_detected() {
    let text = format!("{ONE}\n{TWO}\n");
    let utf_16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    check(&utf_16, [1, 2]);
    check(gzip(gzip(utf_16)), [1, 2]);
    check([gzip(format!("{ONE}\n")), gzip(TWO)].concat(), [1, 2]);
}

#[test]
fn timestamps_in_common_formats() {
    for start in [
        r#"{"t":#000e-03,"#,
        r#"{"t":1.76632000#E9,"#,
        r#"{"time":"2027-01-05T08:00:0#+01:00","#,
        "db-2  | 2027-01-05T08:00:0#.5Z {",
        "[pod/db-0/raft] 2027-01-05T08:00:0#.5Z {",
        "\x1b[2m2027-01-05T08:00:0#Z\x1b[0m \x1b[34mDEBUG\x1b[0m peer{id=2}: {",
        "08:00:0#.000250 raft.go:12: {",
    ] {
        let line = |second, line: &str| start.replace('#', second) + line.split_once(',').unwrap().1;
        check(line("1", ONE) + "\n" + &line("2", TWO), [1, 2]);
    }
    let trace = read(format!("{ONE}\n{TWO}").replace("\"t\":", "\"t\":180000000000"));
    assert_eq!(trace.skipped[0].problem, Problem::OtherUnit("ms"));
    assert_eq!(trace.runs[0].history.events()[1].at_us, 1_000);
}

#[test]
fn skipped_lines_name_their_cause() {
    let compressed = gzip(format!("{ONE}\n"));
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
fn truncated_line_spares_the_next() {
    let whole = r#"{"t":0,"server":"a","send":{"to":"b"},"log":[{"term":1},{"term":1}]}"#;
    for end in 1..whole.len() {
        let trace = read(format!("{}\n{ONE}\n{TWO}", &whole[..end]));
        assert_eq!(
            (report(&trace).violations, &trace.skipped[0].lines[..]),
            (1, &[1][..]),
            "{end}"
        );
    }
}

#[test]
fn interleaved_tests_are_separate_runs() {
    let named = |line: &str, run: &str| line.replace('{', &format!("{{\"run\":\"{run}\","));
    for text in [
        format!("=== RUN   A\n=== PAUSE A\n=== RUN   B\n=== CONT  A\n{ONE}\n=== NAME  B\n{TWO}\n=== NAME  A\n{ONE}"),
        [named(ONE, "A"), named(TWO, "B"), named(ONE, "A")].join("\n"),
    ] {
        let trace = read(text);
        let runs = trace
            .runs
            .iter()
            .map(|run| (run.name.as_deref(), run.history.events().len()));
        assert_eq!(runs.collect::<Vec<_>>(), [(Some("A"), 2), (Some("B"), 1)]);
    }
    let late = read(format!("{{\"run\":\"A\"}}\n{ONE}\n{{\"end\":\"A\"}}\n{TWO}"));
    assert_eq!(
        (report(&late).violations, &late.skipped[0].problem),
        (0, &Problem::AfterEnd)
    );
}

#[test]
fn no_vote_spellings_can_be_server_names() {
    for nobody in ["0", "\"None\"", "\"<nil>\""] {
        let text = format!("{}\n{TWO}\n", ONE.replace("\"b\"", nobody));
        assert_eq!(report(&read(&text)).violations, 0);
        assert_eq!(
            report(&read(format!("{text}{{\"t\":3,\"server\":{nobody}}}"))).violations,
            1
        );
    }
}

#[test]
fn names_stay_text() {
    let with = |name: &str| {
        report(&read(
            format!("{{\"run\":\"a\"}}\n{ONE}\n{TWO}\n{{\"t\":3,\"server\":1,\"a\":1}}").replace("\"a\"", name),
        ))
        .text
    };
    let text = with(r#""\u001b[2J\u009b\u202e""#);
    assert!(
        !text.contains(['\x1b', '\u{9b}', '\u{202e}']) && text.contains("[2J"),
        "{text:?}"
    );
    assert!(with("\"שרת\"").contains("\u{2068}שרת\u{2069} voted twice"));
    let gbk = read(b"{\"t\":1,\"server\":\"\xbc\xd7\"}\n{\"t\":2,\"server\":\"\xb1\xfb\"}");
    assert_eq!(
        (gbk.runs[0].history.servers().len(), &gbk.skipped[0].problem),
        (2, &Problem::NotUtf8)
    );
}

#[cfg(unix)]
#[test]
fn command_file_names_and_usage() {
    use std::os::unix::ffi::OsStrExt as _;
    let run = |word: &[u8]| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_raft-trace"));
        command
            .env("LC_ALL", "C")
            .arg(std::ffi::OsStr::from_bytes(word))
            .output()
            .unwrap()
    };
    assert_eq!(run(b"missing-\xfc").status.code(), Some(2));
    let text = String::from_utf8(run(b"-").stdout).unwrap();
    assert!(text.contains("--help") && !text.contains("docs/"), "{text}");
}

#[test]
fn quoted_and_nested_events() {
    check(format!("level=INFO msg={ONE:?}\nlevel=INFO msg={TWO:?}"), [1, 2]);
    check(format!("[{ONE:?},{TWO:?}]"), [1, 1]);
    check(format!(r#"{{"run":"x","events":[{ONE},{TWO}]}}"#), [1, 1]);
}

#[test]
fn torn_line_spares_the_next() {
    for len in r#"{"t":"#.len()..ONE.len() {
        let trace = read(format!("{ONE}\n{}{TWO}", &ONE[..len]));
        assert_eq!((trace.skipped.len(), report(&trace).violations), (1, 1), "{len}");
    }
}

#[test]
fn verdict_mentions_skipped_events() {
    let utf_16: String = TWO.chars().flat_map(|letter| [letter, '\0']).collect();
    for lost in [&utf_16, &TWO[1..], r#"{"run":"x","node":"a"}"#] {
        let text = report(&read(format!("{ONE}\n {lost}"))).text;
        assert!(text.ends_with("in the readable part.\n"), "{text}");
    }
}

#[test]
fn reversed_file_is_not_checked() {
    let lines = |server: &str, times: &[u32]| {
        let line = |t| format!("{{\"t\":{t},\"server\":\"{server}\"}}\n");
        times.iter().map(line).collect::<Vec<_>>().concat()
    };
    let one_of_two = lines("a", &[1, 2, 3]) + &lines("b", &[9, 8, 7, 6, 5, 4, 3, 2, 1]);
    for (text, line) in [
        (TWO.replace('4', "5") + "\n" + ONE, 2),
        (lines("a", &[3, 2, 1]) + r#"{"run":"x"}"#, 2),
        (one_of_two, 5),
    ] {
        let trace = read(text);
        assert_eq!((trace.runs.len(), &trace.skipped[0].lines[..]), (0, &[line][..]));
        assert!(report(&trace).text.contains("newest line comes first"));
    }
    let restart = lines("a", &[5]) + r#"{"t":0,"server":"a","event":"start"}"#;
    for text in [
        restart,
        lines("a", &[2, 1, 4, 3]),
        lines("a", &[1, 2]) + &lines("b", &[2, 1]),
    ] {
        assert_eq!(read(text).skipped, []);
    }
}

//! Traces as people save them: with other output between the lines, in several encodings, from several machines.

use std::io::Write as _;

use raft_scenario::{Scenario, included};
use raft_trace::{Guarantee, Problem, Reader, Trace};

/// The trace of the scenario that switches this rule off, and so breaks a guarantee.
fn trace_without_rule(rule: &str) -> String {
    trace_of(&scenario(rule))
}

fn scenario(name: &str) -> Scenario {
    included::named(name).expect("an included scenario").scenario()
}

pub(crate) fn trace_of(scenario: &Scenario) -> String {
    let play = scenario.play();
    let mut text = String::new();
    play.recording.write_trace(play.end, |_, lines| text += lines);
    text
}

/// Reads a trace, and checks that its link opens the same one.
pub(crate) fn read(bytes: &[u8]) -> Trace {
    let mut reader = Reader::default();
    // In chunks, because a chunk can end anywhere.
    bytes.chunks(1_000).for_each(|piece| reader.push(piece));
    let trace = reader.finish();
    crate::links::check_link(bytes, &trace);
    trace
}

/// The guarantees that the trace's runs violate.
pub(crate) fn broken(trace: &Trace) -> Vec<Guarantee> {
    let violations = trace.runs.iter().flat_map(|run| raft_trace::check(&run.history));
    violations.map(|violation| violation.guarantee).collect()
}

fn event_count(trace: &Trace) -> usize {
    trace.runs.iter().map(|run| run.history.events().len()).sum()
}

#[test]
fn encodings_and_line_ends_make_no_difference() {
    let plain = trace_without_rule("persist-vote");
    let expected = read(plain.as_bytes());
    assert!(broken(&expected).contains(&Guarantee::OneVotePerTerm));

    for (name, bytes) in [
        ("CRLF", plain.replace('\n', "\r\n").into_bytes()),
        ("BOM", format!("\u{feff}{plain}").into_bytes()),
        ("UTF-16 LE", utf16(&plain, u16::to_le_bytes)),
        ("UTF-16 BE", utf16(&plain, u16::to_be_bytes)),
        ("gzip", compress(&plain)),
        ("no last line end", plain.trim_end().as_bytes().to_vec()),
    ] {
        let trace = raft_trace::read(&bytes[..]).unwrap();
        assert_eq!(trace.skipped, [], "{name}");
        assert_eq!(
            trace.runs[0].history.events(),
            expected.runs[0].history.events(),
            "{name}"
        );
        assert_eq!(broken(&trace), broken(&expected), "{name}");
    }
}

#[test]
fn a_truncated_gzip_file_is_still_read() {
    let gzip = compress(&trace_without_rule("persist-vote"));
    let cut = raft_trace::read(&gzip[..gzip.len() / 2]).unwrap();
    assert!(event_count(&cut) > 0, "a truncated gzip file is read up to the cut");
}

/// Encodes the text with a byte order mark.
pub(crate) fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    let marked = format!("\u{feff}{text}");
    marked.encode_utf16().flat_map(to_bytes).collect()
}

fn compress(text: &str) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn other_output_is_counted_and_named() {
    let lines = [
        "--- a test",
        r#"2026/12/21 12:35:27 {"server":"a","role":"leader","term":1}"#, // An event after a logger's prefix.
        r#"{"level":"info","msg":"started"}"#,
        r#"{"t":2,"server":"a","votedFor":"b","commit":"x"}"#, // An event, despite two bad fields.
        "ok  ",
        r#"{"t":3,"server":"b","ter"#,
    ];
    let text = lines.join("\n");
    let trace = read(text.as_bytes());

    assert_eq!(event_count(&trace), 2);
    let skipped: Vec<_> = trace
        .skipped
        .iter()
        .map(|skipped| (&skipped.problem, &skipped.lines[..]))
        .collect();
    // Each problem, with the numbers of its lines.
    let expected = [
        (&Problem::NotJson, &[1, 5][..]),
        (&Problem::Lacks("server"), &[3]),
        (&Problem::UnknownField("votedFor".to_string()), &[4]),
        (&Problem::WrongValue("commit".to_string()), &[4]),
        (&Problem::CutOff, &[6]),
    ];
    assert_eq!(skipped, expected);
}

#[test]
fn tests_in_one_file_are_separate_runs() {
    let correct = trace_of(&scenario("persist-vote").with_all_rules());
    let faulty = trace_without_rule("persist-vote");
    let text = format!("=== RUN   TestA\n{correct}--- PASS\n=== RUN   TestB\nTest (3B): agreement ...\n{faulty}");

    let trace = read(text.as_bytes());

    let names: Vec<_> = trace.runs.iter().map(|run| run.name.as_deref()).collect();
    assert_eq!(names, [Some("TestA"), Some("Test (3B): agreement")]);
    assert_eq!(raft_trace::check(&trace.runs[0].history), []);
    assert_ne!(raft_trace::check(&trace.runs[1].history), []);
}

/// If no line announces a run, `guessed_at` is the line at which the reader assumes that it begins.
#[test]
fn unmarked_runs_in_one_file_are_told_apart() {
    let run = trace_of(&scenario("persist-vote").with_all_rules());
    let lines = run.lines().count() as u32;

    let guessed = read(run.repeat(3).as_bytes());

    let starts: Vec<_> = guessed.runs.iter().map(|run| run.guessed_at).collect();
    assert_eq!(starts, [None, Some(lines + 1), Some(2 * lines + 1)]);
    assert_eq!(broken(&guessed), []);
}

/// Three lines, in which all servers report the same term.
fn all_in_term(term: u32, at_s: u32) -> String {
    (1..=3)
        .map(|server| format!("{{\"t\":{at_s},\"server\":\"S{server}\",\"term\":{term}}}\n"))
        .collect()
}

/// A cluster moves from term 0 to term 1, writes the given lines at 2 s, and is in term 1 at 3 s. The given lines
/// begin at line 7.
fn read_with_lines_in_term_1(lines: &str) -> Trace {
    let text = all_in_term(0, 0) + &all_in_term(1, 1) + lines + &all_in_term(1, 3);
    read(text.as_bytes())
}

#[test]
fn a_cluster_that_is_all_in_term_0_again_is_a_new_run() {
    let trace = read_with_lines_in_term_1(&all_in_term(0, 2));

    let first_lines: Vec<_> = trace.runs.iter().map(|run| run.guessed_at).collect();
    assert_eq!(first_lines, [None, Some(7)]);
    assert_eq!(broken(&trace), []);
}

#[test]
fn one_server_in_term_0_again_is_a_violation() {
    let trace = read_with_lines_in_term_1("{\"t\":2,\"server\":\"S1\",\"term\":0}\n");

    assert_eq!(trace.runs.len(), 1);
    assert_ne!(broken(&trace), []);
}

/// Adds to the times of one server, as if its clock were wrong.
fn with_wrong_clock(text: &str, server: &str, ahead_s: u64) -> String {
    let server_field = format!("\"server\":\"{server}\"");
    let mut skewed = String::new();
    for line in text.lines() {
        // A line begins like `{"t":1.25,`. Only the whole seconds change.
        if line.contains(&server_field)
            && let Some(from_time) = line.strip_prefix("{\"t\":")
            && let Some((seconds, rest)) = from_time.split_once('.')
        {
            let seconds = seconds.parse::<u64>().unwrap() + ahead_s;
            skewed += &format!("{{\"t\":{seconds}.{rest}");
        } else {
            skewed += line;
        }
        skewed.push('\n');
    }
    skewed
}

/// A clock that is 7 s ahead neither changes the verdict nor makes the run much longer.
#[test]
fn clock_skew_is_harmless() {
    for name in ["persist-vote", "commit-own-term-only"] {
        let text = trace_without_rule(name);
        let expected = read(text.as_bytes());
        let end_us = |trace: &Trace| trace.runs[0].history.events().last().unwrap().at_us;
        let skewed = with_wrong_clock(&text, "S2", 7);

        let corrected = read(skewed.as_bytes());

        assert_eq!(broken(&corrected), broken(&expected), "{name}");
        assert!(
            end_us(&corrected) < end_us(&expected) * 3 / 2,
            "{name}: {} us",
            end_us(&corrected)
        );
    }
}

/// Each server has written its own file, so neither the times nor the order of the lines give the order of events.
#[test]
fn clock_skew_is_harmless_in_concatenated_files() {
    for name in ["persist-vote", "commit-own-term-only"] {
        let text = trace_without_rule(name);
        let expected = read(text.as_bytes());
        let skewed = with_wrong_clock(&text, "S2", 7);
        let files: String = (1..=9).map(|server| lines_of_server(&skewed, server)).collect();

        let joined = read(files.as_bytes());

        assert_eq!(joined.runs.len(), 1, "{name}");
        for flight in joined.runs[0].history.messages() {
            match flight.sent {
                Some(sent) => assert!(sent <= flight.ended, "{name}: a message arrives before it is sent"),
                None => assert!(!flight.arrived, "{name}: a message arrives without being sent"),
            }
        }
        assert_eq!(broken(&joined), broken(&expected), "{name}");
    }
}

fn lines_of_server(text: &str, server: u32) -> String {
    let is_of = |line: &&str| line.contains(&format!("\"server\":\"S{server}\""));
    text.lines().filter(is_of).map(|line| format!("{line}\n")).collect()
}

#[test]
fn server_names_sort_naturally() {
    let names = ["node-10", "node-9", "数据库", "node-1", "7"];
    let lines = names.iter().map(|name| format!("{{\"ms\":5,\"server\":\"{name}\"}}\n"));
    let trace = read(lines.collect::<String>().as_bytes());
    assert_eq!(
        trace.runs[0].history.servers(),
        ["7", "node-1", "node-9", "node-10", "数据库"]
    );
}

/// A linear congruential generator, which makes the same edits on every machine.
struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % end.max(1)
    }
}

#[test]
fn edited_files_never_panic() {
    let mut random = Random(7);
    let original = trace_without_rule("keep-matching-suffix");
    let lines: Vec<&str> = original.lines().take(400).collect();

    for _ in 0..300 {
        let mut lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
        for _ in 0..random.below(20) {
            damage(&mut lines, &mut random);
        }

        let report = raft_trace::report(&read(lines.join("\n").as_bytes()));

        assert!(!report.text.is_empty());
    }
}

/// Swaps two lines, removes one, cuts one short or changes a value in one.
fn damage(lines: &mut Vec<String>, random: &mut Random) {
    let one = random.below(lines.len());
    let other = random.below(lines.len());
    match random.below(4) {
        0 => lines.swap(one, other),
        1 => drop(lines.remove(one)),
        2 => {
            let end = random.below(lines[one].len());
            lines[one].truncate(end);
        }
        _ => replace_a_value(&mut lines[one], random),
    }
}

fn replace_a_value(line: &mut String, random: &mut Random) {
    const ODD_VALUES: [&str; 9] = [
        "0",
        "-1",
        "4611686018427387903",
        "18446744073709551616",
        "1e999",
        "null",
        "[]",
        "{}",
        "\"\"",
    ];
    let starts: Vec<usize> = line.match_indices(':').map(|(at, _)| at + 1).collect();
    let Some(&start) = starts.get(random.below(starts.len())) else {
        return;
    };
    let len = line[start..].find([',', '}']).unwrap_or(0);
    line.replace_range(start..start + len, ODD_VALUES[random.below(ODD_VALUES.len())]);
}

//! Tests the link formats that Rust and JavaScript share: one side writes a link and the other reads it.
//!
//! The cases are in `formats.json`, which `e2e/tests/formats.spec.mjs` runs on the JavaScript side. Never change the
//! links in that file: they stand for links that people have saved.

use std::rc::Rc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use playground_session::lesson::{GradeVerdict, Grader, HandIn, Lesson, LinkTarget};
use playground_session::session::{Action, Player, Session, read_options};
use playground_session::trace::Opening;
use playground_session::view::library;
use playground_text::Lang;
use raft_sim::{example_name, example_text};
use serde_json::Value;

/// One top-level section of `formats.json`.
fn fixture(section: &str) -> Value {
    let mut table: Value = serde_json::from_str(include_str!("formats.json")).expect("the table is JSON");
    table[section].take()
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

fn rows(value: &Value) -> &[Value] {
    value.as_array().filter(|rows| !rows.is_empty()).expect("some rows")
}

/// A scenario's `name` in a link is its compressed `text`. A damaged name has a null text and must be rejected.
#[test]
fn scenarios_unpack_from_any_writer() {
    for case in rows(&fixture("scenarios")) {
        let name = text(&case["name"]);
        assert_eq!(
            example_text(name).as_deref(),
            case["text"].as_str(),
            "{}",
            case["about"]
        );
        if let Some(script) = case["text"].as_str() {
            assert_eq!(example_text(&example_name(script)).as_deref(), Some(script));
        }
    }
}

#[test]
fn link_targets_are_written_as_the_page_parses_them() {
    for case in rows(&fixture("targets")) {
        // Each case describes one of the three kinds of target. The fields for the other two read as null.
        let example = &case["example"];
        let puzzle = &case["puzzle"];
        let target = if let Some(code) = case["code"].as_str() {
            LinkTarget::Recording(code.into())
        } else if let Some(step) = example["step"].as_u64() {
            LinkTarget::Example {
                id: text(&example["id"]).into(),
                stop_number: step as usize,
                us: example["at"].as_u64(),
            }
        } else {
            LinkTarget::Puzzle {
                id: text(&puzzle["id"]).into(),
                proof: puzzle["proof"].as_str().map(Rc::from),
            }
        };
        assert_eq!(target.to_string(), text(&case["written"]));
    }
}

#[test]
fn url_options_round_trip() {
    let address = fixture("address");

    // Read the query string, which has the form `seed=7&name=value&…`.
    let mut fields = Vec::new();
    for field in text(&address["query"]).split('&') {
        fields.push(field.split_once('=').expect("a name and a value"));
    }
    let [("seed", seed), options @ ..] = &*fields else {
        panic!("the seed comes first");
    };
    let (config, problems) = read_options(options.iter().copied());
    assert_eq!(problems, []);

    // These options reproduce the saved history, which `code` encodes.
    let mut session = Session::with_config(config, seed.parse().expect("a number"));
    let us = address["atUs"].as_u64().expect("a time");
    session.update(Action::SeekTo { us });
    assert_eq!(session.code(), text(&address["code"]));

    // The session writes the same options back. An empty value is a default, which a URL leaves out.
    let written = session.options();
    let written = written.iter().map(|(name, value)| (*name, &**value));
    assert_eq!(
        written.filter(|(_, value)| !value.is_empty()).collect::<Vec<_>>(),
        options
    );
}

#[test]
fn a_puzzle_that_a_browser_packed_is_graded() {
    let puzzle = fixture("puzzle");
    let mut grader = Grader::new(library(Lang::En), Lang::En);
    grader.set_homework(&format!("puzzle={}", text(&puzzle["name"])));
    // The `proof` is the recording of a student's moves.
    let mut grade = |name: &str| grader.grade(&format!("puzzle={name}&{}", text(&puzzle["proof"])));
    let graded = grade(text(&puzzle["name"]));
    assert_eq!(graded.verdict, GradeVerdict::Solved);
    assert_eq!(graded.moves, Some(1));
    assert!(graded.puzzle.starts_with("Let S2 lead"), "{}", graded.puzzle);

    // Windows line endings do not make it a different puzzle.
    let with_crlf = example_text(text(&puzzle["name"]))
        .expect("a text")
        .replace('\n', "\r\n");
    assert_eq!(
        grade(&example_name(&with_crlf)).puzzle,
        graded.puzzle,
        "the same puzzle"
    );
}

#[test]
fn a_name_and_an_answer_are_read_from_their_link() {
    let case = fixture("handIn");
    let hand_in = HandIn::in_link(text(&case["suffix"]))
        .expect("the link has a name and an answer")
        .expect("the link is intact");
    assert_eq!(
        [&*hand_in.name, &*hand_in.answer],
        [text(&case["name"]), text(&case["answer"])]
    );
    assert_eq!(
        HandIn::in_link(&hand_in.suffix().expect("it is not empty")),
        Some(Ok(hand_in))
    );
}

#[test]
fn a_lesson_is_read_from_its_link_and_written_again() {
    let expected = fixture("lesson");
    let link = text(&expected["link"]);
    let lesson = Lesson::in_link(link).expect("a lesson").expect("the link is intact");
    assert_eq!(*lesson.title, *text(&expected["title"]));
    assert_eq!(lesson.moments.len(), rows(&expected["moments"]).len());

    for (moment, expected) in lesson.moments.iter().zip(rows(&expected["moments"])) {
        assert_eq!(moment.target.to_string(), text(&expected["target"]));
        assert_eq!(&*moment.title, text(&expected["title"]));
        assert_eq!(&*moment.note, text(&expected["note"]));
    }

    let written = lesson.link().expect("the lesson has moments");
    assert!(written.starts_with("example=split-vote&step=2&lesson=l1."), "{written}");
    assert_eq!(Lesson::in_link(&written), Some(Ok(lesson)));
}

#[test]
fn trace_links_open_from_any_writer() {
    let traces = fixture("traces");
    assert_eq!(traces["codeLengthMax"], raft_trace_check::link::LEN_MAX);

    // The same trace, as packed by a browser, by the command-line tool, and just now, must show the same violation.
    let fresh = raft_trace_check::link::to("", text(&traces["text"]).as_bytes()).expect("the trace fits in a link");
    let fresh = fresh.strip_prefix("#trace=").expect("the name of the field");
    for code in [
        text(&traces["codes"]["browser"]),
        text(&traces["codes"]["command"]),
        fresh,
    ] {
        assert_eq!(first_violation_in(code), text(&traces["headline"]));
    }
}

/// Opens the trace from a link, which is gzip in base64url, and returns the headline of its first violation.
fn first_violation_in(code: &str) -> String {
    // A trace is opened in slices of work. The limit keeps a bug from hanging the test.
    const SLICES_MAX: usize = 100;
    let mut opening = Opening::new("trace.jsonl", None).expect("an unknown size is accepted");
    let packed = URL_SAFE_NO_PAD.decode(code).expect("base64url");
    opening.push(&packed).expect("gzip");
    for _ in 0..SLICES_MAX {
        if !opening.advance() {
            break;
        }
    }

    let scene = opening.finish().expect("a trace").scene();
    let trace = scene
        .trace
        .as_ref()
        .and_then(|trace| trace.open())
        .expect("an open trace");
    trace.broken[0].headline.text(Lang::En)
}

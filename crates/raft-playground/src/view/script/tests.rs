//! Tests what a played script reports: its result, its progress and the limits that it runs into.

use super::*;

fn play(text: &str, lang: Lang) -> PlayedExample {
    let script = ScenarioRun::new(text).unwrap_or_else(|error| panic!("{}", error.text(Lang::En)));
    script
        .finish(lang)
        .unwrap_or_else(|error| panic!("{}", error.text(Lang::En)))
}

#[test]
fn a_file_without_captions_ends_with_its_result() {
    let script =
        "title: t\nat 0 ms: time out S1\nwhen S1 leads: write x=1 by c1\nwhen c1 was told x=1: expect S1 leads";
    let end = |script: &str, lang| {
        let played = play(script, lang);
        let last = played.example.stops.last().expect("a final stop");
        (last.text.to_string(), played.failure.is_some())
    };
    let as_expected = words::as_expected().text(Lang::Zh);
    assert_eq!(end(script, Lang::Zh), (as_expected, false));
    let explained = format!("text: Why.\n{script}\n+1 ms: expect nobody leads");
    let not_as_expected = words::not_as_expected().text(Lang::En);
    assert_eq!(end(&explained, Lang::En), (format!("Why.\n{not_as_expected}"), true));
    let text = format!("{script}\n    say: Done.");
    assert_eq!(end(&text, Lang::En), ("Done.".to_owned(), false));
}

#[test]
fn a_script_that_expects_a_waiting_writer_still_holds() {
    let answers = |expectation: &str| {
        let script = format!(
            "title: t\noptions: check-quorum\nat 0 ms: time out S1\n\
             when S1 has all matched: isolate S1; write x=1 by c1 to S1\n\
             when S1 lost its quorum\n+20 ms: expect {expectation}"
        );
        let played = play(&script, Lang::En);
        let code = Code::decode(&played.example.code).expect("the example has a code");
        let answers = code.recording.config.former_leaders_answer;
        assert_eq!(played.note.is_some(), !answers, "{expectation}");
        (answers, played.failure.is_none())
    };
    assert_eq!(answers("c1 was refused by S1"), (true, true));
    assert_eq!(answers("not c1 was refused by S1"), (false, true));
    assert_eq!(answers("S1 leads"), (true, false));
}

#[test]
fn a_script_stops_at_its_limits() {
    let flood = "title: t\nservers: 9\nlatency: 3600 s\nelection timeout: 2 to 4 ms\nheartbeat: 1 ms\nat 5 ms\nat 10 s";
    let played = play(flood, Lang::En);
    let end = &played.example.stops[0];
    assert_eq!((end.us, played.timeline.is_none()), (5_000, true));
    assert_eq!(&*end.text, words::stopped_before().text(Lang::En));
    let failure = played.failure.expect("the limit is reported").text(Lang::En);
    assert!(
        failure.contains("line 7") && failure.contains("messages are in flight"),
        "{failure}"
    );
}

#[test]
fn a_long_history_comes_with_the_example() {
    let busy = "title: t\nworkload: 4 clients every 10 ms, 4 keys\nat 0 ms: time out S1\nat 30 s\n    say: Done.";
    let mut script = ScenarioRun::new(busy).unwrap_or_else(|error| panic!("{}", error.text(Lang::En)));
    let mut progress = Vec::new();
    while script.advance() {
        progress.push(script.progress().text(Lang::En));
    }
    progress.dedup();
    assert!(
        progress.len() > 20 && progress.iter().any(|line| line.contains("line 4")),
        "{progress:?}"
    );
    let played = script
        .finish(Lang::En)
        .unwrap_or_else(|error| panic!("{}", error.text(Lang::En)));
    let timeline = played.timeline.expect("a long history is kept");
    let last = played.example.stops.last().expect("there is a caption");
    assert_eq!((timeline.moment().step, timeline.moment().at.0), (last.step, last.us));
}

#[test]
fn a_script_too_large_for_a_link_is_reported() {
    let crashes = "crash S1; restart S1\n  ".repeat(6_000);
    let script =
        ScenarioRun::new(&format!("title: t\nat 0 ms:\n  {crashes}")).unwrap_or_else(|_| panic!("invalid script"));
    let problem = script.finish(Lang::En).err().expect("too large").text(Lang::En);
    assert!(problem.contains("10000"), "{problem}");
}

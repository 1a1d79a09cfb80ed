//! Tests what a played script reports: its result, its progress and the limits that it runs into.

use super::*;

/// A script without captions whose expectation holds.
const ONE_WRITE: &str = "\
title: t
at 0 ms: time out S1
when S1 leads: write x=1 by c1
when c1 was told x=1: expect S1 leads";

/// S1 steps down while c1 waits for its write.
const DEPOSED_DURING_WRITE: &str = "\
title: t
options: check-quorum
at 0 ms: time out S1
when S1 has all matched: isolate S1; write x=1 by c1 to S1
when S1 lost its quorum";

/// The servers keep campaigning and no message arrives, so messages pile up on the way to line 7.
const FLOOD: &str = "\
title: t
servers: 9
latency: 3600 s
election timeout: 2 to 4 ms
heartbeat: 1 ms
at 5 ms
at 10 s";

/// Line 4 takes many steps to reach.
const LONG_WORKLOAD: &str = "\
title: t
workload: 4 clients every 10 ms, 4 keys
at 0 ms: time out S1
at 30 s
    say: Done.";

fn start(script: &str) -> ScenarioRun {
    ScenarioRun::new(script).unwrap_or_else(|error| panic!("{}", error.text(Lang::En)))
}

fn finish(run: ScenarioRun, lang: Lang) -> PlayedExample {
    run.finish(lang)
        .unwrap_or_else(|error| panic!("{}", error.text(Lang::En)))
}

fn play(script: &str, lang: Lang) -> PlayedExample {
    finish(start(script), lang)
}

fn last_caption(played: &PlayedExample) -> &str {
    &played.example.stops.last().expect("a final stop").text
}

/// Whether the script was played with leaders that answer their waiting clients when they step down.
fn former_leaders_answer(played: &PlayedExample) -> bool {
    let code = Code::decode(&played.example.code).expect("the example has a code");
    code.recording.config.former_leaders_answer
}

#[test]
fn a_file_without_captions_ends_with_its_result() {
    let played = play(ONE_WRITE, Lang::Zh);

    assert_eq!(last_caption(&played), words::as_expected().text(Lang::Zh));
    assert!(played.failure.is_none());
}

#[test]
fn a_failure_is_reported_below_the_description() {
    let played = play(
        &format!("text: Why.\n{ONE_WRITE}\n+1 ms: expect nobody leads"),
        Lang::En,
    );

    let not_as_expected = words::not_as_expected().text(Lang::En);
    assert_eq!(last_caption(&played), format!("Why.\n{not_as_expected}"));
    assert!(played.failure.is_some());
}

#[test]
fn a_file_with_captions_ends_with_its_own() {
    let played = play(&format!("{ONE_WRITE}\n    say: Done."), Lang::En);

    assert_eq!(last_caption(&played), "Done.");
    assert!(played.failure.is_none());
}

#[test]
fn a_former_leader_refuses_its_writer_by_default() {
    let played = play(
        &format!("{DEPOSED_DURING_WRITE}\n+20 ms: expect c1 was refused by S1"),
        Lang::En,
    );

    assert!(former_leaders_answer(&played));
    assert!(played.note.is_none());
    assert!(played.failure.is_none());
}

#[test]
fn a_script_that_expects_a_waiting_writer_still_holds() {
    let played = play(
        &format!("{DEPOSED_DURING_WRITE}\n+20 ms: expect not c1 was refused by S1"),
        Lang::En,
    );

    assert!(!former_leaders_answer(&played));
    assert!(played.note.is_some());
    assert!(played.failure.is_none());
}

#[test]
fn a_script_that_fails_either_way_keeps_the_default() {
    let played = play(&format!("{DEPOSED_DURING_WRITE}\n+20 ms: expect S1 leads"), Lang::En);

    assert!(former_leaders_answer(&played));
    assert!(played.note.is_none());
    assert!(played.failure.is_some());
}

#[test]
fn a_script_stops_at_its_limits() {
    let played = play(FLOOD, Lang::En);

    // The example ends at 5 ms, where the aborted line began.
    let end = &played.example.stops[0];
    assert_eq!(end.us, 5_000);
    assert!(played.timeline.is_none());
    assert_eq!(&*end.text, words::stopped_before().text(Lang::En));
    let failure = played.failure.expect("the limit is reported").text(Lang::En);
    assert!(
        failure.contains("line 7") && failure.contains("messages are in flight"),
        "{failure}"
    );
}

#[test]
fn a_long_history_comes_with_the_example() {
    let mut run = start(LONG_WORKLOAD);
    let mut progress = Vec::new();
    while run.advance() {
        progress.push(run.progress().text(Lang::En));
    }
    progress.dedup();
    assert!(
        progress.len() > 20 && progress.iter().any(|line| line.contains("line 4")),
        "{progress:?}"
    );

    let played = finish(run, Lang::En);
    let timeline = played.timeline.expect("a long history is kept");
    let last = played.example.stops.last().expect("there is a caption");
    assert_eq!(timeline.moment().step, last.step);
    assert_eq!(timeline.moment().at.0, last.us);
}

#[test]
#[ignore = "slow"]
fn a_script_too_large_for_a_link_is_reported() {
    let crashes = "crash S1; restart S1\n  ".repeat(6_000);
    let run = start(&format!("title: t\nat 0 ms:\n  {crashes}"));

    let problem = run.finish(Lang::En).err().expect("too large").text(Lang::En);
    assert!(problem.contains("10000"), "{problem}");
}

//! `narrate:` gives a line for the way to a caption.

use raft_scenario::{Play, Scenario};

use crate::support::{HEAD, parse_error};

fn play(script: &str) -> Play {
    let play = Scenario::parse(&format!("{HEAD}servers: 3\n{script}")).unwrap().play();
    assert!(play.failures.is_empty(), "{:?}", play.failures);
    play
}

fn texts(play: &Play) -> Vec<(&str, &str)> {
    let texts = play.narration.iter().map(|line| &line.text);
    texts.map(|text| (&*text.en, &*text.zh)).collect()
}

#[test]
fn a_line_is_no_step_and_changes_nothing() {
    let plain = play("at 1 s: crash S1\n+1 s: say: Done.");
    let narrated = play("at 1 s: crash S1\n  narrate: S1 crashes.\n+1 s: say: Done.");
    assert_eq!(narrated.stops, plain.stops);
    assert_eq!(narrated.recording, plain.recording);
    assert_eq!(narrated.trace_hash, plain.trace_hash);
    assert!(narrated.warnings.is_empty());
}

#[test]
fn a_line_can_be_continued_and_translated() {
    let play = play(
        "at 1 s: crash S1\n  narrate: The first server\n      crashes.\n  旁白：第一个节点\n      宕机。\n  \
         旁白：只有中文。\n  crash S2\n  narrate: Only English.\n  say: Done.",
    );
    assert_eq!(
        texts(&play),
        [
            ("The first server crashes.", "第一个节点宕机。"),
            ("只有中文。", "只有中文。"),
            ("Only English.", "Only English."),
        ]
    );
}

#[test]
fn a_line_belongs_to_the_next_caption() {
    let play = play("at 1 s:\n  narrate: One.\n  say: First.\n  crash S1\n  narrate: Two.\n+1 s: say: Second.");
    assert_eq!(Vec::from_iter(play.narration.iter().map(|line| line.stop)), [0, 1]);
}

#[test]
fn a_line_that_nobody_would_see_gets_a_warning() {
    let unseen = play("at 1 s: say: Done.\n+1 s: narrate: Too late.");
    assert_eq!(Vec::from_iter(unseen.warnings.iter().map(|warning| warning.line)), [7]);
    assert!(play("at 1 s: narrate: There is no caption.").warnings.is_empty());
}

#[test]
fn an_instruction_inside_a_line_is_refused() {
    let in_caption = parse_error("at 1 s:\n  say: Look.\n      crash S1");
    assert!(in_caption.contains("line 7"), "{in_caption}");
    assert_eq!(parse_error("at 1 s:\n  narrate: Look.\n      crash S1"), in_caption);
    assert_eq!(parse_error("at 1 s: narrate:"), parse_error("at 1 s: say:"));
}

//! Tests `script_of`, which writes a recording (a configuration, a seed and timed commands) as a scenario script.
//! Playing that script must reproduce the recorded history exactly.

mod dice;

use std::collections::HashSet;

use raft_core::Random;
use raft_scenario::{Scenario, included, script_of};
use raft_sim::{ClientId, Command, Config, Instant, Moment, NodeId, Recording, Timeline};

use dice::Dice;

/// Writes a recording as a script, checks that the script plays the same history up to `end`, and returns it.
fn assert_reproduced(recording: &Recording, end: Moment) -> String {
    let text = script_of(recording, end, "t");
    let mut scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{text}{error}"));
    // An inexact line would be marked with a comment.
    assert!(!text.contains('#'), "{text}");
    // `manual_retention` only affects "take a snapshot", so a script without that action leaves the setting out.
    if !text.contains("take a snapshot") {
        scenario.config.manual_retention = recording.config.manual_retention;
    }

    let play = scenario.play();
    let mut timeline = Timeline::replay(recording.clone());
    timeline.seek(end);
    let mut expected = recording.clone();
    expected.commands.retain(|(moment, _)| moment.step < end.step);
    assert!(
        play.recording == expected,
        "{text}differs at {:?}",
        play.recording.diverges_at(&expected)
    );
    assert_eq!(play.end, end, "{text}");
    assert_eq!(play.trace_hash, timeline.world().trace_hash(), "{text}");
    assert_eq!(play.failures, [], "{text}");
    text
}

#[test]
#[ignore = "slow"]
fn included_scenarios_are_reproduced() {
    for included in included::all() {
        let play = included.scenario().play();
        assert_reproduced(&play.recording, play.end);
        assert_reproduced(&play.recording, play.stops[0].moment);
    }
}

#[test]
fn a_script_uses_the_ordinary_words() {
    let text = "version: 2\n\
        title: t\n\
        seed: 7\n\
        servers: 3\n\
        latency: 10 ms\n\
        \n\
        at 10 ms: time out S1\n\
        at 15.5 ms: delay the RequestVote from S1 to S3 by 2 ms\n\
        at 100 ms:\n\
        \x20   isolate S3\n\
        \x20   cut S1 <-> S2\n\
        \x20   write x=1 by c1 to S1\n\
        \x20   try to remove S3 at S2\n\
        at 2 s\n";
    let play = Scenario::parse(text).unwrap().play();
    assert_eq!(assert_reproduced(&play.recording, play.end), text);
}

#[test]
#[ignore = "slow"]
fn random_recordings_are_reproduced() {
    let mut kinds = HashSet::new();
    let mut texts = String::new();
    for seed in 0..150 {
        let mut dice = Dice(Random::new(seed));
        // The factor makes the seeds wider than 32 bits.
        let mut timeline = Timeline::new(dice.config(), seed * 0x100_0000_0001);
        for _ in 0..40 {
            // A command comes after a pause, at once, or after a few steps.
            match dice.below(4) {
                0 => timeline.advance_to(timeline.world().now().after_us(dice.below(150_000))),
                1 => {}
                _ => dice.take_some_steps(&mut timeline),
            }
            let command = dice.command(timeline.world());
            kinds.extend(command.as_ref().map(std::mem::discriminant));
            if let Some(command) = command {
                timeline.record(command);
            }
        }
        dice.take_some_steps(&mut timeline);
        texts += &assert_reproduced(timeline.recording(), timeline.moment());
        // The end can also be in the past.
        timeline.seek(Moment {
            step: dice.below(timeline.moment().step),
            ..timeline.moment()
        });
        assert_reproduced(timeline.recording(), timeline.moment());
    }
    assert_eq!(kinds.len(), 34, "every kind of command except StopWorkload");

    // The random recordings must also have exercised the syntax that few scripts need.
    for rare in [
        " after 1 step:",
        " after 2 steps",
        " number ",
        "expire the timer",
        " with lease drift: none",
    ] {
        assert!(texts.contains(rare), "{rare}");
    }
}

#[test]
fn a_manual_snapshot_is_sent_in_the_script_too() {
    let text = "title: t\n\
        servers: 3\n\
        compaction keeps: 0 entries\n\
        at 0 ms: crash S3; time out S1\n\
        +400 ms: take a snapshot on S1; restart S3\n\
        when S3 installed a snapshot";
    let play = Scenario::parse(text).unwrap().play_as_written();
    assert_eq!(
        play.recording.config.manual_retention,
        Config::default().manual_retention
    );
    let text = script_of(&play.recording, play.end, "t");
    assert_eq!(
        Scenario::parse(&text).unwrap().play_as_written().trace_hash,
        play.trace_hash,
        "{text}"
    );
}

#[test]
fn what_cannot_be_written_gets_a_comment() {
    let config = Config {
        client_timeout_us: u64::MAX,
        ..Config::default()
    };
    let mut timeline = Timeline::new(config, 1);
    timeline.record(Command::Crash { server: NodeId(9) });
    timeline.record(Command::CrashWhileWriting { server: NodeId(1) });
    timeline.record(Command::put(ClientId(1), "x", "a\"\nb"));
    timeline.advance_to(Instant(1_000));
    let text = script_of(timeline.recording(), timeline.moment(), " \n");

    // The timeout and all three commands get a comment. Only the crash of S9 is left out.
    assert_eq!(text.matches('#').count(), 4, "{text}");
    let play = Scenario::parse(&text).unwrap().play();
    assert_eq!(play.failures, [], "{text}");
    assert_eq!(play.recording.commands.len(), 2, "{text}");
}

/// Every election timer expires at 200 ms, but "after 0 steps" ends the script before any of them fires.
#[test]
fn a_step_can_leave_out_everything_that_is_due() {
    let play = Scenario::parse("title: t\nelection timeout: 200 ms\nat 200 ms after 0 steps")
        .unwrap()
        .play();
    assert_eq!(play.end.step, 0);
    assert_eq!(play.failures, []);
}

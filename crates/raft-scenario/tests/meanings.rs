//! Shorthands such as "for", "within" and "the rest" do what their longer forms would.

use raft_scenario::{FailureKind, Play, Scenario};
use raft_sim::{Command, NodeId};

/// Plays a script from 100 ms on, in a cluster of three that S1 leads.
fn play(script: &str) -> Play {
    let text = format!("title: t\nservers: 3\nat 0 ms: time out S1\nat 100 ms\n{script}");
    Scenario::parse(&text)
        .unwrap_or_else(|error| panic!("{script}\n{error}"))
        .play()
}

#[test]
fn timed_faults_end_like_explicit_steps() {
    for (timed, explicit) in [
        ("pause S1 for 200 ms", "pause S1\n+200 ms: resume S1"),
        ("crash the leader for 1 s", "crash S1\n+1 s: restart S1"),
        ("isolate the leader for 1 s", "isolate S1\n+1 s: rejoin S1"),
        ("cut S1 -> S2 for 5 ms", "cut S1 -> S2\n+5 ms: heal S1 -> S2"),
        (
            "partition S1 | the rest for 1 s",
            "partition S1 | S2, S3\n+1 s: heal everything",
        ),
        (
            "stall the disk of S2 for 9 ms",
            "stall the disk of S2\n+9 ms: unstall the disk of S2",
        ),
        // Later steps are not held up.
        (
            "pause S2 for 50 ms\n+10 ms: crash S3",
            "pause S2\n+10 ms: crash S3\n+40 ms: resume S2",
        ),
        // The longer of two durations counts.
        (
            "pause S2 for 50 ms; pause S2 for 9 ms",
            "pause S2; pause S2\n+50 ms: resume S2",
        ),
        // A fault without a duration stays.
        ("crash S2; crash S2 for 9 ms", "crash S2; crash S2"),
        (
            "crash S2 for 9 ms; restart S2; crash S2",
            "crash S2; restart S2; crash S2",
        ),
        (
            "cut S1 -> S2 for 9 ms; partition S1 | S2, S3",
            "cut S1 -> S2; partition S1 | S2, S3",
        ),
    ] {
        let [timed_play, explicit_play] = [timed, explicit].map(play);
        assert_eq!(timed_play.failures, [], "{timed}");
        assert_eq!(timed_play.recording, explicit_play.recording, "{timed}");
        assert_eq!(timed_play.trace_hash, explicit_play.trace_hash, "{timed}");
    }
}

#[test]
fn within_limits_a_wait() {
    for wait in ["when S2 or S3 leads within", "expect S2 or S3 leads within"] {
        let in_time = play(&format!("crash S1\n{wait} 2 s"));
        assert_eq!(in_time.failures, []);
        assert_eq!(in_time.end, play("crash S1\nwhen S2 or S3 leads").end);
        let late = play(&format!("crash S1\n{wait} 20 ms\n    crash S2"));
        let [failure] = &late.failures[..] else {
            panic!("{:?}", late.failures)
        };
        assert!(matches!(failure.kind, FailureKind::TimedOut | FailureKind::False));
        // The wait begins at 100 ms and gives up 20 ms later. S2 crashes anyway.
        assert_eq!(failure.line, 6);
        assert_eq!(failure.at.0, 120_000);
        assert_eq!(late.end.at.0, 120_000);
        assert_eq!(late.recording.commands.len(), 3, "one timeout and two crashes");
    }

    // An expectation that already holds takes no time.
    assert_eq!(
        play("when S1 leads\nexpect S1 was elected within 1 s").end.at.0,
        100_000
    );
}

#[test]
fn a_negation_applies_to_each_named_server() {
    assert_eq!(play("expect S2 and S3 do not lead").failures, []);
    assert_eq!(play("expect S1 and S3 do not lead").failures.len(), 1);
    assert_eq!(play("expect S1 or S3 does not lead").failures, []);
}

#[test]
fn the_rest_excludes_the_other_end() {
    // The script's commands, without the initial "time out S1".
    let cuts = |script| {
        play(script)
            .recording
            .commands
            .into_iter()
            .skip(1)
            .map(|(_, command)| command)
    };
    let cut = |(from, to)| Command::Cut {
        from: NodeId(from),
        to: NodeId(to),
    };
    assert!(cuts("cut S1, S2 -> the rest").eq([(1, 3), (2, 3)].map(cut)));
    assert!(cuts("cut the rest -> S2").eq([(1, 2), (3, 2)].map(cut)));
}

#[test]
fn a_reboot_brings_a_server_back_whether_it_is_up_or_down() {
    for reboot in ["reboot S2", "crash S2; reboot S2"] {
        assert_eq!(play(reboot).recording, play("crash S2; restart S2").recording);
    }
}

#[test]
fn a_commit_index_is_exact() {
    let failures = |index| play(&format!("write x=1\n+1 s: expect S2 has commit index {index}")).failures;
    // Entry 1 is the leader's no-op, and entry 2 is the write.
    assert_eq!(failures(1).len(), 1);
    assert_eq!(failures(2), []);
    assert_eq!(failures(3).len(), 1);
}

/// Checks a claim that the built-in scenario `quorum-does-not-shrink` makes in its answers.
#[test]
fn a_leader_can_remove_a_member_while_exactly_half_are_down() {
    for (options, outcome) in [("none", "c1 was told x=1"), ("check-quorum", "c1 waits")] {
        let text = format!(
            "version: 2\n\
             title: t\n\
             servers: 4\n\
             options: {options}\n\
             at 0 ms: time out S1\n\
             when S1 has all matched: crash S3, S4\n\
             +2 s: try to remove S4; write x=1\n\
             +2 s: expect {outcome}"
        );
        assert_eq!(Scenario::parse(&text).unwrap().play().failures, [], "{options}");
    }
}

//! Tests the lines that commands add to the story, the page's list of events.
//!
//! `StoryTest::new` starts three servers and lets them elect a leader. `run` executes a command and returns the lines
//! that it adds at once, each written as "what happened / why".

use super::*;

/// Runs a command and expects a single line: the server's name, followed by `text`.
#[track_caller]
fn assert_adds_line(test: &mut StoryTest, server: NodeId, command: Command, text: &str) {
    assert_eq!(test.run(command), [format!("S{server} {text}")]);
}

#[track_caller]
fn assert_adds_nothing(test: &mut StoryTest, command: &Command) {
    let lines = test.run(command.clone());
    assert!(lines.is_empty(), "{command:?}: {lines:?}");
}

#[test]
fn pausing_and_resuming_are_in_the_story() {
    let mut test = StoryTest::new();
    let server = test.follower();
    assert_adds_line(
        &mut test,
        server,
        Command::Pause { server },
        "was paused / It is frozen but has not crashed: incoming messages queue up, and its clock keeps running.",
    );
    assert_adds_line(
        &mut test,
        server,
        Command::Resume { server },
        "resumed / It now handles any messages that arrived in the meantime; its timers may have expired.",
    );
}

#[test]
fn clock_changes_are_in_the_story() {
    let mut test = StoryTest::new();
    let server = test.follower();
    assert_adds_line(
        &mut test,
        server,
        Command::SetDrift { server, ppm: -500_000 },
        "now has a clock that runs 50% slow / No two clocks run at the same speed, and each server’s timers \
         follow its own clock.",
    );
    assert_adds_line(
        &mut test,
        server,
        Command::SetDrift { server, ppm: 0 },
        "has an accurate clock again",
    );
    // Repeating the command changes nothing.
    assert_adds_nothing(&mut test, &Command::SetDrift { server, ppm: 0 });
    assert_adds_line(
        &mut test,
        server,
        Command::TimeOut { server },
        "was forced to time out / Its clock was set forward to the moment its timer expires.",
    );
    assert_adds_line(
        &mut test,
        server,
        Command::SetClock { server, by_us: 20_000 },
        "had its clock set forward by 20 ms / Timers that would have expired in the skipped time expire now.",
    );
    assert_adds_line(
        &mut test,
        server,
        Command::SetClock { server, by_us: -1_500 },
        "had its clock set back by 1.5 ms / Its timers expire late, and so does its lease. Lease reads are safe \
         only if clocks are never set back.",
    );
}

#[test]
fn disk_changes_are_in_the_story() {
    let mut test = StoryTest::new();
    let server = test.follower();
    let disk = DiskConfig {
        write_us_min: 1_500,
        write_us_max: 20_000,
    };
    assert_adds_line(
        &mut test,
        server,
        Command::SetDisk {
            server: Some(server),
            disk: disk.clone(),
        },
        "now takes 1.5 to 20 ms per disk write",
    );
    assert_adds_line(
        &mut test,
        server,
        Command::StallDisk { server },
        "can no longer write to its disk / Only what is on disk counts, so its votes and acknowledgments have to \
         wait.",
    );
    assert_adds_line(
        &mut test,
        server,
        Command::UnstallDisk { server },
        "can write to its disk again",
    );
    // Repeating the command changes nothing.
    assert_adds_nothing(&mut test, &Command::UnstallDisk { server });
    assert_adds_line(
        &mut test,
        server,
        Command::FailWrite { server },
        "will fail its next disk write",
    );
    assert_eq!(
        test.run(Command::SetDisk { server: None, disk }),
        ["All disks take 1.5 to 20 ms per write"]
    );
}

#[test]
fn commands_for_a_missing_server_get_no_line() {
    let mut test = StoryTest::new();
    let server = NodeId(9);
    assert_adds_nothing(&mut test, &Command::Pause { server });
    assert_adds_nothing(&mut test, &Command::SetDrift { server, ppm: 1 });
    assert_adds_nothing(&mut test, &Command::StallDisk { server });
}

#[test]
fn a_failed_write_and_the_crash_after_it_are_in_the_story() {
    let mut test = StoryTest::new();
    let server = test.follower();
    test.run(Command::FailWrite { server });
    let before = test.narrator.lines.len();
    test.run(Command::put(OWN_CLIENT, "x", "1"));
    test.advance_ms(100);
    let lines = test.lines_from(before);
    let failed = format!(
        "S{server} could not write to its disk / After a failed write, the contents of the disk are unknown, so the \
         server has to stop."
    );
    let index = lines.iter().position(|line| *line == failed).expect("a story line");
    assert!(
        lines[index + 1].starts_with(&format!("S{server} crashed / ")),
        "{lines:?}"
    );

    // A crash during a write is worded differently.
    let server = test.leader();
    let lines = test.run(Command::CrashWhileWriting { server });
    assert!(
        lines[0].starts_with(&format!("S{server} crashed in the middle of a disk write / ")),
        "{lines:?}"
    );
}

#[test]
fn a_refused_request_is_in_the_story() {
    let mut test = StoryTest::new();
    let leader = test.leader();
    let server = test.follower();
    let why = format!("It is not the leader; as far as it knows, S{leader} is.");
    let replace = Configuration::new([NodeId(1), NodeId(2)]).with_learners([NodeId(3)]);
    for (change, request) in [
        (raft_core::Change::Remove(NodeId(3)), "remove S3"),
        (raft_core::Change::AddVoter(NodeId(4)), "add S4 as a voter"),
        (raft_core::Change::AddLearner(NodeId(4)), "add S4 as a learner"),
        (
            raft_core::Change::Replace(replace),
            "replace the members with {1,2}+{3}",
        ),
    ] {
        assert_eq!(
            test.run(Command::ChangeMembersAt { server, change }),
            [format!("S{server} refused to {request} / {why}")]
        );
    }
    assert_eq!(
        test.run(Command::TransferLeadershipAt { server, to: server }),
        [format!("S{server} refused to transfer leadership to S{server} / {why}")]
    );
}

#[test]
fn switching_a_rule_is_in_the_story() {
    let mut test = StoryTest::new();
    let set = |on| Command::SetRule {
        rule: Rule::LogUpToDate,
        on,
    };
    assert_eq!(
        test.run(set(false)),
        ["The rule “vote only for up-to-date logs” was switched off / \
             This bug is deliberate: see what it does to Raft’s guarantees."]
    );
    assert_eq!(
        test.run(set(true)),
        ["The rule “vote only for up-to-date logs” was switched back on"]
    );
}

#[test]
fn new_settings_name_the_option_if_exactly_one_changes() {
    let mut test = StoryTest::new();
    let with_pre_vote = |pre_vote| {
        let settings = raft_core::Settings {
            pre_vote,
            ..raft_core::Settings::default()
        };
        Command::SetSettings(settings.into())
    };
    assert_eq!(
        test.run(with_pre_vote(true)),
        ["All servers: “PreVote” was switched on"]
    );
    assert_eq!(
        test.run(with_pre_vote(false)),
        ["All servers: “PreVote” was switched off"]
    );
    let settings = Command::SetSettings(raft_core::Settings::default().into());
    assert_eq!(test.run(settings), ["All servers were given new settings"]);
}

#[test]
fn an_added_server_starts_with_an_empty_disk() {
    let mut test = StoryTest::new();
    let change = raft_core::Change::AddVoter(NodeId(4));
    let lines = test.run(Command::ChangeMembers { change });
    assert_eq!(
        lines[0],
        "S4 started for the first time / Its disk is empty, so it waits for a leader to send it the log."
    );
}

#[test]
fn a_transfer_fails_without_a_leader() {
    let mut test = StoryTest::new();
    let server = test.leader();
    test.run(Command::Crash { server });
    assert_eq!(
        test.run(Command::TransferLeadership { to: NodeId(2) }),
        ["Request failed: there is no leader"]
    );
}

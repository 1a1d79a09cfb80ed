//! A command in the past starts a new branch of the history. The old branch is kept, and can be restored or compared.

use raft_sim::{Command, Config, EventKind, Instant, ServerStatus, Timeline};

use super::{SECOND, state, with_workload, write};

#[test]
fn doing_something_in_the_past_keeps_the_old_future() {
    let mut timeline = Timeline::new(Config::default(), 9);
    timeline.advance_to(Instant(SECOND));
    let leader = timeline.world().leader().unwrap();
    timeline.record(Command::Crash { server: leader });
    timeline.advance_to(Instant(3 * SECOND));
    let crashed = state(&timeline);

    timeline.seek_to(Instant(SECOND / 2));
    timeline.record(write(1));
    timeline.advance_to(Instant(2 * SECOND));
    let written = state(&timeline);
    assert_eq!(
        timeline.recording().commands.len(),
        1,
        "the crash is now on another branch"
    );
    assert_eq!(timeline.branches().len(), 1);

    // Switching swaps the current branch with the abandoned one, so a second switch leads back.
    assert!(timeline.switch_branch(0));
    assert_eq!(state(&timeline), crashed);
    assert!(timeline.switch_branch(0));
    assert_eq!(state(&timeline), written);
    assert!(!timeline.switch_branch(7), "there is no such branch");
}

#[test]
fn a_former_history_can_be_restored() {
    let mut timeline = Timeline::new(Config::default(), 9);
    timeline.advance_to(Instant(SECOND));
    let start = (timeline.recording().clone(), timeline.end(), state(&timeline));
    timeline.record(write(1));
    timeline.advance_to(Instant(2 * SECOND));
    let written = (timeline.recording().clone(), timeline.end(), state(&timeline));
    timeline.record(write(2));
    timeline.advance_to(Instant(3 * SECOND));
    let end = state(&timeline);

    for (recording, at, expected) in [written, start] {
        timeline.restore(recording, at);
        assert_eq!(state(&timeline), expected);
        assert_eq!(timeline.end(), at);
        assert_eq!(
            timeline.branches().len(),
            1,
            "the longest branch contains the other one"
        );
    }
    assert!(timeline.switch_branch(0));
    assert_eq!(state(&timeline), end);
    assert_eq!(timeline.branch_number(), 1);
}

#[test]
fn branch_switch_works_across_an_earlier_fork() {
    let mut timeline = Timeline::new(Config::default(), 9);
    let mut histories = Vec::new();
    for (second, value) in [(3, 1), (2, 2), (1, 3)] {
        timeline.seek_to(Instant(second * SECOND));
        timeline.record(write(value));
        timeline.advance_to(Instant(4 * SECOND));
        histories.push((timeline.recording().clone(), state(&timeline)));
    }

    for (recording, expected) in histories {
        let index = timeline
            .branches()
            .iter()
            .position(|branch| branch.recording == recording);
        if let Some(index) = index {
            assert!(timeline.switch_branch(index));
        }
        assert_eq!(*timeline.recording(), recording);
        assert_eq!(state(&timeline), expected);
    }
}

#[test]
fn branch_without_commands_is_kept_if_long() {
    let mut timeline = Timeline::new(Config::default(), 9);
    timeline.advance_to(Instant(SECOND));
    assert!(timeline.step_back());
    timeline.record(write(1));
    assert!(timeline.branches().is_empty(), "a step back creates no branch");

    timeline.advance_to(Instant(2 * SECOND));
    timeline.seek_to(Instant(2 * SECOND - 1));
    timeline.record(write(2));
    assert!(timeline.branches().is_empty(), "a microsecond creates no branch");

    assert!(timeline.step_back());
    timeline.record(write(3));
    assert_eq!(
        timeline.branches().len(),
        1,
        "a branch with a command is kept, however short it is"
    );

    timeline.advance_to(Instant(3 * SECOND));
    timeline.seek_to(Instant(5 * SECOND / 2));
    timeline.record(write(4));
    assert_eq!(
        timeline.branches().len(),
        2,
        "half a second is kept, even without a command"
    );
}

#[test]
fn branches_are_kept_until_they_are_dropped() {
    let mut timeline = Timeline::new(Config::default(), 9);
    for value in 0..=30 {
        timeline.seek_to(Instant(SECOND - value));
        timeline.record(write(value));
        timeline.advance_to(Instant(SECOND + 1_000 * value));
    }
    timeline.drop_branch(0);

    // Each branch is recognized by the time of its end.
    let ends: Vec<u64> = timeline.branches().iter().map(|branch| branch.end.at.0).collect();
    let expected: Vec<u64> = (1..30).map(|value| SECOND + 1_000 * value).collect();
    assert_eq!(ends, expected);
    assert!(timeline.switch_branch(0));
    assert_eq!(timeline.branches().len(), 29, "switching swaps two branches");
}

#[test]
fn difference_describes_how_two_branches_diverge() {
    let mut timeline = Timeline::new(with_workload(), 5);
    timeline.advance_to(Instant(3 * SECOND));
    let leader = timeline.world().leader().unwrap();
    timeline.seek_to(Instant(2 * SECOND));
    let fork = timeline.moment();
    timeline.record(Command::Crash { server: leader });
    timeline.advance_to(Instant(3 * SECOND));

    let difference = timeline.difference(0).unwrap();
    let [on_current, on_abandoned] = difference.first.clone().map(Option::unwrap);
    assert_eq!(on_current.kind, EventKind::Commanded(Command::Crash { server: leader }));
    assert_eq!(on_current.step, fork.step + 1);
    assert_eq!(on_abandoned.step, fork.step + 1, "the other branch took a normal step");

    let leader_diff = difference
        .servers
        .iter()
        .find(|server| server.server == leader)
        .unwrap();
    let conditions = leader_diff.look.map(|summary| summary.unwrap().condition);
    assert_eq!(conditions, [ServerStatus::Crashed, ServerStatus::Leader]);
    assert!(leader_diff.log_from.is_some(), "the logs differ");
    assert!(!leader_diff.keys.is_empty(), "the state machines differ");
    assert!(leader_diff.keys.iter().all(|(_, [one, other])| one != other));
    assert_eq!(timeline.difference(1), None);

    // There is no difference before the branches diverge.
    timeline.seek_to(Instant(SECOND));
    let difference = timeline.difference(0).unwrap();
    assert_eq!(difference.first, [None, None]);
    assert_eq!(difference.servers, vec![]);
}

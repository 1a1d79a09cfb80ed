//! Tests that shrinking keeps a history's problem and removes what is irrelevant to it.
//!
//! `shrink(recording, goal, until)` returns a smaller history that still shows the problem `goal`, or `None` if the
//! recording does not show it by the time `until`. The tests create problems by switching off one of Raft's rules.

use raft_core::{Reason, Rule, Rules};
use raft_sim::{ClientId, Code, Command, Event, EventKind, Moment, NodeId, Observer, Property, World};

use super::*;
use crate::campaign;
use crate::report::report;
use crate::reproduce::play_observed;
use crate::script::{play_through, replay};

/// A cluster of four in which two votes are enough, so both halves of a partition elect a leader. Many other things
/// happen, too.
fn noisy_recording() -> Recording {
    let mut config = Config {
        servers: 4,
        ..Config::default()
    };
    config.raft.rules = Rules::ALL.without(Rule::Majority);
    config.network.loss_ppm = 1_000;

    // Only the partition matters. The writes, the snapshots and the restart are noise.
    let ms = |ms: u64| Instant(ms * 1_000);
    let groups = vec![vec![NodeId(1), NodeId(2)], vec![NodeId(3), NodeId(4)]];
    let mut commands = vec![(ms(0), Command::Partition { groups })];
    for n in 0..40 {
        let server = NodeId(n % 4 + 1);
        commands.push((ms(100 * n + 1), Command::put(ClientId(1), "x", n.to_string())));
        commands.push((ms(100 * n + 2), Command::TakeSnapshot { server }));
    }
    commands.push((ms(2_951), Command::Crash { server: NodeId(1) }));
    commands.push((ms(2_952), Command::Restart { server: NodeId(1) }));
    commands.sort_by_key(|&(at, _)| at);

    let script = TimedHistory {
        config,
        seed: 1,
        commands,
    };
    let (recording, _) = play_through(&script, Instant(0));
    recording
}

#[test]
fn a_noisy_recording_shrinks_to_one_command() {
    let noisy = noisy_recording();
    let goal = Goal::Violates(Property::ElectionSafety);

    let counterexample = shrink(&noisy, goal, Instant(10_000_000)).expect("two halves elect two leaders");

    assert!(
        counterexample.recording.commands.len() <= 1,
        "{:?}",
        counterexample.recording.commands
    );
    assert!(counterexample.recording.config.servers <= 4);
    assert_eq!(counterexample.recording.config.network, Config::default().network);

    // The shrunk history ends exactly at the violation.
    let (_, world) = replay(&counterexample.recording, counterexample.moment);
    assert_eq!(world.moment(), counterexample.moment);
    let violation = world.properties().unwrap().violation(Property::ElectionSafety);
    assert_eq!(violation.map(|violation| violation.at), Some(counterexample.moment.at));
}

/// A cluster without faults that can never elect a leader, so its client's write is never answered. The two snapshot
/// commands are noise.
fn cluster_without_a_leader(client_timeout_us: u64) -> Recording {
    let mut config = Config {
        servers: 3,
        client_timeout_us,
        ..Config::default()
    };
    config.raft.rules = Rules::ALL.without(Rule::EqualLogsMayWin);
    let snapshot = Command::TakeSnapshot { server: NodeId(1) };
    let script = TimedHistory {
        config,
        seed: 1,
        commands: vec![
            (Instant(0), Command::put(ClientId(1), "x", "1")),
            (Instant(1_000), snapshot.clone()),
            (Instant(2_000), snapshot),
        ],
    };
    let (recording, _) = play_through(&script, Instant(0));
    recording
}

/// A client counts as unanswered only after the full liveness timeout, however often it retries in that time.
#[test]
fn no_answer_needs_the_full_liveness_timeout() {
    for client_timeout_us in [100_000, 60_000_000] {
        let recording = cluster_without_a_leader(client_timeout_us);
        let liveness_us = World::new(recording.config.clone(), 1).liveness_timeout_us();
        assert!(shrink(&recording, Goal::NoAnswer, Instant(liveness_us - 1)).is_none());
        let counterexample = shrink(&recording, Goal::NoAnswer, Instant(liveness_us)).expect("a client waits");
        assert_eq!(
            counterexample.recording.commands.len(),
            1,
            "{:?}",
            counterexample.recording.commands
        );
    }
}

/// `NotHealthy` means that a cluster is still unhealthy after all faults are repaired. Shrinking must keep the repair
/// commands, because any unrepaired fault would meet that goal.
#[test]
fn not_healthy_shrinks_to_the_repair_commands() {
    let mut script = TimedHistory::of(&noisy_recording());
    let until = Instant(4_000_000);
    assert!(shrink(&noisy_recording(), Goal::NotHealthy, until).is_none());

    // If all timeouts are equal, the cluster is never healthy.
    script.config.raft.election_timeout_us_max = script.config.raft.election_timeout_us_min;
    let (mut recording, world) = play_through(&script, until);
    for repair in campaign::repair_commands(&world) {
        recording.commands.push((world.moment(), repair));
    }

    let counterexample = shrink(&recording, Goal::NotHealthy, until).expect("it is not healthy");
    let (_, world) = replay(&counterexample.recording, counterexample.moment);
    assert!(!world.is_healthy());
    let fresh_world = World::new(counterexample.recording.config.clone(), 0);
    assert_eq!(
        counterexample.recording.commands.len(),
        campaign::repair_commands(&fresh_world).len(),
        "only the repair remains"
    );
}

/// An observer with an assertion that fails at certain events.
struct FailingAssertion(fn(&EventKind) -> bool);

impl Observer for FailingAssertion {
    fn observe(&mut self, event: Event) {
        assert!(!(self.0)(&event.kind), "a failed assertion");
    }
}

#[test]
fn panic_in_a_step_is_reported_with_the_moment_before() {
    check_panic(|kind| matches!(kind, EventKind::Because(Reason::Elected { .. })));
}

#[test]
fn panic_in_a_command_is_reported_with_the_moment_before() {
    check_panic(|kind| matches!(kind, EventKind::Commanded(Command::Crash { .. })));
}

/// Panics at the first event that matches `is_cause`, and checks that the counterexample ends just before it.
fn check_panic(is_cause: fn(&EventKind) -> bool) {
    let script = TimedHistory::of(&noisy_recording());
    let until = Instant(10_000_000);
    let counterexample =
        play_observed(&script, Goal::Panics, until, &mut FailingAssertion(is_cause)).expect("the assertion fails");

    let has_cause = |events: &[Event]| events.iter().any(|event| is_cause(&event.kind));
    let (events, world) = replay(&counterexample.recording, counterexample.moment);
    assert!(!has_cause(&events), "it ends before the failing step");
    let next = Moment {
        step: counterexample.moment.step + 1,
        ..counterexample.moment
    };
    assert!(
        has_cause(&replay(&counterexample.recording, next).0),
        "and the next one fails"
    );

    // The report's link opens that moment.
    let report = report(&counterexample);
    let code = report.rsplit('#').next().expect("the last line is a link");
    let code = Code::decode(code.trim()).expect("which can be read");
    assert_eq!(code.recording, counterexample.recording);
    assert_eq!(code.moment, world.moment());
    assert!(code.matches(world.trace_hash()));

    // The shrinker replays only up to the counterexample's time, which must be enough to panic again.
    let script = TimedHistory::of(&counterexample.recording);
    let until = counterexample.moment.at;
    let replayed = play_observed(&script, Goal::Panics, until, &mut FailingAssertion(is_cause));
    assert!(replayed.is_some());
}

#[test]
fn a_history_without_the_problem_is_not_shrunk() {
    let goal = Goal::Violates(Property::LogMatching);
    assert!(shrink(&noisy_recording(), goal, Instant(10_000_000)).is_none());
}

//! Moving through a history: the state at a moment does not depend on how it was reached.

mod branches;
mod causes;

use raft_core::Random;
use raft_sim::{
    ClientId, Command, Config, Event, EventId, EventKind, Instant, Moment, NodeId, Recording, Timeline, TraceHash,
    Workload, World,
};

const SECOND: u64 = 1_000_000;

fn with_workload() -> Config {
    Config {
        workload: Some(Workload::puts(100_000)),
        ..Config::default()
    }
}

fn write(value: u64) -> Command {
    Command::put(ClientId(1), "x", value.to_string())
}

/// A world's state, for comparisons. The hash covers all events, and the other fields cover their result.
#[derive(Debug, PartialEq)]
struct State {
    hash: TraceHash,
    moment: Moment,
    servers: String,
}

fn state(timeline: &Timeline) -> State {
    let world = timeline.world();
    State {
        hash: world.trace_hash(),
        moment: world.moment(),
        servers: format!("{:?}", world.servers()),
    }
}

/// A timeline that has replayed a recording directly to a moment.
fn replay_to(recording: &Recording, moment: Moment) -> Timeline {
    let mut timeline = Timeline::replay(recording.clone());
    timeline.seek(moment);
    timeline
}

/// Moves the cursor, writes `value`, or crashes or restarts a server.
fn act_at_random(timeline: &mut Timeline, random: &mut Random, value: u64) {
    match random.between(0, 7) {
        0 | 1 => {
            let ahead = random.between(0, 3 * SECOND);
            timeline.advance_to(timeline.moment().at.after_us(ahead));
        }
        2 | 3 => timeline.seek_to(Instant(random.between(0, timeline.end().at.0 + SECOND))),
        4 => {
            timeline.step_forward();
        }
        5 => {
            timeline.step_back();
        }
        6 => timeline.record(write(value)),
        _ => {
            let server = NodeId(random.between(1, 5));
            let is_up = timeline.world().server(server).unwrap().node().is_some();
            timeline.record(if is_up {
                Command::Crash { server }
            } else {
                Command::Restart { server }
            });
        }
    }
}

#[test]
fn random_navigation_matches_a_direct_replay() {
    for seed in 0..20 {
        let mut random = Random::new(seed);
        let mut timeline = Timeline::new(with_workload(), seed);
        for step in 0..60 {
            act_at_random(&mut timeline, &mut random, step);
            let expected = replay_to(timeline.recording(), timeline.moment());
            assert_eq!(state(&timeline), state(&expected), "seed {seed}, step {step}");
        }

        let mut replayed = Timeline::replay(timeline.recording().clone());
        replayed.seek(timeline.end());
        assert_eq!(timeline.milestones(), replayed.milestones(), "seed {seed}");
    }
}

#[test]
fn rewinding_and_returning_restores_the_state() {
    let mut timeline = Timeline::new(with_workload(), 3);
    timeline.advance_to(Instant(12 * SECOND));
    let later = state(&timeline);
    let events: Vec<_> = timeline.events().to_vec();

    timeline.seek_to(Instant(5 * SECOND));
    assert_ne!(state(&timeline), later);
    assert!(timeline.end().at == Instant(12 * SECOND), "rewinding keeps the future");

    timeline.seek_to(Instant(12 * SECOND));
    assert_eq!(state(&timeline), later);
    let tail = timeline.events();
    assert_eq!(tail[tail.len() - 1_000..], events[events.len() - 1_000..]);
}

#[test]
fn a_restart_does_not_fill_the_journal_with_the_whole_log() {
    let mut timeline = Timeline::new(with_workload(), 3);
    timeline.advance_to(Instant(30 * SECOND));
    let leader = timeline.world().leader().unwrap();
    let server = NodeId(leader.0 % 5 + 1);
    let commit_index = |timeline: &Timeline| timeline.world().node_of(server).unwrap().commit_index().0;
    let before_crash = commit_index(&timeline);
    timeline.record(Command::Crash { server });
    timeline.advance_to(Instant(35 * SECOND));
    timeline.record(Command::Restart { server });

    let restarted = timeline.world().events();
    let applied = |timeline: &Timeline| -> Vec<(u64, Event)> {
        let since_restart = timeline.events().iter().filter(|event| event.id.0 > restarted);
        let own = since_restart.filter(|event| event.server == Some(server));
        own.filter_map(|event| match event.kind {
            EventKind::Applied { index, .. } => Some((index.0, event.clone())),
            _ => None,
        })
        .collect()
    };
    while commit_index(&timeline) == 0 {
        timeline.step_forward();
    }
    let all = applied(&timeline);
    assert!(all.iter().map(|(index, _)| *index).eq(1..=commit_index(&timeline)));
    assert!(before_crash > 100, "{before_crash}");

    // The entries that the server applies for the first time stay, however many they are.
    timeline.advance_to(Instant(36 * SECOND));
    let (again, first_time): (Vec<_>, Vec<_>) = applied(&timeline)
        .into_iter()
        .map(|(index, _)| index)
        .partition(|&index| index <= before_crash);
    assert!(again.len() <= 16, "{again:?}");
    assert!(first_time.into_iter().eq(before_crash + 1..=commit_index(&timeline)));
    let (_, first) = &all[0];
    assert_eq!(timeline.event(first.id).as_ref(), Some(first));
}

#[test]
fn a_fork_shares_the_recording_until_it_changes_it() {
    let mut timeline = Timeline::new(Config::default(), 5);
    timeline.record(write(1));
    let mut fork = timeline.fork();
    fork.advance_to(Instant(SECOND));
    assert!(std::ptr::eq(fork.recording(), timeline.recording()));

    fork.record(write(2));
    assert_eq!(fork.recording().commands.len(), 2);
    assert_eq!(timeline.recording().commands.len(), 1);
}

#[test]
fn one_step_back_undoes_one_step_forward() {
    let mut timeline = Timeline::new(Config::default(), 5);
    timeline.advance_to(Instant(SECOND));
    assert!(timeline.step_forward());
    let before = state(&timeline);

    for _ in 0..50 {
        assert!(timeline.step_forward());
    }
    for _ in 0..50 {
        assert!(timeline.step_back());
    }
    assert_eq!(state(&timeline), before);

    timeline.seek(Moment::default());
    assert!(!timeline.step_back(), "nothing comes before the beginning");
}

#[test]
fn the_moment_before_a_command_can_be_reached() {
    let mut timeline = Timeline::new(Config::default(), 2);
    timeline.advance_to(Instant(SECOND));
    let before = state(&timeline);
    timeline.record(write(1));
    timeline.advance_to(Instant(2 * SECOND));
    timeline.seek(before.moment);
    assert_eq!(state(&timeline), before);

    timeline.seek(Moment::default());
    timeline.seek(before.moment);
    assert_eq!(state(&timeline), before);
}

#[test]
fn impossible_requests_change_nothing() {
    let mut timeline = Timeline::new(Config::default(), 1);
    timeline.advance_to(Instant(SECOND));
    let servers = format!("{:?}", timeline.world().servers());

    // The cluster has only S1 to S5.
    for server in [0, 6, u64::MAX].map(NodeId) {
        timeline.record(Command::Crash { server });
        timeline.record(Command::Restart { server });
        timeline.record(write(1).to(server));
    }
    // S1 is already running.
    timeline.record(Command::Restart { server: NodeId(1) });
    assert_eq!(format!("{:?}", timeline.world().servers()), servers);
}

#[test]
fn every_event_can_be_looked_up_and_jumped_to() {
    let mut timeline = Timeline::new(with_workload(), 3);
    timeline.record(Command::Crash { server: NodeId(2) });

    // A separate world plays the same history and collects all its events for comparison.
    let mut world = World::new(with_workload(), 3);
    let mut events = Vec::new();
    world.command(&Command::Crash { server: NodeId(2) }, &mut events);
    world.advance_to(Instant(20 * SECOND), &mut events);
    timeline.advance_to(Instant(20 * SECOND));
    assert!(events.len() > 10_000, "several checkpoints: {}", events.len());

    for event in events.iter().step_by(997) {
        assert_eq!(timeline.event(event.id).as_ref(), Some(event));
        timeline.seek_to_event(event.id);
        assert_eq!(timeline.moment().step, event.step);
        assert!(timeline.world().events() >= event.id.0);
        assert!(timeline.step_back());
        assert!(timeline.world().events() < event.id.0);
    }

    let after = EventId(events.last().unwrap().id.0 + 1);
    assert_eq!(timeline.event(after), None, "not reached yet");
}

#[test]
fn future_events_are_not_narrated() {
    let mut timeline = Timeline::new(Config::default(), 3);
    for us in (0..SECOND).step_by(1_001) {
        timeline.advance_to(Instant(us));
        let next = EventId(timeline.world().events() + 1);
        assert_eq!(timeline.event(next), None, "{us} us");
    }
}

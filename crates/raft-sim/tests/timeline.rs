//! Moving through a history: the state at a moment does not depend on how it was reached.

use raft_core::{ElectionStyle, Random, Reason};
use raft_sim::{
    ClientId, Command, Config, Event, EventId, EventKind, Instant, Moment, NodeId, Recording, ServerStatus, Timeline,
    TraceHash, Workload, World,
};

const SECOND: u64 = 1_000_000;

fn busy() -> Config {
    Config {
        workload: Some(Workload::puts(100_000)),
        ..Config::default()
    }
}

fn write(value: u64) -> Command {
    Command::put(ClientId(1), "x", value.to_string())
}

/// A world's state, for comparisons. The hash covers all events, and the other fields cover their result.
fn state(timeline: &Timeline) -> (TraceHash, Moment, String) {
    let world = timeline.world();
    (world.trace_hash(), world.moment(), format!("{:?}", world.servers()))
}

/// A timeline that has replayed a recording directly to a moment.
fn replay_to(recording: &Recording, moment: Moment) -> Timeline {
    let mut timeline = Timeline::replay(recording.clone());
    timeline.seek(moment);
    timeline
}

#[test]
fn random_navigation_matches_a_direct_replay() {
    for seed in 0..20 {
        let mut random = Random::new(seed);
        let mut timeline = Timeline::new(busy(), seed);
        for step in 0..60 {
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
                6 => timeline.record(write(step)),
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
            let expected = replay_to(timeline.recording(), timeline.moment());
            assert_eq!(state(&timeline), state(&expected), "seed {seed}, step {step}");
        }
        let mut milestones = Timeline::replay(timeline.recording().clone());
        milestones.seek(timeline.end());
        assert_eq!(timeline.milestones(), milestones.milestones(), "seed {seed}");
    }
}

#[test]
fn rewinding_and_returning_restores_the_state() {
    let mut timeline = Timeline::new(busy(), 3);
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
    timeline.seek(before.1);
    assert_eq!(state(&timeline), before);
    timeline.seek(Moment::default());
    timeline.seek(before.1);
    assert_eq!(state(&timeline), before);
}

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

    for (recording, at, seen) in [written, start] {
        timeline.restore(recording, at);
        assert_eq!((state(&timeline), timeline.end()), (seen, at));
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
fn only_the_latest_branches_are_kept() {
    let mut timeline = Timeline::new(Config::default(), 9);
    let left = Timeline::BRANCHES_MAX as u64 + 5;
    for value in 0..=left {
        timeline.seek_to(Instant(SECOND - value));
        timeline.record(write(value));
        timeline.advance_to(Instant(SECOND + 1_000 * value));
    }
    let ends: Vec<u64> = timeline.branches().iter().map(|branch| branch.end.at.0).collect();
    let expected: Vec<u64> = (5..left).map(|value| SECOND + 1_000 * value).collect();
    assert_eq!(ends, expected);
    assert!(timeline.switch_branch(0));
    assert_eq!(timeline.branches().len(), Timeline::BRANCHES_MAX, "one for the other");
}

#[test]
fn impossible_requests_change_nothing() {
    let mut timeline = Timeline::new(Config::default(), 1);
    timeline.advance_to(Instant(SECOND));
    let servers = format!("{:?}", timeline.world().servers());
    for server in [0, 6, u64::MAX].map(NodeId) {
        timeline.record(Command::Crash { server });
        timeline.record(Command::Restart { server });
        timeline.record(write(1).to(server));
    }
    timeline.record(Command::Restart { server: NodeId(1) });
    assert_eq!(format!("{:?}", timeline.world().servers()), servers);
}

#[test]
fn every_event_can_be_looked_up_and_jumped_to() {
    let mut timeline = Timeline::new(busy(), 3);
    timeline.record(Command::Crash { server: NodeId(2) });
    let mut world = World::new(busy(), 3);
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

#[test]
fn causes_skip_a_repeating_timer() {
    let mut timeline = Timeline::new(Config::default(), 4);
    timeline.advance_to(Instant(60 * SECOND));
    let is_timer = |event: &&Event| event.kind == EventKind::TimerFired;
    let heartbeat = timeline.events().iter().rev().find(is_timer).unwrap().clone();
    let abridged = timeline.abridged_causes(heartbeat.id, usize::MAX);
    assert_eq!(abridged[0], heartbeat);
    assert_eq!(abridged[1].kind, EventKind::TimerFired, "the previous heartbeat");
    assert_eq!(abridged[2].server, heartbeat.server);
    assert!(
        matches!(abridged[2].kind, EventKind::Because(Reason::Elected { .. })),
        "{:?}",
        abridged[2]
    );
    // From there on the chains are equal.
    assert_eq!(abridged[2..], timeline.causes(abridged[2].id, usize::MAX));

    // For a candidate that gets no replies, the cause is its first candidacy, however many followed.
    let mut alone = Timeline::new(Config::default(), 4);
    for server in 2..=5 {
        alone.record(Command::Crash { server: NodeId(server) });
    }
    alone.advance_to(Instant(20 * SECOND));
    let stands = |event: &Event| match event.kind {
        EventKind::Because(Reason::ElectionTimedOut { term, .. }) => Some(term.0),
        _ => None,
    };
    let last = alone
        .events()
        .iter()
        .rev()
        .find(|event| stands(event).is_some())
        .unwrap();
    assert!(stands(last) > Some(20));
    let abridged = alone.abridged_causes(last.id, usize::MAX);
    let terms: Vec<u64> = abridged.iter().filter_map(stands).collect();
    assert_eq!((terms.len(), terms.last()), (2, Some(&1)), "{abridged:?}");
}

#[test]
fn causes_come_before_their_effects() {
    let mut abridged = 0;
    for seed in 0..60 {
        let mut config = busy();
        config.raft.check_quorum = seed % 2 == 0;
        match seed % 3 {
            0 => config.raft.pre_vote = true,
            1 => config.raft.election_style = ElectionStyle::TWO_STAGE,
            _ => {}
        }
        config.network.loss_ppm = 100_000;
        let mut timeline = Timeline::new(config, seed);
        let mut random = Random::new(seed);
        for step in 1..30 {
            timeline.advance_to(Instant(step * 150_000));
            let [server, other] = [(); 2].map(|()| NodeId(random.between(1, 5)));
            timeline.record(match random.between(0, 6) {
                0 => Command::Crash { server },
                1 => Command::Restart { server },
                2 => Command::Pause { server },
                3 => Command::Resume { server },
                4 => Command::TimeOut { server },
                5 => Command::HealAll,
                _ => Command::Partition {
                    groups: vec![vec![server, other]],
                },
            });
        }
        for event in timeline.events() {
            let chain = timeline.abridged_causes(event.id, 200);
            let falls = |pair: &[Event]| pair[1].id < pair[0].id;
            assert!(chain.windows(2).all(falls), "seed {seed}: {chain:?}");
            abridged += chain.len();
        }
    }
    assert!(abridged > 100_000, "{abridged}");
}

#[test]
fn causes_reach_beyond_the_journal() {
    let mut timeline = Timeline::new(busy(), 4);
    let mut events = Vec::new();
    let mut world = World::with_observer(busy(), 4, &mut events);
    world.advance_to(Instant(10 * SECOND), &mut events);
    timeline.advance_to(Instant(10 * SECOND));
    timeline.seek_to(Instant(5 * SECOND));
    let find = |id: EventId| events.iter().find(|event| event.id == id).unwrap();
    // Each heartbeat timer was set by the previous heartbeat, and so on back to the election and the server's start.
    let is_timer = |event: &&Event| event.kind == EventKind::TimerFired;
    let last = events.iter().rev().find(is_timer).unwrap();
    let causes = timeline.causes(last.id, usize::MAX);
    assert!(causes.len() > 50, "{}", causes.len());
    let mut id = Some(last.id);
    for cause in &causes {
        assert_eq!(cause.id, id.unwrap());
        assert_eq!(cause, find(cause.id));
        id = cause.cause;
    }
    assert_eq!(id, None, "the chain ends at a server's start");
    assert_eq!(timeline.causes(last.id, 3), causes[..3]);
}

#[test]
fn difference_describes_how_two_branches_diverge() {
    let mut timeline = Timeline::new(busy(), 5);
    timeline.advance_to(Instant(3 * SECOND));
    let leader = timeline.world().leader().unwrap();
    timeline.seek_to(Instant(2 * SECOND));
    let parting = timeline.moment();
    timeline.record(Command::Crash { server: leader });
    timeline.advance_to(Instant(3 * SECOND));
    let difference = timeline.difference(0).unwrap();
    let [here, there] = difference.first.clone().map(Option::unwrap);
    assert_eq!(here.kind, EventKind::Commanded(Command::Crash { server: leader }));
    assert_eq!(here.step, parting.step + 1);
    assert_eq!(there.step, parting.step + 1, "the other branch took a normal step");
    let of_leader = difference
        .servers
        .iter()
        .find(|server| server.server == leader)
        .unwrap();
    let conditions = of_leader.look.map(|look| look.unwrap().condition);
    assert_eq!(conditions, [ServerStatus::Crashed, ServerStatus::Leader]);
    assert!(of_leader.log_from.is_some() && !of_leader.keys.is_empty());
    assert!(of_leader.keys.iter().all(|(_, [one, other])| one != other));
    assert_eq!(timeline.difference(1), None);
    // There is no difference before the branches diverge.
    timeline.seek_to(Instant(SECOND));
    let difference = timeline.difference(0).unwrap();
    assert_eq!((difference.first, difference.servers), ([None, None], vec![]));
}

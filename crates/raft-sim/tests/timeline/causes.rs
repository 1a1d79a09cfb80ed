//! Chains of causes, which lead from an event back in time. An *abridged* chain skips the repetitions of a timer.

use raft_core::{ElectionStyle, Random, Reason};
use raft_sim::{Command, Config, Event, EventId, EventKind, Instant, NodeId, Timeline, World};

use super::{SECOND, with_workload};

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
}

#[test]
fn causes_skip_from_a_repeated_candidacy_to_the_first() {
    let mut alone = Timeline::new(Config::default(), 4);
    for server in 2..=5 {
        alone.record(Command::Crash { server: NodeId(server) });
    }
    alone.advance_to(Instant(20 * SECOND));
    let campaign_term = |event: &Event| match event.kind {
        EventKind::Because(Reason::ElectionTimedOut { term, .. }) => Some(term.0),
        _ => None,
    };
    let last = alone
        .events()
        .iter()
        .rev()
        .find(|event| campaign_term(event).is_some())
        .unwrap();
    assert!(campaign_term(last).unwrap() > 20);

    let abridged = alone.abridged_causes(last.id, usize::MAX);
    let terms: Vec<u64> = abridged.iter().filter_map(campaign_term).collect();
    assert_eq!(terms.len(), 2, "only the last and the first candidacy: {abridged:?}");
    assert_eq!(terms[1], 1);
}

/// A few seconds of random faults on a lossy network. The seed also chooses the kind of election.
fn history_with_faults(seed: u64) -> Timeline {
    let mut config = with_workload();
    config.raft.check_quorum = seed.is_multiple_of(2);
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
        let server = NodeId(random.between(1, 5));
        let other = NodeId(random.between(1, 5));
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
    timeline
}

#[test]
fn causes_come_before_their_effects() {
    let mut causes_checked = 0;
    for seed in 0..60 {
        let timeline = history_with_faults(seed);
        for event in timeline.events() {
            let chain = timeline.abridged_causes(event.id, 200);
            let goes_back = |pair: &[Event]| pair[1].id < pair[0].id;
            assert!(chain.windows(2).all(goes_back), "seed {seed}: {chain:?}");
            causes_checked += chain.len();
        }
    }
    assert!(causes_checked > 100_000, "{causes_checked}");
}

#[test]
fn causes_reach_beyond_the_journal() {
    let mut timeline = Timeline::new(with_workload(), 4);
    let mut events = Vec::new();
    let mut world = World::with_observer(with_workload(), 4, &mut events);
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

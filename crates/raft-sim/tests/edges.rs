//! Edge cases of faults: what is in progress when they begin, and what happens while they last.
//!
//! Most tests start from a [`Watched`] cluster, which has run for one second and so has a leader. It collects
//! every event, whereas `&mut ()` discards them. The number after a configuration is the seed, and times are in
//! microseconds.

mod disks;
mod watched;

use std::collections::BTreeSet;

use raft_core::session::ClientId;
use raft_core::{Change, Instant, NodeId, Random, ReadMode, Reason, Refusal, Rule, Rules};
use raft_sim::{
    Command, Config, DiskConfig, Event, EventKind, Links, MessageId, Property, Timeline, Workload, World, kv,
};

use self::watched::{SECOND, Watched, three_servers};
use crate::limit::Limit;

/// The follower's election deadline passes during the pause, but the queued heartbeats reset the timer first.
#[test]
fn resume_handles_messages_before_timers() {
    let mut watched = Watched::new(Config::default(), 1);
    let server = watched.follower();
    watched.command(&Command::Pause { server });
    watched.wait(SECOND);
    assert!(watched.server(server).backlog() > 0);

    watched.command(&Command::Resume { server });
    let resumed = watched.events.len();
    watched.wait(1);

    let is_own_timeout = |event: &Event| event.server == Some(server) && event.kind == EventKind::TimerFired;
    assert!(
        !watched.events[resumed..].iter().any(is_own_timeout),
        "the leader was alive the whole time"
    );
}

/// The messages in a paused server's queue must not vanish without an event when the server crashes.
#[test]
fn crash_while_paused_ends_every_message() {
    let mut watched = Watched::new(Config::default(), 1);
    let server = watched.follower();
    watched.command(&Command::Pause { server });
    watched.wait(SECOND);
    watched.command(&Command::Crash { server });
    watched.wait(SECOND);

    // Find the messages that were sent but have no final event. Only those still in flight may remain.
    let mut open: BTreeSet<MessageId> = BTreeSet::new();
    for event in &watched.events {
        match event.kind {
            EventKind::Sent { message, .. } => open.insert(message),
            EventKind::Delivered { message, .. }
            | EventKind::Lost { message, .. }
            | EventKind::Undeliverable { message, .. } => open.remove(&message),
            _ => continue,
        };
    }
    let in_flight: BTreeSet<MessageId> = watched.world.in_flight().map(|message| message.id).collect();
    assert_eq!(open, in_flight, "every message must end in an event");
}

/// A partition and a setting for all disks also apply to a server that is added later.
#[test]
fn a_new_server_has_the_current_faults() {
    let mut watched = Watched::new(three_servers(), 1);
    let alone = watched.follower();
    let id = NodeId(4);
    let together: Vec<NodeId> = (1..=3).map(NodeId).filter(|&other| other != alone).collect();
    let disk = DiskConfig {
        write_us_min: 50_000,
        write_us_max: 60_000,
    };
    watched.command(&Command::Partition {
        groups: vec![together, vec![alone]],
    });
    watched.command(&Command::SetDisk {
        server: None,
        disk: disk.clone(),
    });

    watched.command(&Command::ChangeMembers {
        change: Change::AddLearner(id),
    });

    let network = watched.world.network();
    for other in (1..=3).map(NodeId) {
        assert!(
            network.is_cut(id, other) && network.is_cut(other, id),
            "the new server is in none of the partition's groups"
        );
    }
    assert_eq!(*watched.server(id).disk().config(), disk);

    watched.command(&Command::HealAll);
    watched.wait(5 * SECOND);
    assert!(watched.server(id).node().unwrap().leader().is_some());
}

#[test]
fn duplicate_can_outlive_a_lost_original() {
    let mut config = three_servers();
    config.network.loss_ppm = 500_000;
    let mut watched = Watched::new(config, 3);

    // A message is marked as lost while it is still in flight. Run until there is such a message.
    let mut limit = Limit::default();
    let message = loop {
        limit.count();
        watched.world.step(&mut watched.events);
        if let Some(doomed) = watched.world.in_flight().find(|message| message.lost) {
            break doomed.id;
        }
    };

    watched.command(&Command::Duplicate { message });
    let EventKind::Duplicated { message: duplicate, .. } = watched.events.last().unwrap().kind else {
        unreachable!("Duplicate only emits Duplicated")
    };

    let end = watched.await_event(|kind| match kind {
        EventKind::Delivered { message, .. }
        | EventKind::RequestDelivered { message, .. }
        | EventKind::Undeliverable { message, .. }
        | EventKind::Lost { message, .. } => *message == duplicate,
        _ => false,
    });
    assert!(!matches!(end.kind, EventKind::Lost { .. }), "{end:?}");
}

/// A read is marked as stale exactly if it misses a completed write, even if the leader that applied the write is down.
#[test]
fn stale_read_is_marked_with_newer_servers_down() {
    let put = |value: &str| Command::put(ClientId(1), "x", value);
    let mut marked = 0;
    for seed in 0..20 {
        let mut watched = Watched::new(three_servers(), seed);
        let Some(leader) = watched.world.leader() else { continue };
        let returned = |kind: &EventKind| matches!(kind, EventKind::Returned { .. });
        let follower = watched.follower();

        // Let every server apply x=1. Then write x=2, and crash the leader as soon as the client has its answer.
        watched.command(&put("1").to(leader));
        watched.await_event(returned);
        watched.wait(SECOND);
        watched.command(&put("2").to(leader));
        watched.await_event(returned);
        watched.command(&Command::Crash { server: leader });

        // The follower has usually not yet learned that the second write is committed.
        watched.command(&Command::read(ClientId(2), "x", ReadMode::Local).to(follower));
        let EventKind::Returned { answer, stale, .. } = watched.await_event(returned).kind else {
            unreachable!("await_event returns a matching event")
        };

        let is_old = answer == kv::Answer::Value(Some("1".into()));
        assert_eq!(stale, is_old, "seed {seed}: {answer:?}");
        marked += u64::from(stale);
    }
    // The test proves nothing unless stale reads actually happen.
    assert!(marked > 10, "in {marked} histories of 20");
}

#[test]
fn an_unused_link_does_not_suspend_liveness() {
    let mut config = three_servers();
    // Without this rule no server can win the first election, which the liveness check must report.
    config.raft.rules = Rules::ALL.without(Rule::EqualLogsMayWin);
    let mut world = World::new(config, 1);

    // Loss suspends that check, but not on a link from a server to itself or from one that does not exist.
    for (from, to) in [(1, 1), (7, 1)] {
        let (from, to) = (NodeId(from), NodeId(to));
        let on = Links::One { from, to };
        world.command(&Command::SetLoss { on, ppm: 1 }, &mut ());
    }
    world.advance_to(Instant(60 * SECOND), &mut ());

    assert!(world.properties().unwrap().violation(Property::LeaderEmerges).is_some());
}

/// The liveness checks must not take a slow snapshot transfer for a follower that is stuck.
#[test]
fn a_snapshot_that_arrives_byte_by_byte_is_progress() {
    let mut config = three_servers();
    config.raft.snapshot_chunk_bytes = 1;
    config.raft.compaction_keeps = 0;
    let mut watched = Watched::new(config, 1);
    let leader = watched.leader();
    let server = watched.follower();

    // Compact entries that the follower has missed, so that it needs the snapshot.
    watched.command(&Command::Crash { server });
    for number in 0..12 {
        watched.command(&Command::put(ClientId(1), format!("key{number}"), "value-value"));
        watched.wait(SECOND / 2);
    }
    watched.command(&Command::TakeSnapshot { server: leader });

    watched.command(&Command::Restart { server });
    assert!(watched.world.is_healthy());
    watched.wait(60 * SECOND);

    let properties = watched.world.properties().unwrap();
    assert!(properties.seen(Property::SnapshotInstalled).is_some());
    assert_eq!(properties.violations().count(), 0);
}

/// The client first asks a crashed server and has to retry. The answer's chain of causes still leads to the command.
#[test]
fn causes_of_a_retry_reach_its_command() {
    let mut watched = Watched::new(Config::default(), 1);
    let server = watched.leader();
    watched.command(&Command::Crash { server });
    watched.command(&Command::put(ClientId(1), "x", "1").to(server));

    let mut event = watched.await_event(|kind| matches!(kind, EventKind::Returned { .. }));
    while let Some(cause) = event.cause {
        event = watched.event(cause).unwrap().clone();
    }
    assert!(
        matches!(event.kind, EventKind::Commanded(Command::Ask { .. })),
        "{event:?}"
    );
}

#[test]
fn causes_of_the_first_commit_reach_a_start() {
    let mut timeline = Timeline::new(Config::default(), 1);
    timeline.advance_to(Instant(SECOND));
    let is_commit = |kind: &EventKind| matches!(kind, EventKind::Because(Reason::MajorityMatched { .. }));
    let commit = timeline.events().iter().find(|event| is_commit(&event.kind)).unwrap();

    let causes = timeline.causes(commit.id, usize::MAX);
    let first = causes.last().unwrap();
    assert!(matches!(first.kind, EventKind::Started { .. }), "{first:?}");
    assert_eq!(first.cause, None);
}

/// Extreme workload intervals pass the configuration check, so simulating them must not panic.
#[test]
fn valid_intervals_can_be_simulated() {
    let mut random = Random::new(1);
    for clients in 1..=Config::CLIENTS_MAX {
        for interval_us in [1, random.next_u64(), u64::MAX] {
            let workload = Workload {
                clients,
                ..Workload::puts(interval_us)
            };
            let config = Config {
                workload: Some(workload),
                ..three_servers()
            };
            assert_eq!(config.check(), Ok(()));
            World::new(config, 1).advance_to(Instant(100), &mut ());
        }
    }
}

#[test]
fn a_link_can_be_cut_before_its_server_is_added() {
    let mut watched = Watched::new(three_servers(), 1);
    let leader = watched.leader();
    let newcomer = NodeId(4);
    watched.command(&Command::Cut {
        from: leader,
        to: newcomer,
    });
    watched.command(&Command::SetLatency {
        on: Links::One {
            from: newcomer,
            to: leader,
        },
        us_min: 90_000,
        us_max: 90_000,
    });

    watched.command(&Command::ChangeMembers {
        change: Change::AddLearner(newcomer),
    });
    watched.wait(SECOND);
    assert_eq!(watched.last_on_disk(newcomer), 0, "the link is still cut");
    assert_eq!(watched.world.network().link(newcomer, leader).latency_us_min, 90_000);

    watched.command(&Command::HealAll);
    watched.wait(SECOND);
    assert!(watched.last_on_disk(newcomer) > 0);
}

#[test]
fn only_a_leader_changes_the_members() {
    let mut watched = Watched::new(three_servers(), 1);
    let leader = watched.leader();
    let server = watched.follower();

    let change = Change::AddVoter(NodeId(4));
    watched.command(&Command::ChangeMembersAt { server, change });

    let refused = watched.events.last().unwrap();
    let why = Refusal::NotLeader { leader: Some(leader) };
    assert_eq!(refused.server, Some(server));
    assert_eq!(refused.kind, EventKind::Refused { why });
    assert_eq!(watched.world.servers().len(), 3);
}

/// A follower whose clock was set back waits too long for a leader. That is not Raft's fault.
#[test]
fn clock_set_back_delays_the_election() {
    let mut watched = Watched::new(three_servers(), 1);
    let leader = watched.leader();
    watched.command(&Command::Crash { server: leader });
    // A heartbeat that is still on its way would set a new timer.
    watched.wait(SECOND / 20);
    for server in [1, 2, 3].map(NodeId) {
        watched.command(&Command::SetClock {
            server,
            by_us: -20 * SECOND.cast_signed(),
        });
    }

    let highest_term = |watched: &Watched| {
        let nodes = watched.world.servers().iter().filter_map(|server| server.node());
        nodes.map(raft_core::Node::current_term).max()
    };
    let old_term = highest_term(&watched);

    watched.wait(19 * SECOND);
    assert_eq!(highest_term(&watched), old_term, "the timers are 20 seconds away");

    watched.wait(2 * SECOND);
    assert!(watched.world.leader().is_some(), "the election is only delayed");
    assert_eq!(watched.world.properties().unwrap().violations().count(), 0);
}

#[test]
fn a_stopped_workload_finishes_its_calls_and_starts_no_more() {
    let config = Config {
        workload: Some(Workload {
            clients: 3,
            ..Workload::puts(20_000)
        }),
        ..Config::default()
    };
    let mut world = World::new(config, 7);
    world.advance_to(Instant(1_000_000), &mut ());
    let open = world.calls().count();
    assert!(open > 0);

    // Client 4 is not part of the workload, so its call still goes ahead.
    let mut events = Vec::new();
    world.command(&Command::StopWorkload, &mut events);
    world.command(&Command::put(ClientId(4), "x", "1"), &mut events);
    world.advance_to(Instant(3_000_000), &mut events);

    let count = |is_wanted: fn(&EventKind) -> bool| events.iter().filter(|event| is_wanted(&event.kind)).count();
    assert_eq!(
        count(|kind| matches!(kind, EventKind::Called { .. })),
        1,
        "only the put"
    );
    assert_eq!(count(|kind| matches!(kind, EventKind::Returned { .. })), open + 1);
}
